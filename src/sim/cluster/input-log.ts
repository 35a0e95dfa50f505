/**
 * The log of a world's inputs, and its bound. A client or script that polls for ever would fill the memory, so the oldest part of a long
 * history is forgotten. Inputs are numbered from the world's beginning, and keep their numbers when older ones are forgotten.
 */

import type { Us } from '../lib/units.ts';
import { describeFault } from './faults/faults.ts';
import { isChange } from './input-effect.ts';
import type { LoggedInput } from './inputs.ts';

export interface InputLog {
  /** Oldest first. If some are forgotten, an index here is not the input's number. */
  readonly inputs: readonly LoggedInput[];
  readonly forgotten?: Forgotten | undefined;
}

/** The part of a history that can no longer be run again. */
export interface Forgotten {
  /** Its end, which is the earliest moment that a rewind reaches. */
  readonly untilUs: Us;
  /** Number of its inputs. */
  readonly count: number;
  /** Numbers of those that stay at the beginning of the log, for `why` and the list of faults. */
  readonly kept: readonly number[];
}

/** The history of at least this many of the newest inputs can be run again. */
export const REPLAYABLE_INPUTS = 20_000;
/** Of the older changes, this many of the user's stay in the log, and as many of other clients. */
const KEPT_CHANGES = 1_000;
/** In both limits, a large input counts once for each this many characters. */
const CHARACTERS_PER_INPUT = 4_000;

/** Number of all inputs so far. */
export function inputCountOf({ inputs, forgotten }: InputLog): number {
  return inputs.length + (forgotten === undefined ? 0 : forgotten.count - forgotten.kept.length);
}

/** Index in `inputs` of the first input that has at least this number. */
export function indexOfInput({ forgotten }: InputLog, number: number): number {
  if (forgotten === undefined) return number;
  const { count, kept } = forgotten;
  return number >= count ? number - count + kept.length : kept.findLastIndex((each) => each < number) + 1;
}

/** The logged inputs with numbers from `from` to before `to`. */
export function inputsBetween(log: InputLog, from: number, to = Number.POSITIVE_INFINITY): LoggedInput[] {
  return log.inputs.slice(indexOfInput(log, from), indexOfInput(log, to));
}

/** Number of inputs before `time`; those at exactly `time` are not included, unless they are forgotten. */
export function countBefore(log: InputLog, time: Us): number {
  const { inputs, forgotten } = log;
  const first = forgotten?.kept.length ?? 0;
  let index = inputs.length;
  while (index > first && inputs[index - 1]!.at >= time) index--;
  return inputCountOf(log) - (inputs.length - index);
}

/** Number of inputs that are older than those which must stay replayable. */
export function countOfOld(log: InputLog): number {
  const { inputs, forgotten } = log;
  const first = forgotten?.kept.length ?? 0;
  let index = inputs.length;
  for (let weight = 0; index > first && weight < REPLAYABLE_INPUTS; ) weight += weightOf(inputs[--index]!);
  return inputCountOf(log) - (inputs.length - index);
}

/** @returns the log without its first `count` inputs, except for the newest changes and the last input about each fault */
export function forgetInputs(log: InputLog, count: number, untilUs: Us): InputLog & { inputs: LoggedInput[] } {
  const { count: known = 0, kept: older = [] } = log.forgotten ?? {};
  const end = indexOfInput(log, count);
  const room = { user: KEPT_CHANGES, clients: KEPT_CHANGES };
  const faults = new Set<string>();
  const indexes: number[] = [];
  for (let index = end - 1; index >= 0; index--) {
    const logged = log.inputs[index]!;
    const { input } = logged;
    if (logged.refused === true || !isChange(input)) continue;
    const source = isByUser(logged) ? 'user' : 'clients';
    const weight = weightOf(logged);
    const fault = input.type === 'fault' ? describeFault(input.fault) : undefined;
    if (weight <= room[source]) room[source] -= weight;
    else if (fault === undefined || faults.has(fault)) continue;
    if (fault !== undefined) faults.add(fault);
    indexes.push(index);
  }
  indexes.reverse();
  return {
    inputs: [...indexes.map((index) => log.inputs[index]!), ...log.inputs.slice(end)],
    forgotten: { untilUs, count, kept: indexes.map((index) => older[index] ?? index - older.length + known) },
  };
}

/** False for reads, and for the requests of real clients, which may write all the time. */
export function isByUser({ input, command }: Pick<LoggedInput, 'input'> & { readonly command?: unknown }): boolean {
  return command !== undefined || (input.type !== 'request' && input.type !== 'feed' && isChange(input));
}

/** How many inputs this one counts for. */
export function weightOf({ input }: LoggedInput): number {
  const data = input.type === 'request' ? input.body : input;
  return 1 + Math.floor(charactersIn(data) / CHARACTERS_PER_INPUT);
}

function charactersIn(value: unknown): number {
  if (typeof value === 'string') return value.length;
  let characters = 8;
  if (typeof value === 'object' && value !== null)
    for (const part of Object.values(value)) characters += charactersIn(part);
  return characters;
}
