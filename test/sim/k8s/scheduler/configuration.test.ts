/** Which KubeSchedulerConfigurations are valid, and which plugins their profiles get. */
import { describe, expect, it } from 'vitest';
import {
  DEFAULT_GATES,
  type ProfileConfiguration,
  profileError,
  resolveConfiguration,
} from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { parseConfiguration } from '../../../../src/sim/k8s/scheduler/configuration-file.ts';

function errorOf(given: object, gates = {}): string {
  const result = resolveConfiguration(given, { ...DEFAULT_GATES, ...gates });
  return result.ok ? '' : result.error;
}

function profileOf(plugins: ProfileConfiguration['plugins'], gates = {}) {
  const result = resolveConfiguration({ profiles: [{ plugins }] }, { ...DEFAULT_GATES, ...gates });
  if (!result.ok) throw new Error(result.error);
  return result.configuration.profiles[0]!;
}

const CREATING = 'initializing profiles: creating profile for scheduler name default-scheduler: ';
const named = (...names: string[]) => names.map((name) => ({ name }));
const withArgs = (name: string, args: object) => ({ profiles: [{ pluginConfig: [{ name, args }] }] });

// biome-ignore format: one line for each case
it.each([
  [{ parallelism: 1, percentageOfNodesToScore: 100, podInitialBackoffSeconds: 1, podMaxBackoffSeconds: 1 }, ''],
  [{ parallelism: 0 }, 'parallelism: Invalid value: 0: should be an integer value greater than zero'],
  [{ percentageOfNodesToScore: -1 }, 'percentageOfNodesToScore: Invalid value: -1: not in valid range [0-100]'],
  [{ profiles: [{ percentageOfNodesToScore: 101 }] }, 'profiles[0].percentageOfNodesToScore: Invalid value: 101: not in valid range [0-100]'],
  [{ podInitialBackoffSeconds: 0 }, 'podInitialBackoffSeconds: Invalid value: 0: must be greater than 0'],
  [{ podInitialBackoffSeconds: 11 }, 'podMaxBackoffSeconds: Invalid value: 10: must be greater than or equal to PodInitialBackoffSeconds'],
  [{ profiles: [{ schedulerName: '' }] }, 'profiles[0].schedulerName: Required value'],
  [{ profiles: [{ schedulerName: 'a' }, { schedulerName: 'a' }] }, 'profiles[1].schedulerName: Duplicate value: {}'],
  [{ profiles: [{ pluginConfig: named('NodeAffinity', 'NodeAffinity') }] }, 'profiles[0].pluginConfig[1]: Duplicate value: "NodeAffinity"'],
  [{ profiles: [{ plugins: { filter: { enabled: named('Magic') } } }] }, `${CREATING}FilterPlugin "Magic" does not exist`],
  [{ profiles: [{ plugins: { filter: { enabled: named('NodeName', 'NodeName') } } }] }, `${CREATING}plugin "NodeName" already registered as "FilterPlugin"`],
])('checks the configuration %j', (given, error) => {
  expect(errorOf(given)).toBe(error);
});

