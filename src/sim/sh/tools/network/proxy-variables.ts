/** The variables that send a client's requests through an HTTP proxy. No proxy is simulated, so such a request is refused. */

import { contains, parseCidr, parseIp } from '../../../lib/address.ts';
import { environmentOf } from '../../expansion/variables.ts';
import type { ShellRun } from '../../task.ts';
import type { Url } from './http-messages.ts';

interface ProxyRules {
  readonly http: readonly string[];
  readonly https: readonly string[];
  readonly exceptions: readonly string[];
}

/** The variables that each client reads, of which the first with a value counts. */
const CLIENTS = {
  curl: {
    http: ['http_proxy', 'all_proxy', 'ALL_PROXY'],
    https: ['https_proxy', 'HTTPS_PROXY', 'all_proxy', 'ALL_PROXY'],
    exceptions: ['no_proxy', 'NO_PROXY'],
  },
  wget: { http: ['http_proxy'], https: ['https_proxy'], exceptions: ['no_proxy'] },
  busybox: { http: ['http_proxy'], https: ['http_proxy'], exceptions: [] },
} satisfies Record<string, ProxyRules>;

/**
 * @param given  the hosts that need no proxy, if an option replaces `no_proxy`
 * @returns what is not simulated, if the client would use a proxy for this URL
 */
export function absentProxy(run: ShellRun, client: keyof typeof CLIENTS, url: Url, given?: string): string | undefined {
  const env = environmentOf(run.task);
  const rules: ProxyRules = CLIENTS[client];
  const firstSet = (names: readonly string[]) => names.find((name) => env.get(name));
  const variable = firstSet(url.secure ? rules.https : rules.http);
  if (variable === undefined) return undefined;
  const exceptions = (given ?? env.get(firstSet(rules.exceptions) ?? '') ?? '').toLowerCase();
  const [host, isCurl] = [url.host.toLowerCase(), client === 'curl'];
  const covers = (entry: string) => {
    const [ip, range] = [parseIp(host), parseCidr(entry)];
    if (isCurl && ip !== undefined && range !== undefined) return contains(range, ip);
    return entry !== '' && `.${host}`.endsWith(entry.replace(/^\.?/, '.'));
  };
  const isDirect = (isCurl && exceptions === '*') || exceptions.split(/[\s,]+/).some(covers);
  return isDirect ? undefined : `a request through the proxy of ${variable}`;
}
