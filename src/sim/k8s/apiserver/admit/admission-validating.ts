/**
 * Validating admission plugins: they accept or refuse objects but do not change them.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go, plugin/pkg/admission
 */

import { objects, text } from '../../../lib/fields.ts';
import { requestedSubject } from '../../api/certificates/requested-subject.ts';
import { semanticEqual } from '../../api/equal.ts';
import { compareQuantities } from '../../api/quantity.ts';
import { forbidden, notFound } from '../../api/status.ts';
import type { KubeObject, PersistentVolumeClaim, Status } from '../../api/types.ts';
import { classOfClaim } from '../../api/volume-match.ts';
import { mayUseSigner } from '../authorize/signers.ts';
import { cached, cachedIn } from '../watch/watch-cache.ts';
import { isNamespaceGone } from './admission-match.ts';
import { type Admission, forbid, lacksRight, type ValidatingPlugin } from './admission-plugin.ts';
import { limitBounds } from './limit-ranger.ts';
import { nodeRestriction } from './nodes/node-restriction.ts';
import { checkOwnerPermissions } from './owner-permissions.ts';
import { resizeWithDeclaredFeatures, resizeWithinNode } from './pod-resize-validator.ts';
import { podSecurity } from './pod-security.ts';
import { validateOverhead } from './runtime-class.ts';
import { mountableSecrets } from './service-account-admission.ts';
import { validatingPolicies } from './validating-policies.ts';

/** By plugin name; flags decide which run and in which order. */
export const validatingPlugins: ReadonlyMap<string, ValidatingPlugin> = new Map<string, ValidatingPlugin>([
  ['NamespaceLifecycle', protectNamespaces],
  ['NamespaceExists', namespaceExists],
  ['LimitPodHardAntiAffinityTopology', antiAffinityByHost],
  ['LimitRanger', limitBounds],
  ['ServiceAccount', mountableSecrets],
  // A deletion does not pass the mutating plugins.
  [
    'NodeRestriction',
    (admission) => (admission.operation === 'DELETE' ? nodeRestriction(admission, undefined) : undefined),
  ],
  ['PodSecurity', podSecurity],
  ['Priority', oneDefaultPriority],
  ['OwnerReferencesPermissionEnforcement', checkOwnerPermissions],
  ['PersistentVolumeClaimResize', validateExpansion],
  ['RuntimeClass', validateOverhead],
  ['CertificateApproval', checkApprovalPermission],
  ['CertificateSigning', checkSigningPermission],
  ['ClusterTrustBundleAttest', checkAttestPermission],
  ['CertificateSubjectRestriction', noMastersCertificate],
  ['DenyServiceExternalIPs', noExternalIps],
  ['NodeDeclaredFeatureValidator', resizeWithDeclaredFeatures],
  ['PodResizeValidator', resizeWithinNode],
  ['ValidatingAdmissionPolicy', validatingPolicies],
  ['AlwaysDeny', (admission) => forbid(admission, 'admission control is denying all modifications')],
]);

const IMMORTAL: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public']);

/** Refuses to delete the system namespaces. */
function protectNamespaces(admission: Admission): Status | undefined {
  const { kind, operation, name } = admission;
  if (operation === 'DELETE' && kind.plural === 'namespaces' && IMMORTAL.has(name)) {
    return forbid(admission, 'this namespace may not be deleted');
  }
  return undefined;
}

function namespaceExists(admission: Admission): Status | undefined {
  return isNamespaceGone(admission) ? notFound({ group: '', resource: 'namespaces' }, admission.namespace) : undefined;
}

/** A pod may keep others off its node, but not off a whole zone. */
function antiAffinityByHost(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (admission.kind.plural !== 'pods' || admission.subresource !== '') return undefined;
  const allowed = 'kubernetes.io/hostname';
  const terms = objects(
    object,
    'spec',
    'affinity',
    'podAntiAffinity',
    'requiredDuringSchedulingIgnoredDuringExecution',
  );
  const key = terms.map((term) => text(term, 'topologyKey')).find((each) => each !== allowed);
  const field = 'affinity.PodAntiAffinity.RequiredDuringScheduling';
  return key === undefined
    ? undefined
    : forbid(admission, `${field} has TopologyKey ${key} but only key ${allowed} is allowed`);
}

