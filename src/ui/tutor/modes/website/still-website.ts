/** The website's first moment as the build has drawn it. It needs no simulator. */

import { readBuildOutput } from '../../../../lessons/format/load/build-output.ts';
import type { Files } from '../../../../platform/files.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { noCluster } from '../../live-cluster/static-cluster.ts';

export const STILL_WEBSITE_ASSET = 'first-screen.json';

type Stages = Readonly<Partial<Record<Language, ByNodeScene>>>;

export function stillWebsite(files: Files): ClusterProvider {
  let built: Stages | undefined;
  return {
    ...noCluster,
    stage(language) {
      built ??= (readBuildOutput(files, STILL_WEBSITE_ASSET) as Stages | undefined) ?? {};
      return built[language] ?? noCluster.stage(language);
    },
  };
}
