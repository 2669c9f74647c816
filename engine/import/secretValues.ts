import { firstLines } from '../../api/text.ts';
import { isMap } from '../objects/value.ts';
import type { Fields } from './fields.ts';
import { valuesSecretStep, type Foreign, type Path, type StandIn, type CommandWords } from './imported.ts';
import { secretsIn, withValuesAt } from './secrets.ts';

export interface SplitValues {
  /** Undefined if none is left. */
  values: unknown;
  valuesFrom: object[];
  prepare: CommandWords[];
  standIns: StandIn[];
}

interface Origin {
  from: Foreign;
  /** For kubectl. */
  resource: string;
  /** The map that has the values, and their field in it. */
  holder: Fields;
  field: string;
  /** Of the Release. */
  name: string;
  namespace: string;
  showsSecrets: boolean;
  isTemplate?: boolean;
}

/** Moves the secret values of a chart to a Secret, which a step of the handover fills from the object on the cluster. */
export function splitValues(
  all: unknown,
  { from, resource, holder, field, showsSecrets, isTemplate = false, ...release }: Origin,
): SplitValues {
  const secret = isMap(all) ? secretsIn(all, { showsSecrets, secretTexts: from.secretTexts }) : [];
  const split = {
    values: isMap(all) && Object.keys(all).length > 0 ? all : undefined,
    valuesFrom: [],
    prepare: [],
    standIns: [],
  };
  if (secret.length === 0) return split;
  // helm does not merge lists, so one with a secret value moves as a whole.
  const moved = secret.map((path) =>
    path.slice(
      0,
      [...path, 0].findIndex((step) => typeof step === 'number'),
    ),
  );
  const name = `${release.name}-secret-values`;
  const names = firstLines([...new Set(moved.map((path) => path.join('.')))], 5).join(', ');
  const isStructured = field !== 'values' || from.object.kind === 'HelmRelease';
  const common = {
    ...split,
    values: withValuesAt(all, moved, () => undefined),
    valuesFrom: [{ kind: 'Secret', name }],
  };
  if (!isStructured || isTemplate) {
    holder.report(
      'edit',
      field,
      `${names} may be secret: put these values into the key values.yaml of the Secret ${name}${showsSecrets ? '' : ', or pass --show-secrets'}`,
    );
    return common;
  }
  holder.report(
    'differs',
    field,
    `the Release reads ${names} from the Secret ${name}, since they are secret or encrypted with SOPS. The handover creates it`,
  );
  const base = `${holder.path}.${field}`
    .split(/[.[\]]+/)
    .map((step) => (/^\d+$/.test(step) ? Number(step) : step));
  const { metadata } = from.object;
  const step = [
    ...['kubectl', '-n', metadata.namespace ?? '', 'get', resource, metadata.name],
    ...['-o', `go-template=${templateOf(valuesAt(all, moved), secret, base)}`, '|'],
    ...valuesSecretStep(name, release.namespace),
  ];
  return { ...common, prepare: [step], standIns: [{ kind: 'Secret', name, values: { base, paths: moved } }] };
}

/** Only the values at some places, which lead through maps. */
export function valuesAt(all: unknown, paths: readonly Path[]): unknown {
  if (!isMap(all) || paths.some((path) => path.length === 0)) return all;
  const byKey = Map.groupBy(paths, ([key]) => String(key));
  return Object.fromEntries(
    [...byKey].map(([key, its]) => [
      key,
      valuesAt(
        all[key],
        its.map((path) => path.slice(1)),
      ),
    ]),
  );
}

/** Prints the values as JSON, with those of the live object in place of the secret ones. */
function templateOf(values: unknown, secret: readonly Path[], base: Path): string {
  const actions: string[] = [];
  const marked = withValuesAt(values, secret, (value, path) => {
    const isText = typeof value === 'string' && !/^ENC\[.*type:(?:int|float|bool)\]$/.test(value);
    const steps = [...base, ...path].map((step) => JSON.stringify(step)).join(' ');
    return `\0${actions.push(`{{index . ${steps}${isText ? ' | printf "%q"' : ''}}}`) - 1}`;
  });
  return JSON.stringify(marked)
    .replaceAll('{{', String.raw`\u007b\u007b`)
    .replaceAll(/"\\u0000(\d+)"/g, (_, index: string) => actions[Number(index)] ?? '');
}
