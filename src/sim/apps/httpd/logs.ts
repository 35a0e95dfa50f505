/** httpd's access and error logs. @source https://httpd.apache.org/docs/2.4/mod/mod_log_config.html */

import { byteLength } from '../../lib/bytes.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { resolvePath } from '../../lib/paths.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { containerHost } from '../../linux/container/container-host.ts';
import { loginOf } from '../shared/basic-auth.ts';
import { headerOf, pathAndQuery } from '../shared/http-text.ts';
import { print, type ServerRun } from '../shared/server.ts';
import { type Scopes, setting } from './sections.ts';
import { ROOT, type Visit } from './visit.ts';

const COMMON = '%h %l %u %t "%r" %>s %b';

/** A log that is piped to a program goes to the output. */
function write(run: ServerRun, target: string, line: string): void {
  if (/^\/(dev\/stderr|proc\/\w+\/fd\/2|dev\/fd\/2)$/.test(target)) print(run, `${line}\n`, 'stderr');
  else if (/^(\||\/dev\/(stdout|fd\/1)$|\/proc\/)/.test(target)) print(run, `${line}\n`);
  else if (target !== '/dev/null') containerHost(run.io).appendFile(resolvePath(ROOT, target), `${line}\n`);
}

export function logError(run: ServerRun, site: Scopes, source: string, text: string): void {
  const ms = run.io.wallMs();
  const micros = String((Math.floor(ms) % 1_000) * 1_000 + (run.io.now % 1_000)).padStart(6, '0');
  const when = `${formatDate(ms, '%a %b %d %T')}.${micros} ${formatDate(ms, '%Y')}`;
  write(run, setting(site, 'errorlog')?.[0] ?? '/dev/stderr', `[${when}] [${source}] [pid 1:tid 1] ${text}`);
}

/** The logs of a virtual host replace those of the main server. */
export function logRequest(run: ServerRun, visit: Visit, response: AppResponse): void {
  const { site } = visit;
  const logs = site.map((block) => block.filter(({ name }) => name === 'customlog' || name === 'transferlog'));
  for (const {
    args: [target = '', name = COMMON],
  } of logs.findLast(({ length }) => length > 0) ?? []) {
    const format = site.flat().findLast((each) => each.name === 'logformat' && each.args[1] === name)?.args[0] ?? name;
    const line = format.replace(
      /%[<>]?(?:\{([^}]*)\})?([a-zA-Z%])/g,
      (_, argument = '', letter: string) => fieldOf(run, visit, response, letter, argument) ?? '-',
    );
    write(run, target, line);
  }
}

function fieldOf(
  { io }: ServerRun,
  visit: Visit,
  response: AppResponse,
  letter: string,
  argument: string,
): string | undefined {
  const { request, ip, serverIp, port, site } = visit;
  const [path, query] = pathAndQuery(request.path);
  const size = request.method === 'HEAD' || typeof response.body !== 'string' ? 0 : byteLength(response.body);
  const fields: Readonly<Record<string, () => string | undefined>> = {
    '%': () => '%',
    a: () => ip,
    A: () => serverIp,
    b: () => (size === 0 ? undefined : String(size)),
    B: () => String(size),
    D: () => '0',
    h: () => ip,
    H: () => 'HTTP/1.1',
    i: () => headerOf(request, argument),
    m: () => request.method,
    o: () => headerOf(response, argument),
    O: () => String(size),
    p: () => String(port),
    q: () => query && `?${query}`,
    r: () => `${request.method} ${request.path} HTTP/1.1`,
    s: () => String(response.status),
    t: () => formatDate(io.wallMs(), argument || '[%d/%b/%Y:%T %z]'),
    T: () => '0',
    u: () => loginOf(request)?.user,
    U: () => path,
    v: () => setting(site, 'servername')?.[0] ?? serverIp,
    V: () => headerOf(request, 'Host'),
  };
  return fields[letter]?.();
}
