/** The messages that travel across the map at a beat of a story. */
import type { Language } from '../../../sim/lib/language.ts';
import type { TrafficView } from '../../cluster/traffic-view.ts';
import { actorsOf } from './beats.ts';
import type { Playback } from './playback.ts';
import { sentenceAt } from './sentences.ts';
import type { Story } from './story.ts';

export const flightMs = 1_200;
const noneBusy: ReadonlySet<string> = new Set();

export function trafficAt(story: Story, { index, shownMs }: Playback, language: Language): TrafficView | undefined {
  const beat = story.beats[index];
  if (!beat) return undefined;
  const hops = new Map(beat.facts.flatMap(({ hop }) => (hop ? [[`${hop.from}>${hop.to}`, hop] as const] : [])));
  return {
    flying: beat.kind === 'again' ? [] : [...hops.values()],
    progress: Math.min(1, shownMs / flightMs),
    arrived: [],
    busy: noneBusy,
    beat: {
      index,
      count: story.beats.length,
      sentence: sentenceAt(story, index, language),
      actors: actorsOf(beat, story.change),
      targets: beat.facts.map(({ subject }) => `${subject.kind.toLowerCase()}/${subject.namespace}/${subject.name}`),
    },
  };
}
