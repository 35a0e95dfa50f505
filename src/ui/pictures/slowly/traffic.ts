/** The messages that travel across the map at a hop of a story. */
import type { Language } from '../../../sim/lib/language.ts';
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import { actorsOf } from './hops.ts';
import type { Playback } from './playback.ts';
import { sentenceAt } from './sentences.ts';
import type { Story } from './story.ts';

export const flightMs = 1_200;
const noneBusy: ReadonlySet<string> = new Set();

export function trafficAt(story: Story, { index, shownMs }: Playback, language: Language): TrafficView | undefined {
  const hop = story.hops[index];
  if (!hop) return undefined;
  const messages = new Map(
    hop.facts.flatMap(({ hop: sent }) => (sent ? [[`${sent.from}>${sent.to}`, sent] as const] : [])),
  );
  return {
    flying: hop.kind === 'again' ? [] : [...messages.values()],
    progress: Math.min(1, shownMs / flightMs),
    arrived: [],
    busy: noneBusy,
    replayed: {
      index,
      count: story.hops.length,
      sentence: sentenceAt(story, index, language),
      actors: actorsOf(hop, story.change),
      targets: hop.facts.map(({ subject }) => `${subject.kind.toLowerCase()}/${subject.namespace}/${subject.name}`),
    },
  };
}
