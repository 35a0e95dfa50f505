/**
 * Mutating admission plugins: they may change objects.
 * @source plugin/pkg/admission
 */

import { record, text } from '../../../lib/fields.ts';
import { DEFAULT_STORAGE_CLASS_ANNOTATIONS, newestDefault } from '../../api/default-class.ts';
import { notFound } from '../../api/status.ts';
import type { Container, KubeObject, Node, Pod, Status, Toleration } from '../../api/types.ts';
import { requestLater } from '../own-request.ts';
import { isDryRun } from '../request.ts';
import { cached, cachedIn } from '../watch/watch-cache.ts';
import { type Admission, type AdmissionResult, forbid, isNewPod, type MutatingPlugin } from './admission-plugin.ts';
import { limitDefaults } from './limit-ranger.ts';
import { mutatingPolicies } from './mutating-policies.ts';
import { nodeRestriction } from './nodes/node-restriction.ts';
import { runtimeClassDefaults } from './runtime-class.ts';
import { serviceAccountDefaults } from './service-account-admission.ts';

/** By plugin name; flags decide which run and in which order. */
export const mutatingPlugins: ReadonlyMap<string, MutatingPlugin> = new Map<string, MutatingPlugin>([
  ['NamespaceAutoProvision', provideNamespace],
  ['NamespaceLifecycle', namespaceLifecycle],
  ['LimitRanger', limitDefaults],
  ['ServiceAccount', serviceAccountDefaults],
  ['NodeRestriction', restrictNode],
  ['TaintNodesByCondition', taintNewNode],
  ['AlwaysPullImages', alwaysPull],
  ['PodNodeSelector', namespaceNodeSelector],
  ['Priority', priority],
  ['DefaultTolerationSeconds', defaultTolerations],
  ['DefaultStorageClass', defaultStorageClass],
  ['StorageObjectInUseProtection', protectInUse],
  ['RuntimeClass', runtimeClassDefaults],
  ['DefaultIngressClass', defaultIngressClass],
  ['PodTopologyLabels', topologyLabels],
  ['MutatingAdmissionPolicy', mutatingPolicies],
]);

/** Creates the namespace of a new object. The request waits for it. */
function provideNamespace(admission: Admission, object: KubeObject): AdmissionResult {
  const { server, request, kind, operation, namespace: name } = admission;
  if (!kind.namespaced || operation !== 'CREATE' || isDryRun(request)) return object;
  if (cached(server.me, '/registry/namespaces', name) !== undefined) return object;
  requestLater(server, { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } });
  return { refused: notFound({ group: '', resource: 'namespaces' }, name), retries: 1 };
}

/** Refuses to create objects in a namespace that does not exist or is terminating. */
function namespaceLifecycle(admission: Admission, object: KubeObject): AdmissionResult {
  const { kind, operation, namespace } = admission;
  if (!kind.namespaced || operation === 'UPDATE') return object;
  const found = cached(admission.server.me, '/registry/namespaces', namespace);
  if (found === undefined) return { refused: notFound({ group: '', resource: 'namespaces' }, namespace), retries: 1 };
  return text(found, 'status', 'phase') === 'Terminating' ? { refused: terminating(admission) } : object;
}

function terminating(admission: Admission): Status {
  const { namespace } = admission;
  const status = forbid(
    admission,
    `unable to create new content in namespace ${namespace} because it is being terminated`,
  );
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  };
  return { ...status, details: { ...status.details, causes: [cause] } };
}

/** It changes nothing, but it sees the object as the kubelet has sent it. */
function restrictNode(admission: Admission, object: KubeObject): AdmissionResult {
  const refused = nodeRestriction(admission, object);
  return refused === undefined ? object : { refused };
}

/** Taints new nodes as not ready, so that no pods are scheduled before the kubelet reports Ready. */
function taintNewNode(admission: Admission, object: KubeObject): AdmissionResult {
  if (admission.kind.plural !== 'nodes' || admission.operation !== 'CREATE') return object;
  const taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' };
  const taints = (object as Node).spec?.taints ?? [];
  if (taints.some(({ key, effect }) => key === taint.key && effect === taint.effect)) return object;
  return { ...object, spec: { ...(object as Node).spec, taints: [...taints, taint] } };
}

