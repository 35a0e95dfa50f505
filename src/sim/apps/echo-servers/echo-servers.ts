/** Servers that respond with the request they received. */

import { readQuery } from '../../k8s/api/http.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { containerFiles } from '../shared/container-files.ts';
import {
  type HandlerResponse,
  type HttpCall,
  headersOf,
  hostOf,
  httpCallOf,
  httpError,
  responseOf,
  serveRoutes,
} from '../shared/go-http.ts';
import { headerOf } from '../shared/http-text.ts';
import { end, httpRequestOf, isProbe, print, replyAfter, type Server, type ServerRun } from '../shared/server.ts';

/** @returns false after exiting because the port is in use */
function listen(run: ServerRun, port: number): boolean {
  if (port > 0 && port < 65_536 && run.io.listen(port)) return true;
  end(run, 1, `listen tcp :${port}: bind: address already in use`);
  return false;
}

/** `jmalloc/echo-server`. @source github.com/jmalloc/echo-server */
export const jmallocEcho: Server = {
  init: () => ({}),
  start(run) {
    const port = run.me.env['PORT'] || '8080';
    if (listen(run, Number(port))) print(run, `Echo server listening on port ${port}.\n`);
  },
  onRequest: (run, incoming) => serveRoutes(run, incoming, { '/': answerJmalloc }),
};

function answerJmalloc({ me, io }: ServerRun, { request, remote, path }: HttpCall): HandlerResponse {
  if (/websocket/i.test(headerOf(request, 'Upgrade') ?? '') || /\/\.(ws|sse)$/.test(path))
    return httpError('not simulated: WebSockets and server-sent events', 501);
  const { env } = me;
  if (request.path === '/.ws' || /^websocket$/i.test(headerOf(request, 'Upgrade') ?? ''))
    return httpError('not simulated: WebSockets', 501);
  const headers = headersOf(request).map(([name, value]) => `${name}: ${value}\n`);
  if (!isProbe(request)) {
    const isLong = env['LOG_HTTP_BODY'] || env['LOG_HTTP_HEADERS'];
    io.log(`${isLong ? '--------  ' : ''}${remote} | ${request.method} ${request.path}`);
    if (env['LOG_HTTP_HEADERS']) for (const line of ['Headers\n', ...headers]) io.log(line.trimEnd());
  }
  const showsHost = (headerOf(request, 'X-Send-Server-Hostname') || env['SEND_SERVER_HOSTNAME'])?.toLowerCase();
  const own = Object.entries(env).filter(([name]) => name.startsWith('SEND_HEADER_'));
  const sent = Object.fromEntries(own.map(([name, value]) => [name.slice(12).replaceAll('_', '-'), value]));
  const greeting = showsHost === 'false' ? '' : `Request served by ${io.hostname}\n\n`;
  const head = `${request.method} ${request.path} HTTP/1.1\n\nHost: ${hostOf(request)}\n${headers.join('')}`;
  const body = `${greeting}${head}${request.body ? `\n${request.body}` : ''}`;
  return { headers: { ...sent, 'Content-Type': 'text/plain' }, body };
}

/** `registry.k8s.io/echoserver`: nginx with a template in Lua. @source kubernetes/ingress-nginx images/e2e-test-echo/rootfs/nginx.conf */
export const echoserver = (port: number): Server => ({
  init: () => ({}),
  start(run) {
    if (listen(run, port)) print(run, 'Generating self-signed cert\nStarting nginx\n');
  },
  onRequest(run, incoming) {
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const { io, me } = run;
    const isOld = /^1\.[0-4]$/.test(me.config?.tag ?? '');
    const body = isOld ? oldEcho(request, incoming.fromIp) : luaEcho(run, request, incoming.fromIp);
    const headers = { Server: 'echoserver', 'Content-Type': 'text/plain' };
    if (!isProbe(request)) {
      const when = formatDate(io.wallMs(), '%d/%b/%Y:%T %z');
      const agent = headerOf(request, 'User-Agent') ?? '-';
      io.log(
        `${incoming.fromIp} - - [${when}] "${request.method} ${request.path} HTTP/1.1" 200 ${body.length} "-" "${agent}"`,
      );
    }
    io.reply(incoming.call, { status: 200, headers, body });
  },
  stop: ({ io }) => io.exit(0),
});

