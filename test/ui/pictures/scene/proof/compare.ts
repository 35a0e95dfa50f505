/** Finds what a scene says and its sources deny. */
import type { Pod as ApiPod, EndpointSlice, KubeObject, Service } from '../../../../../src/sim/k8s/api/types.ts';
import type { Detail, Owner, Pod, Thing } from '../../../../../src/ui/pictures/facts/thing.ts';
import { type ClusterScene, thingsOf, visitorsOf } from '../../../../../src/ui/pictures/scene/cluster-scene.ts';
import { secrets, workers } from './commands.ts';
import { type Container, destinationsIn, type Sources, writtenFiles } from './sources.ts';

/** By what was compared, the two sides that differ. */
export type Differences = Map<string, string>;

/** How often each kind of claim was compared, so that a test can tell that the scenes have made any. */
export type Tally = Map<string, number>;

interface Comparison extends Sources {
  readonly scene: ClusterScene;
  readonly things: readonly Thing[];
  same(claim: string, key: string, drawn: unknown, real: unknown): void;
}

const isPod = (thing: Thing): thing is Pod => thing.shape === 'pod';
const isOwner = (thing: Thing): thing is Owner => thing.shape === 'owner';
const isService = (object: KubeObject | undefined): object is Service => object?.kind === 'Service';
const isSlice = (object: KubeObject): object is EndpointSlice => object.kind === 'EndpointSlice';
const nameOf = (key: string) => key.replace(/.*\/|@.*/g, '');
const rows = ({ details }: Thing, kind: Detail['kind']) => details.filter((detail) => detail.kind === kind);
const at = (object: unknown, ...path: string[]): unknown =>
  path.reduce((value, key) => (typeof value === 'object' && value ? Reflect.get(value, key) : undefined), object);
const isReady = ({ status }: ApiPod) =>
  status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;

export function differencesOf(scenes: readonly ClusterScene[], sources: Sources, tally: Tally): Differences {
  const differences: Differences = new Map();
  const podsOf = (scene: ClusterScene) => thingsOf(scene).filter(isPod);
  for (const scene of scenes) {
    const same: Comparison['same'] = (claim, key, drawn, real) => {
      const sides = [drawn, real].map((side) => JSON.stringify(side));
      tally.set(`${scene.kind} ${claim}`, (tally.get(`${scene.kind} ${claim}`) ?? 0) + 1);
      if (sides[0] !== sides[1])
        differences.set(`${scene.kind}: ${claim} of ${key}`, sides.join(' is drawn, but it is '));
    };
    const comparison = { ...sources, scene, things: thingsOf(scene), same };
    compareWhole(comparison);
    for (const thing of comparison.things) compareThing(comparison, thing);
    const looksOf = ({ group, health, lifecycle, name, revision }: Pod) => [group, name, lifecycle, health, revision];
    for (const pod of scenes.flatMap((other) => (other === scene ? [] : podsOf(other)))) {
      const twin = podsOf(scene).find(({ key }) => key === pod.key);
      if (twin) same('twin', pod.key, looksOf(twin), looksOf(pod));
    }
  }
  return differences;
}

function compareWhole({ pods, same, scene, things }: Comparison): void {
  const keys = things.map(({ key }) => key);
  const repeated = keys.filter((key, index) => keys.indexOf(key) < index);
  const loose = scene.links.filter(({ from, to }) => !keys.includes(from) || !keys.includes(to));
  const text = JSON.stringify(scene);
  const leaked = secrets.filter((secret) => text.includes(secret.slice(0, 7)) || text.includes(btoa(secret)));
  same('repeated keys', 'the scene', repeated, []);
  same('loose links', 'the scene', loose, []);
  same('secrets', 'the scene', leaked, []);
  if (scene.kind !== 'byNode') return;
  for (const { metadata, status } of pods)
    if (status?.phase === 'Running' || status?.phase === 'Pending')
      same('presence', metadata.name, keys.includes(`pod/default/${metadata.name}`), true);
}