function oneDefaultPriority(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (admission.kind.plural !== 'priorityclasses' || object?.['globalDefault'] !== true) return undefined;
  for (const other of cachedIn(admission.server.me, '/registry/priorityclasses', '')) {
    if (other['globalDefault'] !== true || other.metadata.name === admission.old?.metadata.name) continue;
    return forbid(
      admission,
      `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`,
    );
  }
  return undefined;
}

/** A PersistentVolumeClaim can only be expanded if its StorageClass sets `allowVolumeExpansion`. Validation has already refused an unbound one. */
function validateExpansion(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const { kind, subresource, old } = admission;
  if (kind.plural !== 'persistentvolumeclaims' || subresource !== '' || !old || !object) return undefined;
  const [claim, before] = [object as PersistentVolumeClaim, old as PersistentVolumeClaim];
  const sizeOf = ({ spec }: PersistentVolumeClaim) => spec.resources?.requests?.['storage'] ?? 0;
  if (compareQuantities(sizeOf(claim), sizeOf(before)) <= 0) return undefined;
  const storageClass = cached(admission.server.me, '/registry/storageclasses', classOfClaim(claim));
  if (storageClass?.['allowVolumeExpansion'] === true) return undefined;
  const why = 'the storageclass that provisions the pvc must support resize';
  return forbid(admission, `only dynamically provisioned pvc can be resized and ${why}`);
}

/** Approving a CertificateSigningRequest requires the verb `approve` on its signer. */
function checkApprovalPermission(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (admission.kind.plural !== 'certificatesigningrequests' || admission.subresource !== 'approval') return undefined;
  return checkSigner(admission, object, 'approve');
}

/** Changing its status requires the verb `sign`. */
function checkSigningPermission(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (admission.kind.plural !== 'certificatesigningrequests' || admission.subresource !== 'status') return undefined;
  return semanticEqual(object?.['status'], admission.old?.['status'])
    ? undefined
    : checkSigner(admission, object, 'sign');
}

function checkSigner(
  admission: Admission,
  object: KubeObject | undefined,
  verb: 'approve' | 'sign',
): Status | undefined {
  const signer = text(object, 'spec', 'signerName');
  if (mayUseSigner(admission.server.me, admission.user, verb, signer)) return undefined;
  return lacksRight(admission, `user not permitted to ${verb} requests with signerName "${signer}"`);
}

/** Writing a ClusterTrustBundle that names a signer requires the verb `attest`, unless only its owners or finalizers change. */
function checkAttestPermission(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const { kind, server, user, old } = admission;
  const signer = kind.plural === 'clustertrustbundles' ? text(object, 'spec', 'signerName') : '';
  if (object === undefined || signer === '') return undefined;
  const content = ({ metadata: { labels, annotations }, spec }: KubeObject) => ({ labels, annotations, spec });
  if (old !== undefined && semanticEqual(content(object), content(old))) return undefined;
  if (mayUseSigner(server.me, user, 'attest', signer)) return undefined;
  return lacksRight(admission, `user not permitted to attest for signerName "${signer}"`);
}

/** Refuses client certificates for the group `system:masters`, which bypasses authorization. */
function noMastersCertificate(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (admission.kind.plural !== 'certificatesigningrequests' || admission.operation !== 'CREATE') return undefined;
  if (text(object, 'spec', 'signerName') !== 'kubernetes.io/kube-apiserver-client') return undefined;
  if (requestedSubject(object)?.o?.includes('system:masters') !== true) return undefined;
  return forbid(
    admission,
    'use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed',
  );
}

function noExternalIps(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (admission.kind.plural !== 'services') return undefined;
  const now = (object?.['spec'] as { readonly externalIPs?: readonly string[] } | undefined)?.externalIPs ?? [];
  const before =
    (admission.old?.['spec'] as { readonly externalIPs?: readonly string[] } | undefined)?.externalIPs ?? [];
  if (now.every((ip) => before.includes(ip))) return undefined;
  return forbidden(
    { group: '', resource: 'services' },
    admission.name,
    'Use of external IPs is denied by admission control',
  );
}
