/** What a lesson lights: the entries of its `picture`, then each goal that these do not show. A lesson of the mode `learn` lights only what it lists. */

import type { Lesson } from '../../../../lessons/lesson.ts';
import type { Predicate } from '../../../../lessons/task/goal.ts';
import { claimNameOf } from '../../../../sim/k8s/api/pods/pod-claims.ts';
import type { Card } from '../panorama.ts';
import { light, type Subject } from '../subject.ts';
import { card, good, off, type PictureContext, type ShownGoal, targetOf, warning } from './context.ts';
import { lightEntries } from './entries.ts';
import { clusterHosts } from './machines.ts';
import { groupOf, labelsOf, selects, workloadsIn } from './workloads.ts';

export function lightLesson(context: PictureContext, { picture, track }: Pick<Lesson, 'picture' | 'track'>): void {
  const { drawn, goals, isBuilding, isSecret, subject, world } = context;
  // While a cluster is built, its other machines say more than the goals: they show what is still missing.
  const isByHand = track === 'by-hand';
  if (isByHand && !isSecret)
    lightEntries(
      context,
      clusterHosts(world).map((host) => `machine/${host}`),
    );
  lightEntries(context, picture);
  for (const goal of isBuilding && !isByHand ? [] : goals) {
    const { predicate, isOpen } = goal;
    // Further goals often name the cause; a request is only a symptom.
    const isWithheld = isSecret && !('from' in predicate);
    const isGuard = predicate.kind === 'exists' && !isOpen;
    if (drawn.has(goal) || (!isEmpty(subject) && (isWithheld || isGuard))) continue;
    if (!isByHand) lightEntries(context, entriesOf(context, track, predicate));
    if (predicate.kind === 'process') light(subject.parts, predicate.process, {});
    // The script of a check may show the command that an exercise asks for.
    const note = track === 'practice' && predicate.kind === 'succeeds' ? undefined : noteOn(context, goal);
    if (note) subject.chains.push([note]);
  }
  if (isEmpty(subject)) lightEntries(context, ['control-plane']);
}

function isEmpty({ access, chains, nodes, parts, pods, workloads }: Subject): boolean {
  return access.length + chains.length + nodes.size + parts.size + pods.size + workloads.size === 0;
}

/** A goal that no object and no component shows. */
function noteOn({ isBuilding, isSecret, words }: PictureContext, { isMet, predicate }: ShownGoal): Card | undefined {
  const state = isMet === undefined ? {} : isMet ? good(words.asWanted) : (isBuilding ? off : warning)(words.goalOpen);
  if (isSecret) return undefined;
  switch (predicate.kind) {
    case 'answer':
    case 'file':
      return card('note', predicate.host, predicate.path.split('/').at(-1) ?? '', state);
    case 'succeeds':
      return card('note', words.check, /^[\w ./=:-]{0,32}/.exec(predicate.script)?.[0].trim() ?? '', state);
    case 'encrypted':
      return card('tag', 'etcd', predicate.keys, isMet ? good(words.encrypted) : warning(words.notEncrypted));
    case 'reservations':
      return card('note', predicate.host, words.addresses, isMet ? good(words.asWanted) : warning(words.leaked));
    default:
      return undefined;
  }
}

/** Marks the subject of a picture that looks well although a goal is open. @returns whether there is such a goal */
export function markOpenGoal({ goals, isBuilding, subject, words }: PictureContext): boolean {
  if (isBuilding || !goals.some(({ isOpen, isMet }) => isOpen || isMet === false)) return false;
  const open = warning(words.goalOpen);
  const [workload] = subject.workloads.values();
  const part = [...subject.parts.keys()].at(-1);
  const [node] = subject.nodes.keys();
  const chain = subject.chains.findIndex((cards) => cards.some(({ id }) => id !== undefined));
  const first = subject.chains[chain]?.find(({ id }) => id !== undefined);
  if (first)
    subject.chains[chain] = subject.chains[chain]?.map((each) => (each === first ? { ...each, ...open } : each)) ?? [];
  else if (workload) subject.workloads.set(workload.key, { ...workload, ...open });
  else if (part !== undefined) light(subject.parts, part, open);
  else if (node !== undefined) light(subject.nodes, node, open);
  else subject.chains.push([card('note', '', words.task, open)]);
  return true;
}

/** The entries that show a goal. */
function entriesOf(context: PictureContext, track: Lesson['track'], goal: Predicate): string[] {
  switch (goal.kind) {
    case 'reach':
    case 'share': {
      const node = [...context.world.kernel.state.hosts.keys()].find((host) => goal.to.includes(`//${host}:`));
      const rules = node === undefined ? 'rules' : `rules/${node}`;
      return [goal.from, ...(track === 'proxy' ? [rules] : []), goal.to];
    }
    case 'podsReady': {
      const { namespace, selector } = goal;
      const workload = workloadsIn(context, namespace).find((each) => selects(selector, labelsOf(each)));
      const entry = workload ? targetOf(workload) : `pods/${namespace}/${selector}`;
      if (/^component=kube-(scheduler|controller)/.test(selector)) return ['watches'];
      if (selector === 'component=kube-apiserver') return ['control-plane'];
      if (track === 'scheduler' || goal.nodes !== undefined) return [`pods/${namespace}/${selector}`, 'nodes'];
      if (track === 'kubelet') return [`pods/${namespace}/${selector}`, 'containers'];
      const [pod] = track === 'storage' ? groupOf(context, entry).pods : [];
      const claim = pod?.spec.volumes?.flatMap((volume) => claimNameOf(pod, volume) ?? [])[0];
      return claim ? [`pods/${namespace}/${selector}`, `pvc/${namespace}/${claim}`] : [entry];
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
    case 'etcdKey':
      return ['etcd', 'keys'];
    case 'canI':
      return ['access'];
    case 'objects':
    case 'rights':
      return [];
    case 'room':
    case 'reservations':
      return [`node/${goal.host}`];
    case 'answer':
    case 'file':
    case 'judged':
    case 'process':
    case 'succeeds':
      return [];
  }
}
