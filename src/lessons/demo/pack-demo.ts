/** Prepares a demo for other people. It plays the demo once, and keeps only those files of its folder that the commands have read, and its images. */

import type { Files } from '../../platform/files.ts';
import { fileNameOf } from '../../platform/path.ts';
import {
  fileOfText,
  type ReadOnlyFolder,
  type RefusedPath,
  type SharedFile,
  type SharedFiles,
} from '../../platform/shared-folder.ts';
import { HOME } from '../../shell/laptop/home/real-files.ts';
import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { isOnMachine } from '../../shell/laptop/terminals/place.ts';
import { withoutCommentedCommands } from '../format/demo/commented-commands.ts';
import { folderOfDemo } from '../format/demo/demo-folder.ts';
import { textOfDemo } from '../format/demo/demo-text.ts';
import { isScriptName } from '../format/demo/file-names.ts';
import { decodedTextOf } from '../format/demo/files-with-notes.ts';
import { type LoadedImages, loadImages } from '../format/demo/images/load-images.ts';
import type { WrittenLesson } from '../format/lesson/lesson.ts';
import { offerBlockFiles } from '../run/script/block-files.ts';
import { textCommandsAt } from '../run/script/demonstration.ts';
import { typeLine } from '../run/script/type-line.ts';
import { openCluster } from '../start/open-cluster.ts';
import { type SecretValue, SecretWatch } from './secret-values.ts';
import { withoutSecrets } from './without-secrets.ts';

/** A file that a command needs, and that other people do not get. */
interface WithheldFile {
  readonly path: string;
  /** `notes`: it holds a speaker's notes, as the demo itself may. */
  readonly cause: RefusedPath['cause'] | 'private' | 'notes';
}

interface PackedDemo {
  /** It has `demo.files`, and no path of the author's computer. */
  readonly lesson: WrittenLesson;
  readonly withheld: readonly WithheldFile[];
  /** The files in which a placeholder stands for each value of a Secret. */
  readonly masked: readonly string[];
  /** The files of the images that it has, and why it lacks the others. */
  readonly images?: Pick<LoadedImages, 'paths' | 'problems'>;
}

/** Paths below the demo's folder. */
interface Uses {
  readonly read: readonly string[];
  readonly readPrivate: readonly string[];
  /** The folders in which the shell has been, each with its slash. */
  readonly entered: readonly string[];
  readonly secrets: readonly SecretValue[];
}

const UNUSED: Uses = { read: [], readPrivate: [], entered: [], secrets: [] };
/** Keeps a folder of which no file is read, because a `cd` that fails would mislead all later commands. */
const PLACEHOLDER = '.keep';

/** @returns any other lesson as it is @throws InputError if the demo's cluster does not come up */
export async function packDemo(lesson: WrittenLesson, files: Files, keepsSecrets = false): Promise<PackedDemo> {
  const { demo } = lesson;
  if (!demo) return { lesson, withheld: [], masked: [] };
  const folder = await folderOfDemo(lesson, files);
  const ownText = files.read(demo.file);
  const [only, other] = filesOf(folder).values();
  const isAlone = !other && (!only || decodedTextOf(only) === ownText);
  const { entered, read, readPrivate, secrets } = isAlone ? UNUSED : await usesOf(lesson, files, folder);
  const now = filesOf(folder);
  const withheld: WithheldFile[] = [
    ...readPrivate.map((path): WithheldFile => ({ path, cause: now.get(path)?.hasNotes ? 'notes' : 'private' })),
    ...(folder.refused?.() ?? []),
  ];
  const isPacked = (path: string) => !withheld.some((each) => each.path === path);
  const used = read.toSorted().flatMap((path) => {
    const file = now.get(path);
    return file && !file.isPrivate && isPacked(path)
      ? [[path, { text: handedTextOf(path, file), mode: file.mode }] as const]
      : [];
  });
  const packed = keepsSecrets ? used : withoutSecrets(used, secrets, textOfDemo(lesson));
  const masked = packed.filter((each) => !used.includes(each)).map(([path]) => path);
  const ordinary = [...now].flatMap(([path, { isPrivate }]) => (isPrivate ? [] : path));
  const kept = entered
    .filter((each) => ordinary.some((path) => path.startsWith(each)) && !packed.some(([path]) => path.startsWith(each)))
    .map((each) => [each + PLACEHOLDER, fileOfText('')] as const);
  const { images, paths, problems } = loadImages(demo, files);
  const handed = {
    ...demo,
    ...(demo.images && { images }),
    file: fileNameOf(demo.file),
    outputs: {},
    warnings: [],
    files: [...packed, ...kept],
  };
  return { lesson: { ...lesson, folder: '.', demo: handed }, withheld, masked, images: { paths, problems } };
}

function handedTextOf(path: string, { text }: SharedFile): string {
  return isScriptName(path) || /^#!.*sh\b/.test(text) ? withoutCommentedCommands(text) : text;
}

/** Helm reads `.helmignore` only to leave files out, so its text goes nowhere. */
export function privateFilesUsedIn(shell: Pick<Shell, 'home'>): string[] {
  return [...shell.home().used].filter((path) => fileNameOf(path) !== '.helmignore');
}

function filesOf(folder: ReadOnlyFolder): SharedFiles {
  const content = folder.read();
  return 'cause' in content ? new Map() : content.files;
}

async function usesOf(lesson: WrittenLesson, files: Files, folder: ReadOnlyFolder): Promise<Uses> {
  const prepared = await openCluster(lesson, lesson.world.seed, {}, { ...files, openDemoFolder: async () => folder });
  const { shell } = prepared;
  const entered = new Set<string>();
  const secrets = new SecretWatch(prepared.world);
  const lines = lesson.steps.flatMap((_, step) => textCommandsAt(lesson, step, 'en').map((line) => ({ line, step })));
  for (const { line, step } of lines) {
    offerBlockFiles(shell, lesson, step);
    await typeLine(prepared, line);
    secrets.look();
    const place = shell.place();
    if (isOnMachine(place, 'laptop') && place.directory.startsWith(HOME))
      entered.add(`${place.directory.slice(HOME.length)}/`);
  }
  await shell.second()?.endAll();
  const read = [...shell.home().read];
  return { read, readPrivate: privateFilesUsedIn(shell), entered: [...entered], secrets: secrets.values };
}
