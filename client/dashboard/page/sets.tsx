import type { SetGrid } from '../protocol.ts';
import { Fold, Link, State } from './parts.tsx';
import { sets } from './state.ts';

/** Each ReleaseSet as a grid. One that is not ready is open. */
export function Sets() {
  return sets.value.map((set) => (
    <div class="rows" key={`${set.namespace}/${set.name}`}>
      <Fold title={<Title set={set} />} isOpen={!set.isReady}>
        <Grid set={set} />
      </Fold>
    </div>
  ));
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
