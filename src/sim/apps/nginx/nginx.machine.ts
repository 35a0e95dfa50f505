/** nginx: reads its real configuration, serves files, redirects and proxies requests. */

import { nginxPage } from '../../k8s/api/protocols/nginx-page.ts';
import { hasTag, type ReplyEvent, type RequestEvent, type SignalEvent } from '../../kernel/events.ts';
import type { Io, ListenOptions, ProcessPart, ServerTls } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import { writePipe } from '../../kernel/pipe.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { checkKeyPair } from '../../lib/certificates/certificate.ts';
import { addressRecords, type DnsAnswer } from '../../lib/network/dns.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { mayListen } from '../../linux/container/confinement.ts';
import { containerConfigOf } from '../../linux/container/container-process.ts';
import { bitnamiLine, welcome } from '../bitnami/bitnami.ts';
import { workerProblem } from '../shared/container-files.ts';
import { clientPort } from '../shared/go-http.ts';
import { isHttpRequest, refuseOtherProtocol } from '../shared/server.ts';
import { configProblem } from './check.ts';
import { allDirectives, type ConfigResult, type Directive, readNginxConfig } from './config.ts';
import { isLacking } from './directives.ts';
import { renderTemplates, restoreConfiguration } from './entrypoint.ts';
import { DEFAULT_ERROR_LOG, errorLogTime, failedCall, logError, notice, openLogs } from './logs.ts';
import { BITNAMI_HOME, type NginxMemory, runOf, WORKER } from './memory.ts';
import { carryOut, onProxied, onResolved, type ProxiedRequest, type WaitingRequest } from './proxy.ts';
import { createDirectories, pidPath, removePid, testPid, writePid } from './runtime-files.ts';
import { answerNginx, newVisit } from './serve.ts';
import { defaultServer, isLocal, listensOf, serversOf, upstreamHosts } from './servers.ts';
import { filesOf, workerOf } from './worker.ts';

/** A DNS query for a host of the configuration. */
interface Lookup {
  readonly lookup: string;
}

type NginxEvent =
  | RequestEvent
  | ReplyEvent<ProxiedRequest, AppResponse>
  | ReplyEvent<WaitingRequest, DnsAnswer>
  | ReplyEvent<Lookup, DnsAnswer>
  | SignalEvent;
type Args<Type extends NginxEvent['type']> = ActionArgs<NginxMemory, NginxEvent, Type>;

const nginxMachine = plainServer<NginxMemory, NginxEvent>({
  id: 'nginx',
  description:
    'nginx reads its configuration, then serves files and proxies requests; SIGHUP makes it read the configuration again.',
  start: ({ context: { me, io } }) => begin(me, io),
  on: {
    REQUEST: serve,
    REPLY: onReply,
    SIGHUP: ({ context: { me, io } }) => reload(me, io),
    SIGTERM: ({ context: { me, io } }) => {
      notice(me, io, 'signal 15 (SIGTERM) received from 0, exiting');
      removePid(me, io);
      io.exit(0);
    },
  },
});

export const nginxProgram: Program = {
  name: 'nginx',
  machine: nginxMachine,
  saving: { version: 1, holdsData: false },
  parts: partsOf,
  init: ({ args, env, host, config }: ProcessStart): NginxMemory => ({
    args,
    env,
    version: env['NGINX_VERSION'] ?? env['APP_VERSION'] ?? '1.29.4',
    hostname: env['HOSTNAME'] ?? host,
    home: env['BITNAMI_APP_NAME'] === undefined ? '/etc/nginx' : BITNAMI_HOME,
    config: containerConfigOf(config),
    servers: [],
    connections: 0,
    openRequests: 0,
    turns: new Map(),
    buckets: new Map(),
    isDaemon: false,
    workers: 0,
    mounts: [],
    lookups: new Map(),
    addresses: new Map(),
    resolved: new Map(),
    isReloading: false,
    errorLog: DEFAULT_ERROR_LOG,
  }),
};

