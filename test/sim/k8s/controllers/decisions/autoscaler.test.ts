import { describe, expect, it } from 'vitest';
import { answer, bench, type Change, conditionsIn, queued, refusal, type Settings } from './bench.ts';
import {
  ago,
  condition,
  conditions,
  DELETING,
  meta,
  NOW,
  OTHER_APP,
  object,
  type Patch,
  patched,
  phase,
  pod,
  spec,
  status,
  times,
  workload,
} from './objects.ts';

const cpu = (averageUtilization: number) => ({
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
});
const amount = (name: string, averageValue: string) => ({
  type: 'Resource',
  resource: { name, target: { type: 'AverageValue', averageValue } },
});
const ofContainer = (container: string) => ({
  type: 'ContainerResource',
  containerResource: { ...cpu(50).resource, container },
});
const other = (type: string) => ({
  type,
  [type.toLowerCase()]: { metric: { name: 'queue' }, target: { type: 'Value' } },
});
const measuring = (...metrics: object[]) => spec({ metrics });
const hpa = (...patches: Patch[]) =>
  object(
    'HorizontalPodAutoscaler',
    'web',
    spec({ scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, maxReplicas: 20 }),
    measuring(cpu(50)),
    ...patches,
  );
const container = (name: string, more: object = {}) => ({ name, resources: { requests: { cpu: '100m' } }, ...more });
const startedAgo = (seconds: number, readySeconds: number, ready = 'True') =>
  status({ startTime: ago(seconds), conditions: [condition('Other'), condition('Ready', ready, readySeconds)] });
/** The millicores that a pod uses of its 100, if they are known. */
type Load = number | undefined | [number, Patch];
const FLAGS = ['--horizontal-pod-autoscaler-downscale-stabilization=0s'];

function start(patch: Patch, loads: Load[], settings: Settings = {}, replicas = loads.length) {
  const pods = loads.map((load, i) =>
    pod(`p${i}`, spec({ containers: [container('main')] }), startedAgo(900, 800), Array.isArray(load) ? load[1] : {}),
  );
  const items = loads.flatMap((load, i) => {
    const usage = { cpu: `${Array.isArray(load) ? load[0] : load}m`, memory: '2Mi' };
    return load === undefined
      ? []
      : { metadata: { name: `p${i}` }, timestamp: NOW, window: '15s', containers: [{ name: 'main', usage }] };
  });
  const objects = [hpa(patch), workload('Deployment', spec({ replicas })), ...pods];
  return bench('horizontal-pod-autoscaler', objects, { flags: FLAGS, reply: answer({ items }), ...settings });
}
const desired = (patch: Patch, loads: Load[], replicas?: number) =>
  start(patch, loads, {}, replicas).sync().status?.['desiredReplicas'];

