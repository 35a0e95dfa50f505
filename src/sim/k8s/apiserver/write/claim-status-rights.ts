/** Each part of a ResourceClaim's status needs a right of its own, on a subresource that exists only in RBAC. @source pkg/registry/resource/utils.go */
import { at, has, objects, text, texts } from '../../../lib/fields.ts';
import { semanticEqual } from '../../api/equal.ts';
import { type FieldError, forbiddenField } from '../../api/field-error.ts';
import type { KubeObject } from '../../api/types.ts';
import { authorize, forbiddenStatus } from '../authorize/authorization.ts';
import type { ApiRequest, ApiServer, User } from '../memory.ts';

/** @returns no errors for objects of other kinds */
export function claimStatusErrors(
  me: ApiServer,
  { attributes }: ApiRequest,
  claim: KubeObject,
  old: KubeObject,
): FieldError[] {
  if (attributes.group !== 'resource.k8s.io' || attributes.resource !== 'resourceclaims') return [];
  /** One of the verbs is enough. */
  const need = (
    field: string,
    what: string,
    verbs: readonly string[],
    target: { subresource: string; name: string; namespace?: string },
  ) => {
    const tries = verbs.map((verb) => ({ ...attributes, ...target, verb }));
    if (tries.some((each) => authorize(me, each).allowed)) return [];
    const { message } = forbiddenStatus(tries[0] ?? attributes, '');
    const shown = target.subresource === 'driver' ? `[${verbs.join(' ')}]` : verbs.join();
    const right = `resource="resourceclaims/${target.subresource}", verb="${shown}"`;
    return [forbiddenField(field, `changing ${what} requires ${right} permission: ${message}`)];
  };
  const isChanged = (field: string) => !semanticEqual(at(claim, 'status', field), at(old, 'status', field));
  const { verb, user } = attributes;
  const driverVerbs = [...(runsOnNodeOf(claim, user) ? [`associated-node:${verb}`] : []), `arbitrary-node:${verb}`];
  const binding = { subresource: 'binding', name: '', namespace: '' };
  return [
    ...(isChanged('allocation') || isChanged('reservedFor')
      ? need('status.allocation', 'status.allocation or status.reservedFor', [verb], binding)
      : []),
    ...changedDrivers(claim, old).flatMap((name) =>
      need('status.devices', 'status.devices', driverVerbs, { subresource: 'driver', name }),
    ),
  ];
}

/** A claim that loses its allocation loses the status of its devices too, which needs no right. */
function changedDrivers(claim: KubeObject, old: KubeObject): string[] {
  if (!has(claim, 'status', 'allocation')) return [];
  const [now, before] = [objects(claim, 'status', 'devices'), objects(old, 'status', 'devices')];
  const changed = [...now, ...before].filter((device) =>
    [now, before].some((devices) => !devices.some((other) => semanticEqual(other, device))),
  );
  return [...new Set(changed.map((device) => text(device, 'driver')))].sort();
}

/** Whether the user's token belongs to a pod on the one node to which the claim is allocated. */
function runsOnNodeOf(claim: KubeObject, { name, extra }: User): boolean {
  const values = texts(extra, 'authentication.kubernetes.io/node-name');
  const terms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values }] }];
  const isOnlyThere = semanticEqual(at(claim, 'status', 'allocation', 'nodeSelector', 'nodeSelectorTerms'), terms);
  return name.startsWith('system:serviceaccount:') && values.length === 1 && isOnlyThere;
}
