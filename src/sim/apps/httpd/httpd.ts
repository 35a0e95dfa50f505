/** Apache's httpd: reads its real configuration, serves files, redirects and proxies requests. */

import type { ReplyEvent } from '../../kernel/events.ts';
import type { CallId, ServerTls } from '../../kernel/io.ts';
import { checkKeyPair } from '../../lib/certificates/certificate.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { NO_TLS_SERVER } from '../../lib/network/tls-errors.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { containerConfigOf } from '../../linux/container/container-process.ts';
import { containerFiles, workerFiles, workerProblem } from '../shared/container-files.ts';
import { clientPort, hostOf } from '../shared/go-http.ts';
import {
  end,
  httpRequestOf,
  type IncomingRequest,
  isProbe,
  print,
  type Server,
  type ServerRun,
} from '../shared/server.ts';
import { type ApacheDirective, portOf, readApacheConfig } from './config.ts';
import { isLacking, limitOf } from './lacking.ts';
import { logError, logRequest } from './logs.ts';
import { type Directives, isOn, setting, siteFor } from './sections.ts';
import { answerApache, answerProxied } from './serve.ts';
import { type Problem, page, ROOT, type Visit } from './visit.ts';

interface Httpd {
  directives: readonly ApacheDirective[];
}

/** A proxied request. */
interface ProxiedRequest {
  readonly call: CallId;
  readonly fromIp: string;
  readonly request: AppRequest;
  readonly address: string;
  readonly host: string;
  /** Absent in what earlier versions saved. */
  readonly port?: number;
}

export const httpd: Server<Httpd, ProxiedRequest, AppResponse> = {
  init: () => ({ directives: [] }),
  start,
  onRequest,
  onReply,
  reload,
  // The image's stop signal is SIGWINCH, which lets open requests finish.
  stop(run) {
    log(run, 'mpm_event:notice', 'AH00492: caught SIGWINCH, shutting down gracefully');
    run.io.exit(0);
  },
};

function versionOf({ me }: ServerRun): string {
  return me.env['HTTPD_VERSION'] ?? '2.4.68';
}

/** Value of a command line option such as `-f`. */
function option({ me }: ServerRun, letter: string): string | undefined {
  const at = me.args.findIndex((arg) => arg.startsWith(`-${letter}`));
  return at < 0 ? undefined : me.args[at]!.slice(2) || (me.args[at + 1] ?? '');
}

function readConfig(run: ServerRun): ReturnType<typeof readApacheConfig> {
  const { me } = run;
  const given = option(run, 'f') ?? 'conf/httpd.conf';
  const path = given.startsWith('/') ? given : `${ROOT}/${given}`;
  const defined = me.args.flatMap((arg, at) => {
    if (arg === '-D') return [me.args[at + 1] ?? ''];
    return arg.startsWith('-D') ? [arg.slice(2)] : [];
  });
  return readApacheConfig(path, ROOT, containerFiles(run), me.env, defined);
}

function start(run: ServerRun<Httpd>): void {
  const { me, io, state } = run;
  const version = versionOf(run);
  if (me.args.includes('-v')) {
    end(run, 0, `Server version: Apache/${version} (Unix)\nServer built:   Jan  1 2026 00:00:00`, 'stdout');
    return;
  }
  const config = readConfig(run);
  if (!config.ok) {
    end(run, 1, config.error);
    return;
  }
  state.directives = config.directives;
  const warning = `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${io.ip}. Set the 'ServerName' directive globally to suppress this message\n`;
  const hasName = config.directives.some(({ name }) => name === 'servername');
  if (!hasName) print(run, warning, 'stderr');
  if (me.args.includes('-t')) {
    end(run, 0, 'Syntax OK');
    return;
  }
  if (me.args.includes('-M')) {
    const modules = [...config.modules].map((name) => ` ${name}_module (shared)\n`);
    end(run, 0, `Loaded Modules:\n${modules.join('')}`.trimEnd(), 'stdout');
    return;
  }
  const action = option(run, 'k');
  if (action !== undefined && action !== 'start') {
    signal(run, action);
    return;
  }
  if (!hasName) print(run, warning, 'stderr');
  if (!listen(run)) return;
  const pidFile = `${ROOT}/logs/httpd.pid`;
  const problem = containerFiles(run).write(pidFile, '1\n');
  if (problem !== undefined) {
    const number = problem === 'Read-only file system' ? 30 : 13;
    log(run, 'core:error', `(${number})${problem}: AH00099: could not create ${pidFile}.5AJqxR`);
    log(run, 'core:error', `AH00100: httpd: could not log pid to file ${pidFile}`);
    io.exit(1);
    return;
  }
  logReady(run);
  const failed = workerProblem(run);
  if (failed === undefined) return;
  const id =
    failed === 'setgid'
      ? 'AH02156: setgid: unable to set group id to Group 33'
      : 'AH02162: setuid: unable to change to uid: 33';
  log(run, 'unixd:alert', `(1)Operation not permitted: ${id}`);
  log(run, 'core:alert', 'AH00050: Child 8 returned a Fatal error... Apache is exiting!');
  io.exit(0);
}

