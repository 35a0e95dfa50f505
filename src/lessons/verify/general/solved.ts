/** The changes that a solution has made in its cluster. The general wrong fixes are derived from them. */
import { apiRequestOf } from '../../../shell/why/changes/changes.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import { type Input, isChange, type KernelState, type World } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';

export interface Solved {
  readonly before: KernelState;
  readonly after: KernelState;
  /** The objects that the solution has created, changed or deleted. */
  readonly touched: readonly Touched[];
  /** Paths of the laptop's files that the solution has written. */
  readonly files: readonly string[];
}

export interface Touched {
  /** Plural: `deployments`. */
  readonly resource: string;
  readonly before: KubeObject | undefined;
  readonly after: KubeObject | undefined;
}

/** @param end  a copy of `start`, or its original, that has gone on */
export function inputsBetween(start: World, end: World): Input[] {
  const shared = new Set(start.inputs);
  return end.inputs.filter((logged) => !shared.has(logged)).map(({ input }) => input);
}

export function solvedBetween(start: World, end: World): Solved {
  const [before, after] = [start.kernel.state, end.kernel.state];
  const inputs = inputsBetween(start, end);
  const targets = inputs.filter(isChange).flatMap((input) => {
    const api = apiRequestOf(input);
    const isWrite = api !== undefined && ['', 'scale'].includes(api.subresource) && !api.request.query?.['dryRun'];
    return isWrite ? [`${api.resource}/${api.namespace || 'default'}/${api.name}`] : [];
  });
  const touched = [...new Set(targets)].map((target) => ({
    resource: target.slice(0, target.indexOf('/')),
    before: objectNamed(before, target),
    after: objectNamed(after, target),
  }));
  const files = inputs.flatMap((input) =>
    'path' in input && input.host === 'laptop' ? ['to' in input ? input.to : input.path] : [],
  );
  return { before, after, touched: touched.filter((each) => each.before ?? each.after), files: [...new Set(files)] };
}
