/** The steps of one decision. The scheduler makes it within one event, so they uncover one picture part by part. */
import type { Still } from '../../mechanism/mechanism.ts';
import type { SchedulerCloseUp, Step } from './data.ts';
import { filterKey } from './groups.ts';
import { moveOf } from './moves.ts';
import { sizeOf } from './rows.ts';
import { withSpoken } from './scheduler.ts';
import { meritOf, victoryOf } from './scores.ts';
import type { Situation } from './situation.ts';
import type { SchedulerWords } from './words.ts';

export type Stills = Still<SchedulerCloseUp>[];

/** From the queue to the choice of a node. */
export function decisionSteps(picture: SchedulerCloseUp, situation: Situation, words: SchedulerWords): Stills {
  const { decision, node } = situation;
  const { steps } = words;
  const name = picture.pod?.shortName ?? '';
  const still = (step: Step, sentence: string) => {
    const headline = { health: 'working', text: words.undecided(name) } as const;
    const status = { health: 'off', text: words.status.chosen } as const;
    const partial = withSpoken({ ...picture, step, headline, status, explanation: '', notes: [] }, words);
    return { picture: { ...partial, move: moveOf(partial, situation.phase, words) }, sentence };
  };
  const stills = [still({ at: 'queue' }, decision?.attempt === 1 ? steps.enters(name) : steps.returns(name))];
  for (const group of picture.groups) {
    const { verdict } = group;
    const same = picture.groups.filter((each) => each.verdict?.order === verdict?.order);
    if (!verdict || verdict.fits || same[0] !== group) continue;
    const size = same.reduce((sum, { nodes }) => sum + sizeOf(nodes), 0);
    const who = size === 1 ? (group.nodes.items[0]?.name ?? '') : steps.nodes(size);
    stills.push(
      still(
        { at: 'filter', order: verdict.order },
        steps.filter(who, words.filters[filterKey(verdict)]?.[1] ?? verdict.plugin),
      ),
    );
  }
  const victory = victoryOf(situation);
  if (!victory) return stills;
  if (decision?.scores) stills.push(still({ at: 'score' }, steps.score(decision.feasible.length)));
  const why =
    victory.by === 'points'
      ? steps.points(node, victory.margin, victory.plugin, meritOf(victory.plugin, situation, words))
      : steps[victory.by](node);
  return [...stills, still({ at: 'choice' }, why)];
}

/** @returns undefined while the scheduler is still busy with the pod */
export function resultOf(
  { phase, node, trouble, decision }: Situation,
  name: string,
  words: SchedulerWords,
): string | undefined {
  if (phase === 'idle' || phase === 'queued' || phase === 'chosen') return undefined;
  if (phase === 'unattended') return trouble && `${words.waits(name, words.troubles[trouble][1])}.`;
  if (phase === 'unschedulable' && decision?.rejected.size === 0) return words.results.refused();
  return words.results[phase === 'forgotten' ? 'bound' : phase](node);
}
