/**
 * The Node authorizer: a kubelet (`system:node:NAME`, group `system:nodes`) may access its own Node and Lease, and the secrets, config maps,
 * claims and volumes that pods on its node refer to. Everything else follows the rules of the role `system:node`.
 * @source plugin/pkg/auth/authorizer/node/node_authorizer.go
 */

import { list, text } from '../../../lib/fields.ts';
import { exactFieldValue } from '../../api/field-selector.ts';
import { claimNameOf } from '../../api/pods/pod-claims.ts';
import type { Pod, PolicyRule } from '../../api/types.ts';
import type { ApiServer, Attributes, User } from '../memory.ts';
import rbac from '../start/rbac-bootstrap.json' with { type: 'json' };
import { cached, nodeOf } from '../watch/watch-cache.ts';
import { type Decision, ruleAllows } from './rbac.ts';

const ALLOWED: Decision = { allowed: true, reason: '' };
/** Built in: a change to the ClusterRole of that name has no effect here. */
const NODE_RULES: readonly PolicyRule[] =
  rbac.clusterRoles.find(({ metadata }) => metadata.name === 'system:node')?.rules ?? [];

/** The node's name; '' for a kubelet without one; undefined for other users. */
export function nodeIdentity(user: User): string | undefined {
  if (!user.groups.includes('system:nodes') || !user.name.startsWith('system:node:')) return undefined;
  return user.name.slice('system:node:'.length);
}

export function authorizeNode(me: ApiServer, attributes: Attributes): Decision {
  const node = nodeIdentity(attributes.user);
  if (node === undefined) return deny('');
  if (node === '') return deny(`unknown node for user "${attributes.user.name}"`);
  if (attributes.path === '') {
    switch (`${attributes.group}/${attributes.resource}`) {
      case '/secrets':
      case '/configmaps':
        return readRelated(me, node, attributes);
      case '/persistentvolumeclaims':
        if (attributes.subresource === 'status') return updateStatus(me, node, attributes);
        return getRelated(me, node, attributes);
      case '/persistentvolumes':
      case 'resource.k8s.io/resourceclaims':
      case 'storage.k8s.io/volumeattachments':
        return getRelated(me, node, attributes);
      case 'resource.k8s.io/resourceslices':
        return resourceSlice(me, node, attributes);
      case 'certificates.k8s.io/podcertificaterequests':
        return podCertificateRequest(me, node, attributes);
      case '/serviceaccounts':
        return serviceAccount(me, node, attributes);
      case 'coordination.k8s.io/leases':
        return lease(node, attributes);
      case 'storage.k8s.io/csinodes':
        return csiNode(node, attributes);
      case '/nodes':
        return ownNode(node, attributes);
      case '/pods':
        return pods(me, node, attributes);
    }
  }
  return NODE_RULES.some((rule) => ruleAllows(rule, attributes)) ? ALLOWED : deny('');
}

function ownNode(node: string, { verb, name, subresource, fields }: Attributes): Decision {
  if (subresource === '') {
    switch (verb) {
      case 'create':
      case 'update':
      case 'patch':
        // NodeRestriction checks which node it is.
        return ALLOWED;
      case 'get':
      case 'list':
      case 'watch':
        if (name === node || exactFieldValue(fields, 'metadata.name') === node) return ALLOWED;
        return deny(
          name !== ''
            ? `node '${node}' cannot read '${name}', only its own Node object`
            : `node '${node}' cannot read all nodes, only its own Node object`,
        );
      default:
        return deny('');
    }
  }
  if (subresource !== 'status') return deny('');
  return verb === 'update' || verb === 'patch' ? ALLOWED : deny('');
}

function pods(me: ApiServer, node: string, attributes: Attributes): Decision {
  const { verb, name, subresource, fields } = attributes;
  if (subresource === 'status' || subresource === 'eviction') {
    return (subresource === 'status' ? verb === 'update' || verb === 'patch' : verb === 'create') ? ALLOWED : deny('');
  }
  if (subresource !== '') return deny('');
  switch (verb) {
    case 'create':
    case 'delete':
      return ALLOWED;
    case 'get':
      return related(me, node, attributes);
    case 'list':
    case 'watch':
      if (exactFieldValue(fields, 'spec.nodeName') === node) return ALLOWED;
      if (name !== '') return related(me, node, attributes);
      return deny('can only list/watch pods with spec.nodeName field selector');
    default:
      return deny('');
  }
}

