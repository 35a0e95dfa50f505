/**
 * Allows admin access to devices only in a namespace that has the label for it.
 * @source pkg/registry/resource/utils.go
 */
import { at, objects } from '../../../../lib/fields.ts';
import { type FieldError, forbiddenField } from '../../field-error.ts';
import type { KubeObject } from '../../types.ts';

const LABEL = 'resource.kubernetes.io/admin-access';

/** @param old  the claim before an update of its status; absent for a new object */
export function validateAdminAccess(
  namespace: KubeObject | undefined,
  object: KubeObject,
  old?: KubeObject,
): readonly FieldError[] {
  const index = old === undefined ? firstRequest(object) : firstResult(old) < 0 ? firstResult(object) : -1;
  if (index < 0) return [];
  if (namespace?.metadata.labels?.[LABEL] === 'true') return [];
  const list = old === undefined ? 'spec.devices.requests' : 'status.allocation.devices.results';
  const detail = `admin access to devices requires the \`${LABEL}: true\` label on the containing namespace`;
  return [forbiddenField(`${list}[${index}].adminAccess`, detail)];
}

function firstRequest(object: KubeObject): number {
  const spec = at(object, 'spec', 'spec') ?? at(object, 'spec');
  return objects(spec, 'devices', 'requests').findIndex((request) => at(request, 'exactly', 'adminAccess') === true);
}

function firstResult(claim: KubeObject): number {
  return objects(claim, 'status', 'allocation', 'devices', 'results').findIndex(
    (result) => at(result, 'adminAccess') === true,
  );
}
