/** The entries of a lesson's `picture` that may be shown now, and what each kind of entry asks for. Without any, they follow from the goals. */
import type { Lesson } from '../../../lessons/format/lesson/lesson.ts';
import type { Predicate } from '../../../lessons/format/task/goal.ts';
import { type Entry, parseEntry } from '../../../lessons/run/picture-entry.ts';
import type { Focus } from './focus.ts';

type Kind = Entry['kind'];

/**
 * What an entry asks for, by its kind or by that of its object. The details of the earlier rows are the more important.
 * `byNode` arranges the scene by node from any place in the list, or only as its first entry. `opensPlane` draws the components one by one.
 * `details` go last when room is short. Those in `told` stay while a repair without a secret is open.
 */
const effects = [
  {
    of: ['addons', 'api-server', 'chart', 'closeUp', 'control-plane', 'copies', 'etcd', 'etcdUnit', 'keys'],
    byNode: 'anywhere',
    opensPlane: true,
  },
  { of: ['kubectl', 'machine', 'pod-network', 'stage', 'watches'], byNode: 'anywhere', opensPlane: true },
  { of: ['machines', 'node'], byNode: 'first', opensPlane: true },
  { of: ['rules'], opensPlane: true },
  { of: ['labels'], details: ['label', 'selector'], told: ['label'] },
  { of: ['containers'], details: ['container'], told: ['container'] },
  { of: ['probes'], details: ['probe'], told: ['probe'] },
  { of: ['resources'], details: ['resource'], told: ['resource'] },
  { of: ['taints'], details: ['nodeLabel', 'taint'], told: ['nodeLabel', 'taint'] },
  { of: ['horizontalpodautoscaler/'], details: ['load'] },
  { of: ['addresses'], details: ['address'], told: ['address'] },
  { of: ['nodes'], byNode: 'first', details: ['node'] },
  { of: ['volumes'], details: ['file', 'mount'], told: ['mount'] },
  { of: ['persistentvolume/', 'persistentvolumeclaim/'], details: ['file', 'mount'] },
  { of: ['file/'], details: ['field'] },
  { of: ['gateway/'], details: ['remark'] },
  { of: ['security', 'dns'], details: ['rule'] },
  { of: ['variable'], details: ['rule'], told: ['value'] },
  { of: ['configmap/', 'secret/'], details: ['value'] },
  { of: ['access', 'permission', 'clusterrole/', 'httproute/', 'ingress/', 'role/'], details: ['rule'] },
  { of: ['networkpolicy/'], details: ['rule', 'label'] },
  { of: ['cronjob/', 'job/', 'release/'], details: ['remark'] },
] as const satisfies readonly {
  readonly of: readonly (Kind | `${string}/`)[];
  readonly byNode?: 'anywhere' | 'first';
  readonly opensPlane?: true;
  readonly details?: readonly string[];
  readonly told?: readonly string[];
}[];

/** @param targets  of objects that count as if entries named them */
export function effectsOf(entries: readonly Entry[], targets: readonly string[] = []) {
  const kinds = new Set([...entries.map(({ kind }) => kind), ...targets.map((each) => each.replace(/\/.*/s, '/'))]);
  return effects.filter(({ of }) => of.some((kind) => kinds.has(kind)));
}

export function hasEntry(entries: readonly Entry[], ...kinds: readonly Kind[]): boolean {
  return entries.some(({ kind }) => kinds.includes(kind));
}

/** The names in the entries of these kinds, such as the hosts of `node` and `machine`. */
export function namesOfEntries(
  entries: readonly Entry[],
  ...kinds: readonly Extract<Entry, { name: string }>['kind'][]
) {
  return entries.flatMap((entry) => ('name' in entry && kinds.includes(entry.kind) ? entry.name : []));
}

/** The targets of the entries that name an object or pods. */
export function targetsOfEntries(entries: readonly Entry[]): string[] {
  return entries.flatMap((entry) => ('target' in entry ? entry.target : []));
}

