/**
 * Reports in the status of each DeviceTaintRule what it selects. The scheduler allocates no devices, so there is no pod to evict.
 * Models pkg/controller/devicetainteviction.
 */
import { objects, text } from '../../lib/fields.ts';
import { formatTime } from '../../lib/time/time.ts';
import type { DeviceTaintRule } from '../api/kinds/cluster/devicetaintrules.ts';
import { findCondition } from '../api/table.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { applyStatus } from './apply-status.ts';
import { defineController, type EventSpec, NOTHING_TO_DO, type View } from './controller.ts';
import { RESOURCE_CLAIMS, RESOURCE_SLICES } from './resources.ts';

const NAME = 'device-taint-eviction-controller';
const CONDITION = 'EvictionInProgress';

export const deviceTaintController = defineController({
  name: NAME,
  account: NAME,
  watches: ['devicetaintrules', RESOURCE_SLICES, RESOURCE_CLAIMS],
  startsOn: ({ resource }) => resource === 'devicetaintrules',
  workers: 8,
  keysOf: ({ resource, type, key }) => (resource === 'devicetaintrules' && type !== 'deleted' ? [key] : []),
  reconcile(name, view) {
    const rule = view.get('devicetaintrules', name);
    if (rule === undefined) return NOTHING_TO_DO;
    const observedGeneration = rule.metadata.generation;
    if (findCondition(rule.status?.conditions, CONDITION)?.observedGeneration === observedGeneration)
      return NOTHING_TO_DO;
    const lastTransitionTime = formatTime(view.nowMs);
    const condition = {
      type: CONDITION,
      status: 'False',
      observedGeneration,
      lastTransitionTime,
      ...report(rule, view),
    };
    const writes = [applyStatus('devicetaintrules', rule, NAME, { conditions: [condition] })];
    // Somebody has written an allocation into a claim.
    const message = 'not simulated: finding and evicting the pods that use a tainted device';
    const warning: EventSpec = { about: referenceTo(rule), type: 'Warning', reason: 'NotSimulated', message };
    return { writes, events: allocatedDevices(rule, view) > 0 ? [warning] : [] };
  },
});

function report(rule: DeviceTaintRule, view: View): { readonly reason: string; readonly message: string } {
  const { effect } = rule.spec.taint;
  if (effect === 'NoExecute') return { reason: 'NotStarted', message: '' };
  if (effect !== 'None') return { reason: 'OtherEffect', message: 'Eviction only happens for the NoExecute effect.' };
  const selected = (count: number, state: string) => `${count} ${state} device${count === 1 ? '' : 's'} selected.`;
  const sentences = [
    selected(publishedDevices(rule, view), 'published'),
    selected(allocatedDevices(rule, view), 'allocated'),
    '0 pods would be evicted in 0 different namespaces if the effect was NoExecute.',
    'This information will not be updated again. Recreate the DeviceTaintRule to trigger an update.',
  ];
  return { reason: 'NoEffect', message: sentences.join(' ') };
}

/** Only the slices of a pool's newest generation count. */
function publishedDevices(rule: DeviceTaintRule, view: View): number {
  const slices = [...view.list(RESOURCE_SLICES)].map(({ spec: { driver = '', pool = {}, devices = [] } = {} }) => ({
    driver,
    pool: pool.name ?? '',
    generation: pool.generation ?? 0,
    devices,
  }));
  return slices.flatMap(({ driver, pool, generation, devices }) =>
    slices.some((other) => other.driver === driver && other.pool === pool && other.generation > generation)
      ? []
      : devices.filter((device) => selects(rule, { driver, pool, device: text(device, 'name') })),
  ).length;
}

function allocatedDevices(rule: DeviceTaintRule, view: View): number {
  return [...view.list(RESOURCE_CLAIMS)]
    .flatMap((claim) => objects(claim, 'status', 'allocation', 'devices', 'results'))
    .filter((result) => selects(rule, result)).length;
}

/** @param device  has the fields of a selector: `driver`, `pool` and `device` */
function selects({ spec: { deviceSelector } }: DeviceTaintRule, device: object): boolean {
  if (deviceSelector === undefined) return false;
  return Object.entries(deviceSelector).every(([field, wanted]) => text(device, field) === wanted);
}
