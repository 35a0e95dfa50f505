/** Saves the sandbox's cluster without being asked, so that `menu` opens it the next time. */
import type { Files } from '../../../../platform/files.ts';
import { keyFolderBeside } from '../../../../shell/laptop/sessions/exact-state.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { lastMoment, momentPath, sandboxDirectory } from './sandbox-files.ts';
import { shareFile } from './shared-file.ts';

export interface LastCluster {
  /** The cluster's name in the sandbox's menu. */
  readonly name: string;
  /** Whether another tutor has saved its own cluster under that name. */
  isReplaced(): boolean;
  save(cluster: ClusterProvider): void;
  /** Call when the sandbox gets another cluster. */
  leaveCopy(): void;
}

/** @param onCopy  called with the new name when another tutor has taken this one */
export function openLastCluster(
  files: Files,
  progressPath: string,
  name: string,
  onCopy: (name: string) => void,
): LastCluster {
  const directory = sandboxDirectory(progressPath);
  const copy = { directory, name: lastMoment };
  const file = shareFile({ files, path: momentPath(directory, name), isPrivate: false, copy, onCopy });
  return {
    get name() {
      return file.copyName ?? name;
    },
    isReplaced: () => file.copyName === undefined && file.isTaken(),
    save: (cluster) => void file.save(`${cluster.save(keyFolderBeside(files, progressPath))}\n`),
    leaveCopy: file.leaveCopy,
  };
}
