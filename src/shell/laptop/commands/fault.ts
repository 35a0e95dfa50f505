/** `fault list|inject|heal`: injects faults and repairs them. */

import { numberOf } from '../../../sim/cluster/faults/active-faults.ts';
import { nextFaultWord } from '../../../sim/cluster/faults/choices.ts';
import type { FaultField } from '../../../sim/cluster/faults/define.ts';
import { describeFault, FAULTS, type Fault, isLasting, usageOf } from '../../../sim/cluster/faults/faults.ts';
import { columns } from '../../../sim/lib/text-columns.ts';
import { type CommandIo, fail, type ShellCommand } from '../context/command.ts';
import { stateOf } from '../context/machine-state.ts';
import { brokenByHand } from '../context/session-memory.ts';
import { ownWords } from '../text/own-words.ts';
import { usageLine } from './shared/own-help.ts';

export const fault: ShellCommand = {
  name: 'fault',
  run(args, io) {
    const [verb = 'list', ...rest] = args;
    switch (verb) {
      case 'list':
        return list(io);
      case 'inject':
        return inject(rest, io);
      case 'heal':
        return heal(rest, io);
      default:
        return fail(io, `fault: unknown subcommand ${JSON.stringify(verb)}\n${usageLine('fault')}`, 2);
    }
  },
  complete(words, io) {
    const word = words.at(-1) ?? '';
    const candidates =
      words.length <= 2
        ? ['list', 'inject', 'heal']
        : words[1] === 'heal'
          ? ['all', ...brokenByHand(io.memory, io.gateway.world).map(({ number }) => String(number))]
          : nextFaultWord(stateOf(io), words.slice(2, -1)).words;
    return candidates.filter((candidate) => candidate.startsWith(word));
  },
};

function list(io: CommandIo): number {
  const words = ownWords(io.memory.language());
  io.stdout(
    columns([
      ['KIND', 'ARGUMENTS', 'WHAT HAPPENS', 'WHEN HEALED'],
      ...FAULTS.map((each) => {
        const { what, heals } = each.words[io.memory.language()];
        return [each.kind, usageOf(each), what, heals];
      }),
    ]),
  );
  io.stdout('\n');
  const broken = brokenByHand(io.memory, io.gateway.world);
  if (broken.length === 0) io.stdout(`${words.nothingBroken}\n`);
  else {
    const rows = broken.map(({ fault: each, atUs, number }) => [
      String(number),
      describeFault(each),
      `${((io.gateway.world.now - atUs) / 1e6).toFixed(0)}s`,
    ]);
    io.stdout(columns([['NUMBER', 'BROKEN', 'AGE'], ...rows]));
  }
  return 0;
}

function inject(args: readonly string[], io: CommandIo): number {
  const read = readFault(args, io);
  if (typeof read === 'string') return fail(io, `fault: ${read}`, 2);
  const number = numberOf(read, brokenByHand(io.memory, io.gateway.world));
  const result = io.gateway.inject({ type: 'fault', fault: read, heal: false, ...(isLasting(read) && { number }) });
  if (!result.ok) return fail(io, `fault: ${result.error}`);
  const { heals } = ownWords(io.memory.language());
  io.stdout(`${describeFault(read)}${isLasting(read) ? ` (${heals(number)})` : ''}\n`);
  return 0;
}

