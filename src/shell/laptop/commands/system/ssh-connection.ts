/** How `ssh` and `scp` reach a machine over the simulated network, directly or through others. */

import { SYN_WAIT_SECONDS, TCP_CONNECT_TIMEOUT_MS } from '../../../../sim/kernel/network/network.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { ignoredNotices } from '../../../../sim/lib/flags/support.ts';
import { hostsEntry } from '../../../../sim/lib/network/resolver.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { addressFor } from '../shared/resolver.ts';

const ROUND_TRIP_MS = 40;
const SSH_PORT = '22';

/** Settings of `-o` about keys, known hosts and the upkeep of a connection. */
const HARMLESS_SETTING =
  /^(BatchMode|CheckHostIP|Compression|Control\w+|Forward(Agent|X11)|GlobalKnownHostsFile|IdentitiesOnly|IdentityFile|LogLevel|\w+Authentications?|RequestTTY|ServerAlive\w+|StrictHostKeyChecking|TCPKeepAlive|UserKnownHostsFile)$/i;
const WORKING_SETTING = /^(ConnectTimeout|HostName|Port|ProxyJump|User)$/i;

export interface SshRoute {
  /** Replaces the destination's name. */
  readonly hostName: string | undefined;
  readonly port: string;
  readonly user: string | undefined;
  /** Each is `[user@]host[:port]`. */
  readonly jumps: readonly string[];
  readonly timeoutMs: number;
}

/** Reads `-J` and `-o`, and names the settings that it ignores. */
export function routeOf(io: CommandIo, tool: string, flags: GivenFlags, port: string | undefined): SshRoute {
  const settings = flags.all('-o').map((setting) => setting.trim().split(/[\s=]+/));
  const setting = (wanted: string) => settings.find(([name]) => name?.toLowerCase() === wanted)?.[1];
  const others = settings.filter(([name = '']) => !WORKING_SETTING.test(name) && !HARMLESS_SETTING.test(name));
  io.stderr(
    ignoredNotices(
      tool,
      others.map(([name]) => `-o ${name}`),
    ),
  );
  const jumps = flags.get('-J') ?? setting('proxyjump') ?? 'none';
  return {
    hostName: setting('hostname'),
    port: port ?? setting('port') ?? SSH_PORT,
    user: setting('user'),
    jumps: jumps === 'none' ? [] : jumps.split(','),
    timeoutMs: Number(setting('connecttimeout')) * 1_000 || TCP_CONNECT_TIMEOUT_MS,
  };
}

/** The machines have no other account, but guides log in as `ubuntu` or `vagrant`, so the login goes on. */
export function tellOfOtherUser(io: CommandIo, user: string | undefined): void {
  if (user !== undefined && user !== 'root') io.stderr(`not simulated: the user ${user}. You are root instead.\n`);
}

/** Each jump host resolves and reaches the next one. @returns the machine, or ssh's error message */
export async function connect(
  io: CommandIo,
  target: string,
  route: SshRoute,
): Promise<{ readonly host: string } | string> {
  const hops = [
    ...route.jumps.map((jump) => jump.replace(/^[^@]*@/, '').split(':')),
    [route.hostName ?? target, route.port],
  ];
  let from = io.host;
  for (const [index, [name = '', port = SSH_PORT]] of hops.entries()) {
    const host = await hostBehind({ ...io, host: from }, name);
    const why =
      host === undefined
        ? 'Name or service not known'
        : await whyUnreachable({ ...io, host: from }, host, port, route.timeoutMs);
    if (host === undefined || why !== undefined) {
      const attempt =
        host === undefined ? `Could not resolve hostname ${name}` : `connect to host ${name} port ${port}`;
      const problem =
        index === 0
          ? `ssh: ${attempt}: ${why}`
          : `channel 0: open failed: connect failed: ${why}\nstdio forwarding failed`;
      return hops.length === 1 ? problem : `${problem}\nConnection closed by UNKNOWN port 65535`;
    }
    from = host;
  }
  io.gateway.noteLogin(from);
  return { host: from };
}

async function hostBehind(io: CommandIo, target: string): Promise<string | undefined> {
  const { state } = io.gateway.world.kernel;
  const listed = hostsEntry((path) => machineOf(io).files.get(path)?.content, target);
  if (listed === undefined && state.hosts.has(target)) return target;
  const ip = await addressFor(io, target);
  if (ip?.startsWith('127.') === true) return io.host;
  return ip === undefined ? undefined : state.hostByIp.get(ip);
}

/** Sends a SYN, and repeats it as Linux does while it is dropped. @returns what happened to the last one */
async function sendSyns({ gateway, host, signal }: CommandIo, to: string, timeoutMs: number) {
  let leftMs = timeoutMs;
  let sourcePort: number | undefined;
  for (const seconds of SYN_WAIT_SECONDS) {
    const result = gateway.inject({ type: 'packet', host, to, port: 22, protocol: 'tcp', sourcePort });
    const outcome = result.ok ? result.route?.outcome : undefined;
    if (!result.ok || outcome !== 'dropped') return outcome;
    ({ sourcePort } = result);
    await gateway.sleep(Math.min(seconds * 1_000, leftMs), signal);
    leftMs -= seconds * 1_000;
    if (leftMs <= 0 || signal.aborted) break;
  }
  return 'dropped';
}

/** Takes as much virtual time as a real attempt. sshd always runs, on port 22; only the connection to it is simulated. */
async function whyUnreachable(
  io: CommandIo,
  host: string,
  port: string,
  timeoutMs: number,
): Promise<string | undefined> {
  const { gateway } = io;
  if (host !== io.host) {
    const to = gateway.world.kernel.state.hosts.get(host)?.ip ?? '';
    switch (await sendSyns(io, to, timeoutMs)) {
      case 'noRoute':
        await gateway.sleep(3_000, io.signal);
        return 'No route to host';
      case 'dropped':
        return 'Connection timed out';
      case 'rejected':
        return 'Connection refused';
    }
    await gateway.sleep(ROUND_TRIP_MS, io.signal);
  }
  return port === SSH_PORT ? undefined : 'Connection refused';
}
