/** The pods and claims that the controllers would create for the workloads in a file. */
import type { DaemonSet, Deployment, KubeObject, Node, Pod, StatefulSet } from '../k8s/api/types.ts';
import { daemonTolerations, pinnedTo, placementOn } from '../k8s/controllers/workloads/daemonset-placement.ts';
import { podFromTemplate } from '../k8s/controllers/workloads/pods.ts';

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