function readRelated(me: ApiServer, node: string, attributes: Attributes): Decision {
  const { verb, subresource, namespace } = attributes;
  if (verb !== 'get' && verb !== 'list' && verb !== 'watch') return deny('can only read resources of this type');
  if (subresource !== '') return deny('cannot read subresource');
  if (namespace === '') return deny('can only read namespaced object of this type');
  return related(me, node, attributes);
}

function getRelated(me: ApiServer, node: string, attributes: Attributes): Decision {
  if (attributes.verb !== 'get') return deny('can only get individual resources of this type');
  if (attributes.subresource !== '') return deny('cannot get subresource');
  return related(me, node, attributes);
}

function updateStatus(me: ApiServer, node: string, attributes: Attributes): Decision {
  if (attributes.verb !== 'update' && attributes.verb !== 'patch') return deny('can only get/update/patch this type');
  return related(me, node, attributes);
}

function serviceAccount(me: ApiServer, node: string, attributes: Attributes): Decision {
  const { verb, name, subresource } = attributes;
  if (verb === 'get' && subresource === '') return readRelated(me, node, attributes);
  if (verb !== 'create' || name === '') return deny('can only create tokens for individual service accounts');
  if (subresource !== 'token') return deny('can only create token subresource of serviceaccount');
  return related(me, node, attributes);
}

const OWN_OBJECT_VERBS = ['get', 'create', 'update', 'patch', 'delete'];

function lease(node: string, { verb, name, namespace }: Attributes): Decision {
  if (!OWN_OBJECT_VERBS.includes(verb)) return deny('can only get, create, update, patch, or delete a node lease');
  if (namespace !== 'kube-node-lease') return deny('can only access leases in the "kube-node-lease" system namespace');
  if (verb !== 'create' && name !== node) {
    return deny('can only access node lease with the same name as the requesting node');
  }
  return ALLOWED;
}

function csiNode(node: string, { verb, name, subresource }: Attributes): Decision {
  if (subresource === 'status') return deny('CSINode status access requires CSIVolumeHealth feature');
  if (subresource !== '') return deny('cannot authorize CSINode subresources');
  if (!OWN_OBJECT_VERBS.includes(verb)) return deny('can only get, create, update, patch, or delete a CSINode');
  if (verb !== 'create' && name !== node)
    return deny('can only access CSINode with the same name as the requesting node');
  return ALLOWED;
}

function resourceSlice(me: ApiServer, node: string, attributes: Attributes): Decision {
  const { verb, subresource, fields } = attributes;
  if (subresource !== '') return deny('cannot authorize ResourceSlice subresources');
  if (verb === 'create') return ALLOWED;
  if (OWN_OBJECT_VERBS.includes(verb)) return related(me, node, attributes);
  if (exactFieldValue(fields, 'spec.nodeName') === node) return ALLOWED;
  return deny('can only list/watch/deletecollection resourceslices with nodeName field selector');
}

function podCertificateRequest(me: ApiServer, node: string, attributes: Attributes): Decision {
  const { verb, subresource, fields } = attributes;
  if (subresource !== '') return deny('nodes may not access the status subresource of PodCertificateRequests');
  // NodeRestriction checks for which pod it is.
  if (verb === 'create') return ALLOWED;
  if (verb === 'get') return related(me, node, attributes);
  if (verb !== 'list' && verb !== 'watch') return deny(`nodes may not ${verb} podcertificaterequests`);
  if (exactFieldValue(fields, 'spec.nodeName') === node) return ALLOWED;
  return deny('can only list/watch podcertificaterequests with nodeName field selector');
}

const WITH_NODE_NAME: ReadonlySet<string> = new Set([
  'podcertificaterequests',
  'pods',
  'resourceslices',
  'volumeattachments',
]);

