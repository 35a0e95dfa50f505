/** Prepares a demo for other people. It plays the demo once, and keeps only those files of its folder that the commands have read. */
import type { Files } from '../../platform/files.ts';
import { fileNameOf } from '../../platform/path.ts';
import type { ReadOnlyFolder, RefusedPath, SharedFiles } from '../../platform/shared-folder.ts';
import type { LaptopHome } from '../../shell/laptop/home/laptop-home.ts';
import { withoutByteOrderMark } from '../../sim/lib/bytes.ts';
import { textCommandsAt } from '../demonstration.ts';
import type { WrittenLesson } from '../lesson.ts';
import { openCluster } from '../start/open-cluster.ts';
import { typeLine } from '../type-line.ts';
import { folderOfDemo } from './demo-folder.ts';

/** A file that a command needs, and that other people do not get. */
export interface WithheldFile {
  readonly path: string;
  /** `notes`: it is the demo itself, with the speaker's notes. */
  readonly cause: RefusedPath['cause'] | 'private' | 'notes';
}

export interface PackedDemo {
  /** It has `demo.files`, and no path of the author's computer. */
  readonly lesson: WrittenLesson;
  readonly withheld: readonly WithheldFile[];
}

/** Helm reads it only to leave files out, and those are not packed anyway. */
const NOT_NEEDED = '.helmignore';

/** @returns any other lesson as it is @throws InputError if the demo's cluster does not come up */
export async function packDemo(lesson: WrittenLesson, files: Files): Promise<PackedDemo> {
  const { demo, presenter } = lesson;
  if (!demo) return { lesson, withheld: [] };
  const folder = await folderOfDemo(lesson, files);
  const all = filesOf(folder);
  const ownText = files.read(demo.file);
  const isDemo = (path: string) => withoutByteOrderMark(all.get(path)?.text ?? '') === ownText;
  const { read, used } = [...all.keys()].every(isDemo) ? { read: [], used: [] } : await play(lesson, files, folder);
  const withheld: WithheldFile[] = [
    ...[...used].filter((path) => fileNameOf(path) !== NOT_NEEDED).map((path) => ({ path, cause: 'private' as const })),
    ...[...read].filter((path) => presenter.notes && isDemo(path)).map((path) => ({ path, cause: 'notes' as const })),
    ...(folder.refused?.() ?? []),
  ];
  const isPacked = (path: string) => !withheld.some((each) => each.path === path);
  const now = filesOf(folder);
  const packed = [...read].sort().flatMap((path) => {
    const file = now.get(path);
    return file && !file.isPrivate && isPacked(path) ? [[path, { text: file.text, mode: file.mode }] as const] : [];
  });
  const handed = { ...demo, file: fileNameOf(demo.file), warnings: [], files: packed };
  return { lesson: { ...lesson, folder: '.', demo: handed }, withheld };
}

function filesOf(folder: ReadOnlyFolder): SharedFiles {
  const content = folder.read();
  return 'cause' in content ? new Map() : content.files;
}

async function play(
  lesson: WrittenLesson,
  files: Files,
  folder: ReadOnlyFolder,
): Promise<Pick<LaptopHome, 'read' | 'used'>> {
  const prepared = await openCluster(lesson, lesson.world.seed, {}, { ...files, openDemoFolder: async () => folder });
  for (const index of lesson.steps.keys())
    for (const line of textCommandsAt(lesson, index, 'en')) await typeLine(prepared, line);
  return prepared.shell.home();
}
