/** When the user has last changed the cluster. Requests before that may say nothing about the present. */
import { type Input, isChange, type World } from '../../../../sim/cluster/world.ts';
import { text } from '../../../../sim/lib/fields.ts';
import type { Subject } from '../../subject/subject.ts';
import { shownUs } from './requests.ts';

/** For the target of a pod. A command in a container may change anything, but it is also how the user sends a request. */
type CountsExec = (pod: string) => boolean;

/** The beginning of the step counts as a change. It looks back only as far as requests are shown. */
export function lastChangeUs({ focus, world }: Subject, countsExec: CountsExec): number {
  return Math.max(changedAtUs(world, countsExec, world.now - shownUs), focus?.stepBeganAtUs ?? 0);
}

/** @returns some time before `earliestUs` if nothing was changed since then */
export function changedAtUs(world: World, countsExec: CountsExec, earliestUs: number, latestUs = world.now): number {
  const counts = (path: string) => {
    const [, namespace, name] = /([^/]+)\/pods\/([^/]+)\/exec\b/.exec(path) ?? [];
    return name === undefined || countsExec(`pod/${namespace}/${name}`);
  };
  const isOfCluster = (input: Input) =>
    input.type === 'request'
      ? counts(text(input.body, 'path'))
      : input.type !== 'feed' && text(input, 'host') !== 'laptop';
  const change = world.inputs.findLast(
    ({ at, input, refused }) =>
      at < earliestUs || (at <= latestUs && !refused && isChange(input) && isOfCluster(input)),
  );
  return change?.at ?? 0;
}
