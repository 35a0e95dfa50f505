/** `ping`, of iputils or of busybox: sends one packet per second and reports the round trips. */
import { isIpv6 } from '../../../lib/address.ts';
import { hasCapability } from '../../../lib/linux/capabilities.ts';
import { SECOND } from '../../../lib/units.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, notSimulated, readOptions, usage } from '../options.ts';
import { beginFetch, MAX_SECONDS, noteInternet, outcomeOf, restart } from './fetching.ts';
import type { Fetch, FetchOutcome } from './http-client.ts';
import { NETWORK_UNREACHABLE } from './http-messages.ts';

interface PingState extends Fetch {
  /** Round-trip times in microseconds; -1 if there was no answer. */
  readonly trips: number[];
  /** 0 for no end. */
  readonly count: number;
  readonly pace?: Timing;
  readonly isQuiet?: boolean;
  /** Bytes of data in a packet. */
  readonly size?: number;
  /** Packets that a router has rejected. */
  errors?: number;
  /** The last packet is counted, and the next one not yet due. */
  isPausing?: boolean;
}

interface Timing {
  readonly intervalUs: number;
  /** How long to wait for the last reply. */
  readonly lingerUs: number;
}

const DEFAULT_TIMING: Timing = { intervalUs: SECOND, lingerUs: 10 * SECOND };
const DEFAULT_SIZE = 56;
const ICMP_HEADER = 8;
const IP_HEADER = 20;
const MIN_INTERVAL_US = 2_000;
/** An endless ping keeps statistics for at most this many packets. */
const MAX_TRIPS = 100_000;

export const ping: Tool<PingState> = {
  start(run, args) {
    const isGnu = hasCoreutils(run);
    const options = readOptions(run, 'ping', args, {
      letters: 'c:w:W:i:s:q46nAv',
      others: 'abfLMpItOD',
      status: 1 + Number(isGnu),
    });
    if (typeof options === 'number') return options;
    const isNumber = (text: string) => /^\d*\.?\d+$/.test(text) && Number(text) <= MAX_SECONDS;
    const [, wrong] = options.inOrder.find(([letter, value]) => 'cwWis'.includes(letter) && !isNumber(value)) ?? [];
    if (wrong !== undefined) return fail(run, `ping: invalid ${isGnu ? 'argument:' : 'number'} '${wrong}'`);
    const host = options.rest.at(-1);
    if (host === undefined)
      return isGnu ? fail(run, 'ping: usage error: Destination address required') : usage(run, 'ping');
    if (options.has('6') && !isIpv6(host)) return notSimulated(run, 'ping -6 with a name; give an IPv6 address');
    const { config } = run.me;
    // Outside of the node's network, containerd allows every user to ping.
    if (config?.confinement?.guardsPings === true && !hasCapability(config, 'NET_RAW'))
      return fail(run, 'ping: permission denied (are you root?)');
    const time = (letter: string) =>
      options.has(letter) ? Math.round(Number(options.get(letter)) * SECOND) : undefined;
    const intervalUs = Math.max(time('i') ?? DEFAULT_TIMING.intervalUs, MIN_INTERVAL_US);
    const pace = { intervalUs, lingerUs: time('W') ?? (options.has('w') ? intervalUs : DEFAULT_TIMING.lingerUs) };
    const counts = [Math.ceil(Number(options.get('c'))), Math.ceil((time('w') ?? 0) / intervalUs)].filter((n) => n > 0);
    const count = counts.length === 0 ? 0 : Math.min(...counts);
    if (count === 0 && config !== undefined)
      return notSimulated(run, 'ping without an end from a container; -c COUNT gives it one');
    const size = Math.floor(Number(options.get('s') ?? DEFAULT_SIZE));
    // The same id in all requests makes them one entry of conntrack.
    const sourcePort = 1 + ((run.io.now + run.task.pid) % 65_535);
    return beginFetch(
      run,
      'ping',
      { host },
      { trips: [], count, pace, size, isQuiet: options.has('q'), timeoutMs: 1_000, sourcePort },
    );
  },
  go(run, state) {
    const { trips, count, host, pace = DEFAULT_TIMING } = state;
    const isLast = () => trips.length >= (count || MAX_TRIPS);
    if (state.isPausing === true) {
      if (isLast()) return summarize(run, state);
      state.isPausing = false;
      restart(run, state);
    }
    const outcome = outcomeOf(run, state);
    if (outcome === undefined) return { k: 'fetch', fetch: state };
    if (state.ip === '')
      return noteInternet(
        run,
        state,
        hasCoreutils(run)
          ? fail(run, `ping: ${host}: Name or service not known`, 2)
          : fail(run, `ping: bad address '${host}'`),
      );
    const isUnsent = trips.length === 0 && outcome.k === 'failed' && outcome.text === NETWORK_UNREACHABLE;
    if (isUnsent && hasCoreutils(run)) return fail(run, `ping: connect: ${NETWORK_UNREACHABLE}`, 2);
    if (trips.length === 0) write(run, heading(run, state));
    if (isUnsent) return fail(run, `ping: sendto: ${NETWORK_UNREACHABLE}`);
    const isTooBig =
      outcome.k === 'echoed' && (state.size ?? DEFAULT_SIZE) + ICMP_HEADER + IP_HEADER > outcome.largestBytes;
    trips.push(outcome.k === 'echoed' && !isTooBig ? outcome.tripUs : -1);
    const line = isTooBig ? '' : replyLine(run, state, outcome);
    if (state.isQuiet !== true) write(run, line);
    if (isLast() && trips.some((us) => us >= 0)) return summarize(run, state);
    state.isPausing = true;
    const until = state.sentAt + (isLast() ? pace.lingerUs : pace.intervalUs);
    return { k: 'sleep', until, ...(count === 0 && { isEndless: true }) };
  },
  interrupt(run, state) {
    if (state.trips.length > 0) summarize(run, state);
  },
};

