/**
 * Runs the enabled admission plugins in the order of the real server: first the mutating ones, then, after validation, the
 * validating ones.
 * @source staging/src/k8s.io/apiserver/pkg/admission/chain.go
 */

import { text } from '../../../lib/fields.ts';
import { isRecord } from '../../../lib/is-record.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { beginCheck, noteMutation } from '../gates.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { kindOfChange } from '../request.ts';
import { mutatingPlugins } from './admission-mutating.ts';
import { type Admission, type AdmissionResult, isRefusal } from './admission-plugin.ts';
import { validatingPlugins } from './admission-validating.ts';
import { refuseLackingCheck } from './lacking-checks.ts';

/** The other plugins know built-in kinds by their plural, which a custom resource may have too: `nodes.longhorn.io`. They see a Binding or an Eviction later, as the change of its pod. */
const FOR_ALL_KINDS: ReadonlySet<string> = new Set([
  'NamespaceAutoProvision',
  'NamespaceLifecycle',
  'NamespaceExists',
  'OwnerReferencesPermissionEnforcement',
  'MutatingAdmissionPolicy',
  'ValidatingAdmissionPolicy',
  'AlwaysDeny',
]);

function enabledPlugins({ server, kind, operation, subresource }: Admission): readonly string[] {
  const names = server.me.options.admissionPlugins;
  const isPosted = operation === 'CREATE' && subresource !== '';
  return kind.custom === undefined && !isPosted ? names : names.filter((name) => FOR_ALL_KINDS.has(name));
}

export function runMutatingPlugins(admission: Admission, object: KubeObject): AdmissionResult {
  // The real server generates a name only after these plugins, so their errors have its prefix.
  const { generateName } = object.metadata;
  const { body } = admission.request.http;
  const isUnnamed = admission.operation === 'CREATE' && isRecord(body) && text(body, 'metadata', 'name') === '';
  const named = isUnnamed && generateName ? { ...admission, name: generateName } : admission;
  let admitted = object;
  for (const name of enabledPlugins(admission)) {
    const plugin = mutatingPlugins.get(name);
    if (plugin === undefined) continue;
    const result = plugin(named, admitted);
    if (isRefusal(result)) {
      admission.request.refusedBy = { kind: 'plugin', name };
      return result;
    }
    if (result !== admitted) noteMutation(admission.request, name, admitted, result);
    admitted = result;
  }
  return admitted;
}

export function runValidatingPlugins(admission: Admission, object: KubeObject | undefined): Status | undefined {
  for (const name of enabledPlugins(admission)) {
    const refused = validatingPlugins.get(name)?.(admission, object);
    if (refused === undefined) continue;
    // The real plugins of both phases refuse a deletion in the first, which deletions skip here.
    if (admission.operation === 'DELETE' && mutatingPlugins.has(name)) beginCheck(admission.request, 'mutation');
    admission.request.refusedBy = { kind: 'plugin', name };
    return refused;
  }
  return refuseLackingCheck(admission, object);
}

/** The deletion of an object that is terminating already changes nothing, so only the plugin that the real server runs before storage sees it. */
export function refuseRepeatedDeletion(admission: Admission): Status | undefined {
  const name = 'NodeRestriction';
  return enabledPlugins(admission).includes(name) ? validatingPlugins.get(name)?.(admission, undefined) : undefined;
}

/** The input of the admission plugins for a change. */
export function admissionOf(server: Server, request: ApiRequest, change: Change): Admission {
  const { name, namespace } = change.object.metadata;
  return {
    server,
    request,
    user: request.attributes.user,
    kind: kindOfChange(server, request, change),
    operation: change.operation,
    subresource: change.subresource,
    namespace: namespace ?? '',
    name,
    old: change.old,
    warnings: request.warnings,
  };
}

/** Whether the simulation implements the plugin. */
export function isPluginSimulated(name: string): boolean {
  return mutatingPlugins.has(name) || validatingPlugins.has(name) || name === 'AlwaysAdmit' || name === 'ResourceQuota';
}
