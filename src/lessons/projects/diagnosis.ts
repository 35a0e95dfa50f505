/** After a failed trial: finds the learner's object that is in trouble, and says where it is written and what kubectl would show of it. */

import { isTrue, partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { portsOfPod } from '../../sim/cluster/observe/processes.ts';
import type { World } from '../../sim/cluster/world.ts';
import { summarizePod } from '../../sim/k8s/api/pods/pod-row.ts';
import type { KubeObject, Pod } from '../../sim/k8s/api/types.ts';
import { at, objects, record, text } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';
import { belongsTo, type ClusterView, isTarget, podsIn, viewOf } from '../goals/cluster-view.ts';
import { excerpt } from '../goals/findings.ts';
import { lastLogLine } from '../goals/pod-logs.ts';
import { repeatedFieldIn, rowsOf } from '../manifests/explain.ts';
import { lineOfField } from '../manifests/field-lines.ts';
import { imageCause, memoryCause, probeCause, referenceCause, variableCause } from './container-causes.ts';
import { type Manifest, nameOf, targetOf } from './manifests.ts';
import { onLine, withAdvice } from './places.ts';
import type { PlacedText } from './project.ts';
import { said, type TrialSentence } from './words.ts';

const MAX_QUOTED = 260;
const MANY_REPLICAS = 20;
const REFERRED_KINDS = ['ConfigMap', 'Secret', 'PersistentVolumeClaim'];
const OUT_OF_MEMORY: TrialSentence = (words) => words.outOfMemory;
/** The field of a container that an event is about. */
const FIELD_OF_EVENT = [
  [/image/i, 'image'],
  [/^Unhealthy: Readiness/, 'readinessProbe'],
  [/^Unhealthy: Liveness/, 'livenessProbe'],
  [/^Unhealthy: Startup/, 'startupProbe'],
  [/Insufficient|OOMKilled/, 'resources'],
] as const;

/** An object of the learner: as it is written, and as it is in the cluster. */
interface Own {
  readonly manifest: Manifest;
  readonly written: JsonObject;
  readonly live: KubeObject;
}

/** @param subject  the object that the failed check has asked for, such as `service/default/cafe` */
export function diagnose(world: World, manifests: readonly Manifest[], subject?: string): PlacedText | undefined {
  const cluster = viewOf(world);
  const written = ownObjects(cluster, manifests);
  for (const own of written) {
    const twin = replacedTwin(own, written);
    if (twin) return twin;
  }
  // A copy of a file has the same manifests. Only a fix in the later one has an effect.
  const all = [...new Map(written.map((own) => [own.live.metadata.uid, own])).values()];
  const checks = [
    repeatedField,
    (own: Own) => misnamed(cluster, own, all, subject),
    (own: Own) => missingKind(cluster, own, all),
    (own: Own) => pendingClaim(cluster, own),
    (own: Own) => troubledPod(world, own, all),
    (own: Own) => missingPods(cluster, own),
    (own: Own) => emptyService(cluster, own, manifests),
    (own: Own) => wrongTargetPort(world, own),
    unexpandedVariable,
    (own: Own) => definition(own, subject),
  ];
  for (const check of checks)
    for (const own of all) {
      const found = check(own);
      if (found) return found;
    }
  return undefined;
}

/** For a trial that was stopped at its limit of work. */
export function diagnoseLoad(world: World, manifests: readonly Manifest[]): PlacedText | undefined {
  const replicasOf = ({ written }: Own) => Number(at(written, 'spec', 'replicas'));
  const own = ownObjects(viewOf(world), manifests).find((each) => replicasOf(each) > MANY_REPLICAS);
  if (own === undefined) return diagnose(world, manifests);
  return onField(own, 'spec.replicas', (words) => words.replicas(nameOf(own.written), replicasOf(own)));
}

function ownObjects(cluster: ClusterView, manifests: readonly Manifest[]): Own[] {
  return manifests.flatMap((manifest) =>
    manifest.objects.flatMap((written) => {
      const live = cluster.named(targetOf(written));
      return live ? [{ manifest, written, live }] : [];
    }),
  );
}

function onField({ manifest, written }: Own, path: string, ...sentences: readonly TrialSentence[]): PlacedText {
  const isListed = /^\s*"?kind"?: *"?List\b/m.test(manifest.text);
  const prefix = isListed ? `items[${manifest.objects.indexOf(written)}].` : '';
  return onLine(manifest, lineOfField(manifest.text, prefix + path), ...sentences);
}

/** A request may fail for many reasons behind its Service, so a Service without a fault of its own is not named. */
function definition(own: Own, subject: string | undefined): PlacedText | undefined {
  if (subject === undefined || own.live.kind === 'Service' || !isTarget(own.live, subject)) return undefined;
  return onField(own, 'kind', (words) => words.definedHere(nameOf(own.written)));
}

/** The subject does not exist, and this is the only object of its kind. */
function misnamed(cluster: ClusterView, own: Own, all: readonly Own[], subject = ''): PlacedText | undefined {
  const { kind, name, namespace } = partsOfTarget(subject);
  const isOfKind = ({ live }: Own) => isTarget(live, `${kind}/${live.metadata.namespace}/${live.metadata.name}`);
  if (!isOfKind(own) || all.filter(isOfKind).length > 1 || cluster.named(subject)) return undefined;
  const [found, wanted] =
    own.live.metadata.name === name
      ? [targetOf(own.written), `${kind}/${namespace}/${name}`]
      : [nameOf(own.written), `${kind}/${name}`];
  const field = own.live.metadata.name === name ? 'metadata.namespace' : 'metadata.name';
  return onField(own, field, (words) => words.otherName(found, wanted));
}

/** Of two different manifests of one object, the later one counts. */
function replacedTwin(own: Own, all: readonly Own[]): PlacedText | undefined {
  const first = all.find(({ live }) => live.metadata.uid === own.live.metadata.uid);
  if (first === undefined || JSON.stringify(first.written) === JSON.stringify(own.written)) return undefined;
  const place = `${first.manifest.file}:${first.manifest.firstLine}`;
  return onField(own, 'metadata.name', (words) => words.twice(nameOf(own.written), place));
}

/** A pod waits for an object, and the files have none of its kind. So the line that refers to it is not at fault. */
function missingKind(cluster: ClusterView, own: Own, all: readonly Own[]): PlacedText | undefined {
  const unready = podsOf(cluster, own).filter((pod) => !isTrue(pod, 'Ready'));
  const [, missing, name = ''] = /(\w+) "([^"]*)" not found/.exec(lastEvent(cluster, unready) ?? '') ?? [];
  const kind = REFERRED_KINDS.find((each) => each.toLowerCase() === missing);
  if (kind === undefined || all.some(({ live }) => live.kind === kind)) return undefined;
  return said((words) => words.noObject(kind, name, nameOf(own.written)));
}

