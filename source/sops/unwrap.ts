// Opens the data key of a file that no age key opens alone: with the credentials of a Secret, or with those of the user.
import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { withoutControls } from '../../api/text.ts';
import { defined, omit } from '../../engine/objects/value.ts';
import {
  type Envelope,
  type Keys,
  type Recipient,
  SourceError,
  type Unwrapped,
} from '../../engine/source/fetched.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { ProgramFailed } from '../../runtime/sandbox/program.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { trustedCertificates } from '../../runtime/web/trust.ts';
import { Tunnel } from '../../runtime/web/tunnel.ts';
import { findProgram } from '../programs/find.ts';
import {
  type Entries,
  isInVault,
  type Login,
  SERVICES,
  vaultAddresses,
  vaultNamespaceIn,
} from './credentials.ts';
import type { KeyIdentity } from './identity.ts';
import { runSops } from './program.ts';

/** By the envelope and the credentials. After this time, a right that was taken away at the key service ends. */
const dataKeys = new LRUCache<string, { key: string }>({ max: 10_000, ttl: 3_600_000 });

const NO_PROGRAM = {
  what: 'its key needs the program sops, which is not on the PATH',
  remedy: 'install sops',
};

interface KeySecret extends Pick<Keys, 'identities' | 'from'> {
  entries: Entries;
  networks: AllowedNetworks;
  identity?: KeyIdentity | undefined;
}

/** @throws SourceError if a key service fails, which is tried again */
export function unwrapWithSecret(envelope: Envelope, secret: KeySecret): Promise<Unwrapped> {
  const { entries, identity } = secret;
  return cached([envelope, entries, identity?.key], async () => {
    const logins = new Map(Object.entries(SERVICES).map(([kind, { login }]) => [kind, login(entries)]));
    if (secret.identities.length > 0)
      logins.set('age', { env: { SOPS_AGE_KEY: secret.identities.join('\n') } });
    const attempts = apart(envelope, REMOTE).map((part) => () => unwrapWith(logins, part.envelope, secret));
    if (identity === undefined) return await firstKey(attempts, () => lackOf(envelope, secret.from));
    const asAccount = { ...secret, lacks: `that ${identity.label} may decrypt with this key` };
    const ofIdentity = apart(envelope, [identity.kind]).flatMap(({ envelope: part, recipient }) => {
      if (recipient === undefined || !identity.admits(recipient)) return [];
      const open = (login: Login): Promise<Unwrapped> =>
        unwrapWith(
          new Map(logins).set(identity.kind, { ...login, admits: identity.admits }),
          part,
          asAccount,
        );
      return () => identity.loginFor(recipient).use(open, isRejection);
    });
    return await firstKey([...attempts, ...ofIdentity], () => lackOf(envelope, secret.from));
  });
}

/** A service that hangs has rejected nothing. Its error has the limit as its cause. */
function isRejection(error: unknown): boolean {
  return error instanceof SourceError && error.cause === undefined;
}

/** The kinds of keys that a server has, which may hang. */
const REMOTE = Object.keys(SERVICES).filter((kind) => kind !== 'pgp');
/** Each can take as long as a login and sops may. */
const MAX_FAILURES = 6;

/**
 * The envelope without keys of these kinds, and then with each of them alone, so that each gets its own login and time limit. A key that is
 * split needs its other groups whole.
 */
function apart(
  envelope: Envelope,
  kinds: readonly string[],
): { envelope: Envelope; recipient?: Recipient }[] {
  const { groups } = envelope;
  const alone = groups.flatMap((group, index) =>
    kinds.flatMap((kind) =>
      (group[kind] ?? []).map((recipient) => ({
        recipient,
        envelope: { ...envelope, groups: groups.with(index, { [kind]: [recipient] }) },
      })),
    ),
  );
  return [{ envelope: { ...envelope, groups: groups.map((group) => omit(group, ...kinds)) } }, ...alone];
}