/** Whether the object names the node, or a pod on the node refers to it. */
function related(me: ApiServer, node: string, attributes: Attributes): Decision {
  const { resource, namespace } = attributes;
  const name = attributes.name === '' ? (exactFieldValue(attributes.fields, 'metadata.name') ?? '') : attributes.name;
  if (name === '') return deny('No Object name found');
  if (WITH_NODE_NAME.has(resource)) {
    const object = cached(me, `/registry/${resource}`, namespace === '' ? name : `${namespace}/${name}`);
    return nodeOf(object) === node ? ALLOWED : unrelated(node);
  }
  const pods = me.cache.resources.get('/registry/pods');
  for (const key of pods?.byNode.get(node) ?? []) {
    if (namespace !== '' && !key.startsWith(`${namespace}/`)) continue;
    if (refersTo(me, pods?.objects.get(key) as Pod, resource, name)) return ALLOWED;
  }
  const keys = resource === 'secrets' ? [...(pods?.byNode.get(node) ?? [])] : [];
  const volumes = keys.flatMap((key) => volumeNames(me, pods?.objects.get(key) as Pod));
  return volumes.some((volume) => needsSecret(me, volume, namespace, name)) ? ALLOWED : unrelated(node);
}

/** Whether the kubelet passes the secret to the CSI driver of a PersistentVolume. */
function needsSecret(me: ApiServer, volumeName: string, namespace: string, name: string): boolean {
  const volume = cached(me, '/registry/persistentvolumes', volumeName);
  return ['nodePublishSecretRef', 'nodeStageSecretRef', 'nodeExpandSecretRef'].some(
    (field) =>
      text(volume, 'spec', 'csi', field, 'namespace') === namespace &&
      text(volume, 'spec', 'csi', field, 'name') === name,
  );
}

/** The PersistentVolumes that the pod's claims are bound to. */
function volumeNames(me: ApiServer, pod: Pod): string[] {
  return (pod.spec.volumes ?? []).map((volume) => {
    const key = `${pod.metadata.namespace}/${claimNameOf(pod, volume)}`;
    return text(cached(me, '/registry/persistentvolumeclaims', key), 'spec', 'volumeName');
  });
}

function refersTo(me: ApiServer, pod: Pod, resource: string, name: string): boolean {
  const { spec } = pod;
  // A kubelet creates mirror pods itself, so they grant it nothing.
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return false;
  switch (resource) {
    case 'serviceaccounts':
      return spec.serviceAccountName === name;
    case 'persistentvolumeclaims':
      return (spec.volumes ?? []).some((volume) => claimNameOf(pod, volume) === name);
    case 'persistentvolumes':
      return volumeNames(me, pod).includes(name);
    case 'resourceclaims':
      return [...list(spec, 'resourceClaims'), ...list(pod, 'status', 'resourceClaimStatuses')].some(
        (claim) => text(claim, 'resourceClaimName') === name,
      );
    default:
      return referencedNames(pod, resource === 'secrets' ? 'secret' : 'configMap').has(name);
  }
}

/** Names of the secrets or config maps that the pod refers to. */
export function referencedNames({ spec }: Pod, type: 'secret' | 'configMap'): ReadonlySet<string> {
  const found = new Set<string>();
  const add = (name: string | undefined) => {
    if (name !== undefined) found.add(name);
  };
  for (const volume of spec.volumes ?? []) {
    add(type === 'secret' ? volume.secret?.secretName : volume.configMap?.name);
    if (type === 'secret') add(text(volume, 'csi', 'nodePublishSecretRef', 'name') || undefined);
    for (const source of volume.projected?.sources ?? []) {
      add((source[type] as { name?: string } | undefined)?.name);
    }
  }
  if (type === 'secret') for (const secret of spec.imagePullSecrets ?? []) add(secret.name);
  for (const container of [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])]) {
    for (const { valueFrom } of container.env ?? []) {
      add(type === 'secret' ? valueFrom?.secretKeyRef?.name : valueFrom?.configMapKeyRef?.name);
    }
    for (const from of container.envFrom ?? []) add(type === 'secret' ? from.secretRef?.name : from.configMapRef?.name);
  }
  return found;
}

function unrelated(node: string): Decision {
  return deny(`no relationship found between node '${node}' and this object`);
}

function deny(reason: string): Decision {
  return { allowed: false, reason };
}
