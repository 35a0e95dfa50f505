/** The finer rules of spreading and of affinities; plugins.test.ts has the main ones. */
import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { selectorError } from '../../../../src/sim/k8s/scheduler/affinity-terms.ts';
import { HOST, node, nodeTerm, object, pod, podOn, podTerm, ZONE } from './plugin-objects.ts';
import { singlePlugin } from './single-plugin.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const inZone = (name: string, zone: string, labels = {}) => node(name, { labels: { [ZONE]: zone, ...labels } });
const ZONES = [inZone('a', 'east'), inZone('b', 'west')];
const fitting = (results: readonly string[]) => results.map((result) => result === 'fits');
const SPREAD = singlePlugin('PodTopologySpread');
const spreading = (whenUnsatisfiable: string, ...constraints: object[]) => ({
  topologySpreadConstraints: constraints.map((fields) => ({
    ...podTerm('web', ZONE),
    maxSkew: 1,
    whenUnsatisfiable,
    ...fields,
  })),
});

describe('a hard spread constraint', () => {
  const fits = (constraints: object[], others: readonly KubeObject[], metadata = {}) =>
    fitting(SPREAD.filter(pod('web', spreading('DoNotSchedule', ...constraints), metadata), [...ZONES, ...others]));
  const version = (value: string) => ({ labels: { app: 'web', version: value } });

  it('counts the pod itself only if the selector matches it', () => {
    expect(fits([{}], [podOn('a', 'web-1')])).toEqual([false, true]);
    expect(fits([podTerm('db', ZONE)], [podOn('a', 'db-1')])).toEqual([true, true]);
  });

  it('counts no pods with an empty or a missing selector', () => {
    const pods = [podOn('a', 'web-1', {}, version('1')), podOn('a', 'web-2', {}, version('1'))];
    expect(fits([{ labelSelector: {} }], pods)).toEqual([true, true]);
    expect(fits([{ labelSelector: undefined, matchLabelKeys: ['version'] }], pods, version('1'))).toEqual([true, true]);
  });

  it.each([
    [version('1'), false],
    [version('2'), true],
    [{}, false],
  ])('narrows its selector by the matchLabelKeys that the pod has: %j', (metadata, isFree) => {
    expect(fits([{ matchLabelKeys: ['version'] }], [podOn('a', 'web-1', {}, version('1'))], metadata)).toEqual([
      isFree,
      true,
    ]);
  });

  it('uses the emptiest domain once there are minDomains of them', () => {
    expect(fits([{ minDomains: 2 }], [podOn('a', 'web-1'), podOn('b', 'web-2')])).toEqual([true, true]);
  });

  it('adds up pods with different labels, like those of a StatefulSet', () => {
    const pods = Array.from({ length: 11 }, (_, i) => podOn(i % 2 === 0 ? 'a' : 'b', `web-${i}`, {}, version(`${i}`)));
    expect(fits([{}], pods)).toEqual([false, true]);
  });

  it('subtracts only the terminating pods', () => {
    expect(
      fits([{}], [podOn('a', 'web-1'), podOn('a', 'web-2', {}, { deletionTimestamp: '2026-01-01T08:00:00Z' })]),
    ).toEqual([false, true]);
  });

  it('must hold together with the others, on nodes that have all keys', () => {
    const nodes = [
      inZone('c', 'north', { rack: '1' }),
      inZone('d', 'south', { rack: '1' }),
      inZone('e', 'south', { rack: '2' }),
    ];
    const pods = [podOn('c', 'web-1'), podOn('d', 'web-2')];
    expect(fits([{}, { topologyKey: 'rack' }], [...nodes, ...pods])).toEqual([false, false, false, false, true]);
  });
});

