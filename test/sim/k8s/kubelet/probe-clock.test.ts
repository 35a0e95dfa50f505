import { beforeEach, describe, expect, it } from 'vitest';
import type { KubeletMemory } from '../../../../src/sim/k8s/kubelet/memory.ts';
import { simplePod, type TestCluster, testCluster } from './cluster.ts';

const isUp = { exec: { command: ['cat', '/tmp/up'] } };
const upAfter = (seconds: number) => `sleep ${seconds}; touch /tmp/up; sleep 9999`;
let cluster: TestCluster;

const status = () => cluster.pod('app')?.status?.containerStatuses?.[0];

function run(script: string, container: object, spec: object = {}) {
  const busybox = { image: 'busybox:1.36', command: ['sh', '-c', script] };
  cluster.create(simplePod('app', { ...busybox, ...container }, { nodeName: 'node-1', ...spec }));
}

/** Runs the cluster, and returns the seconds since the pod's arrival at which a probe of this kind ended. */
function probeTimes(kind: string, seconds: number): number[] {
  const kubelet = () => cluster.world.kernel.state.processes.get('node-1/kubelet')?.memory as KubeletMemory;
  const count = () => {
    const counts =
      kubelet()
        .pods.get(cluster.pod('app')?.metadata.uid ?? '')
        ?.containers.at(-1)?.probeCounts?.[kind] ?? {};
    return (counts['successful'] ?? 0) + (counts['failed'] ?? 0);
  };
  const times: number[] = [];
  const before = count();
  cluster.run(0.5);
  for (let second = 1; second <= seconds; second++) {
    cluster.run(1);
    while (before + times.length < count()) times.push(second);
  }
  return times;
}

beforeEach(() => {
  cluster = testCluster();
  cluster.create(simplePod('pulls', { image: 'busybox:1.36', command: ['sleep', '9999'] }, { nodeName: 'node-1' }));
  cluster.run(10);
});

describe("a probe's ticker", () => {
  it('gives a startup probe failureThreshold × periodSeconds', () => {
    run(upAfter(25), { startupProbe: { ...isUp, periodSeconds: 10, failureThreshold: 3 } });
    expect(probeTimes('Startup', 60)).toEqual([10, 20, 30]);
    expect(status()).toMatchObject({ restartCount: 0, started: true, ready: true });
  });

  it('runs the first liveness probe one period after the arrival of the pod', () => {
    run(upAfter(3), { livenessProbe: { ...isUp, periodSeconds: 30, failureThreshold: 1 } });
    expect(probeTimes('Liveness', 70)).toEqual([30, 60]);
    expect(status()?.restartCount).toBe(0);
  });

  it('skips the ticks within the initial delay', () => {
    run(upAfter(0), { livenessProbe: { ...isUp, periodSeconds: 10, initialDelaySeconds: 12 } });
    expect(probeTimes('Liveness', 35)).toEqual([20, 30]);
  });

  it('runs during the init containers', () => {
    const initContainers = [{ name: 'wait', image: 'busybox:1.36', command: ['sleep', '22'] }];
    run(upAfter(0), { livenessProbe: { ...isUp, periodSeconds: 10 } }, { initContainers });
    expect(probeTimes('Liveness', 45)).toEqual([30, 40]);
  });

  it('lets the liveness probe wait for its own tick after the startup probe', () => {
    run(upAfter(4), { startupProbe: { ...isUp, periodSeconds: 7 }, livenessProbe: { ...isUp, periodSeconds: 20 } });
    expect(probeTimes('Liveness', 45)).toEqual([20, 40]);
  });

  it('goes on across a restart of the container', () => {
    run('touch /tmp/up; sleep 24', { livenessProbe: { ...isUp, periodSeconds: 10 } });
    expect(probeTimes('Liveness', 45)).toEqual([10, 20, 30, 40]);
    expect(status()?.restartCount).toBe(1);
  });

  it('keeps a tick that falls during a probe', () => {
    const slow = { exec: { command: ['sleep', '99'] }, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 99 };
    run('sleep 9999', { livenessProbe: slow });
    expect(probeTimes('Liveness', 55)).toEqual([20, 30, 40, 50]);
  });
});

describe('a sync of the pod', () => {
  const seldom = { readinessProbe: { ...isUp, periodSeconds: 600 } };

  it('probes a container as soon as it runs', () => {
    run(upAfter(0), seldom);
    cluster.run(3);
    expect(status()?.ready).toBe(true);
  });

  it('probes an unready container within 90 seconds, and a ready one no more', () => {
    run(upAfter(5), seldom);
    const later = probeTimes('Readiness', 300).filter((second) => second > 5);
    expect(later).toHaveLength(1);
    expect(later[0]).toBeGreaterThan(60);
    expect(later[0]).toBeLessThan(94);
    expect(status()?.ready).toBe(true);
  });

  it('follows a change of the pod', () => {
    run(upAfter(5), seldom);
    cluster.run(10);
    expect(status()?.ready).toBe(false);
    const patch = { metadata: { annotations: { touched: 'yes' } } };
    cluster.ask('PATCH', '/api/v1/namespaces/default/pods/app', patch, 'application/merge-patch+json');
    cluster.run(1);
    expect(status()?.ready).toBe(true);
  });
});

it("a probe's command sees the last literal value of a variable, and none from valueFrom", () => {
  const env = [
    { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'TWICE', value: 'first' },
    { name: 'TWICE', value: 'last' },
    { name: 'EMPTY' },
  ];
  const command = ['ls', '/no-$(IP)-$(TWICE)-$(EMPTY)-$(UNKNOWN)'];
  run('sleep 9999', { env, readinessProbe: { exec: { command } } });
  cluster.run(5);
  expect(cluster.events('app')).toContain(
    'Unhealthy: Readiness probe failed: ls: /no--last--$(UNKNOWN): No such file or directory',
  );
});

it('only consecutive failures reach failureThreshold, because a success starts the count again', () => {
  // It passes three times and fails twice, over and over.
  const command = ['sh', '-c', 'echo >> /tmp/runs; test $(( ($(wc -l < /tmp/runs) - 1) % 5 )) -lt 3'];
  run('sleep 9999', { livenessProbe: { exec: { command }, periodSeconds: 2, failureThreshold: 3 } });
  cluster.run(35);
  expect(cluster.events('app').join()).toContain('Liveness probe failed');
  expect(status()?.restartCount).toBe(0);
  expect(cluster.events('app').join()).not.toContain('failed liveness probe');
});
