import type { ApplicationLine, SetGrid } from '../protocol.ts';
import { Command, Fold, Gone, Link, State } from './parts.tsx';
import { gone, here, route, sets } from './state.ts';

/** Each ReleaseSet as a grid. One that is not ready is open. */
export function Sets() {
  return sets.value.map((set) => (
    <div class="rows" key={`${set.namespace}/${set.name}`}>
      <Fold title={<Title set={set} />} isOpen={!set.isReady}>
        <Grid set={set} />
        <p class="more">
          <Link to={`/sets/${set.namespace}/${set.name}`}>Open the set {set.name}</Link>
        </p>
      </Fold>
    </div>
  ));
}

/** One set: what it waits for, its applications, and its grid. */
export function SetPage() {
  if (gone.value !== undefined) return <Gone name={gone.value} />;
  const at = route.value;
  const set = sets.value.find(
    (one) => 'name' in at && one.namespace === at.namespace && one.name === at.name,
  );
  if (set === undefined) return <p class="empty">Reading the set …</p>;
  const { namespace, name, isReady, hasFailed, summary, reasons, applications } = set;
  return (
    <main>
      <nav>
        <Link to="/">Sets</Link> › {namespace} › <b>{name}</b>
      </nav>
      <section class="verdict" aria-label="State">
        <State state={hasFailed ? 'Failed' : isReady ? 'Applied' : 'Waiting'} />
        <div>
          <h1>{summary}</h1>
          {reasons.map((line) =>
            line.startsWith('kubectl ') ? <Command key={line} text={here(line)} /> : <p key={line}>{line}</p>,
          )}
        </div>
      </section>
      {applications.length > 0 && (
        <section aria-label="Applications">
          <h2>Applications</h2>
          <ol class="applications">
            {applications.map((one) => (
              <Application key={one.name} line={one} />
            ))}
          </ol>
        </section>
      )}
      <section aria-label="Releases">
        <h2>Releases</h2>
        <Grid set={set} />
      </section>
    </main>
  );
}

const TONES = { Proven: 'good', RollingOut: 'warn', Waiting: 'warn', Failed: 'bad', Stopped: 'bad' } as const;

function Application({
  line: { name, state, updated, releases, message, advice },
}: {
  line: ApplicationLine;
}) {
  return (
    <li>
      <p>
        <b>{name}</b> <span class={`state ${TONES[state]}`}>{state}</span>{' '}
        <span class="note">
          {updated} of {releases} updated
        </span>
      </p>
      {message !== '' && <p>{message}</p>}
      {advice !== undefined && <p class="note">{advice.text}</p>}
      {advice?.commands.map((command) => (
        <Command key={command} text={here(command)} />
      ))}
    </li>
  );
}

function Title({ set: { namespace, name, summary, hasFailed } }: { set: SetGrid }) {
  return (
    <>
      {hasFailed && <State state="Failed" />} set {namespace}/{name}: {summary}
    </>
  );
}

function Grid({ set: { namespace, name: set, corner, columns, rows, more } }: { set: SetGrid }) {
  return (
    <table class="set" aria-label={`Releases of the set ${set}`}>
      {more > 0 && <caption>{more} rows or columns that need less attention are not shown.</caption>}
      <thead>
        <tr>
          {[corner, ...columns].map((name, index) => (
            <th key={index} scope="col">
              {name || 'state'}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, cells }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {cells.map((cell, index) => (
              <td key={index}>
                {cell !== null && (
                  <>
                    <State state={cell.state} />{' '}
                    <Link to={`/releases/${namespace}/${cell.name}`}>{cell.version || cell.name}</Link>
                    {cell.count > 1 && ` and ${cell.count - 1} more`}
                  </>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
