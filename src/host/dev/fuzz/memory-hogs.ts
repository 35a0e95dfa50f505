/** Pods that take much memory for a minute, so that a few of them fill a node. */

import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import { nextInt, type RandomStream } from '../../../sim/kernel/random.ts';

export function hogRequest(random: RandomStream, name: string, namespace: string): HttpRequest {
  const size = ['3G', '5G', '12G'][nextInt(random, 0, 3)];
  const resources = [{}, { requests: { memory: '64Mi' } }, { limits: { memory: '4Gi' } }][nextInt(random, 0, 3)];
  const command = ['stress', '--vm', '1', '--vm-bytes', size, '--vm-hang', '0', '--timeout', '60'];
  const containers = [{ name: 'hog', image: 'polinux/stress', command, resources }];
  const spec = { restartPolicy: 'Never', terminationGracePeriodSeconds: 1, containers };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { generateName: `hog-${name}-` }, spec };
  return { method: 'POST', path: `/api/v1/namespaces/${namespace}/pods`, body };
}
