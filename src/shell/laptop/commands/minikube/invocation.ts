/** What the subcommands of minikube share. */

import { allHostsOf } from '../../../../sim/cluster/world.ts';
import { type CommandIo, type CommandOutput, fail } from '../../context/command.ts';
import { stateOf } from '../../context/machine-state.ts';
import { quote } from '../../text/bash-text.ts';
import type { MinikubeWords } from './words.ts';

export interface Invocation {
  readonly io: CommandIo;
  readonly words: MinikubeWords;
  readonly operands: readonly string[];
  /** By long name. A switch has the value `true`. */
  readonly flags: ReadonlyMap<string, string>;
}

export interface Subcommand {
  /** As in the help: `-n --namespace=` has a letter and takes a value, `--url` is a switch. */
  readonly flags?: readonly string[];
  readonly takesOperands?: true;
  run(invocation: Invocation): Promise<number> | number;
}

/** @source pkg/minikube/reason/reason.go, exitcodes.go */
const EXIT_STATUS = {
  MK_USAGE: 14,
  MK_ADDON_ENABLE: 10,
  MK_ADDON_DISABLE: 10,
  DRV_UNSUPPORTED_OS: 56,
  GUEST_START: 80,
  GUEST_IMAGE_LOAD: 80,
  GUEST_NODE_RETRIEVE: 85,
  SVC_NOT_FOUND: 115,
  SVC_UNREACHABLE: 115,
};

export function exitDueTo(io: CommandIo, reason: keyof typeof EXIT_STATUS, message: string): number {
  return fail(io, `\nX Exiting due to ${reason}: ${message.trimEnd()}\n`, EXIT_STATUS[reason]);
}

export function kubectl(io: CommandIo, ...args: readonly string[]): Promise<CommandOutput> {
  return io.run(['kubectl', ...args].map(quote).join(' '));
}

/** The machines with which the cluster was created, control planes first. */
export function nodesOf({ gateway }: CommandIo) {
  return allHostsOf(gateway.world.spec).filter(
    ({ role, cluster }) => cluster === undefined && (role === 'controlPlane' || role === 'worker'),
  );
}

export function isOn(io: CommandIo, name: string): boolean {
  return stateOf(io).hosts.get(name)?.powered === true;
}

/** The node that stands for minikube's only one. Pods run on it, so it is a worker if there is any. */
export function mainNodeOf(io: CommandIo) {
  const nodes = nodesOf(io);
  return nodes.find(({ role }) => role === 'worker') ?? nodes[0]!;
}

/** A table with borders; a cell may have several lines. */
export function boxedTable(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell) => cell.split('\n'));
    const height = Math.max(...cells.map((cell) => cell.length));
    return Array.from({ length: height }, (_, line) => cells.map((cell) => cell[line] ?? ''));
  });
  const widths = titles.map((title, i) => Math.max(title.length, ...lines.map((line) => line[i]?.length ?? 0)));
  const rule = ([left, middle, right]: string) =>
    `${left}${widths.map((width) => '─'.repeat(width + 2)).join(middle)}${right}\n`;
  const row = (cells: readonly string[]) =>
    `│ ${widths.map((width, i) => (cells[i] ?? '').padEnd(width)).join(' │ ')} │\n`;
  const centred = titles.map((title, i) => ' '.repeat(((widths[i] ?? 0) - title.length) >> 1) + title);
  return rule('┌┬┐') + row(centred) + rule('├┼┤') + lines.map(row).join('') + rule('└┴┘');
}
