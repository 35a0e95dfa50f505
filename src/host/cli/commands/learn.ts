/** `learn`: opens a lesson. --auto plays its first solution automatically; without a terminal, it prints a transcript. */

import { closeSync, existsSync, openSync, statSync } from 'node:fs';
import { join, parse } from 'node:path';
import { warningLine } from '../../../lessons/format/demo/warning-line.ts';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { savedNamesOf } from '../../../lessons/format/lesson/saved-name.ts';
import { versionsFor } from '../../../lessons/format/lesson/short-version.ts';
import { type OpenedLessons, openLessons } from '../../../lessons/format/load/open-lessons.ts';
import { quotePath } from '../../../platform/path.ts';
import { explainSaveProblem, systemReason } from '../../../platform/save-problem.ts';
import { describeFolderProblem } from '../../../platform/shared-folder.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { firstPreview } from '../../../ui/ink/first-preview.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { listLessons } from '../../../ui/tutor/modes/course/summaries.ts';
import { previewOfLesson } from '../../../ui/tutor/modes/lesson/view/lesson-preview.ts';
import type { SavedTalk } from '../../../ui/tutor/modes/talk/player/saved-talk.ts';
import { readProgress } from '../../../ui/tutor/saving/progress/progress-store.ts';
import { isSpeaker, isWebAddress, speakerLimit } from '../../../ui/web/site/link.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { type CommandContext, complain, exitStatus, withPlainOutput } from '../command.ts';
import { checkDemoCluster } from '../demo-flags.ts';
import { withGivenDemoFolder } from '../demo-folders.ts';
import type { Parsed } from '../flags.ts';
import { listeningFrom } from '../listening.ts';
import { lessonsInstead } from '../no-such-lesson.ts';
import { wholeNumber } from '../numbers.ts';
import { lastingWords } from '../return-command.ts';
import { withRootsAsIds } from '../root-ids.ts';
import { openTutor, type Settled, settle, themeFor } from './tutor.ts';

const terminalFlags = ['auto', 'examples', 'no-alt-screen', 'record', 'screen-reader', 'speed', 'watch'];

/** By flag, why a demo cannot take it. */
const notForDemos = {
  on: "a demo's commands run only in the simulation",
  run: 'a demo has no trials for a program of yours',
  starter: 'a demo has no trials for a program of yours',
};

