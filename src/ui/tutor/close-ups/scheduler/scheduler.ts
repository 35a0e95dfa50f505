/** The close-up of the scheduler: one pod, the nodes that the filters refuse, and the scores of the others. */
import { lastChangeIn } from '../../../../sim/cluster/observe/changes.ts';
import { isOver, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { type DecisionView, decisionsViewOf, type NodeRating } from '../../../../sim/cluster/observe/scheduler.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { podRequests } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { amount } from '../../xray/node.ts';
import type { Statement } from '../frame.ts';
import {
  actingCopy,
  byAge,
  endOfName,
  keyOf,
  missingTile,
  podLink,
  some,
  standbyNotes,
  storedPods,
  tileOf,
} from '../pieces.ts';
import type { CloseUpWords } from '../words.ts';
import type { Refusal, SchedulerCloseUp } from './data.ts';

type Words = CloseUpWords['scheduler'];

const lastPods = memoizeLast<{ readonly waiting: readonly Pod[]; readonly byKey: ReadonlyMap<string, Pod> }>();
const lastNodes = memoizeLast<readonly string[]>();

export function isWaiting(pod: Pod): boolean {
  return !pod.spec.nodeName && pod.metadata.deletionTimestamp === undefined && !isOver(pod);
}

/** @param subject  a scheduler's machine, or a pod; a scheduler shows the newest pod that waits, else the one that it placed last */
export function schedulerCloseUp(
  state: KernelState,
  subject: { readonly host?: string; readonly pod?: Pod },
  all: CloseUpWords,
): SchedulerCloseUp {
  const words = all.scheduler;
  const pods = storedPods(state);
  const { waiting, byKey } = lastPods([pods], () => ({
    waiting: pods.filter(isWaiting).sort(byAge),
    byKey: new Map(pods.map((each) => [keyOf(each), each])),
  }));
  const { decisions } = decisionsViewOf(state);
  const pending = subject.pod ?? waiting.at(-1);
  const decision = pending ? decisionAbout(state, pending, decisions) : decisions.find(({ node }) => node !== '');
  const pod = pending ?? byKey.get(decision?.pod ?? '');
  const name = pod?.metadata.name ?? decision?.pod.split('/')[1];
  const acting = actingCopy(state, 'kube-scheduler');
  const stopped = acting === undefined ? words.down : acting.paused ? words.frozen : undefined;
  const nodes = lastNodes([state, lastChangeIn(state, '/registry/minions')], () =>
    objectsOf(state, 'nodes').map(({ metadata }) => metadata.name),
  );
  const left = decision?.nodes.filter(({ refusal }) => !refusal) ?? [];
  const columns = columnsOf(decision, left);
  const headline = headlineOf(pending, decision, left, stopped, words);
  const tile = pod ? tileOf(pod) : missingTile(endOfName(name ?? ''), 'off');
  const refusedBefore = decision ? undefined : pending?.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return {
    of: 'scheduler',
    headline,
    notes: [
      ...standbyNotes(state, subject.host, acting, all),
      ...(refusedBefore?.message ? [remark(refusedBefore.message)] : []),
      ...(decision ? notesOn(decision, left, nodes.length, words) : []),
    ],
    links: pod && !subject.pod ? [podLink(pod)] : [],
    pod: name === undefined ? undefined : { ...tile, name, asks: pod ? requestsOf(pod, words) : all.gone },
    queue: {
      title: words.alsoWaiting,
      items: waiting
        .slice(-7)
        .filter((each) => keyOf(each) !== (pod && keyOf(pod)))
        .slice(-6)
        .map(tileOf),
      more: Math.max(0, waiting.length - 7),
    },
    filterTitle: decision ? words.filter(decision.nodes.length, left.length) : words.nodes(nodes.length),
    refusals: decision ? refusalsOf(decision, words) : [],
    unjudged: some(decision ? [] : nodes, 6),
    scoreTitle: left.length === 0 ? '' : left.length === 1 ? words.noScores : words.score,
    ranking: some(
      left.map(({ name: node, scores, total }) => ({
        name: node,
        isWinner: node === decision?.node,
        scores: columns.map(({ at }) => scores[at] ?? 0),
        total,
      })),
      5,
    ),
    plugins: columns.map(({ plugin }) => ({ name: plugin, about: words.scorers[plugin] ?? '' })),
  };
}

/** An earlier pod may have had the same name. */
function decisionAbout(state: KernelState, pod: Pod, decisions: readonly DecisionView[]): DecisionView | undefined {
  const createdMs = parseTime(pod.metadata.creationTimestamp) ?? 0;
  return decisions.find(({ pod: key, atUs }) => key === keyOf(pod) && state.startMs + atUs / 1_000 >= createdMs);
}

/** @param stopped  why no scheduler works, if none does */
function headlineOf(
  pending: Pod | undefined,
  decision: DecisionView | undefined,
  [winner, second]: readonly NodeRating[],
  stopped: string | undefined,
  words: Words,
): Statement {
  const name = pending?.metadata.name ?? '';
  const { schedulerName = 'default-scheduler', schedulingGates = [] } = pending?.spec ?? {};
  const gates = schedulingGates.map((gate) => gate.name).join(', ');
  if (gates !== '') return { health: 'warning', text: words.gated(name, gates) };
  if (!decision && schedulerName !== 'default-scheduler')
    return { health: 'warning', text: words.foreign(name, schedulerName) };
  if (stopped !== undefined)
    return { health: 'broken', text: pending ? words.waits(name, stopped) : words.nobody(stopped) };
  if (!decision)
    return pending ? { health: 'working', text: words.undecided(name) } : { health: 'good', text: words.idle };
  if (decision.node === '' || !winner)
    return { health: 'broken', text: words.fitsNowhere(name, decision.nodes.length) };
  if (winner.total === undefined) return { health: 'good', text: words.onlyOne(winner.name) };
  return {
    health: 'good',
    text: (second?.total === winner.total ? words.winsTie : words.wins)(winner.name, winner.total),
  };
}

function remark(text: string): Statement {
  return { health: 'off', text };
}

function notesOn(decision: DecisionView, left: readonly NodeRating[], nodeCount: number, words: Words): Statement[] {
  const { node, nodes, nominatedNode, victims, scorers, message } = decision;
  const [winner, second] = left;
  const leads = scorers.map((_, at) => (winner?.scores[at] ?? 0) - (second?.scores[at] ?? 0));
  const lead = Math.max(0, ...leads);
  const notes: Statement[] = [];
  if (second && second.total !== winner?.total)
    notes.push(remark(words.decisive(scorers[leads.indexOf(lead)] ?? '', lead, second.name)));
  if (node !== '' && nodes.length < nodeCount && nodes.length >= 100)
    notes.push(remark(words.sampled(nodes.length, nodeCount)));
  if (node === '' && (nodes.length === 0 || winner)) notes.push({ health: 'broken', text: message });
  if (nominatedNode !== '') notes.push({ health: 'warning', text: words.preempts(nominatedNode, victims.join(', ')) });
  return notes;
}

/** The plugins that gave points. Those that gave all nodes the same come first, so that the bars differ at their ends. */
function columnsOf(decision: DecisionView | undefined, left: readonly NodeRating[]) {
  const differs = (at: number) => Number(left.some(({ scores }) => scores[at] !== left[0]?.scores[at]));
  return (decision?.scorers ?? [])
    .map((plugin, at) => ({ plugin, at }))
    .filter(({ at }) => left.some(({ scores }) => (scores[at] ?? 0) > 0))
    .sort((a, b) => differs(a.at) - differs(b.at));
}

/** In the order in which the filters run. */
function refusalsOf({ nodes }: DecisionView, words: Words): Refusal[] {
  const groups = new Map<string, { plugin: string; reasons: readonly string[]; names: string[] }>();
  for (const { name, refusal } of nodes.toSorted((a, b) => a.passed - b.passed)) {
    if (!refusal) continue;
    const key = [refusal.plugin, ...refusal.reasons].join();
    const group = groups.get(key) ?? { ...refusal, names: [] };
    group.names.push(name);
    groups.set(key, group);
  }
  return [...groups.values()].map(({ plugin, reasons, names }) => {
    const reason = reasons.join(', ');
    const lacking = reasons.flatMap((each) => /^(?:Insufficient|Too many) (.*)/.exec(each)?.[1] ?? []);
    const why = lacking.length > 0 ? words.lacks(lacking) : (words.filters[plugin] ?? reason);
    return { plugin, reason, why, nodes: some(names.sort(byNumber), 3) };
  });
}

function byNumber(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}

function requestsOf({ spec }: Pod, words: Words): string {
  const requests = podRequests(spec);
  const asked = ['cpu', 'memory'].flatMap((name) => (requests[name] ? `${name} ${amount(name, requests[name])}` : []));
  return asked.length === 0 ? words.asksNothing : words.asks(asked.join(', '));
}
