import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { commandLine } from '../../../../plugin/commandLine.ts';
import {
  argumentsOf,
  commandText,
  FLEET_VERBS,
  RELEASE_VERBS,
  type UserAction,
} from '../../../../client/dashboard/userAction.ts';

const at = { namespace: 'apps', name: 'shop' };
const reason = "it's $HOME; `rm`";
const WISHES: readonly UserAction[] = [
  ...RELEASE_VERBS.filter((verb) => verb !== 'release pin').map((verb) => ({ ...at, verb })),
  { ...at, verb: 'release sync', force: true },
  { ...at, verb: 'release pin', to: 12, reason },
  ...FLEET_VERBS.filter((verb) => verb !== 'fleet set-version').map((verb) => ({ ...at, verb, reason })),
  { ...at, verb: 'fleet set-version', version: '1.2', reason },
  { ...at, verb: 'fleet set-version', version: '1.2', expedite: true, reason },
  { ...at, verb: 'fleet approve', version: '1.2', reason },
  { ...at, verb: 'fleet expedite', skipCanary: true, reason },
];

test.each(WISHES.map((wish) => [commandText(wish), wish] as const))(
  'a shell that runs %s passes on what the button runs, and the command exists',
  (text, wish) => {
    const [, , ...words] = execFileSync('sh', ['-c', `printf '%s\\0' ${text}`], { encoding: 'utf8' }).split(
      '\0',
    );
    expect(words.slice(0, -1)).toEqual(argumentsOf(wish));
    expect(commandLine(argumentsOf(wish))).toMatchObject({ name: 'shop' });
  },
);
