/** Which objects an object names in its fields. */
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { all, targetOf, textAt, valuesAt } from '../../subject/objects.ts';
import { workloadsIn } from '../../subject/workloads.ts';

interface Reference {
  /** The field holds a name, or an object with `name` and perhaps `kind` and `namespace`. */
  readonly field: string;
  readonly kind: string;
  readonly namespace?: string;
  /** Whether a path continues to the referenced object: `always`, or only if it `exists`, because the object is optional. */
  readonly leads?: 'always' | 'exists';
}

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
    VolumeSnapshot: [{ field: 'spec.volumeSnapshotClassName', kind: 'volumesnapshotclass' }],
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

/** @param object  also a pod's template, with the kind `Pod` */
export function referencesOf(kind: string, object: unknown, namespace = 'default'): string[] {
  return [...new Set(references.get(kind)?.flatMap((reference) => targetsOf(object, namespace, reference)))];
}

/** The object at which a path goes on after this one. */
export function nextAfter(world: World, target: string): string | undefined {
  const { state } = world.kernel;
  const object = objectNamed(state, target);
  if (!object) return target.startsWith('release/') ? workloadOfRelease(world, target) : undefined;
  const led = (references.get(object.kind) ?? []).flatMap((reference) =>
    targetsOf(object, object.metadata.namespace ?? 'default', reference).filter(
      (each) => reference.leads === 'always' || (reference.leads && objectNamed(state, each)),
    ),
  );
  const next = freeVolumeFor(world, object) ?? led[0];
  // A volume that a driver has made for a claim says less than that driver, and the path has room for only one.
  const driver = next?.startsWith('persistentvolume/default/pvc-') ? nextAfter(world, next) : undefined;
  return driver?.startsWith('csidriver/') ? driver : next;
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

function workloadOfRelease(world: World, target: string): string | undefined {
  const [, namespace, name] = target.split('/');
  return workloadsIn(world, namespace)
    .filter(({ metadata }) => metadata.annotations?.['meta.helm.sh/release-name'] === name)
    .map(targetOf)[0];
}
