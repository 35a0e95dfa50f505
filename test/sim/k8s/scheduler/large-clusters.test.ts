/** How the running scheduler limits its work and its records when there are many nodes or pods. */
import { expect, it } from 'vitest';
import { ControlPlane, node, pod } from './small-api-server.ts';

const named = (prefix: string, count: number) => Array.from({ length: count }, (_, i) => `${prefix}-${i}`);
const NODES = named('node', 150).map((name) => node(name));

function decisionsFor(pods: readonly string[], cpu: string, fields: object = {}, nodes = NODES) {
  const file = JSON.stringify({
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    clientConnection: { kubeconfig: '/etc/kubernetes/scheduler.conf' },
    ...fields,
  });
  const plane = new ControlPlane(['--config=/c', '--leader-elect=false'], { '/c': file });
  plane.create(...nodes);
  plane.advance(1);
  plane.create(...pods.map((name) => pod(name, cpu)));
  plane.advance(1);
  return plane.scheduler.decisions;
}

it.each([
  [{}, 100],
  [{ percentageOfNodesToScore: 80 }, 120],
  [{ percentageOfNodesToScore: 80, profiles: [{ percentageOfNodesToScore: 70 }] }, 105],
  [{ percentageOfNodesToScore: 80, profiles: [{ percentageOfNodesToScore: 0 }] }, 100],
])('with %j, a search stops at %i of 150 nodes, and the next one goes on from there', (fields, count) => {
  const [first, second] = decisionsFor(['a', 'b'], '1', fields);
  expect([first?.feasible.length, first?.feasible[0], second?.feasible[0]]).toEqual([count, 'node-0', `node-${count}`]);
});

it('an attempt without any nodes does not disturb the search after a node has come', () => {
  const plane = new ControlPlane();
  plane.create(pod('web'));
  plane.advance(1);
  plane.create(node('node-1'));
  plane.advance(1);
  expect(plane.scheduler.decisions.map(({ attempt, node }) => [attempt, node])).toEqual([
    [1, ''],
    [2, 'node-1'],
  ]);
});

it('a decision records at most 128 rejected nodes, but counts all in its message', () => {
  const [decision] = decisionsFor(['big'], '9');
  expect([decision?.rejected.size, decision?.message]).toEqual([128, expect.stringContaining('150 Insufficient cpu')]);
});

it('only the last 32 decisions are kept', () => {
  const pods = named('web', 33);
  const decisions = decisionsFor(pods, '1m', {}, NODES.slice(0, 1));
  expect(decisions.map((decision) => decision.pod)).toEqual(pods.slice(1).map((name) => `default/${name}`));
});
