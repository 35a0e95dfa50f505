/** What the big screen draws above a beat. */

import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { withBeat } from '../../../../pictures/scene/by-node/stage.ts';
import type { ByNodeScene } from '../../../../pictures/scene/cluster-scene.ts';
import type { Scene } from '../../../../pictures/scene/scene.ts';
import type { TalkModel } from './big-screen-state.ts';

/** Either the stage or the lesson's own scene is set. */
export interface Scenery {
  readonly stage?: ByNodeScene | undefined;
  readonly scene?: Scene | undefined;
}

const lastBeat = memoizeLast<ByNodeScene>();
const lastQuestion = memoizeLast<ByNodeScene>();

/** A step with the entry `stage` has the stage, and so has a speaker who asks for the whole cluster. */
export function sceneryOf({ cluster, state }: TalkModel): Scenery {
  const isWhole = state.bigScreen.pane === 'cluster' || state.overlays.includes('map');
  const isFilm = cluster.slowly?.shownKind === 'film' || cluster.slowly?.isBeforeOutcome;
  if (!isWhole && (!cluster.asksForStage(state.language) || isFilm)) return { scene: cluster.scene(state.language) };
  const stage = cluster.stage(state.language, isWhole);
  const { replayed } = cluster.traffic();
  if (replayed) return { stage: lastBeat([stage, replayed], () => withBeat(stage, replayed)) };
  // The question stands over the whole cluster. The close-up comes with the command.
  const isAsking = state.bigScreen.before !== undefined && state.bigScreen.pane === 'lesson' && stage.closeUp;
  return { stage: isAsking ? lastQuestion([stage], () => ({ ...stage, closeUp: undefined })) : stage };
}
