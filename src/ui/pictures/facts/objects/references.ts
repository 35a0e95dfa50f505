import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import { claimNamesOf } from '../../../../sim/k8s/api/pods/pod-claims.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import { all, targetOf, textAt, valuesAt } from '../../subject/objects.ts';
import { storedPods } from '../../subject/pods.ts';
import { podsOfEntry, templateOf, workloadNamed } from '../../subject/workloads.ts';
import { claimsOfSet } from './set-claims.ts';

interface Reference {
  /** The field holds a name, or an object with `name` and perhaps `kind` and `namespace`. */
  readonly field: string;
  readonly kind: string;
  readonly namespace?: string;
  /** Whether a chain continues to the referenced object: `always`, or only if it `exists`, because the object is optional. */
  readonly leads?: 'always' | 'exists';
}

const longestChain = 4;
const deepestField = 4;
const mostPods = 24;

const toBackend: Reference = { field: 'webhooks.clientConfig.service', kind: 'service', leads: 'always' };

const references = new Map<string, readonly Reference[]>(
  Object.entries({
    APIService: [{ field: 'spec.service', kind: 'service', leads: 'always' }],
    Certificate: [
      { field: 'spec.issuerRef', kind: 'issuer', leads: 'always' },
      { field: 'spec.secretName', kind: 'secret' },
    ],
    ClusterIssuer: [{ field: 'spec.ca.secretName', kind: 'secret', namespace: 'cert-manager', leads: 'always' }],
    Gateway: [{ field: 'spec.gatewayClassName', kind: 'gatewayclass' }],
    HorizontalPodAutoscaler: [{ field: 'spec.scaleTargetRef', kind: 'deployment', leads: 'always' }],
    HTTPRoute: [
      { field: 'spec.rules.backendRefs', kind: 'service', leads: 'always' },
      { field: 'spec.parentRefs', kind: 'gateway' },
    ],
    Ingress: [
      { field: 'spec.rules.http.paths.backend.service', kind: 'service', leads: 'always' },
      { field: 'spec.defaultBackend.service', kind: 'service', leads: 'always' },
      { field: 'spec.tls.secretName', kind: 'secret' },
      { field: 'spec.ingressClassName', kind: 'ingressclass' },
    ],
    Issuer: [{ field: 'spec.ca.secretName', kind: 'secret', leads: 'always' }],
    MutatingWebhookConfiguration: [toBackend],
    PersistentVolume: [
      { field: 'spec.csi.driver', kind: 'csidriver', leads: 'exists' },
      { field: 'spec.storageClassName', kind: 'storageclass', leads: 'exists' },
    ],
    PersistentVolumeClaim: [
      { field: 'spec.volumeName', kind: 'persistentvolume', leads: 'always' },
      { field: 'spec.storageClassName', kind: 'storageclass', leads: 'always' },
    ],
    Pod: [
      { field: 'spec.volumes.persistentVolumeClaim.claimName', kind: 'persistentvolumeclaim' },
      { field: 'spec.volumes.configMap', kind: 'configmap' },
      { field: 'spec.volumes.projected.sources.configMap', kind: 'configmap' },
      { field: 'spec.volumes.secret.secretName', kind: 'secret' },
      { field: 'spec.volumes.projected.sources.secret', kind: 'secret' },
      ...['containers', 'initContainers'].flatMap((list) => [
        { field: `spec.${list}.envFrom.configMapRef`, kind: 'configmap' },
        { field: `spec.${list}.env.valueFrom.configMapKeyRef`, kind: 'configmap' },
        { field: `spec.${list}.envFrom.secretRef`, kind: 'secret' },
        { field: `spec.${list}.env.valueFrom.secretKeyRef`, kind: 'secret' },
      ]),
      { field: 'spec.imagePullSecrets', kind: 'secret' },
      { field: 'spec.serviceAccountName', kind: 'serviceaccount' },
      { field: 'spec.priorityClassName', kind: 'priorityclass' },
    ],
    ValidatingWebhookConfiguration: [toBackend],
    VolumeSnapshot: [
      { field: 'spec.volumeSnapshotClassName', kind: 'volumesnapshotclass' },
      { field: 'spec.source.persistentVolumeClaimName', kind: 'persistentvolumeclaim' },
    ],
  } satisfies Record<string, readonly Reference[]>),
);

function targetsOf(object: unknown, home: string, reference: Reference): string[] {
  return valuesAt(object, reference.field).flatMap((value) => {
    const name = typeof value === 'string' ? value : textAt(value, 'name');
    const kind = (textAt(value, 'kind') || reference.kind).toLowerCase();
    const isNamespaced = findKind(kind)?.namespaced ?? !/^cluster|class$/.test(kind);
    const namespace = isNamespaced ? textAt(value, 'namespace') || (reference.namespace ?? home) : 'default';
    return name === '' ? [] : `${kind}/${namespace}/${name}`;
  });
}

