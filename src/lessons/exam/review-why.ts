/** `why` in the review of a task. Most wrong answers break nothing, so it also gets the goals that are not met. */

import { completeWhy, runWhy, type UnmetGoal } from '../../shell/laptop/commands/why.lazy.ts';
import type { ShellCommand } from '../../shell/laptop/context/command.ts';
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { Predicate } from '../format/task/goal.ts';
import { predicatesOf } from '../goals/goal-check.ts';
import { checkGoalIn } from '../goals/goals.ts';
import { disclosed } from '../goals/lack.ts';

export function whyWithGoals(lesson: Lesson): ShellCommand {
  return {
    name: 'why',
    complete: completeWhy,
    run: (args, io) => runWhy(args, io, () => unmetGoalsIn(io.gateway.world, lesson, io.memory.language())),
  };
}

async function unmetGoalsIn(world: World, lesson: Lesson, language: Language): Promise<UnmetGoal[]> {
  const unmet: UnmetGoal[] = [];
  for (const [id, { predicate }] of Object.entries(lesson.goals)) {
    // The judge of an incident plays a whole night.
    if (predicate.kind === 'judged') continue;
    const result = await checkGoalIn(world, lesson, id);
    if (result.met) continue;
    unmet.push({
      sentence: (lesson.texts[language].goals[id] ?? id).replaceAll('`', ''),
      found: disclosed(result, 'explained')[language],
      request: requestOf(predicatesOf(lesson, id)[result.passed ?? -1]),
    });
  }
  return unmet;
}

function requestOf(predicate: Predicate | undefined): UnmetGoal['request'] {
  if (predicate?.kind !== 'reach') return undefined;
  const { from, to: url } = predicate;
  const { name, namespace } = partsOfTarget(from);
  return { url, namespace, client: from.startsWith('pod/') ? `pod/${name}` : from };
}
