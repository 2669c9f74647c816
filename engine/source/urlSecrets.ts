/** An address for ssh has a user that is no secret, such as `git`. */
const URL_IN_TEXT = /\b(https?|oci|ssh):\/\/(?:([^\s/?#"<>]*)@)?([^\s?#"'<>]*)(?:\?([^\s#"<>]*))?/gi;
/** Shorter values, such as that of `timeout=10s`, are no tokens. */
const SHORTEST_TOKEN = 8;
const PUBLIC_PARAMETER = /^(?:ref|version)=/;

/** An address without its user, password and query, any of which may be a token. */
export function publicUrl(address: string): string {
  return address
    .replace(/^((?:https?|oci):\/\/)[^/]*@/i, '$1')
    .replace(/^(ssh:\/\/[^/:]*):[^/]*@/i, '$1@')
    .replace(/[?#].*/s, '');
}

/** Hides the credentials and tokens of all URLs in a text. */
export function withoutUrlSecrets(text: string): string {
  if (!text.includes('://')) return text;
  return text.replaceAll(URL_IN_TEXT, (_, scheme: string, login?: string, rest?: string, query?: string) => {
    const user = login === undefined ? '' : scheme === 'ssh' && !login.includes(':') ? `${login}@` : '…@';
    const parameters = query?.split('&').map((parameter) => {
      const [, name = '', value = '', end = ''] = /^([^=]*=|)(.*?)([':,.;)]{0,2})$/s.exec(parameter) ?? [];
      return value.length < SHORTEST_TOKEN || PUBLIC_PARAMETER.test(name) ? parameter : `${name}…${end}`;
    });
    return `${scheme}://${user}${rest ?? ''}${parameters === undefined ? '' : `?${parameters.join('&')}`}`;
  });
}
