import type { Content } from '../../api/release.ts';
import type { RenderProblem } from '../../engine/objects/errors.ts';
import { remoteFor } from '../../engine/source/below.ts';
import { addressesOf, baseText, type RemoteBase } from '../../engine/source/remoteBase.ts';

type Remotes = NonNullable<Content['remotes']>;

/** The entry of `content.remotes` that permits a base. */
export function entryFor(base: RemoteBase, remotes: Remotes): Remotes[number] | undefined {
  return addressesOf(base)
    .map((address) => remoteFor(remotes, address))
    .find((entry) => entry !== undefined);
}

/** The address of the smallest entry that permits a base and its other versions; undefined if none can. */
export function entryUrlFor(base: RemoteBase): string | undefined {
  const [address] = addressesOf(base);
  if (address === undefined || base.kind !== 'http') return address?.href;
  return address.origin + (/^(?:\/[^/]+){0,2}\//.exec(address.pathname)?.[0] ?? '/');
}

/** Why a base that a kustomization names is not there. */
export function unfetched(base: RemoteBase, where: string, remotes: Remotes): RenderProblem {
  const url = entryUrlFor(base);
  if (url === undefined)
    return {
      where,
      what: 'it names a URL that is not in the source and cannot be fetched',
      remedy: `use https or ${base.kind === 'chart' ? 'oci' : 'ssh'}, without a password`,
    };
  const what = `${JSON.stringify(baseText(base).slice(0, 200))} is not in the source`;
  if (entryFor(base, remotes) === undefined)
    return {
      where,
      what,
      remedy: `add {url: ${JSON.stringify(url)}} to spec.content.remotes, or a copy to the source`,
    };
  return {
    where,
    what: `${what}, and nothing is fetched offline or from a URL with a variable`,
    remedy: 'use `kubectl convoy release diff NAME -f FOLDER`, or write the URL without variables',
  };
}