function repeatedField({ manifest }: Own): PlacedText | undefined {
  const advice = repeatedFieldIn(rowsOf(manifest.text, manifest.firstLine));
  return advice && withAdvice(manifest, advice);
}

function pendingClaim(cluster: ClusterView, own: Own): PlacedText | undefined {
  if (own.live.kind !== 'PersistentVolumeClaim' || text(own.live, 'status', 'phase') !== 'Pending') return undefined;
  const event = lastEvent(cluster, [own.live]);
  // Such a claim waits for its pod, so the pod has the cause.
  if (event?.startsWith('WaitFor')) return undefined;
  return onField(own, 'kind', (words) => words.pending(nameOf(own.written)), ...quoted('lastEvent', event));
}

function troubledPod(world: World, own: Own, all: readonly Own[]): PlacedText | undefined {
  const cluster = viewOf(world);
  const unready = podsOf(cluster, own).filter((pod) => !isTrue(pod, 'Ready') && pod.status?.phase !== 'Succeeded');
  const pod =
    unready.find((each) => lastEvent(cluster, [each]) !== undefined) ?? unready.find((each) => !isStarting(each));
  if (pod === undefined) return undefined;
  const { name, namespace } = pod.metadata;
  const { status, ready, total } = summarizePod(pod);
  const event = lastEvent(cluster, [pod]);
  const containers = objects(pod, 'status', 'containerStatuses');
  const hasEnded = containers.some((each) => Number(each['restartCount']) > 0);
  const isOutOfMemory = containers.some((each) => text(each, 'lastState', 'terminated', 'reason') === 'OOMKilled');
  const line = hasEnded || /Error|Crash/.test(status) ? lastLogLine(world, `${namespace}/${name}_`) : undefined;
  const container = pod.spec.containers[failingIndex(pod)];
  const cause = isOutOfMemory
    ? memoryCause(container)
    : (imageCause(container, event ?? '') ??
      probeCause(container, event ?? '', portsOfPod(world.kernel.state, pod).map(String)) ??
      referenceCause(
        event ?? '',
        all.map(({ live }) => live),
      ));
  return onField(
    own,
    fieldOfTrouble(own, pod, isOutOfMemory ? 'OOMKilled' : `${event} ${status}`, cause?.field),
    (words) => words.pod(nameOf(own.written), name, `${ready}/${total}`, status),
    ...(isOutOfMemory ? [OUT_OF_MEMORY] : []),
    ...((line !== undefined || isOutOfMemory) && event?.startsWith('BackOff') ? [] : quoted('lastEvent', event)),
    ...quoted('lastLine', line),
    ...(cause ? [cause.sentence] : []),
  );
}

