import { type Rerender, SECRET_OR_KEY } from '../../api/syncRequest.ts';
import { usageProblem } from '../../client/base/problem.ts';
import type { Invocation } from './command.ts';

/** Reads `--rerender`, and the words such as `secret/login/password` that limit it. @throws CliProblem */
export function rerenderOf({ flags, words }: Pick<Invocation, 'flags' | 'words'>): Rerender | undefined {
  if (words.length === 0) return flags.rerender || undefined;
  const names = words.map((word) => {
    const [, name = ''] = /^secrets?\/(.+)$/i.exec(word) ?? [];
    if (SECRET_OR_KEY.test(name)) return name;
    throw usageProblem(
      `unexpected argument "${word}"`,
      'only --rerender takes more than one name: secret/NAME or secret/NAME/KEY',
    );
  });
  if (!flags.rerender)
    throw usageProblem(
      `${words.join(' ')} has no effect by itself`,
      'to renew its random values, add --rerender',
    );
  return names;
}
