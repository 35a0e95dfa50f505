/** The entries of a lesson's `picture` that may be shown now. docs/AUTHORING.md lists them. Without any, they follow from the goals. */
import type { Lesson } from '../../../lessons/format/lesson/lesson.ts';
import { namesMechanism } from '../../../lessons/format/lesson/pictures.ts';
import type { Predicate } from '../../../lessons/format/task/goal.ts';
import type { Focus } from './focus.ts';

const ofMachines =
  /^(addons|api-server|control-plane|copies|etcd|keys|kubectl|machine|pod-network|stage|watches|close-up|chart)(\/|$)/;

export function entriesOf({ lesson, isSecret }: Focus): string[] {
  const listed = lesson.picture
    .filter((entry) => !(isSecret && (entry.startsWith('cause:') || namesMechanism(entry))))
    .map((entry) => entry.replace(/^cause:/, ''));
  if (listed.some((entry) => entry !== 'path' && entry !== 'machines')) return listed;
  const predicates = Object.values(lesson.goals).map(({ predicate }) => predicate);
  const [first = [], ...others] = predicates
    .map((goal) => entriesOfGoal(goal, lesson.track))
    .filter(({ length }) => length);
  // Further goals often name the cause, or only guard what must stay. A request is a symptom.
  const isShown = (entries: readonly string[]) =>
    isOfMachines([...listed, ...first]) ? !isSecret && isOfMachines(entries) : [first, entries].every(isRequest);
  const inferred = [first, ...others.filter(isShown)].flat();
  const hasWithheld = listed.length < lesson.picture.length;
  return [...listed, ...(inferred.length === 0 && hasWithheld ? ['control-plane'] : inferred)];
}

function isRequest(entries: readonly string[]): boolean {
  return entries.some((entry) => entry.includes('://'));
}

/** Whether the entries name the machines, or are about them. After pods, `nodes` only asks for their placement. */
export function isOfMachines(entries: readonly string[]): boolean {
  const [first = ''] = entries;
  return first !== 'path' && (/^(machines$|nodes?(\/|$))/.test(first) || entries.some((each) => ofMachines.test(each)));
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
