/** A resized pod may not request more than its node's capacity. @source plugin/pkg/admission/podresize/admission.go */
import { podRequests } from '../../api/pods/pod-resources.ts';
import { resourceBaseUnits } from '../../api/quantity.ts';
import type { KubeObject, Node, Pod, Status } from '../../api/types.ts';
import { cached } from '../watch/watch-cache.ts';
import { type Admission, forbid, isResize } from './admission-plugin.ts';

export function resizeWithinNode(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const { server, old } = admission;
  if (!isResize(admission) || object?.metadata.generation === old?.metadata.generation) return undefined;
  const { spec } = object as Pod;
  const { nodeName = '' } = spec;
  if (nodeName === '') return undefined;
  const node = cached(server.me, '/registry/minions', nodeName) as Node | undefined;
  if (node === undefined) return forbid(admission, `node "${nodeName}" not found`);
  const system = node.metadata.labels?.['kubernetes.io/os'] ?? 'linux';
  if (system !== 'linux')
    return refusal(
      admission,
      'UnsupportedPlatform',
      `pod resize is only supported on linux nodes, node "${nodeName}" is "${system}"`,
    );
  const wanted = podRequests(spec);
  const lacking = ['cpu', 'memory'].flatMap((resource) => {
    const allocatable = resourceBaseUnits(resource, node.status?.allocatable?.[resource] ?? 0);
    const requested = wanted[resource] ?? 0;
    return requested > allocatable ? [`${resource}, requested: ${requested}, allocatable: ${allocatable}`] : [];
  });
  if (lacking.length === 0) return undefined;
  return refusal(admission, 'NodeCapacity', `node didn't have enough allocatable resources: ${lacking.join('; ')}`);
}

function refusal(admission: Admission, reason: string, detail: string): Status {
  const status = forbid(admission, detail);
  return { ...status, details: { ...status.details, causes: [{ reason }] } };
}
