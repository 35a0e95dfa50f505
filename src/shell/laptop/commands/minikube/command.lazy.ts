/** `minikube` on the laptop, for the tutorials that begin with it. It creates no cluster: it works on the simulated one, through kubectl and ssh. */

import { scanFlags } from '../../../../sim/lib/flags/scan.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { quote } from '../../text/bash-text.ts';
import { addonsDisable, addonsEnable, addonsList } from './addons.ts';
import { imageLoad } from './image.ts';
import type { Subcommand } from './invocation.ts';
import { ip, ssh, start, status, stop } from './machines.ts';
import { service, serviceList } from './service.ts';
import { type MinikubeWords, minikubeWords } from './words.ts';

const kubectl: Subcommand = {
  takesOperands: true,
  run: ({ io, operands }) => io.runInPlace(['kubectl', ...operands].map(quote).join(' ')),
};

/** A name comes before those that it begins with. */
const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  start,
  status,
  stop,
  ip,
  ssh,
  kubectl,
  'service list': serviceList,
  service,
  'image load': imageLoad,
  'addons list': addonsList,
  'addons enable': addonsEnable,
  'addons disable': addonsDisable,
};

export async function runMinikube(args: readonly string[], io: CommandIo): Promise<number> {
  const words = minikubeWords[io.memory.language()];
  const own = args.slice(0, args.includes('--') ? args.indexOf('--') : undefined);
  if (args.length === 0 || args[0] === 'help' || own.includes('--help') || own.includes('-h')) {
    io.stdout(`${usage(words)}\n`);
    return 0;
  }
  const [name, subcommand] =
    Object.entries(SUBCOMMANDS).find(([each]) => each.split(' ').every((word, i) => args[i] === word)) ?? [];
  if (name === undefined || subcommand === undefined)
    return refuse(io, args.slice(0, args[0] === 'addons' || args[0] === 'image' ? 2 : 1), words);
  const declared = (flag: string, isShort: boolean) =>
    subcommand.flags?.find((each) => each.split(/[ =]/).includes(`${isShort ? '-' : '--'}${flag}`));
  const arityOf = (flag: string, isShort: boolean) => {
    const found = declared(flag, isShort);
    return found === undefined ? undefined : found.endsWith('=') ? 'required' : 'none';
  };
  const flags = new Map<string, string>();
  const operands: string[] = [];
  for (const token of scanFlags('pflag', args.slice(name.split(' ').length), arityOf)) {
    if (token.kind === 'terminator') continue;
    if (token.kind === 'operand') {
      if (subcommand.takesOperands !== true) return refuse(io, [name, token.value], words);
      operands.push(token.value);
    } else if (token.kind === 'error') {
      if (token.problem !== 'no-value') return refuse(io, [name, token.arg], words);
      return fail(io, `Error: flag needs an argument: ${token.arg}`, 14);
    } else if (token.value !== 'false' || arityOf(token.name, token.isShort) === 'required') {
      flags.set(declared(token.name, token.isShort)?.replace(/^.*--|=$/g, '') ?? '', token.value ?? 'true');
    }
  }
  return subcommand.run({ io, words, operands, flags });
}

function refuse(io: CommandIo, typed: readonly string[], words: MinikubeWords): number {
  const [, instead = usage(words)] = Object.entries(words.instead).find(([name]) => name === typed[0]) ?? [];
  return notSimulated(io, `minikube ${typed.join(' ')}\n${instead}`);
}

function usage(words: MinikubeWords): string {
  const lines = Object.entries(SUBCOMMANDS).map(([name, { flags = [], takesOperands }]) =>
    ['  minikube', name, ...flags.map((flag) => `[${flag}]`), ...(takesOperands ? ['…'] : [])].join(' '),
  );
  return [words.usage, ...lines].join('\n');
}

export function completeMinikube(typed: readonly string[]): string[] {
  const before = typed.slice(1, -1);
  const next = Object.keys(SUBCOMMANDS)
    .map((name) => name.split(' '))
    .filter((name) => before.every((word, i) => name[i] === word))
    .flatMap((name) => name[before.length] ?? []);
  return [...new Set(next)];
}
