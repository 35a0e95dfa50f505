/** `web`: serves the tutor as a web page, or writes the page's files for any static host. */

import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { openLessons, runOnlyText } from '../../../lessons/format/load/open-lessons.ts';
import { openCatalogue } from '../../../lessons/incidents/catalogue.ts';
import { explainSaveProblem } from '../../../platform/save-problem.ts';
import { counted } from '../../../sim/lib/language.ts';
import { isWebAddress } from '../../../ui/web/site/link.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { saveFile } from '../../nodejs/save-file.ts';
import { activeCache } from '../../nodejs/snapshots/snapshot-places.ts';
import { takeFirstPictures } from '../../serve/page/first-pictures.ts';
import { replaceFiles, type WrittenFolder, writeFolder } from '../../serve/page/folder/write-folder.ts';
import { servePage, usualPort } from '../../serve/page/page-server.ts';
import { drawLessonPreviews, readFonts } from '../../serve/page/preview/lesson-previews.ts';
import { createSite, type Site } from '../../serve/page/site.ts';
import { createSiteSnapshots, type SiteSnapshots, snapshotPath } from '../../serve/page/site-snapshots.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import { checkDemoCluster } from '../demo-flags.ts';
import { withGivenDemoFolder } from '../demo-folders.ts';
import { explanationOf } from '../export/explanation.ts';
import type { Parsed } from '../flags.ts';
import { lessonRootsOf } from '../lesson-roots.ts';
import { listeningFrom } from '../listening.ts';
import { noSuchLesson } from '../no-such-lesson.ts';
import { waitForEnd } from '../wait-for-end.ts';

/** Each takes up to 300 MB. */
const MAX_THREADS = 16;

