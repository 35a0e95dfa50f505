/** Commands of the first screen and the lists of lessons. */
import { openWindow } from '../decisions/views.ts';
import { withFilter } from '../find.ts';
import { homeChoices, type Place, todayOn } from '../lessons/home-choices.ts';
import { type Arrangement, arrange, isOpen, nextCertificate } from '../lessons/lesson-order.ts';
import { HARDENING, PLACEMENT, TODAY } from '../practice/ids.ts';
import type { Session } from '../session.ts';
import { selectedSkill } from '../skills/skill-map.ts';
import { shownAs } from '../words.ts';

export function homeCommands(session: Session) {
  const lessonsOf = (arrangement: Arrangement) => arrange(session.scene().allLessons, arrangement, session.text());
  const unfiltered = (arrangement: Arrangement) => ({
    arrangement,
    find: withFilter(session.state.find, 'lessons', ''),
  });
  /** Opens a list and selects its recommended or first unsolved lesson. */
  const show = (arrangement: Arrangement, whenEmpty = '') => {
    const lessons = lessonsOf(arrangement);
    if (lessons.length === 0 && whenEmpty !== '') return session.say(whenEmpty);
    const next = lessons.findIndex(({ isNext }) => isNext);
    const homeRow = Math.max(0, next >= 0 ? next : lessons.findIndex(isOpen));
    session.send({ type: 'screen.open', screen: 'list', to: { ...unfiltered(arrangement), homeRow } });
  };
  const beginIncident = (level?: number) => {
    const id = session.options.lessons.nextIncident?.(level);
    if (id !== undefined) session.begin(id);
  };
  const beginNextLesson = () => {
    const scene = session.scene();
    const next =
      scene.screen === 'skills' ? selectedSkill(scene)?.nextLesson : scene.allLessons.find(({ isNext }) => isNext);
    if (next) session.begin(next.id);
    else show('start');
  };
  const goTo: Readonly<Record<Place, () => void>> = {
    exam: () => session.exam.show(),
    hardening: () => session.begin(HARDENING),
    incidents: () => show('incidents'),
    paths: () => show('paths'),
    placement: () => session.begin(PLACEMENT),
    sandbox: () => session.begin(undefined),
    skills: () => session.give('skills'),
  };
  return {
    incident: () => beginIncident(),
    start: () => (todayOn(session.scene()) ? session.begin(TODAY) : beginNextLesson()),
    today: () => session.begin(TODAY),
    recommended: beginNextLesson,
    list: () => show('start'),
    /** Goes up to the list that leads to this one, with its row selected, and at last to the first screen. */
    listBack() {
      const left = session.state.arrangement;
      if (left === 'start') return session.send({ type: 'screen.open', screen: 'welcome' });
      const rowIn = (arrangement: Arrangement) =>
        homeChoices({
          ...session.scene(),
          state: { ...session.state, ...unfiltered(arrangement) },
          lessons: lessonsOf(arrangement),
        }).findIndex(
          (choice) => (choice.kind === 'path' ? choice.path : choice.kind === 'place' && choice.place) === left,
        );
      const above = rowIn('start') < 0 ? 'paths' : 'start';
      session.move({ ...unfiltered(above), homeRow: Math.max(0, rowIn(above)) });
    },
    choose() {
      const choice = homeChoices(session.scene())[session.state.homeRow];
      if (choice?.kind === 'path') show(choice.path);
      else if (choice?.kind === 'incident') beginIncident(choice.level);
      else if (choice?.kind === 'place') goTo[choice.place]();
      else if (choice?.kind === 'word') session.send(openWindow(session.state, 'glossary', choice.name));
      else if (choice) session.begin(choice.kind === 'lesson' ? choice.lesson.id : TODAY);
    },
    certificate() {
      const certificate = nextCertificate(session.state.arrangement);
      show(certificate, session.text().learning.noLessonsFor(certificate));
    },
    placement: goTo.placement,
    sandbox: goTo.sandbox,
    /** Esc is also pressed out of habit, so it asks first. */
    lessons(how: string) {
      if (how !== 'esc' || session.confirms('lessons', session.text().prompt.escAgain)) session.leave();
    },
    /** The word and Ctrl-Q quit at once, unless that ends a talk or an exam; a key that may be a slip asks first. */
    quit(how: string) {
      const { exam, present, quitAgain, quitUnsaved } = session.text();
      const question = session.options.lessons.saveProgress?.() === false ? quitUnsaved : quitAgain;
      const warning = session.options.talk
        ? present.quitAgain
        : session.scene().screen === 'exam'
          ? exam.quitAgain
          : undefined;
      const isSlip = ['q', 'ctrl+c', 'ctrl+d'].includes(how);
      if ((warning === undefined && !isSlip) || session.confirms('quit', warning ?? question(shownAs(how))))
        session.options.onQuit(0);
    },
  };
}
