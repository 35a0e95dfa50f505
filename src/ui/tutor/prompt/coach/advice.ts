/** A remark with what it supplies and proposes, and the choice of the first remark that holds in a copy of the cluster. */

import type { Tried } from '../../../../lessons/run/try-in-copy.ts';
import { code, type Evidence } from './evidence.ts';

/** A string is Markdown that supplies nothing and proposes nothing. */
export type Remark = string | Advice;

export interface Advice {
  readonly markdown: string;
  /** The lines, forms, flags and values that it gives the learner, without the commands that it names in passing. */
  readonly supplies?: readonly string[];
  /** It names the tutor's word `hint`, so the coach does not suggest that word again. */
  readonly namesHintWord?: boolean;
  /** It gives the command that the learner was looking for. */
  readonly isAnswer?: boolean;
  readonly proposal?: Proposal | undefined;
  /** The rest of the solution. If it solves the task from here, the learner's line was right, and the remark is dropped. */
  readonly unlessSolvedBy?: readonly string[];
}

interface Proposal {
  readonly line: string;
  /** The next best remark, given what the line has printed. */
  ifFails(output: string): Remark | undefined;
  /** The remark if the line destroys something that a goal needs. */
  readonly ifLoses: Remark;
}

type TryInCopy = (lines: readonly string[]) => Promise<Tried | undefined>;

export const INTERRUPTED = 130;
/** The command has done its work, and its status reports the result: no match, a difference, a refused request. */
const negativeResult = /^\s*$|^no\b|^diff |(^|\n)(curl: \((7|22|28)\)|command terminated with exit code (?!12[67]))/;
/** A failed proposal may lead to another one. */
const mostTrials = 4;
const waitForRollout = 'sleep 30';

export function adviceOf(remark: Remark): Advice {
  return typeof remark === 'string' ? { markdown: remark } : remark;
}

/** Passes the parts to the sentence as code, and records them as what the remark supplies. */
export function supplying<Parts extends string[]>(sentence: (...parts: Parts) => string, ...parts: Parts): Advice;
export function supplying(sentence: (...parts: string[]) => string, ...parts: string[]): Advice {
  return { markdown: sentence(...parts.map(code)), supplies: parts };
}

/** Joins the sentences of remarks that propose nothing. */
export function joined(...remarks: readonly (Remark | undefined)[]): Advice {
  const all = remarks.flatMap((remark) => (remark ? adviceOf(remark) : []));
  return {
    markdown: all.map(({ markdown }) => markdown).join(' '),
    supplies: all.flatMap(({ supplies = [] }) => supplies),
  };
}

export function needsTrial({ proposal, unlessSolvedBy }: Advice): boolean {
  return proposal !== undefined || unlessSolvedBy !== undefined;
}

/** @param tryInCopy  returns undefined where no copy can be made; the advice then stands as it is */
export async function afterTrial(
  advice: Advice,
  evidence: Evidence,
  tryInCopy: TryInCopy,
  trialsLeft = mostTrials,
): Promise<Advice | undefined> {
  const { proposal, unlessSolvedBy } = advice;
  if (unlessSolvedBy) return (await tryInCopy([...unlessSolvedBy, waitForRollout]))?.isSolved ? undefined : advice;
  if (!proposal) return advice;
  if (trialsLeft === 0) return undefined;
  const { lost = [], typed = [] } = (await tryInCopy([proposal.line])) ?? {};
  if (lost.length > 0 && (await staysLost(proposal.line, evidence, tryInCopy))) return adviceOf(proposal.ifLoses);
  const failed = typed.find(
    ({ exitCode, output }) => ![0, INTERRUPTED].includes(exitCode) && !negativeResult.test(output),
  );
  if (!failed) return advice;
  const next = proposal.ifFails(failed.output);
  return next === undefined ? undefined : afterTrial(adviceOf(next), evidence, tryInCopy, trialsLeft - 1);
}

/** A goal may be open for a while, as when a pod is deleted to be created again. */
async function staysLost(line: string, { cluster, task }: Evidence, tryInCopy: TryInCopy): Promise<boolean> {
  const intended = task.solution.length > 0 ? task.solution : task.offered;
  if (cluster.commandsEqualTo(line, intended).length > 0) return false;
  return (await tryInCopy([line, ...intended, waitForRollout]))?.lost.length !== 0;
}
