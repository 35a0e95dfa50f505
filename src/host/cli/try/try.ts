/** `try`: runs all trials of a project on the files of a folder, without a terminal. */
import type { LessonHead } from '../../../lessons/lesson.ts';
import { openLessons, projectsIn } from '../../../lessons/open-lessons.ts';
import { textsOf } from '../../../lessons/projects/files.ts';
import { fileRuleOf, ownFiles } from '../../../lessons/projects/own-files.ts';
import { folderOfProject } from '../../../lessons/projects/project-folder.ts';
import { standIns } from '../../../lessons/projects/sources.ts';
import { tryStages } from '../../../lessons/projects/try-stages.ts';
import { joinPath } from '../../../platform/path.ts';
import { describeFolderProblem, isHidden } from '../../../platform/shared-folder.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import { composeMarkdown } from '../../../ui/tutor/medium/markdown-lines.ts';
import { logLines } from '../../../ui/tutor/project/program-output.ts';
import { decideLanguage, textFor } from '../../../ui/tutor/text/language.ts';
import { TRY_TEXT } from '../../../ui/tutor/text/try.ts';
import { complain, exitStatus, withPlainOutput } from '../command.ts';
import { ownRoots } from '../lesson-roots.ts';
import { wholeNumber } from '../numbers.ts';

export const runTry = withPlainOutput(async ({ operands: [id], values, lists, switches }, context) => {
  const { environment, platform, stdout } = context;
  const misuse = (sentence: string) => complain(context, sentence, exitStatus.usage);
  const language = decideLanguage(values.get('lang'), environment);
  if (!language) return misuse('K8SD_LANG takes es or en.');
  const seed = wholeNumber(values.get('seed') ?? '1', 0, Number.MAX_SAFE_INTEGER);
  if (seed === undefined) return misuse('--seed takes a whole number.');
  const folder = platform.sharedFolder;
  if (id === undefined || !folder) return misuse('say which project and which folder: try PROJECT --files DIR.');
  const packs = [...ownRoots(environment), ...(lists.get('lessons') ?? [])];
  const { heads, lessonOf, complaint } = await openLessons(platform.files, packs);
  const lesson = lessonOf(id);
  const projects = projectsIn({ heads, lessonOf });
  // The project may exist but fail to load: then the load error helps more.
  if (!lesson && complaint !== '') return complain(context, complaint, exitStatus.failed);
  if (!lesson?.project) return misuse(noSuchProject(id, heads, projects.ids));
  const all = lesson.project.stages;
  const asked = values.get('stage');
  const wanted = all.filter((_, index) => asked === undefined || asked === String(index + 1));
  if (wanted.length === 0) return misuse(`--stage takes a number from 1 to ${all.length}, the stages of ${id}.`);
  const planned = folderOfProject(folder, id, projects);
  const used = platform.files.stat(planned.path) ? planned : folder;
  const found = used.read();
  if ('cause' in found) return misuse(describeFolderProblem(found, language));
  // A verdict on a part of the files would mislead.
  const unreadable = found.unreadable.find((path) => !isHidden(path));
  if (unreadable !== undefined)
    return misuse(describeFolderProblem({ cause: 'unreadable', path: joinPath(used.path, unreadable) }, language));
  const files = textsOf(ownFiles(fileRuleOf(lesson.project, projects), found.files));
  const present = [...found.files.keys()].filter((path) => !isHidden(path));
  const ours = standIns(lesson.project.sources, files).map((source) => source.id);
  if (ours.length > 0 && !switches.has('json'))
    stdout.write(`${textFor(language).project.ourPrograms(ours.join(', '))}\n`);
  const stages: { id: string; ok: boolean; detail: string; task: string; log: string[] }[] = [];
  const options = { stages: wanted.map((stage) => stage.id), seed, present, platformFiles: platform.files };
  const words = TRY_TEXT[language];
  let help = '';
  for await (const news of tryStages(lesson, files, options)) {
    if (news.kind !== 'result') continue;
    const { ok } = news.result;
    const detail = news.result.detail[language];
    // A mistake in a file fails every trial in the same way, and is printed once.
    const shown = ok || detail === stages.at(-1)?.detail ? '' : indented(detail.split('\n'));
    const number = all.findIndex((stage) => stage.id === news.result.id) + 1;
    const task = lesson.texts[language].steps[news.result.id] ?? '';
    const log = logLines(news.result.log ?? [], language);
    stages.push({ id: news.result.id, ok, detail, task, log });
    if (!switches.has('json'))
      stdout.write(`${ok ? '✓' : '✗'} ${number} ${all[number - 1]?.title[language]}\n${shown}`);
    if (ok || help !== '') continue;
    if (log.length > 0) help += `\n${words.log}\n${indented(log)}`;
    help += `\n${words.task(number)}\n${indented(composeMarkdown(task, 76, { paint: (_, text) => text }))}`;
  }
  if (!switches.has('json')) stdout.write(help);
  const ok = stages.every((stage) => stage.ok);
  if (switches.has('json')) stdout.write(`${JSON.stringify({ project: id, ok, stages }, undefined, 2)}\n`);
  return ok ? exitStatus.good : exitStatus.failed;
});

function noSuchProject(id: string, heads: readonly LessonHead[], ids: readonly string[]): string {
  const known = ids.length > 0 ? `; the projects are: ${ids.join(', ')}.` : '; --lessons DIR adds those of a folder.';
  if (heads.some((head) => head.id === id)) return `${id} is a lesson, not a project${known}`;
  return `there is no project ${JSON.stringify(id)}${didYouMean(id, ids) || known}`;
}

function indented(lines: readonly string[]): string {
  return lines.map((line) => `${`    ${line}`.trimEnd()}\n`).join('');
}
