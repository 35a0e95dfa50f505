/** The static pages of the tutor in both languages: the first page, the list, and the first step of each lesson. */

import { headOf, type WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { shortVersionOf } from '../../../lessons/format/lesson/short-version.ts';
import { type Bilingual, LANGUAGES, type Language } from '../../../sim/lib/language.ts';
import { createState } from '../../../ui/tutor/app/statechart/state.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { firstStepHeader } from '../../../ui/tutor/app/views/header.ts';
import { listLessons } from '../../../ui/tutor/modes/course/summaries.ts';
import { previewOfLesson } from '../../../ui/tutor/modes/lesson/view/lesson-preview.ts';
import { soloVersionOf } from '../../../ui/tutor/modes/lesson/view/own-demo.ts';
import type { WebsiteView, WebsiteViews } from '../../../ui/tutor/modes/website/website.ts';
import { emptyProgress } from '../../../ui/tutor/saving/progress/progress-file.ts';
import type { Frame } from '../../../ui/web/frame/frame.ts';
import type { ChapterPictures } from '../../../ui/web/frame/page-blocks.ts';
import { inlineOf, richOf, textOf } from '../../../ui/web/frame/rich.ts';
import { closeUpFigure } from '../../../ui/web/screens/figure.ts';
import { homeOf } from '../../../ui/web/screens/home.ts';
import { listOf } from '../../../ui/web/screens/pages/list.ts';
import { previewFrame } from '../../../ui/web/screens/preview.ts';
import { addressOf, type Link } from '../../../ui/web/site/link.ts';
import { pageWords } from '../../../ui/web/words/page-words.ts';
import type { DocumentOptions, Page } from './document.ts';
import type { FirstPicture, FirstPictures } from './first-pictures.ts';
import { previewPath } from './preview/lesson-previews.ts';

export interface TutorPageOptions extends DocumentOptions {
  /** Makes the HTML that a lesson's page has for visitors without JavaScript. */
  readonly explanationOf?: (lesson: WrittenLesson, language: Language) => string;
  readonly firstPictures?: FirstPictures;
}

/** @returns the pages; the last one is the site's root */
export function tutorPages(
  lessons: readonly WrittenLesson[],
  website: WebsiteViews,
  chapters: Bilingual<ChapterPictures>,
  options: TutorPageOptions,
): Page[] {
  const { language, lesson } = options;
  const pages = LANGUAGES.flatMap((each) => pagesIn(each, lessons, website[each], chapters[each], options));
  const atRoot = pages.filter(({ path }) => path === addressOf({ lesson, lang: language }));
  return [...pages, ...atRoot.map((page) => ({ ...page, path: 'index.html' }))];
}

function pagesIn(
  language: Language,
  lessons: readonly WrittenLesson[],
  website: WebsiteView,
  chapters: ChapterPictures,
  { explanationOf, firstPictures }: TutorPageOptions,
): Page[] {
  const [text, words] = [textFor(language), pageWords[language]];
  const allLessons = listLessons(lessons.map(headOf), emptyProgress, language);
  const page = (
    link: Link,
    [title, subject, description]: readonly [string, string, string],
    screen: () => Partial<Frame>,
  ): Page => {
    const place = { ...link, lang: language };
    const path = addressOf(place);
    return {
      path,
      title,
      subject,
      description,
      preview: previewPath(place),
      canonical: path,
      frame: () => ({ language, place, ...screen() }),
    };
  };
  const newLearner = { allLessons, overview: () => ({ today: [] }) };
  const list = () =>
    listOf(
      { ...newLearner, state: { ...createState(language), arrangement: 'course' }, found: () => [] },
      () => chapters,
    );
  /** @param version  the whole lesson, or its short version */
  const lessonPage = (version: WrittenLesson, whole: WrittenLesson): Page => {
    const { subject, summary, title } = version.texts[language];
    const picture = version.steps[0] === whole.steps[0] ? firstPictures?.get(whole.id)?.[language] : undefined;
    const description = textOf(inlineOf(summary)) || words.description;
    return {
      ...page({ lesson: version.id }, [title, subject, description], () => firstStep(version, language, picture)),
      canonical: addressOf({ lesson: whole.id, lang: language }),
      explanation: explanationOf && (() => explanationOf(version, language)),
    };
  };
  return [
    page({}, [words.sentence, words.motto, words.description], () => ({ home: homeOf(website, newLearner, language) })),
    page({ view: 'lessons' }, [words.lessons, text.tagline, words.description], () => ({ page: list() })),
    ...lessons.flatMap((whole) => [whole, shortVersionOf(whole) ?? []].flat().map((each) => lessonPage(each, whole))),
  ];
}

/** Without a picture, the summary stands in its place. */
function firstStep(lesson: WrittenLesson, language: Language, picture: FirstPicture | undefined): Partial<Frame> {
  const text = textFor(language);
  const { subject, summary, title } = lesson.texts[language];
  const frame = previewFrame(previewOfLesson(lesson, emptyProgress), language);
  return {
    ...frame,
    header: firstStepHeader(title, subject, soloVersionOf(lesson).steps.length, text),
    figure: picture ? closeUpFigure(picture.scene, picture.controls) : [{ kind: 'text', text: richOf(summary) }],
    work: frame.work && { ...frame.work, ...(picture && { isPictureFirst: true }) },
    output: [{ text: text.lesson.preparing, isTable: false }],
  };
}
