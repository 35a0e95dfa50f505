import { withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import { invalid } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { FIELD_IMMUTABLE } from '../../metadata.ts';
import { defaultResourceList } from '../../pods/pod-defaults.ts';
import { canonicalQuantity } from '../../quantity.ts';
import { age, columns } from '../../table.ts';
import type { ResourceList, ResourceQuota } from '../../types.ts';
import { validateQuotaStatus, validateResourceQuota } from '../../validation/limit-validation.ts';

/** @source pkg/registry/core/resourcequota/strategy.go */
export const resourcequotas = defineKind<ResourceQuota>({
  kind: 'ResourceQuota',
  plural: 'resourcequotas',
  shortNames: ['quota'],
  namespaced: true,
  subresources: ['status'],
  schema: 'core.ResourceQuota',
  initialStatus: {},
  defaults(quota) {
    const { spec, status } = quota;
    const rounded = (list: ResourceList | undefined) => list && defaultResourceList(list);
    return withFields(quota, {
      spec: spec && withFields(spec, { hard: rounded(spec.hard) }),
      status: status && withFields(status, { hard: rounded(status.hard), used: rounded(status.used) }),
    });
  },
  validate: validateResourceQuota,
  validateStatusUpdate: validateQuotaStatus,
  validateUpdate({ spec }, old) {
    const [scopes, before] = [spec?.scopes, old.spec?.scopes].map((list) => [...new Set(list)].sort());
    return semanticEqual(scopes, before) ? [] : [invalid('spec.scopes', spec?.scopes, FIELD_IMMUTABLE)];
  },
  columns: columns('Name,Request,Limit,Age'),
  row(quota, nowMs) {
    const hard = quota.status?.hard ?? {};
    const used = quota.status?.used ?? {};
    const text = (limits: boolean): string =>
      Object.keys(hard)
        .sort()
        .filter((resource) => resource.startsWith('limits.') === limits)
        .map(
          (resource) =>
            `${resource}: ${canonicalQuantity(used[resource] ?? 0)}/${canonicalQuantity(hard[resource] ?? 0)}`,
        )
        .join(', ');
    return [quota.metadata.name, text(false), text(true), age(quota, nowMs)];
  },
});