describe('an autoscaler that aims at 50 % of the requested CPU', () => {
  const sidecar = (more: object) => spec({ initContainers: [container('side', more)] });
  it.each<[string, Load[], number]>([
    ['scales up in proportion', [100, 100], 4],
    ['scales down in proportion', [25, 25, 25, 25], 2],
    ['tolerates 8 % more', [54, 54], 2],
    ['does not tolerate 12 % more', [56, 56], 3],
    ['ignores a terminating pod', [50, [500, DELETING]], 2],
    ['ignores a failed pod', [25, 25, [500, phase('Failed')]], 1],
    ['counts a pending pod as idle when scaling up', [150, [500, phase('Pending')]], 3],
    ['leaves out a pending pod when scaling down', [25, 25, [500, phase('Pending')]], 1],
    ['counts a pod without metrics as idle when scaling up', [150, undefined], 3],
    ['counts it as fully used when scaling down', [0, 0, 0, undefined], 2],
    ['stays if that turns a decrease into an increase', [40, undefined], 2],
    ['stays if that turns an increase into a decrease', [60, undefined, undefined], 3],
    ['stays if that is within the tolerance', [104, undefined], 2],
    ['distrusts a starting pod that is not ready', [50, [150, startedAgo(299, 200, 'False')]], 2],
    ['distrusts a sample from before it was ready', [50, [150, startedAgo(299, 14)]], 2],
    ['trusts a sample from after that', [50, [150, startedAgo(299, 15)]], 4],
    ['trusts any sample after five minutes', [50, [150, startedAgo(300, 1)]], 4],
    ['distrusts a pod that has never been ready', [50, [150, startedAgo(900, 871, 'False')]], 2],
    ['trusts a pod that became unready later', [50, [150, startedAgo(900, 870, 'False')]], 4],
    ['distrusts a pod without a start time', [50, [150, status({ startTime: undefined })]], 2],
    ['distrusts a pod without conditions', [50, [150, conditions()]], 2],
    ["adds a sidecar's request", [[200, sidecar({ restartPolicy: 'Always' })]], 2],
    ["does not add an init container's", [[200, sidecar({})]], 4],
  ])('%s', (_, loads, replicas) => {
    expect(desired({}, loads)).toBe(replicas);
  });

  it('never scales against the direction of the load', () => {
    expect([desired({}, [150, undefined], 5), desired({}, [10, 10, 10, undefined], 2)]).toEqual([5, 2]);
  });
});