describe('a soft spread constraint', () => {
  const soft = (...constraints: object[]) => spreading('ScheduleAnyway', ...constraints);

  it('gives all nodes the top score while there are no pods', () => {
    expect(SPREAD.score(pod('web', soft({})), [...ZONES, node('c')])).toEqual([100, 100, 0]);
  });

  it.each([
    ['a node that counts', inZone('c', 'east', { rack: '1', fast: 'yes' }), {}, 0],
    ['a node without all keys', inZone('c', 'east', { fast: 'yes' }), {}, 100],
    ['a node that the pod does not select', inZone('c', 'east', { rack: '1' }), {}, 100],
    [
      'such a node, with nodeAffinityPolicy Ignore',
      inZone('c', 'east', { rack: '1' }),
      { nodeAffinityPolicy: 'Ignore' },
      0,
    ],
  ])('scores a zone with a pod on %s', (_title, other, fields, expected) => {
    const labels = { rack: '1', fast: 'yes' };
    const web = pod('web', { ...soft(fields, podTerm('db', 'rack')), nodeSelector: { fast: 'yes' } });
    const objects = [
      inZone('a', 'east', labels),
      inZone('b', 'west', labels),
      other,
      podOn('c', 'web-1'),
      podOn('gone', 'web-2'),
    ];
    expect(SPREAD.score(web, objects).slice(0, 2)).toEqual([expected, 100]);
  });

  it('weighs a pod by the number of domains, and counts each selector apart', () => {
    const pods = [podOn('a', 'web-1'), podOn('a', 'web-2'), podOn('c', 'db-1'), podOn('c', 'db-2')];
    // Two zones and three hosts: round(2 ln 4) = 3 in the east, and round(2 ln 4 + 2 ln 5) = 6 on c.
    expect(
      SPREAD.score(pod('web', soft({}, podTerm('db', HOST))), [...ZONES, inZone('c', 'east'), node('d'), ...pods]),
    ).toEqual([50, 100, 0, 0]);
  });
});

describe('the default spread constraints', () => {
  const PLAIN = [node('a'), node('b'), node('c'), podOn('a', 'web-1')];
  const owned = (apiVersion: string, kind: string, controller = true) =>
    pod('web', {}, { ownerReferences: [{ apiVersion, kind, name: 'web', controller }] });
  const selecting = (kind: string, selector?: object) =>
    object(kind, 'web', { spec: { selector } }, { namespace: 'default' });
  const WEB = { app: 'web' };
  const OWNERS = [
    ['v1', 'ReplicationController', WEB],
    ['apps/v1', 'ReplicaSet', { matchLabels: WEB }],
    ['apps/v1', 'StatefulSet', { matchLabels: WEB }],
  ] as const;
  const ALL = OWNERS.map(([, kind, selector]) => selecting(kind, selector));

  it.each(OWNERS)('spread the pods of a controller of the kind %s %s', (apiVersion, kind, selector) => {
    expect(SPREAD.score(owned(apiVersion, kind), [...PLAIN, selecting(kind, selector)])).toEqual([50, 100, 100]);
    expect(SPREAD.score(owned(apiVersion, kind), PLAIN)[0]).toBeUndefined();
    expect(SPREAD.score(owned(apiVersion, kind, false), [...PLAIN, ...ALL])[0]).toBeUndefined();
    expect(SPREAD.score(owned('shop.test/v1', kind), [...PLAIN, ...ALL])[0]).toBeUndefined();
    expect(SPREAD.score(owned(apiVersion, 'Other'), [...PLAIN, ...ALL])[0]).toBeUndefined();
  });

  it.each([undefined, { app: 'db' }])('ignore a Service with the selector %j', (selector) => {
    expect(SPREAD.score(pod('web'), [...PLAIN, selecting('Service', selector)])[0]).toBeUndefined();
  });

  it('can be replaced by a list, which needs its keys on a node', () => {
    const listing = (whenUnsatisfiable: string) => ({
      args: { defaultingType: 'List', defaultConstraints: [{ topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable }] },
    });
    const objects = [...ZONES, node('c'), podOn('a', 'web-1'), selecting('Service', WEB)];
    expect(SPREAD.score(pod('web'), objects, listing('ScheduleAnyway'))).toEqual([0, 100, 0]);
    expect(fitting(SPREAD.filter(pod('web'), objects, listing('DoNotSchedule')))).toEqual([false, true, false]);
  });
});