export const runLearn = withPlainOutput(async (typed, givenContext) => {
  let context = givenContext;
  const settled = settle(typed, context);
  if (!settled.ok) return complain(context, settled.message, exitStatus.usage);
  const library = await openLessons(context.platform.files, settled.lessonFolders);
  const { lessons, lessonOf, complaint } = library;
  const parsed = withRootsAsIds(typed, library);
  const ids = parsed.operands;
  const unknown = ids.find((each) => !lessonOf(each));
  if (unknown !== undefined) {
    // The lesson may exist but fail to load: then the load error helps more.
    if (complaint !== '') return complain(context, complaint, exitStatus.failed);
    // Only a talk and an export take several ids. Otherwise the operands are the words of one search.
    const words = parsed.switches.has('present') || parsed.values.has('export') ? unknown : ids.join(' ');
    return complain(context, await lessonsInstead(words, library, settled.language), exitStatus.usage);
  }
  const named = ids.flatMap((each) => lessonOf(each) ?? []);
  const demos = named.flatMap(({ demo }) => demo ?? []);
  checkDemoCluster(parsed, named, context);
  const notForDemo = Object.entries(notForDemos).find(([flag]) => demos.length > 0 && parsed.values.has(flag));
  if (notForDemo) return complain(context, `${notForDemo[1]}: leave out --${notForDemo[0]}.`, exitStatus.usage);
  const isServed = parsed.switches.has('browser') || (parsed.switches.has('room') && settled.hasTerminal);
  // The tutor says it on its screen, and `handOut` prints it.
  if (!(settled.hasTerminal || isServed || parsed.values.has('export')))
    for (const warning of demos.flatMap(({ warnings }) => warnings))
      context.stderr.write(`${warningLine(warning, settled.language)}\n`);
  const request = { parsed, library, language: settled.language, context };
  if (parsed.values.has('starter')) return (await import('../try/starter.ts')).writeStarter('learn', request);
  const command = parsed.values.has('run')
    ? await (await import('../try/own-program.ts')).commandOf(request)
    : undefined;
  const project = named.find((lesson) => lesson.project !== undefined);
  const player = ['auto', 'on', 'present', 'export'].find(
    (flag) => parsed.switches.has(flag) || parsed.values.has(flag),
  );
  if (project && player)
    return complain(
      context,
      `${project.id} is a project, in which you write the files: leave out --${player}.`,
      exitStatus.usage,
    );
  const folder = context.platform.sharedFolder;
  if (folder !== undefined && !project && demos.length === 0)
    return complain(context, '--files needs a project or a demo: learn my-cafe --files DIR.', exitStatus.usage);
  const content = folder?.read();
  if (content && 'cause' in content && content.cause === (project ? 'tooLarge' : 'missing')) {
    const problem = { ...content, path: parsed.values.get('files') ?? '' };
    return complain(context, describeFolderProblem(problem, 'en'), exitStatus.usage);
  }
  if (folder && !project) context = withGivenDemoFolder(context, named);
  const uncreated = settled.hasTerminal && project ? folder?.create() : undefined;
  if (uncreated) return complain(context, explainSaveProblem(uncreated), exitStatus.usage);
  const asked = parsed.values.get('minutes');
  const minutes = asked === undefined ? undefined : wholeNumber(asked, 1, 600);
  const chosen = minutes === undefined ? named : versionsFor(named, minutes);
  const chosenIds = chosen.map((lesson) => lesson.id);
  if (parsed.values.has('on'))
    return (await import('../on-cluster/learn-on.ts')).learnOn(
      parsed,
      lessons().filter(({ demo }) => !demo),
      settled.language,
      context,
    );
  const misuse = misuseOfRoomOrExport(parsed, demos[0]?.file) ?? misuseOfMinutes(parsed, minutes, named);
  const listening = misuse ?? listeningFrom(parsed);
  if (typeof listening === 'string') return complain(context, listening, exitStatus.usage);
  const format = parsed.values.get('export');
  const link = parsed.values.get('link');
  if (link !== undefined && !(isWebAddress(link) && (parsed.switches.has('present') || format !== undefined)))
    return complain(
      context,
      '--link takes an address such as https://example.org, together with --present or --export.',
      exitStatus.usage,
    );
  if (format === 'html' || format === 'md') {
    const { exportLessons } = await import('../export/export.ts');
    const handed = await (await import('../hand-out.ts')).handOut(chosen, parsed, settled.language, context);
    const { text, isSolved } = await exportLessons(handed.lessons, settled.language, format, link);
    context.stdout.write(text);
    return isSolved
      ? exitStatus.good
      : complain(context, 'the solution does not meet the goals: see what verify says.', exitStatus.failed);
  }
  const isAuto = parsed.switches.has('auto');
  const isPresented = parsed.switches.has('present');
  if (isPresented && ids.length === 0)
    return complain(context, 'say which lesson to present: learn LESSON --present.', exitStatus.usage);
  if (!isPresented && ids.length > 1)
    return complain(context, 'several lessons can only be presented: add --present.', exitStatus.usage);
  const speaker = parsed.values.get('speaker');
  const { language, lessonFolders } = settled;
  const all = lessonFolders.length > 0 ? lessons() : undefined;
  const handed =
    isServed && all?.some(({ isFromPack }) => isFromPack)
      ? await (await import('../hand-out.ts')).handOutTalk(all, parsed, language, context)
      : undefined;
  const handedOf = (id: string) => handed?.lessons.find((each) => each.id === id);
  const presented = chosen.map((lesson) => handedOf(lesson.id) ?? lesson);
  const roomOptions = { listening, language, presented, lessons: handed?.lessons ?? all };
  if (parsed.switches.has('browser')) {
    const talk = { present: ids.join(), minutes: minutes?.toString(), link, speaker };
    return (await import('../room.ts')).presentInBrowser(roomOptions, talk, parsed.switches.has('room'), context);
  }
  if (settled.hasTerminal) {
    const recording = parsed.values.get('record');
    const problem = recording === undefined ? undefined : whyNotRecord(recording);
    if (problem !== undefined) return complain(context, problem, exitStatus.usage);
    if (parsed.switches.has('room') && settled.isPlain)
      return complain(context, '--room needs the full-screen tutor: leave out --screen-reader.', exitStatus.usage);
    const isWatched = parsed.switches.has('watch');
    // A speaker leads a talk with single keys, and the plain tutor reads only whole lines.
    const isTalk = isPresented && (isAuto || !settled.isPlain);
    if (isPresented && !isTalk) context.stderr.write(`${textFor(language).present.needsScreen}\n`);
    const resumed =
      isTalk && !isAuto
        ? await talkToResume(chosenIds, (each) => handedOf(each) ?? lessonOf(each), language, context)
        : undefined;
    const opened = parsed.switches.has('room')
      ? await (await import('../room.ts')).startRoom(roomOptions, context)
      : undefined;
    if (typeof opened === 'string') return complain(context, opened, exitStatus.failed);
    const talk = isTalk
      ? {
          lessons: chosenIds,
          link: link ?? opened?.link,
          minutes,
          resumed,
          speaker,
          room: opened?.room,
          firstSlide: opened?.invitation,
          notice: handed?.notice ?? aboutLength(named, minutes, language),
        }
      : undefined;
    return openTutor({ ...settled, lastingWords: lastingWords(parsed, demos[0]?.file) }, handed?.context ?? context, {
      lessonId: resumed?.lesson ?? chosenIds[0] ?? 'next',
      isAuto,
      isWatched,
      talk,
      recording,
      command,
      first: talk ? opened?.draw : lessonFrame(chosenIds[0], library, settled, context),
    });
  }
  if (!isAuto) {
    context.stdout.write(textFor(settled.language).noTerminal);
    return exitStatus.good;
  }
  const played = chosen[0] ?? lessons()[0];
  if (!played) return complain(context, 'there are no lessons.', exitStatus.failed);
  return (await import('../export/transcript.ts')).transcribe(played, settled.language, context);
});

