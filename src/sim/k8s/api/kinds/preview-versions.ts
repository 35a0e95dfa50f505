/**
 * Alpha and beta versions of kinds that are stable by now, with the same fields. They are served only when --runtime-config switches them on.
 * @source pkg/controlplane/instance.go, staging/src/k8s.io/api/ (zz_generated.prerelease-lifecycle.go)
 */
import type { Kind } from '../kind.ts';
import type { KubeObject } from '../types.ts';
import { mutatingadmissionpolicies, mutatingadmissionpolicybindings } from './access/admission-policies.ts';
import { deviceclasses, resourceclaims, resourceclaimtemplates, resourceslices } from './cluster/devices.ts';

export const previewVersions: readonly Kind[] = [
  ...[mutatingadmissionpolicies, mutatingadmissionpolicybindings].flatMap((kind) => [
    preview(kind, 'v1beta1'),
    preview(kind, 'v1alpha1'),
  ]),
  ...[deviceclasses, resourceclaims, resourceclaimtemplates, resourceslices].map((kind) => preview(kind, 'v1beta2')),
];

function preview(kind: Kind, version: string): Kind {
  const apiVersion = `${kind.group}/${version}`;
  const named = (name: string) => (object: KubeObject) => ({ ...object, apiVersion: name });
  return {
    ...kind,
    version,
    apiVersion,
    conversion: { toStored: named(kind.apiVersion), fromStored: named(apiVersion) },
  };
}
