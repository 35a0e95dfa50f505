/** The thing that travels in each step of a controller's replay. */
import type { Round } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import type { Move } from '../frame.ts';
import { namesOf } from './cells.ts';
import type { Part, Station } from './data.ts';
import type { LoopWords } from './loop-words.ts';
import type { Situation } from './situation.ts';

const longestLabel = 16;

/** @param labels  the longest first */
export function moveBetween(from: Part, to: Part, labels: readonly string[], words: LoopWords, isLost = false): Move {
  // The API server is as wide as the ring, so it has a port below the watch and another below the write.
  const stop = (part: Part, other: Part) =>
    part === 'api' ? { key: `api/${other}`, name: 'API server' } : { key: part, name: words.stations[part].label };
  const label = labels.find(({ length }) => length <= longestLabel) ?? labels.at(-1) ?? '';
  return { label, from: stop(from, to), to: [stop(to, from)], isLost };
}

/** News travels as far as the cache, then only a name, and at last a request. */
export function moveTo(station: Station['id'], { trigger, name, action }: Round, words: LoopWords): Move {
  const key = keyOf(name);
  const news = !trigger
    ? key
    : trigger.type === 'listed'
      ? [words.moves.list]
      : newsOf(trigger.kind, words.triggers[trigger.type]);
  switch (station) {
    case 'watch':
      return trigger ? moveBetween('api', 'watch', news, words) : moveBetween('write', 'queue', key, words);
    case 'cache':
      return moveBetween('watch', 'cache', news, words);
    case 'queue':
      return moveBetween('cache', 'queue', key, words);
    case 'reconcile':
      return moveBetween('queue', 'reconcile', key, words);
    case 'write':
      return moveBetween('write', 'api', words.action(action), words);
  }
}

/** For a step that says how things are left. */
export function lastMove({ halt, isStale, round, stored, strays }: Situation, words: LoopWords): Move {
  if (halt === 'starting') return moveBetween('api', 'watch', [words.moves.list], words);
  if (halt || isStale) return moveBetween('api', 'watch', [words.moves.news], words, true);
  if (round?.failure) return moveBetween('write', 'queue', keyOf(round.name), words);
  return moveBetween('api', 'watch', [words.pods(stored?.found ?? strays.length)], words);
}

/** As short as the queue shows it. */
function keyOf(name: string): string[] {
  return namesOf(name).filter(({ length }) => length <= 12);
}

function newsOf(kind: string, event: string): string[] {
  return [`${kind === 'Pod' ? 'pod' : kind} ${event}`, event];
}
