/** Small servers among agnhost's subcommands. @source test/images/agnhost, a folder each */

import type { CallId } from '../../kernel/io.ts';
import { type FlagTable, flagBool, flagInt, flagText } from '../../lib/flags/flag-table.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { isRawText } from '../../lib/network/raw-text.ts';
import { isIpv4 } from '../../lib/network/resolver.ts';
import { formatGoDuration } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import { cobraFlags } from '../shared/cobra.ts';
import { containerFiles } from '../shared/container-files.ts';
import { getResult, httpGet } from '../shared/go-client.ts';
import {
  clientPort,
  goFatal,
  goListen,
  goLog,
  type HandlerResponse,
  type HttpCall,
  httpError,
  redirect,
  responseOf,
  routedServer,
  serveRoutes,
} from '../shared/go-http.ts';
import {
  end,
  endNotSimulated,
  httpRequestOf,
  type IncomingRequest,
  isProbe,
  type Server,
  type ServerRun,
} from '../shared/server.ts';

const listening =
  (port: number) =>
  (run: ServerRun): void => {
    if (cobraFlags(run, {}) !== undefined) goListen(run, port);
  };

/** `liveness`: healthy for ten seconds, then unhealthy. */
const liveness = routedServer(listening(8080), {
  '/started': ({ io, me }) => ({ body: formatGoDuration(io.now - me.startedAt) }),
  '/healthz': ({ io, me }) => {
    const seconds = (io.now - me.startedAt) / SECOND;
    return seconds > 10 ? { status: 500, body: `error: ${seconds}` } : { body: 'ok' };
  },
  '/redirect': (_run, httpCall) => redirect(httpCall, httpCall.form['loc'] ?? ''),
});

const fakeGitServer = routedServer(listening(8000), { '/': () => ({ body: 'I am a fake git server' }) });

const HOSTNAME_FLAGS: FlagTable = {
  tcp: { type: 'bool', default: 'false' },
  udp: { type: 'bool', default: 'false' },
  http: { type: 'bool', default: 'true' },
  close: { type: 'bool', default: 'false' },
  port: { type: 'int', default: '9376' },
};

const serveHostname: Server<{ speaksHttp: boolean; closes?: boolean }> = {
  init: () => ({ speaksHttp: true }),
  start(run) {
    const flags = cobraFlags(run, HOSTNAME_FLAGS);
    if (flags === undefined) return;
    run.state.speaksHttp = flagBool(flags, 'http');
    run.state.closes = flagBool(flags, 'close');
    const port = flagInt(flags, 'port');
    const [isTcp, isUdp] = [flagBool(flags, 'tcp'), flagBool(flags, 'udp')];
    const protocol = isUdp ? (isTcp ? 'both' : 'udp') : 'tcp';
    if (run.state.speaksHttp && (isTcp || isUdp))
      goFatal(run, "Can't server TCP/UDP mode and HTTP mode at the same time");
    else if (!(run.state.speaksHttp || isTcp || isUdp) || goListen(run, port, '', { protocol, maySpeakFirst: isTcp }))
      goLog(run, `Serving on port ${port}.`);
  },
  onRequest(run, incoming) {
    const { io, state } = run;
    const { call, fromIp, body } = incoming;
    if (state.speaksHttp) {
      const request = httpRequestOf(run, incoming);
      if (request === undefined) return;
      if (!isProbe(request)) goLog(run, `HTTP request from ${fromIp}:${clientPort(call)}`);
      // Only serve_hostname has the tag `latest`: an early build, which ends the line.
      io.reply(
        call,
        responseOf(io, {
          headers: state.closes === true ? { Connection: 'close' } : {},
          body: io.hostname + (run.me.config?.tag === 'latest' ? '\n' : ''),
        }),
      );
    } else {
      goLog(run, `${isRawText(body) && body.isDatagram ? 'UDP' : 'TCP'} request from ${fromIp}:${clientPort(call)}`);
      if (isRawText(body)) io.reply(call, { text: io.hostname, closes: true });
      else io.cancel(call, 'malformed HTTP response');
    }
  },
  stop(run) {
    goLog(run, 'Shutting down after receiving signal: terminated.');
    goLog(run, 'Awaiting pod deletion.');
    run.io.setTimer('stop', 60 * SECOND, { type: 'TIMER', name: 'stop' });
  },
  onTimer: ({ io }) => io.exit(0),
};

