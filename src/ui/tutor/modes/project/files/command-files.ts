/** The files of a project whose program is the command of `--run`. The learner's scripts play no part in it. */

import type { Stage } from '../../../../../lessons/format/lesson/project.ts';
import { filesOfTexts } from '../../../../../lessons/projects/files.ts';
import type { SharedFiles } from '../../../../../platform/shared-folder.ts';

/** A stage that takes no command needs scripts, so ours from the stage before stand in. @param stages  up to the one that is tried */
export function withOurFiles(manifests: SharedFiles, stages: readonly Stage[]): SharedFiles {
  return new Map([...filesOfTexts({ ...stages.at(-1)?.starters, ...stages.at(-2)?.solution }), ...manifests]);
}