/** @throws SourceError with the reason of each attempt that has failed, if none opens the key */
async function firstKey(
  attempts: readonly (() => Promise<Unwrapped>)[],
  lack: () => Unwrapped,
): Promise<Unwrapped> {
  const failures: string[] = [];
  for (const attempt of attempts) {
    try {
      const result = await attempt();
      if ('key' in result || result === NO_PROGRAM) return result;
    } catch (error) {
      if (!(error instanceof SourceError)) throw error;
      if (failures.push(error.message) === MAX_FAILURES) break;
    }
  }
  if (failures.length === 0) return lack();
  throw new SourceError([...new Set(failures)].join('; '), { retryable: true });
}

async function unwrapWith(
  logins: ReadonlyMap<string, Login | undefined>,
  envelope: Envelope,
  secret: KeySecret & { lacks?: string },
): Promise<Unwrapped> {
  const usable = narrowed(envelope, (kind, one) => {
    const login = logins.get(kind);
    // A profile would replace the credentials of the Secret.
    if (login === undefined || login.admits?.(one) === false) return [];
    return [
      kind === 'hc_vault'
        ? inNamespace(one, vaultNamespaceIn(secret.entries, secret.from))
        : omit(one, 'aws_profile'),
    ];
  });
  if (usable === undefined) return lackOf(envelope, secret.from);
  const program = await findProgram('sops');
  if (program === undefined) return NO_PROGRAM;
  return await runConfined(
    program,
    usable,
    kindsIn(usable).flatMap((kind) => logins.get(kind) ?? []),
    secret,
  );
}

/** A file names the namespace in its path, unless it was encrypted with VAULT_NAMESPACE. */
function inNamespace(recipient: Recipient, namespace: string | undefined): Recipient {
  const path = String(recipient['engine_path']);
  return namespace === undefined || path.startsWith(`${namespace}/`)
    ? recipient
    : { ...recipient, engine_path: `${namespace}/${path}` };
}

/** The user's token is only sent to the Vault in VAULT_ADDR, since somebody else may have written the file. */
export function unwrapAsUser(envelope: Envelope, env: NodeJS.ProcessEnv): Promise<Unwrapped> {
  return cached([envelope, env], async () => {
    const remedy =
      'check `sops decrypt FILE`; Vault needs its address in VAULT_ADDR, and age its key in SOPS_AGE_KEY_FILE';
    const usable = narrowed(envelope, (kind, one) =>
      kind !== 'hc_vault' || isInVault(vaultAddresses(env['VAULT_ADDR']), one) ? [one] : [],
    );
    if (usable === undefined)
      return { what: 'it is encrypted with SOPS, and none of your keys opens it', remedy };
    const program = await findProgram('sops', env['PATH'] ?? '');
    if (program === undefined)
      return { ...NO_PROGRAM, remedy: 'install sops, or name an age key in SOPS_AGE_KEY_FILE' };
    try {
      return { key: await runSops(program, usable, { env: defined(env) }) };
    } catch (error) {
      if (!(error instanceof ProgramFailed)) throw error;
      return { what: 'it is encrypted with SOPS, and your sops cannot open it', remedy };
    }
  });
}

async function cached(input: unknown, unwrap: () => Promise<Unwrapped>): Promise<Unwrapped> {
  const id = hash('sha256', JSON.stringify(input));
  const known = dataKeys.get(id);
  const result = known ?? (await unwrap());
  if (known === undefined && 'key' in result) dataKeys.set(id, result);
  return result;
}

/** @returns undefined if too few groups have a recipient left. Age alone has been tried already, unless the key is split. */
function narrowed(
  { groups, threshold }: Envelope,
  keep: (kind: string, one: Recipient) => Recipient[],
): Envelope | undefined {
  const left = groups.flatMap((group) => {
    const kinds = Object.entries(group)
      .map(([kind, all]) => [kind, all.flatMap((one) => keep(kind, one))] as const)
      .filter(([kind, kept]) => kept.length > 0 && (kind !== 'age' || groups.length > 1));
    return kinds.length === 0 ? [] : [Object.fromEntries(kinds)];
  });
  return left.length < threshold ? undefined : { groups: left, threshold };
}

