/**
 * Volume expander: announces that a claim waits for the resizer of its storage driver. Built-in volume types that it could enlarge itself are not simulated.
 * Models pkg/controller/volume/expand/expand_controller.go.
 */

import { quantityValue } from '../../api/quantity.ts';
import type { PersistentVolumeClaim, ResourceList } from '../../api/types.ts';
import { requestOf } from '../../api/volume-match.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { defineController, NOTHING_TO_DO } from '../controller.ts';

export const volumeExpanderController = defineController({
  name: 'persistentvolume-expander-controller',
  account: 'expand-controller',
  eventSource: 'volume_expand',
  watches: ['persistentvolumeclaims'],
  startsOn: ({ resource, object }) => resource === 'persistentvolumeclaims' && wantsMore(object),
  workers: 1,
  keysOf({ key, object, old, type }) {
    const hasChanged = old === undefined || requestOf(old) !== requestOf(object);
    return type === 'updated' && hasChanged && wantsMore(object) ? [key] : [];
  },
  reconcile(key, view) {
    const claim = view.get('persistentvolumeclaims', key);
    if (claim === undefined || !wantsMore(claim)) return NOTHING_TO_DO;
    const message = 'waiting for an external controller to expand this PVC';
    return {
      writes: [],
      events: [{ about: referenceTo(claim), type: 'Normal', reason: 'ExternalExpanding', message }],
    };
  },
});

function wantsMore(claim: PersistentVolumeClaim): boolean {
  const { status } = claim;
  const capacity = (status?.['capacity'] as ResourceList | undefined)?.['storage'];
  return status?.phase === 'Bound' && capacity !== undefined && requestOf(claim) > quantityValue(capacity);
}
