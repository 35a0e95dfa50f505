/** The rows of the close-up: each DNAT rule with its pod and its latest requests, and the endpoints without a rule. */
import { type SentPacket, sentPacketsOf } from '../../../../sim/cluster/observe/packets/connections.ts';
import {
  type Backend,
  backendAt,
  deafnessOf,
  type Forwarding,
} from '../../../../sim/cluster/observe/packets/forwarding.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { PodTile, Statement } from '../frame.ts';
import { missingTile, tileOf } from '../pieces.ts';
import { heldUs } from './choice.ts';
import { type Branch, fewer, type PacketWay } from './data.ts';
import type { PacketWords } from './words.ts';

const mostBranches = 10;
const mostUnreached = 4;
const mostVisits = 10;

/** @param lit  the request whose way is drawn */
export function branchesOf(
  state: KernelState,
  forwarding: Forwarding,
  lit: SentPacket | undefined,
  words: PacketWords,
): Pick<PacketWay, 'branches' | 'unreached'> {
  const { attempt, backends, stickyTarget, tree } = forwarding;
  const requests = sentPacketsOf(state).filter(
    ({ attempt: { host, ip, port } }) => host === attempt.host && ip === attempt.ip && port === attempt.port,
  );
  // A request that was lost just before its rule went stays in sight.
  const lost = new Set(
    requests.flatMap((sent) => (state.now - sent.atUs < heldUs && isFailure(sent) && sent.target) || []),
  );
  const former = [...lost].filter((each) => !backends.some(({ target }) => target === each));
  const taken = backends.find(({ rule, target }) => rule && target === lit?.target);
  const importanceOf = (backend: Backend) => {
    if ((backend === taken && lit?.isOfCommand) || backend.target === stickyTarget) return 3;
    return backend.state === 'stale' || backend.state === 'missing' ? 2 : Number(lost.has(backend.target));
  };
  const branchOf = (backend: Backend): Branch => {
    const { host, rule, target } = backend;
    const isNodeOff = state.hosts.get(host ?? '')?.powered === false;
    const share = stickyTarget === undefined ? (rule?.share ?? 0) : Number(target === stickyTarget);
    const ended = requests.filter((sent) => sent.target === target && (sent.hasEnded || isFailure(sent)));
    return {
      chance: rule ? chanceOf(rule.chance, tree.choices.length, words) : '',
      share: rule ? `${share > 0 && share < 0.01 ? '<1' : Math.round(share * 100)} %` : '',
      chain: rule?.chains.slice(tree.chains.length).at(-1) ?? '',
      target,
      // The API calls a pod Running long after its machine has lost its power.
      pod: { ...podOf(backend, words), ...(isNodeOff && { health: 'broken' }) },
      node: host ?? '',
      isNodeOff,
      state: backend.state,
      remark: remarkOn(state, backend, forwarding, words),
      visits: ended.slice(-mostVisits).map((sent) => (isFailure(sent) ? 'failed' : 'ok')),
      isLit: backend === taken,
      importance: importanceOf(backend),
    };
  };
  const rowsOf = (among: readonly Backend[], most: number) => {
    const ranked = among.map((backend) => ({ backend, importance: importanceOf(backend) }));
    const { items, more } = fewer({ items: ranked, more: 0 }, most);
    return { items: items.map(({ backend }) => branchOf(backend)), more };
  };
  const others = [...backends.slice(tree.choices.length), ...former.map((target) => backendAt(state, target))];
  return {
    branches: rowsOf(backends.slice(0, tree.choices.length), mostBranches),
    unreached: rowsOf(others, mostUnreached),
  };
}

export function isFailure({ answer, packet }: SentPacket): boolean {
  return packet.outcome !== 'delivered' || answer?.isFailure === true;
}

export function resultOf(sent: SentPacket, { outcomes }: PacketWords): Statement {
  const { answer, hasEnded, packet } = sent;
  const health = isFailure(sent) ? 'broken' : hasEnded ? 'good' : 'working';
  if (answer?.status !== undefined) return { health, text: `HTTP ${answer.status}` };
  return {
    health,
    text: packet.outcome === 'delivered' && answer?.isFailure ? outcomes.failed : outcomes[packet.outcome],
  };
}

function chanceOf(chance: number | undefined, rules: number, words: PacketWords): string {
  if (chance === undefined) return rules === 1 ? words.all : words.rest;
  const oneIn = Math.round(1 / chance);
  return Math.abs(chance * oneIn - 1) < 0.001 ? `1/${oneIn}` : chance.toFixed(2);
}

function podOf({ pod, host, listed }: Backend, words: PacketWords): PodTile {
  if (pod) return tileOf(pod);
  if (host === undefined && listed === undefined) return missingTile(words.noPod, 'broken');
  return { id: '', label: host ?? 'IP', health: 'unrevealed', state: '', isMissing: false };
}

function remarkOn(
  state: KernelState,
  backend: Backend,
  { stickyTarget }: Forwarding,
  { remarks }: PacketWords,
): Statement | undefined {
  const { listed, pod, rule, target } = backend;
  if (backend.state === 'missing') return { health: 'warning', text: remarks.missing };
  if (backend.state === 'stale') return { health: 'broken', text: remarks.stale };
  const deafness = deafnessOf(state, backend);
  if (deafness === 'off') return { health: 'broken', text: remarks.off };
  if (!rule) return { health: 'off', text: listed === 'ready' ? remarks.elsewhere : remarks[listed ?? 'removed'] };
  const trouble = rule.verdict ?? (deafness && remarks[deafness]);
  if (trouble) return { health: 'broken', text: trouble };
  if (pod?.metadata.deletionTimestamp) return { health: 'working', text: remarks.terminating };
  return target === stickyTarget ? { health: 'off', text: remarks.sticky } : undefined;
}
