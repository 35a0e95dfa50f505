/** The rules of the subresources eviction, binding, scale and token. */
import { describe, expect, it } from 'vitest';
import type { Pod, Status } from '../../../../src/sim/k8s/api/types.ts';
import { CONTAINER, CORE, create, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith(['--service-account-max-token-expiration=2h']);
const PODS = `${CORE}/pods`;

describe('an eviction', () => {
  const BUDGETS = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
  const running = (ready: string) => ({
    phase: 'Running',
    conditions: [
      { type: 'Initialized', status: 'True' },
      { type: 'Ready', status: ready },
    ],
  });
  const [READY, UNREADY] = [running('True'), running('False')];
  const counts = (currentHealthy: number, desiredHealthy: number, disruptionsAllowed = 0) => ({
    currentHealthy,
    desiredHealthy,
    disruptionsAllowed,
  });
  let made = 0;

  /** Creates a pod with a budget of its own. @returns the name of both */
  function guarded(status: object, budget: object, spec: object = {}): string {
    const name = `p${made++}`;
    create(world, PODS, pod(name, { nodeName: 'a' }, { labels: { name } }), status);
    create(
      world,
      BUDGETS,
      { metadata: { name }, spec: { selector: { matchLabels: { name } }, ...spec } },
      { observedGeneration: 1, ...budget },
    );
    return name;
  }

  function evict(name: string, more: object = {}, query = {}): string {
    const answer = world.post(`${PODS}/${name}/eviction`, { metadata: { name }, ...more }, query);
    const cause = answer.status === 429 ? (answer.body as Status).details?.causes?.[0]?.message : undefined;
    return cause?.replace(`The disruption budget ${name} `, '') ?? verdict(answer);
  }

  const failing = (reason: string) => ({
    conditions: [
      {
        type: 'DisruptionAllowed',
        status: 'False',
        reason,
        message: 'why',
        lastTransitionTime: '2026-01-01T00:00:00Z',
      },
    ],
  });
  const REFUSES = 'does not allow evicting pods currently';
  it.each<[string, object, object, string]>([
    ['ready pod within the budget', READY, counts(3, 2, 1), 'ok'],
    ['ready pod at the minimum', READY, counts(2, 2), 'needs 2 healthy pods and has 2 currently'],
    ['ready pod while other evictions are under way', READY, counts(3, 2), REFUSES],
    ['ready pod when the controller gives a reason', READY, { ...counts(3, 2), ...failing('Other') }, `${REFUSES} (Other): why`],
    ['ready pod when the controller has failed', READY, { ...counts(0, 2), ...failing('SyncFailed') }, `${REFUSES} because it failed sync: why`],
    ['ready pod before the controller has seen the budget', READY, { ...counts(3, 2, 1), observedGeneration: 0 }, 'is still being processed by the server.'],
    ['pod that is not ready, of a healthy application', UNREADY, counts(2, 2), 'ok'],
    ['pod that is not ready, of a disrupted application', UNREADY, counts(1, 2), 'needs 2 healthy pods and has 1 currently'],
    ['pod that is not ready, when no healthy pod is wanted', UNREADY, counts(0, 0), 'needs 0 healthy pods and has 0 currently'],
    ['pending pod', { phase: 'Pending' }, counts(0, 2), 'ok'],
    ['succeeded pod', { phase: 'Succeeded' }, counts(0, 2), 'ok'],
    ['failed pod', { phase: 'Failed' }, counts(0, 2), 'ok'],
  ])('of a %s', (_what, status, budget, expected) => {
    expect(evict(guarded(status, budget))).toBe(expected);
  }); // biome-ignore format: a table

  it('under the policy AlwaysAllow spares only ready pods', () => {
    const always = { unhealthyPodEvictionPolicy: 'AlwaysAllow' };
    expect(evict(guarded(UNREADY, counts(1, 2), always))).toBe('ok');
    expect(evict(guarded(READY, counts(1, 2), always))).toContain('needs 2');
  });

  it('is charged once, marks the pod, and can be repeated', () => {
    const name = guarded(READY, counts(3, 2, 1));
    const conditions = () => objectOf<Pod>(world.get(`${PODS}/${name}`)).status?.conditions;
    expect(evict(name)).toBe('ok');
    const first = conditions();
    expect(first?.map(({ type }) => type)).toEqual(['Initialized', 'Ready', 'DisruptionTarget']);
    world.run(2);
    expect([evict(name), conditions()]).toEqual(['ok', first]);
    expect(world.get(`${BUDGETS}/${name}`).body).toMatchObject({
      status: {
        disruptionsAllowed: 0,
        disruptedPods: { [name]: expect.any(String) },
        conditions: [{ status: 'False' }],
      },
    });
  });

  it('fails for a pod with two budgets', () => {
    const name = guarded(READY, counts(3, 2, 1));
    create(world, BUDGETS, { metadata: { name: 'second' }, spec: { selector: { matchLabels: { name } } } });
    expect(evict(name)).toContain('500 This pod has more than one PodDisruptionBudget');
  });

  it('needs a pod, the same name in the body, and options that agree', () => {
    expect(evict('gone')).toBe('404 pods "gone" not found');
    expect(evict('gone', { metadata: { name: 'other' } })).toBe(
      '400 name in URL does not match name in Eviction object',
    );
    expect(evict('gone', { metadata: { name: 'gone', namespace: 'other' } })).toContain(
      '400 the namespace of the provided object',
    );
    expect(evict('gone', { deleteOptions: { dryRun: ['All'] } }, DRY)).toContain('404');
    expect(evict('gone', { deleteOptions: { dryRun: ['All', 'All'] } }, DRY)).toContain('Non-matching dry-run options');
    expect(evict('gone', { deleteOptions: { ignoreStoreReadErrorWithClusterBreakingPotential: true } })).toContain(
      'can not be set for pod eviction',
    );
    const forced = { ignoreStoreReadErrorWithClusterBreakingPotential: true };
    expect(world.delete(`${PODS}/gone`, forced).status).toBe(501);
    expect(world.put(`${PODS}/gone/eviction`, {}).status).toBe(405);
  });
});

describe('a binding', () => {
  const bind = (name: string, more: object = {}) =>
    verdict(world.post(`${PODS}/${name}/binding`, { metadata: { name }, target: { name: 'a' }, ...more }));
  const unschedulable = {
    conditions: [{ type: 'PodScheduled', status: 'False', lastTransitionTime: '2020-01-01T00:00:00Z' }],
    nominatedNodeName: 'b',
  };
  create(world, PODS, pod('waiting', {}, { annotations: { own: 'x' } }), unschedulable);
  create(world, PODS, pod('gated', { schedulingGates: [{ name: 'g' }] }));
  create(world, PODS, pod('leaving', {}, { finalizers: ['example.com/f'] }));
  world.delete(`${PODS}/leaving`);

  it.each<[string, object, RegExp]>([
    ['gated', {}, /^409 .*pod gated has non-empty .spec.schedulingGates$/],
    ['leaving', {}, /^409 .*pod leaving is being deleted, cannot be assigned to a host$/],
    ['waiting', { metadata: { name: 'other' } }, /^400 name in URL does not match name in Binding object$/],
    ['waiting', { metadata: { name: 'waiting', uid: 'old' } }, /^409 .*UID in precondition: old/],
    ['waiting', { target: { kind: 'Pod', name: 'a' } }, /target.kind: Unsupported value: "Pod"/],
    ['waiting', { target: {} }, /target.name: Required value/],
    ['waiting', { target: { name: 'Node_1' } }, /target.name: Invalid value: "Node_1"/],
    ['waiting', { metadata: { name: 'waiting', labels: { 'a b': '' } } }, /metadata.labels: Invalid value: "a b"/],
  ])('of the pod %s with %j is refused', (name, more, expected) => {
    expect(bind(name, more)).toMatch(expected);
  });

  it('sets the node and the condition, adds its annotations, and ends a nomination', () => {
    expect(
      bind('waiting', { metadata: { name: 'waiting', annotations: { by: 'y' } }, target: { kind: 'Node', name: 'a' } }),
    ).toBe('ok');
    const { metadata, spec, status } = objectOf<Pod>(world.get(`${PODS}/waiting`));
    expect([spec.nodeName, metadata.annotations, status?.nominatedNodeName]).toEqual([
      'a',
      { own: 'x', by: 'y' },
      undefined,
    ]);
    expect(status?.conditions).toMatchObject([
      { type: 'PodScheduled', status: 'True', lastTransitionTime: expect.not.stringMatching(/^2020/) },
    ]);
  });
});

describe('a scale', () => {
  const controllers = `${CORE}/replicationcontrollers`;
  create(world, controllers, {
    metadata: { name: 'rc' },
    spec: { template: { metadata: { labels: { a: 'b' } }, spec: { containers: [CONTAINER] } } },
  });
  it.each<[string, object, number, number]>([
    ['rc', {}, 2, 200],
    ['rc', {}, -1, 422],
    ['rc', { name: 'other' }, 2, 400],
    ['rc', { uid: 'old' }, 2, 409],
    ['rc', { resourceVersion: '1' }, 3, 409],
    ['gone', {}, 2, 404],
  ])('of %s with %j to %i is answered with %i', (name, metadata, replicas, status) => {
    expect(
      world.put(`${controllers}/${name}/scale`, { metadata: { name, ...metadata }, spec: { replicas } }).status,
    ).toBe(status);
  });
});

describe('a token request', () => {
  const ACCOUNTS = `${CORE}/serviceaccounts`;
  const account = create(world, ACCOUNTS, { metadata: { name: 'bot' } });
  const { uid } = create(world, PODS, pod('bot', { serviceAccountName: 'bot' })).metadata;
  const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: 'bot', uid };

  it.each<[string, object, RegExp]>([
    ['bot', { spec: { expirationSeconds: 599 } }, /^422 .*less than 10 minutes$/],
    ['bot', { spec: { expirationSeconds: 2 ** 32 } }, /^ok$/],
    ['bot', { spec: { expirationSeconds: 2 ** 32 + 1 } }, /^422 .*larger than 2\^32 seconds$/],
    ['bot', { metadata: { name: 'bot', uid: account.metadata.uid } }, /^ok$/],
    ['bot', { metadata: { name: 'other' } }, /^422 .*must match the service account name/],
    ['bot', { spec: { boundObjectRef: { ...boundObjectRef, uid: 'old' } } }, /^409 /],
    ['default', { spec: { boundObjectRef } }, /^400 .*pod running with different serviceaccount name/],
    ['gone', {}, /^404 serviceaccounts "gone" not found$/],
  ])('for %s with %j', (name, body, expected) => {
    expect(verdict(world.post(`${ACCOUNTS}/${name}/token`, body))).toMatch(expected);
  });

  it.each<[object, number]>([
    [{ expirationSeconds: 7_201 }, 7_200],
    [{ expirationSeconds: 3_607 }, 3_607],
    [{ expirationSeconds: 3_600, boundObjectRef }, 3_600],
    [
      {
        expirationSeconds: 3_607,
        boundObjectRef,
        audiences: ['https://kubernetes.default.svc.cluster.local', 'vault'],
      },
      3_607,
    ],
  ])('with %j gives a token for %i seconds, under a maximum of two hours', (spec, seconds) => {
    const { status } = objectOf<{ status: { token: string } }>(world.post(`${ACCOUNTS}/bot/token`, { spec }));
    const { exp, iat } = JSON.parse(Buffer.from(status.token.split('.')[1] ?? '', 'base64url').toString());
    expect(exp - iat).toBe(seconds);
  });
});
