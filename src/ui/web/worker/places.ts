/** Translates between the tutor's screens and the browser's addresses, for links, Back and reload. */

import { FIRST_STEPS } from '../../../lessons/format/lesson/course.ts';
import type { OpenedLessons } from '../../../lessons/format/load/open-lessons.ts';
import { incidentId, planOfId, seedOfDay } from '../../../lessons/incidents/plan.ts';
import type { TutorOptions } from '../../tutor/app/options.ts';
import type { AppChannel, ViewModel } from '../../tutor/app/views/view-model.ts';
import { listNamed } from '../../tutor/modes/course/arrangements.ts';
import { chapterOfEnd } from '../../tutor/modes/course/chapter-end.ts';
import { openSeriesOf } from '../../tutor/modes/home/model.ts';
import { showList, showRow } from '../../tutor/modes/home/show-list.ts';
import { PLACEMENT, practiceOf, skillOfPractice, TODAY } from '../../tutor/modes/practice/ids.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import type { Workspaces } from '../../tutor/modes/workspaces/workspaces.ts';
import { isMinutes, type Link, linkToList, websiteLink } from '../site/link.ts';
import { pageWords } from '../words/page-words.ts';
import { send } from './scope.ts';

export interface Places {
  readonly lessonOf: OpenedLessons['lessonOf'];
  /** @returns the link that opens the sandbox as it is */
  sandboxLink(): Link;
}

export interface Navigation extends Places {
  readonly workspaces: Workspaces;
  /** Leaving a talk that was chosen from the list changes them. */
  options(): TutorOptions;
  isInChosenTalk(): boolean;
  present(id: string, minutes: number | undefined): void;
}

/** @param first  the link with which the page started. A talk keeps it, without the secret, because the audience may see the address */
export function placeOf(
  model: ViewModel,
  { isInChosenTalk, lessonOf, options, sandboxLink }: Navigation,
  first: Link,
): Link {
  const { lesson, policy, screen, state } = model;
  const lang = state.language;
  const { talk } = options();
  if (talk && isInChosenTalk()) return { present: talk.lessons.join(), minutes: talk.minutes?.toString(), lang };
  if (talk) return { ...first, key: undefined, lang };
  if (screen === 'welcome') return { lang };
  if (screen === 'sandbox') return { ...sandboxLink(), lang };
  if (screen === 'skills') return { view: 'skills', lang };
  if (screen === 'list') return linkToList(state.arrangement, lang);
  const series = openSeriesOf(model);
  if (series === PLACEMENT) return { view: 'placement', lang };
  if (series && chapterOfEnd(series)) return { view: 'lessons', path: 'course', lang };
  if (series) return { view: 'practice', practice: skillOfPractice(series), lang };
  if (screen !== 'lesson' || policy.isAfterExam) return { view: 'exam', path: state.exam.plan.certificate, lang };
  if (policy.isVisit) return stepLinkOf(model, lessonOf) ?? { lang };
  if (lessonOf(lesson?.id ?? '')) return { lesson: lesson?.id, lang };
  const plan = planOfId(lesson?.id ?? '');
  if (!plan) return { lang };
  return {
    incident: String(plan.seed),
    level: String(plan.level),
    area: plan.area,
    catalogue: lesson?.catalogueMark,
    lang,
  };
}

/** @returns the link to the step on the screen; undefined where no script leads there, as in a project or an incident */
export function stepLinkOf({ lesson: open, screen, state }: ViewModel, lessonOf: Places['lessonOf']): Link | undefined {
  const lesson = open && !open.mode.policy.isAfterExam && !projectOf(open) ? lessonOf(open.id) : undefined;
  const step = lesson?.steps[open?.stepIndex ?? 0]?.id;
  if (!lesson || step === undefined) return undefined;
  return { ...(screen === 'talk' ? { present: lesson.id } : { lesson: lesson.id }), step, lang: state.language };
}

/** @returns the id of the series of exercises that the link names */
export function seriesOf({ practice, view }: Link): string | undefined {
  if (view === 'practice') return practice === undefined ? TODAY : practiceOf(practice);
  return view === 'placement' ? PLACEMENT : undefined;
}

export function goTo(link: Link, tutor: AppChannel, navigation: Navigation) {
  const { lessonOf, options, sandboxLink, workspaces } = navigation;
  const { lang, lesson, moment, path, present, saved, step, view } = link;
  const { policy, screen, state } = tutor.model();
  if (!policy.canNavigate) return tutor.say(pageWords[state.language].inExam);
  if (present !== undefined && lessonOf(present) && isFromTalkList(link, tutor))
    return navigation.present(present, link.minutes === undefined ? undefined : Number(link.minutes));
  const isMoment = (moment ?? saved) !== undefined;
  const isOtherMoment = isMoment && (moment !== sandboxLink().moment || saved !== sandboxLink().saved);
  const isOtherLesson = lesson !== undefined && (options().isOnlyLesson || !lessonOf(lesson) || step !== undefined);
  if (present !== undefined || view === 'notes' || isOtherMoment || isOtherLesson)
    return send({ type: 'reopen', link: { ...link, lang: lang ?? state.language } });
  if (lang === 'en' || lang === 'es') tutor.send({ type: 'language.chosen', language: lang });
  if (navigation.isInChosenTalk()) workspaces.leave();
  if (lesson !== undefined) return tutor.begin(lesson);
  if (link.incident !== undefined) return beginIncident(link, tutor, options());
  workspaces.leave();
  if (options().isOnlyLesson) return;
  if (view === 'sandbox' && path === websiteLink.path) workspaces.beginWithWebsite();
  else if (isMoment || view === 'sandbox') tutor.begin(undefined);
  else if (view === 'exam') tutor.give('exam', '', path);
  else if (view === 'skills') tutor.give('skills');
  else if (seriesOf(link)) tutor.begin(seriesOf(link));
  else if (view === 'lessons') openList(tutor, path, screen === 'lesson');
  else showList(tutor, 'start');
}

/** Leaving a lesson has selected its row, which stays in sight. Links up to 1.2.0 name the first chapter as a path. */
function openList(tutor: AppChannel, path: string | undefined, hasLeftLesson: boolean): void {
  if (path === 'first-steps' && showRow(tutor, ['course'], ({ lesson }) => lesson?.id === FIRST_STEPS.lessons[0]))
    return;
  const list = listNamed(path);
  const { screen, state } = tutor.model();
  if (!hasLeftLesson || screen !== 'list' || state.arrangement !== list) showList(tutor, list);
}

/** Any other link to a talk starts the page again, which checks its values and opens its room. */
function isFromTalkList({ key, lang, link, minutes = '1', speaker, step }: Link, tutor: AppChannel): boolean {
  const { screen, state } = tutor.model();
  const hasExtras = (key ?? link ?? speaker ?? step) !== undefined || (lang ?? state.language) !== state.language;
  return screen === 'list' && state.arrangement === 'present' && !hasExtras && isMinutes(minutes);
}

function beginIncident({ incident, level, area, catalogue }: Link, tutor: AppChannel, { lessons }: TutorOptions): void {
  const isNew = incident === 'new';
  const seed = isNew ? 0 : incident === 'today' ? seedOfDay(Date.now()) : incident;
  const plan = planOfId(['incident', seed, level ?? 1, ...(area ? [area] : [])].join('-'));
  if (plan === undefined) tutor.say(pageWords[tutor.state.language].badIncident);
  else if (isNew) tutor.begin(lessons.nextIncident(level ? plan.level : undefined));
  else tutor.begin(incidentId(plan), catalogue);
}
