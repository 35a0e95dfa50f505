/** Finds numbers and address ranges that the API server accepts, but that make no sense in this cluster. */
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { processesRunning } from '../../../sim/cluster/observe/processes.ts';
import { settingAt, settingsOf } from '../../../sim/cluster/observe/settings.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { quantityMilliValue } from '../../../sim/k8s/api/quantity.ts';
import { matchesSelector, type Selector } from '../../../sim/k8s/api/selector.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { contains, parseCidr } from '../../../sim/lib/address.ts';
import { integer, nameOf, namespaceOf, objects, record, text, texts } from '../../../sim/lib/fields.ts';
import type { Phrase } from './words.ts';

export interface AbsurdValue {
  /** Tells it from the others. One that was there at the start of the task is not the learner's. */
  readonly key: string;
  readonly says: Phrase;
}

export interface WantedPods {
  readonly namespace: string;
  readonly selector: Selector;
  readonly count: number;
}

/** A number is absurd if it is more than this many times what is needed or possible. */
const FACTOR = 10;
/** A probe that takes longer to fail is as good as none. */
export const LONGEST_PROBE_SECONDS = 900;
const LEAST_MEMORY = '1M';
const PROBES = ['startupProbe', 'readinessProbe', 'livenessProbe'];
/** RFC 1918, and the shared and reserved ranges that large clusters also use. */
const PRIVATE_RANGES = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  '198.18.0.0/15',
  '240.0.0.0/4',
];
/** The prefix length of the network that all machines are in. */
const MACHINE_PREFIX = 24;

/**
 * @param kinds   the kinds of workloads
 * @param wanted  the pods that the goals count. Without it, one pod of each workload is taken to be enough
 */
export function absurdValuesIn(
  state: KernelState,
  kinds: readonly string[],
  wanted?: readonly WantedPods[],
): AbsurdValue[] {
  const nodes = objectsOf(state, 'nodes');
  if (nodes.length === 0) return [];
  const workloads = kinds.flatMap((kind) => objectsOf(state, kind));
  return [
    ...workloads.flatMap((workload) => [
      ...limits(workload, nodes),
      ...requests(workload),
      ...probes(workload),
      ...replicas(state, workload, wanted),
    ]),
    ...objectsOf(state, 'resourcequotas').flatMap((quota) => quotaLimits(quota, nodes)),
    ...ranges(state, nodes),
  ];
}

const shortName = (object: KubeObject) => `${object.kind.toLowerCase()}/${nameOf(object)}`;
const keyOf = (object: KubeObject, part: string | number) => `${namespaceOf(object)} ${shortName(object)} ${part}`;
const containersOf = (workload: KubeObject) => objects(workload, 'spec', 'template', 'spec', 'containers');
const amount = (quantity: string) => quantityMilliValue(quantity || 0);
const capacities = (nodes: readonly KubeObject[], resource: string) =>
  nodes.map((node) => amount(text(node, 'status', 'capacity', resource)));

function limits(workload: KubeObject, nodes: readonly KubeObject[]): AbsurdValue[] {
  return ['memory', 'cpu'].flatMap((resource) => {
    const largest = Math.max(...capacities(nodes, resource));
    return containersOf(workload)
      .map((container) => text(container, 'resources', 'limits', resource))
      .filter((limit) => largest > 0 && amount(limit) > largest)
      .map((limit) => ({
        key: keyOf(workload, resource),
        says: (words) => words.hugeLimit(shortName(workload), resource, limit),
      }));
  });
}

function requests(workload: KubeObject): AbsurdValue[] {
  return containersOf(workload)
    .map((container) => text(container, 'resources', 'requests', 'memory'))
    .filter((request) => amount(request) > 0 && amount(request) < amount(LEAST_MEMORY))
    .map((request) => ({
      key: keyOf(workload, 'request'),
      says: (words) => words.tinyRequest(shortName(workload), request),
    }));
}

