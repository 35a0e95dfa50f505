/** Checks the goals about pods, and about the Services in front of them. */
import { isOver, isTrue, partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { summarizePod } from '../../sim/k8s/api/pods/pod-row.ts';
import type { Pod } from '../../sim/k8s/api/types.ts';
import { at, objects, record, text, texts } from '../../sim/lib/fields.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { belongsTo, type ClusterView, ownersOf, podsIn, selectedPods } from './cluster-view.ts';
import { explainAbsence } from './explanations/objects.ts';
import { explainPods } from './explanations/readiness.ts';
import { explain, joined, lack, nothing, plainText, type Sentence } from './lack.ts';
import { portOfContainers, shortImage, urlPath, withoutRegistry } from './spellings.ts';

type Container = Pod['spec']['containers'][number];

/** `deployment/shop/web` → `deployment/web` */
export function shortTarget(target: string): string {
  const { kind, name } = partsOfTarget(target);
  return `${kind}/${name}`;
}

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
    if (selected.length === 0 && of !== undefined && at(owners[0], 'spec', 'replicas') === 0)
      return lack(symptom, (words) => words.scaledToZero(partsOfTarget(of).name));
    if (selected.length === 0) return lack(symptom, whereElse(cluster, namespace, selector, owners[0]));
    return explain(
      lack(symptom, joined(symptom, firstTrouble(selected) ?? ((words) => words.noMorePods))),
      explainPods(cluster, selected),
    );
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
  if (stranger) return lack((words) => words.stranger(stranger.metadata.name, shortTarget(of ?? '')));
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

/**
 * For a selector that finds no pod: the namespace in which it would, or the label that a pod has instead.
 * @returns undefined if the workload exists and no label is to blame, because its pods are then only still to come
 */
function whereElse(cluster: ClusterView, namespace: string, selector: string, workload: unknown): Sentence | undefined {
  const other = selector === '' ? undefined : selectedPods(cluster, undefined, selector)[0]?.metadata.namespace;
  if (other !== undefined) return (words) => words.podsElsewhere(namespace, selector, other);
  const pods = podsIn(cluster, namespace).map(({ metadata }) => metadata);
  if (pods.length === 0) return (words) => words.emptyNamespace(namespace);
  const [key = '', value = ''] = selector.split(/[=,]+/);
  const near = pods.find(({ name, labels }) => value !== '' && name.startsWith(value) && labels?.[key] !== value);
  const label = Object.entries(near?.labels ?? {}).find(([name, each]) => name === key || each === value);
  if (workload !== undefined && !near) return undefined;
  return joined(
    (words) => words.noPods(namespace, selector),
    near && label && ((words) => words.labelled(near.name, label.join('='))),
  );
}

/** Describes a pod that is not Ready, one that has not ended if possible; undefined if all are Ready. */
export function firstTrouble(pods: readonly Pod[]): Sentence | undefined {
  const unready = pods.filter((pod) => !isTrue(pod, 'Ready'));
  const pod = unready.find((each) => !isOver(each)) ?? unready[0];
  return pod && podTrouble(pod);
}

export function podTrouble(pod: Pod): Sentence {
  const [{ name }, { status }] = [pod.metadata, summarizePod(pod)];
  return (words) => (status === 'Running' ? words.runsUnready(name) : words.podStatus(name, status));
}

/** The command line of a container. The image stands for its own program, unless the arguments name another one. */
function programOf({ image = '', command = [], args = [] }: Container, spell = (name: string) => name): string {
  const isImages = command.length === 0 && (args[0] ?? '-').startsWith('-');
  return [...(isImages ? [spell(image)] : command), ...args].join(' ');
}

function isRunning(container: Container, wanted: string): boolean {
  return programOf(container).includes(wanted) || programOf(container, shortImage).includes(withoutRegistry(wanted));
}

function wrongProgram({ metadata: { name }, spec }: Pod, wanted: string): Lack {
  const seen = plainText(spec.containers.map((container) => programOf(container)).join(', '));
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
  return lack(
    (words) => words.otherProbe,
    joined(podTrouble(pod), seen === undefined ? undefined : (words) => words.probes(seen)),
  );
}

function wrongProbe({ metadata, spec }: Pod, wanted: string | undefined): Lack {
  const [probe] = spec.containers.flatMap((container) => probeText(container) ?? []);
  const symptom: Sentence = (words) => words.otherProbe;
  if (probe === undefined) return lack(symptom, (words) => words.noProbe(metadata.name));
  const seen = plainText(probe);
  if (seen === undefined) return lack(symptom);
  return lack(
    symptom,
    (words) => words.probes(seen),
    (words) => words.probes(seen, plainText(wanted ?? '')),
  );
}

export function unmetEndpoints(cluster: ClusterView, { target, of }: PredicateOf<'endpoints'>): Lack | undefined {
  if (cluster.named(target) === undefined)
    return explain(
      lack((words) => words.absent(target)),
      explainAbsence(cluster, target),
    );
  const { namespace, name } = partsOfTarget(target);
  const endpoints = readyEndpoints(cluster, namespace, name);
  if (endpoints.length === 0)
    return explain(
      lack(nothing, (words) => words.noEndpoints(shortTarget(target))),
      explainNoEndpoints(cluster, target),
    );
  const stranger = endpoints.find((endpoint) => {
    const pod = cluster.named(`pod/${namespace}/${text(endpoint, 'targetRef', 'name')}`);
    return pod === undefined || !of.some((owner) => belongsTo(cluster, pod, owner));
  });
  if (stranger === undefined) {
    const label = labelOutsideTemplates(cluster, target, of);
    return label === undefined ? undefined : lack(nothing, (words) => words.onlyThesePods(shortTarget(target), label));
  }
  const who = text(stranger, 'targetRef', 'name') || texts(stranger, 'addresses').join(', ');
  return lack(nothing, (words) => words.strangerServes(who, of.map(shortTarget).join(words.or)));
}

function explainNoEndpoints(cluster: ClusterView, target: string): Sentence | undefined {
  const [what, selector] = [shortTarget(target), selectorText(cluster.named(target))];
  if (selector === '') return (words) => words.fieldAbsent(what, 'selector');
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

/** For a request that got no answer: where it stops at the Service of this URL. Undefined if the URL names no Service. */
export function serviceTrouble(cluster: ClusterView, url: string, own: string): Sentence | undefined {
  const [, name, namespace = own, port = '80'] =
    /^http:\/\/([a-z][\w-]*)(?:\.([\w-]+)(?:\.svc[\w.]*)?)?(?::(\d+))?(?:\/|$)/.exec(url) ?? [];
  if (name === undefined || cluster.named(`namespace/${namespace}`) === undefined) return undefined;
  const [target, what] = [`service/${namespace}/${name}`, `service/${name}`];
  const service = cluster.named(target);
  if (service === undefined) {
    const other = cluster.all('services').find(({ metadata }) => metadata.name === name)?.metadata.namespace;
    if (cluster.named(`node/${name}`)) return undefined;
    return (words) => (other === undefined ? words.absent(target) : words.elsewhere(target, other));
  }
  const selector = selectorText(service);
  if (selector === '' || text(service, 'spec', 'clusterIP') === 'None') return undefined;
  const ports = objects(service, 'spec', 'ports');
  const used = ports.find((each) => text(each, 'port') === port);
  if (used === undefined)
    return (words) => words.noPort(what, port, ports.map((each) => text(each, 'port')).join(', '));
  if (readyEndpoints(cluster, namespace, name).length > 0)
    return (words) => words.forwards(what, text(used, 'targetPort'));
  const selected = selectedPods(cluster, namespace, selector);
  if (selected.length === 0) return (words) => words.selectsNothing(what, selector);
  return firstTrouble(selected) ?? ((words) => words.noEndpoints(what));
}
