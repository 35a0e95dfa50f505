import { type FieldError, invalid, required } from '../../field-error.ts';
import { defineKind, withOldMetadata } from '../../kind.ts';
import { FIELD_IMMUTABLE } from '../../metadata.ts';
import { isDns1035Label, isDnsSubdomain } from '../../names.ts';
import { type GroupResource, resourceText } from '../../status.ts';
import { columns, isConditionTrue } from '../../table.ts';
import type { Condition, Opt, Typed } from '../../types.ts';
import { validateStandardConditions } from '../../validation/common-validation.ts';

export interface StorageVersionMigration extends Typed<'StorageVersionMigration'> {
  readonly spec: { readonly resource: GroupResource };
  readonly status?: Opt<{
    readonly conditions?: Opt<readonly Condition[]>;
    /** Objects with a later version were written after the start, and need no migration. */
    readonly resourceVersion?: Opt<string>;
  }>;
}

const STATES = ['Running', 'Succeeded', 'Failed'];

/** @source pkg/registry/storagemigration/storagemigration/strategy.go, pkg/apis/storagemigration/validation */
export const storageversionmigrations = defineKind<StorageVersionMigration>({
  group: 'storagemigration.k8s.io',
  kind: 'StorageVersionMigration',
  plural: 'storageversionmigrations',
  namespaced: false,
  subresources: ['status'],
  schema: 'storagemigration.StorageVersionMigration',
  unconditionalUpdate: false,
  initialStatus: {},
  validate: validateResource,
  validateUpdate: ({ spec: { resource } }, old) =>
    resourceText(resource) === resourceText(old.spec.resource)
      ? []
      : [invalid('spec', { Resource: { group: resource.group, resource: resource.resource } }, FIELD_IMMUTABLE)],
  prepareStatusUpdate: withOldMetadata,
  validateStatusUpdate: validateStatus,
  // The real printer does not mark the first column as the name, so kubectl never puts the kind before it.
  columns: columns('Name,Resource,Status').map((column) => ({ ...column, format: '' })),
  row: ({ metadata, spec, status }) => [
    metadata.name,
    resourceText(spec.resource),
    status?.conditions?.findLast(({ type, status }) => status === 'True' && STATES.includes(type))?.type ?? 'Unknown',
  ],
});

function validateResource({ spec }: StorageVersionMigration): readonly FieldError[] {
  const { group, resource } = spec.resource;
  const joined = (field: string, value: string, complaints: readonly string[]) =>
    complaints.length === 0 ? [] : [invalid(`spec.resource.${field}`, value, complaints.join(','))];
  return [
    ...(resource
      ? joined('resource', resource, isDns1035Label(resource))
      : [required('spec.resource.resource', 'resource is required to be set')]),
    ...(group ? joined('group', group, isDnsSubdomain(group)) : []),
  ];
}

function validateStatus({ status }: StorageVersionMigration, old: StorageVersionMigration): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { conditions, resourceVersion = '' } = status ?? {};
  const refuseVersion = (detail: string) => errors.push(invalid('status.resourceVersion', resourceVersion, detail));
  const refuseConditions = (detail: string) => errors.push(invalid('status.conditions', conditions, detail));
  const isTakenBack = (type: string) =>
    isConditionTrue(old.status?.conditions, type) && !isConditionTrue(conditions, type);
  if (!/^([1-9]\d*)?$/.test(resourceVersion)) refuseVersion(`resource version is not well formed: ${resourceVersion}`);
  validateStandardConditions(errors, conditions);
  if (old.status?.resourceVersion && old.status.resourceVersion !== resourceVersion) refuseVersion(FIELD_IMMUTABLE);
  if (isConditionTrue(conditions, 'Succeeded') && isConditionTrue(conditions, 'Failed'))
    refuseConditions('Both success and failed conditions cannot be true at the same time');
  if (isTakenBack('Succeeded')) refuseConditions('Success condition cannot be set to false once it is true');
  if (isTakenBack('Failed')) refuseConditions('Failed condition cannot be set to false once it is true');
  return errors;
}
