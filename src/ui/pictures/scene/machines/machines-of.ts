/** The machines: a subject in the control plane or on a node. A pod is wanted at the controllers, waits at the scheduler, and runs on a node. */
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { all, targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { pathOf } from '../path/path-of.ts';
import { podsOf } from '../pods.ts';
import type { MachinesScene, Note, Visitor } from '../scene.ts';
import { type Context, contextOf, noteOf } from './context.ts';
import { apiServerOf, etcdOf, watcherOf, youOf } from './control-plane.ts';
import { nodesOf, targetsOfHost } from './nodes.ts';
import { type SubjectPods, subjectPodsOf } from './subject-pods.ts';

/** The most objects that are listed at one place, for large clusters. */
const mostTargets = 12;

export function machinesOf(subject: Subject): MachinesScene {
  const context = contextOf(subject);
  const own = subjectPodsOf(context);
  const [you, apiServer, etcd] = [youOf(context), apiServerOf(context), etcdOf(context)];
  const [controllers, scheduler] = [controllersOf(context, own), schedulerOf(context, own)];
  const visitor = visitorOf(subject);
  const nodes = nodesOf(context, [...own.pods.filter(({ key }) => key !== visitor?.key), ...own.strays]);
  // A machine that is lost takes a copy of each component with it, and one note says so.
  const isRepeated = (note: Note) =>
    note.tone === 'waiting' && apiServer.notes.some((own) => own !== note && own.text === note.text);
  const notes = [you, etcd, apiServer, controllers, scheduler, nodes]
    .flatMap((each) => each.notes)
    .filter((note) => !isRepeated(note));
  const isSymptom = ({ moment }: Note) => moment === 'symptom';
  const standsFor = [...(apiServer.place.standsFor ?? []), ...unboxedTargets(context, nodes.place)];
  return {
    kind: 'machines',
    language: subject.language,
    you: you.place,
    apiServer: { ...apiServer.place, standsFor },
    etcd: etcd.place,
    controllers: controllers.place,
    scheduler: scheduler.place,
    nodes: areIdle(context, nodes) ? [] : nodes.place,
    visitor,
    notes: [...notes.filter(isSymptom), ...notes.filter((note) => !isSymptom(note)), ...factOf(context, own)],
  };
}

/** Outside a lesson, a client that keeps sending requests is drawn with them, and not on its node. */
function visitorOf(subject: Subject): Visitor | undefined {
  const visitors = subject.focus ? [] : pathOf(subject).paths.flatMap(({ visitor }) => visitor ?? []);
  return visitors.find(({ visits }) => visits.length > 0);
}

/** Nodes without pods and notes are left out if the subject is only the way from kubectl to etcd. */
function areIdle({ entries }: Context, { notes, place }: ReturnType<typeof nodesOf>): boolean {
  const named = entries.filter((entry) => entry !== 'machines');
  const isOnlyApi =
    named.length > 0 && named.every((entry) => /^(api-server|control-plane|etcd|kubectl)(\/|$)/.test(entry));
  return isOnlyApi && notes.length === 0 && place.every(({ pods }) => pods.total === 0);
}

/** The reason why a pod is not created is shown at the controllers, together with the missing pod. */
function controllersOf(context: Context, { namespaces, workloads }: SubjectPods) {
  const { words, world } = context;
  const { notes, place } = watcherOf(context, 'kube-controller-manager', 'controllers');
  const lacking = workloads.filter((each) => each.lacking > 0);
  const count = lacking.reduce((sum, each) => sum + each.lacking, 0);
  const kinds = ['ResourceQuota', 'LimitRange', 'HorizontalPodAutoscaler', 'PodDisruptionBudget'] as const;
  const limits = namespaces.flatMap((namespace) => kinds.flatMap((kind) => all(world, kind, namespace)));
  const webhooks = (['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'] as const).flatMap((kind) =>
    all(world, kind),
  );
  const standsFor = [
    ...(place.standsFor ?? []),
    ...[...lacking, ...workloads].slice(0, mostTargets).map(({ target }) => target),
    ...[...limits, ...webhooks].slice(0, mostTargets).map(targetOf),
  ];
  return {
    place: { ...place, standsFor, pods: podsOf([], { owner: lacking[0]?.name ?? '', count }) },
    notes: [...(count > 0 ? [noteOf({ tone: 'waiting', text: words.notCreated(count) }, place.key)] : []), ...notes],
  };
}

function schedulerOf(context: Context, own: SubjectPods) {
  const { notes, place } = watcherOf(context, 'kube-scheduler', 'scheduler');
  const waiting = own.pods.filter(({ node }) => node === '');
  const pods = podsOf(waiting);
  const standsFor = [...(place.standsFor ?? []), ...pods.listed.map(({ key }) => key)];
  const pending = waiting.slice(0, 1).map(({ status }) => {
    const count = waiting.filter((pod) => pod.status === status).length;
    return noteOf({ tone: 'waiting', text: `${count} ${status}` }, place.key);
  });
  return { place: { ...place, standsFor, pods }, notes: [...pending, ...notes] };
}

/** The API server stands for the load balancer, and for the machines of the control plane that have no box. */
function unboxedTargets({ view }: Context, boxes: MachinesScene['nodes']): string[] {
  return view.nodes
    .filter(({ name, role }) => role === 'control-plane' && !boxes.some((box) => box.name === name))
    .flatMap(({ name, parts }) => [
      ...targetsOfHost(name),
      ...parts.flatMap((part) => (part.name === 'haproxy' ? part.id : [])),
    ]);
}

/** The Ready pods of the workload that lacks the most; without a workload, the Ready nodes if they are the subject. */
function factOf({ entries, words, world }: Context, { workloads }: SubjectPods): Note[] {
  const [main] = workloads.filter(({ wanted }) => wanted > 0).sort((a, b) => b.wanted - b.ready - (a.wanted - a.ready));
  const nodes = entries.includes('nodes') ? all(world, 'Node') : [];
  const text = main
    ? `${main.name}: ${words.readyOf(main.ready, main.wanted)}`
    : nodes.length > 0 && words.nodesReady(nodes.filter((node) => isTrue(node, 'Ready')).length, nodes.length);
  return text ? [noteOf({ tone: 'plain', text })] : [];
}