describe('pod affinity', () => {
  const { filter, score } = singlePlugin('InterPodAffinity');
  const near = (...terms: object[]) => ({ affinity: { podAffinity: { [REQUIRED]: terms } } });
  const preferring = (kind: string, app: string, topologyKey = ZONE) => ({
    affinity: { [kind]: { [PREFERRED]: [{ weight: 10, podAffinityTerm: podTerm(app, topologyKey) }] } },
  });

  it.each([
    ['anywhere with the key, as the first of its group', 'web', [], [true, true, false]],
    ['only to its group, once that has a pod', 'web', [podOn('b', 'web-1')], [false, true, false]],
    [
      'anywhere with the key, if its group runs only on nodes without it',
      'web',
      [podOn('c', 'web-1'), podOn('gone', 'web-2')],
      [true, true, false],
    ],
    ['nowhere, while another group that it needs has no pod', 'db', [], [false, false, false]],
  ])('lets a pod go %s', (_title, app, pods, expected) => {
    expect(fitting(filter(pod('web', near(podTerm(app, ZONE))), [...ZONES, node('c'), ...pods]))).toEqual(expected);
  });

  it('needs one pod that matches all required terms', () => {
    const web = pod(
      'web',
      near(podTerm('db', ZONE), { labelSelector: { matchLabels: { tier: 'gold' } }, topologyKey: HOST }),
    );
    const pods = [
      podOn('a', 'db-1'),
      podOn('a', 'mail', {}, { labels: { tier: 'gold' } }),
      podOn('b', 'db-2', {}, { labels: { app: 'db', tier: 'gold' } }),
    ];
    expect(fitting(filter(web, [...ZONES, inZone('c', 'west'), ...pods]))).toEqual([false, true, false]);
  });

  it.each([
    ['draws a pod to one that prefers it', preferring('podAffinity', 'web'), {}, [100, 0]],
    ['keeps a pod from one that avoids it', preferring('podAntiAffinity', 'web'), {}, [0, 100]],
    ['ignores a preference for others', preferring('podAffinity', 'mail'), {}, [undefined, undefined]],
    ['ignores an aversion to others', preferring('podAntiAffinity', 'mail'), {}, [undefined, undefined]],
    ['ignores a need for others', near(podTerm('mail', ZONE)), {}, [undefined, undefined]],
    ['ignores a key that the node lacks', preferring('podAffinity', 'web', 'rack'), {}, [undefined, undefined]],
    [
      'ignores required terms with hardPodAffinityWeight 0',
      near(podTerm('web', ZONE)),
      { hardPodAffinityWeight: 0 },
      [undefined, undefined],
    ],
  ])('%s', (_title, spec, args, expected) => {
    expect(score(pod('web'), [...ZONES, podOn('a', 'db', spec)], { args })).toEqual(expected);
  });

  it.each([
    ['podAffinity', [100, 0]],
    ['podAntiAffinity', [0, 100]],
  ])("scores the pod's own %s in spite of ignorePreferredTermsOfExistingPods", (kind, expected) => {
    const args = { ignorePreferredTermsOfExistingPods: true };
    expect(score(pod('web', preferring(kind, 'db')), [...ZONES, podOn('a', 'db')], { args })).toEqual(expected);
  });

  it('gives 0 to all nodes if they are equally good', () => {
    expect(
      score(pod('web', preferring('podAffinity', 'db')), [...ZONES, podOn('a', 'db-1'), podOn('b', 'db-2')]),
    ).toEqual([0, 0]);
  });

  it.each([
    ['In', ['a']],
    ['NotIn', ['a']],
    ['Exists', []],
    ['DoesNotExist', []],
  ])('accepts a selector with %s %j', (operator, values) => {
    expect(selectorError({ matchExpressions: [{ key: 'app', operator, values }] })).toBeUndefined();
  });
});

describe('node affinity', () => {
  const { filter, score } = singlePlugin('NodeAffinity');
  const preferring = { [PREFERRED]: [{ weight: 5, preference: nodeTerm(ZONE, 'In', 'west') }] };
  it('selects nodes by name with NotIn too', () => {
    const nodeSelectorTerms = [{ matchFields: [{ key: 'metadata.name', operator: 'NotIn', values: ['a'] }] }];
    const web = pod('web', { affinity: { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms } } } });
    expect(score(web, ZONES, { args: { addedAffinity: preferring } })).toEqual([undefined, 100]);
  });

  it("applies the profile's addedAffinity to a pod without any affinity", () => {
    const addedAffinity = { [REQUIRED]: { nodeSelectorTerms: [nodeTerm(ZONE, 'In', 'west')] } };
    expect(fitting(filter(pod('web'), ZONES, { args: { addedAffinity } }))).toEqual([false, true]);
  });

  it('scores only if the pod has preferences', () => {
    expect(score(pod('web', { affinity: { nodeAffinity: preferring } }), ZONES)).toEqual([0, 100]);
    expect(score(pod('web'), ZONES)).toEqual([undefined, undefined]);
  });
});

it.each([
  ['PreferNoSchedule', 100],
  ['NoSchedule', 0],
])('a toleration with the effect %s gives a node with a PreferNoSchedule taint the score %i', (effect, expected) => {
  const nodes = [node('a', { spec: { taints: [{ key: 'old', effect: 'PreferNoSchedule' }] } })];
  const web = pod('web', { tolerations: [{ operator: 'Exists', effect }] });
  expect(singlePlugin('TaintToleration').score(web, nodes)).toEqual([expected]);
});
