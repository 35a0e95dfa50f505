import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { PictureControl } from '../../controls/control.ts';
import { deletionOf, replicasOf } from '../../controls/objects.ts';
import { copySwitchesOf, switchOf } from '../../controls/switches.ts';
import type { Mechanism } from '../../mechanism/mechanism.ts';
import { keyOf, storedPods } from '../../subject/pods.ts';
import type { Subject } from '../../subject/subject.ts';
import { ownerOf, workloadsNamed } from '../../subject/workloads.ts';
import type { SchedulerCloseUp } from './data.ts';
import { SchedulerNarrator } from './narrator.ts';
import { namedPods, podInFocus } from './pods.ts';
import { mostColumns, rowsOf } from './rows.ts';
import { schedulerCloseUp } from './scheduler.ts';
import { schedulerWords } from './words.ts';

const lastTops = memoizeLast<readonly Pod[]>();

export const schedulerMechanism: Mechanism<SchedulerCloseUp> = {
  pictureOf,
  narrate: (subject, change) => new SchedulerNarrator(subject, change, schedulerWords[subject.language]),
  controlsOf,
};

function pictureOf(subject: Subject): SchedulerCloseUp {
  const { world, language } = subject;
  return schedulerCloseUp(world.kernel.state, { among: namedPods(subject) }, language);
}

/** Blocks are lower than a finger, so only the workload's top pod on each node can be deleted. */
function controlsOf(subject: Subject, picture: SchedulerCloseUp): PictureControl[] {
  const { world, language, entries } = subject;
  const { state } = world.kernel;
  const pod = podInFocus(state, namedPods(subject));
  const workload = workloadsNamed(world, entries)[0] ?? (pod && ownerOf(world, pod));
  const nodes = rowsOf(picture, mostColumns).flatMap(({ node }) => node ?? []);
  const tops = nodes.flatMap(
    ({ blocks, weightless }) =>
      (blocks.findLast(({ isOwn, isLeaving }) => isOwn && !isLeaving) ?? weightless.items.at(-1))?.id ?? [],
  );
  const pods = lastTops([storedPods(state), ...tops], () =>
    storedPods(state).filter((each) => tops.includes(`pod/${keyOf(each)}`)),
  );
  return [
    ...(workload ? replicasOf(workload, language) : []),
    ...nodes.flatMap(({ name }) => switchOf(state, name, language)),
    ...pods.flatMap((each) => deletionOf(each, language)),
    ...copySwitchesOf(state, 'kube-scheduler', language),
  ];
}
