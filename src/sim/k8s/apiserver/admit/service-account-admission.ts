/**
 * ServiceAccount: sets the pod's service account and mounts a projected volume with its token, the cluster CA and the namespace.
 * @source plugin/pkg/admission/serviceaccount/admission.go
 */
import { parseGoBool } from '../../../lib/flags/go-values.ts';
import { isPathSegmentName, randomLetters } from '../../api/names.ts';
import { unknownError } from '../../api/status.ts';
import type { Container, KubeObject, Pod, PodSpec, Status, Volume } from '../../api/types.ts';
import { referencedNames } from '../authorize/node-authorizer.ts';
import { cached } from '../watch/watch-cache.ts';
import { type Admission, type AdmissionResult, forbid, isNewPod } from './admission-plugin.ts';

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const MIRROR = 'kubernetes.io/config.mirror';
const EXPIRATION_SECONDS = 3_607;

interface ServiceAccount extends KubeObject {
  readonly automountServiceAccountToken?: boolean;
  readonly imagePullSecrets?: readonly { readonly name: string }[];
  readonly secrets?: readonly { readonly name: string }[];
}

export function serviceAccountDefaults(admission: Admission, object: KubeObject): AdmissionResult {
  if (!isNewPod(admission)) return object;
  let pod = object as Pod;
  if (pod.metadata.annotations?.[MIRROR] !== undefined) return mirror(admission, pod);
  const name = (pod.spec.serviceAccountName ?? '') === '' ? 'default' : (pod.spec.serviceAccountName ?? '');
  pod = { ...pod, spec: { ...pod.spec, serviceAccountName: name, serviceAccount: name } };
  const { namespace } = admission;
  const account: ServiceAccount | undefined = cached(
    admission.server.me,
    '/registry/serviceaccounts',
    `${namespace}/${name}`,
  );
  if (account === undefined) {
    const refused = missingAccount(admission, name);
    // The controller manager creates the `default` account shortly after the namespace, so retry.
    return name === 'default' ? { refused, retries: 10 } : { refused };
  }
  if (pod.spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true)
    pod = withToken(admission, pod);
  const secrets = account.imagePullSecrets ?? [];
  if ((pod.spec.imagePullSecrets?.length ?? 0) === 0 && secrets.length > 0) {
    pod = { ...pod, spec: { ...pod.spec, imagePullSecrets: secrets.map((secret) => ({ name: secret.name })) } };
  }
  return pod;
}

function missingAccount(admission: Admission, name: string): Status {
  const complaints = isPathSegmentName(name);
  const why =
    complaints.length > 0
      ? `invalid resource name "${name}": [${complaints.join(' ')}]`
      : `serviceaccount "${name}" not found`;
  return forbid(admission, `error looking up service account ${admission.namespace}/${name}: ${why}`);
}

/** An account with the annotation `enforce-mountable-secrets` limits its pods to the secrets that it lists. */
export function mountableSecrets(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const isDebugged = admission.subresource === 'ephemeralcontainers';
  if (!isNewPod(admission) && !isDebugged) return undefined;
  const { spec } = object as Pod;
  const { server, namespace } = admission;
  const name = spec.serviceAccountName ?? '';
  const account: ServiceAccount | undefined = cached(server.me, '/registry/serviceaccounts', `${namespace}/${name}`);
  if (isDebugged && account === undefined) return missingAccount(admission, name);
  const enforced = account?.metadata.annotations?.['kubernetes.io/enforce-mountable-secrets'] ?? '';
  if (parseGoBool(enforced) !== true) return undefined;
  const uses = isDebugged
    ? secretVariables('ephemeral container', spec.ephemeralContainers)
    : [
        ...(spec.volumes ?? []).map(({ secret }) => ({ by: 'volume with', secret: secret?.secretName })),
        ...secretVariables('init container', spec.initContainers),
        ...secretVariables('container', spec.containers),
      ];
  const because = `is not allowed because service account ${name} does not reference that`;
  const wrong = uses.find(
    ({ secret }) => secret !== undefined && !account?.secrets?.some((one) => one.name === secret),
  );
  if (wrong !== undefined) {
    const detail = `${wrong.by} secret.secretName="${wrong.secret}" ${because} secret`;
    // For an ephemeral container, the real plugin returns a plain error.
    return isDebugged ? unknownError(detail) : forbid(admission, detail);
  }
  const pullSecrets = isDebugged ? [] : (spec.imagePullSecrets ?? []);
  const at = pullSecrets.findIndex((secret) => !account?.imagePullSecrets?.some((one) => one.name === secret.name));
  return at < 0
    ? undefined
    : forbid(admission, `imagePullSecrets[${at}].name="${pullSecrets[at]?.name}" ${because} imagePullSecret`);
}

function secretVariables(what: string, containers: readonly Container[] = []) {
  return containers.flatMap(({ name, env = [], envFrom = [] }) => [
    ...env.map((one) => ({
      by: `${what} ${name} with envVar ${one.name} referencing`,
      secret: one.valueFrom?.secretKeyRef?.name,
    })),
    ...envFrom.map((one) => ({ by: `${what} ${name} with envFrom referencing`, secret: one.secretRef?.name })),
  ]);
}

function mirror(admission: Admission, pod: Pod): AdmissionResult {
  if ((pod.spec.serviceAccountName ?? '') !== '') {
    return { refused: forbid(admission, 'a mirror pod may not reference service accounts') };
  }
  if (referencedNames(pod, 'secret').size > 0)
    return { refused: forbid(admission, 'a mirror pod may not reference secrets') };
  for (const volume of pod.spec.volumes ?? []) {
    if (volume.projected?.sources?.some((source) => source['serviceAccountToken'] !== undefined) === true) {
      return { refused: forbid(admission, 'a mirror pod may not use ServiceAccountToken volume projections') };
    }
  }
  return pod;
}

function withToken({ server }: Admission, pod: Pod): Pod {
  const all = [...(pod.spec.initContainers ?? []), ...pod.spec.containers];
  if (all.every(hasMount)) return pod;
  // A pod copied from another one already has the volume.
  const present = pod.spec.volumes?.find((volume) => volume.name.startsWith('kube-api-access-'));
  const name = present?.name ?? `kube-api-access-${randomLetters(5, (n) => Math.floor(server.io.random() * n))}`;
  return { ...pod, spec: withTokenVolume(pod.spec, name) };
}

/** Mounts the volume with the token in all containers, and adds it unless the pod has one of this name. */
export function withTokenVolume(spec: PodSpec, name: string): PodSpec {
  const { volumes = [] } = spec;
  const mount = (container: Container): Container =>
    hasMount(container)
      ? container
      : {
          ...container,
          volumeMounts: [...(container.volumeMounts ?? []), { name, readOnly: true, mountPath: TOKEN_PATH }],
        };
  return {
    ...spec,
    volumes: [...volumes, ...(volumes.some((volume) => volume.name === name) ? [] : [{ name, ...TOKEN_VOLUME }])],
    ...(spec.initContainers !== undefined && { initContainers: spec.initContainers.map(mount) }),
    containers: spec.containers.map(mount),
  };
}

function hasMount(container: Container): boolean {
  return container.volumeMounts?.some(({ mountPath }) => mountPath === TOKEN_PATH) === true;
}

const TOKEN_VOLUME: Omit<Volume, 'name'> = Object.freeze({
  projected: {
    sources: [
      { serviceAccountToken: { expirationSeconds: EXPIRATION_SECONDS, path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
      {
        downwardAPI: {
          items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
        },
      },
    ],
    defaultMode: 420,
  },
});
