/** What a cluster in the cloud has from the start: the token for the cloud's API. */

import type { KubeObject } from '../../k8s/api/types.ts';
import { encodeBase64 } from '../../lib/base64.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import { cloudToken } from './cloud.ts';

export function cloudObjects(spec: ClusterSpec): KubeObject[] {
  return spec.cloud === undefined ? [] : [tokenSecret(spec)];
}

function tokenSecret(spec: ClusterSpec): KubeObject {
  const metadata = { name: 'cloud', namespace: 'kube-system' };
  const data = { token: encodeBase64(cloudToken(spec)) };
  return { apiVersion: 'v1', kind: 'Secret', metadata, type: 'Opaque', data };
}
