import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { nameIsDnsLabel } from '../../names.ts';
import { defaultTemplate } from '../../pods/pod-defaults.ts';
import { formatSelector, selectorOf } from '../../selector.ts';
import { age, columns, containerCells } from '../../table.ts';
import type { StatefulSet } from '../../types.ts';
import { templateWarnings } from '../../validation/pods/pod-warnings.ts';
import { validateCounts } from '../../validation/status-validation.ts';
import { claimSpecWarnings } from '../../validation/warnings.ts';
import { validateStatefulSet, validateStatefulSetUpdate } from '../../validation/workload-validation.ts';
import { defaultClaim } from '../storage/persistentvolumeclaims.ts';

const warnings = templateWarnings<StatefulSet>(({ spec }) => spec.template, 'spec.template', false);
const NEGATIVE_LIMIT =
  'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended';

/** @source pkg/registry/apps/statefulset/strategy.go, pkg/apis/apps/v1/defaults.go */
export const statefulsets = defineKind<StatefulSet>({
  group: 'apps',
  kind: 'StatefulSet',
  plural: 'statefulsets',
  shortNames: ['sts'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  schema: 'apps.StatefulSet',
  validateStatusUpdate: validateCounts(
    'replicas readyReplicas currentReplicas updatedReplicas availableReplicas observedGeneration collisionCount',
    'readyReplicas currentReplicas updatedReplicas availableReplicas',
    'status.readyReplicas',
  ),
  validateName: nameIsDnsLabel,
  initialStatus: { replicas: 0, availableReplicas: 0 },
  defaults: defaultStatefulSet,
  // A set that an older release has stored may lack a default, which is no change.
  raisesGeneration: (set, old) => specChanged(set, defaultStatefulSet(old)),
  validate: validateStatefulSet,
  revalidateOnUpdate: false,
  validateUpdate: validateStatefulSetUpdate,
  warnings(set, old) {
    const claims = set.spec.volumeClaimTemplates ?? [];
    return [
      ...warnings(set, old),
      ...claims.flatMap(({ spec }, i) => claimSpecWarnings(spec, `spec.volumeClaimTemplates[${i}]`)),
      ...((set.spec.revisionHistoryLimit ?? 0) < 0 ? [NEGATIVE_LIMIT] : []),
    ];
  },
  columns: columns('Name,Ready,Age|Containers,Images'),
  row: (set, nowMs) => [
    set.metadata.name,
    `${set.status?.readyReplicas ?? 0}/${set.spec.replicas ?? 0}`,
    age(set, nowMs),
    ...containerCells(set.spec.template?.spec?.containers),
  ],
  scale: {
    replicas: (set) => set.spec.replicas ?? 0,
    statusReplicas: (set) => set.status?.replicas ?? 0,
    selector: (set) => formatSelector(selectorOf(set.spec.selector)),
    withReplicas: (set, replicas) => ({ ...set, spec: { ...set.spec, replicas } }),
  },
});

function defaultStatefulSet(set: StatefulSet): StatefulSet {
  const { spec } = set;
  let updateStrategy = spec.updateStrategy ?? {};
  if (updateStrategy.type === undefined)
    updateStrategy = { rollingUpdate: {}, ...updateStrategy, type: 'RollingUpdate' };
  const { rollingUpdate } = updateStrategy;
  if (updateStrategy.type === 'RollingUpdate' && rollingUpdate !== undefined) {
    const { partition = 0, maxUnavailable = 1 } = rollingUpdate;
    updateStrategy = withFields(updateStrategy, {
      rollingUpdate: withFields(rollingUpdate, { partition, maxUnavailable }),
    });
  }
  const retention = spec.persistentVolumeClaimRetentionPolicy ?? {};
  const completeRetention = retention.whenDeleted !== undefined && retention.whenScaled !== undefined;
  let next = withFields(spec, {
    podManagementPolicy: spec.podManagementPolicy ?? 'OrderedReady',
    updateStrategy,
    persistentVolumeClaimRetentionPolicy: completeRetention
      ? retention
      : { whenDeleted: retention.whenDeleted ?? 'Retain', whenScaled: retention.whenScaled ?? 'Retain' },
    replicas: spec.replicas ?? 1,
    revisionHistoryLimit: spec.revisionHistoryLimit ?? 10,
    template: defaultTemplate(spec.template),
  });
  if (next.volumeClaimTemplates !== undefined) {
    const claims = mapSame(next.volumeClaimTemplates, (claim) =>
      defaultClaim(withFields(claim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim' })),
    );
    next = withFields(next, { volumeClaimTemplates: claims });
  }
  return withFields(set, { spec: next });
}
