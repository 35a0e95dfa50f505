/** Checks the goals about the settings that a running program uses. */
import { processOf } from '../../sim/cluster/observe/processes.ts';
import { kubeletSettingsAfterRestart, settingAt, settingsOf } from '../../sim/cluster/observe/settings.ts';
import type { World } from '../../sim/cluster/world.ts';
import { normalPath } from '../../sim/lib/paths.ts';
import { parseGoDuration } from '../../sim/lib/time/time.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { excerpt, joined, lack, nothing, type Sentence } from './lack.ts';
import type { Words } from './words-en.ts';

const NONE = '<none>';

export function unmetSetting(world: World, predicate: PredicateOf<'setting'>): Lack | undefined {
  const { of, name, sameAs } = predicate;
  const own = running(world, of);
  if (own === undefined) return lack(nothing, (words) => words.notRunning(of));
  const seen = settingAt(own.settings, name);
  const fact = runsWith(of, name, seen);
  // The name of a missing setting is what the learner has to find.
  if (!isWanted(seen, predicate)) return seen === undefined ? lack(nothing, undefined, fact) : lack(nothing, fact);
  if (sameAs !== undefined) {
    const other = running(world, sameAs);
    if (other === undefined) return lack(nothing, (words) => words.notRunning(sameAs));
    const theirs = settingAt(other.settings, name);
    if (theirs !== seen) return lack(nothing, joined(fact, runsWith(sameAs, name, theirs)));
  }
  if (own.process.program !== 'kubelet') return undefined;
  const next = kubeletSettingsAfterRestart(world.kernel.state, own.process);
  if (next === undefined) return lack(nothing, (words) => words.wouldNotRestart(of));
  return isWanted(settingAt(next, name), predicate)
    ? undefined
    : lack(nothing, (words) => words.lostAtRestart(of, settingText(words, name)));
}

/** @param id  `MACHINE/PROGRAM`, or `MACHINE/UNIT` where a machine runs a program several times */
function running({ kernel: { state } }: World, id: string) {
  const process = state.processes.get(id) ?? processOf(state, id);
  const settings = process && settingsOf(process);
  return process && settings && { process, settings };
}

function runsWith(process: string, name: string, value: string | undefined): Sentence {
  if (value === undefined) return (words) => words.runsWithout(process, settingText(words, name));
  return (words) => words.runsWith(process, settingText(words, name, excerpt(value, 70)));
}

/** A flag reads as on the command line, and a nested key as in its configuration file: `“mode: Webhook” under authorization`. */
function settingText(words: Words, name: string, value?: string): string {
  const [key = name, block] = name.startsWith('-') ? [] : name.split('.').reverse();
  if (block === undefined) return value === undefined ? name : `${name}=${value}`;
  return words.nested(value === undefined ? key : `${key}: ${value}`, block);
}

function isWanted(seen: string | undefined, { equals, not, has, lacks, atLeast }: PredicateOf<'setting'>): boolean {
  const is = (wanted: string) => wanted === (wanted.startsWith('/') ? normalPath(seen ?? '') : (seen ?? NONE));
  const contains = (part: string) => seen?.includes(part) === true;
  return (
    (equals === undefined || is(equals)) &&
    (not === undefined || !is(not)) &&
    (has === undefined || contains(has)) &&
    (lacks === undefined || !contains(lacks)) &&
    (atLeast === undefined || amountOf(seen ?? NONE) >= amountOf(atLeast))
  );
}

/** @returns NaN for a text that is neither a duration nor a number */
function amountOf(value: string): number {
  return parseGoDuration(value) ?? Number(value);
}
