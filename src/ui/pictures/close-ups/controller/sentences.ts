/** Says what happens at each station of a round. */
import type { Round } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import { errorCell } from './cells.ts';
import type { Station } from './data.ts';
import type { NarrationWords } from './narration-words.ts';
import type { Situation } from './situation.ts';
import type { ControllerWords } from './words.ts';

export function sentenceAt(station: Station['id'], round: Round, words: NarrationWords): string {
  const { trigger, finding, action } = round;
  switch (station) {
    case 'watch':
      return trigger ? words.heard(trigger) : words.timer;
    case 'cache':
      return trigger?.type === 'listed' && finding.of === 'replicas' ? words.onlyLatest(finding.wanted) : words.cached;
    case 'queue':
      return words.queued(round.kind);
    case 'reconcile':
      return reasonOf(round, words);
    case 'write':
      // A Deployment that is scaled during a rollout resizes old and new ReplicaSets alike.
      return action.replicas && isRollout(round) && trigger?.kind === 'ReplicaSet'
        ? words.rolled(action.replicas.from, action.replicas.to)
        : words.wrote(action);
  }
}

export function isRollout({ finding }: Round): boolean {
  return finding.of === 'replicas' && finding.old > 0;
}

function reasonOf({ finding, action, kind }: Round, words: NarrationWords): string {
  if (finding.of !== 'pods' && finding.of !== 'replicas')
    return finding.of === 'deletedOwner' ? words.deletedOwner(kind) : words.orphanPolicy;
  if (action.verb === 'release') return words.mismatch(action.kind);
  if (action.verb === 'adopt') return words.match(action.kind);
  if (finding.of === 'pods') return words.compared(finding.wanted, finding.found);
  if (action.verb !== 'scale') return action.verb === 'create' ? words.noSet : words.history;
  return finding.old > 0 ? words.rollout(finding.found, finding.old) : words.comparedSet(finding.wanted, finding.found);
}

/** How things are left. */
export function outcomeOf({ halt, isStale, round, stored, strays }: Situation, words: NarrationWords): string {
  if (halt) return words.halts[halt];
  if (round?.failure) return words.backsOff;
  if (round?.isOver === false) return words.unsettled;
  if (isStale) return words.stale;
  if (!stored) return round ? words.absent(strays.length) : words.resumed;
  if (!isSettled(stored)) return words.unsettled;
  return round ? words.settled(stored.found) : words.resumed;
}

export function isSettled({ wanted, found, sets }: NonNullable<Situation['stored']>): boolean {
  return wanted === found && sets[0]?.found === found;
}

export function spokenOf(situation: Situation, { narration, loop }: ControllerWords): string[] {
  const { round, stored, strays } = situation;
  const { controller, kind, name } = round ?? situation;
  const steps = round
    ? (['watch', 'reconcile', 'write'] as const).map((station) => sentenceAt(station, round, narration))
    : [];
  return [
    name === '' ? `${controller}.` : `${controller}, ${kind} ${name}.`,
    ...(round ? [[narration.lastRound, ...steps].join(' ')] : []),
    ...(round?.failure ? [narration.refused(round.failure.status), ...errorCell(round.failure).texts.slice(0, 1)] : []),
    outcomeOf(situation, narration),
    ...(stored && strays.length > 0 ? [`Pods: ${loop.strays(strays.length)}.`] : []),
  ];
}
