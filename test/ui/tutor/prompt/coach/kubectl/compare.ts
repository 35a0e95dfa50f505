/** Runs one comparison of the coach on a line of kubectl. */
import { viewOfObjects } from '../../../../../../src/lessons/goals/cluster-view.ts';
import type { KubeObject } from '../../../../../../src/sim/k8s/api/types.ts';
import { adviceOf } from '../../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { type Comparison, callsIn } from '../../../../../../src/ui/tutor/prompt/coach/kubectl/call.ts';
import type { Situation } from '../../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { clusterWith, situation, task } from '../situations.ts';

/**
 * A line without `kubectl`; the corrected line and the reason, each '' if there is none; and what else the coach knows.
 * A string in the last place is the line's output.
 */
export type Row = [line: string, corrected: string, reason?: string, more?: Partial<Situation> | string];

export function compared(comparison: Comparison, [line, , , more = {}]: Row): [string, string] {
  const asked = situation(`kubectl ${line}`, '', typeof more === 'string' ? { output: more } : more);
  const { first, reason = '', words = [] } = comparison(callsIn([asked.line])[0]!, asked) ?? {};
  return [first ? `first ${first.line}` : words.join(' '), adviceOf(reason).markdown];
}

/** The usual cluster, with more objects. */
export function having(...objects: KubeObject[]): Pick<Situation, 'cluster'> {
  const cluster = clusterWith();
  const usual = ['ns', 'pod', 'deploy', 'service', 'configmap'].flatMap((kind) => cluster.all(kind));
  return { cluster: { ...cluster, ...viewOfObjects([...usual, ...objects]) } };
}

export const solvedBy = (...solution: string[]) => ({ task: task('', { solution }) });

/** The learner has to find something, and the task has this text. */
export const searching = (text = '') => ({ task: task(text, { isSearch: true }) });

export const secret = (text = '') => ({ isSecret: true, ...searching(text) });

export const afterSeeing = (...words: string[]) => ({
  past: { seen: new Set(words), givenFiles: new Map(), unapplied: [] },
});