function probes(workload: KubeObject): AbsurdValue[] {
  return containersOf(workload).flatMap((container) =>
    PROBES.flatMap((probe) => {
      const field = (each: string) => integer(container, probe, each);
      const seconds =
        field('initialDelaySeconds') +
        Math.max(field('periodSeconds'), field('timeoutSeconds')) * field('failureThreshold');
      const says: Phrase = (words) => words.slowProbe(shortName(workload), probe, Math.round(seconds / 60));
      return seconds > LONGEST_PROBE_SECONDS ? [{ key: keyOf(workload, probe), says }] : [];
    }),
  );
}

function replicas(state: KernelState, workload: KubeObject, wanted?: readonly WantedPods[]): AbsurdValue[] {
  const namespace = namespaceOf(workload);
  const count = integer(workload, 'spec', 'replicas');
  const labels = Object.entries(record(workload, 'spec', 'template', 'metadata', 'labels'));
  const ofPods = Object.fromEntries(labels.map(([label, value]) => [label, String(value)]));
  const counts = wanted
    ?.filter((pods) => pods.namespace === namespace)
    .filter(({ selector }) => matchesSelector(selector, ofPods))
    .map((pods) => pods.count);
  const needed = Math.max(1, ...(counts ?? []));
  const isAutoscaled = objectsOf(state, 'horizontalpodautoscalers', namespace).some(
    (scaler) => text(scaler, 'spec', 'scaleTargetRef', 'name') === nameOf(workload),
  );
  if (counts?.length === 0 || isAutoscaled || count <= needed * FACTOR) return [];
  return [{ key: keyOf(workload, count), says: (words) => words.manyReplicas(shortName(workload), count, needed) }];
}

/** A quota may promise more CPU and memory than there is, but a node's 110 pods are already far more than it runs. */
function quotaLimits(quota: KubeObject, nodes: readonly KubeObject[]): AbsurdValue[] {
  return Object.entries(record(quota, 'spec', 'hard')).flatMap(([field, value]) => {
    const resource = field.replace(/^(requests\.|limits\.|count\/)/, '');
    const all = capacities(nodes, resource);
    const most = resource === 'pods' ? Math.max(...all) : FACTOR * all.reduce((sum, each) => sum + each, 0);
    const says: Phrase = (words) => words.hugeQuota(nameOf(quota), field, String(value));
    return most > 0 && amount(String(value)) > most ? [{ key: keyOf(quota, field), says }] : [];
  });
}

function ranges(state: KernelState, nodes: readonly KubeObject[]): AbsurdValue[] {
  const ofServices = objectsOf(state, 'servicecidrs').flatMap((each) => texts(each, 'spec', 'cidrs'));
  const ofPods = processesRunning(state, 'kube-controller-manager').flatMap(
    (manager) => settingAt(settingsOf(manager) ?? {}, '--cluster-cidr')?.split(',') ?? [],
  );
  const ofNodes = nodes
    .flatMap((node) => objects(node, 'status', 'addresses'))
    .map((each) => `${text(each, 'address')}/${MACHINE_PREFIX}`);
  const ofNodesPods = nodes.flatMap((node) => texts(node, 'spec', 'podCIDRs'));
  const clashes = (own: readonly string[], others: readonly string[], says: (range: string) => Phrase) =>
    own
      .filter((range) => others.some((other) => overlap(range, other)))
      .map((range) => ({ key: range, says: says(range) }));
  return [
    ...clashes([...ofServices, ...ofPods], ofNodes, (range) => (words) => words.overNodes(range)),
    ...clashes(ofServices, [...ofPods, ...ofNodesPods], (range) => (words) => words.overPods(range)),
    ...ofServices.filter(isPublic).map((key): AbsurdValue => ({ key, says: (words) => words.publicRange(key) })),
  ];
}

function overlap(one: string, other: string): boolean {
  return includes(one, other) || includes(other, one);
}

function includes(outer: string, inner: string): boolean {
  const [large, small] = [parseCidr(outer), parseCidr(inner)];
  return large !== undefined && small !== undefined && large.prefix <= small.prefix && contains(large, small);
}

function isPublic(range: string): boolean {
  return parseCidr(range)?.family === 4 && !PRIVATE_RANGES.some((each) => includes(each, range));
}
