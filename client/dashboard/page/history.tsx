import { OUTCOMES, versionName } from '../../text/versions.ts';
import { type Difference, type HistoryLine, NEEDS_SECRETS, type ReleasePage } from '../protocol.ts';
import { Short, Since, useAnswer } from './parts.tsx';
import { differences } from './server.ts';

type Compare = (between: NonNullable<ReleasePage['compared']>) => void;

/** All versions, failed ones included, with what each has changed. */
export function History({
  page: { row, history, lacksSecrets = false },
  compare,
}: {
  page: ReleasePage;
  compare: Compare;
}) {
  const { namespace, name } = row;
  const found = useAnswer(
    async () => (lacksSecrets ? [] : await differences({ namespace, name })),
    [history.map(({ renderRef }) => renderRef).join()],
  );
  const differenceOf = ({ renderRef }: HistoryLine, index: number): Difference | undefined =>
    Array.isArray(found) && found[index]?.renderRef === renderRef ? found[index] : undefined;
  return (
    <>
      <ol class="history versions">
        {history.map((line, index) => (
          <Entry
            key={`${line.renderRef} ${line.at}`}
            line={line}
            before={history[index + 1]}
            difference={differenceOf(line, index)}
            compare={compare}
          />
        ))}
      </ol>
      {lacksSecrets && <p class="note">{NEEDS_SECRETS}</p>}
      {found !== undefined && 'ok' in found && <p class="note">What differs is not known: {found.text}</p>}
    </>
  );
}

interface EntryProps {
  line: HistoryLine;
  before: HistoryLine | undefined;
  difference: Difference | undefined;
  compare: Compare;
}

function Entry({ line, before, difference, compare }: EntryProps) {
  const { number, renderRef, revision, link, signature, at, by, outcome, message, isCurrent, isHealthy } =
    line;
  const { word, tone } = OUTCOMES[outcome];
  const facts = [
    by && `by ${by}`,
    isCurrent && outcome !== 'InProgress' && 'runs now',
    isHealthy && 'last healthy',
  ].filter(Boolean);
  const title = before && `from ${versionName(before)} to ${versionName(line)}`;
  return (
    <li>
      <b title={renderRef}>{number === undefined ? '–' : `#${number}`}</b>
      <span>
        <span class={`state ${tone}`}>{word}</span>{' '}
        <span class="note">
          <Since time={at} /> ago
          {revision !== '' && ' · '}
          {link === undefined ? (
            revision
          ) : (
            <a href={link} rel="noreferrer">
              {revision}
            </a>
          )}
          {facts.map((fact) => ` · ${fact}`)}
        </span>
      </span>
      <span class="says">
        {line.subject !== undefined && (
          <span class="line">
            {line.subject} <span class="note">by {line.author}</span>
          </span>
        )}
        {difference?.lines.map((text) => (
          <span key={text} class="line">
            {text}
          </span>
        ))}
        {message !== undefined && <span class="cause">{message}</span>}
        {signature !== undefined && (
          <span class="cause">
            <Short text={signature} />
          </span>
        )}
      </span>
      {before !== undefined && title !== undefined && difference?.before !== undefined && (
        <button
          type="button"
          aria-label={`Compare ${title}`}
          onClick={() => compare({ from: before.renderRef, to: renderRef, title })}
        >
          Compare
        </button>
      )}
    </li>
  );
}
