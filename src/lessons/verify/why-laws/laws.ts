/** The laws Y1 to Y3 of docs/INVARIANTS.md, for `verify` and the fuzzer. They change only copies of the worlds that they get. */

import { verdictOn } from '../../../shell/why/answer/verdicts.ts';
import { causesOf, type Finding } from '../../../shell/why/core/finding.ts';
import { objectsLike } from '../../../shell/why/core/object-refs.ts';
import { topicOf } from '../../../shell/why/core/topics.ts';
import { sentenceOf } from '../../../shell/why/print/sentence.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import type { WrittenLesson } from '../../format/lesson/lesson.ts';
import { letPass, runIn, unseenCopyOf } from '../../start/unseen.ts';
import { type CheckResult, result } from '../proving.ts';
import { HEALTHY_CHANGES, type HealthyChange, UNRELATED_FAULTS } from './changes.ts';

const LAWS = {
  Y1: 'why blames no healthy change',
  Y2: 'why reports no fault after the cure',
  Y3: 'an unrelated fault does not change what why says',
  Y4: 'other names change only the names in what why says',
};

export interface LawResult {
  readonly law: keyof typeof LAWS;
  /** Undefined if the law holds. */
  readonly problem: string | undefined;
}

/** Tests pass one with a planted bug. */
export type Judge = typeof verdictOn;

export interface LawTrial {
  /** Chooses what is tried, because each verdict takes up to a second. */
  readonly turn: number;
  /** Y1 and Y3 are each checked in one of this many turns, and Y2 in all. */
  readonly period: number;
  /** Gives the cluster before the cure. It need not have a fault. */
  start(): World | Promise<World>;
  readonly cured: World;
  /** Names of what the cure leaves broken on purpose. */
  readonly staysBroken?: readonly string[] | undefined;
}

/** Until the pods of an unrelated fault have failed. */
export const FAULT_SECONDS = 15;
/** The sentences about a pod that keeps failing depend on the moment, so the cluster without the second fault is asked after each of these pauses. */
const PAUSES_SECONDS = [FAULT_SECONDS, 1, 2, 4, 8, 16];
const VERIFY_PERIOD = 4;

/** @returns the results of the laws that apply */
export async function checkLaws(
  { turn, period, start, cured, staysBroken = [] }: LawTrial,
  judge: Judge = verdictOn,
): Promise<LawResult[]> {
  const round = Math.floor(turn / period);
  const left = faultsIn(judge, cured);
  const results = [
    turn % period === 0 && left.length === 0
      ? await blamesNoHealthyChange(judge, cured, inTurn(HEALTHY_CHANGES, round))
      : undefined,
    reportsNoFault(left, staysBroken),
    turn % period === period - 1 ? await ignoresUnrelatedFault(judge, await start(), round) : undefined,
  ];
  return results.filter((each) => each !== undefined);
}

export function inTurn<T>(all: readonly T[], turn: number): T {
  return all[turn % all.length]!;
}

/** The laws as checks of `verify`, for a lesson or a cause. */
export async function proveLaws(
  { id, staysBroken }: Pick<WrittenLesson, 'id' | 'staysBroken'>,
  seed: number,
  start: World,
  cured: World,
): Promise<CheckResult[]> {
  const turn = hashText(id) + seed;
  const results = await checkLaws({ turn, period: VERIFY_PERIOD, start: () => start, cured, staysBroken });
  return results.map(({ law, problem }) => result(`${law}: ${LAWS[law]}`, problem === undefined, problem));
}

/** @returns undefined if the change does not succeed in this cluster */
async function blamesNoHealthyChange(
  judge: Judge,
  healthy: World,
  change: HealthyChange,
): Promise<LawResult | undefined> {
  const world = unseenCopyOf(healthy);
  if (!(await succeeds(world, `${change.before}; sleep 1; ${change.script}; sleep 1`))) return undefined;
  const [during] = faultsIn(judge, world);
  if (!(await succeeds(world, change.wait))) return undefined;
  const [blamed] = during ? [during] : faultsIn(judge, world);
  return { law: 'Y1', problem: blamed && `${during ? 'during' : 'after'} ${change.name} it says: ${chainOf(blamed)}` };
}

function reportsNoFault(left: readonly Finding[], staysBroken: readonly string[]): LawResult {
  const said = left.map(chainOf);
  const reported = said.find((text) => !staysBroken.some((name) => text.includes(name)));
  if (reported !== undefined) return { law: 'Y2', problem: `it says: ${reported}` };
  const fine = staysBroken.find((name) => !said.some((text) => text.includes(name)));
  return { law: 'Y2', problem: fine && `it does not report ${fine}, which staysBroken names` };
}

/** @returns undefined if the cluster has no first fault, or refuses the second */
async function ignoresUnrelatedFault(judge: Judge, broken: World, round: number): Promise<LawResult | undefined> {
  const [first] = faultsIn(judge, broken);
  if (first === undefined) return undefined;
  const second = inTurn(UNRELATED_FAULTS, round);
  // Each second fault meets both questions: about the first by its name, and about the whole cluster.
  const subject = inTurn([subjectsOf(broken, first)[0], undefined], Math.floor(round / UNRELATED_FAULTS.length));
  const both = unseenCopyOf(broken);
  if (!(await succeeds(both, second.script))) return undefined;
  await letPass(both, FAULT_SECONDS);
  const answers = faultsIn(judge, both, subject);
  const isAnswer = (found: Finding) => answers.some((answer) => outlineOf(answer) === outlineOf(found));
  if (isAnswer(first)) return { law: 'Y3', problem: undefined };
  const alone = unseenCopyOf(broken);
  let usual: Finding | undefined;
  for (const seconds of PAUSES_SECONDS) {
    await letPass(alone, seconds);
    const [found] = faultsIn(judge, alone, subject);
    // The first fault has ended by itself.
    if (found === undefined && usual === undefined) return undefined;
    if (found !== undefined && isAnswer(found)) return { law: 'Y3', problem: undefined };
    usual ??= found;
  }
  const said = answers.map(chainOf).join(' Also: ') || 'no fault';
  const question = subject === undefined ? 'why' : `why ${subject}`;
  return {
    law: 'Y3',
    problem: usual && `with ${second.name}, ${question} says: ${said}; without it: ${chainOf(usual)}`,
  };
}

function faultsIn(judge: Judge, world: World, subject?: string): readonly Finding[] {
  return judge(world, subject)?.faults.filter(({ isRemark }) => isRemark !== true) ?? [];
}

/** The objects that a finding and its causes are about, named as `why` takes them. */
function subjectsOf(world: World, found: Finding): readonly string[] {
  const names = objectsLike(world.kernel.state, found.subject).map(({ kind, metadata: { namespace, name } }) =>
    [kind?.toLowerCase(), namespace, name].filter(Boolean).join('/'),
  );
  return [...names, ...causesOf(found).flatMap((cause) => subjectsOf(world, cause))];
}

/** The sentences and suspected inputs of a finding, without generated names, counts and times. */
function outlineOf(found: Finding): string {
  const causes = new Set(causesOf(found).map(outlineOf));
  return `${found.input ?? topicOf(found)} (${[...causes].sort().join(', ')})`;
}

function chainOf(found: Finding): string {
  return [sentenceOf(found, 'en'), ...causesOf(found).map(chainOf)].join(' ← ');
}

export async function succeeds(world: World, script: string): Promise<boolean> {
  return (await runIn(world, `set -e; ${script}`)).exitCode === 0;
}
