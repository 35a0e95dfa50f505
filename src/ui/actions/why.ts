/** Actions of the `why` screen, which explains a problem, and the jump to the moment it began. */
import type { Session } from '../../tutor/session.ts';

export function whyActions(session: Session, openTimeline: () => void) {
  const { state } = session;
  /** In a lesson, the first press only warns that the answer gives the solution away. */
  let wasWarned = false;
  return {
    why(key: string) {
      const { cluster, run } = session;
      const text = session.text();
      const isOpen = run !== undefined && !run.view(state.language).isFinished;
      if (isOpen && !wasWarned) {
        wasWarned = true;
        return session.say(text.time.why.answerAhead(key));
      }
      wasWarned = false;
      const hasMark = state.screen === 'map' || state.screen === 'xray';
      const marked = hasMark && state.partId !== '' ? [state.partId, state.partId.split('/')[0] ?? ''] : [];
      const found = marked.map((name) => ({ name, lines: cluster.why(name, text.why) }));
      const best = found.find(({ lines }) => lines.some(({ isRoot }) => isRoot)) ?? {
        name: '',
        lines: cluster.why(undefined, text.why),
      };
      if (isOpen) run.nameCause(best.lines.find(({ isRoot }) => isRoot)?.text ?? '');
      state.why = { ...best, row: 0 };
      session.go('why');
    },
    whyMove(key: string) {
      const last = state.why.lines.length - 1;
      state.why.row = Math.max(0, Math.min(last, state.why.row + (key === 'up' || key === 'k' ? -1 : 1)));
    },
    toRoot() {
      const { lines, row } = state.why;
      // A symptom has no time of its own: use the first cause below it that has one.
      const atUs = lines.slice(row).find((line) => line.atUs !== undefined)?.atUs;
      if (atUs === undefined) return;
      if (atUs < session.cluster.clock().earliestUs) return session.say(session.text().time.why.beforeYou);
      session.back();
      if (state.screen !== 'timeline') openTimeline();
      session.cluster.history.look(atUs);
    },
  };
}
