/** Where each pod of a StatefulSet has a claim of its own, a claim also stands for its volume. It then fits beside its pod. */

import { usersOf } from '../../facts/objects/references.ts';
import { claimsOfSet } from '../../facts/objects/set-claims.ts';
import { objectWordsIn } from '../../facts/objects/words.ts';
import { isFault, isTrouble, type Thing } from '../../facts/thing.ts';
import type { View } from '../../facts/view.ts';
import { namedOf } from '../chosen.ts';
import type { Tier } from '../cluster-scene.ts';

/** The tier stays as it is if it has a single claim, another chain, or a volume that is the subject or at fault. */
export function withOwnClaims(subject: View, tier: Tier): Tier {
  const { chains, owners } = tier;
  const [owner, other] = owners;
  if (!owner || other || chains.length === 0 || Math.max(owner.wanted ?? 0, chains.length) < 2) return tier;
  const [own, named] = [claimsOfSet(subject.world, owner.key), namedOf(subject)];
  const isPlain = ([claim, ...rest]: readonly Thing[]) =>
    own.includes(claim?.key ?? '') && !rest.some((thing) => isFault(thing) || named.includes(thing.key));
  if (!chains.every(isPlain)) return tier;
  const claims = own.flatMap((key) => {
    const [claim, next] = chains.find(([first]) => first?.key === key) ?? [];
    return claim ? withVolume(subject, claim, next) : [];
  });
  return { ...tier, chains: claims.map((claim) => [claim]), hasOwnClaims: true };
}

function withVolume({ language, world }: View, claim: Thing, next: Thing | undefined): Thing {
  const isKept = !isTrouble(claim) && usersOf(world, claim.key).length === 0;
  const details = next?.shape === 'volume' ? next.details : [];
  // Its wire shows that a claim is in use, so `Bound` would only take the room of its files.
  const word = isKept ? objectWordsIn[language].kept : claim.health === 'good' ? '' : claim.word;
  return { ...claim, details, word };
}
