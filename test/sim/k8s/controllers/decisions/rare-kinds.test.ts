/** The controllers of ClusterTrustBundles, PodCertificateRequests, StorageVersionMigrations and DeviceTaintRules. */
import { describe, expect, it } from 'vitest';
import { enabledAccounts } from '../../../../../src/sim/k8s/controllers/manager/controller-names.ts';
import { sha256Hex } from '../../../../../src/sim/lib/certificates/certificate.ts';
import { answer, bench, conditionsIn, flagsOf, type Settings, sync } from './bench.ts';
import { condition, conditions, created, object, type Patch, spec, status } from './objects.ts';

describe('the publisher of the CA', () => {
  const signerName = 'kubernetes.io/kube-apiserver-serving';
  const name = `kubernetes.io:kube-apiserver-serving:${sha256Hex('CA').slice(0, 24)}`;
  const bundle = (called: string, trustBundle: string, signer = signerName) =>
    object('ClusterTrustBundle', called, spec({ signerName: signer, trustBundle }));
  it.each([
    [[bundle('other', 'x', 'x.io/s')], [`POST clustertrustbundles/${name}`]],
    [[bundle(name, 'CA')], []],
    [[bundle(name, 'changed')], [`PUT clustertrustbundles/${name}`]],
    [[bundle(name, 'CA'), bundle('old', 'x')], ['DELETE clustertrustbundles/old']],
  ])('case %#', (bundles, writes) => {
    const settings = { flags: ['--root-ca-file=/ca'], files: { '/ca': 'CA' } };
    expect(
      bench('kube-apiserver-serving-clustertrustbundle-publisher', bundles, settings).sync(signerName).writes,
    ).toEqual(writes);
  });
});

it.each([
  [890, { writes: [], againSeconds: 10 }],
  [900, { writes: ['DELETE podcertificaterequests/r'] }],
])('the cleaner finds a PodCertificateRequest that is %i seconds old', (seconds, outcome) => {
  expect(sync('podcertificaterequest-cleaner', [object('PodCertificateRequest', 'r', created(seconds))])).toMatchObject(
    outcome,
  );
});

describe('a StorageVersionMigration', () => {
  const migration = (name: string, ...patches: Patch[]) =>
    object('StorageVersionMigration', name, spec({ resource: { group: '', resource: 'secrets' } }), ...patches);
  const RUNNING = conditions(condition('Running'));
  const started = migration('m', RUNNING, status({ resourceVersion: '5' }));
  const secret = (name: string, resourceVersion: string) => ({
    metadata: { name, namespace: 'default', resourceVersion },
  });
  const reply = answer({
    metadata: { resourceVersion: '9' },
    items: [secret('a', '3'), secret('b', '5'), secret('c', '6')],
  });
  const run = (migrations: ReturnType<typeof migration>[], settings?: Settings, key = 'secrets') =>
    bench('storage-version-migrator', migrations, settings).sync(key);
  const STATUS = 'PUT storageversionmigrations/m/status';

  it('waits for an older one, and for one that runs', () => {
    expect(run([migration('a', created(5)), migration('m', created(9))]).writes).toEqual([STATUS]);
    expect(run([migration('a', created(9)), migration('m', created(5), RUNNING)], { reply })).toMatchObject({
      writes: [STATUS],
      status: { resourceVersion: '9' },
    });
  });

  it('patches the objects that are not newer than its start', () => {
    const outcome = run([started], { reply });
    expect(outcome.writes).toEqual(['PATCH secrets/a', 'PATCH secrets/b', STATUS]);
    expect(conditionsIn(outcome.status)).toEqual([
      'Running True MigrationRunning',
      'Succeeded True StorageVersionMigrationSucceeded',
    ]);
  });

  it.each([
    [403, [STATUS], '1/3 not yet migrated. migration encountered unhandled error: no'],
    [503, [STATUS, 'PATCH secrets/a', 'PATCH secrets/b', STATUS], '1/3 objects not yet migrated; transient error: no'],
  ])('reports a patch that failed with %i', (code, writes, message) => {
    const failure = {
      method: 'PATCH',
      path: '/api/v1/namespaces/default/secrets/b',
      status: code,
      reason: '',
      message: 'no',
    } as const;
    const outcome = run([started], { reply, failure });
    expect(outcome.writes).toEqual(writes);
    expect(JSON.stringify(outcome.body)).toContain(message);
  });

  it.each([
    [55, []],
    [60, ['Running True', 'Failed True StorageVersionMigrationFailed']],
  ])('of an unknown resource, after %i seconds: %j', (seconds, expected) => {
    const unknown = migration('m', RUNNING, created(seconds), spec({ resource: { group: '', resource: 'foo' } }));
    expect(conditionsIn(run([unknown], {}, 'foo').status)).toEqual(expected);
  });
});

describe('the status of a DeviceTaintRule', () => {
  const slice = (name: string, generation: number, ...devices: string[]) =>
    object(
      'ResourceSlice',
      name,
      spec({ driver: 'gpu.io', pool: { name: 'p', generation }, devices: devices.map((name) => ({ name })) }),
    );
  const slices = [slice('old', 1, 'a'), slice('new', 2, 'a', 'b')];
  it.each([
    ['NoExecute', {}, '"NotStarted"'],
    ['NoSchedule', {}, '"OtherEffect"'],
    ['None', {}, '2 published devices selected. 0 allocated devices'],
    ['None', { driver: 'gpu.io', device: 'a' }, '1 published device selected.'],
    ['None', undefined, '0 published devices selected.'],
  ])('with the effect %s and the selector %j has %s', (effect, deviceSelector, expected) => {
    const rule = object('DeviceTaintRule', 'r', spec({ deviceSelector, taint: { key: 'k', effect } }));
    expect(JSON.stringify(sync('device-taint-eviction', [rule, ...slices]).status)).toContain(expected);
  });

  it('is written once for each generation', () => {
    const reported = conditions(condition('EvictionInProgress', 'False', 5, { observedGeneration: 1 }));
    const rule = object('DeviceTaintRule', 'r', spec({ taint: { key: 'k', effect: 'None' } }), reported);
    expect(sync('device-taint-eviction', [rule]).writes).toEqual([]);
  });
});

it('--controllers also decides about the accounts of controllers that are dormant or not simulated', () => {
  const flags = flagsOf(['--controllers=svm,service-cidr-controller']);
  expect(enabledAccounts(flags)).toEqual(['storage-version-migrator-controller', 'service-cidrs-controller']);
});
