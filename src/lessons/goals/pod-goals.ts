/** Checks the goals about pods, and about the Services in front of them. */
import { isOver, isTrue, partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { summarizePod } from '../../sim/k8s/api/pods/pod-row.ts';
import type { Pod } from '../../sim/k8s/api/types.ts';
import { at, objects, record, text, texts } from '../../sim/lib/fields.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { absence } from './absence.ts';
import { belongsTo, type ClusterView, ownersOf, podsIn, podsOwnedBy, selectedPods } from './cluster-view.ts';
import { explainPods } from './explanations/readiness.ts';
import { explain, lack, nothing, plainText, type Sentence } from './lack.ts';
import { type Named, named, nameOf, nameOfTarget } from './names.ts';
import { portOfContainers, shortImage, urlPath, withoutRegistry } from './spellings.ts';

type Container = Pod['spec']['containers'][number];

/** A pod may become ready while a request waits, and it may take a moment more until requests reach it. */
const STARTING_MS = 5_000;

export function unmetPods(cluster: ClusterView, predicate: PredicateOf<'podsReady'>): Lack | undefined {
  const { namespace, selector, count, nodes: spread = 0, owned = false, of, runs = '', probe } = predicate;
  const selected = selectedPods(cluster, namespace, selector);
  let pods = selected.filter((pod) => isTrue(pod, 'Ready'));
  if (pods.length < count) {
    const ready = pods.length;
    const owners = [...(of === undefined ? [] : [cluster.named(of)]), ...ownersOf(cluster, selected[0])];
    // “2 of 5” says that there are five, or that the workload asks for five.
    const isTotal = selected.length === count || owners.some((owner) => at(owner, 'spec', 'replicas') === count);
    const symptom: Sentence = (words) =>
      words[isTotal ? 'podsReady' : 'readyCount'](ready, count, ownerName(predicate));
    if (selected.length === 0)
      return lack(symptom, of === undefined ? whereElse(cluster, namespace, selector) : whyNone(cluster, of, selector));
    return explain(lack(symptom, firstTrouble(selected)), explainPods(cluster, selected));
  }
  /** Keeps the pods that pass. @returns a pod that does not pass, if too few are left */
  const offender = (passes: (pod: Pod) => boolean) => {
    const failed = pods.find((pod) => !passes(pod));
    pods = pods.filter(passes);
    return pods.length < count ? failed : undefined;
  };
  if (offender(({ metadata }) => !owned || (metadata.ownerReferences ?? []).length > 0))
    return lack((words) => words.unowned);
  const stranger = of === undefined ? undefined : offender((pod) => belongsTo(cluster, pod, of));
  if (stranger) return lack((words) => words.stranger(nameOf(stranger), localName(of ?? '')));
  // During a rollout the Ready pods are the old ones, and the learner's change is in a pod that is not Ready.
  const coming = selected.find((pod) => !isTrue(pod, 'Ready') && !isOver(pod));
  const runsProgram = ({ spec }: Pod) => spec.containers.some((container) => isRunning(container, runs));
  const other = offender(runsProgram);
  if (other && coming && runsProgram(coming)) return lack((words) => words.otherProgram, podTrouble(coming));
  if (other) return wrongProgram(coming ?? other, runs);
  const isProbed = ({ spec }: Pod) => probe === undefined || spec.containers.some((each) => hasProbe(each, probe));
  const unprobed = offender(isProbed);
  if (unprobed && coming && isProbed(coming)) return unreadyWithProbe(coming);
  if (unprobed) return wrongProbe(coming ?? unprobed, probe);
  const nodes = new Set(pods.map(({ spec }) => spec.nodeName)).size;
  return nodes >= spread ? undefined : lack((words) => words.spread(nodes, spread));
}

/** A goal may count other pods than those that its sentence is about. */
function ownerName({ of, selector }: PredicateOf<'podsReady'>): string | undefined {
  return of === undefined
    ? /(?:^|[,/-])(?:app|component|name|run)=([\w.-]+)/.exec(selector)?.[1]
    : partsOfTarget(of).name;
}

/** A goal with `of` speaks of its workload, and of labels only if the workload's pods have others. Undefined if the pods are still to come. */
function whyNone(cluster: ClusterView, of: string, selector: string): Sentence | undefined {
  const workload = cluster.named(of);
  if (workload === undefined) {
    const { detail, found = detail } = absence(cluster, of);
    return (words) => words.ofLanguage(found.en, found.es);
  }
  if (at(workload, 'spec', 'replicas') === 0) return (words) => words.asksFor(nameOf(workload), 0);
  const [own] = podsOwnedBy(cluster, of);
  return own && (otherLabel(own, selector) ?? ((words) => words.noPods(selector, nameOfTarget(of).namespace)));
}

/** For a selector that finds no pod: the namespace in which it would, or the label that a pod has instead. */
function whereElse(cluster: ClusterView, namespace: string, selector: string): Sentence {
  const other = selector === '' ? undefined : selectedPods(cluster, undefined, selector)[0]?.metadata.namespace;
  if (other !== undefined) return (words) => words.podsElsewhere(namespace, selector, other);
  const [pods, said] = [podsIn(cluster, namespace), namespace === 'default' ? undefined : namespace];
  if (pods.length === 0) return (words) => words.emptyNamespace(said);
  const [, value = ''] = selector.split(/[=,]+/);
  const near = pods.find(({ metadata }) => value !== '' && metadata.name.startsWith(value));
  return (near && otherLabel(near, selector)) ?? ((words) => words.noPods(selector, said));
}

/** The label that the pod has in place of the selector's first one, with its key or its value. */
function otherLabel(pod: Pod, selector: string): Sentence | undefined {
  const [key = '', value = ''] = selector.split(/[=,]+/);
  const { labels = {} } = pod.metadata;
  const label = Object.entries(labels).find(([name, each]) => name === key || each === value);
  if (label === undefined || labels[key] === value) return undefined;
  return (words) => words.labelled(nameOf(pod), label.join('='), `${key}=${value}`);
}

function localName(target: string): Named {
  return { ...nameOfTarget(target), namespace: undefined };
}

/** Describes a pod that is not Ready, one that has not ended if possible; undefined if all are Ready. */
export function firstTrouble(pods: readonly Pod[]): Sentence | undefined {
  const unready = pods.filter((pod) => !isTrue(pod, 'Ready'));
  const pod = unready.find((each) => !isOver(each)) ?? unready[0];
  return pod && podTrouble(pod);
}

export function podTrouble(pod: Pod): Sentence {
  const [name, { status }] = [nameOf(pod), summarizePod(pod)];
  return (words) => (status === 'Running' ? words.runsUnready(name) : words.status(name, status));
}

/** The command line of a container. The image stands for its own program, unless the arguments name another one. */
function programOf({ image = '', command = [], args = [] }: Container, spell = (name: string) => name): string {
  const isImages = command.length === 0 && (args[0] ?? '-').startsWith('-');
  return [...(isImages ? [spell(image)] : command), ...args].join(' ');
}

function isRunning(container: Container, wanted: string): boolean {
  return programOf(container).includes(wanted) || programOf(container, shortImage).includes(withoutRegistry(wanted));
}

function wrongProgram(pod: Pod, wanted: string): Lack {
  const name = nameOf(pod);
  const seen = plainText(pod.spec.containers.map((container) => programOf(container)).join(', '));
  if (seen === undefined) return lack((words) => words.otherProgram);
  return lack(
    (words) => words.otherProgram,
    (words) => words.runs(name, seen),
    (words) => words.runs(name, seen, plainText(wanted)),
  );
}

/** The target of the readiness probe, with the number of a named port: `:3000/ready`, `cat /tmp/open`. */
function probeText(container: Container): string | undefined {
  if (container.readinessProbe === undefined) return undefined;
  const { httpGet, tcpSocket, grpc, exec } = container.readinessProbe;
  const port = String((httpGet ?? tcpSocket ?? grpc)?.port);
  const path = httpGet ? urlPath(httpGet.path ?? '') : '';
  return exec?.command?.join(' ') ?? `:${portOfContainers([container], port) ?? port}${path}`;
}

function hasProbe(container: Container, wanted: string): boolean {
  const seen = probeText(container);
  return seen !== undefined && `${seen} ${JSON.stringify(container.readinessProbe)}`.includes(wanted);
}

function unreadyWithProbe(pod: Pod): Lack {
  const [probe = ''] = pod.spec.containers.flatMap((container) => probeText(container) ?? []);
  const seen = plainText(probe);
  const isProbed = seen !== undefined && summarizePod(pod).status === 'Running';
  return lack((words) => words.otherProbe, isProbed ? (words) => words.probeFails(nameOf(pod), seen) : podTrouble(pod));
}

function wrongProbe(pod: Pod, wanted: string | undefined): Lack {
  const [probe] = pod.spec.containers.flatMap((container) => probeText(container) ?? []);
  const symptom: Sentence = (words) => words.otherProbe;
  if (probe === undefined) return lack(symptom, (words) => words.noProbe(nameOf(pod)));
  const seen = plainText(probe);
  if (seen === undefined) return lack(symptom);
  return lack(
    symptom,
    (words) => words.probes(seen),
    (words) => words.probes(seen, plainText(wanted ?? '')),
  );
}

export function unmetEndpoints(cluster: ClusterView, { target, of }: PredicateOf<'endpoints'>): Lack | undefined {
  if (cluster.named(target) === undefined) return absence(cluster, target);
  const { namespace, name } = partsOfTarget(target);
  const endpoints = readyEndpoints(cluster, namespace, name);
  if (endpoints.length === 0)
    return explain(
      lack(nothing, (words) => words.noEndpoints(localName(target))),
      explainNoEndpoints(cluster, target),
    );
  const stranger = endpoints.find((endpoint) => {
    const pod = cluster.named(`pod/${namespace}/${text(endpoint, 'targetRef', 'name')}`);
    return pod === undefined || !of.some((owner) => belongsTo(cluster, pod, owner));
  });
  if (stranger === undefined) {
    const label = labelOutsideTemplates(cluster, target, of);
    return label === undefined ? undefined : lack(nothing, (words) => words.onlyThesePods(localName(target), label));
  }
  const who = text(stranger, 'targetRef', 'name') || texts(stranger, 'addresses').join(', ');
  return lack(nothing, (words) => words.strangerServes(who, of.map(localName)));
}

function explainNoEndpoints(cluster: ClusterView, target: string): Sentence | undefined {
  const [what, selector] = [localName(target), selectorText(cluster.named(target))];
  if (selector === '') return (words) => words.fieldAbsent(what, words.field('selector'));
  const selected = selectedPods(cluster, partsOfTarget(target).namespace, selector);
  return selected.length === 0 ? (words) => words.selectsNothing(what, selector) : explainPods(cluster, selected);
}

function selectorText(service: unknown): string {
  return Object.entries(record(service, 'spec', 'selector'))
    .map((label) => label.join('='))
    .join(',');
}

/** A label that the Service selects and that was set on the pods by hand. Lessons have their own remarks on `pod-template-hash`. */
function labelOutsideTemplates(cluster: ClusterView, service: string, owners: readonly string[]): string | undefined {
  const workloads = owners.map((owner) => cluster.named(owner));
  if (!workloads.every((workload) => workload?.kind === 'Deployment')) return undefined;
  const templates = workloads.map((workload) => record(workload, 'spec', 'template', 'metadata', 'labels'));
  return Object.entries(record(cluster.named(service), 'spec', 'selector'))
    .find(([key, value]) => key !== 'pod-template-hash' && !templates.some((labels) => labels[key] === value))
    ?.join('=');
}

function slicesOf(cluster: ClusterView, namespace: string, service: string) {
  return cluster
    .all('endpointslices', namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service);
}

function readyEndpoints(cluster: ClusterView, namespace: string, service: string) {
  return slicesOf(cluster, namespace, service)
    .flatMap((slice) => objects(slice, 'endpoints'))
    .filter((endpoint) => at(endpoint, 'conditions', 'ready') !== false);
}

function readySinceMs({ status }: Pod): number {
  return Date.parse(status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? '');
}

/**
 * For a request that got no answer: where it stops at the Service of this URL. Undefined if the URL names no Service.
 * @param own         the sender's namespace
 * @param isResolved  false if DNS did not know the name, so the request cannot have come to a Service that exists
 * @param nowMs       the time of day; without it, no pod counts as new
 */
export function serviceTrouble(
  cluster: ClusterView,
  url: string,
  own: string,
  isResolved = true,
  nowMs = Number.NaN,
): Sentence | undefined {
  const [, name, namespace = own, port = '80'] =
    /^http:\/\/([a-z][\w-]*)(?:\.([\w-]+)(?:\.svc[\w.]*)?)?(?::(\d+))?(?:\/|$)/.exec(url) ?? [];
  if (name === undefined || cluster.named(`namespace/${namespace}`) === undefined) return undefined;
  const [target, what] = [`service/${namespace}/${name}`, named('service', name)];
  const service = cluster.named(target);
  if (service === undefined) {
    const other = cluster.all('services').find(({ metadata }) => metadata.name === name)?.metadata.namespace;
    if (cluster.named(`node/${name}`)) return undefined;
    return (words) =>
      other === undefined ? words.absent(nameOfTarget(target)) : words.elsewhere(nameOfTarget(target), other);
  }
  const selector = selectorText(service);
  if (!isResolved || selector === '' || text(service, 'spec', 'clusterIP') === 'None') return undefined;
  const ports = objects(service, 'spec', 'ports');
  const used = ports.find((each) => text(each, 'port') === port);
  if (used === undefined)
    return (words) => words.noPort(what, port, ports.map((each) => text(each, 'port')).join(', '));
  const selected = selectedPods(cluster, namespace, selector);
  if (readyEndpoints(cluster, namespace, name).length > 0) {
    const ready = selected.filter((pod) => isTrue(pod, 'Ready'));
    const isStarting = ready.length > 0 && ready.every((pod) => Math.abs(nowMs - readySinceMs(pod)) < STARTING_MS);
    return (words) => (isStarting ? words.justStarted(what) : words.forwards(what, text(used, 'targetPort')));
  }
  if (selected.length === 0) return (words) => words.selectsNothing(what, selector);
  return firstTrouble(selected) ?? ((words) => words.noEndpoints(what));
}
