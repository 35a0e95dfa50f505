/**
 * Loads lessons from folders: `<root>/<track>/<nn>-<id>/{lesson.yaml,en.md,es.md,…}`. Lessons are data only, and no file outside a lesson's
 * folder is read. A root may also be the single file of a demo.
 */

import type { Files } from '../../../platform/files.ts';
import { fileNameOf, joinPath } from '../../../platform/path.ts';
import { isHidden, MAX_FILE_BYTES } from '../../../platform/shared-folder.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { plainText } from '../../../sim/lib/schema/plain-text.ts';
import type { SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { loadDemo, otherIdOf } from '../demo/load-demo.ts';
import { TRACKS, type WrittenLesson, type WrittenText } from '../lesson/lesson.ts';
import { minutesOf } from '../lesson/minutes.ts';
import { releasedStepIds } from '../lesson/step-after-edit.ts';
import { withIncludedText } from '../schema/included-text.ts';
import { readLessonText } from '../schema/lesson-text.ts';
import { type LessonData, readLessonYaml } from '../schema/lesson-yaml.ts';
import type { Start, TaskWorld } from '../task/task.ts';
import { loadProject, withEmptyHome } from './load-project.ts';

export const MESSAGES_FILE = 'messages.txt';
const maxBytes = 256 * 1024;
/** Maximum depth of lesson folders: `<root>/<track>/<lesson>` plus one or two levels. */
const deepest = 3;

export interface LoadedLessons {
  /** Sorted by track and folder name. */
  readonly lessons: readonly WrittenLesson[];
  readonly complaints: readonly SchemaError[];
}

/**
 * Loads all lessons below these roots; lessons with errors are left out.
 * @param known  lessons already loaded
 */
export function loadLessons(
  files: Files,
  roots: readonly string[],
  known: readonly WrittenLesson[] = [],
): LoadedLessons {
  const complaints: SchemaError[] = [];
  const lessons = [...known];
  // Two roots may name the same file or folder, such as `talk.md` and `./talk.md`.
  const seen = new Set<string>();
  for (const root of roots) {
    const isFolder = files.list(root) !== undefined;
    if (!isFolder && files.stat(root) === undefined) {
      const message = `there is no such ${/\.\w+$/.test(root) ? 'file' : 'folder'}`;
      complaints.push({ file: root, line: 0, field: '', message });
      continue;
    }
    for (const path of isFolder ? lessonFoldersIn(files, root) : [root]) {
      const absolute = files.absolutePath?.(path) ?? joinPath(path);
      if (seen.has(absolute)) continue;
      seen.add(absolute);
      const lesson = isFolder ? loadLesson(files, path, complaints, lessons) : loadDemo(files, path, complaints);
      if (lesson === undefined) continue;
      const twin = lessons.find(({ id }) => id === lesson.id);
      if (twin === undefined) lessons.push(lesson);
      // Its key in saved files has its path, and stays the same.
      else if (lesson.demo)
        lessons.push({ ...lesson, id: otherIdOf(lesson, files, (id) => lessons.some((each) => each.id === id)) });
      // A pack may have used an id before a built-in lesson got it.
      else if (known.includes(twin) && releasedStepIds(twin) === undefined) lessons[lessons.indexOf(twin)] = lesson;
      else
        complaints.push({
          file: isFolder ? joinPath(path, 'lesson.yaml') : path,
          line: 1,
          field: 'id',
          message: `'${lesson.id}' is also the id of ${twin.demo?.file ?? twin.folder}`,
        });
    }
  }
  // A pack's own chapters follow the built-in ones, in the order of their folders.
  const tracks = [...new Set([...TRACKS, ...lessons.map(({ track }) => track)])];
  const order = (lesson: WrittenLesson) => tracks.indexOf(lesson.track);
  lessons.sort((a, b) => order(a) - order(b) || (fileNameOf(a.folder) < fileNameOf(b.folder) ? -1 : 1));
  return { lessons, complaints };
}

/** @param earlier  the lessons that `world.after` and a program's `from` may name */
export function loadLesson(
  files: Files,
  folder: string,
  complaints: SchemaError[],
  earlier: readonly (Start & Pick<WrittenLesson, 'project'>)[] = [],
): WrittenLesson | undefined {
  const before = complaints.length;
  const yamlFile = joinPath(folder, 'lesson.yaml');
  const data = readLessonYaml(yamlFile, readText(files, yamlFile, complaints) ?? '', complaints);
  if (data === undefined) return undefined;
  const texts = textsIn(files, folder, data, complaints);
  // A generated CRD that embeds a pod's spec is larger than the files of a lesson may be.
  const limitBytes = data.project?.needsRun ? MAX_FILE_BYTES : maxBytes;
  const textOf = (name: string) => readBeside(files, folder, name, complaints, limitBytes);
  const manifests = data.world.manifests.map((name) => ({ name, text: textOf(name) }));
  const beside = Object.fromEntries(data.world.files.map((name) => [name, textOf(name)]));
  const { after } = data.world;
  const first = earlier.find(({ id }) => id === after)?.world;
  if (after !== undefined && first === undefined)
    complaints.push({
      file: yamlFile,
      line: 1,
      field: 'world.after',
      message: `there is no earlier lesson '${after}'`,
    });
  const { project: projectData, ...rest } = data;
  const read = (file: string) => readText(files, file, complaints);
  const project = projectData && loadProject({ files, folder, complaints, read, earlier }, projectData);
  const hasMessages = files.stat(joinPath(folder, MESSAGES_FILE)) !== undefined;
  const messages = hasMessages ? textOf(MESSAGES_FILE).split('\n').filter(Boolean) : [];
  if (complaints.length > before) return undefined;
  const own = { ...data.world, manifests, files: beside };
  const world = first === undefined ? own : joined(first, own);
  const minutes = data.minutes ?? minutesOf({ ...data, texts });
  const start = project ? { project, world: withEmptyHome(world) } : { world };
  return { ...rest, minutes, ...start, folder, texts, messages };
}

function joined(first: TaskWorld, own: TaskWorld): TaskWorld {
  return {
    ...own,
    cluster: first.cluster,
    manifests: [...first.manifests, ...own.manifests],
    files: { ...first.files, ...own.files },
    timeline: [...first.timeline, ...own.timeline],
  };
}

/** @returns the folders of lessons: this one, and those below it */
export function lessonFoldersIn(files: Files, root: string): string[] {
  return [...(isLesson(files, root) ? [root] : []), ...lessonFolders(files, root)];
}

/** WrittenLesson folders below a root, sorted; does not follow links. */
function lessonFolders(files: Files, root: string, depth = 0): string[] {
  const folders: string[] = [];
  for (const name of files.list(root) ?? []) {
    const folder = joinPath(root, name);
    if (name.startsWith('.') || name === 'node_modules' || files.stat(folder)?.kind !== 'folder') continue;
    if (isLesson(files, folder)) folders.push(folder);
    else if (depth < deepest) folders.push(...lessonFolders(files, folder, depth + 1));
  }
  return folders;
}

function isLesson(files: Files, folder: string): boolean {
  return files.stat(joinPath(folder, 'lesson.yaml')) !== undefined;
}

/** A lesson in one language shows that language to everybody. */
function textsIn(files: Files, folder: string, data: LessonData, complaints: SchemaError[]): WrittenLesson['texts'] {
  const has = (language: Language) => files.stat(joinPath(folder, `${language}.md`)) !== undefined;
  const read = (language: Language) => textIn(files, folder, language, data, complaints);
  if (has('en') && has('es')) return { en: read('en'), es: read('es') };
  const needsNone = data.project?.needsRun && data.project.stages.every(({ hints }) => hints.length === 0);
  const only = needsNone && !has('en') && !has('es') ? readLessonText('', '', data, []) : read(has('es') ? 'es' : 'en');
  return { en: only, es: only };
}

function textIn(
  files: Files,
  folder: string,
  language: Language,
  data: LessonData,
  complaints: SchemaError[],
): WrittenText {
  const file = joinPath(folder, `${language}.md`);
  const text = readText(files, file, complaints);
  // For a missing file one complaint is enough; ignore those about its content.
  const read = readLessonText(file, text ?? '', data, text === undefined ? [] : complaints);
  const steps = Object.entries(read.steps).map(([field, markdown]) => [
    field,
    withIncludedText(markdown, language, (message) => complaints.push({ file, line: 1, field, message })),
  ]);
  return { ...read, steps: Object.fromEntries(steps) };
}

function readBeside(files: Files, folder: string, name: string, complaints: SchemaError[], limitBytes: number): string {
  const names = name.split('/');
  // `readText` refuses a link only at the end of a path.
  const isBelowLink = names.some(
    (_, at) => at > 0 && files.stat(joinPath(folder, ...names.slice(0, at)))?.kind === 'other',
  );
  const isHiddenBelow = names.length > 1 && isHidden(name);
  if (names.includes('') || name.startsWith('..') || name.includes('\\') || isHiddenBelow || isBelowLink) {
    complaints.push({
      file: joinPath(folder, 'lesson.yaml'),
      line: 1,
      field: 'world',
      message: `'${name}' must be the name of a file in the lesson's own folder, or in a subfolder that is neither hidden nor a link`,
    });
    return '';
  }
  return readText(files, joinPath(folder, name), complaints, limitBytes) ?? '';
}

export function readText(
  files: Files,
  file: string,
  complaints: SchemaError[],
  limitBytes = maxBytes,
): string | undefined {
  const fail = (message: string) => {
    complaints.push({ file, line: 1, field: '', message });
    return undefined;
  };
  const found = files.stat(file);
  // A link could point to any file on the machine.
  if (found !== undefined && found.kind !== 'file')
    return fail('is no file but a link or the like; a lesson holds its own files only');
  if (found !== undefined && found.bytes > limitBytes) return fail(`is larger than ${limitBytes / 1024} kB`);
  const text = files.read(file);
  if (text !== undefined) return plainText(text);
  const isText = /(lesson\.yaml|\.md)$/.test(file);
  return fail(`is missing; ${isText ? 'a lesson needs lesson.yaml, and en.md or es.md' : 'lesson.yaml names it'}`);
}
