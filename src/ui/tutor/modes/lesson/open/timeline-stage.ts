/** Shows the clusters of a lesson's timeline in the one world that the screens and the shell are bound to. */
import type { Stage } from '../../../../../lessons/run/timeline/branch.ts';
import { bringBackTexts } from '../../../../cluster/time/typed-files.ts';
import type { WorldProvider } from '../../../live-cluster/provider.ts';

export function stageOf(cluster: WorldProvider): Stage {
  const { history, world } = cluster;
  return {
    past: () => history.past(),
    show(branch, typedSince) {
      const [{ state }, { isPaused }] = [world.kernel, cluster.clock()];
      const left = typedSince === undefined ? [] : world.inputsSince(typedSince);
      history.switchTo(branch.world, branch.past);
      cluster.setPaused(isPaused);
      return bringBackTexts(world, left, state, 'mine').flatMap(({ isCopy, path }) => (isCopy ? path : []));
    },
  };
}