describe('an autoscaler', () => {
  it.each<[string, object[], Load[], number | undefined]>([
    ['follows the highest proposal', [cpu(100), cpu(25), cpu(50)], [50, 50], 4],
    ['scales up although a metric fails', [other('Pods'), cpu(25)], [50, 50], 4],
    ['does not scale down then', [other('Pods'), cpu(100)], [50, 50], undefined],
    [
      'needs no requests for an average value',
      [amount('cpu', '25m')],
      [[50, spec({ containers: [{ name: 'main' }] })]],
      2,
    ],
    ['assumes that value for a pod without metrics', [amount('cpu', '50m')], [0, 0, 0, undefined], 1],
    ['trusts the memory of a starting pod', [amount('memory', '1Mi')], [[0, startedAgo(1, 1, 'False')]], 2],
    [
      'may measure one container',
      [ofContainer('main')],
      [[100, spec({ containers: [container('main'), container('log')] })]],
      2,
    ],
  ])('%s', (_, metrics, loads, replicas) => {
    expect(start(measuring(...metrics), loads).sync().body).toMatchObject(
      replicas === undefined ? { kind: 'HorizontalPodAutoscaler' } : spec({ replicas }),
    );
  });

  it.each<[object, number, string]>([
    [cpu(50), 100, '4; reason: cpu resource utilization (percentage of request) above target'],
    [ofContainer('main'), 100, '4; reason: cpu container resource utilization (percentage of request) above target'],
    [amount('cpu', '50m'), 100, '4; reason: cpu resource above target'],
    [cpu(50), 10, '1; reason: All metrics below target'],
  ])('says why it scales (%#)', (metric, load, text) => {
    expect(start(measuring(metric), [load, load]).sync().events).toEqual([
      `Normal SuccessfulRescale New size: ${text}`,
    ]);
  });

  it('reports what it measured', () => {
    const { status: reported, actions } = start(
      measuring(cpu(50), amount('memory', '2Mi'), ofContainer('main')),
      [50],
    ).sync();
    const current = { averageUtilization: 50, averageValue: '50m' };
    expect(actions).toEqual([]);
    expect(reported?.['currentMetrics']).toEqual([
      { type: 'Resource', resource: { name: 'cpu', current } },
      { type: 'Resource', resource: { name: 'memory', current: { averageValue: '2Mi' } } },
      { type: 'ContainerResource', containerResource: { name: 'cpu', container: 'main', current } },
    ]);
    expect(conditionsIn(reported)).toEqual([
      'AbleToScale True ReadyForNewScale',
      'ScalingActive True ValidMetricFound',
      'ScalingLimited False DesiredWithinRange',
    ]);
  });

  const target = (scaleTargetRef: object) => spec({ scaleTargetRef });
  it.each<[string, Patch, Load[], Settings]>([
    ['no metrics returned', {}, [undefined], {}],
    ['pods might be unready', {}, [[50, phase('Pending')]], {}],
    ['no pods returned by selector', {}, [[50, OTHER_APP]], {}],
    ['missing request for cpu in container main', {}, [[50, spec({ containers: [{ name: 'main' }] })]], {}],
    ['FailedGetContainerResourceMetric', measuring(ofContainer('log')), [50], {}],
    [
      'container main not found in Pod p0',
      measuring(ofContainer('main')),
      [[50, spec({ containers: [container('log')] })]],
      {},
    ],
    ['failed to get cpu usage', measuring(amount('cpu', '1')), [undefined], {}],
    ['currently unable to handle the request (get pods.metrics.k8s.io)', {}, [50], { reply: refusal(503) }],
    ['resource metrics API: no', {}, [50], { reply: refusal(403) }],
    ['unable to get external metric default/queue', measuring(other('External')), [50], { reply: undefined }],
    ['unable to get metric queue: unable to fetch', measuring(other('Pods')), [50], {}],
    ['unable to get metric queue:  on default', measuring(other('Object')), [50], {}],
    ['no matches for kind "Widget" in group "apps"', target({ kind: 'Widget' }), [50], {}],
    ['could not find the requested resource', target({ kind: 'DaemonSet' }), [50], {}],
    ['deployments.apps "other" not found', target({ name: 'other' }), [50], {}],
  ])('warns: %s', (text, patch, loads, settings) => {
    expect(start(patch, loads, settings).sync().events[0]).toContain(text);
  });

  it('leaves a target without replicas alone', () => {
    const { actions, status: reported } = start({}, []).sync();
    expect([actions, conditionsIn(reported)[1]]).toEqual([[], 'ScalingActive False ScalingDisabled']);
  });

  it.each([
    [1, 2],
    [2, undefined],
    [3, undefined],
    [4, 3],
  ])('with the limits 2 and 3 brings %i replicas to %s before it asks for metrics', (replicas, wanted) => {
    const { result, status: reported } = start(
      spec({ minReplicas: 2, maxReplicas: 3 }),
      [],
      { reply: undefined },
      replicas,
    ).sync();
    expect([reported?.['desiredReplicas'], result.read === undefined]).toEqual([wanted, wanted !== undefined]);
  });

  const policies = [
    { type: 'Pods', value: 1, periodSeconds: 60 },
    { type: 'Percent', value: 50, periodSeconds: 60 },
  ];
  const behaving = (selectPolicy: string, more: object = {}) =>
    spec({
      behavior: { scaleUp: { policies, selectPolicy, ...more }, scaleDown: { policies, selectPolicy, ...more } },
    });
  it.each<[string, Patch, number, number, string]>([
    ['doubles at most', {}, 500, 10, 'ScaleUpLimit'],
    ['stops at maxReplicas', spec({ maxReplicas: 10 }), 500, 10, 'TooManyReplicas'],
    ['may reach maxReplicas', spec({ maxReplicas: 10 }), 100, 10, 'DesiredWithinRange'],
    ['stops at minReplicas', spec({ minReplicas: 2 }), 10, 2, 'TooFewReplicas'],
    ['may reach minReplicas', {}, 10, 1, 'DesiredWithinRange'],
    ['takes the largest step up', behaving('Max'), 500, 8, 'ScaleUpLimit'],
    ['takes the smallest step up', behaving('Min'), 500, 6, 'ScaleUpLimit'],
    ['takes the largest step down', behaving('Max'), 10, 2, 'ScaleDownLimit'],
    ['takes the smallest step down', behaving('Min'), 10, 4, 'ScaleDownLimit'],
    ['takes no step', behaving('Disabled'), 10, 5, 'ScaleDownLimit'],
    ['waits before it scales up', behaving('Max', { stabilizationWindowSeconds: 60 }), 500, 5, 'ScaleUpStabilized'],
    ['waits before it scales down', behaving('Max', { stabilizationWindowSeconds: 60 }), 10, 5, 'ScaleDownStabilized'],
  ])('with five replicas %s', (_, patch, load, replicas, reason) => {
    const reported = start(
      patch,
      times(5, () => load),
    ).sync().status;
    expect(reported?.['desiredReplicas']).toBe(replicas);
    expect(conditionsIn(reported).join()).toContain(reason);
  });

  it('counts its own steps against a policy for the period', () => {
    const controller = start(behaving('Min'), [500, 500]);
    controller.sync();
    controller.put(workload('Deployment', spec({ replicas: 3 })));
    const sizes = [59, 1].map((seconds) => {
      controller.wait(seconds);
      return controller.sync().status?.['desiredReplicas'];
    });
    expect(sizes).toEqual([3, 4]);
  });
});

