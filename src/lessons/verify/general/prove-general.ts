/**
 * The checks that no author has to write: each general wrong fix is refused, remarked on or declared right; each solution takes no short cut, and
 * also passes with other spellings, but not with an absurd value. Lessons, exam tasks and exercises share them.
 */
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Work } from '../../format/task/task.ts';
import { stableSeconds } from '../../goals/goals-in-copy.ts';
import { inventoryOf } from '../../run/short-cuts/inventory.ts';
import { shortCutsTaken } from '../../run/short-cuts/notice.ts';
import { enter } from '../../start/prepare.ts';
import type { Grader } from '../grader.ts';
import { type CheckResult, result, runScripts } from '../proving.ts';
import { type AbsurdFix, absurdFixesFor, filesWrittenBetween, hasKept } from './absurd-values.ts';
import { hasOtherSpelling, respellRequests } from './respell.ts';
import { solvedBetween } from './solved.ts';
import { type WrongFix, wrongFixesFor } from './wrong-fixes.ts';

export interface GeneralTrial {
  readonly task: Work;
  /** The task's text, in English. */
  readonly text: string;
  /** The proof only copies this world. */
  readonly start: World;
  /** The cluster after each solution that passes. */
  readonly solved: readonly (World | undefined)[];
  /** Types a script or a solution in a new copy of the start. @param prepare  is called before the first command */
  play(fix: readonly string[] | number, prepare?: (world: World) => void): Promise<World>;
  /** Lets time pass in the world. @param isRight  a right fix is given more time @returns why it does not pass, or the task's own remark on it; else undefined */
  objection(world: World, typed: readonly string[], isRight: boolean): Promise<string | undefined>;
  readonly hidesRemarks?: Grader['hidesRemarks'];
  readonly problemAfterRestart?: Grader['problemAfterRestart'];
}

/** A general wrong fix that works does so at once, so it is watched for less time than a decoy. */
export const GENERAL_WATCH_SECONDS = 30;
/** Until a deleted pod or policy has its effect. */
const SETTLE_SECONDS = 8;

export async function proveGeneral(trial: GeneralTrial): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  for (const [index, solved] of trial.solved.entries())
    if (solved) results.push(...(await proveRight(trial, solved, index)));
  const [solved] = trial.solved;
  if (!solved) return results;
  const { task, start, text } = trial;
  for (const fix of wrongFixesFor(solvedBetween(start, solved), task.goals, text))
    if (task.shortCuts?.[fix.kind] !== 'right') results.push(await proveWrong(trial, solved, fix));
  return [...results, ...(await proveAbsurdValues(trial))];
}

/** A value that several solutions share is tried in the first of them. */
export async function proveAbsurdValues(trial: GeneralTrial): Promise<CheckResult[]> {
  const { start, task } = trial;
  if (task.shortCuts?.absurdValue === 'right') return [];
  const results: CheckResult[] = [];
  const tried = new Set<string>();
  for (const [index, solved] of trial.solved.entries()) {
    if (!solved) continue;
    const all = absurdFixesFor(task.solutions[index] ?? [], filesWrittenBetween(start, solved, start));
    for (const fix of all.filter(({ rewritten }) => !tried.has(rewritten))) {
      const problem = `solution ${index + 1} passes without a remark with ${fix.rewritten} for ${fix.written}. Let a goal check the range, add a weak fix, or write shortCuts: { absurdValue: right }`;
      results.push(
        result(`absurd value ${fix.rewritten} is answered`, await isValueAnswered(trial, solved, fix), problem),
      );
    }
    for (const { rewritten } of all) tried.add(rewritten);
  }
  return results;
}

async function isValueAnswered(trial: GeneralTrial, solved: World, { script, value }: AbsurdFix): Promise<boolean> {
  const { start, task } = trial;
  const world = await trial.play(script);
  if (!hasKept(value, start, solved, world)) return true;
  // It may take as long to work as the solution did.
  world.advance(Math.max(0, solved.now - world.now - stableSeconds(task) * SECOND));
  if ((await trial.objection(world, script, false)) !== undefined) return true;
  const taken = shortCutsTaken(world.kernel.state, inventoryOf(start.kernel.state), task);
  if (taken.some(({ ruling }) => ruling === 'refuse' || !trial.hidesRemarks)) return true;
  return (await trial.problemAfterRestart?.(world)) !== undefined;
}

async function proveRight(trial: GeneralTrial, solved: World, index: number): Promise<CheckResult[]> {
  const { start, task } = trial;
  const [taken] = shortCutsTaken(solved.kernel.state, inventoryOf(start.kernel.state), task);
  const advice = taken && `"${taken.text.en}" If the task needs that, write shortCuts: { ${taken.kind}: right }`;
  const results = [result(`solution ${index + 1} takes no short cut`, taken === undefined, advice)];
  if (trial.problemAfterRestart) {
    const problem = await trial.problemAfterRestart(solved);
    const optOut = `"${problem}" If the task needs that, write shortCuts: { untilRestart: right }`;
    results.push(result(`solution ${index + 1} holds after a restart`, problem === undefined, optOut));
  }
  if (task.shortCuts?.respelled === 'refuse' || !hasOtherSpelling(start, solved)) return results;
  let used: ReadonlySet<string> = new Set();
  const world = await trial.play(index, (copy) => {
    used = respellRequests(copy);
  });
  const objection = await trial.objection(world, task.solutions[index] ?? [], true);
  const problem = `with ${[...used].join(', ')}: ${objection}. Let the goal accept that, or write shortCuts: { respelled: refuse }`;
  return [...results, result(`solution ${index + 1} passes in other spellings`, objection === undefined, problem)];
}

async function proveWrong(trial: GeneralTrial, solved: World, fix: WrongFix): Promise<CheckResult> {
  const { kind, description, script, isAfterSolution } = fix;
  const world = isAfterSolution ? solved.fork() : await trial.play(script);
  if (isAfterSolution)
    await runScripts(enter(world), kind === 'withoutFile' ? script : whereKubectlWorks(world, script));
  world.advance(SETTLE_SECONDS * SECOND);
  const ruling = trial.task.shortCuts?.[kind];
  const taken = shortCutsTaken(world.kernel.state, inventoryOf(trial.start.kernel.state), trial.task);
  const isNoticed = taken.some((each) => each.kind === kind);
  const typed = [...((isAfterSolution && trial.task.solutions[0]) || []), ...script];
  const isAnswered = (isNoticed && ruling !== undefined) || (await trial.objection(world, typed, false)) !== undefined;
  const rulings = isNoticed ? 'refuse, remark or right' : 'right';
  const problem = `${description} passes. Let a goal check that, or write shortCuts: { ${kind}: ${rulings} }`;
  return result(`general wrong fix ${kind} is answered`, isAnswered, problem);
}

/** In a cluster that the learner builds, the kubeconfig may be on a machine and not on the laptop. */
function whereKubectlWorks({ kernel: { state } }: World, script: readonly string[]): readonly string[] {
  const host = ['laptop', ...state.hosts.keys()].find((name) => fileOn(state, name, '/root/.kube/config'));
  return host === undefined || host === 'laptop' ? script : script.map((line) => `ssh ${host} ${quote(line)}`);
}