/** nginx shows its processes by titles, not by their command line. */
function partsOf({ config, args, workers, pidFile }: NginxMemory): ProcessPart[] {
  const pid = config?.pid ?? 1;
  const main = { pid, parent: 0, command: `nginx: master process ${['nginx', ...args].join(' ')}`, startedAt: 0 };
  const worker = { parent: pid, command: 'nginx: worker process', startedAt: 0, uid: WORKER.uid };
  return [
    { ...main, pidFile },
    ...Array.from({ length: workers }, (_, index) => ({ ...worker, pid: pid + FIRST_WORKER + index })),
  ];
}

/** Pids between the main process and the first worker: the scripts of the image's entrypoint. */
const FIRST_WORKER = 28;

function workersOf(io: Io, directives: readonly Directive[]): number {
  const [value = '1'] = directives.find(({ name }) => name === 'worker_processes')?.args ?? [];
  return value === 'auto' ? (io.readFile('/proc/cpuinfo')?.match(/^processor/gm)?.length ?? 1) : Number(value);
}

function begin(me: NginxMemory, io: Io): void {
  const table = io.readFile('/proc/mounts') ?? '';
  me.mounts = Array.from(table.matchAll(/^\S+ (\S+)/gm), ([, path = '']) => path).filter((path) => path !== '/');
  const { args, version } = me;
  const name = signalName(me);
  const unknown = args.map((arg) => /^-([^?hvVtTqspcgie])/.exec(arg)?.[1]).find((letter) => letter !== undefined);
  if (unknown !== undefined) end(me, io, 1, `nginx: invalid option: "${unknown}"`);
  else if (args.includes('-v') || args.includes('-V')) end(me, io, 0, `nginx version: nginx/${version}`);
  else if (name !== undefined && !SIGNALS.has(name)) end(me, io, 1, `nginx: invalid option: "-s ${name}"`);
  else if (isTest(me) || name !== undefined) load(me, io);
  else start(me, io);
}

function readConfig(me: NginxMemory, io: Io): ConfigResult {
  const result = readNginxConfig(configPath(me), filesOf(me, io));
  const error = result.ok ? configProblem(result.directives) : undefined;
  return error === undefined ? result : { ok: false, error };
}

const isTest = ({ args }: NginxMemory) => args.includes('-t') || args.includes('-T');

/** `nginx -t` and `nginx -s` load the whole configuration too, so they fail for the same hosts as a start. */
function load(me: NginxMemory, io: Io): void {
  const result = readConfig(me, io);
  if (result.ok) lookUpHosts(me, io, result.directives);
  else emergency(me, io, result.error);
}

function test(me: NginxMemory, io: Io, directives: readonly Directive[]): void {
  const path = configPath(me);
  print(me, io, 'stderr', `nginx: the configuration file ${path} syntax is ok`);
  const problem = testPid(me, io, directives) ?? openFiles(me, io, directives);
  if (problem !== undefined) {
    emergency(me, io, problem);
    return;
  }
  print(me, io, 'stderr', `nginx: configuration file ${path} test is successful`);
  if (me.args.includes('-T')) {
    const included = allDirectives(directives).map(({ place }) => place.replace(/:\d+$/, ''));
    for (const file of new Set([path, ...included]))
      print(me, io, 'stdout', `# configuration file ${file}:\n${filesOf(me, io).read(file)}`);
  }
  io.exit(0);
}

const SIGNALS = new Map(Object.entries({ reload: 1, quit: 3, reopen: 10, stop: 15 }));

const signalName = ({ args }: NginxMemory) => (args.includes('-s') ? (args[args.indexOf('-s') + 1] ?? '') : undefined);

/** `nginx -s reload`: signals the process that the pid file names. */
function signal(me: NginxMemory, io: Io, name: string, directives: readonly Directive[]): void {
  const main = findServer(me, io, pidPath(me, directives), SIGNALS.get(name) ?? 0);
  if (typeof main === 'string') {
    end(me, io, 1, `nginx: ${main}`);
    return;
  }
  if (name !== 'reopen') io.kill(main.id, name === 'reload' ? 'SIGHUP' : 'SIGTERM');
  end(me, io, 0, `${errorLogTime(io)} [notice] 1#1: signal process started`);
}

