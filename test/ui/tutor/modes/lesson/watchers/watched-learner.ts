/** A learner whose commands a `SetbackWatch` follows, without a screen. */

import type { LessonPlay } from '../../../../../../src/lessons/run/lesson-play.ts';
import { typeLine } from '../../../../../../src/lessons/run/script/type-line.ts';
import { tryInCopy } from '../../../../../../src/lessons/run/try-in-copy.ts';
import { objectsOf } from '../../../../../../src/sim/cluster/observe/objects.ts';
import type { Language } from '../../../../../../src/sim/lib/language.ts';
import { History } from '../../../../../../src/ui/cluster/time/history.ts';
import { viewOf } from '../../../../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { SetbackWatch } from '../../../../../../src/ui/tutor/modes/lesson/watchers/setback-watch.ts';
import { byKind } from '../remarks.ts';

export function learnerIn(run: LessonPlay) {
  const { world } = run.prepared;
  const history = new History(world, { earliestUs: world.now, onBranchChange() {}, playedWorld: () => undefined });
  const watch = new SetbackWatch(run, () => history.undoPoints());
  const sees = (language: Language = 'en') => byKind(viewOf(run, run.state.farthest, language, watch.solution));
  run.watchers.add(watch);
  watch.followTask();
  return {
    watch,
    points: () => history.undoPoints(),
    sees,
    tries: (line: string) => tryInCopy(run, [line], (copy) => watch.goalLostIn(copy)),
    namesOf: (kind: string) => objectsOf(world.kernel.state, kind, 'default').map(({ metadata }) => metadata.name),
    async types(...lines: readonly string[]) {
      for (const line of lines) {
        const point = line === 'undo' ? history.lastChange() : void history.typed(line);
        if (point) world.rewind(point.atUs, point.inputs);
        else await typeLine(run.prepared, line, 1);
        await run.observe();
        await run.watchers.tick(() => {});
      }
    },
    async asksForSolution() {
      await watch.fitSolution();
      run.peek();
      return sees();
    },
  };
}
