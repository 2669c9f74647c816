import type { ReleasePage } from '../protocol.ts';
import { Command, Fold, grouped, Since, useAnswer } from './parts.tsx';
import { liveObjectsOf } from './server.ts';

/** The objects that exist now. They are open for a person who cannot see the YAML of a version. */
export function Live({ page }: { page: ReleasePage }) {
  if (page.history.length === 0) return null;
  return (
    <section aria-label="Live objects">
      <Fold title="Live objects" isOpen={page.lacksSecrets === true}>
        <List page={page} />
      </Fold>
    </section>
  );
}

function List({ page: { row, history, waves } }: { page: ReleasePage }) {
  const { namespace, name } = row;
  const progress = [history[0]?.renderRef, ...waves.map(({ applied }) => applied)].join();
  const found = useAnswer(() => liveObjectsOf({ namespace, name }), [progress]);
  if (found === undefined) return <p class="note">Reading …</p>;
  if ('ok' in found) return <p class="note">{found.text}</p>;
  const { objects, more, hidden } = found;
  return (
    <>
      <ul class="live-objects">
        {objects.map((one) => (
          <li key={one.command}>
            <details class="object">
              <summary>
                <b>
                  {one.kind} {one.name}
                </b>{' '}
                <span class="note">
                  {one.namespace !== '' && `in ${one.namespace}, `}created <Since time={one.createdAt} /> ago
                </span>
              </summary>
              <Command text={one.command} />
            </details>
          </li>
        ))}
      </ul>
      {more > 0 && <p class="note">and {grouped(more)} more</p>}
      {hidden.length > 0 && <p class="note">Your view does not include these kinds: {hidden.join(', ')}.</p>}
    </>
  );
}
