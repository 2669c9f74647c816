import { keyString } from '../../../api/object.ts';
import type { PodLine, ReleasePage, WaveLine, WaveObject } from '../protocol.ts';
import { Fold, grouped, Left, Since, useAnswer } from './parts.tsx';
import { podsOf } from './server.ts';

/** Objects of a wave that are in view at first. */
const UNFOLDED = 4;

/** The waves of a Release side by side, with the gate before each. */
export function Waves({ page }: { page: ReleasePage }) {
  return (
    <ol class="flow">
      {page.waves.map((wave, index) => (
        <li key={wave.number} class={wave.state}>
          {index > 0 && <Gate wave={wave} />}
          <Wave page={page} wave={wave} />
        </li>
      ))}
    </ol>
  );
}

const GATES: Readonly<Record<WaveLine['state'], readonly [sign: string, word: string]>> = {
  done: ['→', 'open'],
  applied: ['→', 'open'],
  due: ['→', 'open'],
  waits: ['‖', 'closed'],
  failed: ['✕', 'failed'],
  behind: ['‖', 'not reached'],
};

function Gate({ wave: { gate, state, number } }: { wave: WaveLine }) {
  const [sign, word] = GATES[state];
  if (gate === undefined)
    return (
      <span class="gate none" aria-hidden="true">
        →
      </span>
    );
  return (
    <span class="gate" role="img" aria-label={`Gate before wave ${number}: ${word}`} title={`gate: ${word}`}>
      <span>{sign}</span>
    </span>
  );
}

const WORDS: Readonly<Record<WaveLine['state'], string>> = {
  done: '',
  applied: 'not healthy yet',
  waits: 'waits at its gate',
  failed: 'its gate has failed',
  due: 'being applied',
  behind: 'not applied yet',
};

function Wave({ page, wave }: { page: ReleasePage; wave: WaveLine }) {
  const { number, objects, applied, healthy, state, shown, gate } = wave;
  const list = (some: WaveObject[]) => (
    <ul>
      {some.map((object) => (
        <Item key={keyString(object)} page={page} object={object} />
      ))}
    </ul>
  );
  const first = shown.slice(0, objects > UNFOLDED ? UNFOLDED - 1 : UNFOLDED);
  return (
    <div class="card">
      <h3>
        Wave {number}
        <span class={state === 'done' ? 'good' : 'note'}>
          {state === 'done' && '✓ '}
          {grouped(healthy === null || applied === 0 ? applied : healthy)}/{grouped(objects)}
        </span>
      </h3>
      {state !== 'done' && (
        <p class="note">
          {WORDS[state]}
          {state === 'waits' && gate?.until !== undefined && (
            <>
              {', '}
              <Left until={gate.until} />
            </>
          )}
          {state === 'waits' && gate?.since !== undefined && gate.until === undefined && (
            <>
              {' for '}
              <Since time={gate.since} />, without a time limit
            </>
          )}
        </p>
      )}
      {list(first)}
      {shown.length > first.length && (
        <Fold title={`${grouped(objects - first.length)} more`} isOpen={false}>
          {list(shown.slice(first.length))}
          {objects > shown.length && (
            <p class="note">
              For all of them: <code>release status -o wide</code>
            </p>
          )}
        </Fold>
      )}
    </div>
  );
}

type Look = readonly [sign: string, tone: string];

const LOOKS: Readonly<Record<WaveObject['state'] | PodLine['severity'], Look>> = {
  Healthy: ['✓', 'good'],
  Applied: ['✓', 'note'],
  Progressing: ['◐', 'warn'],
  Degraded: ['✕', 'bad'],
  Unknown: ['?', 'neutral'],
  Pending: ['○', 'note'],
  fine: ['✓', 'good'],
  starting: ['◐', 'warn'],
  failing: ['✕', 'bad'],
};

function Sign({ state }: { state: keyof typeof LOOKS }) {
  const [sign, tone] = LOOKS[state];
  return (
    <span class={`sign ${tone}`} role="img" aria-label={state} title={state}>
      {sign}
    </span>
  );
}

/** The registry is the same for most images, and would hide the tag. */
function Images({ images }: { images: string[] }) {
  return (
    <>
      {images.map((image) => (
        <code key={image} title={image}>
          {image.slice(image.lastIndexOf('/') + 1).replace(/(@sha256:.{12}).*/, '$1')}
        </code>
      ))}
    </>
  );
}

function Item({ page, object }: { page: ReleasePage; object: WaveObject }) {
  const { kind, name, state, message, images, hasPods } = object;
  const title = (
    <span class="item">
      <Sign state={state} />
      <span>
        {name}{' '}
        <small class="kind" title={kind}>
          {kind}
        </small>
        <Images images={images} />
      </span>
    </span>
  );
  if (!hasPods && (message === '' || state === 'Healthy')) return <li>{title}</li>;
  return (
    <li>
      <Fold title={title} isOpen={false}>
        {message !== '' && <p class="note">{message}</p>}
        {hasPods && <PodList page={page} object={object} />}
      </Fold>
    </li>
  );
}

function PodList({ page: { row, objects }, object }: { page: ReleasePage; object: WaveObject }) {
  const troubled = objects.find(({ kind, name }) => kind === object.kind && name === object.name);
  const query = { namespace: row.namespace, name: row.name, object: keyString(object) };
  const found = useAnswer(() => podsOf(query), [JSON.stringify([object, troubled?.pods])]);
  if (found === undefined) return <p class="note">Reading its pods …</p>;
  if ('unreadable' in found) return <p class="note">Pods: {found.unreadable}</p>;
  return (
    <ul class="pods" aria-label={`Pods of ${object.name}`}>
      {found.pods.length === 0 && <li class="note">No pods</li>}
      {found.pods.map(({ name, severity, state, images }) => (
        <li key={name} class="item">
          <Sign state={severity} />
          <span>
            {name} <small>{state}</small>
            <Images images={images} />
          </span>
        </li>
      ))}
      {found.more > 0 && <li class="note">and {grouped(found.more)} more</li>}
    </ul>
  );
}
