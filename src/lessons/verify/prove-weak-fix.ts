/** Proves that a weak fix brings its remark, and passes unless it keeps a goal open. */
import type { WeakFix } from '../format/task/goal.ts';
import type { Work } from '../format/task/task.ts';
import { type Arrival, afterFix } from './grader.ts';
import { type CheckResult, result } from './proving.ts';
import {
  metWithin,
  PATIENCE_SECONDS,
  passingCluster,
  remarksAfter,
  shortCut,
  showsReason,
  unmet,
} from './watch-goals.ts';

export async function proveWeakFix(
  task: Work,
  arrival: Arrival,
  { say, run, keepsOpen }: WeakFix,
): Promise<CheckResult[]> {
  const prepared = await arrival.copy();
  const output = await arrival.type(prepared, run);
  const name = `weak fix ${say}`;
  if (keepsOpen !== undefined) {
    const isTriggered = await showsReason(prepared, task, keepsOpen, say);
    const detail = isTriggered ? '' : `${(await unmet(prepared, task)) || 'every goal is met'}; ${output}`;
    const passing = await passingCluster(prepared, task, async () => {
      const again = await afterFix(arrival, run);
      await showsReason(again, task, keepsOpen, say);
      return again;
    });
    return [
      result(`${name} brings its remark`, isTriggered, detail),
      result(`${name} does not pass`, passing === undefined, run.join('; ')),
    ];
  }
  const cut = await shortCut(prepared, task);
  const met = await metWithin(prepared, task, PATIENCE_SECONDS);
  const detail = met ? cut : `${await unmet(prepared, task)}; ${output}`;
  const left = await remarksAfter(prepared, task, run);
  return [
    result(`${name} passes`, met && cut === undefined, detail),
    result(`${name} brings its remark`, left.includes(say), `brings ${left.join(', ') || 'none'}`),
  ];
}