function kindsIn({ groups }: Envelope): string[] {
  return [...new Set(groups.flatMap((group) => Object.keys(group)))];
}

function lackOf(envelope: Envelope, from: string): Unwrapped {
  const services = kindsIn(envelope).map(
    (kind) => SERVICES[kind] ?? { name: 'age', needs: 'its age key, named *.agekey' },
  );
  const lack =
    envelope.groups.length > 1 ? `keys for fewer than ${envelope.threshold} of its groups` : 'no key for it';
  return {
    what: `it is encrypted with SOPS for ${services.map(({ name }) => name).join(', ')}, and ${from} has ${lack}`,
    remedy: `add ${services.map(({ needs }) => needs).join('; or ')}`,
  };
}

/** sops inherits nothing, finds no program, and connects only through a tunnel with the rules for addresses. */
async function runConfined(
  program: string,
  envelope: Envelope,
  logins: readonly Login[],
  { entries, networks, from, lacks = `the credentials in ${from}` }: KeySecret & { lacks?: string },
): Promise<Unwrapped> {
  const vaults = vaultAddresses(entries['sops.vault-address']);
  const tunnel = await Tunnel.open(networks);
  tunnel.allowPlain(vaults.map((address) => new URL(address).origin));
  const own = Object.fromEntries(logins.flatMap(({ env }) => Object.entries(env)));
  const files = Object.fromEntries(logins.flatMap((login) => Object.entries(login.files ?? {})));
  files['ca.crt'] = Buffer.from(trustedCertificates(entries['ca.crt']).join('\n'));
  const env = {
    AZURE_TOKEN_CREDENTIALS: 'EnvironmentCredential',
    ...own,
    PATH: '/nonexistent',
    SSL_CERT_FILE: 'ca.crt',
    HTTPS_PROXY: tunnel.url,
    HTTP_PROXY: tunnel.url,
    // Unlike the two above, this one also applies to loopback addresses.
    VAULT_PROXY_ADDR: tunnel.url,
    VAULT_MAX_RETRIES: '0',
    SOPS_HC_VAULT_ALLOWLIST: vaults.join(',') || 'none',
    // The libraries of the clouds would ask the metadata service of the node, without a proxy.
    AWS_EC2_METADATA_DISABLED: 'true',
    GCE_METADATA_HOST: new URL(tunnel.url).host,
  };
  try {
    return { key: await runSops(program, envelope, { env, files }) };
  } catch (error) {
    if (!(error instanceof ProgramFailed)) throw error;
    const asked = kindsIn(envelope).flatMap((kind) => (kind === 'pgp' ? [] : (SERVICES[kind]?.name ?? [])));
    if (asked.length === 0 && error.limit === undefined) return lackOf(envelope, from);
    const why =
      tunnel.problem ?? reasonIn(error, [...Object.values(own), files['azure.token']?.toString() ?? '']);
    throw new SourceError(
      `${asked.join(' or ') || 'sops'} does not open the key of a SOPS file: ${why}: check the server, and ${lacks}`,
      { retryable: true, cause: error.limit },
    );
  } finally {
    tunnel.close();
  }
}

function reasonIn({ stderr, message, limit }: ProgramFailed, credentials: string[]): string {
  const redaction = new Redaction();
  redaction.hide(credentials.filter(({ length }) => length > 1));
  // sops frames the answers of servers with bars, between paragraphs of its own.
  const framed = Array.from(stderr.matchAll(/^[ -]*\| (.*)$/gm), ([, line]) => line).join(' ');
  return withoutControls(
    redaction.apply(limit === undefined ? framed || stderr : message).replaceAll(/\s+/g, ' '),
  )
    .trim()
    .slice(0, 400);
}