function compareThing(comparison: Comparison, thing: Thing): void {
  const { machines, objects, same } = comparison;
  const { isMissing = false, key, name, shape } = thing;
  if (shape === 'node' && workers.includes(name)) same('power', key, !isMissing, machines.has(name));
  if (!/^\w+\/default\//.test(key)) return;
  const object = objects.get(key);
  if (['claim', 'owner', 'service', 'setting', 'volume'].includes(shape)) same('existence', key, !isMissing, !!object);
  if (isPod(thing)) comparePod(comparison, thing);
  if (isOwner(thing) && object) compareOwner(comparison, thing, object);
  if (shape === 'service') compareService(comparison, thing);
  if (shape === 'visitor') compareVisitor(comparison, thing);
  const user = [...machines.values()].flatMap(({ containers }) => containers).find(({ files }) => files.size > 0);
  // A claim that was created again has another volume.
  if (shape === 'volume' && user && at(object, 'status', 'phase') === 'Bound')
    for (const { name, value } of rows(thing, 'file'))
      if (name === 'order' && value !== '') same('volume', key, value, user.files.get('/data/order'));
  if (shape === 'setting' && object)
    for (const { name, value } of rows(thing, 'value'))
      same('setting', `${key} ${name}`, value, object.kind === 'Secret' ? '' : at(object, 'data', name));
}

function containersOf({ machines }: Sources, key: string, node: string): Container[] {
  return machines.get(node)?.containers.filter(({ pod }) => pod === nameOf(key)) ?? [];
}

function comparePod(comparison: Comparison, pod: Pod): void {
  const { key, lifecycle, node } = pod;
  const { objects, pods, same } = comparison;
  const object = pods.find((each) => each === objects.get(key));
  const running = containersOf(comparison, key, node);
  if (['ready', 'unready'].includes(lifecycle)) same('running', key, true, running.length > 0);
  if (['done', 'gone', 'waiting'].includes(lifecycle)) same('running', key, false, running.length > 0);
  if (!object) return;
  const { metadata, spec, status } = object;
  same('node', key, node, spec.nodeName ?? '');
  if (lifecycle === 'ready' && pod.health === 'good') same('readiness', key, true, isReady(object));
  if (lifecycle === 'leaving') same('deletion', key, true, metadata.deletionTimestamp !== undefined);
  if (running.length > 0 && isReady(object) && !metadata.deletionTimestamp) same('lifecycle', key, lifecycle, 'ready');
  for (const { name, value } of rows(pod, 'label'))
    if (name !== '') same('label', `${key} ${name}`, value, metadata.labels?.[name]);
  for (const { value } of rows(pod, 'address')) same('address', key, value, status?.podIP);
  for (const { health, name, value } of rows(pod, 'container')) {
    same('image', `${key} ${name}`, value, spec.containers.find((each) => each.name === name)?.image);
    if (health === 'good') same('container', `${key} ${name}`, true, running.length > 0);
  }
  for (const { name } of rows(pod, 'probe'))
    if (name !== '') same('probe', `${key} ${name}`, true, !!at(spec.containers[0], `${name}Probe`));
  const [container] = running;
  for (const { name, value } of rows(pod, 'value'))
    if (value !== '') same('variable', `${key} ${name}`, value, container?.env.get(name));
  for (const { name, value } of rows(pod, 'file'))
    if (container && value !== '' && writtenFiles.includes(name))
      same('file', `${key} ${name}`, value, container.files.get(name));
}

function compareOwner({ objects, pods, same }: Comparison, owner: Owner, object: KubeObject): void {
  const { key, wanted } = owner;
  if (object.kind !== 'Job') same('replicas', key, wanted, at(object, 'spec', 'replicas'));
  // By node, the pods stand elsewhere.
  if (owner.pods.total === 0) return;
  const isAlive = ({ status }: ApiPod) => status?.phase === 'Running' || status?.phase === 'Pending';
  const drawn = owner.pods.listed.map((pod) => pods.find((each) => each === objects.get(pod.key)));
  const own = pods.filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === object.metadata.uid);
  const namesOf = (some: readonly (ApiPod | undefined)[]) =>
    some.flatMap((pod) => (pod && isAlive(pod) ? pod.metadata.name : [])).sort();
  same('pods', key, namesOf(drawn), namesOf(own));
}

function compareService(comparison: Comparison, thing: Thing): void {
  const { machines, objects, pods, same, scene, things } = comparison;
  const { key } = thing;
  const service = objects.get(key);
  if (!isService(service)) return;
  const { clusterIP = '', selector = {} } = service.spec;
  const selected = rows(thing, 'selector').map(({ name, value }) => [name, value]);
  same('selector', key, selected, Object.entries(selector));
  same('address', key, rows(thing, 'address')[0]?.value, `${clusterIP}:80`);
  const endpoints = [...objects.values()]
    .filter(isSlice)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service.metadata.name)
    .flatMap((slice) => slice.endpoints ?? [])
    .flatMap(({ addresses, conditions }) => (conditions?.ready ? addresses : []));
  const [, count] = /^(\d+|no) endpoints?$/.exec(thing.word) ?? [];
  if (count !== undefined) same('endpoints', key, Number(count) || 0, endpoints.length);
  // The visitor calls `web` from node-1.
  const hasCaller = service.metadata.name === 'web' && visitorsOf(scene).some(({ name }) => name === 'visitor');
  const rules = hasCaller ? machines.get('node-1')?.rules : undefined;
  const wanted = rules === undefined ? endpoints : destinationsIn(rules, clusterIP);
  const addressOf = (to: string) => comparison.addresses.get(to) ?? nameOf(to);
  const isDrawn = (ip: string) => {
    const pod = pods.find(({ status }) => status?.podIP === ip && status.phase === 'Running');
    return !pod || things.some((each) => each.key === `pod/default/${pod.metadata.name}`);
  };
  const wires = scene.links.filter(({ from, kind }) => kind === 'traffic' && from === key);
  const claim = rules === undefined ? 'wires to endpoints' : 'wires by rules';
  same(claim, key, wires.map(({ to }) => addressOf(to)).sort(), wanted.filter(isDrawn).sort());
  for (const { health, to } of wires) {
    const node = pods.find((pod) => pod === objects.get(to))?.spec.nodeName;
    if (node !== undefined && !machines.has(node)) same('dead wire', to, health, 'broken');
  }
}

/** `no answer` is left out, because a request that still waits has no line in the log yet. */
function compareVisitor(comparison: Comparison, { health, key, word }: Thing): void {
  const [container] = containersOf(comparison, key, 'node-1');
  if (health === 'good') comparison.same('answer', key, true, container?.lastLines.includes('ok'));
  if (/^(refused|unknown name)$/.test(word))
    comparison.same('failure', key, true, container?.lastLines.includes('failed'));
}