export const runWeb: CommandRun = async (parsed, context) => {
  const { values, lists } = parsed;
  const { files } = context.platform;
  const out = values.get('out');
  const listening = listeningFrom(parsed);
  if (typeof listening === 'string') return complain(context, listening, exitStatus.usage);
  if (out !== undefined && (values.has('host') || values.has('port')))
    return complain(context, '--out writes files and serves nothing: leave out --host and --port.', exitStatus.usage);
  if (out === '') return complain(context, '--out takes the name of a folder.', exitStatus.usage);
  const link = values.get('link');
  if (link !== undefined && (!isWebAddress(link) || /[?#]/.test(link)))
    return complain(
      context,
      '--link takes the address of the site, such as https://example.org/tutor/.',
      exitStatus.usage,
    );
  const folders = lessonRootsOf(parsed, context.environment);
  const { heads, lessons, runOnly, complaint } = await openLessons(files, folders);
  if (complaint !== '') return complain(context, complaint, exitStatus.failed);
  const asked = runOnly.find(({ id }) => id === values.get('lesson'));
  if (asked) return complain(context, runOnlyText(asked), exitStatus.usage);
  for (const each of runOnly) complain(context, `not on the page: ${runOnlyText(each)}`, exitStatus.good);
  const named = new Set(lists.get('lessons')?.map((path) => resolve(path)));
  const demos = lessons().filter(({ demo }) => demo && named.has(resolve(demo.file)));
  const lesson = values.get('lesson') ?? (demos.length === 1 && named.size === 1 ? demos[0]?.id : undefined);
  if (lesson !== undefined && !heads.some(({ id }) => id === lesson))
    return complain(context, noSuchLesson(lesson, lessons()), exitStatus.usage);
  checkDemoCluster(
    parsed,
    lessons().filter(({ id, isFromPack }) => isFromPack || id === lesson),
    context,
  );
  // The course takes minutes to prepare, and a speaker's site needs none of it.
  const isOnlyDemos =
    out !== undefined &&
    demos.length > 0 &&
    demos.length === named.size &&
    (lesson === undefined || demos.some(({ id }) => id === lesson));
  const published = await withPackedDemos(
    isOnlyDemos ? demos : lessons(),
    parsed,
    withGivenDemoFolder(context, lessons()),
  );
  const site = await createSite(files, {
    address: link?.replace(/\/?(index\.html)?$/, '/'),
    lesson,
    language: values.get('lang'),
    explanationOf,
    // Opening these clusters takes seconds, for which a server should not make its user wait.
    ...(out !== undefined && { firstPictures: await takeFirstPictures(published, files) }),
    ...(folders.length > 0 && { lessons: published, catalogue: openCatalogue(files, folders) }),
  });
  if (out !== undefined) return writeSite(site, published, out, link !== undefined, context);

  const { ended } = waitForEnd(false);
  // One core stays free for the browser.
  const snapshots = createSiteSnapshots(published, Math.max(1, threadCount() - 1));
  const served = await servePage(site, listening, snapshots);
  if (typeof served === 'string') return complain(context, served, exitStatus.failed);
  for (const first of published.filter(({ id }) => id === lesson)) void snapshots.get(snapshotPath(first));
  const isMoved = listening.port === undefined && !served.address.endsWith(`:${usualPort}/`);
  const lines = [
    `The tutor is at ${served.address}`,
    ...(served.otherAddresses.length > 0 ? ['If that does not open, try:'] : []),
    ...served.otherAddresses.map((address) => `  ${address}`),
    served.isPublic
      ? 'Everybody on this network can open it. Each cluster runs in its own browser, and nothing is sent back.'
      : 'Only this computer can open it; --host 0.0.0.0 opens it to your network.',
    ...(isMoved ? [`Port ${usualPort} is in use. Browsers keep progress by port, so this one has its own.`] : []),
    'Ctrl-C ends it.',
  ];
  context.stdout.write(`${lines.join('\n')}\n`);
  await ended;
  served.close();
  return exitStatus.good;
};

async function withPackedDemos(
  lessons: readonly WrittenLesson[],
  parsed: Parsed,
  context: CommandContext,
): Promise<readonly WrittenLesson[]> {
  if (!lessons.some(({ isFromPack }) => isFromPack)) return lessons;
  const language = decideLanguage(parsed.values.get('lang'), context.environment) ?? 'en';
  return (await import('../hand-out.ts')).handOutSite(lessons, parsed, language, context);
}

const threadCount = () => Math.min(MAX_THREADS, availableParallelism());

/** @param hasAddress  only then can a chat show a preview image */
async function writeSite(
  site: Site,
  lessons: readonly WrittenLesson[],
  folder: string,
  hasAddress: boolean,
  context: CommandContext,
): Promise<number> {
  const isPrepared = activeCache() !== undefined;
  const written = writeFolder(site, isPrepared ? lessons.map(snapshotPath) : [], folder);
  if (typeof written === 'string') return complain(context, written, exitStatus.failed);
  context.stdout.write(`${reportOf(written, folder).join('\n')}\n`);
  for (const [path, reason] of written.failed)
    complain(
      context,
      `${join(folder, path)} is from an earlier run and cannot be removed: ${reason}. Delete it before you publish the folder.`,
      exitStatus.failed,
    );
  if (written.failed.size > 0) return exitStatus.failed;
  if (!isPrepared) {
    context.stdout.write('The cache is off, so no lesson was prepared: most will take some seconds to open.\n');
    return exitStatus.good;
  }
  const snapshots = createSiteSnapshots(lessons, threadCount());
  try {
    const problem =
      (await writeSnapshots(lessons, snapshots, folder, context)) ??
      (hasAddress ? await writePreviews(lessons, snapshots, folder, context) : undefined);
    return problem === undefined ? exitStatus.good : complain(context, problem, exitStatus.failed);
  } finally {
    snapshots.close();
  }
}

function reportOf({ count, removed, replaced }: WrittenFolder, folder: string): string[] {
  const pages = removed.filter((path) => path.endsWith('.html')).sort();
  const files = counted(removed.length, 'file');
  return [
    `Wrote ${count} files to ${folder}. Any static web server can serve that folder; a browser cannot open it as a file.`,
    ...(removed.length === 0
      ? []
      : [
          `Removed ${files} of earlier runs; delete them on your web server too.${pages.length > 0 ? ' These pages are gone:' : ''}`,
        ]),
    ...pages.map((path) => `  ${path}`),
    ...replaced.map(
      (path) => `${join(folder, path)} stays, because it is no longer the file that an earlier run wrote.`,
    ),
  ];
}

/** After the pages, because the site already works without them. @returns a sentence if one cannot be saved */
async function writeSnapshots(
  lessons: readonly WrittenLesson[],
  snapshots: SiteSnapshots,
  folder: string,
  context: CommandContext,
): Promise<string | undefined> {
  const { stdout } = context;
  stdout.write(
    `Preparing ${lessons.length === 1 ? 'the lesson so that it opens' : `${lessons.length} lessons so that they open`} at once. The site works without that: Ctrl-C skips the rest.\n`,
  );
  const jobs = lessons.map((lesson) => ({
    id: lesson.id,
    path: snapshotPath(lesson),
    snapshot: snapshots.get(snapshotPath(lesson)),
  }));
  const failed: string[] = [];
  for (const [index, { id, path, snapshot }] of jobs.entries()) {
    const content = await snapshot;
    if (content === undefined) failed.push(id);
    const problem = content && saveFile(join(folder, path), content, { makesFolders: true });
    if (problem) return explainSaveProblem(problem);
    reportProgress(index + 1, jobs.length, context);
  }
  if (failed.length > 0) stdout.write(`Not prepared: ${failed.join(', ')}. verify says what is wrong with a lesson.\n`);
  return undefined;
}

/** A lesson without a highlight keeps the picture of the first page. @returns a sentence if an image cannot be saved */
async function writePreviews(
  lessons: readonly WrittenLesson[],
  snapshots: SiteSnapshots,
  folder: string,
  context: CommandContext,
): Promise<string | undefined> {
  context.stdout.write(`Playing ${counted(lessons.length, 'lesson')} for the pictures of the link previews.\n`);
  const fonts = readFonts(context.platform.files);
  const jobs = lessons.map((lesson) => ({ lesson, finding: snapshots.highlightOf(lesson) }));
  const images: (readonly [string, Uint8Array])[] = [];
  for (const [index, { finding, lesson }] of jobs.entries()) {
    const highlight = await finding;
    if (highlight) images.push(...drawLessonPreviews(lesson, (language) => highlight[language].scene, fonts));
    reportProgress(index + 1, jobs.length, context);
  }
  return replaceFiles(new Map(images), folder);
}

function reportProgress(done: number, count: number, { stdout }: CommandContext): void {
  const end = stdout.isTTY && done < count ? '\r' : '\n';
  if (stdout.isTTY || done % 20 === 0 || done === count) stdout.write(`${done} of ${count}${end}`);
}
