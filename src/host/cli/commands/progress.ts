/** `progress export|import`: moves progress to another machine as one line of text. */

import type { Projects } from '../../../lessons/format/lesson/project.ts';
import { openLessons, projectsIn } from '../../../lessons/format/load/open-lessons.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { solvedCounts } from '../../../ui/tutor/modes/incident/incident-choice.ts';
import { packProgress, unpackProgress } from '../../../ui/tutor/saving/progress/portable-progress.ts';
import { isEmpty, type Progress } from '../../../ui/tutor/saving/progress/progress-file.ts';
import { describeNotice } from '../../../ui/tutor/saving/progress/progress-notices.ts';
import { ProgressStore } from '../../../ui/tutor/saving/progress/progress-store.ts';
import { progressWords } from '../../../ui/tutor/saving/progress/words.ts';
import { exportProjects, importProjects } from '../../../ui/tutor/saving/projects/portable-projects.ts';
import { describeProjectNotices } from '../../../ui/tutor/saving/projects/project-notices.ts';
import { recordedProjects } from '../../../ui/tutor/saving/projects/record-file.ts';
import { saveWords } from '../../../ui/tutor/saving/save-words.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { readText } from '../../nodejs/read-text.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import { ownRoots } from '../lesson-roots.ts';
import { readProgressOrWarn } from './read-progress.ts';

/** A little less than the limit of cmd.exe for a line, and that of Linux for one argument. */
const LONGEST_ARGUMENT = process.platform === 'win32' ? 8_000 : 131_000;

export const runProgress: CommandRun = async (parsed, context) => {
  const [verb, source] = parsed.operands;
  const language = decideLanguage(undefined, context.environment) ?? 'en';
  if (verb === 'export' && source === undefined) return exportProgress(language, context);
  if (verb === 'import') return importProgress(source, language, context);
  return complain(context, progressWords[language].usage, exitStatus.usage);
};

/** What was recovered from a damaged file is printed too, but the status says that it may be incomplete. */
async function exportProgress(language: Language, context: CommandContext): Promise<number> {
  const { state, progress: own } = readProgressOrWarn(context, language);
  const directory = progressDirectory(context.environment);
  const { notices, progress } = await exportProjects(own, context.platform, directory, await projectsFor(own, context));
  const isWhole = state === 'new' || state === 'read';
  if (!isWhole && isEmpty(progress)) return exitStatus.failed;
  const packed = packProgress(progress);
  context.stdout.write(`${packed}\n`);
  for (const line of describeProjectNotices(notices, language)) complain(context, line, exitStatus.good);
  const status = isWhole ? exitStatus.good : exitStatus.failed;
  return packed.length > LONGEST_ARGUMENT ? complain(context, progressWords[language].tooLong, status) : status;
}

async function importProgress(
  source: string | undefined,
  language: Language,
  context: CommandContext,
): Promise<number> {
  const words = progressWords[language];
  if (source === undefined && context.stdin.isTTY) return complain(context, words.usage, exitStatus.usage);
  const text = textOf(source ?? '-');
  if (text === undefined) return complain(context, words.noFile(source ?? '-'), exitStatus.usage);
  const [{ files }, directory] = [context.platform, progressDirectory(context.environment)];
  const unpacked = unpackProgress(text);
  const other =
    typeof unpacked === 'string'
      ? unpacked
      : importProjects(unpacked, files, directory, await projectsFor(unpacked, context));
  if (typeof other === 'string') return complain(context, words.refused[other], exitStatus.failed);
  const store = new ProgressStore(files, directory);
  store.join(other.progress);
  for (const line of describeProjectNotices(other.notices, language)) complain(context, line, exitStatus.good);
  for (const notice of store.takeNotices())
    if ('keptAs' in notice) complain(context, describeNotice(notice, language), exitStatus.good);
  if (store.problem) return complain(context, saveWords[language].problem(store.problem), exitStatus.failed);
  if ([...other.notices.values()].flat().some(({ kind }) => kind === 'unsaved')) return exitStatus.failed;
  const { lessons, incidents } = solvedCounts(store.progress);
  context.stdout.write(`${words.joined(lessons, incidents)}\n`);
  return exitStatus.good;
}

/** Packs take long to load, so a progress without projects loads no lessons. */
async function projectsFor(progress: Progress, { environment, platform }: CommandContext): Promise<Projects> {
  const recorded = recordedProjects(platform.files, progressDirectory(environment));
  if (!('projects' in progress) && recorded.length === 0) return { ids: [], get: () => undefined };
  return projectsIn(await openLessons(platform.files, ownRoots(environment)));
}

/** @param source  the exported text itself, a file name, or `-` for stdin */
function textOf(source: string): string | undefined {
  if (source.startsWith('k8sd-progress-') || source.startsWith('{')) return source;
  try {
    return readText(source === '-' ? 0 : source);
  } catch {
    return undefined;
  }
}