/** @returns the first frame of this lesson, or else of the recommended one */
function lessonFrame(
  id: string | undefined,
  { heads, lessonOf }: OpenedLessons,
  { isLarge, language }: Settled & { ok: true },
  { environment, platform }: CommandContext,
) {
  const { progress } = readProgress(platform.files, progressDirectory(environment));
  const lesson = lessonOf(id ?? listLessons(heads, progress, language).find(({ isNext }) => isNext)?.id ?? '');
  const { preparing } = textFor(language).lesson;
  return lesson && firstPreview(previewOfLesson(lesson, progress), preparing, language, themeFor(environment), isLarge);
}

function misuseOfMinutes(
  parsed: Parsed,
  minutes: number | undefined,
  [lesson]: readonly WrittenLesson[],
): string | undefined {
  if (!parsed.values.has('minutes')) return undefined;
  if (minutes === undefined) return '--minutes takes a whole number from 1 to 600.';
  if (parsed.switches.has('present') || lesson?.short) return undefined;
  return lesson
    ? `${lesson.id} has no short version, so --minutes works only together with --present, where it sets the clock.`
    : 'say which lesson: learn descomponiendo --minutes 10.';
}

/** @returns a sentence if a talk of one lesson is longer than asked for and cannot be shortened */
function aboutLength([lesson, ...others]: readonly WrittenLesson[], minutes: number | undefined, language: Language) {
  if (!lesson || others.length > 0 || minutes === undefined || minutes >= lesson.minutes) return undefined;
  return lesson.short ? undefined : textFor(language).present.noShortVersion(lesson.id);
}

