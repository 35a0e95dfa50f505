/**
 * Decides by kind whether an object is ready, with the messages of kstatus; `helm --wait` uses it.
 * @source fluxcd/cli-utils pkg/kstatus/status, helm internal/statusreaders, pkg/kube/statuswait.go
 */

import { type WaitDecision, waitFor } from '../../../../../sim/k8s/kubectl/read/waiting.ts';
import { at, has, integer, objects, text } from '../../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { parseTime } from '../../../../../sim/lib/time/time.ts';
import { perform } from '../../../gateway/perform.ts';
import { HelmError } from '../errors.ts';
import type { Cluster, ReleaseObject } from './cluster.ts';

export interface Readiness {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}

/** What to wait for: hooks must complete; jobs of a release only with `--wait-for-jobs`. */
export type WaitScope = 'hooks' | 'jobs' | 'objects';

const current = (message: string): Readiness => ({ status: 'Current', message });
const waiting = (message: string): Readiness => ({ status: 'InProgress', message });
const failed = (message: string): Readiness => ({ status: 'Failed', message });

export function readinessOf(object: JsonObject | undefined, scope: WaitScope, nowMs: number): Readiness {
  if (object === undefined) return { status: 'NotFound', message: 'Resource not found' };
  if (has(object, 'metadata', 'deletionTimestamp'))
    return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  const [wanted, observed] = [
    integer(object, 'metadata', 'generation'),
    integer(object, 'status', 'observedGeneration'),
  ];
  const kind = text(object, 'kind');
  if (has(object, 'status', 'observedGeneration') && wanted !== observed)
    return waiting(`${kind} generation is ${wanted}, but latest observed generation is ${observed}`);
  const group = text(object, 'apiVersion').replace(/\/?[^/]*$/, '');
  if (scope !== 'objects' && kind === 'Job') return finished(object);
  if (scope === 'hooks') return kind === 'Pod' ? podFinished(object) : current('Resource is current');
  return byKind[`${group}/${kind}`]?.(object, nowMs) ?? byConditions(object);
}

const condition = (object: JsonObject, type: string): JsonObject | undefined =>
  objects(object, 'status', 'conditions').find((each) => text(each, 'type') === type);
const isTrue = (object: JsonObject, type: string): boolean => text(condition(object, type), 'status') === 'True';

function byConditions(object: JsonObject): Readiness {
  if (isTrue(object, 'Reconciling')) return waiting(text(condition(object, 'Reconciling'), 'message'));
  if (isTrue(object, 'Stalled')) return failed(text(condition(object, 'Stalled'), 'message'));
  const ready = condition(object, 'Ready');
  if (ready !== undefined && text(ready, 'status') !== 'True') return waiting(text(ready, 'message'));
  return current('Resource is current');
}

function finished(object: JsonObject): Readiness {
  const completions = has(object, 'spec', 'completions') ? integer(object, 'spec', 'completions') : 1;
  if (isTrue(object, 'Complete'))
    return current(`Job Completed. succeeded: ${integer(object, 'status', 'succeeded')}/${completions}`);
  if (isTrue(object, 'Failed'))
    return failed(`Job Failed. failed: ${integer(object, 'status', 'failed')}/${completions}`);
  return waiting('Job in progress');
}

function podFinished(object: JsonObject): Readiness {
  const name = text(object, 'metadata', 'name');
  const phase = text(object, 'status', 'phase');
  if (phase === 'Succeeded') return current(`pod ${name} succeeded`);
  return phase === 'Failed' ? failed(`pod ${name} failed`) : waiting('Pod in progress');
}

/** Message for the first count that is too low: `Replicas: 1/3`. */
function tooFew(counts: readonly (readonly [what: string, is: number, shall: number])[]): Readiness | undefined {
  const found = counts.find(([, is, desired]) => is < desired);
  return found === undefined ? undefined : waiting(`${found[0]}: ${found[1]}/${found[2]}`);
}

