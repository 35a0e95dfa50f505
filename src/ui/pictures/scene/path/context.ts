/** What the parts of a path share. */

import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import { wallMs } from '../../../../sim/cluster/world.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Note, Place, Tone } from '../scene.ts';
import { type PathWords, pathWords } from './words.ts';

export interface PathContext extends Subject {
  readonly words: PathWords;
  /** Nothing is shown that `kubectl get` does not print. */
  readonly isSecret: boolean;
  /** The learner builds the subject, so what does not exist yet is no fault. */
  readonly isBuilding: boolean;
  /** All goals of the step hold. */
  readonly isSolved: boolean;
}

/** A part of the scene, with the notes about it. */
export interface Noted<Part> {
  readonly part: Part;
  readonly notes: readonly Note[];
}

/** A few words about one thing. */
export interface Status {
  readonly tone: Tone;
  readonly text: string;
}

/** Pods and other objects may take this long to come or go before they count as waiting. */
const patienceSeconds = 10;

export function contextOf(subject: Subject): PathContext {
  const { focus, language } = subject;
  const isSecret = focus?.isSecret === true;
  const isRepair = isSecret || focus?.moments?.some(({ words }) => words !== undefined) === true;
  const isBuilding = focus?.lesson.mode === 'learn' && !isRepair;
  const goals = Object.keys(focus?.lesson.goals ?? {});
  const isSolved = goals.length > 0 && goals.every((id) => focus?.goals[id]?.since !== undefined);
  return { ...subject, words: pathWords[language], isSecret, isBuilding, isSolved };
}

export const fact = (text: string): Status => ({ tone: 'plain', text });
export const waiting = (text: string): Status => ({ tone: 'waiting', text });
export const failing = (text: string): Status => ({ tone: 'failing', text });

/** The objects that `picture` lists after `cause:`. */
export function causesOf({ focus }: Subject): string[] {
  return (focus?.lesson.picture ?? []).flatMap((entry) => /^cause:(.*)/.exec(entry)?.[1] ?? []).map(fullTarget);
}

/** A cause may be repaired by deleting it, and so may anything else if the goals are met without it. */
export function absence(context: PathContext, target: string): Status | undefined {
  const { isBuilding, isSolved, words, world } = context;
  if (isBuilding) return fact(storedObject(world.kernel.state, target)?.isDeleted ? words.gone : words.notYet);
  return isSolved ? undefined : (causesOf(context).includes(target) ? fact : failing)(words.missing);
}

/** The place takes the tone of its first status, which also becomes its note. */
export function noted<Part extends Place>(part: Part, ...statuses: (Status | false | undefined)[]): Noted<Part> {
  const status = statuses.find((each) => each && each.text !== '');
  if (!status) return { part, notes: [] };
  const isFact = status.tone === 'plain';
  const note: Note = { ...status, moment: isFact ? 'fact' : 'symptom', at: part.key };
  return { part: isFact ? part : { ...part, tone: status.tone }, notes: [note] };
}

/** `kubectl get` cannot tell, so it is false while the cause is secret. */
export function hasNoPower({ isSecret, world }: PathContext, machine: string): boolean {
  return !isSecret && world.kernel.state.hosts.get(machine)?.powered === false;
}

/** @returns NaN without a time */
export function secondsSince({ world }: Subject, time: string | undefined): number {
  return (wallMs(world.kernel.state, 'laptop') - Date.parse(time ?? '')) / 1_000;
}

export function isRecent(subject: Subject, time: string | undefined): boolean {
  return Math.abs(secondsSince(subject, time)) < patienceSeconds;
}
