/** The way between two pods, without the parts that a lesson has not introduced yet. A part at which the packet is lost is drawn all the same. */
import type { CloseUpPart } from '../../../../lessons/format/lesson/pictures.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Leg, Machine, PodNetworkCloseUp, PodWay } from './data.ts';
import { spokenOf } from './pod-network.ts';
import { type PodNetworkWords, podNetworkWords } from './words.ts';

export function podNetworkWithout(
  picture: PodNetworkCloseUp,
  parts: readonly CloseUpPart[],
  language: Language,
): PodNetworkCloseUp {
  const words = podNetworkWords[language];
  let { way } = picture;
  if (!way || way.namespace !== undefined) return picture;
  if (parts.includes('veth')) way = withoutVeths(way);
  if (parts.includes('routes')) way = withoutRoutes(way, words);
  return { ...picture, way, spoken: spokenOf(way, words) };
}

/** The bridges go with the veths. */
function withoutVeths(way: PodWay): PodWay {
  const isCabling = ({ kind }: Machine['parts'][number]) => kind === 'veth' || kind === 'bridge';
  const cabling = way.machines.flatMap(({ parts }) => parts.filter(isCabling));
  if (cabling.some(({ at, isMissing }) => isMissing || at === way.fault || at === way.acting)) return way;
  const machines = way.machines.map((each) => ({ ...each, parts: each.parts.filter((part) => !isCabling(part)) }));
  return { ...way, machines, showsContainers: true };
}

/** The addresses and ranges of the machines go with the routes. */
function withoutRoutes(way: PodWay, { legs }: PodNetworkWords): PodWay {
  if (way.fault === 'wire' || way.machines.some(({ at, state }) => at === way.fault && state === 'on')) return way;
  const plain = (leg: Leg, text: string) => (leg.health === 'good' ? { ...leg, text } : leg);
  return {
    ...way,
    machines: way.machines.map((each) =>
      each.state === 'on' ? { ...each, address: '', caption: '', routes: [] } : each,
    ),
    wire: way.wire && { device: '', tunnel: '' },
    there: plain(way.there, legs.arrives),
    back: plain(way.back, legs.returns),
  };
}
