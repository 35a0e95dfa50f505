/** The scheduler as a process: its settings, its port and its end. */
import { describe, expect, it } from 'vitest';
import { mounting } from './plugin-objects.ts';
import { ControlPlane, node, pod } from './small-api-server.ts';

const ALONE = '--leader-elect=false';
const LOCALHOST = '127.0.0.1:10259';

/** @param file  fields of the configuration file; without them there is no file */
function started(flags: readonly string[], file?: object): ControlPlane {
  const text = JSON.stringify({
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    clientConnection: { kubeconfig: '/etc/kubernetes/scheduler.conf' },
    ...file,
  });
  const plane = new ControlPlane(file === undefined ? flags : ['--config=/c', ...flags], { '/c': text });
  plane.advance(1);
  return plane;
}

describe('leader election', () => {
  const DEFAULT = 'kube-system/kube-scheduler 15';
  const OWN = { resourceNamespace: 'shop', resourceName: 'file', leaseDuration: '40s' };
  const FLAGS = ['--leader-elect-resource-name=flag', '--leader-elect-lease-duration=20s'];

  it.each([
    ['is on by default', [], undefined, [DEFAULT]],
    ['is on with a file that does not mention it', [], {}, [DEFAULT]],
    ['is turned off by the file', [], { leaderElection: { leaderElect: false } }, []],
    [
      'is turned on by the flag in spite of the file',
      ['--leader-elect'],
      { leaderElection: { leaderElect: false } },
      [DEFAULT],
    ],
    ['is turned off by the flag in spite of the file', [ALONE], { leaderElection: { leaderElect: true } }, []],
    ['takes its Lease from the file', [], { leaderElection: OWN }, ['shop/file 40']],
    ['prefers flags to the file', FLAGS, { leaderElection: OWN }, ['shop/flag 20']],
  ])('%s', (_title, flags, file, expected) => {
    const plane = started(flags, file);
    const leases = plane
      .objects('/apis/coordination.k8s.io/v1/leases')
      .map(
        ({ metadata, spec }) =>
          `${metadata.namespace}/${metadata.name} ${Reflect.get(Object(spec), 'leaseDurationSeconds')}`,
      );
    expect([plane.stateOf('scheduler'), leases]).toEqual(['idle', expected]);
  });

  it('needs a Lease that lasts longer than the deadline for renewing it', () => {
    const plane = started(['--leader-elect-lease-duration=5s']);
    expect(plane.log('scheduler').at(-1)).toContain('leaseDuration must be greater than renewDeadline');
  });

  it('ends the leader when it cannot renew its Lease', () => {
    const plane = started([]);
    plane.api.denied = 'PUT leases';
    plane.advance(15);
    expect([plane.stateOf('scheduler'), plane.log('scheduler').at(-1)]).toEqual([
      'gone',
      expect.stringContaining('Leaderelection lost'),
    ]);
  });

  it.each([
    ['the leader gives up the Lease and exits', 'scheduler', true],
    ['a standby instance exits and leaves the Lease alone', 'second', false],
  ])('on SIGTERM %s', (_title, name, isReleased) => {
    const plane = started([]);
    plane.start('second', ['--secure-port=0']);
    plane.advance(0.2);
    plane.kernel.processes.signal(`cp-1/${name}`, 'SIGTERM');
    plane.advance(0.2);
    const [lease] = plane.objects('/apis/coordination.k8s.io/v1/leases');
    expect(plane.stateOf(name)).toBe('gone');
    expect(lease?.['spec']).toMatchObject({ holderIdentity: isReleased ? '' : expect.stringMatching(/^cp-1_/) });
  });
});

it.each([
  [['--feature-gates=Magic=true'], undefined, 'unrecognized feature gate: Magic'],
  [['--leader-elect-resource-lock=endpoints'], undefined, 'resourceLock value must be'],
  [['--secure-port=6443'], undefined, 'listen tcp 0.0.0.0:6443: bind: address already in use'],
  [[], { profiles: [{ plugins: { bind: { disabled: [{ name: '*' }] } } }] }, 'at least one bind plugin is needed'],
])('the scheduler exits with the flags %j and the file %j', (flags, file, error) => {
  const plane = started(flags, file);
  expect([plane.stateOf('scheduler'), plane.log('scheduler').at(-1)]).toEqual(['gone', expect.stringContaining(error)]);
});