/** The objects that the lesson's picture marks with `cause:`. */
export function causesOf(focus: Focus | undefined): string[] {
  return targetsOfEntries((focus?.lesson.picture ?? []).map(parseEntry).filter(({ isCause }) => isCause));
}

export function entriesOf({ lesson, isSecret }: Focus): Entry[] {
  const listed = lesson.picture
    .map(parseEntry)
    .filter(({ isCause, kind }) => !(isSecret && (isCause || kind === 'closeUp' || kind === 'chart')));
  if (listed.some(({ kind }) => kind !== 'path' && kind !== 'machines')) return listed;
  const predicates = Object.values(lesson.goals).map(({ predicate }) => predicate);
  const [first = [], ...others] = predicates
    .map((goal) => entriesOfGoal(goal, lesson.track).map(parseEntry))
    .filter(({ length }) => length);
  // Further goals often name the cause, or only guard what must stay. A request is a symptom.
  const isShown = (entries: readonly Entry[]) =>
    isOfMachines([...listed, ...first])
      ? !isSecret && isOfMachines(entries)
      : hasEntry(first, 'url') && hasEntry(entries, 'url');
  const inferred = [first, ...others.filter(isShown)].flat();
  const hasWithheld = listed.length < lesson.picture.length;
  return [...listed, ...(inferred.length === 0 && hasWithheld ? [parseEntry('control-plane')] : inferred)];
}

/** The stage makes solid what a request passes, which may be the cause. */
export function hasStage(entries: readonly Entry[], focus: Focus | undefined): boolean {
  return hasEntry(entries, 'stage') && !focus?.isSecret;
}

/** Whether the entries name the machines, or are about them. After pods, `nodes` only asks for their placement. */
export function isOfMachines(entries: readonly Entry[]): boolean {
  if (entries[0]?.kind === 'path') return false;
  return (
    effectsOf(entries.slice(0, 1)).some((effect) => 'byNode' in effect) ||
    effectsOf(entries).some((effect) => 'byNode' in effect && effect.byNode === 'anywhere')
  );
}

function entriesOfGoal(goal: Predicate, track: Lesson['track']): string[] {
  switch (goal.kind) {
    case 'reach':
    case 'share':
      return [goal.from, goal.to];
    case 'podsReady': {
      const pods = `pods/${goal.namespace}/${goal.selector}`;
      if (/^component=kube-(scheduler|controller)/.test(goal.selector)) return ['watches'];
      if (/^component=(kube-apiserver|etcd)/.test(goal.selector)) return ['control-plane'];
      if (track === 'storage') return [pods, 'volumes'];
      return track === 'scheduler' || goal.nodes !== undefined ? [pods, 'nodes'] : [pods];
    }
    case 'containers':
    case 'log':
      return [`pods/${goal.pods}`];
    case 'object':
    case 'exists':
    case 'like':
    case 'endpoints':
    case 'manifest':
      return [goal.target];
    case 'experiment':
      return [goal.on];
    case 'release':
      return [`release/${goal.namespace}/${goal.name}`];
    case 'nodesReady':
      return ['api-server', 'nodes'];
    case 'answers':
      return goal.path.includes('/nodes/') ? ['api-server', 'nodes'] : ['control-plane'];
    case 'apiWritable':
      return ['control-plane'];
    case 'encrypted':
    case 'etcdHealthy':
    case 'etcdLeader':
      return ['etcd'];
    case 'etcdUnit':
      return [`etcd/${goal.unit}`];
    case 'canI':
      return ['access'];
    case 'room':
    case 'reservations':
      return [`node/${goal.host}`];
    case 'process':
      return [`machine/${goal.process.split('/')[0]}`];
    case 'setting':
      return [`machine/${goal.of.split('/')[0]}`];
    case 'answer':
    case 'etcdKey':
    case 'file':
    case 'judged':
    case 'objects':
    case 'rights':
    case 'succeeds':
      return [];
  }
}
