/**
 * NodeRestriction: a kubelet may only change its own Node and the pods bound to it.
 * @source plugin/pkg/admission/noderestriction/admission.go
 */
import { at, text } from '../../../../lib/fields.ts';
import { requestedSubject } from '../../../api/certificates/requested-subject.ts';
import { deepEqual, semanticEqual } from '../../../api/equal.ts';
import type {
  KubeObject,
  Node,
  PersistentVolumeClaim,
  Pod,
  PodCertificateRequest,
  Status,
  StringMap,
} from '../../../api/types.ts';
import { nodeIdentity } from '../../authorize/node-authorizer.ts';
import { type Admission, forbid } from '../admission-plugin.ts';
import { refuseNodeCertificate } from './node-certificates.ts';
import { podProblem } from './node-pods.ts';

export function nodeRestriction(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const node = nodeIdentity(admission.user);
  if (node && admission.kind.plural === 'podcertificaterequests')
    return refuseNodeCertificate(admission, node, object as PodCertificateRequest | undefined);
  const problem = node === undefined ? undefined : problemOf(admission, node, object);
  return problem === undefined ? undefined : forbid(admission, problem);
}

const KUBELET_SIGNERS = ['kubernetes.io/kubelet-serving', 'kubernetes.io/kube-apiserver-client-kubelet'];

function problemOf(admission: Admission, node: string, object: KubeObject | undefined): string | undefined {
  const { kind, operation, subresource, namespace, name, old, user } = admission;
  if (node === '') return `could not determine node from user "${user.name}"`;
  switch (kind.plural) {
    case 'pods':
      return podProblem(admission, node, object as Pod | undefined);
    case 'nodes':
      if (name !== node) return `node "${node}" is not allowed to modify node "${name}"`;
      return object && nodeProblem(node, object as Node, old as Node | undefined);
    case 'persistentvolumeclaims':
      if (subresource !== 'status') return 'may only update PVC status';
      return semanticEqual(withoutSize(object as PersistentVolumeClaim), withoutSize(old as PersistentVolumeClaim))
        ? undefined
        : `node "${node}" is not allowed to update fields other than status.quantity and status.conditions`;
    case 'leases':
      if (namespace !== 'kube-node-lease') return 'can only access leases in the "kube-node-lease" system namespace';
      return name === node ? undefined : 'can only access node lease with the same name as the requesting node';
    case 'csinodes':
      return name === node ? undefined : 'can only access CSINode with the same name as the requesting node';
    case 'resourceslices':
      if (operation === 'UPDATE' || text(object ?? old, 'spec', 'nodeName') === node) return undefined;
      return `can only ${operation.toLowerCase()} ResourceSlice with the same NodeName as the requesting node`;
    case 'certificatesigningrequests':
      if (operation !== 'CREATE' || !KUBELET_SIGNERS.includes(text(object, 'spec', 'signerName'))) return undefined;
      return requestedSubject(object)?.cn === user.name ? undefined : `can only create a node CSR with CN=${user.name}`;
    default:
      return undefined;
  }
}

function nodeProblem(name: string, node: Node, old: Node | undefined): string | undefined {
  const notAllowed = `node "${name}" is not allowed to`;
  const source = at(node, 'spec', 'configSource');
  const labels = forbiddenLabels(changed(node.metadata.labels ?? {}, old?.metadata.labels ?? {})).join(', ');
  if (old === undefined) {
    if (source) return `${notAllowed} create pods with a non-nil configSource`;
    return labels === '' ? undefined : `${notAllowed} set the following labels: ${labels}`;
  }
  if (source && !deepEqual(source, at(old, 'spec', 'configSource')))
    return `${notAllowed} update configSource to a new non-nil configSource`;
  if (!semanticEqual(node.spec?.taints ?? [], old.spec?.taints ?? [])) return `${notAllowed} modify taints`;
  if (!semanticEqual(node.metadata.ownerReferences ?? [], old.metadata.ownerReferences ?? []))
    return `${notAllowed} modify ownerReferences`;
  return labels === '' ? undefined : `is not allowed to modify labels: ${labels}`;
}

/** A claim without what a kubelet changes when it expands the volume. */
function withoutSize({
  metadata: { labels, annotations, finalizers, ownerReferences },
  spec,
  status,
}: PersistentVolumeClaim) {
  const {
    capacity: _,
    conditions: _conditions,
    allocatedResources: _size,
    allocatedResourceStatuses: _step,
    ...rest
  } = status ?? {};
  return { labels, annotations, finalizers, ownerReferences, spec, rest };
}

function changed(now: StringMap, before: StringMap): StringMap {
  const names = new Set([...Object.keys(now), ...Object.keys(before)]);
  return Object.fromEntries(
    [...names].filter((name) => now[name] !== before[name]).map((name) => [name, now[name] ?? '']),
  );
}

const KUBELET_LABELS: ReadonlySet<string> = new Set([
  'kubernetes.io/hostname',
  'kubernetes.io/arch',
  'kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/instance-type',
  'node.kubernetes.io/instance-type',
  'failure-domain.beta.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
]);

/** Labels in the kubernetes.io and k8s.io domains that a kubelet may not set, such as those of node-restriction.kubernetes.io. */
function forbiddenLabels(labels: StringMap): string[] {
  return Object.keys(labels)
    .filter((name) => {
      const domain = name.includes('/') ? name.slice(0, name.indexOf('/')) : '';
      const ours = /(^|\.)(kubernetes|k8s)\.io$/.test(domain);
      if (!ours || KUBELET_LABELS.has(name)) return false;
      return !/(^|\.)(kubelet|node)\.kubernetes\.io$/.test(domain);
    })
    .sort();
}
