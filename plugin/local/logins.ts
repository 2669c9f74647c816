import { printable } from '../../client/text/text.ts';
import { publicUrl } from '../../engine/source/urlSecrets.ts';
import { OWN_MACHINE } from '../../runtime/program/ownMachine.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import type { Io } from '../cli/io.ts';

/** Lets sources without a `secretRef` use the logins of helm and docker, which never reach the cluster. */
export function useOwnLogins({ env, stdout, stderr }: Io): void {
  const read = async (url: string): Promise<Record<string, string> | undefined> => {
    const { ownLoginFor } = await import('../../client/render/helmConfig.ts');
    try {
      const login = await ownLoginFor(url, env);
      if (login !== undefined)
        stdout.write(
          `Using your login for ${printable(publicUrl(url))}.\nIt is not stored on the cluster. An installed controller would need it in a Secret: --secret-ref SECRET\n`,
        );
      return login;
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error;
      // The source may be public.
      stderr.write(`Warning: your logins are not used: ${printable(error.message)}\n`);
      return undefined;
    }
  };
  const logins = new Map<string, ReturnType<typeof read>>();
  OWN_MACHINE.loginFor = (url) => logins.getOrInsertComputed(url, read);
}