function podSpecPath({ kind }: KubeObject): string {
  return kind === 'Pod' ? 'spec' : 'spec.template.spec';
}

function failingIndex(pod: Pod): number {
  const failing = objects(pod, 'status', 'containerStatuses').find(({ ready }) => ready !== true);
  return pod.spec.containers.findIndex(({ name }) => name === failing?.['name']);
}

function unexpandedVariable(own: Own): PlacedText | undefined {
  const spec = podSpecPath(own.live);
  const causes = objects(podOf(own.written), 'spec', 'containers').map(variableCause);
  const index = causes.findIndex(Boolean);
  const cause = causes[index];
  return cause && onField(own, `${spec}.containers[${index}].${cause.field}`, cause.sentence);
}

/** For a pod without a warning. */
function isStarting(pod: Pod): boolean {
  return /^(Pending|ContainerCreating|PodInitializing|Running)$/.test(summarizePod(pod).status);
}

function fieldOfTrouble({ live }: Own, pod: Pod, trouble: string, known: string | undefined): string {
  const spec = podSpecPath(live);
  if (trouble.startsWith('FailedMount')) return `${spec}.volumes`;
  const index = failingIndex(pod);
  const field =
    known ??
    missingReference(pod.spec.containers[index], trouble) ??
    FIELD_OF_EVENT.find(([pattern]) => pattern.test(trouble))?.[1];
  if (index < 0) return field === undefined ? 'kind' : `${spec}.containers.${field}`;
  return `${spec}.containers[${index}].${field ?? 'name'}`;
}

/** The field with which a container refers to the Secret, the ConfigMap or the key that the kubelet has not found. */
function missingReference(container: unknown, trouble: string): string | undefined {
  const [, kind, name] = /(secret|configmap) "(.*)" not found/.exec(trouble) ?? [];
  const key = /couldn't find key (\S+)/.exec(trouble)?.[1];
  const source = kind === 'secret' || trouble.includes(' in Secret ') ? 'secret' : 'configMap';
  const whole = objects(container, 'envFrom').findIndex((each) => text(each, `${source}Ref`, 'name') === name);
  if (whole >= 0) return `envFrom[${whole}].${source}Ref.name`;
  const [field, value] = key === undefined ? ['name', name] : ['key', key];
  const one = objects(container, 'env').findIndex(
    (each) => text(each, 'valueFrom', `${source}KeyRef`, field) === value,
  );
  return one < 0 ? undefined : `env[${one}].valueFrom.${source}KeyRef.${field}`;
}

function missingPods(cluster: ClusterView, own: Own): PlacedText | undefined {
  const { live, written } = own;
  if (at(live, 'spec', 'replicas') === undefined || podsOf(cluster, own).length > 0) return undefined;
  const sets = cluster
    .all('replicasets', live.metadata.namespace)
    .filter((set) => belongsTo(cluster, set, targetOf(written)));
  const event = lastEvent(cluster, [live, ...sets]);
  const field = event === undefined ? 'spec.replicas' : 'kind';
  return onField(own, field, (words) => words.noPods(nameOf(written)), ...quoted('lastEvent', event));
}

function emptyService(cluster: ClusterView, own: Own, manifests: readonly Manifest[]): PlacedText | undefined {
  const { live, written } = own;
  if (live.kind !== 'Service' || text(live, 'spec', 'type') === 'ExternalName') return undefined;
  // The selector is right if it matches a pod that the trial has deleted.
  const isWrittenPod = (object: JsonObject) => object['kind'] === 'Pod' && selects(live, object);
  if (selectedBy(cluster, live).length > 0 || manifests.some(({ objects }) => objects.some(isWrittenPod)))
    return undefined;
  const selector = record(live, 'spec', 'selector');
  const [key] = Object.keys(selector);
  const meant = unservedWorkload(cluster, live, manifests);
  if (meant === undefined && key !== undefined)
    return said((words) => words.noWorkload(nameOf(written), asSelector(selector)));
  const labels = meant && asSelector(record(podOf(meant), 'metadata', 'labels'));
  const found: TrialSentence[] = meant && labels ? [(words) => words.podLabels(nameOf(meant), labels)] : [];
  return onField(own, `spec.selector.${key ?? ''}`, (words) => words.selectsNothing(nameOf(written)), ...found);
}

