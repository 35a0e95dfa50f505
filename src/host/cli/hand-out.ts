/** Packs the demos of a handout, an export, a room or a site, and tells their author which files other people get. */
import { folderInMemory } from '../../lessons/demo/demo-folder.ts';
import { packDemo } from '../../lessons/demo/pack-demo.ts';
import type { WrittenLesson } from '../../lessons/lesson.ts';
import { fileList, nameList } from '../../shell/laptop/home/name-list.ts';
import { HOME, isFolderCopy, usesPrivateFile } from '../../shell/laptop/home/real-files.ts';
import { sessionFromJson } from '../../shell/laptop/sessions/session-text.ts';
import { type Language, textFor } from '../../ui/tutor/text/language.ts';
import { type CommandContext, complain, exitStatus } from './command.ts';
import { withDemoFolderOpener } from './demo-folders.ts';

const MAX_ON_SCREEN = 5;

interface HandedOut {
  readonly lessons: readonly WrittenLesson[];
  /** For a speaker whose screen hides stderr: the first warning, or else the names of the files. */
  readonly notice: string | undefined;
}

export async function handOut(
  lessons: readonly WrittenLesson[],
  language: Language,
  context: CommandContext,
): Promise<HandedOut> {
  const words = textFor(language).learning.demoFiles;
  const listOf = (paths: readonly string[]) => nameList(paths, language, paths.length);
  const tell = (sentence: string) => complain(context, sentence, exitStatus.good);
  const packed: WrittenLesson[] = [];
  const warnings: string[] = [];
  for (const each of lessons) {
    const { lesson, withheld } = await packDemo(each, context.platform.files);
    packed.push(lesson);
    const { file = '', files = [] } = lesson.demo ?? {};
    if (files.length > 0) tell(words.handedOut(file, listOf(files.map(([path]) => path))));
    for (const [cause, advice] of Object.entries(words.withheld)) {
      const paths = withheld.flatMap((one) => (one.cause === cause ? one.path : []));
      if (paths.length > 0) warnings.push(`${words.needs(file, listOf(paths))} ${advice}`);
    }
  }
  for (const warning of warnings) tell(warning);
  const paths = packed.flatMap(({ demo }) => demo?.files ?? []).map(([path]) => path);
  const brought = paths.length > 0 ? words.brought(fileList(paths, language, MAX_ON_SCREEN)) : undefined;
  return { lessons: packed, notice: warnings[0] ?? brought };
}

/**
 * A room gets every input of the speaker's cluster, so the speaker has only the packed files too.
 * @param isInTerminal  the speaker reads the notes there, so the page needs none
 * @returns also the context for the speaker's tutor
 */
export async function handOutTalk(
  lessons: readonly WrittenLesson[],
  isInTerminal: boolean,
  language: Language,
  context: CommandContext,
): Promise<HandedOut & { readonly context: CommandContext }> {
  const handed = await handOut(lessons, language, context);
  const filesOf = (file: string) => handed.lessons[lessons.findIndex(({ demo }) => demo?.file === file)]?.demo?.files;
  return {
    ...handed,
    lessons: isInTerminal ? handed.lessons.map(withoutNotesOfDemo) : handed.lessons,
    context: withDemoFolderOpener(context, async (_path, file) => folderInMemory(filesOf(file))),
  };
}

function withoutNotesOfDemo(lesson: WrittenLesson): WrittenLesson {
  const { en, es } = lesson.texts;
  return lesson.demo ? { ...lesson, texts: { en: { ...en, notes: {} }, es: { ...es, notes: {} } } } : lesson;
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
