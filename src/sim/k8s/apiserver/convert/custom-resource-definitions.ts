/**
 * The lifecycle of CustomResourceDefinitions: names are accepted unless another definition uses them, then the definition is established;
 * deleting one deletes its objects.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/controller/{status,establish,finalizer}
 */
import { decodeBase64 } from '../../../lib/base64.ts';
import { parseCertificates } from '../../../lib/certificates/certificate.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { SECOND } from '../../../lib/units.ts';
import { conditionsOf } from '../../api/custom/custom-kind.ts';
import { semanticEqual } from '../../api/equal.ts';
import {
  type CustomResourceDefinition,
  customresourcedefinitions,
} from '../../api/kinds/cluster/customresourcedefinitions.ts';
import { findCondition, isConditionTrue } from '../../api/table.ts';
import type { Condition } from '../../api/types.ts';
import { approvalCondition } from '../../api/validation/definitions/definition-validation.ts';
import type { Server } from '../memory.ts';
import { DEFINITIONS } from '../resources.ts';
import { requestSelf, SELF } from '../serving.ts';
import { cachedIn } from '../watch/watch-cache.ts';

type Names = Partial<CustomResourceDefinition['spec']['names']>;

interface Status {
  readonly conditions?: readonly Condition[] | null;
  readonly acceptedNames?: Names;
  readonly [field: string]: unknown;
}

const CLEANUP = customresourcedefinitions.cleanupFinalizer ?? '';
const AGAIN_US = SECOND;

/** Checks every definition. Each gets at most one change at a time; seeing that change triggers the next check. */
export function reviewDefinitions(server: Server): undefined {
  for (const object of cachedIn(server.me, DEFINITIONS, '')) {
    const definition = object as CustomResourceDefinition;
    if (definition.metadata.deletionTimestamp !== undefined) cleanUp(server, definition);
    else if (!updateApprovalCondition(server, definition) && !acceptNames(server, definition))
      establish(server, definition);
  }
}

/** Updates the KubernetesAPIApprovalPolicyConformant condition of `*.k8s.io` groups. True when it had to change. */
function updateApprovalCondition(server: Server, definition: CustomResourceDefinition): boolean {
  const approval = approvalCondition(definition);
  if (approval === undefined) return false;
  const known = findCondition(conditionsOf(definition), approval.type);
  if (known?.reason === approval.reason && known?.message === approval.message) return false;
  update(server, definition, [approval], {});
  return true;
}

