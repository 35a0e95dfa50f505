/** The close-up of the scheduler: the nodes with their pods at present, and for one pod the filters' verdicts and the scores. */

import { createStoreReader } from '../../../../sim/cluster/observe/changes.ts';
import { clusterStore } from '../../../../sim/cluster/observe/etcd.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { storedPods } from '../../subject/pods.ts';
import type { Statement } from '../frame.ts';
import { actingCopy, podLink, some, standbyNotes, tileOf } from '../pieces.ts';
import type { SchedulerCloseUp } from './data.ts';
import { groupsOf } from './groups.ts';
import { amountOf, oneUnitOf, shareOf, unitOf } from './loads.ts';
import { blockOf } from './nodes.ts';
import { outcomeOf } from './outcome.ts';
import { isWaiting, podInFocus, shortName } from './pods.ts';
import { listOf, type NodeRow, rowsOf, sizeOf } from './rows.ts';
import { columnsOf, meritOf } from './scores.ts';
import { type Situation, schedulersIn, situationOf } from './situation.ts';
import type { SchedulerWords } from './words.ts';
import { schedulerWords } from './words.ts';

const nodeReader = createStoreReader('nodes', (object) => object as Node);
const none: readonly Pod[] = [];
const mostWaiting = 4;
const lastPicture = memoizeLast<SchedulerCloseUp>();

/** @param subject  a scheduler's machine, a pod, or the pods to choose from */
export function schedulerCloseUp(
  state: KernelState,
  { host, pod, among }: { readonly host?: string; readonly pod?: Pod; readonly among?: readonly Pod[] | undefined },
  language: Language,
): SchedulerCloseUp {
  const situation = situationOf(state, schedulersIn(state), pod ?? podInFocus(state, among));
  const picture = pictureOf(state, situation, schedulerWords[language]);
  if (pod) return { ...picture, links: [] };
  const headline = headlineAtRest(picture, schedulerWords[language]);
  if (host === undefined) return { ...picture, headline };
  return {
    ...picture,
    headline,
    notes: [...standbyNotes(state, host, actingCopy(state, 'kube-scheduler'), language), ...picture.notes],
  };
}

/** Once the pod in focus has its node, a dead node or other pods that wait matter more. */
function headlineAtRest({ groups, headline, queue }: SchedulerCloseUp, words: SchedulerWords): Statement {
  if (headline.health !== 'good') return headline;
  const dead = groups.flatMap(({ nodes }) => nodes.items).find(({ mark }) => mark?.health === 'broken');
  if (dead?.mark) return { health: 'broken', text: words.deadNode(dead.name, dead.mark.text) };
  return sizeOf(queue) > 0 ? { health: 'warning', text: words.othersWait(sizeOf(queue)) } : headline;
}

/** @param untold  pods whose binding a replay has not reached, so they are drawn as waiting */
export function pictureOf(
  state: KernelState,
  situation: Situation,
  words: SchedulerWords,
  untold = none,
): SchedulerCloseUp {
  const { pod, decision, phase, trouble } = situation;
  const pods = storedPods(state);
  const nodes = nodeReader.read(clusterStore(state));
  const age = decision ? ageOf((state.now - decision.atUs) / 1_000_000, words) : '';
  const off = nodes.filter(({ metadata }) => state.hosts.get(metadata.name)?.powered === false);
  return lastPicture([pods, nodes, pod, decision, phase, trouble, age, words, untold, ...off], () => {
    const { resource, own } = shareOf(situation);
    const amount = amountOf(resource, own);
    const isFocus = ({ metadata }: Pod) => Number(metadata.uid === pod?.metadata.uid);
    const waiting = pods.filter((each) => isWaiting(each) || untold.includes(each));
    const placed = pods.filter((each) => !untold.includes(each));
    const queue = some(
      waiting.sort((a, b) => isFocus(b) - isFocus(a)),
      mostWaiting,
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
        isBound: Boolean(pod.spec.nodeName) && !untold.includes(pod),
        asks: words.asks(amount),
        amount,
        request: own,
      },
      age,
      groups: groupsOf(state, situation, nodes, placed, words),
      plugins: columnsOf(decision).map(({ plugin, differs }) => ({
        name: plugin,
        about: meritOf(plugin, situation, words),
        differs,
      })),
      queue: { ...queue, items: queue.items.map((each) => blockOf(each, situation)) },
      unit: oneUnitOf(resource),
      labels: { ...words.labels, legend: words.legend(unitOf(resource)) },
    };
    return withSpoken(picture, words);
  });
}

export function withSpoken(picture: SchedulerCloseUp, words: SchedulerWords): SchedulerCloseUp {
  const { pod, explanation } = picture;
  const rows = rowsOf(picture, 6);
  const listed = (factsOf: (row: NodeRow) => (string | false | undefined)[]) =>
    rows.flatMap((row) => {
      const facts = factsOf(row).filter(Boolean);
      return facts.length > 0 ? `${listOf(row.names)}: ${facts.join(', ')}` : [];
    });
  const present = listed(({ node }) => [node?.mark?.text, node && words.spoken.load(node.load.text)]);
  const decision = listed(({ node, verdict, total, choice, isOutdated }) => [
    verdict && (verdict.fits ? words.spoken.fits : words.spoken.refused(verdict.why[0] ?? '')),
    verdict && node?.free,
    node && total !== undefined && words.spoken.points(total),
    choice?.text,
    choice?.because,
    isOutdated && words.spoken.outdated,
  ]);
  const waiting = sizeOf(picture.queue);
  const sentences = [
    ...present,
    waiting > 0 ? `${waiting} Pending` : '',
    pod?.isBound ? picture.status.text : '',
    pod ? `${pod.name} ${pod.asks}` : '',
    explanation,
    ...decision,
  ];
  return { ...picture, spoken: sentences.filter(Boolean).map((sentence) => `${sentence}.`) };
}

/** In coarse steps, so that the picture rests. */
function ageOf(seconds: number, words: SchedulerWords): string {
  if (seconds < 10) return '';
  if (seconds < 60) return words.ago(`${Math.floor(seconds / 10) * 10} s`);
  return words.ago(seconds < 3_600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3_600)} h`);
}
