/** Decides when to look for causes without effect. That experiment takes seconds, so it runs beside the checks of the goals. */

import type { Files } from '../../../platform/files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { isAt } from '../../run/moments/choose-repair.ts';
import type { Edit } from '../../run/moments/edit.ts';
import type { Problem } from '../../run/moments/moment.ts';
import type { Cause, Draft } from '../incident.ts';
import { causesWorkedAround } from '../judge/worked-around.ts';

interface RepairSoFar {
  readonly edits: readonly Edit[];
  readonly problems: readonly Problem[];
  /** The causes that are still in place, and the ids of those that had no effect before. */
  readonly present: readonly Cause[];
  readonly known: readonly string[];
  readonly isServiceBack: boolean;
}

export interface WorkaroundWatch {
  /** Starts an experiment in place of the last one, unless nothing has changed. */
  notice(repair: RepairSoFar): void;
  /** Waits for the last experiment. */
  finished(): Promise<void>;
}

export function watchWorkarounds(
  world: World,
  draft: Draft,
  files: Files | undefined,
  onFound: (ids: readonly string[]) => void,
): WorkaroundWatch {
  let latest = '';
  let running = Promise.resolve();
  return {
    notice(repair) {
      const { edits, known } = repair;
      const present = mayHaveWorkaround(repair) ? repair.present : [];
      const key = JSON.stringify([edits.at(-1), present.map(({ id }) => id)]);
      if (key === latest) return;
      latest = key;
      const isWanted = () => key === latest;
      running = causesWorkedAround(world, { draft, files, present, known, isWanted }).then((ids) => {
        if (isWanted()) onFound(ids);
      });
      // The caller of `finished` still gets the error.
      running.catch(() => {});
    },
    finished: () => running,
  };
}

/** False while the learner has only restarted things and removed causes. A scratch restart is a `kubectl exec`, which may change anything. */
function mayHaveWorkaround({ edits, problems, known, isServiceBack }: RepairSoFar): boolean {
  const isUnexplained = (edit: Edit) => {
    const there = problems.filter((problem) => isAt(problem, edit));
    return there.length === 0 || there.some(({ state }) => state === 'present');
  };
  const changes = edits.filter(({ kind, isScratch }) => kind !== 'restart' || isScratch);
  return isServiceBack || known.length > 0 || changes.some(isUnexplained);
}
