/** `--starter`: writes a first program and the project's manifests, and says how to run them. */

import { join, relative } from 'node:path';
import { projectsIn } from '../../../lessons/open-lessons.ts';
import { givenManifests } from '../../../lessons/projects/outside-command.ts';
import { quotePath } from '../../../platform/path.ts';
import { describeFolderProblem } from '../../../platform/shared-folder.ts';
import { withoutBash } from '../../../ui/tutor/project/without-bash.ts';
import { textFor } from '../../../ui/tutor/text/language.ts';
import { TRY_TEXT } from '../../../ui/tutor/text/try.ts';
import { complain, exitStatus } from '../command.ts';
import { suggestedCommand } from '../return-command.ts';
import { misuse, type ProjectRequest, projectFor } from './own-program.ts';
import { folderForStarter, folderProblem } from './program-folder.ts';
import { taskText } from './report.ts';
import { starterOf } from './starter-files.ts';

const PYTHON = process.platform === 'win32' ? 'python' : 'python3';

/** @returns the exit status. @throws InputError if the command line is wrong */
export function writeStarter(commandName: 'try' | 'learn', request: ProjectRequest): number {
  const { context, language, library, parsed } = request;
  const { files } = context.platform;
  const words = TRY_TEXT[language];
  const { lesson, project } = projectFor('starter', request);
  const starter = starterOf(files, lesson.folder, parsed.values.get('starter') ?? '');
  if (!starter) throw misuse(words.noStarter(lesson.id));
  const given = parsed.values.get('files');
  const unusable = folderProblem(given ?? '.');
  if (unusable && unusable.cause !== 'missing') throw misuse(describeFolderProblem(unusable, language));
  const folder = folderForStarter(given, lesson.id, starter.file, projectsIn(library));
  const shown = join(given ?? '.', relative(given ?? '.', folder));
  for (const [name, content] of Object.entries({ [starter.file]: starter.content, ...givenManifests(project) })) {
    const exists = files.stat(join(folder, name)) !== undefined;
    const problem = exists ? undefined : files.save(join(folder, name), content);
    if (problem) return complain(context, textFor(language).save.problem(problem), exitStatus.failed);
    context.stdout.write(`${words[exists ? 'kept' : 'written'](join(shown, name))}\n`);
  }
  const task = withoutBash(lesson).texts[language].steps[project.stages[0]?.id ?? ''];
  if (task && commandName === 'try') context.stdout.write(`\n${taskText(1, task, language)}`);
  const { advice, install, runtime } = toolsFor(request, shown);
  const run = [commandName, lesson.id, '--run', quotePath(`${runtime} ${starter.file}`)];
  const next = suggestedCommand(run, ['files', 'lang'], parsed, context);
  context.stdout.write(`\n${advice}\n    ${install}\n${words.afterStarter[commandName]}\n    ${next}\n`);
  return exitStatus.good;
}

function toolsFor({ language, parsed }: ProjectRequest, folder: string) {
  const words = TRY_TEXT[language];
  if (parsed.values.get('starter') === 'python')
    return { advice: words.installWithPip, install: `${PYTHON} -m pip install kubernetes`, runtime: PYTHON };
  // Without --prefix, npm would change the nearest package.json above the folder.
  const install = `npm install --prefix ${quotePath(folder)} @kubernetes/client-node@1`;
  return { advice: words.install, install, runtime: 'node' };
}
