import type { Receiver, Release, ReleaseEvent } from '../../api/release.ts';
import { firstLines, withoutControls } from '../../api/text.ts';
import type { ReleaseNews } from './news.ts';

const BY_DEFAULT: readonly ReleaseEvent[] = ['Failed', 'Recovered', 'AllowedDriftEnding'];
const MAX_DETAILS = 10;
const MAX_LINE = 500;

/** The message for a receiver; undefined if it does not want this one. */
export function bodyFor(
  { format, events }: Receiver,
  release: Release,
  news: ReleaseNews,
): object | undefined {
  if (!(events ?? BY_DEFAULT).includes(news.event)) return undefined;
  const { metadata, status = {} } = release;
  const { name, namespace = '' } = metadata;
  const { event, title, summary, details, remedies, standing } = news;
  const why = `kubectl convoy release why ${name} -n ${namespace}`;
  const lines = [
    `Release ${name} in ${namespace}: ${title}`,
    ...(event === 'Recovered' && standing !== undefined ? [`It has recovered. ${summary}`] : [summary]),
    ...firstLines(details, MAX_DETAILS).map((line) => `  ${line.slice(0, MAX_LINE)}`),
    ...remedies,
    ...(event === 'Failed' && !remedies.includes(why) ? ['For the state now:', why] : []),
  ];
  const text = lines.map(withoutControls).join('\n');
  if (format === 'Slack') return slackBody(text);
  const { renderRef, revision } = status.lastAttempted ?? {};
  const { state, reason } = standing ?? {};
  return { event, namespace, release: name, state, reason, summary, renderRef, revision, text };
}

/** Without this, a name or a reason could mention a whole channel, hide a link or change the look of the rest. */
export function slackBody(text: string): object {
  const lines = text.split('\n').map(withoutControls).join('\n');
  const escaped = lines.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return { text: escaped, mrkdwn: false, unfurl_links: false, unfurl_media: false };
}
