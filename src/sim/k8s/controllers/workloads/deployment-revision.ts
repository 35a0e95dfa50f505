/**
 * Revisions of a Deployment: finds or creates the ReplicaSet of the current template, numbers it, and rolls back to an old one.
 * Models pkg/controller/deployment (sync.go getNewReplicaSet, rollback.go) and its util.
 */

import { DESIRED, HISTORY, MAX, REVISION } from '../../api/deployment-annotations.ts';
import { deepEqual } from '../../api/equal.ts';
import { templateHash } from '../../api/hash.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet, StringMap } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import type { EventSpec, ReconcileResult, View, Write, WriteFailure } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { byAge, newReplicas, sizeAnnotations } from './deployment-rollout.ts';
import { hasProgressDeadline, type Rollout, statusWith, withCondition } from './deployment-status.ts';
import { controllerOf, ownerReference } from './pods.ts';

const HASH = 'pod-template-hash';
const ROLLBACK_TO = 'deprecated.deployment.rollback.to';
const MAX_HISTORY_CHARACTERS = 2_000;
const MAX_NAME = 253;
const NOT_INHERITED: ReadonlySet<string> = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  HISTORY,
  DESIRED,
  MAX,
  ROLLBACK_TO,
]);

/** Compares pod templates without the pod-template-hash label, which the controller adds. */
export function sameTemplate(a: PodTemplateSpec, b: PodTemplateSpec): boolean {
  return deepEqual(withoutHash(a), withoutHash(b));
}

function withoutHash(template: PodTemplateSpec): PodTemplateSpec {
  const labels = { ...template.metadata?.labels };
  delete labels[HASH];
  return { ...template, metadata: { ...template.metadata, creationTimestamp: undefined, labels } };
}

/** Revisions have 64 bits. */
function revisionOf({ metadata }: ReplicaSet): bigint {
  const text = metadata.annotations?.[REVISION] ?? '';
  return /^[+-]?\d{1,19}$/.test(text) ? BigInt(text) : 0n;
}

function nextRevision(old: readonly ReplicaSet[]): bigint {
  return old.map(revisionOf).reduce((most, revision) => (revision > most ? revision : most), 0n) + 1n;
}

export function byRevision(a: ReplicaSet, b: ReplicaSet): number {
  return Number(revisionOf(a) - revisionOf(b)) || byAge(a, b);
}

/** Updates the annotations so that the new ReplicaSet has the highest revision and the Deployment shows it. */
export function syncRevision(rollout: Rollout, nowMs: number): Write[] {
  const { deployment, newSet, old } = rollout;
  if (newSet === undefined) return [];
  const annotations = newAnnotations(deployment, newSet, nextRevision(old));
  const minReadySeconds = deployment.spec.minReadySeconds ?? 0;
  if (
    !deepEqual(annotations, newSet.metadata.annotations ?? {}) ||
    (newSet.spec.minReadySeconds ?? 0) !== minReadySeconds
  ) {
    const body = {
      ...newSet,
      metadata: { ...newSet.metadata, annotations },
      spec: { ...newSet.spec, minReadySeconds },
    };
    return [{ request: { method: 'PUT', path: objectPath('replicasets', newSet), body } }];
  }
  const revision = annotations[REVISION] ?? '';
  const known = deployment.status?.conditions?.some(({ type }) => type === 'Progressing') === true;
  const found = hasProgressDeadline(deployment) && !known;
  if (deployment.metadata.annotations?.[REVISION] === revision && !found) return [];
  let conditions = deployment.status?.conditions ?? [];
  if (found) {
    const message = `Found new replica set "${newSet.metadata.name}"`;
    const newCondition = { type: 'Progressing', status: 'True', reason: 'FoundNewReplicaSet', message } as const;
    conditions = withCondition(conditions, newCondition, nowMs);
  }
  return [statusWith(deployment, { ...deployment.status, conditions }, revision)];
}

function newAnnotations(deployment: Deployment, set: ReplicaSet, wanted: bigint): StringMap {
  const annotations: Record<string, string> = { ...set.metadata.annotations, ...inherited(deployment) };
  const before = annotations[REVISION];
  if (revisionOf(set) >= wanted) return annotations;
  annotations[REVISION] = String(wanted);
  if (before !== undefined) {
    // On a rollback the ReplicaSet keeps its earlier revision numbers as history.
    const history = (annotations[HISTORY] ?? '').split(',').filter((part) => part !== '');
    history.push(before);
    while (history.join(',').length > MAX_HISTORY_CHARACTERS) history.shift();
    annotations[HISTORY] = history.join(',');
  }
  return annotations;
}

/** Annotations a ReplicaSet copies from its Deployment. */
function inherited(deployment: Deployment): Record<string, string> {
  const entries = Object.entries(deployment.metadata.annotations ?? {});
  return Object.fromEntries(entries.filter(([name]) => !NOT_INHERITED.has(name)));
}

/** The ReplicaSet of the current template. */
export function newSetOf({ deployment, old, sets }: Pick<Rollout, 'deployment' | 'old' | 'sets'>) {
  const { metadata, spec, status } = deployment;
  const hash = templateHash(spec.template, status?.collisionCount);
  const name = `${metadata.name.slice(0, MAX_NAME - 1 - hash.length)}-${hash}`;
  const labels = { ...spec.template.metadata?.labels, [HASH]: hash };
  const replicas = newReplicas(deployment, sets, 0);
  const revision = String(nextRevision(old));
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name,
      namespace: metadata.namespace,
      labels,
      annotations: { ...inherited(deployment), ...sizeAnnotations(deployment), [REVISION]: revision },
      ownerReferences: [ownerReference(deployment)],
    },
    spec: {
      replicas,
      ...(spec.minReadySeconds === undefined ? {} : { minReadySeconds: spec.minReadySeconds }),
      selector: { ...spec.selector, matchLabels: { ...spec.selector.matchLabels, [HASH]: hash } },
      template: { ...spec.template, metadata: { ...spec.template.metadata, labels } },
    },
  };
}

