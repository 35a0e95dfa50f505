/** The expected values are those of k8s.io/component-helpers, which the scheduler and the volume binder call. */
import { describe, expect, it } from 'vitest';
import { matchesTermsByLabels } from '../../../../src/sim/k8s/api/pods/node-selector.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../../src/sim/k8s/api/types.ts';
import { mismatch } from '../../../../src/sim/k8s/api/volume-match.ts';

describe('a node selector', () => {
  it.each([
    ['Gt', '3', '4', true],
    ['Gt', '4', '4', false],
    ['Lt', '10', '9', true],
    ['Lt', '10', 'nine', false],
    ['Lt', 'ten', '9', false],
    ['Other', '9', '9', false],
  ])('with %s %s, for the label %s: %s', (operator, limit, cores, matches) => {
    const terms = [{ matchExpressions: [{ key: 'cores', operator, values: [limit] }] }];
    expect(matchesTermsByLabels(terms, { cores })).toBe(matches);
  });
});

describe('a claim that names a volume', () => {
  const common = { apiVersion: 'v1', metadata: { name: 'a' } };
  const volume: PersistentVolume = { ...common, kind: 'PersistentVolume', spec: { accessModes: ['ReadWriteOnce'] } };

  it.each<[PersistentVolumeClaim['spec'], string]>([
    [{ storageClassName: 'fast' }, 'storageClassName does not match'],
    [{ volumeMode: 'Block' }, 'incompatible volumeMode'],
    [{ accessModes: ['ReadWriteMany'] }, 'incompatible accessMode'],
  ])('does not get it with %j', (spec, reason) => {
    expect(mismatch(volume, { ...common, kind: 'PersistentVolumeClaim', spec })).toBe(reason);
  });

  it('does not get it while it is being deleted', () => {
    const deleted = { ...volume, metadata: { name: 'a', deletionTimestamp: '2020-01-01T00:00:00Z' } };
    expect(mismatch(deleted, { ...common, kind: 'PersistentVolumeClaim', spec: {} })).toBe(
      'the volume is marked for deletion "a"',
    );
  });
});
