/** The lists of lessons: the overview, one path, and the results of a search. */

import { CERTIFICATES } from '../../../../lessons/exam/certificates.ts';
import { LEVELS } from '../../../../lessons/incidents/plan.ts';
import { standingSigns, wordFor } from '../../../ink/parts/lesson-list.ts';
import { describeChoice } from '../../../tutor/lessons/describe-choice.ts';
import {
  findTerms,
  type HomeLists,
  homeChoices,
  type PathChoice,
  type Place,
  progressIn,
  type TodayChoice,
  todayOn,
} from '../../../tutor/lessons/home-choices.ts';
import { isOpen } from '../../../tutor/lessons/lesson-order.ts';
import { groupsOf, type LessonGroup, stationsOf } from '../../../tutor/lessons/stations.ts';
import { capitalized } from '../../../tutor/text/capitalized.ts';
import { type Language, textFor } from '../../../tutor/text/language.ts';
import { pageText } from '../../../tutor/text/page.ts';
import type { LessonSummary } from '../../../tutor/view.ts';
import type { Button, Card, PageAction } from '../controls.ts';
import type { Block, Sheet } from '../frame.ts';
import type { Fold, LessonCard, PathCard } from '../page-blocks.ts';
import { inlineOf, textOf } from '../rich.ts';
import { thumbnailOf } from '../thumbnail.ts';

/** So many stations fit on a phone: across a card, and beside the name of a group. */
const stationsInCard = 24;
const stationsInFold = 14;

export function listOf(lists: HomeLists): Sheet {
  const { allLessons, lessons, state } = lists;
  const { arrangement, find, language } = state;
  const text = textFor(language);
  const query = find.filters.lessons ?? '';
  const isStart = arrangement === 'start';
  const isNew = isStart && progressIn(allLessons).done === 0;
  const progress = isNew
    ? text.learning.invitation
    : countOf(lessons.length === 0 || isStart ? allLessons : lessons, language);
  const back: Button = {
    label: `‹ ${pageText[language].lessons}`,
    action: { kind: 'open', link: { view: 'lessons', lang: language } },
  };
  return {
    id: `list ${arrangement}`,
    title: text.learning.arrangements[arrangement],
    remark: query !== '' ? text.find.found(lessons.length) : arrangement === 'incidents' ? '' : progress,
    field: { label: text.learning.search, value: query, wantsFocus: find.asking?.kind === 'filter' },
    buttons: isStart ? [] : [back],
    blocks: query !== '' ? found(lists, query) : blocksOf(lists),
  };
}

const icons: Readonly<Record<Place, string>> = {
  exam: 'timeline',
  hardening: 'hardening',
  incidents: 'faults',
  paths: 'paths',
  placement: 'goal',
  sandbox: 'sandbox',
  skills: 'skills',
};

function blocksOf(lists: HomeLists): Block[] {
  const { arrangement, language: lang } = lists.state;
  if (arrangement === 'start') return overview(lists);
  if (arrangement === 'paths') return allPaths(lists);
  if (arrangement !== 'incidents') return onePath(lists);
  const { incident } = textFor(lang);
  const cards = LEVELS.map(
    (level): Card => ({
      label: incident.level(level),
      about: incident.about(level),
      action: { kind: 'open', link: { incident: 'new', level: String(level), lang } },
    }),
  );
  return [{ kind: 'cards', cards }];
}

/** One thing to do, and below it the ways to everything else. */
function overview(lists: HomeLists): Block[] {
  const { allLessons, lessons } = lists;
  const lang = lists.state.language;
  const text = textFor(lang);
  const today = todayOn(lists);
  const cards = homeChoices(lists).flatMap((choice) => {
    const [label, facts] = describeChoice(choice, text);
    const card = (icon: string, action: PageAction, name = label) => ({
      label: name,
      about: capitalized(facts),
      icon,
      action,
    });
    if (choice.kind === 'place') return card(icons[choice.place], actionFor(choice.place, lang));
    if (choice.kind === 'path' && choice.path !== 'tracks') return card('lessons', pathCard(choice, lang).action);
    if (choice.kind !== 'lesson' || !today) return [];
    return card('next', shortCard(choice.lesson, lang).action, capitalized(text.prompt.nextLesson(label)));
  });
  const folds = groupsOf(allLessons, text).map(
    (group): Fold => ({
      ...foldOf(group, lang),
      ...(group.lessons[0] && { thumbnail: thumbnailOf(group.lessons[0]) }),
      lessons: group.lessons.map((lesson) => shortCard(lesson, lang)),
    }),
  );
  const all = { title: text.learning.arrangements.tracks, remark: countOf(allLessons, lang), folds };
  return [
    ...(today ? [practiceToday(today, lists)] : continueWith(lessons[0], allLessons, lang)),
    { kind: 'places', cards, all },
  ];
}

function actionFor(place: Place, lang: Language): PageAction {
  if (place === 'hardening') return { kind: 'open', link: { view: 'practice', practice: place, lang } };
  const isList = place === 'paths' || place === 'incidents';
  return { kind: 'open', link: isList ? { view: 'lessons', path: place, lang } : { view: place, lang } };
}

