/** The objects that the controllers would create for a workload, computed with their own code. */

import { templateHash } from '../../k8s/api/hash.ts';
import type { CronJob, DaemonSet, Deployment, KubeObject, Node, Pod, StatefulSet } from '../../k8s/api/types.ts';
import { jobOf } from '../../k8s/controllers/jobs/cronjob.ts';
import { daemonTolerations, pinnedTo, placementOn } from '../../k8s/controllers/workloads/daemonset-placement.ts';
import { newSetOf } from '../../k8s/controllers/workloads/deployment-revision.ts';
import { podFromTemplate } from '../../k8s/controllers/workloads/pods.ts';
import { claimOf } from '../../k8s/controllers/workloads/statefulset-claims.ts';
import { podOf } from '../../k8s/controllers/workloads/statefulset-pods.ts';
import { wallMs } from '../../kernel/kernel.ts';
import type { KernelState } from '../../kernel/state.ts';
import { integer, withField } from '../../lib/fields.ts';
import type { JsonObject } from '../../lib/is-record.ts';
import { objectsOf } from './objects.ts';

type Template = Deployment['spec']['template'];

interface JobSpec {
  readonly parallelism?: number;
  readonly completions?: number;
  readonly template: Template;
}

/** A Deployment's pods belong to its ReplicaSet, by which the scheduler spreads them. */
export function withReplicaSet(object: KubeObject): KubeObject {
  return object.kind === 'Deployment' ? { ...object, kind: 'ReplicaSet' } : object;
}

/** @param objects  the rest of the cluster: a DaemonSet has a pod for each suitable node */
export function createdFor(object: KubeObject, objects: readonly KubeObject[]): readonly KubeObject[] {
  const { name } = object.metadata;
  const numbered = (template: Template, count: number, first = 1) =>
    Array.from({ length: count }, (_, i) => podFromTemplate(template, object, `${name}-${i + first}`) as Pod);
  switch (object.kind) {
    case 'ReplicaSet':
    case 'ReplicationController': {
      const { template, replicas } = (object as Deployment).spec;
      return numbered(template, replicas ?? 1);
    }
    case 'StatefulSet': {
      const set = object as StatefulSet;
      return numbered(set.spec.template, set.spec.replicas ?? 1, 0).flatMap((pod) => withClaims(set, pod));
    }
    case 'Job':
      return jobPods(object['spec'] as JobSpec, numbered);
    case 'CronJob':
      return jobPods(
        (object['spec'] as { readonly jobTemplate: { readonly spec: JobSpec } }).jobTemplate.spec,
        numbered,
      );
    case 'DaemonSet':
      return daemonPods(object as DaemonSet, objects);
    default:
      return [];
  }
}

function withClaims({ spec }: StatefulSet, pod: Pod): readonly KubeObject[] {
  const claims = (spec.volumeClaimTemplates ?? []).map((template) => ({
    ...template,
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: `${template.metadata.name}-${pod.metadata.name}`, namespace: pod.metadata.namespace },
  }));
  const volumes = claims.map(({ metadata: { name } }) => ({ name, persistentVolumeClaim: { claimName: name } }));
  return [...claims, { ...pod, spec: { ...pod.spec, volumes: [...(pod.spec.volumes ?? []), ...volumes] } }];
}

function jobPods(
  { parallelism = 1, completions = parallelism, template }: JobSpec,
  numbered: (template: Template, count: number) => readonly Pod[],
): readonly Pod[] {
  return numbered(template, Math.min(parallelism, completions));
}

function daemonPods(set: DaemonSet, objects: readonly KubeObject[]): readonly Pod[] {
  const nodes = objects.filter((object): object is Node => object.kind === 'Node');
  return nodes
    .filter((node) => placementOn(set, node).shouldRun)
    .map(({ metadata }) => {
      const pod = podFromTemplate(set.spec.template, set, `${set.metadata.name}-${metadata.name}`) as Pod;
      const affinity = pinnedTo(pod.spec.affinity ?? undefined, metadata.name);
      return { ...pod, spec: { ...pod.spec, affinity, tolerations: daemonTolerations(set) } };
    });
}

/** What the owner's controller creates, in groups: one ReplicaSet, one Job, or each pod with its claims. */
export function dependentsOf(
  state: KernelState,
  owner: JsonObject,
  maxPods: number,
): readonly (readonly JsonObject[])[] {
  const atMost = (object: JsonObject, field: string) =>
    integer(object, 'spec', field) > maxPods ? withField(object, ['spec', field], maxPods) : object;
  const few = atMost(atMost(owner, 'replicas'), 'parallelism') as KubeObject;
  switch (owner['kind']) {
    case 'Deployment':
      return [[newSetOf({ deployment: owner as Deployment, old: [], sets: [] })]];
    case 'CronJob':
      return [[jobOf(owner as CronJob, wallMs(state, 'laptop'))]];
    case 'StatefulSet': {
      const set = few as StatefulSet;
      const revision = `${set.metadata.name}-${templateHash(set.spec.template)}`;
      const start = set.spec.ordinals?.start ?? 0;
      return Array.from({ length: set.spec.replicas ?? 1 }, (_, i) => [
        ...(set.spec.volumeClaimTemplates ?? []).map((claim) => claimOf(set, claim, start + i)),
        { ...podOf(set, set.spec.template, revision, start + i) },
      ]);
    }
    default:
      return createdFor(few, objectsOf(state, 'nodes'))
        .slice(0, maxPods)
        .map((pod) => [withGeneratedName(pod, few)]);
  }
}

function withGeneratedName({ metadata: { name: _, ...metadata }, ...pod }: KubeObject, owner: KubeObject): JsonObject {
  return { ...pod, metadata: { ...metadata, generateName: `${owner.metadata.name}-` } };
}