function plainHeaders({ headers = {} }: AppRequest): (readonly [string, string])[] {
  return Object.entries(headers)
    .map(([name, value]) => [name.toLowerCase(), value] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

function requestUri(request: AppRequest): string {
  return `http://${hostOf(request).replace(/:\d+$/, '')}:8080${request.path}`;
}

function luaEcho({ me, io }: ServerRun, request: AppRequest, fromIp: string): string {
  const { env } = me;
  const pod = [
    ['node name', 'NODE_NAME'],
    ['pod name', 'POD_NAME'],
    ['pod namespace', 'POD_NAMESPACE'],
    ['pod IP', 'POD_IP'],
  ].map(([title, name = '']) => `\t${title}:\t${env[name] ?? 'N/A'}\n`);
  return `

Hostname: ${io.hostname}

Pod Information:
${env['POD_NAME'] === undefined ? '\t-no pod information available-\n' : pod.join('')}
Server values:
\tserver_version=nginx: 1.13.3 - lua: 10008

Request Information:
\tclient_address=${fromIp}
\tmethod=${request.method}
\treal path=${request.path}
\tquery=${request.path.split('?')[1] ?? ''}
\trequest_version=1.1
\trequest_scheme=http
\trequest_uri=${requestUri(request)}

Request Headers:
${headerLines(request)}
Request Body:
${request.body || '\t-no body in request-'}

`;
}

function headerLines(request: AppRequest, indent = '\t'): string {
  return plainHeaders(request).map(([name, value]) => `${indent}${name}=${value}\n`).join(''); // biome-ignore format: one expression
}

/** Format up to version 1.4, which older tutorials show. */
function oldEcho(request: AppRequest, fromIp: string): string {
  return `CLIENT VALUES:
client_address=${fromIp}
command=${request.method}
real path=${request.path}
query=${request.path.split('?')[1] ?? 'nil'}
request_version=1.1
request_uri=${requestUri(request)}

SERVER VALUES:
server_version=nginx: 1.10.0 - lua: 10001

HEADERS RECEIVED:
${headerLines(request, '')}BODY:
${request.body || '-no body in request-'}`;
}

/** `ealen/echo-server`: the query or headers can set the response. @source github.com/Ealenn/Echo-Server */
export const ealenEcho: Server = {
  init: () => ({}),
  start(run) {
    listen(run, Number(run.me.env['PORT'] || 80));
  },
  onRequest(run, incoming) {
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const answer = answerEalen(run, httpCallOf(request, incoming), incoming.fromIp);
    replyAfter(run, incoming.call, responseOf(run.io, answer), answer.delayUs ?? 0);
  },
  stop(run) {
    print(run, 'Received SIGTERM signal. Gracefully stopping web server.\nServer stopped successfully.\n');
    run.io.exit(0);
  },
};

function answerEalen(run: ServerRun, { request, form }: HttpCall, fromIp: string): HandlerResponse {
  const { me, io } = run;
  const { env } = me;
  const isEnabled = (what: string) => env[`ENABLE__${what}`] !== 'false';
  const order = (name: string) => headerOf(request, `x-echo-${name.replace('_', '-')}`) || form[`echo_${name}`] || '';
  const url = `http://${hostOf(request)}${request.path}`;
  const parts = {
    ...(isEnabled('HOST') && {
      host: { hostname: hostOf(request).replace(/:\d+$/, ''), ip: `::ffff:${fromIp}`, ips: [] },
    }),
    ...(isEnabled('HTTP') && {
      http: { method: request.method, baseUrl: '', originalUrl: request.path, protocol: 'http' },
    }),
    ...(isEnabled('REQUEST') && {
      request: {
        params: { '0': request.path.split('?')[0] },
        query: readQuery(request.path.split('?')[1] ?? ''),
        cookies: {},
        body: bodyOf(request),
        headers: Object.fromEntries(plainHeaders(request)),
      },
    }),
    ...(isEnabled('ENVIRONMENT') && { environment: env }),
  };
  if (!isProbe(request)) {
    const time = formatDate(io.wallMs(), '%a, %d %b %Y %T GMT');
    const msg = `${time} | [${request.method}] - ${url}`;
    io.log(JSON.stringify({ name: 'echo-server', hostname: io.hostname, pid: 1, level: 30, ...parts, msg, v: 0 }));
  }
  const codes = order('code').split('-').map(Number).filter((code) => code >= 200 && code <= 599); // biome-ignore format: one expression
  const status = codes[Math.floor(io.random() * codes.length)] ?? 200;
  const waitMs = Number(order('time'));
  const delayUs = waitMs > 0 && waitMs <= 60_000 ? waitMs * MILLISECOND : 0;
  const headers: Record<string, string> = { 'Content-Type': 'application/json; charset=utf-8' };
  for (const pair of order('header')
    .split(', ')
    .filter((text) => text !== ''))
    headers[pair.split(':')[0] ?? ''] = pair.slice(pair.indexOf(':') + 1);
  const say = (value: unknown): HandlerResponse => ({ status, headers, delayUs, body: JSON.stringify(value) ?? '' });
  const path = order('file');
  if (path !== '' && isEnabled('FILE')) {
    const files = containerFiles(run);
    const kind = files.stat(path)?.kind;
    if (kind === undefined) return { ...say({ error: 'File or Directory not found' }), status: 404 };
    return kind === 'directory' ? say(files.names(path)) : { status: 200, delayUs, body: files.read(path) ?? '' };
  }
  if (order('env_body') !== '' && isEnabled('ENVIRONMENT')) return say(env[order('env_body')]);
  return say(order('body') === '' ? parts : jsonOr(order('body')));
}

function jsonOr(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function bodyOf(request: AppRequest): unknown {
  if (!request.body) return {};
  const type = headerOf(request, 'Content-Type') ?? 'application/x-www-form-urlencoded';
  if (type.includes('json')) return jsonOr(request.body);
  return type.includes('urlencoded') ? readQuery(request.body) : request.body;
}
