/** Probes, hooks and grace periods while containers are stopped or replaced. */
import { describe, expect, it } from 'vitest';
import { simplePod, testCluster } from './cluster.ts';

const cluster = testCluster();
const PATCH = 'application/strategic-merge-patch+json';
const pathOf = (name: string) => `/api/v1/namespaces/default/pods/${name}`;
const shell = (script: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const STUBBORN = shell("trap 'touch /tmp/down; echo term' TERM; while true; do sleep 1; done");
const POLITE = shell("trap 'exit 0' TERM; while true; do sleep 1; done");
const exec = (script: string) => ({ exec: { command: ['sh', '-c', script] } });
const probe = (script: string) => ({ ...exec(script), periodSeconds: 2, failureThreshold: 1 });
const sidecar = (name: string, container: object) => ({ name, restartPolicy: 'Always', ...container });
const statusOf = (name: string) => cluster.pod(name)?.status;
const mainOf = (name: string) => statusOf(name)?.containerStatuses?.[0];
const logOf = (name: string, container: string) =>
  cluster.ask('GET', `${pathOf(name)}/log?container=${container}`).body;

function start(name: string, container: object, spec: object = {}, seconds = 8): void {
  cluster.create(simplePod(name, container, { nodeName: 'node-1', ...spec }));
  cluster.run(seconds);
}

function remove(name: string, seconds: number, gracePeriodSeconds?: number): void {
  cluster.ask('DELETE', pathOf(name), { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds });
  cluster.run(seconds);
}

describe('a terminating pod', () => {
  const grace = { terminationGracePeriodSeconds: 20 };

  it.each([
    ['after SIGTERM', 'term', {}],
    ['during its preStop hook', 'hook', { lifecycle: { preStop: exec('touch /tmp/down; sleep 15') } }],
  ])('fails its readiness probe %s, and has no liveness probe any more', (_when, name, more) => {
    const check = probe('test ! -e /tmp/down');
    start(name, { ...STUBBORN, readinessProbe: check, livenessProbe: check, ...more }, grace);
    expect(mainOf(name)?.ready).toBe(true);
    remove(name, 6);
    expect(mainOf(name)).toMatchObject({ ready: false, state: { running: {} } });
    expect(cluster.events(name).join()).not.toContain('Liveness');
  });

  it('is not ready once its server has exited, although a sidecar still runs', () => {
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 1 };
    start('server', { readinessProbe }, { ...grace, initContainers: [sidecar('side', STUBBORN)] }, 15);
    expect(mainOf('server')?.ready).toBe(true);
    remove('server', 8);
    expect(mainOf('server')?.ready).toBe(false);
  });

  it("runs the sidecars' hooks at once, and signals the sidecars in reverse order within one grace period", () => {
    const lifecycle = { preStop: exec('touch /tmp/hook') };
    const reporter = shell("trap 'echo term' TERM; while true; do rm /tmp/hook 2>&- && echo hook; sleep 1; done");
    const initContainers = [sidecar('first', { ...reporter, lifecycle }), sidecar('second', STUBBORN)];
    start('order', { ...POLITE, lifecycle: { preStop: { sleep: { seconds: 8 } } } }, { ...grace, initContainers }, 12);
    remove('order', 5);
    expect([logOf('order', 'first'), logOf('order', 'second')]).toEqual(['hook\n', '']);
    cluster.run(10);
    expect([logOf('order', 'first'), logOf('order', 'second')]).toEqual(['hook\n', 'term\n']);
    cluster.run(11);
    expect(cluster.pod('order')).toBeUndefined();
  });

  it('keeps its grace period after a second deletion with a shorter one', () => {
    start('twice', STUBBORN, grace);
    remove('twice', 2);
    remove('twice', 10, 1);
    expect(mainOf('twice')?.state?.running).toBeDefined();
    cluster.run(12);
    expect(cluster.pod('twice')).toBeUndefined();
  });

  it('runs its preStop hook even without a grace period', () => {
    start('zero', { ...STUBBORN, lifecycle: { preStop: exec('exit 1') } }, { terminationGracePeriodSeconds: 0 });
    remove('zero', 5);
    expect(cluster.events('zero')).toContain('FailedPreStopHook: PreStopHook failed');
  });

  it('fails at its deadline only when its containers have stopped', () => {
    start('late', STUBBORN, { terminationGracePeriodSeconds: 10, activeDeadlineSeconds: 6 }, 10);
    expect(statusOf('late')?.phase).toBe('Running');
    expect(statusOf('late')?.conditions).toContainEqual(expect.objectContaining({ type: 'Ready', status: 'False' }));
    cluster.run(10);
    expect(statusOf('late')).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' });
    expect(mainOf('late')?.state?.terminated?.exitCode).toBe(137);
  });
});