const wantedReplicas = (object: JsonObject): number =>
  has(object, 'spec', 'replicas') ? integer(object, 'spec', 'replicas') : 1;

const byKind: Readonly<Record<string, (object: JsonObject, nowMs: number) => Readiness>> = {
  'apps/Deployment': (object) => {
    const count = (name: string) => integer(object, 'status', name);
    const desired = wantedReplicas(object);
    if (text(condition(object, 'Progressing'), 'reason') === 'ProgressDeadlineExceeded')
      return failed('Progress deadline exceeded');
    const few = tooFew([
      ['Replicas', count('replicas'), desired],
      ['Updated', count('updatedReplicas'), desired],
    ]);
    if (few !== undefined) return few;
    if (count('replicas') > desired) return waiting(`Pending termination: ${count('replicas') - desired}`);
    const notReady = tooFew([
      ['Available', count('availableReplicas'), count('updatedReplicas')],
      ['Ready', count('readyReplicas'), desired],
    ]);
    if (notReady !== undefined) return notReady;
    if (text(condition(object, 'Progressing'), 'reason') !== 'NewReplicaSetAvailable')
      return waiting('ReplicaSet not Available');
    return isTrue(object, 'Available')
      ? current(`Deployment is available. Replicas: ${count('replicas')}`)
      : waiting('Deployment not Available');
  },
  'apps/StatefulSet': (object) => {
    const count = (name: string) => integer(object, 'status', name);
    const desired = wantedReplicas(object);
    if (text(object, 'spec', 'updateStrategy', 'type') === 'OnDelete')
      return current('StatefulSet is using the ondelete update strategy');
    const few = tooFew([
      ['Replicas', count('replicas'), desired],
      ['Ready', count('readyReplicas'), desired],
    ]);
    if (few !== undefined) return few;
    if (count('replicas') > desired) return waiting(`Pending termination: ${count('replicas') - desired}`);
    const partition = integer(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition');
    if (has(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition')) {
      const updated = tooFew([['updated', count('updatedReplicas'), desired - partition]]);
      return updated ?? current(`Partition rollout complete. updated: ${count('updatedReplicas')}`);
    }
    const outdated = tooFew([['current', count('currentReplicas'), desired]]);
    if (outdated !== undefined) return outdated;
    return text(object, 'status', 'currentRevision') === text(object, 'status', 'updateRevision')
      ? current(`All replicas scheduled as expected. Replicas: ${count('replicas')}`)
      : waiting('Waiting for updated revision to match current');
  },
  'apps/DaemonSet': (object) => {
    const count = (name: string) => integer(object, 'status', name);
    const desired = count('desiredNumberScheduled');
    if (!has(object, 'status', 'observedGeneration')) return waiting('DaemonSet status.observedGeneration not found');
    const few = tooFew([
      ['Current', count('currentNumberScheduled'), desired],
      ['Updated', count('updatedNumberScheduled'), desired],
      ['Available', count('numberAvailable'), desired],
      ['Ready', count('numberReady'), desired],
    ]);
    return few ?? current(`All replicas scheduled as expected. Replicas: ${desired}`);
  },
  'apps/ReplicaSet': (object) => {
    const count = (name: string) => integer(object, 'status', name);
    const desired = wantedReplicas(object);
    const few = tooFew([
      ['Labelled', count('fullyLabeledReplicas'), desired],
      ['Available', count('availableReplicas'), desired],
      ['Ready', count('readyReplicas'), desired],
    ]);
    return few ?? current(`ReplicaSet is available. Replicas: ${count('replicas')}`);
  },
  '/Pod': (object, nowMs) => {
    const phase = text(object, 'status', 'phase');
    if (phase === 'Succeeded') return current('Pod has completed successfully');
    if (phase === 'Failed') return current('Pod has completed, but not successfully');
    if (isTrue(object, 'Ready')) return current('Pod is Ready');
    const looping = objects(object, 'status', 'containerStatuses')
      .filter((each) => text(each, 'state', 'waiting', 'reason') === 'CrashLoopBackOff')
      .map((each) => text(each, 'name'));
    if (looping.length > 0) return failed(`Containers in CrashLoop state: ${looping.join(',')}`);
    if (phase === 'Running') return waiting('Pod is running but is not Ready');
    if (text(condition(object, 'PodScheduled'), 'reason') !== 'Unschedulable')
      return waiting('Pod is in the Pending phase');
    const ageMs = nowMs - (parseTime(text(object, 'metadata', 'creationTimestamp')) ?? Number.NaN);
    return ageMs < 15_000 ? waiting('Pod has not been scheduled') : failed('Pod could not be scheduled');
  },
  'batch/Job': (object) => {
    const { status, message } = finished(object);
    if (status !== 'InProgress') return { status, message };
    if (!has(object, 'status', 'startTime')) return waiting('Job not started');
    const count = (name: string) => integer(object, 'status', name);
    return current(
      `Job in progress. success:${count('succeeded')}, active: ${count('active')}, failed: ${count('failed')}`,
    );
  },
  '/PersistentVolumeClaim': (object) => {
    const phase = text(object, 'status', 'phase') || 'unknown';
    return phase === 'Bound' ? current('PVC is Bound') : waiting(`PVC is not Bound. phase: ${phase}`);
  },
  'apiextensions.k8s.io/CustomResourceDefinition': (object) => {
    const names = condition(object, 'NamesAccepted');
    if (text(names, 'status') === 'False') return failed(text(names, 'message'));
    return isTrue(object, 'Established') ? current('CRD is established') : waiting('Install in progress');
  },
};

/**
 * Waits until every object is ready, has failed, or, with `gone`, is deleted.
 * @throws HelmError with the state of each object that is not ready
 */
export async function waitUntil(
  cluster: Cluster,
  items: readonly ReleaseObject[],
  timeoutMs: number,
  wanted: WaitScope | 'gone',
): Promise<void> {
  const { connection } = cluster.session;
  const deadlineMs = connection.now() + (timeoutMs || 30_000);
  const stateOf = (object: JsonObject | undefined): Readiness =>
    readinessOf(object, wanted === 'gone' ? 'objects' : wanted, connection.now());
  const isSettled = ({ status }: Readiness): boolean =>
    wanted === 'gone' ? status === 'NotFound' : status === 'Current' || status === 'Failed';
  const check = (object: JsonObject | undefined): WaitDecision =>
    isSettled(stateOf(object)) ? 'done' : 'keep waiting';
  const watched = items.filter(({ object }) => wanted === 'gone' || at(object, 'spec', 'paused') !== true);
  let states: Readiness[] = [];
  do {
    const seen: (JsonObject | undefined | 'timeout')[] = [];
    for (const { resource, namespace, name } of watched)
      seen.push(await perform(waitFor(cluster.session, { resource, namespace, name, deadlineMs }, check)));
    // While waiting for one object, another may have changed again. A finished hook stays finished, even if its TTL deletes it.
    states = [];
    for (const [i, item] of watched.entries()) {
      const last = seen[i];
      states.push(stateOf(wanted === 'hooks' && last !== 'timeout' ? last : await cluster.find(item)));
    }
  } while (
    !states.every(isSettled) &&
    connection.now() < deadlineMs &&
    cluster.session.context.signal?.aborted !== true
  );
  if (cluster.session.context.signal?.aborted === true) throw new HelmError('context canceled');
  const problems = watched.flatMap(({ resource, namespace, name }, i) => {
    const { status, message } = states[i] ?? waiting('');
    if (status === (wanted === 'gone' ? 'NotFound' : 'Current')) return [];
    const verdict = wanted === 'gone' ? 'still exists' : 'not ready';
    return [`resource ${resource.kind}/${namespace}/${name} ${verdict}. status: ${status}, message: ${message}`];
  });
  if (!states.every(isSettled)) problems.push('context deadline exceeded');
  if (problems.length > 0) throw new HelmError(problems.join('\n'));
}
