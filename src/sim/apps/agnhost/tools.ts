/** Subcommands of agnhost that do not listen on a port. @source test/images/agnhost, a folder each */
import { sha256 } from '@noble/hashes/sha2.js';
import { apiRequest, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { klogLine } from '../../k8s/client/klog.ts';
import { bytesToBase64Url } from '../../lib/base64.ts';
import { type FlagTable, flagInt, flagMs, flagText } from '../../lib/flags/flag-table.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import { utf8Bytes } from '../../lib/utf8.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../linux/containerd/containerd-state.ts';
import { cobraFlags, splitArguments } from '../shared/cobra.ts';
import { containerFiles } from '../shared/container-files.ts';
import { clientPort, goFatal } from '../shared/go-http.ts';
import { end, endNotSimulated, print, type Server, type ServerRun } from '../shared/server.ts';
import { mounttest } from './mounttest.ts';

/** A program that runs and exits at once. */
export function command(work: (run: ServerRun) => void): Server {
  return { init: () => ({}), start: work };
}

function withoutFlags(work: (run: ServerRun) => void): Server {
  return command((run) => {
    if (cobraFlags(run, {}) !== undefined) work(run);
  });
}

const pause: Server = {
  init: () => ({}),
  start(run) {
    if (cobraFlags(run, {}) !== undefined) print(run, 'Paused\nSignals registered\n');
  },
  stop(run) {
    const message = 'exiting because of signal "terminated"\n';
    run.io.writeFile(run.me.env['TERMINATION_MESSAGE_PATH'] || '/dev/termination-log', message);
    print(run, message);
    run.io.exit(2);
  },
};

const CONNECT_FLAGS: FlagTable = {
  timeout: { type: 'duration', default: '0s' },
  protocol: { type: 'string', default: 'tcp' },
  'udp-data': { type: 'string', default: 'hostname' },
  'sctp-data': { type: 'string', default: 'hostname' },
};

/** Time until Linux gives up connecting to an address that does not respond. */
const TCP_TIMEOUT_MS = 130_000;

/** `connect`: prints why a connection fails, in words that tests look for. */
const connect: Server<{ isUdp: boolean }> = {
  init: () => ({ isUdp: false }),
  start(run) {
    const { io, state } = run;
    const { words, flags: given } = splitArguments(CONNECT_FLAGS, run.me.args);
    const flags = cobraFlags(run, CONNECT_FLAGS, given);
    if (flags === undefined) return;
    const [target = ''] = words;
    const protocol = flagText(flags, 'protocol') || 'tcp';
    if (words.length !== 1) end(run, 1, `Error: accepts 1 arg(s), received ${words.length}`);
    else if (protocol === 'sctp') endNotSimulated(run, 'SCTP');
    else if (protocol !== 'tcp' && protocol !== 'udp') end(run, 1, `Unsupported protocol\n${protocol}`);
    else if (!/:\w*$/.test(target)) end(run, 1, `UNKNOWN: address ${target}: missing port in address`);
    else {
      state.isUdp = protocol === 'udp';
      const timeoutMs = flagMs(flags, 'timeout') || (state.isUdp ? 0 : TCP_TIMEOUT_MS);
      const text = state.isUdp ? `${flagText(flags, 'udp-data')}\n` : '';
      io.request(target, { text, ...(state.isUdp && { isDatagram: true }) }, { tag: target, timeoutMs, protocol });
    }
  },
  onReply(run, { ok, error, tag }) {
    const { isUdp } = run.state;
    const read = `read udp ${run.io.ip}:${clientPort(0)}->${tag}`;
    if (ok) end(run, 0);
    else if (error.includes('lookup')) end(run, 1, `DNS: ${error.replace(/^dial tcp: /, '')}`);
    else if (error.includes('refused')) end(run, 1, isUdp ? `REFUSED: ${read}: read: connection refused` : 'REFUSED');
    else if (/i\/o timeout/.test(error) || isUdp) end(run, 1, isUdp ? `TIMEOUT: ${read}: i/o timeout` : 'TIMEOUT');
    else if (/^dial /.test(error)) end(run, 1, `OTHER: ${error}`);
    // Any other failure, such as a closed connection, means that the server accepted the connection.
    else end(run, 0);
  },
};

/** Prints a line of /etc/resolv.conf without its keyword. */
function resolverLine(run: ServerRun, name: string): void {
  const lines = (run.io.readFile('/etc/resolv.conf') ?? '').split('\n');
  const found = lines.find((line) => line.startsWith(name));
  if (found === undefined) end(run, 2, 'panic: Could not find DNS search list!');
  else end(run, 0, found.split(' ').slice(1).join(','), 'stdout');
}

const LOG_FLAGS: FlagTable = {
  'log-lines-total': { type: 'int', default: '0' },
  'run-duration': { type: 'duration', default: '0s' },
};

const LOG_SOURCE = 'logs_generator.go:76';

/** `logs-generator`: writes a number of log lines within a given time. */
const logsGenerator: Server<{ total: number; written: number; delayUs: number }> = {
  init: () => ({ total: 0, written: 0, delayUs: 0 }),
  start(run) {
    const { state, io, me } = run;
    const long = { '-t': '--log-lines-total', '-d': '--run-duration' };
    const args = me.args.map((arg) => arg.replace(/^-[td](?==|$)/, (letter) => long[letter as keyof typeof long]));
    const flags = cobraFlags(run, LOG_FLAGS, args);
    if (flags === undefined) return;
    state.total = flagInt(flags, 'log-lines-total');
    const durationMs = flagMs(flags, 'run-duration');
    state.delayUs = Math.max(1, Math.floor((durationMs * MILLISECOND) / state.total));
    const fail = (text: string) => end(run, 255, klogLine(io, 'F', 'logs_generator.go:62', text, 1));
    if (state.total <= 0) fail(`Invalid total number of lines: ${state.total}`);
    else if (durationMs <= 0) fail(`Invalid duration: ${flagText(flags, 'run-duration')}`);
    else writeNext(run);
  },
  onTimer: writeNext,
};

function writeNext(run: ServerRun<{ total: number; written: number; delayUs: number }>): void {
  const { io, state } = run;
  if (state.written >= state.total) {
    io.exit(0);
    return;
  }
  print(run, `${klogLine(io, 'I', LOG_SOURCE, requestLine(run, state.written++), 1)}\n`, 'stderr');
  io.setTimer('line', state.delayUs, { type: 'TIMER', name: 'line' });
}

/** A line like those of an API server's log: `3 GET /api/v1/namespaces/ns/pods/x4b 302`. */
function requestLine({ io }: ServerRun, id: number): string {
  const pick = (choices: string | readonly string[]) => choices[Math.floor(io.random() * choices.length)]!;
  const method = pick(['GET', 'POST', 'PUT']);
  const namespace = pick(['kube-system', 'default', 'ns']);
  const pod = Array.from({ length: 3 + Math.floor(io.random() * 2) }, () => pick('bcdfghjklmnpqrstvwxz2456789')).join(
    '',
  );
  return `${id} ${method} /api/v1/namespaces/${namespace}/pods/${pod} ${200 + Math.floor(io.random() * 400)}`;
}

/** `inclusterclient`: polls the API server's `/healthz`, and logs a hash of its token, which shows when the token is rotated. */
const inClusterClient: Server<{ pollSeconds: number }> = {
  init: () => ({ pollSeconds: 30 }),
  start(run) {
    const flags = cobraFlags(run, { 'poll-interval': { type: 'int', default: '30' } });
    if (flags === undefined) return;
    run.state.pollSeconds = Math.max(1, flagInt(flags, 'poll-interval'));
    klog(run, 'I', 'main.go:61', 'started');
    const config = inClusterConfig(run.io, run.me.env, 'agnhost');
    if (!config.ok) goFatal(run, `err: ${config.error}`);
    else run.io.setTimer('poll', run.state.pollSeconds * SECOND, { type: 'TIMER', name: 'poll' });
  },
  onTimer(run) {
    const { io, me, state } = run;
    const found = inClusterConfig(io, me.env, 'agnhost');
    io.setTimer('poll', state.pollSeconds * SECOND, { type: 'TIMER', name: 'poll' });
    if (!found.ok) return;
    klog(run, 'I', 'main.go:81', 'calling /healthz');
    const token = io.readFile(found.config.tokenFile ?? '')?.trim() ?? '';
    klog(run, 'I', 'main.go:99', `authz_header=${bytesToBase64Url(sha256(utf8Bytes(`salt|Bearer ${token}`)))}`);
    apiRequest(createApiClient(found.config), io, { method: 'GET', path: '/healthz' }, 'healthz');
  },
  onReply(run, { ok, error }) {
    if (ok) return;
    klog(run, 'E', 'main.go:84', 'status=failed');
    klog(run, 'E', 'main.go:85', `error checking /healthz: ${error}`);
  },
};

function klog(run: ServerRun, severity: 'I' | 'E', source: string, text: string): void {
  print(run, `${klogLine(run.io, severity, source, text, 1)}\n`, 'stderr');
}

/** Go's `os.Args`. The image has the program under two names. */
function commandLine({ me, io }: ServerRun): readonly string[] {
  const [path = ''] =
    io.machineDisk<ContainerdDisk>(CONTAINERD_DISK)?.containers.get(me.config?.container ?? '')?.config.command ?? [];
  const args = io.processes().find(({ id }) => id === io.self)?.args ?? [];
  return [me.config?.isInit === true && path.includes('agnhost') ? path : '/agnhost', ...args];
}

/** `nnp`, a setuid program of root: it runs as root, unless `allowPrivilegeEscalation` is false. */
export const setuidProgram = command((run) => {
  const { confinement, user } = run.me.config ?? {};
  end(run, 0, `Effective uid: ${confinement?.noNewPrivs === true ? (user?.uid ?? 0) : 0}`, 'stdout');
});

export const AGNHOST_TOOLS: Readonly<Record<string, Server>> = {
  connect,
  'dns-server-list': withoutFlags((run) => resolverLine(run, 'nameserver')),
  'dns-suffix': withoutFlags((run) => resolverLine(run, 'search')),
  'entrypoint-tester': command((run) => end(run, 0, `[${commandLine(run).join(' ')}]`, 'stdout')),
  'etc-hosts': withoutFlags((run) => end(run, 0, containerFiles(run).read('/etc/hosts') ?? '', 'stdout')),
  inclusterclient: inClusterClient,
  'logs-generator': logsGenerator,
  mounttest,
  nonewprivs: withoutFlags((run) => end(run, 0, `Effective uid: ${run.me.config?.user?.uid ?? 0}`, 'stdout')),
  pause,
};
