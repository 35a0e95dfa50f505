/** Packs the demos of a handout, an export, a room or a site, and tells their author what other people get. */

import { packDemo } from '../../lessons/demo/pack-demo.ts';
import { folderInMemory } from '../../lessons/format/demo/demo-folder.ts';
import { warningLine } from '../../lessons/format/demo/warning-line.ts';
import type { WrittenLesson } from '../../lessons/format/lesson/lesson.ts';
import { hasOwnNotes, withoutOwnNotes } from '../../lessons/format/lesson/speaker-notes.ts';
import { fileNameOf } from '../../platform/path.ts';
import { HOME, isFolderCopy, usesPrivateFile } from '../../shell/laptop/home/real-files.ts';
import { sessionFromJson } from '../../shell/laptop/sessions/session-text.ts';
import { fileList, nameList } from '../../shell/laptop/text/name-list.ts';
import type { Language } from '../../sim/lib/language.ts';
import { textFor } from '../../ui/tutor/app/text/text.ts';
import { type CommandContext, complain, exitStatus } from './command.ts';
import { withDemoFolderOpener } from './demo-folders.ts';
import { printedFilesOf } from './export/way-back.ts';
import type { Parsed } from './flags.ts';
import { isOwnComputer } from './listening.ts';

const MAX_ON_SCREEN = 5;
const MAX_PLACES = 8;

type Flags = Pick<Parsed, 'switches' | 'values'>;

interface HandedOut {
  readonly lessons: readonly WrittenLesson[];
  /** For a speaker whose screen hides stderr: the first warning, or else the names of the files. */
  readonly notice: string | undefined;
}

/** @param hasAudience  false if only the speaker's own browser gets the lessons */
export async function handOut(
  lessons: readonly WrittenLesson[],
  { switches }: Flags,
  language: Language,
  context: CommandContext,
  hasAudience = true,
): Promise<HandedOut> {
  const words = textFor(language).learning.demoFiles;
  const listOf = (paths: readonly string[]) => nameList(paths, language, paths.length);
  const tell = (sentence: string) => complain(context, sentence, exitStatus.good);
  for (const warning of lessons.flatMap(({ demo }) => demo?.warnings ?? []))
    context.stderr.write(`${warningLine(warning, language)}\n`);
  const keepsSecrets = switches.has('with-secrets') || !hasAudience;
  const packed: WrittenLesson[] = [];
  const warnings: string[] = [];
  for (const each of lessons) {
    const { images, lesson, masked, withheld } = await packDemo(each, context.platform.files, keepsSecrets);
    packed.push(lesson);
    const name = nameAmong(each, lessons);
    const files = lesson.demo?.files ?? [];
    if (files.length > 0) tell(words.handedOut(name, listOf(files.map(([path]) => path))));
    if (images?.paths.length) tell(words.images(name, listOf(images.paths)));
    for (const problem of images?.problems ?? []) context.stderr.write(`${warningLine(problem, language)}\n`);
    if (masked.length > 0) warnings.push(words.masked(name, listOf(masked)));
    for (const [cause, advice] of Object.entries(words.withheld)) {
      const paths = withheld.flatMap((one) => (one.cause === cause ? one.path : []));
      if (paths.length > 0) warnings.push(`${words.needs(name, listOf(paths))} ${advice}`);
    }
  }
  if (hasAudience) warnings.push(...lessons.flatMap((each) => aboutOffstage(each, nameAmong(each, lessons), language)));
  for (const warning of warnings) tell(warning);
  const paths = packed.flatMap(({ demo }) => demo?.files ?? []).map(([path]) => path);
  const brought = paths.length > 0 ? words.brought(fileList(paths, language, MAX_ON_SCREEN)) : undefined;
  return { lessons: inOwnFolders(packed), notice: warnings[0] ?? brought };
}