/** It has the picture of the lesson that explains its first exercise. */
function practiceToday(today: TodayChoice, { allLessons, overview, state }: HomeLists): Block {
  const text = textFor(state.language);
  const [label, remark, about] = describeChoice(today, text);
  const first = allLessons.find(({ id }) => id === overview().today[0]?.lesson);
  const card: Card = {
    label,
    remark,
    about,
    action: { kind: 'open', link: { view: 'practice', lang: state.language } },
  };
  return {
    kind: 'continue',
    reason: text.learning.forYou,
    lesson: { ...card, ...(first && { thumbnail: thumbnailOf(first) }), state: 'new', sign: '' },
    button: text.learning.begin,
  };
}

function allPaths(lists: HomeLists): Block[] {
  const lang = lists.state.language;
  const paths = homeChoices(lists).filter((choice) => choice.kind === 'path');
  const isForExam = ({ path }: PathChoice) => CERTIFICATES.some((name) => name === path);
  const cards = (its: readonly PathChoice[]) => its.map((path) => pathCard(path, lang));
  const forExams = cards(paths.filter(isForExam));
  return [
    { kind: 'paths', paths: cards(paths.filter((path) => !isForExam(path))) },
    ...(forExams.length > 0
      ? [{ kind: 'paths', title: textFor(lang).learning.forExams, paths: forExams } as const]
      : []),
  ];
}

/** A long path shows only the group that the learner has reached. */
function onePath({ lessons, state: { arrangement, language } }: HomeLists): Block[] {
  const text = textFor(language);
  const groups = groupsOf(lessons, text);
  const next = lessons.find(isOpen);
  const reached = next ?? lessons[0];
  const about = text.learning.about[arrangement];
  const folds = groups.map((group) => ({
    ...foldOf(group, language),
    isOpen: lessons.length <= stationsInCard || group.lessons.some((lesson) => lesson === reached),
  }));
  return [
    ...(about === '' ? [] : [{ kind: 'text', text: [about] } as const]),
    ...continueWith(next, lessons, language),
    folds.length === 1
      ? { kind: 'lessons', lessons: folds.flatMap((fold) => fold.lessons), isLine: true }
      : { kind: 'folds', folds, columns: 1 },
  ];
}

function found({ lessons, state: { language } }: HomeLists, query: string): Block[] {
  const text = textFor(language);
  const terms = findTerms(text, query).map(
    ({ about, name }): Card => ({
      label: name,
      about: textOf(inlineOf(about)),
      action: { kind: 'command', command: 'word', argument: name },
    }),
  );
  return [
    lessons.length === 0
      ? { kind: 'text', text: [text.find.none] }
      : { kind: 'lessons', lessons: lessons.map((lesson) => lessonCard(lesson, language)), isLine: false },
    ...(terms.length > 0 ? [{ kind: 'cards', title: text.glossary.title, cards: terms } as const] : []),
  ];
}

function continueWith(next: LessonSummary | undefined, among: readonly LessonSummary[], lang: Language): Block[] {
  if (!next) return [];
  const { home, learning } = textFor(lang);
  const isNew = among.every(({ standing }) => standing === 'new');
  const reason = isNew ? home.startHere : home.continueHere;
  const lesson = lessonCard({ ...next, isNext: false }, lang);
  return [{ kind: 'continue', reason, lesson, button: isNew ? learning.begin : learning.goOn }];
}

function pathCard({ lessons, path }: PathChoice, lang: Language): PathCard {
  const text = textFor(lang);
  const { about, arrangements, briefly } = text.learning;
  return {
    label: arrangements[path],
    about: briefly[path] ?? about[path],
    remark: countOf(lessons, lang),
    stations: stationsOf(lessons, stationsInCard, text),
    action: { kind: 'open', link: { view: 'lessons', path, lang } },
  };
}

function foldOf({ lessons, title }: LessonGroup, lang: Language): Fold {
  return {
    title,
    remark: countOf(lessons, lang),
    stations: stationsOf(lessons, stationsInFold, textFor(lang)),
    isOpen: false,
    lessons: lessons.map((lesson) => lessonCard(lesson, lang)),
  };
}

function countOf(lessons: readonly LessonSummary[], lang: Language): string {
  const { home, learning } = textFor(lang);
  const { done } = progressIn(lessons);
  return done === 0 ? learning.count(lessons.length) : home.done(done, lessons.length);
}

function lessonCard(lesson: LessonSummary, lang: Language): LessonCard {
  return { ...shortCard(lesson, lang), about: textOf(inlineOf(lesson.summary)), thumbnail: thumbnailOf(lesson) };
}

export function shortCard(lesson: LessonSummary, lang: Language): LessonCard {
  const text = textFor(lang);
  const { id, isNext, level, minutes, standing, subject, title } = lesson;
  const progress = standing === 'new' ? '' : text.learning.standing[standing];
  const size = [text.home.level(level), text.home.minutes(minutes)].map((fact) => fact.replace(' ', '\u00a0'));
  const facts = [capitalized(wordFor(lesson, text) || progress), subject, ...size];
  const action: PageAction = { kind: 'open', link: { lesson: id, lang } };
  return {
    label: title,
    remark: facts.filter(Boolean).join(' · '),
    state: standing === 'new' || standing === 'started' ? standing : 'done',
    sign: isOpen(lesson) ? '' : standingSigns[standing][0],
    isPrimary: isNext,
    action,
  };
}
