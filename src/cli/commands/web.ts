/** `web`: serves the tutor as a web page, or writes the page's files for any static host. */
import { join } from 'node:path';
import { openLessons } from '../../lessons/open-lessons.ts';
import { explainSaveProblem } from '../../platform/save-problem.ts';
import { servePage, usualPort } from '../../serve/page/page-server.ts';
import { createSite, type Site } from '../../serve/page/site.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import { ownRoots } from '../lesson-roots.ts';
import { listeningFrom } from '../listening.ts';
import { noSuchLesson } from '../no-such-lesson.ts';
import { waitForEnd } from '../wait-for-end.ts';

export const runWeb: CommandRun = async (parsed, context) => {
  const { values, lists } = parsed;
  const { files } = context.platform;
  const [lesson, out] = [values.get('lesson'), values.get('out')];
  const listening = listeningFrom(parsed);
  if (typeof listening === 'string') return complain(context, listening, exitStatus.usage);
  if (out !== undefined && (values.has('host') || values.has('port')))
    return complain(context, '--out writes files and serves nothing: leave out --host and --port.', exitStatus.usage);
  if (out === '') return complain(context, '--out takes the name of a folder.', exitStatus.usage);
  const folders = [...ownRoots(context.environment), ...(lists.get('lessons') ?? [])];
  const { heads, lessons, complaint } = await openLessons(files, folders);
  if (complaint !== '') return complain(context, complaint, exitStatus.failed);
  if (lesson !== undefined && !heads.some(({ id }) => id === lesson))
    return complain(context, noSuchLesson(lesson, lessons()), exitStatus.usage);
  const site = createSite(files, {
    lesson,
    language: values.get('lang'),
    lessons: folders.length > 0 ? lessons() : undefined,
  });
  if (out !== undefined) return writeSite(site, out, context);

  const { ended } = waitForEnd(false);
  const served = await servePage(site, listening);
  if (typeof served === 'string') return complain(context, served, exitStatus.failed);
  const isMoved = listening.port === undefined && !served.address.endsWith(`:${usualPort}/`);
  const lines = [
    `The tutor is at ${served.address}`,
    served.isPublic
      ? 'Everybody on this network can open it. Each cluster runs in its own browser, and nothing is sent back.'
      : 'Only this machine can open it; --host 0.0.0.0 opens it to your network.',
    ...(isMoved ? [`Port ${usualPort} is in use. Browsers keep progress by port, so this one has its own.`] : []),
    'Ctrl-C ends it.',
  ];
  context.stdout.write(`${lines.join('\n')}\n`);
  await ended;
  served.close();
  return exitStatus.good;
};

function writeSite(site: Site, folder: string, context: CommandContext): number {
  const index = join(folder, 'index.html');
  if (context.platform.files.read(index)?.includes('<title>k8s-descompuesto</title>') === false)
    return complain(context, `${index} is another page and stays as it is: name an empty folder.`, exitStatus.failed);
  for (const [path, text] of site) {
    const problem = context.platform.files.save(join(folder, path), text);
    if (problem) return complain(context, explainSaveProblem(problem), exitStatus.failed);
  }
  context.stdout.write(
    `Wrote ${site.size} files to ${folder}. Any static web server can serve that folder; a browser cannot open it as a file.\n`,
  );
  return exitStatus.good;
}