/** User www-data, which the image's configuration names. */
const WORKER = { uid: 33, gid: 33, groups: [33] };

function logReady(run: ServerRun<Httpd>): void {
  const { me, state } = run;
  for (const found of allDirectives(state.directives).filter(isLacking)) run.io.log(limitOf(found).message);
  log(run, 'mpm_event:notice', `AH00489: Apache/${versionOf(run)} (Unix) configured -- resuming normal operations`);
  log(run, 'core:notice', `AH00094: Command line: 'httpd ${me.args.join(' ') || '-D FOREGROUND'}'`);
}

function allDirectives(directives: Directives): Directives {
  return directives.flatMap((each) => [each, ...allDirectives(each.block ?? [])]);
}

/** Reloads the configuration. The sender of the signal has already checked it. */
function reload(run: ServerRun<Httpd>): void {
  const { io, state } = run;
  log(run, 'mpm_event:notice', 'AH00493: SIGUSR1 received.  Doing graceful restart');
  const config = readConfig(run);
  if (!config.ok) {
    end(run, 1, config.error);
    return;
  }
  for (const port of listensOf(state.directives)) io.unlisten(port);
  state.directives = config.directives;
  io.endLimits();
  if (listen(run)) logReady(run);
}

/** `httpd -k graceful`: signals the main process in the same container. */
function signal(run: ServerRun, action: string): void {
  const { io } = run;
  const main = io
    .processes()
    .find(
      ({ program, id, config }) =>
        program === 'httpd' && id !== io.self && containerConfigOf(config)?.container === run.me.config?.container,
    )?.id;
  if (main === undefined) {
    end(run, 1, 'httpd (no pid file) not running');
    return;
  }
  if (action === 'stop' || action === 'graceful-stop') io.kill(main, 'SIGTERM');
  else if (action === 'restart' || action === 'graceful') io.kill(main, 'SIGHUP');
  else {
    end(run, 1, `httpd: invalid argument -k ${action}`);
    return;
  }
  end(run, 0);
}

/** @returns false after exiting because it cannot listen on a port */
function listen(run: ServerRun<Httpd>): boolean {
  const { io, state } = run;
  const ports = listensOf(state.directives);
  const none = 'no listening sockets available, shutting down\nAH00015: Unable to open logs';
  if (ports.length === 0) {
    end(run, 1, none);
    return false;
  }
  for (const port of ports) {
    const tls = tlsOf(run, port);
    if (typeof tls === 'string') {
      end(run, 1, tls);
      return false;
    }
    const own = state.directives.filter(({ name, args }) => name === 'listen' && portOf(args[0] ?? '') === port);
    const isLocal = own.every(({ args: [address = ''] }) => /^(127\.|localhost:|\[::1\])/.test(address));
    const isIpv4Only = own.every(({ args: [address = ''] }) => /^[\d.]+:/.test(address));
    if (io.listen(port, { tls, isIpv4Only, ip: isLocal ? '127.0.0.1' : undefined })) continue;
    const taken = (address: string) =>
      `(98)Address already in use: AH00072: make_sock: could not bind to address ${address}:${port}\n`;
    end(run, 1, `${taken('[::]')}${taken('0.0.0.0')}${none}`);
    return false;
  }
  return true;
}

function listensOf(directives: Directives): number[] {
  return [...new Set(directives.flatMap(({ name, args }) => (name === 'listen' ? [portOf(args[0] ?? '')] : [])))];
}

/** Paths of the certificate and key for a port. */
function certificateFiles(directives: Directives, port: number): readonly [string, string] | undefined {
  const site = siteFor(directives, port, '');
  const [engine, certificate, key] = ['sslengine', 'sslcertificatefile', 'sslcertificatekeyfile'].map(
    (name) => setting(site, name)?.[0],
  );
  return engine?.toLowerCase() === 'on' && certificate !== undefined ? [certificate, key ?? certificate] : undefined;
}

function tlsOf(run: ServerRun<Httpd>, port: number): ServerTls | string | undefined {
  const paths = certificateFiles(run.state.directives, port);
  if (paths === undefined) return undefined;
  const files = containerFiles(run);
  const [certificate, key] = paths.map((path) => files.read(path.startsWith('/') ? path : `${ROOT}/${path}`));
  if (certificate === undefined) return `SSLCertificateFile: file '${paths[0]}' does not exist or is empty`;
  if (key === undefined) return `SSLCertificateKeyFile: file '${paths[1]}' does not exist or is empty`;
  const problem = checkKeyPair(certificate, key);
  return problem === undefined
    ? { certificate, key, clientAuth: 'none' }
    : `AH02565: Certificate and private key from ${paths[0]} and ${paths[1]} do not match`;
}