describe('an autoscaler is evaluated', () => {
  const NAME = 'horizontal-pod-autoscaler';
  it.each<[string, number | undefined, Change, boolean]>([
    ['at once when it is new', 1, 'added', true],
    ['at once when its spec changes', 1, meta({ generation: 2 }), true],
    ['at once when it gets its first generation', undefined, meta({ generation: 1 }), true],
    ['not for a change of its status', 1, status({ currentReplicas: 2 }), false],
    ['not when it is deleted', 1, 'deleted', false],
  ])('%s', (_, generation, change, isQueued) => {
    expect(queued(NAME, [], hpa(meta({ generation })), change)).toHaveLength(Number(isQueued));
  });

  it('again after the sync period', () => {
    const period = (...flags: string[]) => start({}, [50], { flags }).sync().againSeconds;
    expect([period(), period('--horizontal-pod-autoscaler-sync-period=1m')]).toEqual([15, 60]);
  });

  it.each([
    [3, 3],
    [undefined, 0],
  ])('with the generation %s, and reports %s', (generation, observedGeneration) => {
    expect(start(meta({ generation }), [50]).sync().status).toMatchObject({ observedGeneration });
  });
});

it.each<[string, Patch, Load[], string[]]>([
  ['is set by a rescale', {}, [100], ['ScalingActive True ValidMetricFound', 'ScaledToZero False NotScaledToZero']],
  ['is not set otherwise', {}, [50], ['ScalingActive True ValidMetricFound']],
  [
    'is needed to scale from zero',
    spec({ minReplicas: 0, metrics: [other('External')] }),
    [],
    ['ScalingActive False ScalingDisabled'],
  ],
  [
    'lets the metrics decide at zero',
    patched(spec({ minReplicas: 0, metrics: [other('External')] }), conditions(condition('ScaledToZero'))),
    [],
    ['ScaledToZero True', 'ScalingActive False FailedGetExternalMetric'],
  ],
])('the condition ScaledToZero %s', (_, patch, loads, expected) => {
  const all = conditionsIn(start(patch, loads).sync().status);
  expect(all.filter((text) => /^(ScalingActive|ScaledToZero)/.test(text))).toEqual(expected);
});

it('two autoscalers of the same pods both stop scaling', () => {
  const { put, sync } = start({}, [100, 100]);
  put(hpa(meta({ name: 'second' })));
  for (const { actions, events, status } of [sync(), sync('default/second')]) {
    expect(actions).toEqual([]);
    expect(conditionsIn(status)).toContain('ScalingActive False AmbiguousSelector');
    expect(events[0]).toContain('more than one HPA (e.g. [default/web default/second])');
  }
});

it('an autoscaler says that it does not read an API of custom metrics', () => {
  const { put, sync } = start(measuring(other('Pods')), [100]);
  const group = 'custom.metrics.k8s.io';
  put({
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name: `v1.${group}` },
    spec: { group },
  });
  expect(sync().events[0]).toBe('Warning FailedGetPodsMetric not simulated: autoscaling by custom metrics');
});
