/** Commands of the first screen and the lists of lessons. */
import { openWindow } from '../decisions/views.ts';
import { withFilter } from '../find.ts';
import { homeChoices } from '../lessons/home-choices.ts';
import { type Arrangement, arrange, isOpen, nextCertificate } from '../lessons/lesson-order.ts';
import { PLACEMENT } from '../practice/ids.ts';
import type { Session } from '../session.ts';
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
  return {
    incident: () => beginIncident(),
    start() {
      const next = session.scene().allLessons.find(({ isNext }) => isNext);
      if (next) session.begin(next.id);
      else show('start');
    },
    list: () => show('start'),
    /** Goes from a path to the suggestions, with that path selected, and from there to the first screen. */
    listBack() {
      const left = session.state.arrangement;
      if (left === 'start') return session.send({ type: 'screen.open', screen: 'welcome' });
      const to = unfiltered('start');
      const choices = homeChoices({
        ...session.scene(),
        state: { ...session.state, ...to },
        lessons: lessonsOf('start'),
      });
      const row = choices.findIndex((choice) => choice.kind === 'path' && choice.path === left);
      session.move({ ...to, homeRow: Math.max(0, row) });
    },
    choose() {
      const choice = homeChoices(session.scene())[session.state.homeRow];
      if (choice?.kind === 'path') show(choice.path);
      else if (choice?.kind === 'incident') beginIncident(choice.level);
      else if (choice?.kind === 'exam') session.exam.show();
      else if (choice?.kind === 'word') session.send(openWindow(session.state, 'glossary', choice.name));
      else session.begin(choice?.kind === 'lesson' ? choice.lesson.id : undefined);
    },
    certificate() {
      const certificate = nextCertificate(session.state.arrangement);
      show(certificate, session.text().learning.noLessonsFor(certificate));
    },
    placement: () => session.begin(PLACEMENT),
    sandbox: () => session.begin(undefined),
    lessons: () => session.leave(),
    /** The word and Ctrl-Q quit at once, unless that ends a talk or an exam; a key that may be a slip asks first. */
    quit(how: string) {
      const { exam, present, quitAgain } = session.text();
      const warning = session.options.talk
        ? present.quitAgain
        : session.scene().screen === 'exam'
          ? exam.quitAgain
          : undefined;
      const isSlip = ['q', 'ctrl+c', 'ctrl+d'].includes(how);
      if ((warning === undefined && !isSlip) || session.confirms('quit', warning ?? quitAgain(shownAs(how))))
        session.options.onQuit(0);
    },
  };
}