/** An update without a new image stays as it is, because the pull policy of a container cannot change. */
function alwaysPull(admission: Admission, object: KubeObject): AdmissionResult {
  if (!isNewPod(admission) && !isPodUpdate(admission)) return object;
  const pod = object as Pod;
  const old = admission.old as Pod | undefined;
  if (old !== undefined && imagesOf(pod).every((image) => imagesOf(old).includes(image))) return object;
  const pulled = (containers: readonly Container[]) => containers.map((one) => ({ ...one, imagePullPolicy: 'Always' }));
  const { initContainers, containers } = pod.spec;
  const spec = {
    ...pod.spec,
    ...(initContainers && { initContainers: pulled(initContainers) }),
    containers: pulled(containers),
  };
  return { ...pod, spec } satisfies Pod;
}

function imagesOf({ spec }: Pod): (string | undefined)[] {
  return [...(spec.initContainers ?? []), ...spec.containers].map(({ image }) => image);
}

/** Adds the node selector of the namespace's annotation to each new pod. */
function namespaceNodeSelector(admission: Admission, object: KubeObject): AdmissionResult {
  const around = cached(admission.server.me, '/registry/namespaces', admission.namespace);
  const written = around?.metadata.annotations?.[NODE_SELECTOR] ?? '';
  if (!isNewPod(admission) || written === '') return object;
  const terms = written.split(',').map((term) => term.split('=').map((part) => part.trim()));
  const wrong = terms.find((term) => term.length !== 2);
  if (wrong !== undefined) return { refused: forbid(admission, `invalid selector: [${wrong.join(' ')}]`) };
  const own = record(object, 'spec', 'nodeSelector');
  if (terms.some(([key = '', value]) => (own[key] ?? value) !== value))
    return { refused: forbid(admission, 'pod node label selector conflicts with its namespace node label selector') };
  return { ...object, spec: { ...record(object, 'spec'), nodeSelector: { ...Object.fromEntries(terms), ...own } } };
}

const NODE_SELECTOR = 'scheduler.alpha.kubernetes.io/node-selector';

interface PriorityClass extends KubeObject {
  readonly value?: number;
  readonly globalDefault?: boolean;
  readonly preemptionPolicy?: string;
}

function priority(admission: Admission, object: KubeObject): AdmissionResult {
  if (isPodUpdate(admission)) return withOldPriority(object as Pod, admission.old as Pod);
  if (!isNewPod(admission)) return object;
  const { me } = admission.server;
  const pod = object as Pod;
  let name = pod.spec.priorityClassName ?? '';
  let found: PriorityClass | undefined;
  if (name === '') {
    for (const candidate of cachedIn(me, '/registry/priorityclasses', '') as readonly PriorityClass[]) {
      if (candidate.globalDefault === true && (found === undefined || (candidate.value ?? 0) < (found.value ?? 0)))
        found = candidate;
    }
    name = found?.metadata.name ?? '';
  } else {
    found = cached(me, '/registry/priorityclasses', name);
    if (found === undefined) return { refused: forbid(admission, `no PriorityClass with name ${name} was found`) };
  }
  const value = found?.value ?? 0;
  const given = pod.spec.priority;
  if (given !== undefined && given !== value) {
    const detail = `the integer value of priority (${given}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`;
    return { refused: forbid(admission, detail) };
  }
  const policy = found?.preemptionPolicy ?? 'PreemptLowerPriority';
  if (pod.spec.preemptionPolicy !== undefined && pod.spec.preemptionPolicy !== policy) {
    const detail = `the string value of PreemptionPolicy (${pod.spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${policy} from the given PriorityClass name`;
    return { refused: forbid(admission, detail) };
  }
  const spec = {
    ...pod.spec,
    priority: value,
    preemptionPolicy: policy,
    ...(name !== '' && { priorityClassName: name }),
  };
  return { ...pod, spec } satisfies Pod;
}

/** An update may leave out what the plugin filled in. */
function withOldPriority(pod: Pod, { spec: old }: Pod): Pod {
  const { priority = old.priority, preemptionPolicy = old.preemptionPolicy } = pod.spec;
  if (priority === pod.spec.priority && preemptionPolicy === pod.spec.preemptionPolicy) return pod;
  return { ...pod, spec: { ...pod.spec, priority, preemptionPolicy } };
}

