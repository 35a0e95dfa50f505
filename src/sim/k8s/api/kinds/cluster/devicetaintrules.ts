import { ageOf, formatTime } from '../../../../lib/time/time.ts';
import type { FieldError } from '../../field-error.ts';
import { defineKind, specChanged, withOldMetadata } from '../../kind.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { Condition, KubeObject, Opt, Time, Typed } from '../../types.ts';
import { validateCount, validateStandardConditions } from '../../validation/common-validation.ts';
import { validateDeviceTaint, validatePoolName } from '../../validation/devices/device-slice.ts';
import { validateDriverName } from '../../validation/pods/volume-source-validation.ts';

export interface DeviceTaintRule extends Typed<'DeviceTaintRule'> {
  readonly spec: {
    /** Absent: the rule selects no device. */
    readonly deviceSelector?: Opt<{
      readonly driver?: Opt<string>;
      readonly pool?: Opt<string>;
      readonly device?: Opt<string>;
    }>;
    readonly taint: {
      readonly key: string;
      readonly value?: Opt<string>;
      readonly effect: string;
      readonly timeAdded?: Opt<Time>;
    };
  };
  readonly status?: Opt<{ readonly conditions?: Opt<readonly Condition[]> }>;
}

const MAX_CONDITIONS = 8;

/** @source pkg/registry/resource/devicetaintrule/strategy.go */
export const devicetaintrules = defineKind<DeviceTaintRule>({
  group: 'resource.k8s.io',
  kind: 'DeviceTaintRule',
  plural: 'devicetaintrules',
  namespaced: false,
  subresources: ['status'],
  schema: 'resource.DeviceTaintRule',
  unconditionalUpdate: false,
  initialStatus: {},
  raisesGeneration: specChanged,
  validate({ spec: { deviceSelector: { driver, pool, device } = {}, taint } }) {
    const errors: FieldError[] = [];
    if (driver !== undefined) validateDriverName(errors, driver, 'spec.deviceSelector.driver');
    if (pool !== undefined) validatePoolName(errors, pool, 'spec.deviceSelector.pool');
    if (device !== undefined) pushComplaints(errors, 'spec.deviceSelector.device', device, isDnsLabel(device));
    validateDeviceTaint(errors, taint, 'spec.taint');
    return errors;
  },
  prepareStatusUpdate: withOldMetadata,
  validateStatusUpdate({ status }) {
    const errors: FieldError[] = [];
    validateStandardConditions(errors, status?.conditions);
    validateCount(errors, status?.conditions ?? [], MAX_CONDITIONS, 'status.conditions');
    return errors;
  },
  columns: columns('Name,Key,Value,Effect,TimeAdded,Age'),
  row(rule, nowMs) {
    const { key, value = '', effect, timeAdded } = rule.spec.taint;
    const added = timeAdded === undefined ? '' : ageOf(timeAdded, nowMs);
    return [rule.metadata.name, key, value, effect, added, age(rule, nowMs)];
  },
});

function isRule(object: KubeObject | undefined): object is DeviceTaintRule {
  return object?.kind === devicetaintrules.kind && object.apiVersion === devicetaintrules.apiVersion;
}

/** The taint of a rule gets the current time if it has none, or if its effect changes and its time does not. Other objects stay as they are. */
export function withTaintTime(object: KubeObject, old: KubeObject | undefined, nowMs: number): KubeObject {
  if (!isRule(object)) return object;
  const { taint } = object.spec;
  const before = isRule(old) ? old.spec.taint : undefined;
  const isRenewed = before !== undefined && before.effect !== taint.effect && before.timeAdded === taint.timeAdded;
  if (taint.timeAdded !== undefined && !isRenewed) return object;
  return { ...object, spec: { ...object.spec, taint: { ...taint, timeAdded: formatTime(nowMs) } } };
}
