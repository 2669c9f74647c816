import type { UserAction } from '../userAction.ts';
import { useAnswer } from './parts.tsx';
import { movesOf } from './server.ts';

/** The Releases that an action on a set is about, by application. */
export function Moves({ wish, title }: { wish: UserAction; title: string }) {
  const { verb, namespace, name, version = '', application = '' } = wish;
  const found = useAnswer(() => movesOf({ verb, namespace, name, version, application }), []);
  if (found === undefined) return <p>Reading which Releases change …</p>;
  if ('ok' in found) return <pre class="error">Which Releases change is not known: {found.text}</pre>;
  if (found.applications.length === 0) return <p>No Release gets other content.</p>;
  return (
    <section class="moves" aria-label="Releases">
      <p>{title}</p>
      <dl>
        {found.applications.map((one) => (
          <div key={one.name}>
            <dt>{one.name}</dt>
            {one.lines.map((line) => (
              <dd key={line}>{line}</dd>
            ))}
          </div>
        ))}
      </dl>
      {!found.isExact && (
        <p class="note">
          Some of them may have that content already. The exact list is in Secrets that this page cannot read.
        </p>
      )}
    </section>
  );
}