/** `test-webserver`: serves all files of the container. */
const testWebserver = routedServer(
  (run) => {
    const flags = cobraFlags(run, { port: { type: 'int', default: '80' } });
    if (flags !== undefined) goListen(run, flagInt(flags, 'port'));
  },
  { '/': fileAnswer },
);

function fileAnswer(run: ServerRun, httpCall: HttpCall): HandlerResponse {
  const { path } = httpCall;
  const files = containerFiles(run);
  const found = files.stat(path);
  const headers = {
    'Cache-Control': 'private',
    'Access-Control-Allow-Origin': '*',
    'Access-Control-Allow-Credentials': 'true',
  };
  if (found === undefined) return httpError('404 page not found', 404);
  if (found.kind !== 'directory') return { headers, body: files.read(path) ?? '' };
  if (!path.endsWith('/')) return { ...redirect(httpCall, `${path.slice(path.lastIndexOf('/') + 1)}/`, 301), body: '' };
  const index = files.read(`${path}index.html`);
  if (index !== undefined) return { headers, body: index };
  const links = files.names(path).map((name) => {
    const shown = files.stat(`${path}${name}`)?.kind === 'directory' ? `${name}/` : name;
    return `<a href="${shown}">${shown}</a>\n`;
  });
  const page = `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${links.join('')}</pre>\n`;
  return { headers: { ...headers, 'Content-Type': 'text/html; charset=utf-8' }, body: page };
}

/** `porter`: listens on a port for each variable such as `SERVE_PORT_80`, and responds with its value. */
const porter: Server<{ readonly texts: Record<number, string>; isJson: boolean }> = {
  init: () => ({ texts: {}, isJson: false }),
  start(run) {
    const { me, state, io } = run;
    const flags = cobraFlags(run, { 'json-response': { type: 'bool', default: 'false' } });
    if (flags === undefined) return;
    state.isJson = flagBool(flags, 'json-response');
    const files = containerFiles(run);
    for (const [name, text] of Object.entries(me.env)) {
      const [, kind, digits] = /^SERVE_(?:(TCP|UDP|TLS|SCTP)_)?PORT_(\d+)$/.exec(name) ?? [];
      if (digits === undefined) continue;
      if (kind === 'SCTP') {
        endNotSimulated(run, 'SCTP');
        return;
      }
      const port = Number(digits);
      const certificate = files.read(me.env['CERT_FILE'] || '/localhost.crt') ?? '';
      const key = files.read(me.env['KEY_FILE'] || '/localhost.key') ?? '';
      const tls = kind === 'TLS' ? ({ certificate, key, clientAuth: 'none' } as const) : undefined;
      if (io.listen(port, { tls, protocol: kind === 'UDP' ? 'udp' : 'tcp' })) state.texts[port] = text;
      else goLog(run, `server on port "${port}" failed: listen tcp 0.0.0.0:${port}: bind: address already in use`);
    }
  },
  onRequest(run, incoming) {
    const { io, state } = run;
    const text = state.texts[incoming.port] ?? '';
    if (isRawText(incoming.body) && incoming.body.isDatagram === true) {
      io.reply(incoming.call, { text });
      return;
    }
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const headers = state.isJson ? { 'Content-Type': 'application/json' } : {};
    const body = state.isJson ? JSON.stringify({ Method: request.method, Body: text }) : text;
    io.reply(incoming.call, responseOf(io, { headers, body }));
  },
};

/** State of a `/checknosnat` request, which calls `/whoami` on other pods in turn. */
interface SnatCheck {
  readonly call: CallId;
  readonly ips: readonly string[];
  at: number;
  readonly errors: string[];
}

