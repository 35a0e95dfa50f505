/** Arranges the chosen things by their owners. */

import type { Subject } from '../../subject/subject.ts';
import { chosenDetailsOf } from '../chosen.ts';
import { type ByOwnerScene, noAttention } from '../cluster-scene.ts';

export function byOwnerOf(subject: Subject): ByOwnerScene {
  const { language } = subject;
  return {
    kind: 'byOwner',
    language,
    groups: [],
    links: [],
    trips: [],
    notes: [],
    attention: noAttention,
    ...chosenDetailsOf(subject),
  };
}
