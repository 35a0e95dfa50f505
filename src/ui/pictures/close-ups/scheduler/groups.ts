/** Groups the nodes by the verdict of the filters. */
import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import { lackingResources } from '../../../../sim/cluster/observe/scheduler.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { some } from '../pieces.ts';
import type { NodeFacts, NodeGroup, Verdict } from './data.ts';
import { amountOf } from './loads.ts';
import { nodeNow } from './nodes.ts';
import { shortName } from './pods.ts';
import { byNumber } from './rows.ts';
import { columnsOf } from './scores.ts';
import { hasChanged, nomineesOf } from './since-decision.ts';
import type { Situation } from './situation.ts';
import type { SchedulerWords } from './words.ts';

const mostInGroup = 8;
const controlPlaneLabel = 'node-role.kubernetes.io/control-plane';

export function groupsOf(
  { hosts }: KernelState,
  situation: Situation,
  stored: readonly Node[],
  pods: readonly Pod[],
  words: SchedulerWords,
): NodeGroup[] {
  const { decision, node: chosen } = situation;
  const { feasible = [], rejected, scores, loads } = decision ?? {};
  const nodes = new Map(stored.map((node) => [node.metadata.name, node]));
  const places = new Map([...feasible, ...(rejected?.keys() ?? [])].map((name, at) => [name, at]));
  const columns = columnsOf(decision);
  const merit = (name: string) => {
    const at = places.get(name);
    if (name === chosen) return Number.MAX_SAFE_INTEGER;
    if (at === undefined) return Number(nodes.get(name)?.metadata.labels?.[controlPlaneLabel] === undefined);
    return scores?.totals[at] ?? (loads?.allocatable[at] ?? 0) - (loads?.requested[at] ?? 0);
  };
  const factsOf = (name: string): NodeFacts => {
    const at = places.get(name);
    const here = pods.filter((each) => each.spec.nodeName === name && !isOver(each));
    const machine = { node: nodes.get(name), isOff: hosts.get(name)?.powered === false, pods: here };
    const nominees = nomineesOf(name, pods, situation);
    const free = Math.max(0, (loads?.allocatable[at ?? -1] ?? 0) - (loads?.requested[at ?? -1] ?? 0));
    const [nominee] = nominees;
    const lacksRoom = loads && lackingResources(rejected?.get(name)?.reasons ?? []).includes(loads.resource);
    return {
      name,
      ...nodeNow(machine, situation, words),
      free: !lacksRoom ? '' : nominee ? words.keptFor(shortName(nominee)) : words.free(amountOf(loads.resource, free)),
      hasChanged: at !== undefined && hasChanged(name, at, { ...machine, pods: [...here, ...nominees] }, situation),
      scores: columns.flatMap(({ points }) => points[at ?? -1] ?? []),
      total: scores?.totals[at ?? -1],
    };
  };
  const groups = new Map<string, { verdict: Verdict | undefined; names: string[] }>();
  for (const name of new Set([...places.keys(), ...nodes.keys(), ...(chosen ? [chosen] : [])])) {
    const verdict = places.has(name) ? verdictOf(situation, name, nodes.get(name), words) : undefined;
    const key = verdict ? [verdict.order, ...verdict.reasons].join() : '';
    const group = groups.get(key) ?? { verdict, names: [] };
    if (verdict && group.verdict?.why[0] !== verdict.why[0]) group.verdict = { ...verdict, why: verdict.why.slice(-1) };
    group.names.push(name);
    groups.set(key, group);
  }
  return [...groups.values()]
    .sort((a, b) => (a.verdict?.order ?? -1) - (b.verdict?.order ?? -1))
    .map(({ verdict, names }) => {
      const { items, more } = some(
        names.sort((a, b) => merit(b) - merit(a) || byNumber(a, b)),
        mostInGroup,
      );
      return { verdict, nodes: { items: items.map(factsOf), more } };
    });
}

function verdictOf({ decision, pod }: Situation, name: string, node: Node | undefined, words: SchedulerWords): Verdict {
  const { filters = [], rejected } = decision ?? {};
  const refusal = rejected?.get(name);
  if (!refusal) return { fits: true, order: filters.length, plugin: '', reasons: [], why: [] };
  const { plugin, reasons } = refusal;
  const why = [words.filters[filterKey(refusal)]?.[0] ?? plugin];
  const lacking = lackingResources(reasons);
  const label = Object.entries(pod?.spec.nodeSelector ?? {}).find(
    ([key, value]) => node?.metadata.labels?.[key] !== value,
  );
  if (lacking.length > 0) why.unshift(reasons.join(', '), `Insufficient ${lacking.join(', ')}`);
  if (plugin === 'NodeAffinity' && node && label) why.unshift(words.lacksLabel(label.join('=')));
  return { fits: false, order: filters.indexOf(plugin), plugin, reasons, why };
}

/** One plugin checks both affinity and anti-affinity, and only Kubernetes' reason tells them apart. */
export function filterKey({ plugin, reasons }: Pick<Verdict, 'plugin' | 'reasons'>): string {
  return reasons.some((reason) => reason.includes('anti-affinity')) ? 'antiAffinity' : plugin;
}
