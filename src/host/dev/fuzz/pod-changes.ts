/** Changes to pods that run: new resources and new images. */

import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { nextInt, type RandomStream } from '../../../sim/kernel/random.ts';

export const POD_CHANGE_KINDS = ['create pod', 'resize', 'change image'] as const;
export type PodChangeKind = (typeof POD_CHANGE_KINDS)[number];

/** @param app  the label of a new pod, which a Service may select */
export function podChangeRequest(
  world: World,
  random: RandomStream,
  kind: PodChangeKind,
  app: string,
): HttpRequest | undefined {
  const pick = <T>(items: readonly T[]): T | undefined => items[nextInt(random, 0, Math.max(1, items.length))];
  const pods = '/api/v1/namespaces/default/pods';
  const resources = { requests: { cpu: pick(['20m', '50m', '900m', '3']), memory: pick(['32Mi', '64Mi']) } };
  if (kind === 'create pod') {
    // Unlike the pods of workloads, it has a probe and any restart policy.
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 3 };
    const containers = [{ name: 'c', image: 'nginx:1.27', resources, readinessProbe }];
    const spec = { restartPolicy: pick(['Always', 'OnFailure', 'Never']), containers };
    const metadata = { name: `single-${app}`, labels: { app } };
    return { method: 'POST', path: pods, body: { apiVersion: 'v1', kind: 'Pod', metadata, spec } };
  }
  const all = objectsOf(world.kernel.state, 'pods', 'default') as Pod[];
  const pod = pick(all.filter(({ spec, status }) => status?.phase === 'Running' && spec.containers[0]?.name === 'c'));
  if (pod === undefined) return undefined;
  const isNginx = pod.spec.containers[0]?.image?.startsWith('nginx') === true;
  const image = pick(isNginx ? ['nginx:1.26', 'nginx:1.27', 'nginx:no-such-tag'] : ['busybox:1.36', 'busybox:1.37']);
  return {
    method: 'PATCH',
    path: `${pods}/${pod.metadata.name}${kind === 'resize' ? '/resize' : ''}`,
    body: { spec: { containers: [{ name: 'c', ...(kind === 'resize' ? { resources } : { image }) }] } },
    contentType: 'application/strategic-merge-patch+json',
  };
}