/** Custom kinds name their references alike: `secretName`, `configMapRef`, or an `issuerRef` with a `kind`. */
function usualReferences(value: unknown, field: string, depth = 0): Reference[] {
  if (depth > deepestField) return [];
  if (Array.isArray(value)) return usualReferences(value[0], field, depth + 1);
  return Object.entries(isRecord(value) ? value : {}).flatMap(([key, inner]): Reference[] => {
    const [, known] =
      /(secret|configMap|serviceAccount|service|storageClass|claim)(?:Name|(?:Key)?Refs?)$/i.exec(key) ?? [];
    const kind = known?.toLowerCase().replace('claim', 'persistentvolumeclaim') ?? /^(\w+?)Refs?$/.exec(key)?.[1];
    const path = `${field}.${key}`;
    return kind === undefined ? usualReferences(inner, path, depth + 1) : [{ field: path, kind, leads: 'exists' }];
  });
}

function referencesIn(kind: string, object: unknown): readonly Reference[] {
  return references.get(kind) ?? (findKind(kind) ? [] : usualReferences(valuesAt(object, 'spec')[0], 'spec'));
}

/** @param object  also a pod's template, with the kind `Pod` */
export function referencesOf(kind: string, object: unknown, namespace = 'default'): string[] {
  return [...new Set(referencesIn(kind, object).flatMap((reference) => targetsOf(object, namespace, reference)))];
}

const referencesOfPods = new WeakMap<Pod, readonly string[]>();
const indexes = new WeakMap<readonly Pod[], ReadonlyMap<string, readonly Pod[]>>();

export function referencesOfPod(pod: Pod): readonly string[] {
  const { namespace } = pod.metadata;
  const found = referencesOfPods.get(pod) ?? [
    ...new Set([...referencesOf('Pod', pod, namespace), ...claimNamesOf(pod).map((name) => claimAt(namespace, name))]),
  ];
  referencesOfPods.set(pod, found);
  return found;
}

export function claimAt(namespace: string | undefined, name: string): string {
  return `persistentvolumeclaim/${namespace}/${name}`;
}

/** The pods that refer to an object. */
export function usersOf(world: World, target: string): readonly Pod[] {
  const pods = storedPods(world.kernel.state);
  const index = indexes.get(pods) ?? indexByReference(pods);
  indexes.set(pods, index);
  return index.get(target) ?? [];
}

function indexByReference(pods: readonly Pod[]): Map<string, Pod[]> {
  const index = new Map<string, Pod[]>();
  for (const pod of pods)
    for (const target of referencesOfPod(pod)) {
      const users = index.get(target) ?? [];
      users.push(pod);
      index.set(target, users);
    }
  return index;
}

/**
 * @param target  a workload or a pod
 * @returns       the targets of the settings and of the claims that it names or has made, or that its pods still use
 */
export function usesOf(world: World, target: string): Record<'claims' | 'settings', string[]> {
  const workload = workloadNamed(world, target);
  const ofTemplate = workload ? referencesOf('Pod', templateOf(workload), workload.metadata.namespace) : [];
  const ofPods = podsOfEntry(world, target).slice(0, mostPods).flatMap(referencesOfPod);
  const used = [...new Set([...ofTemplate, ...claimsOfSet(world, target), ...ofPods])];
  const isSetting = (each: string) => /^(configmap|secret)\//.test(each) && !each.endsWith('/kube-root-ca.crt');
  const isClaim = (each: string) => each.startsWith('persistentvolumeclaim/');
  return { settings: used.filter(isSetting), claims: used.filter(isClaim) };
}

/** An object and what it refers to, such as a claim and its volume. */
export function chainOf(world: World, target: string): string[] {
  const chain = [target];
  for (let next = nextAfter(world, target); next !== undefined; next = nextAfter(world, next)) {
    if (chain.length === longestChain || chain.includes(next)) break;
    chain.push(next);
  }
  return chain;
}

function nextAfter(world: World, target: string): string | undefined {
  const { state } = world.kernel;
  const object = objectNamed(state, target);
  if (!object) return undefined;
  const isMade = object.kind === 'PersistentVolume' && object.metadata.name.startsWith('pvc-');
  const led = referencesIn(object.kind, object)
    // The class has done its work once it has made the volume.
    .filter(({ kind }) => !(isMade && kind === 'storageclass'))
    .flatMap((reference) =>
      targetsOf(object, object.metadata.namespace ?? 'default', reference).filter(
        (each) => reference.leads === 'always' || (reference.leads && objectNamed(state, each)),
      ),
    );
  return freeVolumeFor(world, object) ?? led[0];
}

/** A claim that is not bound is meant for a free volume of its class, and such a class need not exist. */
function freeVolumeFor(world: World, claim: KubeObject): string | undefined {
  if (claim.kind !== 'PersistentVolumeClaim' || textAt(claim, 'spec.volumeName') !== '') return undefined;
  const volume = all(world, 'PersistentVolume').find(
    ({ spec, status }) =>
      status?.phase !== 'Bound' && (spec.storageClassName ?? '') === textAt(claim, 'spec.storageClassName'),
  );
  return volume && targetOf(volume);
}
