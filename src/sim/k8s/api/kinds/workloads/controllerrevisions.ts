import { isRecord } from '../../../../lib/is-record.ts';
import { type FieldError, required } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { validateImmutable, validateNonNegative } from '../../metadata.ts';
import { parseApiVersion } from '../../path.ts';
import { age, columns } from '../../table.ts';
import type { ControllerRevision } from '../../types.ts';

/** @source pkg/registry/apps/controllerrevision/strategy.go */
export const controllerrevisions = defineKind<ControllerRevision>({
  group: 'apps',
  kind: 'ControllerRevision',
  plural: 'controllerrevisions',
  namespaced: true,
  schema: 'apps.ControllerRevision',
  validate({ data, revision }) {
    const errors: FieldError[] = [];
    validateNonNegative(errors, revision, 'revision');
    if (data === undefined || data === null) errors.push(required('data', 'data is mandatory'));
    else if (!isRecord(data)) errors.push(required('data', 'data must be a valid JSON object'));
    return errors;
  },
  revalidateOnUpdate: false,
  validateUpdate({ data, revision }, old) {
    const errors: FieldError[] = [];
    validateNonNegative(errors, revision, 'revision');
    validateImmutable(errors, data, old.data, 'data');
    return errors;
  },
  columns: columns('Name,Controller,Revision,Age'),
  row(revision, nowMs) {
    const owner = revision.metadata.ownerReferences?.find(({ controller }) => controller === true);
    const { group } = parseApiVersion(owner?.apiVersion ?? 'v1');
    const kind = owner === undefined ? '' : group === '' ? owner.kind : `${owner.kind}.${group}`;
    const controller = owner === undefined ? '<none>' : `${kind.toLowerCase()}/${owner.name}`;
    return [revision.metadata.name, controller, revision.revision, age(revision, nowMs)];
  },
});
