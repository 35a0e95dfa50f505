/**
 * A resize must suit the pod's node: its kubelet must declare the features, and the requests must not exceed its capacity.
 * @source plugin/pkg/admission/{nodedeclaredfeatures,podresize}/admission.go
 */
import { featuresToUpdate, missingFeatures } from '../../api/pods/declared-features.ts';
import { podRequests } from '../../api/pods/pod-resources.ts';
import { resourceBaseUnits } from '../../api/quantity.ts';
import type { KubeObject, Node, Pod, Status } from '../../api/types.ts';
import { cached } from '../watch/watch-cache.ts';
import { type Admission, forbid, isResize } from './admission-plugin.ts';

export function resizeWithDeclaredFeatures(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (!isResize(admission)) return undefined;
  const [{ spec }, { spec: old }] = [object, admission.old] as [Pod, Pod];
  const needed = featuresToUpdate(spec, old);
  if (needed.length === 0 || !spec.nodeName) return undefined;
  const node = cached(admission.server.me, '/registry/minions', spec.nodeName);
  if (node === undefined) return forbid(admission, `node "${spec.nodeName}" not found`);
  const missing = missingFeatures(needed, node).join(', ');
  if (missing === '') return undefined;
  return forbid(
    admission,
    `pod update requires features ${missing} which are not available on node "${spec.nodeName}"`,
  );
}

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
