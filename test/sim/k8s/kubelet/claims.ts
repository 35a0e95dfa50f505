/** Pods with the volume `data`, and the claim `claim` that is bound to the PersistentVolume `pv`. */
import { objectOf, podOf } from './lone-kubelet.ts';

export const CLAIMED = { persistentVolumeClaim: { claimName: 'claim' } };

export function podWith(volume: object, spec: object = {}, name = 'web', mount: object = {}) {
  const volumeMounts = [{ name: 'data', mountPath: '/data', ...mount }];
  return podOf(name, { volumeMounts }, { volumes: [{ name: 'data', ...volume }], ...spec });
}

export function boundPair(spec: object, metadata: object = {}) {
  const capacity = { storage: '1Gi' };
  return [
    objectOf('PersistentVolume', 'pv', { spec: { capacity, accessModes: ['ReadWriteOnce'], ...spec } }, metadata),
    objectOf('PersistentVolumeClaim', 'claim', { spec: { volumeName: 'pv' }, status: { phase: 'Bound', capacity } }),
  ];
}
