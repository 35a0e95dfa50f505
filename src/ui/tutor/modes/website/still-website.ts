/** The website's first moment as the build has drawn it. It needs no simulator. */

import { readBuildOutput } from '../../../../lessons/format/load/build-output.ts';
import type { Files } from '../../../../platform/files.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Panorama } from '../../../pictures/panorama/panorama.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { noCluster } from '../../live-cluster/static-cluster.ts';

export const STILL_WEBSITE_ASSET = 'first-screen.json';

type Panoramas = Readonly<Partial<Record<Language, Panorama>>>;

export function stillWebsite(files: Files): ClusterProvider {
  let built: Panoramas | undefined;
  return {
    ...noCluster,
    panorama(language) {
      built ??= (readBuildOutput(files, STILL_WEBSITE_ASSET) as Panoramas | undefined) ?? {};
      return built[language] ?? noCluster.panorama(language);
    },
  };
}
