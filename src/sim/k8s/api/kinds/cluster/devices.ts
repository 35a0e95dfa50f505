import { withFields } from '../../../../lib/map-same.ts';
import type { FieldError } from '../../field-error.ts';
import { defineKind, specChanged, withOldMetadata } from '../../kind.ts';
import { immutableFields } from '../../metadata.ts';
import { age, columns } from '../../table.ts';
import { validateTemplateMetadata } from '../../validation/common-validation.ts';
import {
  type DeviceClass,
  defaultAllocation,
  defaultDeviceRequests,
  type ResourceClaim,
  type ResourceClaimTemplate,
  validateConfigurations,
  validateDeviceClaim,
  validateDeviceClaimStatus,
} from '../../validation/devices/device-claim.ts';
import { validateSelectors } from '../../validation/devices/device-selector.ts';
import { type ResourceSlice, validateSlice } from '../../validation/devices/device-slice.ts';
import { immutableSpec } from '../../validation/internal-form.ts';

const group = 'resource.k8s.io';

/** @source pkg/registry/resource/deviceclass/strategy.go */
export const deviceclasses = defineKind<DeviceClass>({
  group,
  kind: 'DeviceClass',
  plural: 'deviceclasses',
  namespaced: false,
  schema: 'resource.DeviceClass',
  raisesGeneration: specChanged,
  validate: ({ spec }) => [
    ...validateSelectors(spec?.selectors, 'spec.selectors'),
    ...validateConfigurations(spec?.config, 'spec.config'),
  ],
  columns: columns('Name,Age'),
  row: (deviceClass, nowMs) => [deviceClass.metadata.name, age(deviceClass, nowMs)],
});

/** @source pkg/registry/resource/resourceclaim/strategy.go */
export const resourceclaims = defineKind<ResourceClaim>({
  group,
  kind: 'ResourceClaim',
  plural: 'resourceclaims',
  namespaced: true,
  subresources: ['status'],
  schema: 'resource.ResourceClaim',
  initialStatus: {},
  defaults: (claim) =>
    defaultAllocation(
      claim.spec === undefined ? claim : withFields(claim, { spec: defaultDeviceRequests(claim.spec) }),
    ),
  validate: ({ spec }) => validateDeviceClaim(spec, 'spec'),
  revalidateOnUpdate: false,
  prepareStatusUpdate: withOldMetadata,
  validateStatusUpdate: validateDeviceClaimStatus,
  columns: columns('Name,State,Age'),
  row: (claim, nowMs) => [claim.metadata.name, stateOf(claim), age(claim, nowMs)],
});

/** @source pkg/registry/resource/resourceclaimtemplate/strategy.go */
export const resourceclaimtemplates = defineKind<ResourceClaimTemplate>({
  group,
  kind: 'ResourceClaimTemplate',
  plural: 'resourceclaimtemplates',
  namespaced: true,
  schema: 'resource.ResourceClaimTemplate',
  defaults(template) {
    const { spec } = template;
    if (spec?.spec === undefined) return template;
    return withFields(template, { spec: withFields(spec, { spec: defaultDeviceRequests(spec.spec) }) });
  },
  validate({ spec }) {
    const errors: FieldError[] = [];
    validateTemplateMetadata(errors, spec?.metadata, 'spec.metadata');
    return [...errors, ...validateDeviceClaim(spec?.spec, 'spec.spec')];
  },
  validateUpdate: immutableSpec('resource.ResourceClaimTemplateSpec'),
  columns: columns('Name,Age'),
  row: (template, nowMs) => [template.metadata.name, age(template, nowMs)],
});

/** @source pkg/registry/resource/resourceslice/strategy.go */
export const resourceslices = defineKind<ResourceSlice>({
  group,
  kind: 'ResourceSlice',
  plural: 'resourceslices',
  namespaced: false,
  schema: 'resource.ResourceSlice',
  raisesGeneration: specChanged,
  validate: validateSlice,
  validateUpdate: immutableFields('spec.pool.name', 'spec.driver', 'spec.nodeName'),
  columns: columns('Name,Node,Driver,Pool,Age'),
  row: (slice, nowMs) => [
    slice.metadata.name,
    slice.spec?.nodeName ?? '',
    slice.spec?.driver ?? '',
    slice.spec?.pool?.name ?? '',
    age(slice, nowMs),
  ],
  fieldLabels: ['spec.nodeName', 'spec.driver', 'spec.pool.name'],
  selectableFields: ({ spec }) => ({
    'spec.nodeName': spec?.nodeName ?? '',
    'spec.driver': spec?.driver ?? '',
    'spec.pool.name': spec?.pool?.name ?? '',
  }),
});

/** `pending`, `allocated,reserved`, `deleted,allocated` */
function stateOf({ metadata, status }: ResourceClaim): string {
  const isDeleted = metadata.deletionTimestamp !== undefined;
  const allocated = status?.allocation !== undefined;
  const reserved = allocated && (status.reservedFor?.length ?? 0) > 0;
  const states = [
    isDeleted && 'deleted',
    !allocated && !isDeleted && 'pending',
    allocated && 'allocated',
    reserved && 'reserved',
  ];
  return states.filter((state) => state !== false).join(',');
}
