/** `ssh`: opens a shell on another machine or runs one command there, over the simulated network. */

import { hostsEntry } from '../../../lib/network/resolver.ts';
import { TCP_CONNECT_TIMEOUT_MS } from '../../../sh/tools/network/http-messages.ts';
import { type CommandIo, fail, INTERRUPTED, type ShellCommand } from '../../command.ts';
import type { Screen } from '../../machine/console.ts';
import { machineOf } from '../../machine-state.ts';
import { addressFor } from '../../resolver.ts';

const ROUND_TRIP_MS = 40;

export const ssh: ShellCommand = {
  name: 'ssh',
  readsStdin: (args) => !args.some((word) => /^-[a-zA-Z]*n/.test(word)),
  async run(args, io) {
    const read = readArguments(args);
    if (typeof read === 'string') return fail(io, read, 255);
    const { target, command, connectTimeoutMs } = read;
    const host = await hostBehind(io, target);
    if (host === undefined) {
      return fail(io, `ssh: Could not resolve hostname ${target}: Name or service not known`, 255);
    }
    const refused = await unreachable(io, host, target, connectTimeoutMs);
    if (refused !== undefined) return fail(io, refused, io.signal.aborted ? INTERRUPTED : 255);
    const user = host === 'laptop' ? 'kubernetes-admin' : 'root';
    if (command.length === 0 && io.stdin === '') {
      const { enter } = io.memory;
      if (!io.isInteractive || !io.isTerminal || enter === undefined) {
        return fail(io, 'Pseudo-terminal will not be allocated because stdin is not a terminal.', 0);
      }
      return io.gateway.waitOutside(enter({ kind: 'host', host, user }));
    }
    const machine = io.memory.open(host, user, io.gateway);
    const screen: Screen = { out: io.stdout, err: io.stderr, isFull: io.isOutputFull, follow: io.follow };
    const [script, stdin] = command.length === 0 ? [io.stdin, undefined] : [command.join(' '), io.stdin || undefined];
    return (await machine.runScript(script, screen, io.signal, stdin)).exitCode;
  },
  complete(words, io) {
    const word = words.at(-1) ?? '';
    if (words.length > 2) return [];
    return [...io.gateway.world.kernel.state.hosts.keys()].filter((name) => name !== io.host && name.startsWith(word));
  },
};

interface SshArguments {
  readonly target: string;
  readonly command: readonly string[];
  readonly connectTimeoutMs: number;
}

function readArguments(args: readonly string[]): SshArguments | string {
  let connectTimeoutMs = TCP_CONNECT_TIMEOUT_MS;
  let i = 0;
  for (; i < args.length; i++) {
    const word = args[i] ?? '';
    if (!word.startsWith('-')) break;
    if (word === '-o') {
      const timeout = /^ConnectTimeout=(\d+)$/i.exec(args[++i] ?? '')?.[1];
      if (timeout !== undefined) connectTimeoutMs = Number(timeout) * 1_000;
    } else if (/^-[ilpFJLRDEcmb]$/.test(word)) i++;
    else if (!/^-[46AaCfGgKkMNnqsTtVvXxYy]+$/.test(word))
      return `unknown option -- ${word.slice(1, 2)}\nusage: ssh [options] destination [command [argument ...]]`;
  }
  const target = args[i];
  if (target === undefined) return 'usage: ssh [options] destination [command [argument ...]]';
  return { target: target.replace(/^[^@]*@/, ''), command: args.slice(i + 1), connectTimeoutMs };
}

export async function hostBehind(io: CommandIo, target: string): Promise<string | undefined> {
  const { state } = io.gateway.world.kernel;
  const listed = hostsEntry((path) => machineOf(io).files.get(path)?.content, target);
  if (listed === undefined && state.hosts.has(target)) return target;
  const ip = await addressFor(io, target);
  if (ip?.startsWith('127.') === true) return io.host;
  return ip === undefined ? undefined : state.hostByIp.get(ip);
}

/** Checks whether port 22 is reachable; takes as much virtual time as a real attempt. @returns ssh's error message, or undefined if reachable */
export async function unreachable(
  io: CommandIo,
  host: string,
  target: string,
  timeoutMs: number,
): Promise<string | undefined> {
  const { gateway } = io;
  const to = gateway.world.kernel.state.hosts.get(host)?.ip ?? '';
  if (host === io.host) return undefined;
  const result = gateway.inject({ type: 'packet', host: io.host, to, port: 22, protocol: 'tcp' });
  const connect = `ssh: connect to host ${target} port 22`;
  const route = result.ok ? result.route : undefined;
  switch (route?.outcome) {
    case 'noRoute':
      await gateway.sleep(3_000, io.signal);
      return `${connect}: No route to host`;
    case 'dropped':
      await gateway.sleep(timeoutMs, io.signal);
      return `${connect}: Connection timed out`;
    case 'rejected':
      return `${connect}: Connection refused`;
  }
  // sshd always runs; only the connection to it is simulated.
  await gateway.sleep(ROUND_TRIP_MS, io.signal);
  return undefined;
}
