/** The `Remote` of the full-screen tutor. */
import { turnPage } from '../ui/actions/lesson.ts';
import { type Remote, until } from './remote.ts';
import type { Session } from './session.ts';

/** @param draw  draws a frame */
export function remoteOf(session: Session, draw: () => void): Remote {
  const { state } = session;
  const untilPrepared = () => until(() => !session.isPreparing);
  const untilFree = () => until(() => !state.terminal.isBusy);
  return {
    language: () => state.language,
    run: () => session.run,
    cluster: () => session.cluster,
    isInSandbox: () => session.run === undefined && [state.screen, ...state.cameFrom].includes('lesson'),
    typed: () => state.terminal.editor.history,
    async open(id) {
      await untilPrepared();
      if (session.run?.view(state.language).id !== id) session.begin(id);
      await untilPrepared();
      draw();
    },
    turn(direction) {
      turnPage(session, direction);
      draw();
    },
    async type(line) {
      if (state.terminal.isBusy) session.shell?.interrupt();
      await untilFree();
      session.shell?.suggest(line);
      session.shell?.press('enter', '');
      await untilFree();
    },
  };
}
