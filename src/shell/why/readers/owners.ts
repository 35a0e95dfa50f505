/** Finds the inputs on an object, on its owners and on what a pod reads, and the events about it. */

import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../sim/diagnosis/finding.ts';
import type { CustomResourceDefinition } from '../../../sim/k8s/api/kinds/cluster/customresourcedefinitions.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import type { KubeEvent, KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { isKubeletConfigFile, lastChangeToFile, lastChangeToObject } from '../changes/past-inputs.ts';
import { type Finding, type Investigation, machineOfNode } from '../core/finding.ts';

/** The last change to the object or its owners. */
export function lastChangeToOwner(context: Investigation, object: KubeObject): Finding | undefined {
  const { namespace = '', name, ownerReferences = [] } = object.metadata;
  // A Node owns its static pods, but they take nothing from it.
  const owner = ownerReferences.find(({ controller, kind }) => controller === true && kind !== 'Node');
  const above = owner && objectNamed(context.state, `${owner.kind}/${namespace}/${owner.name}`);
  const input =
    above === undefined
      ? owner && lastChangeToObject(context, { resource: pluralOf(context, owner.kind), namespace, name: owner.name })
      : lastChangeToOwner(context, above);
  return input ?? lastChangeToObject(context, { resource: pluralOf(context, object.kind ?? ''), namespace, name });
}

/** The Deployment of a pod, the CronJob of a Job's pod, …; the object itself if nobody owns it. */
export function topOwnerOf(context: Investigation, object: KubeObject): KubeObject {
  const { namespace = '', ownerReferences = [] } = object.metadata;
  const owner = ownerReferences.find(({ controller, kind }) => controller === true && kind !== 'Node');
  const above = owner && objectNamed(context.state, `${owner.kind}/${namespace}/${owner.name}`);
  return above === undefined ? object : topOwnerOf(context, above);
}

/** `EtcdCluster` → `etcdclusters`, for custom kinds as well. */
function pluralOf({ state }: Investigation, kind: string): string {
  const known = findKind(kind)?.plural;
  if (known !== undefined) return known;
  const definitions = objectsOf(state, 'customresourcedefinitions') as CustomResourceDefinition[];
  return definitions.find(({ spec }) => spec.names.kind === kind)?.spec.names.plural ?? '';
}

/** The message of the newest event about an object. */
export function lastEvent(
  { state }: Investigation,
  { kind = 'Pod', metadata }: KubeObject,
  matches = (_event: KubeEvent) => true,
): string {
  const events = objectsOf(state, 'events', metadata.namespace) as (KubeEvent & KubeObject)[];
  // An object may have the name of a deleted one. Events about a Node or a static pod have a uid of the kubelet's own.
  const hasOwnUid = kind !== 'Node' && metadata.annotations?.['kubernetes.io/config.mirror'] === undefined;
  const isAbout = ({ involvedObject: { name, kind: of, uid = metadata.uid } }: KubeEvent) =>
    name === metadata.name && of === kind && (!hasOwnUid || uid === metadata.uid);
  const about = events.filter((event) => isAbout(event) && matches(event));
  return about.at(-1)?.message ?? '';
}

/** The last change to something the pod depends on: its owner, its ConfigMaps and Secrets, its machine. */
export function lastChangeToDependencies(context: Investigation, pod: Pod): Finding | undefined {
  const isStatic = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const affectsPod = (path: string) => isKubeletFile(path) || (isStatic && path.startsWith('/etc/kubernetes/'));
  const isKubeletFile = (path: string) =>
    isKubeletConfigFile(path) || /^\/etc\/(cni|containerd)|\/resolv\.conf$/.test(path);
  return latest(
    lastChangeToOwner(context, pod),
    ...lastChangesToPodData(context, pod),
    lastChangeToFile(context, machineOfNode(context, pod.spec.nodeName), affectsPod),
  );
}

/** The last changes to the ConfigMaps and Secrets that a pod mounts or takes variables from. */
export function lastChangesToPodData(
  context: Investigation,
  { metadata, spec }: Pod,
): readonly (Finding | undefined)[] {
  const { namespace = '' } = metadata;
  const changeTo = (configMap: string | undefined, secret: string | undefined) => {
    const [resource, name] = configMap === undefined ? ['secrets', secret] : ['configmaps', configMap];
    return name === undefined ? [] : [lastChangeToObject(context, { resource, namespace, name })];
  };
  return [
    ...(spec.volumes ?? []).flatMap(({ configMap, secret }) => changeTo(configMap?.name, secret?.secretName)),
    ...[...(spec.initContainers ?? []), ...spec.containers].flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom }) => changeTo(valueFrom?.configMapKeyRef?.name, valueFrom?.secretKeyRef?.name)),
      ...envFrom.flatMap(({ configMapRef, secretRef }) => changeTo(configMapRef?.name, secretRef?.name)),
    ]),
  ];
}

/** The newest Warning event about a pod since it has a node. */
export function lastWarning(context: Investigation, pod: Pod, matches = (_message: string) => true): string {
  return lastEvent(
    context,
    pod,
    ({ type, reason, message = '' }) => type === 'Warning' && reason !== 'FailedScheduling' && matches(message),
  );
}
