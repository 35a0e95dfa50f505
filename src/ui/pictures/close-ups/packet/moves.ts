/** What travels in each step of the packet's replay. A packet never goes to kube-proxy, which only gets objects and sends rules. */
import { clip } from '../../../words/line.ts';
import type { Move, Stop } from '../frame.ts';
import { type PacketWay, type Place, placeKey } from './data.ts';
import type { PacketWords } from './words.ts';

export type Message = readonly [from: Place, to: Place, label: string, fate?: 'lost' | undefined];

const longestLabel = 16;

export function moveOf([from, to, label, fate]: Message, way: PacketWay, words: PacketWords): Move {
  const stopOf = (place: Place): Stop => ({ key: placeKey(place), name: nameOf(place, way, words) });
  return { label: clip(label, longestLabel), from: stopOf(from), to: [stopOf(to)], isLost: fate === 'lost' };
}

function nameOf(place: Place, { branches, caller, chains, end, unreached }: PacketWay, words: PacketWords): string {
  if (typeof place === 'number') return chains[place]?.kind ?? '';
  if (typeof place === 'string') {
    const names = { api: 'API server', proxy: 'kube-proxy', kernel: 'kernel', rules: 'kernel' };
    return { ...names, caller, end: end?.text ?? words.noDnat }[place];
  }
  if ('rule' in place) return 'DNAT';
  return [...branches.items, ...unreached.items].find(({ target }) => target === place.pod)?.pod.label ?? place.pod;
}

/** The address that a packet carries until DNAT changes it. */
export function destinationOf({ addresses }: PacketWay): string {
  return addresses.at(-1) ?? '';
}

/** The place from which a packet comes to the chain with this index, or to the rules after the last chain. */
export function placeBefore(chain: number): Place {
  return chain > 0 ? chain - 1 : 'kernel';
}

/** A packet that gets no answer: after its DNAT rule, at the end of the chains, or before them. */
export function lostPacket(way: PacketWay, target: string | undefined): Message {
  if (target !== undefined && way.branches.items.some((branch) => branch.target === target))
    return [{ rule: target }, { pod: target }, target, 'lost'];
  return way.end
    ? [placeBefore(way.chains.length), 'end', destinationOf(way), 'lost']
    : ['caller', 'kernel', destinationOf(way), 'lost'];
}