function visitOf(run: ServerRun<Httpd>, request: AppRequest, ip: string, port: number): Visit {
  const site = siteFor(run.state.directives, port, hostOf(request));
  const isSecure = isOn(site, 'sslengine');
  return {
    site,
    files: workerFiles(run, WORKER),
    request,
    ip,
    serverIp: run.io.ip,
    port,
    isSecure,
    version: versionOf(run),
  };
}

function onRequest(run: ServerRun<Httpd>, received: IncomingRequest): void {
  const { call, port, fromIp } = received;
  const request = httpRequestOf(run, received);
  if (request === undefined) return;
  const visit = visitOf(run, request, fromIp, port);
  const answer = answerApache(visit);
  if ('response' in answer) {
    reply(run, call, visit, answer.response, answer.problem);
    return;
  }
  const { address, host, isSecure, connectTimeoutMs, readTimeoutMs } = answer;
  const tag: ProxiedRequest = { call, fromIp, request, address, host, port };
  const tls = isSecure ? { insecureSkipVerify: true, isStrict: true } : undefined;
  run.io.request(address, answer.request, { tag, timeoutMs: 0, connectTimeoutMs, readTimeoutMs, tls });
}

function onReply(run: ServerRun<Httpd>, { tag, ok, body, error }: ReplyEvent<ProxiedRequest, AppResponse>): void {
  const { call, fromIp, request, address, host, port = 80 } = tag;
  const visit = visitOf(run, request, fromIp, port);
  const fail = (status: number, module: string, text: string, reason?: string) =>
    reply(run, call, visit, answerProxied(visit, page(status, reason).response, true), { module, text });
  if (ok) {
    reply(run, call, visit, answerProxied(visit, body, false));
    return;
  }
  const name = host.replace(/:\d+$/, '');
  const reason = proxyErrorOf(error, name);
  if (reason !== undefined) {
    fail(500, 'proxy', `AH00898: ${reason} returned by ${request.path}`, reason);
    return;
  }
  const isTimeout = /timeout|deadline/.test(error);
  const why = isTimeout ? '(110)Connection timed out' : '(111)Connection refused';
  log(run, 'proxy:error', `${why}: AH00957: http: attempt to connect to ${address} (${host}) failed`);
  fail(503, 'proxy_http', `AH01114: HTTP: failed to make connection to backend: ${name}`);
}

/** The reason on the page of a request that could not be passed on. A failed connection has none. */
function proxyErrorOf(error: string, name: string): string | undefined {
  if (error === NO_TLS_SERVER) return 'Error during SSL Handshake with remote server';
  return error.includes('lookup') ? `DNS lookup failure for: ${name}` : undefined;
}

function log(run: ServerRun<Httpd>, source: string, text: string): void {
  logError(run, [run.state.directives], source, text);
}

function reply(run: ServerRun<Httpd>, call: CallId, visit: Visit, response: AppResponse, problem?: Problem): void {
  if (problem !== undefined)
    logError(run, visit.site, `${problem.module}:error`, `[client ${visit.ip}:${clientPort(call)}] ${problem.text}`);
  if (!isProbe(visit.request)) logRequest(run, visit, response);
  run.io.reply(call, response);
}

/** Writes to the log like Apache in PHP's images. */
export function apacheLog(run: ServerRun, text: string): void {
  logError(run, [], 'core:notice', text);
}

export function logAccess(run: ServerRun, request: AppRequest, fromIp: string, status: number): void {
  const when = formatDate(run.io.wallMs(), '%d/%b/%Y:%T %z');
  if (!isProbe(request))
    print(run, `${fromIp} - - [${when}] "${request.method} ${request.path} HTTP/1.1" ${status} -\n`);
}

/** CPU time of a page of `registry.k8s.io/hpa-example`, which computes a million square roots. */
const PAGE_US = 60_000;

export const phpApache: Server = {
  init: () => ({}),
  start(run) {
    if (!run.io.listen(80)) end(run, 1, 'no listening sockets available, shutting down\nAH00015: Unable to open logs');
    else apacheLog(run, "AH00094: Command line: 'apache2 -D FOREGROUND'");
  },
  onRequest(run, incoming) {
    const { io } = run;
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const response = { status: 200, headers: { 'Content-Type': 'text/html; charset=UTF-8' }, body: 'OK!' };
    io.setTimer(`reply ${incoming.call}`, io.compute(PAGE_US), { type: 'LATE_REPLY', call: incoming.call, response });
    const when = formatDate(io.wallMs(), '%d/%b/%Y:%T %z');
    if (!isProbe(request))
      io.log(`${incoming.fromIp} - - [${when}] "${request.method} ${request.path} HTTP/1.1" 200 3`);
  },
  stop: ({ io }) => io.exit(0),
};
