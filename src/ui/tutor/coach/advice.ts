/** A remark with the command that it proposes, and the choice of the first remark that holds in a copy of the cluster. */

import type { Tried } from '../../../lessons/try-in-copy.ts';
import type { Evidence } from './evidence.ts';

/** A string is Markdown that proposes nothing that could be tried. */
export type Remark = string | Advice;

export interface Advice {
  readonly markdown: string;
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
  readonly ifLoses: string;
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