/** @returns the server in this container, or the error */
function findServer(me: NginxMemory, io: Io, pidFile: string, signalNumber: number) {
  const servers = io
    .processes()
    .filter(
      ({ program, id, config }) =>
        program === 'nginx' && id !== io.self && containerConfigOf(config)?.container === me.config?.container,
    );
  const pid = filesOf(me, io).read(pidFile)?.trim();
  const named = servers.find(({ config }) => String(containerConfigOf(config)?.pid ?? 1) === pid);
  // A server that an earlier release saved has written no pid file.
  const found = named ?? servers.find(({ parts }) => parts?.[0]?.pidFile === undefined);
  if (found !== undefined) return found;
  if (pid === undefined) return `[error] ${failedCall(`open() "${pidFile}"`, 'No such file or directory')}`;
  if (!/^\d+$/.test(pid)) return `[error] invalid PID number "${pid}" in "${pidFile}"`;
  return `[alert] ${failedCall(`kill(${pid}, ${signalNumber})`, 'No such process')}`;
}

function start(me: NginxMemory, io: Io): void {
  if (me.home === BITNAMI_HOME) {
    const log = (text: string) => io.log(bitnamiLine('nginx', io.wallMs(), text));
    for (const text of [...welcome('nginx', 'NGINX'), '** NGINX setup finished! **', '', '** Starting NGINX **'])
      log(text);
    restoreConfiguration(me, io);
  } else if (me.config?.isInit === true) renderTemplates(me, io);
  load(me, io);
}

/** Comes after the lookup of the hosts, so that a server that will fail for one of them never passes a probe. @returns the error */
function openServer(me: NginxMemory, io: Io, directives: readonly Directive[]): string | undefined {
  me.servers = serversOf(directives);
  me.workers = workersOf(io, directives);
  const problem = openFiles(me, io, directives);
  if (problem !== undefined) return problem;
  for (const port of portsOf(me)) {
    if (!mayListen(me.config, port)) return `bind() to 0.0.0.0:${port} failed (13: Permission denied)`;
    const tls = tlsOf(me, io, port);
    if (typeof tls === 'string') return tls;
    if (!io.listen(port, { tls, ...addressesOf(me, io, port) }))
      return `bind() to 0.0.0.0:${port} failed (98: Address already in use)`;
  }
  const unwritten = writePid(me, io, directives);
  if (unwritten !== undefined) return unwritten;
  const keepsForeground = directives.some(({ name, args: [value] }) => name === 'daemon' && value === 'off');
  reportUnsimulated(io, directives);
  me.isDaemon = me.home !== BITNAMI_HOME && !keepsForeground && !me.args.some((arg) => /\bdaemon\s+off\b/.test(arg));
  return undefined;
}

function openFiles(me: NginxMemory, io: Io, directives: readonly Directive[]): string | undefined {
  return createDirectories(me, io, directives) ?? openLogs(me, io, directives);
}

function reportUnsimulated(io: Io, directives: readonly Directive[]): void {
  for (const { name, place } of allDirectives(directives).filter(isLacking))
    io.log(`not simulated: "${name}" in ${place}`);
}

/** nginx resolves the hosts of `proxy_pass` when it loads its configuration, and keeps their addresses until it loads it again. */
function lookUpHosts(me: NginxMemory, io: Io, directives: readonly Directive[]): void {
  me.lookups.clear();
  me.resolved = new Map();
  for (const [host, place] of upstreamHosts(directives)) {
    me.lookups.set(host, { place });
    io.lookUp(host, { lookup: host } satisfies Lookup);
  }
  if (me.lookups.size === 0) configured(me, io);
}

/** A host without an address ends nginx at its start, and makes it keep its old configuration later. The host itself may be down. */
function lookedUp(me: NginxMemory, io: Io, { tag, ok, body }: ReplyEvent<Lookup, DnsAnswer>): void {
  const host = tag.lookup;
  const lookup = me.lookups.get(host);
  if (lookup === undefined) return;
  const addresses = addressRecords(body).map(({ data }) => data);
  const problem = `host not found in upstream ${lookup.place}`;
  if (addresses.length > 0) {
    me.resolved.set(host, addresses);
    me.lookups.delete(host);
    if (me.lookups.size === 0) configured(me, io);
  }
  // Earlier versions saved nginx in the middle of its search list.
  else if (ok) io.lookUp(host, tag);
  else if (me.isReloading) {
    me.lookups.clear();
    logError(me, io, `[emerg] 1#1: ${problem}`);
  } else emergency(me, io, problem);
}

