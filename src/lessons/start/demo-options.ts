/** The shell of a demo shows the demo's folder, as the sandbox shows that of `--files`. */
import type { Files } from '../../platform/files.ts';
import { fileNameOf } from '../../platform/path.ts';
import type { ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { DemoSetting } from '../format/demo/demo-folder.ts';

/**
 * @param start  a new cluster, which gets the files at once, so that its copies and its earliest moment have them too
 * @returns nothing for a lesson that is no demo
 */
export async function demoOptionsOf(
  lesson: DemoSetting,
  files: Files | undefined,
  start?: World,
): Promise<ShellOptions> {
  if (!lesson.demo) return {};
  const { copyFolderInto, folderOfDemo, scriptOfDemo } = await import('../format/demo/demo-folder.ts');
  const [sharedFolder, demoScript] = [await folderOfDemo(lesson, files), scriptOfDemo(lesson)];
  if (start) copyFolderInto(start, sharedFolder, demoScript);
  return { sharedFolder, demoScript, scriptName: lesson.demo.isScript && fileNameOf(lesson.demo.file) };
}
