/**
 * Warnings for objects other than pods and workloads.
 * @source pkg/api/{service,persistentvolume,persistentvolumeclaim,storage}, pkg/registry/…/strategy.go WarningsOnCreate
 */

import { decodeBase64 } from '../../../lib/base64.ts';
import { checkKeyPair } from '../../../lib/certificates/certificate.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { canonicalQuantity, mustParseQuantity } from '../quantity.ts';
import type {
  Ingress,
  ObjectMeta,
  PersistentVolume,
  PersistentVolumeClaim,
  Secret,
  Service,
  ServiceAccount,
  StorageClass,
  StringMap,
} from '../types.ts';
import { attributesClassOf, BETA_CLASS } from '../volume-match.ts';
import { DEPRECATED_VOLUMES, OUTDATED_LABELS, termWarnings } from './pods/pod-warnings.ts';
import { BETA_MOUNT_OPTIONS } from './volume-validation.ts';

export function serviceWarnings({ metadata, spec }: Service): readonly string[] {
  const warnings: string[] = [];
  const external = spec.type === 'ExternalName';
  const headless = !external && (spec.clusterIP === 'None' || spec.clusterIPs?.[0] === 'None');
  const hints = 'service.kubernetes.io/topology-aware-hints';
  if (metadata.annotations?.[hints] !== undefined) {
    warnings.push(`annotation ${hints} is deprecated, please use service.kubernetes.io/topology-mode instead`);
  }
  const hasExternal = (spec.externalIPs?.length ?? 0) > 0;
  if (headless) {
    if (spec['loadBalancerIP']) warnings.push('spec.loadBalancerIP is ignored for headless services');
    if (hasExternal) warnings.push('spec.externalIPs is ignored for headless services');
    if (spec.sessionAffinity !== 'None') warnings.push('spec.SessionAffinity is ignored for headless services');
  } else if (hasExternal && !external) {
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  }
  if (external && hasExternal) warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  if (!external && spec.externalName) {
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  }
  if (spec.trafficDistribution === 'PreferClose') {
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  }
  return warnings;
}

function betaClassWarnings({ annotations }: ObjectMeta): string[] {
  if (annotations?.[BETA_CLASS] === undefined) return [];
  return [`metadata.annotations[${BETA_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`];
}

export function volumeWarnings({ metadata, spec }: PersistentVolume): readonly string[] {
  const warnings = betaClassWarnings(metadata);
  if (metadata.annotations?.[BETA_MOUNT_OPTIONS] !== undefined) {
    warnings.push(
      `metadata.annotations[${BETA_MOUNT_OPTIONS}]: deprecated since v1.31; use "mountOptions" attribute instead`,
    );
  }
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    const instead = 'Instead, the recommended approach is to use dynamic provisioning.';
    warnings.push(`spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. ${instead}`);
  }
  spec.nodeAffinity?.required?.nodeSelectorTerms?.forEach((term, i) => {
    warnings.push(...termWarnings(term, false, `spec.nodeAffinity.required.nodeSelectorTerms[${i}]`));
  });
  for (const source of ['cephfs', 'photonPersistentDisk', 'scaleIO', 'storageos', 'glusterfs', 'rbd']) {
    const called = source === 'storageos' ? 'storageOS' : source;
    if (spec[source] !== undefined) warnings.push(`spec.${called}: ${DEPRECATED_VOLUMES[source]}`);
  }
  return warnings;
}

export function classWarnings({ allowedTopologies }: StorageClass): readonly string[] {
  return (allowedTopologies ?? []).flatMap(({ matchLabelExpressions = [] }, i) =>
    matchLabelExpressions.flatMap(({ key = '' }, j) => {
      const outdated = OUTDATED_LABELS.get(key);
      return outdated ? [`allowedTopologies[${i}].matchLabelExpressions[${j}].key: ${outdated}`] : [];
    }),
  );
}

export function claimWarnings(claim: PersistentVolumeClaim, old?: PersistentVolumeClaim): readonly string[] {
  const { metadata, spec } = claim;
  const isModified = old !== undefined && attributesClassOf(old) !== attributesClassOf(claim);
  return [
    ...betaClassWarnings(metadata),
    ...claimSpecWarnings(spec, 'spec'),
    ...(isModified ? ['not simulated: changing a volume to another VolumeAttributesClass'] : []),
  ];
}

export function claimSpecWarnings({ resources }: PersistentVolumeClaim['spec'], field: string): readonly string[] {
  return (['requests', 'limits'] as const).flatMap((list) => {
    const size = resources?.[list]?.['storage'];
    if (size === undefined || mustParseQuantity(size).nanos % 1_000_000_000n === 0n) return [];
    const text = `fractional byte value ${goQuote(canonicalQuantity(size))} is invalid, must be an integer`;
    return [`${field}.resources.${list}[storage]: ${text}`];
  });
}

/** Only on creation. */
export function ingressWarnings({ metadata, spec }: Ingress, old?: Ingress): readonly string[] {
  const key = 'kubernetes.io/ingress.class';
  if (old !== undefined || metadata.annotations?.[key] === undefined || spec.ingressClassName !== undefined) return [];
  return [`annotation "${key}" is deprecated, please use 'spec.ingressClassName' instead`];
}

/** Only when the annotation is new. */
export function accountWarnings({ metadata }: ServiceAccount, old?: ServiceAccount): readonly string[] {
  const key = 'kubernetes.io/enforce-mountable-secrets';
  if (metadata.annotations?.[key] === undefined || old?.metadata.annotations?.[key] !== undefined) return [];
  return [
    `metadata.annotations[${key}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
  ];
}

export function secretWarnings({ type, data }: Secret): readonly string[] {
  const problem = type === 'kubernetes.io/tls' ? keyPairProblem(data ?? {}) : undefined;
  return problem === undefined ? [] : [problem];
}

/** Go's `tls` error for a certificate and key, both base64-encoded. */
export function keyPairProblem(data: StringMap): string | undefined {
  return checkKeyPair(decodeBase64(data['tls.crt'] ?? '') ?? '', decodeBase64(data['tls.key'] ?? '') ?? '');
}