function configured(me: NginxMemory, io: Io): void {
  me.addresses = new Map(me.resolved);
  const name = signalName(me);
  if (me.isReloading) reconfigure(me, io);
  else {
    const result = readConfig(me, io);
    if (!result.ok) emergency(me, io, result.error);
    else if (name !== undefined) signal(me, io, name, result.directives);
    else if (isTest(me)) test(me, io, result.directives);
    else ready(me, io, result.directives);
  }
}

function ready(me: NginxMemory, io: Io, directives: readonly Directive[]): void {
  // Earlier releases opened the ports before the lookup, and may have saved nginx in between.
  const problem = me.servers.length > 0 ? undefined : openServer(me, io, directives);
  if (problem !== undefined) {
    emergency(me, io, problem);
    return;
  }
  if (me.home !== BITNAMI_HOME) io.log('/docker-entrypoint.sh: Configuration complete; ready for start up');
  notice(me, io, 'using the "epoll" event method');
  notice(me, io, `nginx/${me.version}`);
  notice(me, io, 'start worker processes');
  const failed = workerProblem(runOf(me, io));
  if (failed !== undefined) {
    me.lacksWorkers = true;
    logError(me, io, `[emerg] 29#29: ${failed}(${WORKER.uid}) failed (1: Operation not permitted)`);
    notice(me, io, 'signal 17 (SIGCHLD) received from 29');
    logError(me, io, '[alert] 1#1: worker process 29 exited with fatal code 2 and cannot be respawned');
  }
  if (me.isDaemon && io.self.split('/').length === 4) io.exit(0);
}

function reload(me: NginxMemory, io: Io): void {
  notice(me, io, 'signal 1 (SIGHUP) received, reconfiguring');
  const result = readConfig(me, io);
  me.isReloading = true;
  if (result.ok) lookUpHosts(me, io, result.directives);
  else logError(me, io, `[emerg] 1#1: ${result.error}`);
}

function reconfigure(me: NginxMemory, io: Io): void {
  const result = readConfig(me, io);
  const problem = result.ok
    ? ((me.pidFile && writePid(me, io, result.directives)) ?? openFiles(me, io, result.directives))
    : result.error;
  if (!result.ok || problem !== undefined) {
    logError(me, io, `[emerg] 1#1: ${problem}`);
    return;
  }
  io.endLimits();
  reportUnsimulated(io, result.directives);
  const before = portsOf(me);
  const lackedIpv6 = before.filter((port) => addressesOf(me, io, port).isIpv4Only);
  me.servers = serversOf(result.directives);
  me.workers = workersOf(io, result.directives);
  const now = portsOf(me);
  const gainsIpv6 = (port: number) => lackedIpv6.includes(port) && !addressesOf(me, io, port).isIpv4Only;
  const kept = before.filter((port) => now.includes(port) && !gainsIpv6(port));
  for (const port of before) if (!kept.includes(port)) io.unlisten(port);
  for (const port of now) {
    const tls = tlsOf(me, io, port);
    if (!kept.includes(port) && typeof tls !== 'string') io.listen(port, { tls, ...addressesOf(me, io, port) });
  }
  notice(me, io, 'reconfiguring');
  notice(me, io, 'start worker processes');
}

/** IPv6 needs a `listen` of its own. The image's entrypoint adds one to the image's configuration, but not to the user's. */
function addressesOf({ servers }: NginxMemory, io: Io, port: number): ListenOptions {
  const here = servers.filter(({ ports }) => ports.includes(port));
  const hasIpv6 = ({ args, place }: Directive) =>
    args[0]?.startsWith('[') === true || io.readFile(place.replace(/:\d+$/, '')) === undefined;
  return {
    ip: here.every((server) => isLocal(server, port)) ? '127.0.0.1' : undefined,
    isIpv4Only: !here.some((server) => listensOf(server, port).some(hasIpv6)),
  };
}

