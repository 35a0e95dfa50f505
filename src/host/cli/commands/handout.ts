/** `handout`: prints lessons as a single HTML file without dependencies, for the phones of an audience. */

import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { openLessons } from '../../../lessons/format/load/open-lessons.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { escaped } from '../../../sim/lib/schema/plain-text.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { isWebAddress } from '../../../ui/web/site/link.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { complain, exitStatus, withPlainOutput } from '../command.ts';
import { checkDemoCluster } from '../demo-flags.ts';
import { withGivenDemoFolder } from '../demo-folders.ts';
import { explanationOf } from '../export/explanation.ts';
import { commands, fileSection, html, htmlPage, inline } from '../export/html.ts';
import { wayBack } from '../export/way-back.ts';
import { lessonRootsOf } from '../lesson-roots.ts';
import { noSuchLesson } from '../no-such-lesson.ts';
import { withRootsAsIds } from '../root-ids.ts';

export const runHandout = withPlainOutput(async (parsed, context) => {
  const { environment, platform, stdout } = context;
  const language = decideLanguage(parsed.values.get('lang'), environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  if (parsed.operands.length === 0) return complain(context, 'say which lessons: handout LESSON….', exitStatus.usage);
  const site = parsed.values.get('link');
  if (site !== undefined && !isWebAddress(site))
    return complain(context, '--link takes an address such as https://example.org.', exitStatus.usage);
  const library = await openLessons(platform.files, lessonRootsOf(parsed, environment));
  const { complaint } = library;
  const lessons = library.lessons();
  const chosen: WrittenLesson[] = [];
  for (const id of withRootsAsIds(parsed, library).operands) {
    const lesson = lessons.find((each) => each.id === id);
    // The lesson may exist but fail to load: then the load error helps more.
    if (!lesson && complaint !== '') return complain(context, complaint, exitStatus.failed);
    if (!lesson) return complain(context, noSuchLesson(id, lessons), exitStatus.usage);
    chosen.push(lesson);
  }
  checkDemoCluster(parsed, chosen, context);
  const withFolder = withGivenDemoFolder(context, chosen);
  const handed = chosen.some(({ isFromPack }) => isFromPack)
    ? await (await import('../hand-out.ts')).handOut(chosen, parsed, language, withFolder)
    : undefined;
  stdout.write(handoutPage(handed?.lessons ?? chosen, language, site));
  return exitStatus.good;
});

export function handoutPage(lessons: readonly WrittenLesson[], language: Language, site?: string): string {
  return htmlPage(lessons, language, lessons.map((lesson) => lessonSection(lesson, language, site)).join('\n'));
}

function lessonSection(lesson: WrittenLesson, language: Language, site: string | undefined): string {
  const words = lesson.texts[language];
  const { learning } = textFor(language);
  const { command, files, remark } = wayBack(lesson, language, site);
  return [
    `<h1>${inline(words.title)}</h1>`,
    html(words.summary),
    commands([command]),
    html(remark),
    explanationOf(lesson, language, lesson.demo?.images),
    ...(files.length > 0 ? [`<h2>${escaped(learning.wayBack.files)}</h2>`, ...files.map(fileSection)] : []),
  ].join('\n');
}
