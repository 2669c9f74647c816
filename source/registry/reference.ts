/** A repository in a registry. */
export interface Repository {
  /** `host` or `host:port`, as written by the user. */
  host: string;
  /** Path in the registry, such as `team/renders`. */
  name: string;
  /** `https://host`, without a trailing slash. */
  origin: string;
}

const SCHEME = 'oci://';
const HOST = /^(?:\[[0-9a-f:]+\]|[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?)(?::\d{1,5})?$/i;
/** The name of a repository (OCI distribution specification). */
const NAME = /^[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*$/;
const LOOPBACK = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])(?::\d+)?$/;
/** The API of Docker Hub has another host than its image names. */
const DOCKER_HUB = /^(?:index\.)?docker\.io$/;

/**
 * Parses `oci://HOST/REPOSITORY`, without a tag.
 * @param plainHttp use HTTP; registries on loopback addresses always do
 * @returns the problem if the text is not valid
 */
export function parseRepository(
  text: string,
  { plainHttp = false }: { plainHttp?: boolean } = {},
): Repository | { problem: string } {
  const problem = `${text}: it takes ${SCHEME}HOST/REPOSITORY, for example ${SCHEME}registry.example/team/renders`;
  if (!text.startsWith(SCHEME)) return { problem };
  const rest = text.slice(SCHEME.length);
  const slash = rest.indexOf('/');
  const [host, name] = [rest.slice(0, slash), rest.slice(slash + 1)];
  if (slash < 0 || !HOST.test(host) || name.length > 255) return { problem };
  if (!NAME.test(name)) return { problem: `${problem}, in lower case and without a tag` };
  const scheme = plainHttp || isLoopback(host) ? 'http' : 'https';
  if (!DOCKER_HUB.test(host)) return { host, name, origin: `${scheme}://${host}` };
  // Official images, such as nginx, have no owner in their names.
  return {
    host,
    name: name.includes('/') ? name : `library/${name}`,
    origin: `${scheme}://registry-1.docker.io`,
  };
}

/** True for `localhost` and loopback addresses, with or without a port. */
export function isLoopback(host: string): boolean {
  return LOOPBACK.test(host);
}
