/**
 * What NodeRestriction lets a kubelet do with pods: create mirror pods, and report on, evict or delete those of its node.
 * @source plugin/pkg/admission/noderestriction/admission.go, pkg/api/pod/util.go HasAPIObjectReference
 */
import { list } from '../../../../lib/fields.ts';
import { semanticEqual } from '../../../api/equal.ts';
import type { Pod } from '../../../api/types.ts';
import { referencedNames } from '../../authorize/node-authorizer.ts';
import { cached } from '../../watch/watch-cache.ts';
import type { Admission } from '../admission-plugin.ts';

const MIRROR = 'kubernetes.io/config.mirror';

export function podProblem(admission: Admission, node: string, pod: Pod | undefined): string | undefined {
  const { operation, request } = admission;
  const { subresource } = request.attributes;
  const old = admission.old as Pod | undefined;
  const isOwn = old?.spec.nodeName === node;
  const only = 'pods with spec.nodeName set to itself';
  if (subresource === 'eviction') return isOwn ? undefined : `node ${node} can only evict ${only}`;
  if (subresource === 'status') {
    if (!isOwn) return `node "${node}" can only update pod status for ${only}`;
    if (!semanticEqual(pod?.metadata.labels ?? {}, old.metadata.labels ?? {}))
      return `node "${node}" cannot update labels through pod status`;
    const isChanged = (field: string) => !semanticEqual(pod?.status?.[field], old.status?.[field]);
    if (isChanged('resourceClaimStatuses')) return `node "${node}" cannot update resource claim statues`;
    return isChanged('extendedResourceClaimStatus')
      ? `node "${node}" cannot update extended resource claim status`
      : undefined;
  }
  if (subresource !== '')
    return `unexpected pod subresource "${subresource}", only 'status' and 'eviction' are allowed`;
  if (pod === undefined) return isOwn ? undefined : `node "${node}" can only delete ${only}`;
  if (operation !== 'CREATE')
    return `unexpected operation "${operation}", node "${node}" can only create and delete mirror pods`;
  return mirrorProblem(admission, node, pod);
}

function mirrorProblem({ server }: Admission, node: string, pod: Pod): string | undefined {
  const only = `node "${node}" can only create`;
  if (pod.metadata.annotations?.[MIRROR] === undefined)
    return `pod does not have "${MIRROR}" annotation, ${only} mirror pods`;
  if (pod.spec.nodeName !== node) return `${only} pods with spec.nodeName set to itself`;
  const [owner, second] = pod.metadata.ownerReferences ?? [];
  if (second !== undefined) return `${only} pods with a single owner reference set to itself`;
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return `${only} pods with an owner reference set to itself`;
  if (owner.controller !== true) return `${only} pods with a controller owner reference set to itself`;
  if (owner.blockOwnerDeletion === true) return `node "${node}" must not set blockOwnerDeletion on an owner reference`;
  const uid = cached(server.me, '/registry/minions', node)?.metadata.uid;
  if (owner.uid !== uid) return `node ${node} UID mismatch: expected ${owner.uid} got ${uid ?? ''}`;
  const referenced = referencedResource(pod);
  return referenced && `node "${node}" can not create pods that reference ${referenced}`;
}

/** By the source of a volume, or of a part of a projected one. */
const RESOURCES: Readonly<Record<string, string>> = {
  csi: 'csidrivers (via CSI volumes)',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims (via ephemeral volumes)',
  serviceAccountToken: 'serviceaccounts (via projected volumes)',
};

function referencedResource(pod: Pod): string | undefined {
  if (pod.spec.serviceAccountName) return 'serviceaccounts';
  if (referencedNames(pod, 'secret').size > 0) return 'secrets';
  if (referencedNames(pod, 'configMap').size > 0) return 'configmaps';
  if (list(pod.spec, 'resourceClaims').length > 0) return 'resourceclaims';
  return (pod.spec.volumes ?? [])
    .flatMap((volume) => [volume, ...(volume.projected?.sources ?? [])])
    .flatMap((source) => Object.keys(source).flatMap((type) => RESOURCES[type] ?? []))[0];
}
