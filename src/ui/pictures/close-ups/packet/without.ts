/** The packet's way, without the parts that a lesson has not introduced yet. A part that explains a failure or acts in a replay is drawn all the same. */
import type { CloseUpPart } from '../../../../lessons/format/lesson/pictures.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { PacketCloseUp, PacketWay } from './data.ts';
import { spokenOf } from './packet.ts';
import { packetWords } from './words.ts';

export function packetWithout(
  picture: PacketCloseUp,
  parts: readonly CloseUpPart[],
  language: Language,
): PacketCloseUp {
  const { move, way } = picture;
  if (!way) return picture;
  const isApiActing = way.acting === 'api' || [move?.from, ...(move?.to ?? [])].some((stop) => stop?.key === 'api');
  const reduced: PacketWay = {
    ...way,
    ...(parts.includes('chains') && !way.end && { chains: [] }),
    ...(parts.includes('endpoint-slice') && !isApiActing && way.finding.health === 'good' && { endpoints: '' }),
    ...(parts.includes('conntrack') && { kept: undefined }),
  };
  return { ...picture, way: reduced, spoken: spokenOf({ ...picture, way: reduced }, packetWords[language]) };
}
