/**
 * Static pods: the kubelet runs pods from manifest files, without an API server, and creates a mirror pod in the API for each.
 * @source pkg/kubelet/config/file.go, common.go
 */

import { memoByText } from '../../../lib/memo.ts';
import { decodeObject } from '../../api/encoding/decode.ts';
import { kindProblem, readDocument } from '../../api/encoding/document.ts';
import { fieldErrorText } from '../../api/field-error.ts';
import { deepHash } from '../../api/hash.ts';
import { pods as podKind } from '../../api/kinds/workloads/pods.ts';
import { kindOf } from '../../api/kinds.ts';
import { hasDeviceClaims } from '../../api/pods/devices.ts';
import type { Pod } from '../../api/types.ts';
import { environmentObjects } from '../containers/environment.ts';
import { pullSecrets, volumeObjects } from '../volumes/volumes.ts';

export type ManifestResult =
  | { readonly ok: true; readonly pod: Pod }
  /** Logged after `Could not process manifest file`. */
  | { readonly ok: false; readonly error: string };

/** Parses a manifest. The pod's UID is derived from path and text, so it stays the same. */
export function readManifest(path: string, text: string, nodeName: string): ManifestResult {
  return parsed(`${path}\n${nodeName}\n${text}`);
}

/** Cached, because each manifest is read every 20 seconds. */
const parsed = memoByText(2_000, (key): ManifestResult => {
  const [path = '', nodeName = ''] = key.split('\n', 2);
  return parseUncached(path, key.slice(path.length + nodeName.length + 2), nodeName);
});

function parseUncached(path: string, text: string, nodeName: string): ManifestResult {
  const failed = (why: string) =>
    ({ ok: false, error: `${path}: couldn't parse as pod(${why}), please check config file` }) as const;
  const document = readDocument(text);
  if (typeof document === 'string') return failed(document);
  const { apiVersion, kind, fields = null } = document;
  const known = kindOf(apiVersion, kind);
  if (known !== podKind) {
    const scheme = { source: 'pkg/api/legacyscheme/scheme.go:30', has: () => known !== undefined };
    return failed(
      kindProblem(document, scheme, JSON.stringify(fields)) ??
        `invalid pod: &${known?.group.split('.')[0] || 'core'}.${kind}{}`,
    );
  }
  // Decoding is lenient: unknown fields and repeated keys pass in silence.
  const decoded = decodeObject('core.Pod', fields);
  if (!decoded.ok) return failed(decoded.error);
  const named = decoded.value as Pod;
  if ((named.metadata.name ?? '') === '') return { ok: false, error: 'invalid pod: name is needed for the pod' };
  const pod = completed(podKind.defaults(named), path, nodeName);
  const errors = podKind.validate(pod);
  if (errors.length > 0) return { ok: false, error: `invalid pod: [${errors.map(fieldErrorText).join(' ')}]` };
  const reference = apiReference(pod);
  if (reference !== undefined) return { ok: false, error: `static pods may not reference ${reference}` };
  return { ok: true, pod: Object.freeze(pod) };
}

function completed(pod: Pod, path: string, nodeName: string): Pod {
  const hash = [pod, `host:${nodeName}`, `file:${path}`, 'uid'].map(
    (part, i) => (deepHash(part) ^ (i * 0x9e3779b1)) >>> 0,
  );
  const uid = pod.metadata.uid ?? hash.map((word) => word.toString(16).padStart(8, '0')).join('');
  const tolerations = pod.spec.tolerations ?? [];
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      name: `${pod.metadata.name}-${nodeName}`,
      namespace: pod.metadata.namespace ?? 'default',
      uid,
      annotations: {
        ...pod.metadata.annotations,
        'kubernetes.io/config.hash': uid,
        'kubernetes.io/config.source': path.startsWith('/') ? 'file' : 'http',
      },
    },
    spec: { ...pod.spec, nodeName, tolerations: [...tolerations, { operator: 'Exists', effect: 'NoExecute' }] },
    status: { phase: 'Pending' },
  };
}

/** Sources of volumes that need the API server, with the words of the error. */
const API_SOURCES: Readonly<Record<string, string>> = {
  csi: 'csidrivers (via CSI volumes)',
  glusterfs: 'endpoints (via glusterFS volumes)',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims (via ephemeral volumes)',
  serviceAccountToken: 'serviceaccounts (via projected volumes)',
  clusterTrustBundle: 'clustertrustbundles',
  podCertificate: 'podcertificates',
};

/** @source pkg/api/pod/util.go HasAPIObjectReference */
function apiReference(pod: Pod): string | undefined {
  const { serviceAccountName, initContainers = [], containers, volumes = [] } = pod.spec;
  if (serviceAccountName) return 'serviceaccounts';
  const variables = [...initContainers, ...containers].flatMap(environmentObjects);
  const names = [...pullSecrets(pod), ...variables, ...volumeObjects(pod)];
  if (names.some((name) => name.startsWith('secret/'))) return 'secrets';
  if (names.some((name) => name.startsWith('configmap/'))) return 'configmaps';
  if (hasDeviceClaims(pod.spec)) return 'resourceclaims';
  const sources = volumes.flatMap((volume) => volume.projected?.sources ?? [volume]).flatMap(Object.keys);
  return sources.map((source) => API_SOURCES[source]).find((words) => words !== undefined);
}
