import { withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import { duplicate, type FieldError, invalid, notSupported } from '../../field-error.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { validateImmutable } from '../../metadata.ts';
import { age, columns } from '../../table.ts';
import type { KubeObject } from '../../types.ts';
import { validateTokenExpiration } from '../../validation/pods/pod-volume-validation.ts';

export interface CSIDriver extends KubeObject {
  readonly spec?: {
    readonly attachRequired?: boolean;
    readonly podInfoOnMount?: boolean;
    readonly storageCapacity?: boolean;
    readonly requiresRepublish?: boolean;
    readonly fsGroupPolicy?: string;
    readonly seLinuxMount?: boolean;
    readonly preventPodSchedulingIfMissing?: boolean;
    readonly serviceAccountTokenInSecrets?: boolean;
    readonly tokenRequests?: readonly { readonly audience?: string; readonly expirationSeconds?: number }[];
    readonly volumeLifecycleModes?: readonly string[];
    readonly nodeAllocatableUpdatePeriodSeconds?: number;
  };
}

/** @source pkg/registry/storage/csidriver/strategy.go, pkg/apis/storage/v1/defaults.go */
export const csidrivers = defineKind<CSIDriver>({
  group: 'storage.k8s.io',
  kind: 'CSIDriver',
  plural: 'csidrivers',
  namespaced: false,
  schema: 'storage.CSIDriver',
  unconditionalUpdate: false,
  defaults(driver) {
    const spec = driver.spec ?? {};
    return withFields(driver, {
      spec: withFields(spec, {
        attachRequired: spec.attachRequired ?? true,
        podInfoOnMount: spec.podInfoOnMount ?? false,
        storageCapacity: spec.storageCapacity ?? false,
        fsGroupPolicy: spec.fsGroupPolicy ?? 'ReadWriteOnceWithFSType',
        volumeLifecycleModes:
          (spec.volumeLifecycleModes?.length ?? 0) > 0 ? (spec.volumeLifecycleModes ?? []) : PERSISTENT,
        requiresRepublish: spec.requiresRepublish ?? false,
        seLinuxMount: spec.seLinuxMount ?? false,
        preventPodSchedulingIfMissing: spec.preventPodSchedulingIfMissing ?? false,
      }),
    });
  },
  prepareUpdate(driver, old) {
    const generation = (old.metadata.generation ?? 0) + 1;
    return specChanged(driver, old) ? { ...driver, metadata: { ...driver.metadata, generation } } : driver;
  },
  validate({ spec = {} }) {
    const errors: FieldError[] = [];
    const { fsGroupPolicy = 'None', tokenRequests = [], volumeLifecycleModes = [] } = spec;
    if (!GROUP_POLICIES.includes(fsGroupPolicy)) {
      errors.push(notSupported('spec.fsGroupPolicy', fsGroupPolicy, GROUP_POLICIES));
    }
    tokenRequests.forEach(({ audience = '', expirationSeconds }, i) => {
      const field = `spec.tokenRequests[${i}]`;
      if (tokenRequests.findIndex((other) => (other.audience ?? '') === audience) < i) {
        errors.push(duplicate(`${field}.audience`, audience));
      } else if (expirationSeconds !== undefined) {
        validateTokenExpiration(errors, expirationSeconds, `${field}.expirationSeconds`);
      }
    });
    for (const mode of volumeLifecycleModes) {
      if (!MODES.includes(mode)) errors.push(notSupported('spec.volumeLifecycleModes', mode, MODES));
    }
    const { serviceAccountTokenInSecrets: inSecrets } = spec;
    if (inSecrets !== undefined && tokenRequests.length === 0)
      errors.push(
        invalid(
          'spec.serviceAccountTokenInSecrets',
          inSecrets,
          'serviceAccountTokenInSecrets is set but no tokenRequests are specified',
        ),
      );
    const { nodeAllocatableUpdatePeriodSeconds: period = 10 } = spec;
    if (period < 10) {
      const detail = 'must be greater than or equal to 10 seconds';
      errors.push(invalid('spec.nodeAllocatableUpdatePeriodSeconds', period, detail));
    }
    return errors;
  },
  validateUpdate(driver, old) {
    const errors: FieldError[] = [];
    validateImmutable(errors, driver.spec?.attachRequired, old.spec?.attachRequired, 'spec.attachedRequired');
    const [modes, before] = [driver.spec?.volumeLifecycleModes, old.spec?.volumeLifecycleModes];
    validateImmutable(errors, modes, before, 'spec.volumeLifecycleModes');
    return errors;
  },
  warnings({ spec = {} }, old) {
    const hasNewTokens =
      spec.tokenRequests !== undefined && !semanticEqual(spec.tokenRequests, old?.spec?.tokenRequests);
    return hasNewTokens && spec.serviceAccountTokenInSecrets === undefined ? [TOKENS_IN_ATTRIBUTES] : [];
  },
  columns: columns('Name,?AttachRequired,?PodInfoOnMount,?StorageCapacity,TokenRequests,?RequiresRepublish,Modes,Age'),
  row: (driver, nowMs) => [
    driver.metadata.name,
    driver.spec?.attachRequired ?? true,
    driver.spec?.podInfoOnMount ?? false,
    driver.spec?.storageCapacity ?? false,
    driver.spec?.tokenRequests?.map(({ audience }) => audience ?? '').join(',') ?? '<unset>',
    driver.spec?.requiresRepublish ?? false,
    driver.spec?.volumeLifecycleModes?.join(',') || '<none>',
    age(driver, nowMs),
  ],
});

const TOKENS_IN_ATTRIBUTES =
  'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes';
const GROUP_POLICIES = ['File', 'None', 'ReadWriteOnceWithFSType'];
const MODES = ['Persistent', 'Ephemeral'];
const PERSISTENT: readonly string[] = ['Persistent'];
