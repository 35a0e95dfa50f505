/** In a lesson, the tutor objects to a refused fix at once. An exam is silent, so its text forbids the fix and its result explains it. */
import type { Language } from '../../../sim/lib/language.ts';
import type { WrittenLesson } from '../../format/lesson/lesson.ts';
import type { Predicate } from '../../format/task/goal.ts';
import { SHORT_CUTS } from '../../format/task/rulings.ts';
import type { Work } from '../../format/task/task.ts';
import { checkGoalIn } from '../../goals/goals.ts';
import { resultOf } from '../../goals/lack.ts';
import { localizer } from '../../texts/localized-text.ts';
import { repairWords } from './words.ts';

/** A sentence for each short cut that costs the task's credit. */
export function prohibitionsOf({ forbid = [], shortCuts = {} }: Work, language: Language): string[] {
  const words = repairWords[language];
  const kept = forbid.flatMap((each) => (each.kind === 'deleted' ? `\`${each.target}\`` : []));
  return [
    ...(kept.length > 0 ? [words.noDeleting(kept)] : []),
    ...(forbid.some(({ kind }) => kind === 'orphans') ? [words.noOrphans] : []),
    ...forbid.flatMap((each) =>
      each.kind === 'canI' ? words.noAccess(each.as, `${each.verb} ${each.resource}`, each.namespace) : [],
    ),
    ...SHORT_CUTS.filter((kind) => shortCuts[kind] === 'refuse').map((kind) => words.refused[kind]),
  ];
}

/** A weak fix that keeps a goal open becomes the goal's last check, with the lesson's remark as its lack. */
export function withWeakFixesAsChecks(
  { goals, weak = [] }: Work,
  texts: WrittenLesson['texts'],
): Pick<Work, 'goals' | 'weak'> {
  const remark = (key: string) => localizer(texts)((words) => (words.weak[key] ?? '').replace(/`|\*\*/g, ''));
  const noWeakFix = (id: string): Predicate => ({
    kind: 'judged',
    async judge(world) {
      const { reason } = await checkGoalIn(world, { goals: {}, weak }, id);
      return resultOf(reason === undefined ? undefined : { detail: remark(reason) });
    },
  });
  const checked = Object.entries(goals).map(([id, goal]) => [
    id,
    weak.some(({ keepsOpen }) => keepsOpen === id) ? { ...goal, and: [...(goal.and ?? []), noWeakFix(id)] } : goal,
  ]);
  return { goals: Object.fromEntries(checked), weak: [] };
}