/** The certificate of a port's default server and those for the names of the others, or an error message for invalid files. */
function tlsOf(me: NginxMemory, io: Io, port: number): ServerTls | string | undefined {
  const secure = me.servers.filter(({ securePorts }) => securePorts.includes(port));
  const usual = defaultServer(secure, port)?.tls;
  if (usual === undefined) return undefined;
  const own = keyPairOf(me, io, usual);
  if (typeof own === 'string') return own;
  const byName: Record<string, typeof own> = {};
  for (const { tls, names } of secure) {
    const pair = tls === undefined ? own : keyPairOf(me, io, tls);
    if (typeof pair === 'string') return pair;
    for (const name of names) byName[name] ??= pair;
  }
  return { ...own, clientAuth: 'none', acceptsPlain: true, ...(secure.length > 1 && { byName }) };
}

function keyPairOf(me: NginxMemory, io: Io, files: { readonly certificate: string; readonly key: string }) {
  const [certificate, key] = [io.readFile(files.certificate), io.readFile(files.key)];
  const missing = certificate === undefined ? files.certificate : files.key;
  if (certificate === undefined || key === undefined)
    return `cannot load certificate${certificate === undefined ? '' : ' key'} "${missing}": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory:calling fopen(${missing}, r) error:10000080:BIO routines::no such file)`;
  const own = filesOf(me, io);
  const forbidden = [files.certificate, files.key].find((path) => own.isForbidden(path));
  if (forbidden !== undefined)
    return `cannot load certificate${forbidden === files.key ? ' key' : ''} "${forbidden}": BIO_new_file() failed (SSL: error:8000000D:system library::Permission denied:calling fopen(${forbidden}, r) error:10080002:BIO routines::system lib)`;
  const problem = checkKeyPair(certificate, key);
  return problem === undefined
    ? { certificate, key }
    : `SSL_CTX_use_PrivateKey("${files.key}") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)`;
}

function configPath({ args, home }: NginxMemory): string {
  const at = args.indexOf('-c');
  return at < 0 ? `${home}/nginx.conf` : (args[at + 1] ?? '');
}

function portsOf({ servers }: NginxMemory): number[] {
  return [...new Set(servers.flatMap(({ ports }) => ports))];
}

function serve({ context: { me, io }, event }: Args<'REQUEST'>): void {
  const { call, body: request, port, fromIp } = event;
  if (!isHttpRequest(request)) {
    const { body } = nginxPage(400, `nginx/${me.version}`);
    const headers = `Server: nginx/${me.version}\r\nContent-Type: text/html\r\nContent-Length: ${body.length}\r\nConnection: close`;
    refuseOtherProtocol(io, call, request, `${headers}\r\n\r\n${body}`);
    return;
  }
  if (me.lacksWorkers === true) return;
  me.connections++;
  if (!event.isSecure && me.servers.some(({ securePorts }) => securePorts.includes(port))) {
    io.reply(call, nginxPage(400, `nginx/${me.version}`, 'The plain HTTP request was sent to HTTPS port'));
    return;
  }
  const worker = workerOf(me, io);
  const visit = newVisit(worker, request, fromIp, port);
  if (visit === undefined) return;
  visit.variables.set('remote_port', String(clientPort(call)));
  carryOut(me, io, { call, request, fromIp, visit }, answerNginx(worker, visit));
}

function onReply({ context: { me, io }, event }: Args<'REPLY'>): void {
  if (hasTag<Lookup, DnsAnswer>(event, 'lookup')) lookedUp(me, io, event);
  else if (hasTag<WaitingRequest, DnsAnswer>(event, 'passing')) onResolved(me, io, event);
  else onProxied(me, io, event);
}

function emergency(me: NginxMemory, io: Io, text: string): void {
  if (!isTest(me) && signalName(me) === undefined) logError(me, io, `[emerg] 1#1: ${text}`);
  const verdict = isTest(me) ? `\nnginx: configuration file ${configPath(me)} test failed` : '';
  end(me, io, 1, `nginx: [emerg] ${text}${verdict}`);
}

/** nginx prints all messages to stderr. */
function print({ config }: NginxMemory, io: Io, stream: 'stdout' | 'stderr', text: string): void {
  if (config?.output !== undefined) writePipe(io, config.output, { stream, text: `${text}\n` });
  else for (const line of text.split('\n')) io.log(line);
}

function end(me: NginxMemory, io: Io, status: number, text: string): void {
  print(me, io, 'stderr', text);
  io.exit(status);
}