/** Parses a fault. @returns the fault, or an error message */
export function readFault(args: readonly string[], io: CommandIo): Fault | string {
  const [kind = '', ...rest] = args;
  const known = FAULTS.find((each) => each.kind === kind);
  if (known === undefined) {
    return kind === ''
      ? `name a kind of fault: ${FAULTS.map((each) => each.kind).join(', ')}`
      : `there is no fault ${JSON.stringify(kind)}; fault list shows them`;
  }
  const told: Record<string, unknown> = {};
  const fields = Object.entries(known.fields);
  const isFlag = (word: string) => fields.some(([, field]) => field.kind === 'flag' && field.word === word);
  const words = rest.filter((word) => !isFlag(word));
  const wanted = fields.filter(([, { kind }]) => kind !== 'flag');
  const isOpen = wanted.at(-1)?.[1].kind === 'hosts';
  if (words.length < wanted.length || (!isOpen && words.length > wanted.length))
    return `${kind} takes ${usageOf(known)}`;
  for (const [name, field] of fields) {
    if (field.kind === 'flag') {
      if (rest.includes(field.word)) told[name] = true;
      continue;
    }
    const value = field.kind === 'hosts' ? words : readWord(field, words.shift()!, io);
    if (value instanceof Error) return value.message;
    told[name] = value;
  }
  return { kind: known.kind, ...told } as unknown as Fault;
}

const units: Readonly<Record<string, readonly [suffix: RegExp, name: string]>> = {
  MS: [/ms$/, 'milliseconds'],
  SECONDS: [/s$/, 'seconds'],
  KB: [/KB?$/i, 'kilobytes'],
};

function readWord({ kind, word }: FaultField, text: string, io: CommandIo): string | number | Error {
  const number = (digits: string) => (/^[+-]?\d+(\.\d+)?$/.test(digits) ? Number(digits) : undefined);
  if (kind === 'process') return processNamed(text, io) ?? new Error(`no process ${text} is running`);
  if (kind === 'number') {
    const [suffix, unit] = units[word]!;
    return number(text.replace(suffix, '')) ?? new Error(`${text} is not a number of ${unit}`);
  }
  if (kind === 'share') {
    const value = number(text.replace(/%$/, ''));
    if (value === undefined) return new Error(`${text} is not a fraction such as 0.3 or 30%`);
    return text.endsWith('%') ? value / 100 : value;
  }
  return text;
}

/** Finds a process by its id or by host and program, such as `cp-1/etcd`. */
function processNamed(text: string, io: CommandIo): string | undefined {
  const { processes } = stateOf(io);
  if (processes.has(text)) return text;
  const [host = '', program = ''] = text.split('/');
  return [...processes.values()].find((process) => process.host === host && process.program === program)?.id;
}

function heal(args: readonly string[], io: CommandIo): number {
  const words = ownWords(io.memory.language());
  const [which = 'all'] = args;
  if (args.length > 1 && !/^\d+$/.test(which) && which !== 'all') return healByWords(args, io);
  const broken = brokenByHand(io.memory, io.gateway.world);
  const faults = broken.filter(({ number }) => which === 'all' || number === Number(which)).map(({ fault }) => fault);
  if (broken.length > 0 && faults.length === 0)
    return fail(io, `fault: there is no fault number ${which}; fault list shows them`, 2);
  const chosen = which === 'all' ? [...faults, ...powerCuts(io, faults)] : faults;
  if (chosen.length === 0) io.stdout(`${words.nothingBroken}\n`);
  for (const each of chosen) {
    const result = io.gateway.inject({ type: 'fault', fault: each, heal: true });
    if (!result.ok) return fail(io, `fault: ${result.error}`);
    io.stdout(`${words.healed(describeFault(each))}\n`);
  }
  return 0;
}

/** Machines that are off without a listed fault. The learner may turn on any machine. */
function powerCuts(io: CommandIo, known: readonly Fault[]): Fault[] {
  return [...stateOf(io).hosts]
    .filter(([name, { powered }]) => !powered && !known.some((each) => each.kind === 'power' && each.host === name))
    .map(([host]) => ({ kind: 'power', host }));
}

/** `fault heal power node-1`: repairs a fault by its description, even if it is not listed. */
function healByWords(args: readonly string[], io: CommandIo): number {
  const read = readFault(args, io);
  if (typeof read === 'string') return fail(io, `fault: ${read}`, 2);
  const result = io.gateway.inject({ type: 'fault', fault: read, heal: true });
  if (!result.ok) return fail(io, `fault: ${result.error}`);
  io.stdout(`${ownWords(io.memory.language()).healed(describeFault(read))}\n`);
  return 0;
}
