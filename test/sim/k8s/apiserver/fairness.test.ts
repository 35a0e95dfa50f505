import { describe, expect, it } from 'vitest';
import { createWorld, FLAGS, type World } from './world.ts';

const FLOWS = '/apis/flowcontrol.apiserver.k8s.io/v1';

/** Creates a priority level for jane with one concurrency share. */
function giveJaneALevel(world: World, limitResponse: object): void {
  world.post(`${FLOWS}/prioritylevelconfigurations`, {
    metadata: { name: 'janes' },
    spec: { type: 'Limited', limited: { nominalConcurrencyShares: 1, borrowingLimitPercent: 0, limitResponse } },
  });
  const subjects = [{ kind: 'User', user: { name: 'jane' } }];
  const all = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] };
  world.post(`${FLOWS}/flowschemas`, {
    metadata: { name: 'jane' },
    spec: {
      priorityLevelConfiguration: { name: 'janes' },
      matchingPrecedence: 50,
      rules: [{ subjects, resourceRules: [all] }],
    },
  });
  world.run(1);
}

/** Sends `count` list requests at once. @returns their status codes */
function storm(world: World, count: number, user = 'jane/system:anything'): number[] {
  const answers = Array.from({ length: count }, () => world.send({ path: '/api/v1/nodes' }, 1, user));
  world.run(30);
  return answers.map((answer) => answer()?.status ?? 0);
}
const count = (statuses: readonly number[], status: number) => statuses.filter((one) => one === status).length;

describe('priority and fairness', () => {
  it('queues requests of a busy flow, rejects them when the queue is full, and does not affect other flows', () => {
    const world = createWorld([
      ...FLAGS.filter((flag) => !flag.includes('authorization')),
      '--authorization-mode=AlwaysAllow',
    ]);
    giveJaneALevel(world, { type: 'Queue', queuing: { queues: 1, handSize: 1, queueLengthLimit: 3 } });
    const statuses = storm(world, 20);
    const seats = 3;
    expect([count(statuses, 200), count(statuses, 429)]).toEqual([seats + 3, 20 - seats - 3]);
    expect(count(storm(world, 20, 'joe'), 200)).toBe(20);
    const metrics = String(world.get('/metrics').body);
    expect(metrics).toMatch(/^# not simulated: the other metrics/);
    expect(metrics).toContain('apiserver_flowcontrol_nominal_limit_seats{priority_level="janes"} 3\n');
    expect(metrics).toContain(
      'apiserver_flowcontrol_rejected_requests_total{flow_schema="jane",priority_level="janes",reason="queue-full"} 14\n',
    );
    expect(String(world.get('/debug/api_priority_and_fairness/dump_priority_levels').body)).toMatch(
      /^janes, +0, +true, +false, +0, +0, +6, +14, +0, +0$/m,
    );
  });

  it('gives a free seat to a request that waits, and not to a new one', () => {
    const world = createWorld();
    giveJaneALevel(world, { type: 'Queue', queuing: { queues: 1, handSize: 1, queueLengthLimit: 200 } });
    const answers = Array.from({ length: 150 }, () => world.send({ path: '/api/v1/nodes' }, 1, 'jane'));
    world.patch(`${FLOWS}/prioritylevelconfigurations/janes`, { spec: { limited: { nominalConcurrencyShares: 2 } } });
    expect(world.ask({ path: '/api/v1/nodes' }, 'jane').status).toBe(403);
    expect(answers.filter((answer) => answer() === undefined).length).toBeLessThan(10);
  });

  it('rejects a request that has waited for a quarter of the request timeout', () => {
    const world = createWorld([...FLAGS, '--request-timeout=100ms']);
    giveJaneALevel(world, { type: 'Queue', queuing: { queues: 2, handSize: 2, queueLengthLimit: 50 } });
    expect(count(storm(world, 80), 429)).toBeGreaterThan(0);
    expect(String(world.get('/metrics').body)).toContain('priority_level="janes",reason="time-out"}');
  });

  it('sends the priority level and Retry-After in headers', () => {
    const world = createWorld([...FLAGS, '--max-requests-inflight=1', '--max-mutating-requests-inflight=1']);
    giveJaneALevel(world, { type: 'Reject' });
    const answers = [1, 2].map(() => world.send({ path: '/api/v1/nodes' }, 1, 'jane'));
    world.run(1);
    const level = world.get(`${FLOWS}/prioritylevelconfigurations/janes`).body as { metadata: { uid: string } };
    expect(answers[0]?.()?.headers?.['x-kubernetes-pf-prioritylevel-uid']).toBe(level.metadata.uid);
    expect(answers[1]?.()).toMatchObject({
      status: 429,
      body: 'Too many requests, please try again later.\n',
      headers: { 'retry-after': '1', 'x-kubernetes-pf-prioritylevel-uid': level.metadata.uid },
    });
  });

  it('can be disabled: then reads and writes each have a limit', () => {
    const world = createWorld([...FLAGS, '--enable-priority-and-fairness=false', '--max-requests-inflight=5']);
    const statuses = storm(world, 20, 'joe');
    expect([count(statuses, 403), count(statuses, 429)]).toEqual([5, 15]);
    expect(count(storm(world, 20, 'root/system:masters'), 200)).toBe(20);
  });
});
