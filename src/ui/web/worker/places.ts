/** Translates between the tutor's screens and the browser's addresses, for links, Back and reload. */
import { incidentId, planOfId, seedOfDay } from '../../../lessons/incidents/plan.ts';
import type { OpenedLessons } from '../../../lessons/open-lessons.ts';
import { withFilter } from '../../tutor/find.ts';
import { ARRANGEMENTS } from '../../tutor/lessons/lesson-order.ts';
import { PLACEMENT, practiceOf, skillOfPractice, TODAY } from '../../tutor/practice/ids.ts';
import type { Session } from '../../tutor/session.ts';
import { pageText } from '../../tutor/text/page.ts';
import type { Link } from '../link.ts';
import { send } from './scope.ts';

export interface Places {
  readonly lessonOf: OpenedLessons['lessonOf'];
  /** @returns the link that opens the sandbox as it is */
  sandboxLink(): Link;
}

/** @param first  the link with which the page started. A talk keeps it, without the secret, because the audience may see the address */
export function placeOf(session: Session, { lessonOf, sandboxLink }: Places, first: Link): Link {
  const { lesson, screen, state } = session.scene();
  const lang = state.language;
  if (session.options.talk) return { ...first, key: undefined, lang };
  if (screen === 'welcome') return { lang };
  if (screen === 'sandbox') return { ...sandboxLink(), lang };
  if (screen === 'skills') return { view: 'skills', lang };
  if (screen === 'list')
    return { view: 'lessons', path: state.arrangement === 'start' ? undefined : state.arrangement, lang };
  if (screen !== 'lesson') return { view: 'exam', lang };
  const series = lesson?.practice?.series;
  if (series === PLACEMENT) return { view: 'placement', lang };
  if (series) return { view: 'practice', practice: skillOfPractice(series), lang };
  if (lessonOf(lesson?.id ?? '')) return { lesson: lesson?.id, lang };
  const plan = planOfId(lesson?.id ?? '');
  return plan ? { incident: String(plan.seed), level: String(plan.level), area: plan.area, lang } : { lang };
}

/** @returns the id of the series of exercises that the link names */
export function seriesOf({ practice, view }: Link): string | undefined {
  if (view === 'practice') return practice === undefined ? TODAY : practiceOf(practice);
  return view === 'placement' ? PLACEMENT : undefined;
}

export function goTo(link: Link, session: Session, { lessonOf, sandboxLink }: Places) {
  const { lang, lesson, moment, path, present, saved, view } = link;
  const { screen, state } = session.scene();
  if (screen === 'exam') return session.say(pageText[state.language].inExam);
  const isMoment = (moment ?? saved) !== undefined;
  const isOtherMoment = isMoment && (moment !== sandboxLink().moment || saved !== sandboxLink().saved);
  const isOtherLesson = lesson !== undefined && (session.options.isOnlyLesson || !lessonOf(lesson));
  if (present !== undefined || view === 'notes' || isOtherMoment || isOtherLesson) {
    session.options.lessons.keep();
    return send({ type: 'reopen', link: { ...link, lang: lang ?? state.language } });
  }
  if (lang === 'en' || lang === 'es') session.set({ language: lang });
  if (lesson !== undefined) return session.begin(lesson);
  if (link.incident !== undefined) return beginIncident(link, session);
  session.leave();
  if (session.options.isOnlyLesson) return;
  if (isMoment || view === 'sandbox') session.begin(undefined);
  else if (view === 'exam') session.exam.show();
  else if (view === 'skills') session.give('skills');
  else if (seriesOf(link)) session.begin(seriesOf(link));
  else if (view !== 'lessons') session.send({ type: 'screen.open', screen: 'welcome' });
  else {
    const arrangement = ARRANGEMENTS.find((each) => each === path) ?? 'start';
    session.move({ arrangement, find: withFilter(session.state.find, 'lessons', '') });
  }
}

function beginIncident({ incident, level, area }: Link, session: Session): void {
  const isNew = incident === 'new';
  const seed = isNew ? 0 : incident === 'today' ? seedOfDay(Date.now()) : incident;
  const plan = planOfId(['incident', seed, level ?? 1, ...(area ? [area] : [])].join('-'));
  if (plan === undefined) session.say(pageText[session.state.language].badIncident);
  else session.begin(isNew ? session.options.lessons.nextIncident?.(level ? plan.level : undefined) : incidentId(plan));
}
