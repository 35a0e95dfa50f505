/** Tells each phase of a namespace's deletion once. */
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Narrator } from '../../mechanism/mechanism.ts';
import type { Move } from '../frame.ts';
import { namesOf } from './cells.ts';
import type { ControllerCloseUp, Part } from './data.ts';
import { moveBetween } from './moves.ts';
import { deletionOf, type NamespacePhase, namespaceCloseUp } from './namespace.ts';
import { concernsManager } from './narrator.ts';
import type { ControllerWords } from './words.ts';

const litParts: Partial<Record<NamespacePhase, Part>> = { waiting: 'queue', deleting: 'write' };

export function narrateNamespace(
  state: KernelState,
  name: string,
  words: ControllerWords,
): Narrator<ControllerCloseUp> {
  let deletion = deletionOf(state, name);
  const seen = new Set([deletion.phase]);
  const look = (isEnd: boolean) => {
    deletion = deletionOf(state, name);
    const { phase, halt, key } = deletion;
    const isEarly = phase === 'waiting' ? key?.dueInUs === undefined : phase === 'held';
    if (seen.has(phase) || (isEarly && !isEnd)) return [];
    seen.add(phase);
    const sentence = halt ? words.narration.halts[halt] : words.narration.namespace[phase];
    const picture = namespaceCloseUp(deletion, words, isEnd ? undefined : litParts[phase]);
    const move = halt
      ? moveBetween('api', 'watch', [words.loop.moves.news], words.loop, true)
      : moveIn(phase, name, words);
    return [{ picture: { ...picture, move }, sentence }];
  };
  return {
    after: (event) => (concernsManager(state, event) ? look(false) : []),
    patienceUs: () => (seen.size > 1 && (litParts[deletion.phase] || deletion.key?.isDeleting) ? 40 : 1) * SECOND,
    end: () => look(true),
  };
}

function moveIn(phase: NamespacePhase, name: string, { loop }: ControllerWords): Move {
  if (phase === 'waiting') return moveBetween('cache', 'queue', namesOf(name), loop);
  if (phase === 'deleting') return moveBetween('write', 'api', loop.deleteContent, loop);
  const news = { active: loop.triggers.added, held: 'finalizer', gone: loop.triggers.deleted };
  return moveBetween('api', 'watch', [news[phase]], loop);
}
