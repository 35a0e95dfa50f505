/** Opens lists of lessons on the first screen: a path, a certificate's lessons, the reviews. */
import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import { type Arrangement, isOpen, nextCertificate } from '../../tutor/lessons/lesson-order.ts';
import type { Session } from '../../tutor/session.ts';

/** Opens a list and selects its recommended or first unsolved lesson. */
export function openPath(session: Session, path: Arrangement): void {
  const { state } = session;
  state.arrangement = path;
  const next = session.lessons.findIndex(({ isNext }) => isNext);
  state.homeRow = Math.max(0, next >= 0 ? next : session.lessons.findIndex(isOpen));
}

/** Returns to the suggestions and selects the list that was open. */
export function leavePath(session: Session): void {
  const { state } = session;
  const left = state.arrangement;
  state.arrangement = 'start';
  const row = homeChoices(session).findIndex((choice) => choice.kind === 'path' && choice.path === left);
  state.homeRow = Math.max(0, row);
}

export function learningActions(session: Session) {
  const { state } = session;
  const show = (arrangement: Arrangement, whenEmpty: string) => {
    const before = state.arrangement;
    state.arrangement = arrangement;
    state.homeRow = 0;
    if (session.lessons.length > 0) return;
    state.arrangement = before;
    session.say(whenEmpty);
  };
  return {
    certificate() {
      const certificate = nextCertificate(state.arrangement);
      show(certificate, session.text().learning.noLessonsFor(certificate));
    },
    placement: () => session.place(),
    review() {
      const { nothingToReview } = session.text().learning;
      show(state.arrangement === 'review' ? 'start' : 'review', nothingToReview);
    },
  };
}