/** A site cannot tell the speaker from a visitor, so it has the notes only with `--with-notes`. */
export async function handOutSite(
  lessons: readonly WrittenLesson[],
  flags: Flags,
  language: Language,
  context: CommandContext,
): Promise<readonly WrittenLesson[]> {
  const handed = await handOut(lessons, flags, language, context);
  const { notesInSite, notesLeftOut } = textFor(language).learning.demoFiles;
  const keepsNotes = flags.switches.has('with-notes');
  for (const lesson of lessons.filter(hasOwnNotes))
    complain(context, (keepsNotes ? notesInSite : notesLeftOut)(nameAmong(lesson, lessons)), exitStatus.good);
  return keepsNotes ? handed.lessons : handed.lessons.map(withoutOwnNotes);
}

/**
 * A room gets every input of the speaker's cluster, so the speaker has only the packed files too.
 * @returns also the context for the speaker's tutor
 */
export async function handOutTalk(
  lessons: readonly WrittenLesson[],
  flags: Flags,
  language: Language,
  context: CommandContext,
): Promise<HandedOut & { readonly context: CommandContext }> {
  const hasAudience = flags.switches.has('room') || !isOwnComputer(flags.values.get('host'));
  const handed = await handOut(lessons, flags, language, context, hasAudience);
  const filesOf = (file: string) => handed.lessons[lessons.findIndex(({ demo }) => demo?.file === file)]?.demo?.files;
  return {
    ...handed,
    context: withDemoFolderOpener(context, async (_path, file) => folderInMemory(filesOf(file))),
  };
}

/** A demo has the name of its file, or its path if another one has that name too. */
function nameAmong(lesson: WrittenLesson, all: readonly WrittenLesson[]): string {
  if (!lesson.demo) return lesson.id;
  const name = fileNameOf(lesson.demo.file);
  return all.some(({ demo, id }) => id !== lesson.id && demo && fileNameOf(demo.file) === name)
    ? lesson.demo.file
    : name;
}

function aboutOffstage({ demo, isFromPack, steps }: WrittenLesson, name: string, language: Language): string[] {
  const hidden = demo || isFromPack ? steps.filter(({ offstage }) => offstage) : [];
  const lines = new Set(
    steps.flatMap(
      ({ id, offstage, quiet }) => demo?.commandLines[id]?.filter((_, at) => offstage || quiet?.includes(at)) ?? [],
    ),
  );
  const places = demo ? [...lines].map(String) : hidden.map(({ id }) => id);
  const words = textFor(language).learning.demoFiles;
  const where = (demo ? words.atLines : words.atSteps)(nameList(places, language, MAX_PLACES), places.length);
  return places.length > 0 ? [words.offstage(name, where)] : [];
}

/** If the reader would save two different files under one name, each demo gets a folder. */
function inOwnFolders(lessons: readonly WrittenLesson[]): readonly WrittenLesson[] {
  const printed = lessons.flatMap((lesson) => (lesson.demo ? printedFilesOf(lesson) : []));
  // Windows and macOS take names that differ only in case for the same.
  const texts = new Map(printed.map(({ path, text }) => [path.toLowerCase(), text]));
  if (printed.every(({ path, text }) => texts.get(path.toLowerCase()) === text)) return lessons;
  return lessons.map((lesson) =>
    lesson.demo ? { ...lesson, demo: { ...lesson.demo, subfolder: lesson.id } } : lesson,
  );
}

/** A room gets the whole history of the speaker's cluster. One that was saved without a room may hold the rest of the demo's folder. */
export async function mayRoomSee(session: string, { demo }: WrittenLesson): Promise<boolean> {
  if (!demo) return true;
  const read = sessionFromJson(session);
  // The tutor does not open a damaged one, and says so.
  if (!read.ok) return true;
  const packed = new Map(demo.files);
  const copies = read.session.inputs.filter(isFolderCopy).map(({ input }) => input);
  return copies.every((input) =>
    input.type === 'write-file'
      ? packed.get(input.path.slice(HOME.length))?.text === input.content
      : !usesPrivateFile(input),
  );
}