describe('a container that the kubelet kills', () => {
  it('restarts after a failed liveness probe although it exits with 0 under OnFailure', () => {
    const livenessProbe = { ...probe('false'), initialDelaySeconds: 5 };
    start('polite', { ...POLITE, livenessProbe }, { restartPolicy: 'OnFailure' }, 10);
    expect(statusOf('polite')?.phase).toBe('Running');
    expect(mainOf('polite')).toMatchObject({ restartCount: 1, lastState: { terminated: { exitCode: 0 } } });
    remove('polite', 0);
  });

  it('restarts without a back-off while it lives longer than that', () => {
    start('slow', { ...POLITE, livenessProbe: { ...probe('false'), initialDelaySeconds: 12 } }, {}, 48);
    expect(mainOf('slow')?.restartCount).toBe(3);
    expect(cluster.events('slow').join()).not.toContain('BackOff');
    cluster.run(14);
    expect(mainOf('slow')?.state?.waiting?.reason).toBe('CrashLoopBackOff');
    remove('slow', 0);
  });

  it('gets the grace period of the probe that failed', () => {
    const livenessProbe = { ...probe('false'), initialDelaySeconds: 3, terminationGracePeriodSeconds: 2 };
    const initContainers = [sidecar('side', { ...STUBBORN, livenessProbe })];
    start('quick', POLITE, { terminationGracePeriodSeconds: 500, initContainers }, 9);
    expect(statusOf('quick')?.initContainerStatuses?.[0]?.restartCount).toBe(1);
    expect(cluster.events('quick')).toContain('Killing: Init container side failed liveness probe');
    remove('quick', 0, 1);
  });
});

describe('a new image', () => {
  it('replaces a sidecar', () => {
    start('swap', POLITE, { initContainers: [sidecar('side', POLITE)] });
    cluster.ask('PATCH', pathOf('swap'), { spec: { initContainers: [{ name: 'side', image: 'alpine:3.20' }] } }, PATCH);
    cluster.run(10);
    expect(statusOf('swap')?.initContainerStatuses?.[0]).toMatchObject({ restartCount: 1, state: { running: {} } });
  });

  it('replaces a container that is never restarted otherwise, and reports no exit in between', () => {
    start('once', { ...POLITE, readinessProbe: probe('true') }, { restartPolicy: 'Never' });
    cluster.ask('PATCH', pathOf('once'), { spec: { containers: [{ name: 'main', image: 'alpine:3.21' }] } }, PATCH);
    cluster.run(10);
    expect(mainOf('once')).toMatchObject({ ready: true, restartCount: 1, state: { running: {} } });
  });

  it('ends the back-off', () => {
    start('crash', shell('test -e /etc/alpine-release && sleep 999'), {}, 60);
    expect(mainOf('crash')).toMatchObject({ restartCount: 3, state: { terminated: { exitCode: 1 } } });
    cluster.ask('PATCH', pathOf('crash'), { spec: { containers: [{ name: 'main', image: 'alpine:3.20' }] } }, PATCH);
    cluster.run(5);
    expect(mainOf('crash')?.image).toContain('alpine');
  });
});

describe('a pod that is initializing', () => {
  it('goes on although a sidecar crashes', () => {
    const initContainers = [sidecar('side', shell('sleep 3; exit 1')), { name: 'init', ...shell('sleep 9') }];
    start('init', POLITE, { initContainers }, 16);
    expect(mainOf('init')?.state?.running).toBeDefined();
  });

  it('starts an ephemeral container', () => {
    start('stuck', POLITE, { initContainers: [{ name: 'init', ...POLITE }] });
    const patch = { spec: { ephemeralContainers: [{ name: 'debug', ...POLITE }] } };
    cluster.ask('PATCH', `${pathOf('stuck')}/ephemeralcontainers`, patch, PATCH);
    cluster.run(5);
    expect(statusOf('stuck')).toMatchObject({ ephemeralContainerStatuses: [{ state: { running: {} } }] });
  });
});
