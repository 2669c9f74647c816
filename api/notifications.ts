import { secretRef } from './fragments.ts';
import { list, object, oneOf, optional } from './schema.ts';
import { withoutControls } from './text.ts';

/** What has happened to a Release or a Fleet, in every form that a format may need. */
export interface Message {
  event: string;
  /** For people, in several lines. */
  text: string;
  /** For programs. */
  fields: object;
}

/** The request body for each value of `notifications[].format`. The schemas of Release and Fleet take their values from here. */
export const FORMATS = {
  // Without the escapes, a name or a reason could mention a whole channel, hide a link or change the look of the rest.
  Slack: ({ text }) => {
    const lines = text.split('\n').map(withoutControls).join('\n');
    const escaped = lines.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
    return { text: escaped, mrkdwn: false, unfurl_links: false, unfurl_media: false };
  },
  JSON: ({ event, fields }) => ({ event, ...fields }),
} satisfies Record<string, (message: Message) => object>;

export type Format = keyof typeof FORMATS;

/** The schema of a receiver that can hear of these events. */
export const receiverOf = <const Events extends readonly [string, ...string[]]>(
  events: Events,
  byDefault: string,
) =>
  object('A receiver of messages.', {
    format: oneOf('The format of the messages.', Object.keys(FORMATS) as [Format, ...Format[]]),
    secretRef: secretRef(
      'The Secret with the https URL under the key `url`. The ServiceAccount needs the right to get it.',
    ),
    events: optional(
      list(`What it hears of. Default: ${byDefault}.`, oneOf('An event.', events), {
        minItems: 1,
        maxItems: events.length,
      }),
    ),
  });
