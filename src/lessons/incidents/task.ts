/** The task that a draft sets: its system with the changes of its backstory, and the judge's checks as goals. */

import type { Files } from '../../platform/files.ts';
import { rulingForAll } from '../format/task/rulings.ts';
import type { Task } from '../format/task/task.ts';
import { solutionOf } from './draft.ts';
import type { Draft } from './incident.ts';
import { goalsOf } from './judge/live-goals.ts';
import { healthyWorld } from './system-world.ts';

export function taskOfDraft(draft: Draft, files: Files | undefined): Task {
  const { system, causes, changes } = draft;
  return {
    id: system.id,
    skills: [...new Set(causes.flatMap(({ skills }) => skills))],
    namespace: system.namespace,
    world: healthyWorld(system),
    isWorldShared: true,
    changes,
    goals: goalsOf(draft, files, true),
    solutions: [solutionOf(draft)],
    // A lesson's run would compare with the broken start. The judge asks the same detector, and compares with the healthy system.
    shortCuts: rulingForAll('right'),
  };
}
