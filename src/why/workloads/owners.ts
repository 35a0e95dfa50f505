/** Finds the inputs on an object, on its owners and on what a pod reads, and the events about it. */

import { objectNamed, objectsOf } from '../../cluster/observe/objects.ts';
import type { CustomResourceDefinition } from '../../k8s/api/kinds/cluster/customresourcedefinitions.ts';
import { findKind } from '../../k8s/api/kinds.ts';
import type { KubeEvent, KubeObject, Pod } from '../../k8s/api/types.ts';
import { type Case, type Finding, machineOfNode } from '../finding.ts';
import { inputOnFile, inputOnObject, isOfKubeletConfig, latest } from '../past-inputs.ts';

/** The newest input on the object or its owners. */
export function inputOnOwner(the: Case, object: KubeObject): Finding | undefined {
  const { namespace = '', name, ownerReferences = [] } = object.metadata;
  const owner = ownerReferences.find(({ controller }) => controller === true);
  const above = owner && objectNamed(the.state, `${owner.kind}/${namespace}/${owner.name}`);
  const input =
    above === undefined
      ? owner && inputOnObject(the, { resource: pluralOf(the, owner.kind), namespace, name: owner.name })
      : inputOnOwner(the, above);
  return input ?? inputOnObject(the, { resource: pluralOf(the, object.kind ?? ''), namespace, name });
}

/** The Deployment of a pod, the CronJob of a Job's pod, …; the object itself if nobody owns it. */
export function topOwnerOf(the: Case, object: KubeObject): KubeObject {
  const { namespace = '', ownerReferences = [] } = object.metadata;
  const owner = ownerReferences.find(({ controller, kind }) => controller === true && kind !== 'Node');
  const above = owner && objectNamed(the.state, `${owner.kind}/${namespace}/${owner.name}`);
  return above === undefined ? object : topOwnerOf(the, above);
}

/** `EtcdCluster` → `etcdclusters`, for custom kinds as well. */
function pluralOf({ state }: Case, kind: string): string {
  const known = findKind(kind)?.plural;
  if (known !== undefined) return known;
  const definitions = objectsOf(state, 'customresourcedefinitions') as CustomResourceDefinition[];
  return definitions.find(({ spec }) => spec.names.kind === kind)?.spec.names.plural ?? '';
}

/** The message of the newest event about an object. */
export function lastEvent(
  { state }: Case,
  { kind = 'Pod', metadata }: KubeObject,
  isMeant = (_event: KubeEvent) => true,
): string {
  const events = objectsOf(state, 'events', metadata.namespace) as (KubeEvent & KubeObject)[];
  const about = events.filter(
    (event) => event.involvedObject.name === metadata.name && event.involvedObject.kind === kind && isMeant(event),
  );
  return about.at(-1)?.message ?? '';
}

/** The newest input on something the pod depends on: its owner, its ConfigMaps and Secrets, its machine. */
export function inputOnDependencies(the: Case, pod: Pod): Finding | undefined {
  const isStatic = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const isOfPod = (path: string) => isOfKubelet(path) || (isStatic && path.startsWith('/etc/kubernetes/'));
  const isOfKubelet = (path: string) =>
    isOfKubeletConfig(path) || /^\/etc\/(cni|containerd)|\/resolv\.conf$/.test(path);
  return latest(
    inputOnOwner(the, pod),
    ...inputsOnData(the, pod),
    inputOnFile(the, machineOfNode(the, pod.spec.nodeName), isOfPod),
  );
}

/** The inputs on the ConfigMaps and Secrets that a pod mounts or takes variables from. */
export function inputsOnData(the: Case, { metadata: { namespace = '' }, spec }: Pod): readonly (Finding | undefined)[] {
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const pairs = [
    ...(spec.volumes ?? []).map(({ configMap, secret }) => [configMap?.name, secret?.secretName]),
    ...containers.flatMap(({ env = [], envFrom = [] }) => [
      ...env.map(({ valueFrom }) => [valueFrom?.configMapKeyRef?.name, valueFrom?.secretKeyRef?.name]),
      ...envFrom.map(({ configMapRef, secretRef }) => [configMapRef?.name, secretRef?.name]),
    ]),
  ];
  const on = (resource: string, name: string | undefined) =>
    name === undefined ? undefined : inputOnObject(the, { resource, namespace, name });
  return pairs.flatMap(([configMap, secret]) => [on('configmaps', configMap), on('secrets', secret)]);
}
