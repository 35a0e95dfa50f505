/** `new-lesson`: creates a lesson that works, as a template to edit. */
import { existsSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { TRACKS } from '../../../lessons/format/lesson/lesson.ts';
import { loadLibrary } from '../../../lessons/format/load/library.ts';
import type { Files } from '../../../platform/files.ts';
import { InputError } from '../../../platform/input-error.ts';
import { quotePath } from '../../../platform/path.ts';
import { explainSaveProblem } from '../../../platform/save-problem.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import { saveFile } from '../../nodejs/save-file.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';
import { lessonTemplate } from '../lesson-template.ts';

export const runNewLesson: CommandRun = async (parsed, context) => {
  const [id] = parsed.operands;
  if (id === undefined || !/^[a-z][a-z0-9-]*$/.test(id)) {
    return complain(
      context,
      'new-lesson needs an id of lower-case words joined by dashes: new-lesson broken-service.',
      exitStatus.usage,
    );
  }
  const [parent, track] = [parsed.values.get('folder'), parsed.values.get('built-in')];
  if (parent !== undefined && track !== undefined)
    return complain(context, '--built-in chooses the folder itself; leave out --folder.', exitStatus.usage);
  const folder = track === undefined ? join(parent ?? '.', id) : builtInFolder(context.platform.files, track, id);
  if (existsSync(folder)) return complain(context, `${folder} already exists; nothing was written.`, exitStatus.failed);
  for (const [name, text] of Object.entries(lessonTemplate(id, track))) {
    const problem = saveFile(join(folder, name), text, { makesFolders: true });
    if (problem === undefined) continue;
    // An incomplete folder would make the next attempt fail.
    if (existsSync(folder)) rmSync(folder, { recursive: true });
    return complain(context, explainSaveProblem(problem), exitStatus.failed);
  }
  context.stdout.write(
    track === undefined
      ? `Created a working lesson in ${folder}; ✎ marks what to change. One of en.md and es.md is enough.
See it while you write:  k8s-descompuesto learn ${id} --lessons ${quotePath(folder)} --watch
Test it:                 k8s-descompuesto verify ${id} --lessons ${quotePath(folder)}
`
      : `Created a working lesson in ${folder}; ✎ marks what to change, in en.md and es.md.
See it while you write:  npm run dev -- learn ${id} --watch
Test it:                 npm run dev -- verify ${id}
Add it to the docs:      npm run generate
Check the course:        npx vitest run test/lessons/course.test.ts
`,
  );
  return exitStatus.good;
};

/** @returns the folder for the last lesson of this track */
function builtInFolder(files: Files, track: string, id: string): string {
  const { lessonSources } = files;
  if (lessonSources === undefined)
    throw new InputError(
      '--built-in works only in a clone of the project; leave it out for a lesson of your own.',
      exitStatus.usage,
    );
  if (!TRACKS.some((known) => known === track))
    throw new InputError(
      `there is no track ${JSON.stringify(track)}${didYouMean(track, TRACKS) || `; there are ${TRACKS.join(', ')}.`}`,
      exitStatus.usage,
    );
  const taken = loadLibrary(files, []).lessons.find((lesson) => lesson.id === id);
  if (taken) throw new InputError(`the lesson ${id} already exists; nothing was written.`, exitStatus.failed);
  const numbers = (files.list(join(lessonSources, track)) ?? []).map((name) => Number.parseInt(name, 10) || 0);
  const number = String(Math.max(0, ...numbers) + 1).padStart(2, '0');
  return relative('.', join(lessonSources, track, `${number}-${id}`));
}
