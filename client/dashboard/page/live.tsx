import { keyString, type ObjectKey } from '../../../api/object.ts';
import type { Events, ReleasePage, Row } from '../protocol.ts';
import { Command, Fold, grouped, Short, Since, useAnswer } from './parts.tsx';
import { eventsOf, liveObjectsOf, yamlOf } from './server.ts';
import { now } from './state.ts';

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
  const progress = [
    row.version,
    row.state,
    history[0]?.renderRef,
    ...waves.map(({ applied }) => applied),
  ].join();
  const found = useAnswer(() => liveObjectsOf({ namespace, name }), [progress]);
  if (found === undefined) return <p class="note">Reading …</p>;
  if ('ok' in found) return <p class="note">{found.text}</p>;
  const { objects, more, hidden } = found;
  return (
    <>
      <ul class="live-objects">
        {objects.map((one) => (
          <li key={one.command}>
            <Fold
              class="object"
              isOpen={false}
              title={
                <>
                  <b>
                    {one.kind} {one.name}
                  </b>{' '}
                  <span class="note">
                    {one.namespace !== '' && `in ${one.namespace}, `}created <Since time={one.createdAt} />{' '}
                    ago
                  </span>
                </>
              }
            >
              <LiveObject row={row} object={one} facts={progress} />
              <Command text={one.command} />
            </Fold>
          </li>
        ))}
      </ul>
      {more > 0 && <p class="note">and {grouped(more)} more</p>}
      {hidden.length > 0 && <p class="note">Your view does not include these kinds: {hidden.join(', ')}.</p>}
    </>
  );
}

/** The events of an object and of its pods, and its YAML. @param facts they are read again when this changes */
export function LiveObject({
  row: { namespace, name },
  object,
  facts,
}: {
  row: Row;
  object: ObjectKey;
  facts: string;
}) {
  const query = { namespace, name, object: keyString(object) };
  const found = useAnswer(() => eventsOf(query), [facts]);
  if (found === undefined) return <p class="note">Reading its events …</p>;
  return (
    <>
      {'ok' in found ? (
        <p class="note">{found.text}</p>
      ) : (
        <EventList name={object.name} events={found.events} />
      )}
      {(object.kind !== 'Secret' || object.group !== '') && (
        <Fold title="Live YAML" isOpen={false}>
          <Yaml query={query} name={object.name} facts={facts} />
        </Fold>
      )}
    </>
  );
}

function EventList({ name, events }: Events & { name: string }) {
  if (events.length === 0) return <p class="note">It has no recent events.</p>;
  return (
    <ol class="events" aria-label={`Events of ${name}`}>
      {events.map(({ at, about, reason, message, count, isWarning }) => (
        <li key={`${about} ${reason} ${message}`}>
          <Since time={at} />
          <span class={isWarning ? 'state warn' : 'state'}>{reason}</span>
          <span>
            <span class="note">{about}:</span> <Short text={message} />
            {count > 1 && <span class="note"> ({count} times)</span>}
          </span>
        </li>
      ))}
    </ol>
  );
}

function Yaml({ query, name, facts }: { query: Record<string, string>; name: string; facts: string }) {
  const read = useAnswer(
    async () => ({ ...(await yamlOf(query)), at: new Date(now()).toISOString() }),
    [facts],
  );
  return (
    <>
      <pre tabIndex={0} aria-label={`Live YAML of ${name}`}>
        {read?.text ?? 'Reading …'}
      </pre>
      {read?.ok === true && (
        <p class="note">
          Read <Since time={read.at} /> ago
        </p>
      )}
    </>
  );
}