/** @param demoFile  undefined unless a demo is named */
function misuseOfRoomOrExport(
  { operands, switches, values }: Parsed,
  demoFile: string | undefined,
): string | undefined {
  if (switches.has('room') && !switches.has('present')) return '--room belongs to a talk: add --present.';
  if (values.has('speaker') && !switches.has('present')) return '--speaker belongs to a talk: add --present.';
  if (!isSpeaker(values.get('speaker')))
    return `--speaker takes a name and a contact, in at most ${speakerLimit} characters: --speaker "Ana Gil, ana@example.org".`;
  if (switches.has('browser')) {
    const alone = demoFile === undefined ? '--lesson ID' : `--lessons ${quotePath(demoFile)}`;
    if (!switches.has('present')) return `--browser belongs to a talk: add --present, or use web ${alone}.`;
    const other = terminalFlags.find((name) => switches.has(name) || values.has(name));
    if (other !== undefined) return `--${other} works only in a terminal: leave out that or --browser.`;
  } else if ((values.has('host') || values.has('port')) && !switches.has('room'))
    return '--host and --port are those of a room: add --present --room.';
  if (!values.has('export')) return undefined;
  if (operands.length === 0) return 'say which lesson to export: learn LESSON --export html.';
  if (switches.has('present'))
    return '--export prints a file and presents nothing: leave out --present. With --room, the last slide links to that file.';
  return undefined;
}

/** Called before the tutor takes over the screen. @returns why the file cannot be used; an existing recording is never overwritten */
function whyNotRecord(path: string): string | undefined {
  try {
    const file = statSync(path, { throwIfNoEntry: false });
    if (file?.isFile() === true && file.size > 0)
      return `${path} exists, and a recording is never overwritten. Use another name: --record ${freeName(path)}`;
    closeSync(openSync(path, 'a'));
    return undefined;
  } catch (error) {
    return `--record cannot write ${path}: ${systemReason(error)}.`;
  }
}

/** @returns `talk-2.cast` for `talk.cast` */
function freeName(path: string): string {
  const { dir, name, ext } = parse(path);
  for (let number = 2; ; number++) {
    const candidate = join(dir, `${name}-${number}${ext}`);
    if (!existsSync(candidate)) return candidate;
  }
}

/** Asks whether to continue an interrupted talk. */
async function talkToResume(
  ids: readonly string[],
  lessonOf: (id: string) => WrittenLesson | undefined,
  language: Language,
  { environment, platform, stderr }: CommandContext,
): Promise<SavedTalk | undefined> {
  const directory = progressDirectory(environment);
  const { forgetTalk, readTalk } = await import('../../../ui/tutor/modes/talk/player/saved-talk.ts');
  const kept = readTalk(platform.files, directory, savedNamesOf(ids, lessonOf), Date.now());
  // With other `--lessons`, the saved id may be that of another demo with the same file name.
  const lesson = kept && ids.includes(kept.lesson) ? lessonOf(kept.lesson) : undefined;
  if (!kept || !lesson) return undefined;
  if (lesson.demo?.files && !(await (await import('../hand-out.ts')).mayRoomSee(kept.session, lesson))) {
    stderr.write(`${textFor(language).learning.demoFiles.notResumed}\n`);
    return undefined;
  }
  const { scriptOf } = await import('../../../ui/tutor/modes/talk/script/beats.ts');
  const { readBoard } = await import('../../../ui/tutor/modes/talk/notes/board.ts');
  const { progressIn } = await import('../../../ui/tutor/modes/talk/player/resume.ts');
  const { createInterface } = await import('node:readline/promises');
  const { resume } = textFor(language).present;
  const minutes = Math.floor((Date.now() - kept.keptAtMs) / 60_000);
  const script = scriptOf(lesson, language);
  const { beat } = progressIn(script, kept, readBoard(platform.files, directory));
  const question = resume(beat + 1, script.beats.length, lesson.texts[language].title, minutes);
  const reader = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await reader.question(question);
  reader.close();
  if (!/^\s*n/i.test(answer)) return kept;
  forgetTalk(platform.files, directory);
  return undefined;
}