/** Creates the ReplicaSet of the current template. After a failed attempt it first reports the reason, or avoids a name collision. */
export function createNewSet(rollout: Rollout, view: View): ReconcileResult {
  const { deployment } = rollout;
  const { metadata, status } = deployment;
  const body = newSetOf(rollout);
  const { name, annotations } = body.metadata;
  const { replicas } = body.spec;
  const path = collectionPath('replicasets', metadata.namespace);
  const failure = view.failure?.method === 'POST' && view.failure.path === path ? view.failure : undefined;
  if (failure?.reason === 'AlreadyExists') {
    const other = view.get('replicasets', `${metadata.namespace}/${name}`);
    // The name is also taken if someone has edited the template of our own ReplicaSet.
    const isWanted = (set: ReplicaSet) =>
      controllerOf(set)?.uid === metadata.uid && sameTemplate(set.spec.template, deployment.spec.template);
    if (other !== undefined && !isWanted(other)) {
      const collisionCount = (status?.collisionCount ?? 0) + 1;
      return { writes: [statusWith(deployment, { ...status, collisionCount })] };
    }
  }
  const about = referenceTo(deployment);
  const message = `Scaled up replica set ${name} from 0 to ${replicas}`;
  const failed = `Failed to create new replica set "${name}": {error}`;
  const creation: Write = {
    request: { method: 'POST', path, body },
    ...(replicas > 0 ? { event: { about, type: 'Normal', reason: 'ScalingReplicaSet', message } } : {}),
    ...(failure?.reason === 'AlreadyExists'
      ? {}
      : { failureEvent: { about, type: 'Warning', reason: 'ReplicaSetCreateError', message: failed } }),
  };
  const writes: Write[] = [];
  const complaint = failure === undefined ? undefined : reportCreateError(deployment, name, failure, view.nowMs);
  if (complaint !== undefined) writes.push(complaint);
  writes.push(creation);
  // Reporting the failure changes the status, so the next reconcile writes the rest.
  if (complaint === undefined) {
    const newCondition = {
      type: 'Progressing',
      status: 'True',
      reason: 'NewReplicaSetCreated',
      message: `Created new replica set "${name}"`,
    } as const;
    const before = status?.conditions ?? [];
    const conditions = hasProgressDeadline(deployment) ? withCondition(before, newCondition, view.nowMs) : before;
    writes.push(statusWith(deployment, { ...status, conditions }, annotations[REVISION]));
  }
  return { writes };
}

function reportCreateError(
  deployment: Deployment,
  name: string,
  failure: WriteFailure,
  nowMs: number,
): Write | undefined {
  if (!hasProgressDeadline(deployment) || failure.reason === 'AlreadyExists') return undefined;
  const message = `Failed to create new replica set "${name}": ${failure.message}`;
  const before = deployment.status?.conditions ?? [];
  const newCondition = { type: 'Progressing', status: 'False', reason: 'ReplicaSetCreateError', message } as const;
  const conditions = withCondition(before, newCondition, nowMs);
  return conditions === before ? undefined : statusWith(deployment, { ...deployment.status, conditions });
}

/** Handles the deprecated rollback annotation (kubectl now rolls back by itself); undefined = not set. */
export function rollback({ deployment, sets }: Rollout): ReconcileResult | undefined {
  const asked = deployment.metadata.annotations?.[ROLLBACK_TO];
  if (asked === undefined || !/^\d+$/.test(asked)) return undefined;
  const revisions = sets.map(revisionOf).sort((a, b) => Number(b - a));
  const wanted = BigInt(asked) || (revisions[1] ?? 0n);
  const set = wanted === 0n ? undefined : sets.find((known) => revisionOf(known) === wanted);
  const annotations: Record<string, string> = { ...deployment.metadata.annotations };
  delete annotations[ROLLBACK_TO];
  const answer = (type: EventSpec['type'], reason: string, message: string, changed: Deployment): ReconcileResult => ({
    writes: [
      {
        request: { method: 'PUT', path: objectPath('deployments', deployment), body: changed },
        event: { about: referenceTo(deployment), type, reason, message },
      },
    ],
  });
  const cleared = { ...deployment, metadata: { ...deployment.metadata, annotations } };
  if (set === undefined) {
    const message = wanted === 0n ? 'Unable to find last revision.' : 'Unable to find the revision to rollback to.';
    return answer('Warning', 'DeploymentRollbackRevisionNotFound', message, cleared);
  }
  if (sameTemplate(deployment.spec.template, set.spec.template)) {
    const message = `The rollback revision contains the same template as current deployment "${deployment.metadata.name}"`;
    return answer('Warning', 'DeploymentRollbackTemplateUnchanged', message, cleared);
  }
  const kept = Object.entries(annotations).filter(([name]) => NOT_INHERITED.has(name));
  const back = Object.entries(set.metadata.annotations ?? {}).filter(([name]) => !NOT_INHERITED.has(name));
  const template = withoutHash(set.spec.template);
  const message = `Rolled back deployment "${deployment.metadata.name}" to revision ${wanted}`;
  return answer('Normal', 'DeploymentRollback', message, {
    ...deployment,
    metadata: { ...deployment.metadata, annotations: Object.fromEntries([...kept, ...back]) },
    spec: { ...deployment.spec, template },
  });
}
