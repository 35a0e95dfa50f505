/**
 * Commands that show and change a host's network: `iptables`, `ip6tables`, `iptables-save`, `iptables-restore`, `nft`, `conntrack`, `ip`, `bridge`, `sysctl`.
 * Each runs once, prints its output and exits. kube-proxy runs iptables-restore too, with data instead of text as input.
 */

import type { NetfilterChange } from '../../k8s/api/protocols/netfilter.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Kernel, Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import type { Process } from '../../kernel/state.ts';
import { givenByKernel, plainServer, setup } from '../../kernel/statechart.ts';
import { isRecord } from '../../lib/is-record.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { networkOfProcess } from '../network/connection-routing.ts';
import { type HostNetwork, newHostNetwork } from '../network/host.ts';
import { bridgeCommand, ipCommand } from '../network/ip-command.ts';
import { watchPathSettings, watchRules } from '../network/path-settings.ts';
import { conntrackCommand } from './conntrack-command.ts';
import { COMPONENT_CHAIN, type Netfilter } from './iptables.ts';
import { iptables, iptablesSave } from './iptables-command.ts';
import { applyChange, iptablesRestore, setSysctl } from './iptables-restore.ts';
import { nft } from './nft/command.ts';
import { iptablesTables } from './nft/iptables-tables.ts';
import type { CommandResult } from './tool-flags.ts';

interface OneShot {
  readonly args: readonly string[];
  readonly stdin: string;
  readonly change: NetfilterChange | undefined;
}

type Ctx = Context<OneShot, Io>;
type Command = (network: HostNetwork, me: OneShot, io: Io) => CommandResult;

/** What ip6tables prints, from the output of the same code for IPv4. */
function asIp6tables({ stdout, stderr, exitCode }: CommandResult): CommandResult {
  const convert = (text: string) =>
    text
      .replace(/\biptables\b/g, 'ip6tables')
      .replace(/\bicmp-port-unreachable\b/g, 'icmp6-port-unreachable')
      .replace(/^(\S+ +\S+ +)-- /gm, '$1   ')
      .replaceAll('0.0.0.0/0', '::/0     ');
  return { stdout: convert(stdout), stderr: convert(stderr), exitCode };
}

/** Run time of `iptables-restore` with few rules. Thousands of rules would take tens of milliseconds. */
const RESTORE_MS = 8;

function execute(command: Command, me: OneShot, io: Io): CommandResult {
  const network = networkOfProcess(io);
  // The rules of kube-proxy and the network plugins stop only new connections, so their frequent syncs examine no open ones.
  if (me.change !== undefined) return command(network, me, io);
  const hasChanged = watchPathSettings(network);
  const known = new Set(rulesOfComponents(network.netfilter));
  const result = command(network, me, io);
  if (rulesOfComponents(network.netfilter).some((rule) => !known.has(rule))) {
    network.netfilter.hasForeignRules = true;
    network.netfilter.isPlain = undefined;
  }
  if (hasChanged()) io.networkChanged();
  return result;
}

/** The rules in the chains that connections between machines skip; see `directRoute`. */
function rulesOfComponents({ tables }: Netfilter): readonly unknown[] {
  return [...tables.values()].flatMap(({ chains }) =>
    [...chains].flatMap(([name, { rules }]) => (COMPONENT_CHAIN.test(name) ? rules : [])),
  );
}

function oneShot(name: string, command: Command): Program {
  const run = ({ context: { me, io } }: { context: Ctx }) => {
    const { stdout, stderr, exitCode } = execute(command, me, io);
    for (const text of [stdout, stderr])
      if (text !== '') for (const line of text.replace(/\n$/, '').split('\n')) io.log(line);
    io.exit(exitCode);
  };
  const description = `Runs the command ${name} once, prints its output and exits.`;
  const machine =
    name !== 'iptables-restore'
      ? plainServer<OneShot, SystemEvent>({ id: name, description, state: 'running', start: run })
      : setup({ types: {} as { context: Ctx; events: SystemEvent }, actions: { run } }).createMachine({
          id: name,
          description,
          context: givenByKernel,
          initial: 'starting',
          states: {
            starting: {
              description: 'Spends the time that loading the rules takes.',
              after: { [RESTORE_MS]: 'running' },
            },
            running: { description: 'Applies the rules and exits.', entry: 'run' },
          },
        });
  return {
    name,
    machine,
    init: ({ args, config }): OneShot => ({ args, stdin: textOf(config, 'stdin'), change: changeOf(config) }),
  };
}

