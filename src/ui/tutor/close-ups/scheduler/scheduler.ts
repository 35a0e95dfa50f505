/** The close-up of the scheduler: one pod, and for each node its requests, the filters' verdict and its score. */
import { createStoreReader } from '../../../../sim/cluster/observe/changes.ts';
import { clusterStore } from '../../../../sim/cluster/observe/etcd.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { actingCopy, podLink, some, standbyNotes, storedPods, tileOf } from '../pieces.ts';
import type { CloseUpWords } from '../words.ts';
import type { SchedulerCloseUp } from './data.ts';
import { groupsOf } from './groups.ts';
import { amountOf } from './loads.ts';
import { outcomeOf } from './outcome.ts';
import { isWaiting, ownerName, podInFocus, shortName } from './pods.ts';
import { listOf, rowsOf } from './rows.ts';
import { columnsOf, meritOf } from './scores.ts';
import { type Situation, schedulersIn, situationOf } from './situation.ts';
import type { SchedulerWords } from './words.ts';

const nodeReader = createStoreReader('nodes', (object) => object as Node);
const lastPicture = memoizeLast<SchedulerCloseUp>();

/** @param subject  a scheduler's machine, a pod, or the pods to choose from */
export function schedulerCloseUp(
  state: KernelState,
  { host, pod, among }: { readonly host?: string; readonly pod?: Pod; readonly among?: readonly Pod[] },
  words: CloseUpWords,
): SchedulerCloseUp {
  const situation = situationOf(state, schedulersIn(state), pod ?? podInFocus(state, among));
  const picture = pictureOf(state, situation, words.scheduler);
  if (pod) return { ...picture, links: [] };
  if (host === undefined) return picture;
  return {
    ...picture,
    notes: [...standbyNotes(state, host, actingCopy(state, 'kube-scheduler'), words), ...picture.notes],
  };
}

export function pictureOf(state: KernelState, situation: Situation, words: SchedulerWords): SchedulerCloseUp {
  const { pod, decision, phase, trouble } = situation;
  const pods = storedPods(state);
  const nodes = nodeReader.read(clusterStore(state));
  const age = decision ? ageOf((state.now - decision.atUs) / 1_000_000, words) : '';
  return lastPicture([pods, nodes, pod, decision, phase, trouble, age, words], () => {
    const amount = amountOf(situation);
    const queue = some(
      pods.filter((each) => isWaiting(each) && each.metadata.uid !== pod?.metadata.uid),
      4,
    );
    const picture: SchedulerCloseUp = {
      of: 'scheduler',
      ...outcomeOf(situation, nodes.length, words),
      spoken: [],
      links: pod ? [podLink(pod)] : [],
      trouble: trouble && { health: trouble === 'noLease' ? 'warning' : 'broken', text: words.troubles[trouble][0] },
      pod: pod && {
        ...tileOf(pod),
        name: pod.metadata.name,
        shortName: shortName(pod),
        owner: ownerName(pod),
        asks: words.asks(amount),
        amount,
      },
      age,
      groups: groupsOf(situation, nodes, pods, words),
      plugins: columnsOf(decision).map(({ plugin }) => ({ name: plugin, about: meritOf(plugin, situation, words) })),
      queue: { ...queue, items: queue.items.map(tileOf) },
      labels: words.labels,
    };
    return withSpoken(picture, words);
  });
}

export function withSpoken(picture: SchedulerCloseUp, words: SchedulerWords): SchedulerCloseUp {
  const { pod, explanation } = picture;
  const rows = rowsOf(picture, 6).map(({ names, node, verdict, total, choice }) => {
    const facts = [
      node?.load && words.spoken.load(node.load.text),
      node?.load?.now[0],
      verdict && (verdict.fits ? words.spoken.fits : words.spoken.refused(verdict.why[0] ?? '')),
      node && total !== undefined && words.spoken.points(total),
      choice?.text,
      choice?.because,
    ].filter(Boolean);
    return facts.length > 0 ? `${listOf(names)}: ${facts.join(', ')}` : '';
  });
  const sentences = [pod ? `${pod.name} ${pod.asks}` : '', explanation, ...rows];
  return { ...picture, spoken: sentences.filter(Boolean).map((sentence) => `${sentence}.`) };
}

/** In coarse steps, so that the picture rests. */
function ageOf(seconds: number, words: SchedulerWords): string {
  if (seconds < 10) return '';
  if (seconds < 60) return words.ago(`${Math.floor(seconds / 10) * 10} s`);
  return words.ago(seconds < 3_600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3_600)} h`);
}