it.each([
  ['VolumeLimitScaling=true', [true, true, true]],
  ['VolumeLimitScaling=false', [false, true, true]],
  ['AllAlpha=false', [true, true, true]],
  ['AllBeta=false', [false, false, true]],
])('--feature-gates=%s sets only the gates that it names', (text, expected) => {
  const gates = started([ALONE, `--feature-gates=${text}`]).scheduler.settings?.configuration.gates;
  expect([gates?.VolumeLimitScaling, gates?.StorageCapacityScoring, gates?.DynamicResourceAllocation]).toEqual(
    expected,
  );
});

describe('the rate limit', () => {
  const connection = { kubeconfig: '/etc/kubernetes/scheduler.conf', qps: 1, burst: 2 };
  const FLAGS = ['--kube-api-qps=1', '--kube-api-burst=3'];
  it.each([
    ['comes from the flags', FLAGS, undefined, 3],
    ['comes from the file if there is one', FLAGS, { clientConnection: connection }, 2],
    ['has the default burst if the file names none', FLAGS, {}, 5],
  ])('%s', (_title, flags, file, bound) => {
    const plane = started([ALONE, ...flags], file);
    plane.create(node('node-1', '8'), ...['a', 'b', 'c', 'd', 'e'].map((name) => pod(name)));
    plane.advance(0.5);
    expect(plane.events('Scheduled')).toHaveLength(bound);
  });
});

describe('the port of the scheduler', () => {
  const get = (plane: ControlPlane, path: string, more = {}) =>
    plane.request(LOCALHOST, { method: 'GET', path, ...more });

  it('answers probes, and gives no metrics to anonymous clients', () => {
    const plane = started([ALONE]);
    const statuses = {
      '/healthz': 200,
      '/livez': 200,
      '/readyz?verbose': 200,
      '/metrics': 403,
      '/configz': 501,
      '/other': 404,
    };
    for (const [path, status] of Object.entries(statuses)) expect(get(plane, path), path).toMatchObject({ status });
  });

  it('is alive but not ready until the caches are filled, while --master overrides the kubeconfig', () => {
    const plane = started([ALONE, '--master=https://10.0.0.1:6444']);
    expect([get(plane, '/livez'), get(plane, '/readyz')]).toMatchObject([{ status: 200 }, { status: 500 }]);
  });

  it.each([
    [[], true],
    [['--bind-address=::'], true],
    [['--bind-address=127.0.0.1'], false],
    [['--secure-port=0'], false],
  ])("with the flags %j is open on the host's address: %s", (flags, isOpen) => {
    const answer = started([ALONE, ...flags]).request('10.0.0.1:10259', { method: 'GET', path: '/healthz' });
    expect(answer).toEqual(isOpen ? { status: 200, body: 'ok' } : expect.stringContaining('refused'));
  });

  it('counts pending pods by queue and attempts by result', () => {
    const plane = started([ALONE]);
    const gated = pod('gated', '1', { schedulingGates: [{ name: 'wait' }] });
    plane.create(
      node('node-1'),
      pod('web'),
      pod('picky', '1', { nodeSelector: { disk: 'ssd' } }),
      pod('db', '1', mounting('none')),
      gated,
    );
    plane.advance(1);
    plane.api.refusal = 'no';
    plane.create(pod('refused'));
    plane.advance(0.1);
    const text = String(
      Reflect.get(Object(get(plane, '/metrics', { headers: { Authorization: 'Bearer test' } })), 'body'),
    );
    expect(
      text
        .match(/(?<=(queue|result)=)"\w+"\} \d+/g)
        ?.map((line) => line.replace(/["}]/g, ''))
        .sort(),
    ).toEqual(['active 0', 'backoff 1', 'error 1', 'gated 1', 'scheduled 1', 'unschedulable 2', 'unschedulable 2']);
  });
});
