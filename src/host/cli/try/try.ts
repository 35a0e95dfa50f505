/** `try`: runs the trials of a project on the files of a folder, or on a real program. It needs no terminal. */
import { resolve } from 'node:path';
import { headOf, type LessonHead, type WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import type { Project, Stage } from '../../../lessons/format/lesson/project.ts';
import { type OpenedLessons, openLessons, projectsIn } from '../../../lessons/format/load/open-lessons.ts';
import { takesCommand } from '../../../lessons/projects/outside-command.ts';
import { standIns } from '../../../lessons/projects/sources.ts';
import { WAITING, type WaitNews } from '../../../lessons/projects/start-wait.ts';
import { tryStages } from '../../../lessons/projects/try-stages.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import { formatSchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { type CommandContext, type CommandRun, complain, exitStatus, withPlainOutput } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { lessonRootsOf } from '../lesson-roots.ts';
import { wholeNumber } from '../numbers.ts';
import { commandOf, misuse, type ProjectRequest } from './own-program.ts';
import { ProgressLine } from './progress-line.ts';
import { closingText, isPassed, jsonText, numberOf, type Report, verdictText, waitText } from './report.ts';
import { writeStarter } from './starter.ts';
import { readNamedManifests, readProject } from './tried-files.ts';
import { TRY_TEXT } from './words.ts';

export const runTry: CommandRun = async (parsed, context) => {
  const { environment, stdout } = context;
  const showsProgress =
    stdout.isTTY && environment['TERM'] !== 'dumb' && parsed.values.has('run') && !parsed.switches.has('json');
  // Only this line may move the cursor.
  const progress = showsProgress ? new ProgressLine(stdout) : undefined;
  try {
    return await withPlainOutput((_parsed, plain) => openProject(parsed, plain, progress))(parsed, context);
  } finally {
    progress?.clear();
  }
};

async function openProject(parsed: Parsed, context: CommandContext, progress?: ProgressLine): Promise<number> {
  const { operands, values } = parsed;
  const { environment, platform } = context;
  const language = decideLanguage(values.get('lang'), environment);
  if (!language) throw misuse('K8SD_LANG takes es or en.');
  const [id] = operands;
  if (id === undefined) throw misuse(TRY_TEXT[language].usage);
  const library = withRunOnly(await openLessons(platform.files, lessonRootsOf(parsed, environment)));
  const lesson = library.lessonOf(id);
  // Also if the project is there: a pack that fails to load may have meant to replace it.
  for (const complaint of library.complaints) complain(context, formatSchemaError(complaint), exitStatus.failed);
  if (!lesson && library.complaints.length > 0) return exitStatus.failed;
  if (!lesson?.project) throw misuse(noSuchProject(id, library.heads, projectsIn(library).ids));
  if (lesson.project.needsRun && !values.has('run')) throw misuse(TRY_TEXT[language].needsRun(id));
  const request = { parsed, library, language, context };
  return values.has('starter') ? writeStarter('try', request) : tryProject(lesson, lesson.project, request, progress);
}

function withRunOnly(library: OpenedLessons): OpenedLessons {
  const { heads, lessonOf, runOnly } = library;
  return {
    ...library,
    heads: [...heads, ...runOnly.map(headOf)],
    lessonOf: (id) => runOnly.find((lesson) => lesson.id === id) ?? lessonOf(id),
  };
}

async function tryProject(
  lesson: WrittenLesson,
  project: Project,
  request: ProjectRequest,
  progress?: ProgressLine,
): Promise<number> {
  const { context, language, parsed } = request;
  const { switches, values } = parsed;
  const words = TRY_TEXT[language];
  const seed = wholeNumber(values.get('seed') ?? '1', 0, Number.MAX_SAFE_INTEGER);
  if (seed === undefined) throw misuse('--seed takes a whole number.');
  if (values.has('speed') && !values.has('run')) throw misuse(words.speedNeedsRun);
  const asked = askedStages(project, request);
  const command = values.has('run') ? await commandOf(request) : undefined;
  const { files, present } = command
    ? readNamedManifests(command, project, request)
    : readProject(lesson.id, project, request);

  const print = (text: string) => switches.has('json') || context.stdout.write(text);
  const ours = standIns(project.sources, files).map(({ id }) => id);
  if (ours.length > 0) print(`${textFor(language).project.ourPrograms(ours.join(', '))}\n`);
  if (command && command.folder !== resolve(values.get('files') ?? '.')) print(`${words.runsIn(command.folder)}\n`);
  const unfit = asked.filter((stage) => command && !takesCommand(project, stage));
  const report: Report = { ...request, lesson, project, results: [], unfit };
  const options = { seed, present, command, platformFiles: context.platform.files };
  for (const stage of asked.filter((each) => !unfit.includes(each))) {
    let doing = '';
    const show = (text: string) => progress?.show(`… ${numberOf(report, stage.id)} ${text}`);
    const onWait = (news: WaitNews) => {
      if (news.kind === 'long') {
        progress?.erase();
        // The standard output is for the verdicts, and may be JSON.
        context.stderr.write(waitText(report, news.wait));
      }
      show(news.kind === 'ended' ? doing : `${WAITING[language]}. ${textFor(language).project.stopsTry}`);
    };
    for await (const news of tryStages(lesson, files, { ...options, onWait, stages: [stage.id] })) {
      if (news.kind === 'progress') {
        doing = news.doing[language];
        show(doing);
      }
      if (news.kind !== 'result') continue;
      progress?.clear();
      print(verdictText(report, stage, news.result));
      // A cluster takes much memory, and the report does not need it.
      report.results.push({ ...news.result, world: undefined });
    }
    // Each further failure would wait out its time limit in real time.
    if (command && !isPassed(report)) break;
  }
  context.stdout.write(switches.has('json') ? jsonText(report) : closingText(report));
  return isPassed(report) ? exitStatus.good : exitStatus.failed;
}

function askedStages({ stages }: Project, { language, parsed }: ProjectRequest): readonly Stage[] {
  const asked = parsed.values.get('stage');
  if (asked === undefined) return stages;
  const number = wholeNumber(asked, 1, stages.length);
  if (number === undefined) throw misuse(TRY_TEXT[language].wrongStage(stages.length));
  return stages.slice(number - 1, number);
}

function noSuchProject(id: string, heads: readonly LessonHead[], ids: readonly string[]): string {
  const known = ids.length > 0 ? `; the projects are: ${ids.join(', ')}.` : '; --lessons DIR adds those of a folder.';
  if (heads.some((head) => head.id === id)) return `${id} is a lesson, not a project${known}`;
  return `there is no project ${JSON.stringify(id)}${didYouMean(id, ids) || known}`;
}
