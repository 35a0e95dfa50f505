/** Why Go refuses a URL. @source go:net/url Parse */
import { goQuote } from './go-quote.ts';

/** Go's error message; undefined if the text is a valid absolute or relative URL. */
export function goUrlProblem(text: string): string | undefined {
  const [address = '', fragment = ''] = text.split(/#(.*)/s);
  const problem = addressProblem(address);
  if (problem !== undefined) return `parse ${goQuote(address)}: ${problem}`;
  const inFragment = escapeProblem(fragment);
  return inFragment && `parse ${goQuote(text)}: ${inFragment}`;
}

function addressProblem(address: string): string | undefined {
  if (/[^ -~\u0080-\uffff]/.test(address)) return 'net/url: invalid control character in URL';
  if (address.startsWith(':')) return 'missing protocol scheme';
  const [, scheme, authority, path = ''] = /^([a-z][a-z\d+.-]*:)?(?:\/\/([^/?]*))?([^?]*)/i.exec(address) ?? [];
  if (authority === undefined && !path.startsWith('/')) {
    if (scheme !== undefined) return undefined;
    if (/^[^/]*:/.test(path)) return 'first path segment in URL cannot contain colon';
  }
  return authorityProblem(authority ?? '') ?? escapeProblem(path);
}

function authorityProblem(authority: string): string | undefined {
  const at = authority.lastIndexOf('@');
  const [user, host] = [authority.slice(0, Math.max(at, 0)), authority.slice(at + 1)];
  if (host.startsWith('[') && !host.includes(']')) return "missing ']' in host";
  const portStart = host.startsWith('[') ? host.lastIndexOf(']') + 1 : host.lastIndexOf(':');
  const port = portStart < 0 ? '' : host.slice(portStart);
  if (!/^(:\d*)?$/.test(port)) return `invalid port ${goQuote(port)} after host`;
  const stray = /[ \\^`{|}]/.exec(host)?.[0];
  if (stray !== undefined) return `invalid character ${goQuote(stray)} in host name`;
  if (/[^\w.:~!$&'()*+,;=%@-]/.test(user)) return 'net/url: invalid userinfo';
  return escapeProblem(host) ?? escapeProblem(user);
}

function escapeProblem(text: string): string | undefined {
  const wrong = /%(?![\da-f]{2}).{0,2}/is.exec(text)?.[0];
  return wrong && `invalid URL escape ${goQuote(wrong)}`;
}