function isPodUpdate({ kind, operation, subresource }: Admission): boolean {
  return kind.plural === 'pods' && operation === 'UPDATE' && subresource === '';
}

/** Pods tolerate a node that is not ready or unreachable for a while, unless they set these tolerations themselves. */
function defaultTolerations(admission: Admission, object: KubeObject): AdmissionResult {
  if (!isNewPod(admission) && !isPodUpdate(admission)) return object;
  const pod = object as Pod;
  let tolerations: readonly Toleration[] = pod.spec.tolerations ?? [];
  for (const [key, tolerationSeconds] of Object.entries(admission.server.me.options.tolerationSeconds)) {
    const tolerated = tolerations.some(
      (one) =>
        ((one.key ?? '') === key || (one.key ?? '') === '') &&
        ((one.effect ?? '') === 'NoExecute' || (one.effect ?? '') === ''),
    );
    if (!tolerated) {
      tolerations = [...tolerations, { key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }];
    }
  }
  if (tolerations === pod.spec.tolerations || tolerations.length === 0) return object;
  return tolerations.length === (pod.spec.tolerations?.length ?? 0)
    ? object
    : ({ ...pod, spec: { ...pod.spec, tolerations } } satisfies Pod);
}

function defaultStorageClass(admission: Admission, object: KubeObject): AdmissionResult {
  const { kind, operation, subresource } = admission;
  if (kind.plural !== 'persistentvolumeclaims' || operation !== 'CREATE' || subresource !== '') return object;
  const spec = object['spec'] as { readonly storageClassName?: string | null } | undefined;
  const old = object.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'];
  if (old !== undefined || (spec?.storageClassName !== undefined && spec.storageClassName !== null)) return object;
  const classes = cachedIn(admission.server.me, '/registry/storageclasses', '');
  const name = newestDefault(classes, DEFAULT_STORAGE_CLASS_ANNOTATIONS);
  return name === undefined ? object : { ...object, spec: { ...spec, storageClassName: name } };
}

function defaultIngressClass(admission: Admission, object: KubeObject): AdmissionResult {
  if (admission.kind.plural !== 'ingresses' || admission.operation !== 'CREATE') return object;
  const spec = object['spec'] as { readonly ingressClassName?: string } | undefined;
  if (spec?.ingressClassName !== undefined) return object;
  if (object.metadata.annotations?.['kubernetes.io/ingress.class'] !== undefined) return object;
  const classes = cachedIn(admission.server.me, '/registry/ingressclasses', '');
  const name = newestDefault(classes, ['ingressclass.kubernetes.io/is-default-class']);
  return name === undefined ? object : { ...object, spec: { ...spec, ingressClassName: name } };
}

/** Adds the finalizer that keeps volumes and claims from being deleted while in use. */
function protectInUse({ kind, operation }: Admission, object: KubeObject): AdmissionResult {
  if (operation !== 'CREATE') return object;
  const finalizer = PROTECTION[kind.plural];
  if (finalizer === undefined || object.metadata.finalizers?.includes(finalizer) === true) return object;
  return {
    ...object,
    metadata: { ...object.metadata, finalizers: [...(object.metadata.finalizers ?? []), finalizer] },
  };
}

const PROTECTION: Readonly<Record<string, string>> = {
  persistentvolumes: 'kubernetes.io/pv-protection',
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
};

/** Copies the node's zone and region labels to the pod when it is bound, or created with a `nodeName`. */
function topologyLabels(admission: Admission, object: KubeObject): AdmissionResult {
  if (!isNewPod(admission) && admission.subresource !== 'binding') return object;
  const node = cached(admission.server.me, '/registry/minions', (object as Pod).spec.nodeName ?? '');
  let { labels } = object.metadata;
  for (const key of ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region']) {
    const value = node?.metadata.labels?.[key];
    if (value !== undefined) labels = { ...labels, [key]: value };
  }
  return labels === object.metadata.labels ? object : { ...object, metadata: { ...object.metadata, labels } };
}