describe('the arguments of plugins', () => {
  const ARGS = 'profiles[0].pluginConfig[0].args';
  const constraint = { maxSkew: 1, topologyKey: 'rack', whenUnsatisfiable: 'DoNotSchedule' };
  const listing = (...changes: object[]) => ({
    defaultingType: 'List',
    defaultConstraints: changes.map((change) => ({ ...constraint, ...change })),
  });
  // biome-ignore format: one line for each case
  it.each([
    ['DefaultPreemption', { minCandidateNodesPercentage: 0 }, ''],
    ['DefaultPreemption', { minCandidateNodesPercentage: 100, minCandidateNodesAbsolute: 0 }, ''],
    ['DefaultPreemption', { minCandidateNodesPercentage: 101 }, 'minCandidateNodesPercentage: Invalid value: 101: not in valid range [0, 100]'],
    ['DefaultPreemption', { minCandidateNodesAbsolute: -1 }, 'minCandidateNodesAbsolute: Invalid value: -1: not in valid range [0, inf)'],
    ['InterPodAffinity', { hardPodAffinityWeight: -1 }, 'hardPodAffinityWeight: Invalid value: -1: not in valid range [0, 100]'],
    ['NodeResourcesBalancedAllocation', { resources: named('cpu', 'memory') }, ''],
    ['NodeResourcesBalancedAllocation', { resources: named('cpu', 'cpu') }, 'resources[1].name: Duplicate value: "cpu"'],
    ['NodeResourcesBalancedAllocation', { resources: [{ name: 'cpu', weight: 2 }] }, 'resources[0].weight: Invalid value: 2: must be 1'],
    ['PodTopologySpread', {}, ''],
    ['PodTopologySpread', listing({}, { whenUnsatisfiable: 'ScheduleAnyway' }), ''],
    ['PodTopologySpread', { defaultingType: 'Own' }, 'defaultingType: Unsupported value: "Own": supported values: "System", "List"'],
    ['PodTopologySpread', { defaultConstraints: [constraint] }, 'defaultingType: Invalid value: "System": when .defaultConstraints are not empty'],
    ['PodTopologySpread', listing({}, {}), 'defaultConstraints[1]: Duplicate value: "{rack, DoNotSchedule}"'],
    ['PodTopologySpread', listing({ maxSkew: 0 }), 'defaultConstraints[0].maxSkew: Invalid value: 0: not in valid range (0, inf)'],
    ['PodTopologySpread', listing({ topologyKey: '' }), 'defaultConstraints[0].topologyKey: Required value: can not be empty'],
    ['PodTopologySpread', listing({ whenUnsatisfiable: '' }), 'defaultConstraints[0].whenUnsatisfiable: Required value: can not be empty'],
    ['PodTopologySpread', listing({ whenUnsatisfiable: 'Wait' }), 'defaultConstraints[0].whenUnsatisfiable: Unsupported value: "Wait": supported values: "DoNotSchedule", "ScheduleAnyway"'],
    ['PodTopologySpread', listing({ labelSelector: {} }), 'defaultConstraints[0].labelSelector: Forbidden: constraint must not define a selector, as they deduced for each pod'],
    ['VolumeBinding', {}, ''],
    ['VolumeBinding', { shape: [{ utilization: 5, score: 1 }] }, 'shape: Invalid value: [{"Utilization":5,"Score":1}]: unexpected field `shape`, remove it or turn on the feature gate StorageCapacityScoring'],
  ])('checks %s with %j', (name, args, error) => {
    expect(errorOf(withArgs(name, args), { StorageCapacityScoring: false })).toBe(error && `${ARGS}.${error}`);
  });

  it('must let preemption look at some nodes', () => {
    const args = { minCandidateNodesPercentage: 0, minCandidateNodesAbsolute: 0 };
    expect(errorOf(withArgs('DefaultPreemption', args)).match(/cannot be zero at the same time as \w+/g)).toHaveLength(
      2,
    );
  });

  it.each([
    ['Exists', /^$/],
    ['In', /addedAffinity.required\w+.nodeSelectorTerms\[0\]: Invalid value/],
  ])('checks an added affinity with %s and no values', (operator, error) => {
    const nodeSelectorTerms = [{ matchExpressions: [{ key: 'disk', operator }] }];
    const addedAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
    expect(errorOf(withArgs('NodeAffinity', { addedAffinity }))).toMatch(error);
  });

  const weighing = (weight: number) => ({
    scoringStrategy: { type: 'MostAllocated', resources: [{ name: 'cpu', weight }] },
  });
  const shaped = (...points: [number, number][]) => {
    const shape = points.map(([utilization, score]) => ({ utilization, score }));
    return { scoringStrategy: { type: 'RequestedToCapacityRatio', requestedToCapacityRatio: { shape } } };
  };
  // biome-ignore format: one line for each case
  it.each([
    [weighing(0), /^$/],
    [weighing(100), /^$/],
    [weighing(101), /resources\[0\].weight: Invalid value: 101: resource weight of cpu not in valid range \(0, 100\]$/],
    [weighing(-1), /Invalid value: -1: resource weight of cpu/],
    [{ scoringStrategy: { type: 'Random' } }, /scoringStrategy.type: Unsupported value: "Random"/],
    [{ ignoredResourceGroups: ['shop.test/camera'] }, /resource group name can't contain '\/'$/],
    [{ ignoredResources: ['a b'] }, /ignoredResources\[0\]: Invalid value: "a b": name part must/],
    [shaped([0, 0], [100, 10]), /^$/],
    [shaped(), /shape: Required value: at least one point must be specified$/],
    [shaped([50, 0], [50, 1]), /shape\[1\].utilization: Invalid value: 50: values must be sorted in increasing order$/],
    [shaped([101, 0]), /shape\[0\].utilization: Invalid value: 101: not in valid range \[0, 100\]$/],
    [shaped([0, 11]), /shape\[0\].score: Invalid value: 11: not in valid range \[0, 10\]$/],
  ])('checks NodeResourcesFit with %j', (args, error) => {
    expect(errorOf(withArgs('NodeResourcesFit', args))).toMatch(error);
  });
});

describe('a profile', () => {
  it('needs a queue sort plugin and a bind plugin', () => {
    const without = (name: string) => profileError(profileOf({ multiPoint: { disabled: named(name) } }));
    expect(without('PrioritySort')).toBe(
      `${CREATING}only one queue sort plugin required for profile with scheduler name "default-scheduler", but got 0`,
    );
    expect(without('DefaultBinder')).toBe(
      `${CREATING}at least one bind plugin is needed for profile with scheduler name "default-scheduler"`,
    );
    expect(without('NodeName')).toBeUndefined();
  });

  it('has DynamicResources only with its feature gate', () => {
    expect(profileOf({}).points.postFilter).toEqual(['DynamicResources', 'DefaultPreemption']);
    expect(profileOf({}, { DynamicResourceAllocation: false }).points.postFilter).toEqual(['DefaultPreemption']);
  });

  it('keeps the place of a default plugin that multiPoint gives a new weight', () => {
    const { points, weights } = profileOf({ multiPoint: { enabled: [{ name: 'NodeAffinity', weight: 9 }] } });
    expect(points).toEqual(profileOf({}).points);
    expect(weights).toMatchObject({ NodeAffinity: 9, TaintToleration: 3 });
  });

  it('gives the weight 1 to a score plugin that is enabled without one', () => {
    const enabled = named('TaintToleration');
    expect(profileOf({ multiPoint: { enabled } }).weights['TaintToleration']).toBe(1);
    expect(profileOf({ score: { enabled } }).weights['TaintToleration']).toBe(1);
    expect(profileOf({ filter: { enabled } }).weights['TaintToleration']).toBe(3);
  });

  it('runs the plugins that a point overrides first, and those that it adds last', () => {
    const multiPoint = { disabled: named('*'), enabled: named('NodeName', 'NodePorts', 'VolumeZone') };
    const enabled = named('NodeAffinity', 'VolumeZone');
    expect(profileOf({ multiPoint, filter: { enabled } }).points.filter).toEqual([
      'VolumeZone',
      'NodeName',
      'NodePorts',
      'NodeAffinity',
    ]);
    expect(profileOf({ multiPoint, filter: { enabled, disabled: named('*') } }).points.filter).toEqual([
      'NodeAffinity',
      'VolumeZone',
    ]);
  });
});

const GROUP = 'kubescheduler.config.k8s.io';
const HEAD = `apiVersion: ${GROUP}/v1\nkind: KubeSchedulerConfiguration\n`;
const configuring = (name: string, args: string) =>
  `${HEAD}profiles: [{pluginConfig: [{name: ${name}, args: ${args}}]}]`;

// biome-ignore format: one line for each case
it.each([
  [configuring('InterPodAffinity', '{kind: InterPodAffinityArgs, hardPodAffinityWeight: 2}'), /^$/],
  [configuring('OwnPlugin', '{anything: 1}'), /^$/],
  [configuring('InterPodAffinity', '{kind: NodeAffinityArgs}'), /args for plugin InterPodAffinity were not of type InterPodAffinityArgs/],
  [configuring('InterPodAffinity', '{hardPodAffinityWeight: much}'), /decoding args for plugin InterPodAffinity: json: cannot unmarshal string/],
  [configuring('InterPodAffinity', '{weight: 2}'), /^strict decoding error: decoding .profiles\[0\].pluginConfig\[0\]: .*unknown field "weight"$/],
  [configuring('InterPodAffinity', '[]'), /decoding args for plugin InterPodAffinity: /],
  [`${HEAD}speed: 2`, /^strict decoding error: unknown field "speed"$/],
  [`apiVersion: ${GROUP}/v1\nkind: Policy`, /^no kind "Policy" is registered/],
])('decodes the file %j strictly', (text, error) => {
  const file = parseConfiguration(text);
  expect(file.ok ? '' : file.error).toMatch(error);
});
