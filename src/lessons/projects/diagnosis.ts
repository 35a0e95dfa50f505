/** After a failed trial: finds the learner's object that is in trouble, and says where it is written and what kubectl would show of it. */

import { isTrue, partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { portsOfPod } from '../../sim/cluster/observe/processes.ts';
import { fieldText, type UnreadyCause } from '../../sim/cluster/observe/unready/cause.ts';
import { unreadyCause } from '../../sim/cluster/observe/unready/unready.ts';
import type { World } from '../../sim/cluster/world.ts';
import { summarizePod } from '../../sim/k8s/api/pods/pod-row.ts';
import type { KubeObject, Pod } from '../../sim/k8s/api/types.ts';
import { at, list, objects, record, text } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';
import type { PlacedText } from '../format/lesson/project.ts';
import {
  belongsTo,
  type ClusterView,
  isTarget,
  podsIn,
  podsOfService,
  selects,
  viewOf,
} from '../goals/cluster-view.ts';
import { repeatedFieldIn, rowsOf } from '../run/manifests/explain.ts';
import { lineOfField } from '../run/manifests/field-lines.ts';
import { type Manifest, nameOf, targetOf } from './manifests.ts';
import { onLine, onNoLine, withAdvice } from './places.ts';
import { sentencesOf, writtenField } from './unready-pod.ts';
import { quoted, said, type TrialSentence } from './words.ts';

const MANY_REPLICAS = 20;

/** An object of the learner: as it is written, and as it is in the cluster. */
interface Own {
  readonly manifest: Manifest;
  readonly written: JsonObject;
  readonly live: KubeObject;
}

/** A pod of the learner's object, and what keeps it from being Ready. */
interface Trouble {
  readonly pod: Pod;
  readonly cause: UnreadyCause;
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
  const troubles = new Map(all.map((own) => [own, troubleOf(cluster, own)]));
  const pods = new Map(all.map((own) => [own, troubledPod(own, troubles.get(own), all)]));
  const checks = [
    repeatedField,
    (own: Own) => misnamed(cluster, own, all, subject),
    (own: Own) => missingKind(own, troubles.get(own), all),
    (own: Own) => pendingClaim(cluster, own),
    // A pod that fails for an unknown reason may only miss another one.
    (own: Own) => (pods.get(own)?.place ? pods.get(own) : undefined),
    (own: Own) => pods.get(own),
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
function missingKind(own: Own, trouble: Trouble | undefined, all: readonly Own[]): PlacedText | undefined {
  const mistake = trouble?.cause.mistake;
  if (mistake?.kind !== 'missingObject' || all.some(({ live }) => live.kind === mistake.objectKind)) return undefined;
  return said((words) => words.noObject(mistake.objectKind, mistake.name, nameOf(own.written)));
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

function troubleOf(cluster: ClusterView, own: Own): Trouble | undefined {
  const troubles = podsOf(cluster, own)
    .filter((pod) => !isTrue(pod, 'Ready') && pod.status?.phase !== 'Succeeded')
    .flatMap((pod) => {
      const cause = unreadyCause(cluster, pod);
      return cause && !isStarting(cause) ? [{ pod, cause }] : [];
    });
  return troubles.find(({ cause }) => cause.mistake) ?? troubles[0];
}

function isStarting({ kind, message, mistake }: UnreadyCause): boolean {
  return (kind === 'unseen' || kind === 'starting' || kind === 'probeFails') && message === '' && !mistake;
}

/** Names a line only if the cause has a field, and the learner has written it. */
function troubledPod(own: Own, trouble: Trouble | undefined, all: readonly Own[]): PlacedText | undefined {
  if (trouble === undefined) return undefined;
  const { cause, pod } = trouble;
  const { status, ready, total } = summarizePod(pod);
  const applied = all.map(({ live }) => live);
  const sentences: TrialSentence[] = [
    (words) => words.pod(nameOf(own.written), pod.metadata.name, `${ready}/${total}`, status),
    ...sentencesOf(pod, cause, applied),
  ];
  const field = cause.mistake && writtenField(at(podOf(own.written), 'spec'), pod, cause.mistake);
  if (field) return onField(own, `${podSpecPath(own.live)}.${fieldText(field)}`, ...sentences);
  const logLine = 'end' in cause ? cause.lastLogLine : undefined;
  return { ...onNoLine(...sentences), mentions: logLine ? [{ foreignText: logLine }] : [] };
}

function podSpecPath({ kind }: KubeObject): string {
  return kind === 'Pod' ? 'spec' : 'spec.template.spec';
}

function unexpandedVariable(own: Own): PlacedText | undefined {
  const spec = podSpecPath(own.live);
  const causes = objects(podOf(own.written), 'spec', 'containers').map(variableIn);
  const index = causes.findIndex(Boolean);
  const cause = causes[index];
  return cause && onField(own, `${spec}.containers[${index}].${cause.field}`, cause.sentence);
}

/** No shell reads these values, so `$NAME` stays as it is. */
function variableIn(container: unknown): { field: string; sentence: TrialSentence } | undefined {
  const args = list(container, 'args').map((value, index) => [`args[${index}]`, String(value)]);
  const hasShell = [...list(container, 'command'), ...list(container, 'args')].some((word) =>
    /^-\w*c$/.test(String(word)),
  );
  const values = objects(container, 'env').map((each, index) => [`env[${index}].value`, text(each, 'value')]);
  for (const [field = '', value = ''] of hasShell ? [] : [...values, ...args]) {
    const [typed, name] = /\$\{?([A-Z][A-Z\d_]{2,})\}?/.exec(value) ?? [];
    if (typed && name) return { field, sentence: (words) => words.variable(typed, `$(${name})`) };
  }
  return undefined;
}

function missingPods(cluster: ClusterView, own: Own): PlacedText | undefined {
  const { live, written } = own;
  if (at(live, 'spec', 'replicas') === undefined || podsOf(cluster, own).length > 0) return undefined;
  const sets = cluster
    .all('replicasets', live.metadata.namespace)
    .filter((set) => belongsTo(cluster, set, targetOf(written)));
  const event = lastEvent(cluster, [live, ...sets]);
  const noPods: TrialSentence = (words) => words.noPods(nameOf(written));
  return event === undefined ? onField(own, 'spec.replicas', noPods) : onNoLine(noPods, ...quoted('lastEvent', event));
}

function emptyService(cluster: ClusterView, own: Own, manifests: readonly Manifest[]): PlacedText | undefined {
  const { live, written } = own;
  if (live.kind !== 'Service' || text(live, 'spec', 'type') === 'ExternalName') return undefined;
  // The selector is right if it matches a pod that the trial has deleted.
  const isWrittenPod = (object: JsonObject) => object['kind'] === 'Pod' && selects(live, object);
  if (podsOfService(cluster, live).length > 0 || manifests.some(({ objects }) => objects.some(isWrittenPod)))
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
  const pods = podsOfService(viewOf(world), live);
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

function podsOf(cluster: ClusterView, { live, written }: Own): Pod[] {
  if (live.kind !== 'Pod' && at(live, 'spec', 'template') === undefined) return [];
  return podsIn(cluster, live.metadata.namespace).filter((pod) => belongsTo(cluster, pod, targetOf(written)));
}

/** The newest warning about these objects. */
function lastEvent(cluster: ClusterView, about: readonly KubeObject[]): string | undefined {
  const timeOf = (event: KubeObject) => text(event, 'lastTimestamp') || text(event, 'eventTime');
  const isTelling = (event: KubeObject) =>
    text(event, 'type') === 'Warning' || text(event, 'involvedObject', 'kind') === 'PersistentVolumeClaim';
  const last = cluster
    .all('events', about[0]?.metadata.namespace)
    .filter((event) => about.some(({ metadata }) => metadata.uid === text(event, 'involvedObject', 'uid')))
    .filter(isTelling)
    .toSorted((a, b) => Number(timeOf(a) > timeOf(b)) - Number(timeOf(a) < timeOf(b)))
    .at(-1);
  return last && `${text(last, 'reason')}: ${text(last, 'message')}`;
}
