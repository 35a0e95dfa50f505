/** `--starter`: writes a first program and the project's manifests, and says how to run them. */

import { join, relative } from 'node:path';
import { projectsIn } from '../../../lessons/format/load/open-lessons.ts';
import { givenManifests } from '../../../lessons/projects/outside-command.ts';
import { quotePath } from '../../../platform/path.ts';
import { describeFolderProblem } from '../../../platform/shared-folder.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { withoutBash } from '../../../ui/tutor/modes/project/without-bash.ts';
import { complain, exitStatus } from '../command.ts';
import { suggestedCommand } from '../return-command.ts';
import { otherGoFile, withWorkspace } from './go-module.ts';
import { misuse, type ProjectRequest, projectFor } from './own-program.ts';
import { folderForStarter, folderProblem } from './program-folder.ts';
import { taskText } from './report.ts';
import { type Starter, starterOf } from './starter-files.ts';
import { TRY_TEXT } from './words.ts';

const PYTHON = process.platform === 'win32' ? 'python' : 'python3';
const NOWHERE = process.platform === 'win32' ? 'NUL' : '/dev/null';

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
  const other = 'go.mod' in starter.files ? otherGoFile(files, folder, starter) : undefined;
  if (other) throw misuse(words.otherGoProgram(join(shown, other), quotePath(join(shown, lesson.id))));
  const program = withWorkspace(files, folder, starter.files);
  for (const [name, content] of Object.entries({ ...program, ...givenManifests(project) })) {
    const exists = files.stat(join(folder, name)) !== undefined;
    const problem = exists ? undefined : files.save(join(folder, name), content);
    if (problem) return complain(context, textFor(language).save.problem(problem), exitStatus.failed);
    context.stdout.write(`${words[exists ? 'kept' : 'written'](join(shown, name))}\n`);
  }
  const task = withoutBash(lesson).texts[language].steps[project.stages[0]?.id ?? ''];
  if (task && commandName === 'try') context.stdout.write(`\n${taskText(1, task, language)}`);
  const { advice, install, line } = toolsFor(request, shown, starter);
  const run = [commandName, lesson.id, '--run', quotePath(line)];
  const next = suggestedCommand(run, ['files', 'lang'], parsed, context);
  context.stdout.write(`\n${advice}\n    ${install}\n${words.afterStarter[commandName]}\n    ${next}\n`);
  return exitStatus.good;
}

function toolsFor({ context, language, parsed }: ProjectRequest, folder: string, { file, files }: Starter) {
  const words = TRY_TEXT[language];
  if (parsed.values.get('starter') === 'python')
    return { advice: words.installWithPip, install: `${PYTHON} -m pip install kubernetes`, line: `${PYTHON} ${file}` };
  if (parsed.values.get('starter') === 'go') {
    const go = folder === '.' ? 'go' : `go -C ${quotePath(folder)}`;
    // A go.mod that was kept may lack what the new files import.
    const isOurs = context.platform.files.read(join(folder, 'go.mod')) === files['go.mod'];
    const install = [...(isOurs ? [] : [`${go} mod tidy`]), `${go} build -o ${NOWHERE}`].join('\n    ');
    return { advice: words.compileGo(file), install, line: 'go run .' };
  }
  // Without --prefix, npm would change the nearest package.json above the folder.
  const install = `npm install --prefix ${quotePath(folder)} @kubernetes/client-node@1`;
  return { advice: words.install, install, line: `node ${file}` };
}