/** `no-snat-test`: checks that pods see each other's IP addresses, without source NAT. */
const noSnatTest: Server<object, SnatCheck, AppResponse> = {
  init: () => ({}),
  start(run) {
    const flags = cobraFlags(run, { port: { type: 'string', default: '8080' } });
    if (flags === undefined) return;
    for (const name of ['POD_IP', 'NODE_IP']) {
      const ip = run.me.env[name];
      if (ip === undefined) end(run, 1, `${name} env var was not present in the environment`);
      else if (!isIpv4(ip)) end(run, 1, `${name} env var contained ${JSON.stringify(ip)}, which is not an IP address`);
      else continue;
      return;
    }
    goListen(run, Number(flagText(flags, 'port')));
  },
  onRequest: (run, incoming) =>
    serveRoutes(run, incoming, {
      '/whoami': (_run, { remote }) => ({ body: remote }),
      '/checknosnat': ({ io }, { call, form }) => {
        const check: SnatCheck = { call, ips: (form['ips'] ?? '').split(','), at: 0, errors: [] };
        httpGet(io, withPort(check.ips[0]!), '/whoami', check);
        return undefined;
      },
    }),
  onReply({ me, io }, reply) {
    const check = reply.tag;
    const url = `http://${check.ips[check.at]}/whoami`;
    const result = getResult(reply, url);
    const [pod = '', node = ''] = [me.env['POD_IP'], me.env['NODE_IP']];
    if (!result.ok) check.errors.push(result.error);
    else {
      const seen = result.body.split(':')[0]!;
      const start = `Returned ip ${JSON.stringify(seen)} != my Pod ip ${JSON.stringify(pod)}`;
      if (seen === node) check.errors.push(`${start}, == my Node ip ${JSON.stringify(node)} - SNAT`);
      else if (seen !== pod)
        check.errors.push(
          `${start} or my Node ip ${JSON.stringify(node)} - SNAT to unexpected ip (possible SNAT through unexpected interface on the way into another node)`,
        );
    }
    const next = check.ips[++check.at];
    if (next !== undefined) httpGet(io, withPort(next), '/whoami', check);
    else
      io.reply(
        check.call,
        responseOf(io, { status: check.errors.length > 0 ? 500 : 200, body: check.errors.join(', ') }),
      );
  },
};

const withPort = (address: string) => (address.includes(':') ? address : `${address}:80`);

/** `no-snat-test-proxy`: forwards `/checknosnat` to a pod, for clients outside of the pod network. */
const noSnatTestProxy: Server<object, Proxied, AppResponse> = {
  init: () => ({}),
  start(run) {
    const flags = cobraFlags(run, { port: { type: 'string', default: '31235' } });
    if (flags !== undefined) goListen(run, Number(flagText(flags, 'port')));
  },
  onRequest: (run, incoming) =>
    serveRoutes(run, incoming, {
      '/checknosnat': ({ io }, { call, form }) => {
        const { target = '', ips = '' } = form;
        const path = `/checknosnat?ips=${ips}`;
        httpGet(io, withPort(target), path, { call, url: `http://${target}${path}` } satisfies Proxied, 30_000);
        return undefined;
      },
    }),
  onReply({ io }, reply) {
    const { call, url } = reply.tag;
    const result = getResult(reply, url);
    const answer = result.ok
      ? { status: result.status, body: result.body }
      : { status: 500, body: `error querying ${JSON.stringify(url)}, err: ${result.error}` };
    io.reply(call, responseOf(io, answer));
  },
};

interface Proxied {
  readonly call: CallId;
  readonly url: string;
}

/** `tcp-reset`: resets every connection. */
const tcpReset: Server = {
  init: () => ({}),
  start(run) {
    const flags = cobraFlags(run, { port: { type: 'int', default: '8080' } });
    if (flags === undefined) return;
    const port = flagInt(flags, 'port');
    if (goListen(run, port, 'Error from net.Listen(): ', { maySpeakFirst: true }))
      goLog(run, `Serving on port ${port}.`);
  },
  onRequest(run, { call, fromIp }: IncomingRequest) {
    run.io.cancel(call, 'connection reset by peer');
    goLog(run, `TCP request from ${fromIp}:${clientPort(call)}`);
  },
  stop(run) {
    goLog(run, 'Shutting down after receiving signal: terminated.');
    goLog(run, 'Awaiting pod deletion.');
    run.io.exit(0);
  },
};

export const AGNHOST_SERVERS: Readonly<Record<string, Server>> = {
  'fake-gitserver': fakeGitServer,
  liveness,
  'no-snat-test': noSnatTest,
  'no-snat-test-proxy': noSnatTestProxy,
  porter,
  'serve-hostname': serveHostname,
  'tcp-reset': tcpReset,
  'test-webserver': testWebserver,
};