const commands = {
  iptables: ({ netfilter }: HostNetwork, { args }: OneShot) => iptables(netfilter, args),
  'iptables-save': ({ netfilter }: HostNetwork, { args }: OneShot, io: Io) =>
    iptablesSave(netfilter, args, dateText(io.wallMs())),
  'iptables-restore': (network: HostNetwork, { args, stdin, change }: OneShot) => {
    if (change === undefined) return iptablesRestore(network.netfilter, args, stdin);
    const refusal = applyChange(network, change);
    return {
      stdout: '',
      stderr: refusal === undefined ? '' : `iptables-restore: ${refusal}\n`,
      exitCode: refusal === undefined ? 0 : 1,
    };
  },
  ip6tables: ({ ipv6Netfilter }: HostNetwork, { args }: OneShot) => asIp6tables(iptables(ipv6Netfilter, args, 6)),
  'ip6tables-save': ({ ipv6Netfilter }: HostNetwork, { args }: OneShot, io: Io) =>
    asIp6tables(iptablesSave(ipv6Netfilter, args, dateText(io.wallMs()))),
  'ip6tables-restore': ({ ipv6Netfilter }: HostNetwork, { args, stdin }: OneShot) =>
    asIp6tables(iptablesRestore(ipv6Netfilter, args, stdin, 6)),
  conntrack: ({ conntrack }: HostNetwork, { args }: OneShot, io: Io) => conntrackCommand(conntrack, args, io),
  ip: (network: HostNetwork, { args }: OneShot, io: Io) => ipCommand(network, args, io),
  bridge: (network: HostNetwork, { args }: OneShot) => bridgeCommand(network, args),
  nft: (network: HostNetwork, { args, stdin, change }: OneShot, io: Io) => {
    const result = runNft(network.netfilter, args, stdin, io.now);
    if (change !== undefined) applyChange(network, change);
    return result;
  },
  sysctl: (network: HostNetwork, { args }: OneShot) => sysctl(network, args),
} satisfies Record<string, Command>;

export type NetworkCommand = keyof typeof commands;

export const networkPrograms: readonly Program[] = Object.entries(commands).map(([name, command]) =>
  oneShot(name, command),
);

/** Runs a command for a user at a terminal, without a process of its own, and returns its output at once. */
export function runNetworkCommand(
  kernel: Kernel,
  terminal: Process,
  name: NetworkCommand,
  args: readonly string[],
  stdin: string,
): CommandResult {
  let result: CommandResult = { stdout: '', stderr: '', exitCode: 0 };
  kernel.as(terminal, (io) => {
    // A pod's network has no rules of its own, and therefore tracks no connections.
    if (terminal.ownNetwork) {
      result = commands[name](newHostNetwork(io.host, io.ip), { args, stdin, change: undefined }, io);
      return;
    }
    const network = networkOfProcess(io);
    const hasNewRules = watchRules(network);
    result = execute(commands[name], { args, stdin, change: undefined }, io);
    if (hasNewRules()) network.rulesWritten = { atUs: io.now, isByHand: true };
  });
  return result;
}

function runNft(netfilter: Netfilter, args: readonly string[], stdin: string, nowUs: number): CommandResult {
  const host = { ruleset: netfilter.nftables, iptables: iptablesTables(netfilter), nowUs };
  const { ruleset, foreign, ...result } = nft(host, args, stdin);
  if (ruleset !== undefined) {
    for (const name of netfilter.tables.keys()) if (foreign?.has(`ip ${name}`) === false) netfilter.tables.delete(name);
    netfilter.nftables = ruleset.tables.size === 0 ? undefined : ruleset;
    netfilter.isPlain = undefined;
  }
  return result;
}

/** Applies the `name=value` arguments. The shell's `sysctl` reads the values itself. */
function sysctl(network: HostNetwork, args: readonly string[]): CommandResult {
  for (const word of args.filter((arg) => !arg.startsWith('-'))) {
    const [name = '', value] = word.split('=').map((part) => part.trim());
    const key = name.replaceAll('/', '.');
    if (!network.sysctls.has(key)) return { stdout: '', stderr: `sysctl: unknown key ${key}\n`, exitCode: 1 };
    if (value !== undefined) setSysctl(network, key, Number(value));
  }
  return { stdout: '', stderr: '', exitCode: 0 };
}

/** In the format of `date`: `Thu Jan  1 09:00:00 2026`. */
function dateText(wallMs: number): string {
  return formatDate(wallMs, '%a %b %e %H:%M:%S %Y');
}

function changeOf(config: unknown): NetfilterChange | undefined {
  return typeof config === 'object' && config !== null && 'change' in config
    ? (config as { readonly change: NetfilterChange }).change
    : undefined;
}

function textOf(config: unknown, name: string): string {
  const value = isRecord(config) ? config[name] : undefined;
  return typeof value === 'string' ? value : '';
}