const ms = (us: number) => (us / 1_000).toFixed(3);

function heading(run: ShellRun, { host, ip, size = DEFAULT_SIZE }: PingState): string {
  if (!hasCoreutils(run)) return `PING ${host} (${ip}): ${size} data bytes\n`;
  return isIpv6(ip)
    ? `PING ${host}(${ip}) ${size} data bytes\n`
    : `PING ${host} (${ip}) ${size}(${size + ICMP_HEADER + IP_HEADER}) bytes of data.\n`;
}

function replyLine(run: ShellRun, state: PingState, outcome: FetchOutcome): string {
  const { host, ip, trips, size = DEFAULT_SIZE } = state;
  const time = outcome.k === 'echoed' ? `ttl=${outcome.ttl} time=${ms(outcome.tripUs)} ms\n` : undefined;
  if (!hasCoreutils(run))
    return time === undefined ? '' : `${size + ICMP_HEADER} bytes from ${ip}: seq=${trips.length - 1} ${time}`;
  const sequence = `icmp_seq=${trips.length}`;
  if (time !== undefined)
    return `${size + ICMP_HEADER} bytes from ${host === ip ? ip : `${host} (${ip})`}: ${sequence} ${time}`;
  if (outcome.k !== 'failed' || (outcome.kind !== 'unreachable' && outcome.kind !== 'refused')) return '';
  state.errors = (state.errors ?? 0) + 1;
  const [from, what] = outcome.kind === 'refused' ? [ip, 'Port'] : [run.io.ip, 'Host'];
  return `From ${from} ${sequence} Destination ${what} Unreachable\n`;
}

/** @returns the exit status */
function summarize(run: ShellRun, { host, trips, errors = 0, startedAt }: PingState): number {
  const back = trips.filter((us) => us >= 0).sort((a, b) => a - b);
  const meanOf = (values: readonly number[]) => values.reduce((sum, us) => sum + us, 0) / values.length;
  const mean = meanOf(back);
  const times = [back[0] ?? 0, mean, back.at(-1) ?? 0].map(ms).join('/');
  const loss = `${Math.round(100 - (100 * back.length) / trips.length)}% packet loss`;
  write(run, `\n--- ${host} ping statistics ---\n${trips.length} packets transmitted, ${back.length} `);
  if (hasCoreutils(run)) {
    const deviation = Math.sqrt(meanOf(back.map((us) => (us - mean) ** 2)));
    const took = Math.round((run.io.now - startedAt) / 1_000);
    write(run, `received, ${errors > 0 ? `+${errors} errors, ` : ''}${loss}, time ${took}ms\n`);
    if (back.length > 0) write(run, `rtt min/avg/max/mdev = ${times}/${ms(deviation)} ms\n`);
  } else write(run, `packets received, ${loss}\n${back.length > 0 ? `round-trip min/avg/max = ${times} ms\n` : ''}`);
  return back.length > 0 ? 0 : 1;
}
