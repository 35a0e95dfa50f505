/** Checks `--run` and `--starter`, for both `try` and `learn`. */

import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import type { Project } from '../../../lessons/format/lesson/project.ts';
import { type OpenedLessons, projectsIn } from '../../../lessons/format/load/open-lessons.ts';
import { type OutsideCommand, takesCommand } from '../../../lessons/projects/outside-command.ts';
import { InputError } from '../../../platform/input-error.ts';
import { describeFolderProblem } from '../../../platform/shared-folder.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { type CommandContext, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { wholeNumber } from '../numbers.ts';
import { goSolution } from './go-module.ts';
import { folderProblem, folderToRunIn } from './program-folder.ts';
import { starterOf } from './starter-files.ts';
import { TRY_TEXT } from './words.ts';

export interface ProjectRequest {
  readonly parsed: Parsed;
  readonly library: OpenedLessons;
  readonly language: Language;
  readonly context: CommandContext;
}

/** With these flags of `learn`, nobody runs a trial in this terminal. */
const WITHOUT_TRIALS = ['auto', 'on', 'browser', 'room', 'present', 'export'];
const CONFLICTS = { run: WITHOUT_TRIALS, starter: [...WITHOUT_TRIALS, 'run', 'stage', 'speed', 'json'] };

export function misuse(sentence: string): InputError {
  return new InputError(sentence, exitStatus.usage);
}

/** @throws InputError if the command line is wrong */
export async function commandOf(request: ProjectRequest): Promise<OutsideCommand> {
  const { context, language, parsed } = request;
  const { values } = parsed;
  const words = TRY_TEXT[language];
  const { lesson } = projectFor('run', request);
  const line = values.get('run')?.trim() ?? '';
  // After `--run --json`, the next flag has become the value.
  if (line === '' || line.startsWith('-')) throw misuse(words.noCommand);
  const speed = wholeNumber(values.get('speed') ?? '1', 1, 1_000);
  if (speed === undefined) throw misuse(words.wrongSpeed);
  const problem = folderProblem(values.get('files') ?? '.');
  if (problem) throw misuse(describeFolderProblem(problem, language));
  const folder = folderToRunIn(values.get('files'), lesson.id, line);
  const { ownKubeconfigIn } = await import('../../outside/surroundings.ts');
  const kubeconfig = ownKubeconfigIn(line, folder, context.environment);
  if (kubeconfig !== undefined) throw misuse(words.ownKubeconfig(kubeconfig));
  const { outsideCommand } = await import('../../outside/outside-command.ts');
  const { files } = context.platform;
  const starter = starterOf(files, lesson.folder, 'go');
  const solution = starter && goSolution(files, folder, starter);
  return { ...outsideCommand({ line, folder, speed, environment: context.environment }), solution };
}

/** @throws InputError unless the command line names one project that takes a command */
export function projectFor(
  flag: keyof typeof CONFLICTS,
  { language, library, parsed: { operands, switches, values } }: ProjectRequest,
): { readonly lesson: WrittenLesson; readonly project: Project } {
  const words = TRY_TEXT[language];
  const other = CONFLICTS[flag].find((name) => switches.has(name) || values.has(name));
  if (other !== undefined) throw misuse(words.conflict(flag, other));
  const lesson = operands.length === 1 ? library.lessonOf(operands[0] ?? '') : undefined;
  if (lesson?.project && takesCommand(lesson.project)) return { lesson, project: lesson.project };
  const projects = projectsIn(library);
  const fitting = projects.ids.filter((id) => {
    const project = projects.get(id);
    return project && takesCommand(project);
  });
  const reason = lesson ? words.takesNoCommand[obstacleOf(lesson.project)](lesson.id) : words.nameProject;
  throw misuse(`${reason}; ${words.worksWith(flag, fitting.join(', '))}`);
}

function obstacleOf(project: Project | undefined) {
  if (project === undefined) return 'lesson';
  if (project.programs.length === 0) return 'manifests';
  return project.programs.length > 1 ? 'several' : 'machines';
}