/** A written object with pods that no other Service selects. */
function unservedWorkload(
  cluster: ClusterView,
  service: KubeObject,
  manifests: readonly Manifest[],
): JsonObject | undefined {
  const { name, namespace } = service.metadata;
  const others = cluster.all('services', namespace).filter(({ metadata }) => metadata.name !== name);
  return manifests
    .flatMap((manifest) => manifest.objects)
    .find((object) => 'spec' in podOf(object) && !others.some((other) => selects(other, podOf(object))));
}

function podOf(object: JsonObject): JsonObject {
  return object['kind'] === 'Pod' ? object : record(object, 'spec', 'template');
}

function asSelector(labels: JsonObject): string {
  return Object.keys(labels)
    .map((key) => `${key}=${text(labels, key)}`)
    .join(',');
}

/** The Service's pods listen, but on none of its target ports. */
function wrongTargetPort(world: World, own: Own): PlacedText | undefined {
  const { live, written } = own;
  if (live.kind !== 'Service' || text(live, 'spec', 'clusterIP') === 'None') return undefined;
  const pods = selectedBy(viewOf(world), live);
  const open = [...new Set(pods.flatMap((pod) => portsOfPod(world.kernel.state, pod)))].map(String);
  const named = pods.flatMap(({ spec }) => spec.containers.flatMap((container) => objects(container, 'ports')));
  const numberOf = (target: string) =>
    text(
      named.find(({ name }) => name === target),
      'containerPort',
    ) || target;
  const targets = objects(live, 'spec', 'ports').map((port) => numberOf(text(port, 'targetPort')));
  if (open.length === 0 || targets.some((target) => open.includes(target))) return undefined;
  return onField(own, 'spec.ports.targetPort', (words) =>
    words.otherPort(nameOf(written), targets.join(', '), open.join(', ')),
  );
}

function selectedBy(cluster: ClusterView, service: KubeObject): Pod[] {
  return podsIn(cluster, service.metadata.namespace).filter((pod) => selects(service, pod));
}

function selects(service: KubeObject, pod: JsonObject | Pod): boolean {
  const selector = Object.entries(record(service, 'spec', 'selector'));
  return selector.length > 0 && selector.every(([key, value]) => at(pod, 'metadata', 'labels', key) === value);
}

function podsOf(cluster: ClusterView, { live, written }: Own): Pod[] {
  if (live.kind !== 'Pod' && at(live, 'spec', 'template') === undefined) return [];
  return podsIn(cluster, live.metadata.namespace).filter((pod) => belongsTo(cluster, pod, targetOf(written)));
}

/** The newest warning about these objects. `Error: ImagePullBackOff` and its like only repeat the STATUS. */
function lastEvent(cluster: ClusterView, about: readonly KubeObject[]): string | undefined {
  const timeOf = (event: KubeObject) => text(event, 'lastTimestamp') || text(event, 'eventTime');
  const isTelling = (event: KubeObject) =>
    (text(event, 'type') === 'Warning' || text(event, 'involvedObject', 'kind') === 'PersistentVolumeClaim') &&
    !/^Error: \w+$/.test(text(event, 'message'));
  const last = cluster
    .all('events', about[0]?.metadata.namespace)
    .filter((event) => about.some(({ metadata }) => metadata.uid === text(event, 'involvedObject', 'uid')))
    .filter(isTelling)
    .toSorted((a, b) => Number(timeOf(a) > timeOf(b)) - Number(timeOf(a) < timeOf(b)))
    .at(-1);
  return last && `${text(last, 'reason')}: ${text(last, 'message')}`;
}

function quoted(what: 'lastEvent' | 'lastLine', line: string | undefined): TrialSentence[] {
  if (line === undefined) return [];
  // Go's errors end with their cause, so the middle is left out.
  const whole = excerpt(line, Number.POSITIVE_INFINITY);
  const end = whole.slice(-MAX_QUOTED / 2).replace(/^\S* /, '');
  const shown = whole.length > MAX_QUOTED ? `${excerpt(whole, MAX_QUOTED / 2)} ${end}` : whole;
  return [(words) => words[what](shown)];
}
