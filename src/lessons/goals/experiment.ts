/** Checks a goal by doing something to a pod in a copy of the cluster, such as hanging its program, and watching what follows. */
import { createGateway } from '../../shell/laptop/gateway/gateway.ts';
import type { LoggedInput, World } from '../../sim/cluster/world.ts';
import type { Pod } from '../../sim/k8s/api/types.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { unseenCopyOf } from '../start/unseen.ts';
import { podsOwnedBy, viewOf } from './cluster-view.ts';
import { lack } from './lack.ts';
import { lastChange } from './last-change.ts';
import { nameOfTarget } from './names.ts';
import { unmetPattern } from './object-goals.ts';
import { unmetScript } from './request-goals.ts';

type Experiment = PredicateOf<'experiment'>;

interface Outcome {
  readonly change: LoggedInput | undefined;
  readonly pod: string | undefined;
  readonly lacking: Promise<Lack | undefined>;
}

const LIMIT_SECONDS = 600;

/** An experiment takes minutes of virtual time, so it runs again only after a change or for another pod. */
const outcomes = new WeakMap<Experiment, Outcome>();

/** @param world  it is only copied */
export async function unmetExperiment(world: World, experiment: Experiment): Promise<Lack | undefined> {
  const { on: target, script } = experiment;
  const cluster = viewOf(world);
  // During a rollout, the old pods do not have the learner's change.
  const unready = unmetPattern(cluster, { kind: 'like', target, pattern: {}, ready: true });
  const [pod] = podsOwnedBy(cluster, target);
  if (unready || !pod) return unready ?? lack((words) => words.notReady(nameOfTarget(target)));
  const [last, change] = [outcomes.get(experiment), lastChange(world)];
  if (last && last.change === change && last.pod === pod.metadata.uid) return last.lacking;
  const copy = unseenCopyOf(world);
  // The script tells what the learner's attempt does, which gives no answer away.
  const lacking = unmetScript(createGateway(copy), `${preamble(world, pod)}\n${script}`, undefined, LIMIT_SECONDS).then(
    (failed): Lack | undefined => failed && { detail: failed.found ?? failed.detail, repair: 'refused' },
  );
  outcomes.set(experiment, { change, pod: pod.metadata.uid, lacking });
  return lacking;
}

/** Sets `$POD`, and defines `hang` and `restarts_within SECONDS`. */
function preamble({ kernel }: World, { metadata: { name, namespace }, status }: Pod): string {
  const pauses = [...kernel.state.processes]
    .filter(([, { exitCode, log }]) => exitCode === undefined && log.startsWith(`/var/log/pods/${namespace}_${name}_`))
    .map(([id]) => `fault inject pause ${id};`);
  const restarts = status?.containerStatuses?.[0]?.restartCount ?? 0;
  const count = `jsonpath='{.status.containerStatuses[0].restartCount}'=${restarts + 1}`;
  return `POD=${name}
hang() { ${pauses.join(' ')} true; }
restarts_within() { kubectl -n ${namespace} wait pod $POD --for=${count} --timeout=$1s; }`;
}