/** Accepts the names, or records the conflict in the NamesAccepted condition. True while the names are not accepted yet. */
function acceptNames(server: Server, definition: CustomResourceDefinition): boolean {
  const { names, group } = definition.spec;
  const status = statusOf(definition);
  if (semanticEqual(names, status.acceptedNames)) return false;
  const taken = new Set<string>();
  for (const other of cachedIn(server.me, DEFINITIONS, '') as readonly CustomResourceDefinition[]) {
    if (other.spec.group !== group || other.metadata.name === definition.metadata.name) continue;
    const {
      plural = '',
      singular = '',
      kind = '',
      listKind = '',
      shortNames = [],
    } = statusOf(other).acceptedNames ?? {};
    for (const name of [plural, singular, ...shortNames, `kind ${kind}`, `kind ${listKind}`]) taken.add(name);
  }
  const wanted: readonly (readonly [reason: string, name: string, key: string])[] = [
    ['PluralConflict', names.plural, names.plural],
    ['SingularConflict', names.singular ?? '', names.singular ?? ''],
    ...(names.shortNames ?? []).map((name) => ['ShortNamesConflict', name, name] as const),
    ['KindConflict', names.kind, `kind ${names.kind}`],
    ['ListKindConflict', names.listKind ?? '', `kind ${names.listKind}`],
  ];
  const conflict = wanted.filter(([, name, key]) => name !== '' && taken.has(key)).at(-1);
  const accepted: Condition =
    conflict === undefined
      ? { type: 'NamesAccepted', status: 'True', reason: 'NoConflicts', message: 'no conflicts found' }
      : { type: 'NamesAccepted', status: 'False', reason: conflict[0], message: `"${conflict[1]}" is already in use` };
  const known = findCondition(conditionsOf(definition), 'NamesAccepted');
  if (conflict !== undefined && known?.reason === accepted.reason && known?.message === accepted.message) return true;
  const established: Condition =
    conflict === undefined
      ? { type: 'Established', status: 'False', reason: 'Installing', message: 'the initial names have been accepted' }
      : { type: 'Established', status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' };
  const was = isConditionTrue(conditionsOf(definition), 'Established');
  const conditions = was ? [accepted] : [accepted, established];
  update(server, definition, conditions, conflict === undefined ? { acceptedNames: names } : {});
  return true;
}

function establish(server: Server, definition: CustomResourceDefinition): undefined {
  const conditions = conditionsOf(definition);
  if (!isConditionTrue(conditions, 'NamesAccepted') || isConditionTrue(conditions, 'Established')) return;
  const bundle = definition.spec.conversion?.webhook?.clientConfig?.caBundle ?? '';
  const established: Condition =
    bundle !== '' && parseCertificates(decodeBase64(bundle) ?? '').length === 0
      ? {
          type: 'Established',
          status: 'False',
          reason: 'InvalidCABundle',
          message: 'The conversion webhook CABundle is invalid',
        }
      : {
          type: 'Established',
          status: 'True',
          reason: 'InitialNamesAccepted',
          message: 'the initial names have been accepted',
        };
  if (findCondition(conditions, 'Established')?.reason !== established.reason)
    update(server, definition, [established], {});
}

/** Deletes all objects of the kind, then removes the definition's finalizer. */
function cleanUp(server: Server, definition: CustomResourceDefinition): undefined {
  const { metadata, spec } = definition;
  if (metadata.finalizers?.includes(CLEANUP) !== true) return;
  const { group, names, versions } = spec;
  const left = cachedIn(server.me, `/registry/${group}/${names.plural}`, '');
  const conditions = conditionsOf(definition);
  if (left.length === 0) {
    const reason = isConditionTrue(conditions, 'Established') ? 'InstanceDeletionCompleted' : 'NeverEstablished';
    const message = reason === 'NeverEstablished' ? 'resource was never established' : 'removed all instances';
    const { finalizers = [], ...rest } = metadata;
    const kept = finalizers.filter((finalizer) => finalizer !== CLEANUP);
    const freed = { ...definition, metadata: { ...rest, ...(kept.length > 0 && { finalizers: kept }) } };
    return update(server, freed, [{ type: 'Terminating', status: 'False', reason, message }], {});
  }
  const reason = 'InstanceDeletionInProgress';
  if (findCondition(conditions, 'Terminating')?.reason !== reason) {
    const message = 'CustomResource deletion is in progress';
    update(server, definition, [{ type: 'Terminating', status: 'True', reason, message }], {});
  }
  const version = versions.find(({ storage }) => storage)?.name ?? '';
  for (const namespace of new Set(left.map((object) => object.metadata.namespace ?? ''))) {
    const place = namespace === '' ? '' : `/namespaces/${namespace}`;
    requestSelf(server, { method: 'DELETE', path: `/apis/${group}/${version}${place}/${names.plural}` }, SELF);
  }
  server.io.setTimer('definitions', AGAIN_US, { type: 'DEFINITIONS' });
}

function statusOf(definition: CustomResourceDefinition): Status {
  return (definition['status'] ?? {}) as Status;
}

function update(
  server: Server,
  definition: CustomResourceDefinition,
  changed: readonly Condition[],
  more: Partial<Status>,
): undefined {
  const now = formatTime(server.io.wallMs());
  const before = conditionsOf(definition);
  const conditions = before.filter(({ type }) => !changed.some((condition) => condition.type === type));
  for (const condition of changed) {
    const old = findCondition(before, condition.type);
    const lastTransitionTime = old?.status === condition.status ? old.lastTransitionTime : now;
    conditions.push({ ...condition, ...(lastTransitionTime !== undefined && { lastTransitionTime }) });
  }
  const body = { ...definition, status: { ...statusOf(definition), ...more, conditions } };
  const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${definition.metadata.name}/status`;
  requestSelf(server, { method: 'PUT', path, body }, SELF);
}
