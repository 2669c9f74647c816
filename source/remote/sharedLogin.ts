import { SourceError } from '../../engine/source/fetched.ts';
import { Untrusted } from '../verify/trust.ts';
import type { SourceSecret } from './credentials.ts';
import type { Remote } from './remote.ts';

/** How the messages of all kinds of sources refer to the Secret of the team. */
const OWN_SECRET = /Secret \S+ \(from secretRef\)|the Secret(?: that \S+ names| of secretRef)?/g;

/** Makes the content and the errors of a source name its shared login. Without one, the source stays as it is. */
export async function namingLogin(
  secret: SourceSecret | undefined,
  open: () => Remote | Promise<Remote>,
): Promise<Remote> {
  if (secret?.sharedFor === undefined) return await open();
  const { name: login, sharedFor } = secret;
  const remote = await explained(login, async () => await open());
  const leadsTo = remote.leadsTo?.bind(remote);
  return {
    // The same credentials reach more with another URL, or as a `secretRef`.
    id: JSON.stringify([login, sharedFor, remote.id]),
    label: remote.label,
    fetch: async (options) => {
      const content = await explained(login, () => remote.fetch(options));
      return content === options.last ? content : { ...content, login };
    },
    ...(leadsTo && { leadsTo: (index, search) => namingLogin(secret, () => leadsTo(index, search)) }),
  };
}

async function explained<T>(login: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    // A refused signature is about the Secret of `verify`.
    if (error instanceof Untrusted) throw error;
    const named = `the shared login ${login}`;
    const message = error.message.replaceAll(OWN_SECRET, named);
    error.message = message.includes(named) ? message : `${message} (with ${named})`;
    throw error;
  }
}
