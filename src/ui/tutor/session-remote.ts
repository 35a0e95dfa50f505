/** The `Remote` of a session. */
import { type Remote, until } from './remote.ts';
import type { Session } from './session.ts';

export function remoteOf(session: Session): Remote {
  const untilLoaded = () => until(() => !session.scene().isLoading);
  const untilFree = () => until(() => session.shell?.terminal.isBusy !== true);
  return {
    language: () => session.state.language,
    run: () => session.run,
    cluster: () => session.cluster,
    shell: () => session.shell,
    isInSandbox: () => session.scene().screen === 'sandbox',
    keepSandbox() {
      session.keepSandbox();
      return session.lastCluster?.name;
    },
    isSandboxReplaced: () => session.lastCluster?.isReplaced() === true,
    typed: () => session.shell?.terminal.editor.history ?? [],
    async open(id) {
      await untilLoaded();
      if (session.state.lesson?.id !== id) session.begin(id);
      await untilLoaded();
    },
    turn: (direction) => session.give(direction === 'next' ? 'nextStep' : 'previousStep'),
    say: session.say,
    redraw: () => session.view.onChange(),
    replaceNote(key, note) {
      session.shell?.takeBack(key);
      if (note) session.shell?.tell({ ...note, key });
    },
    async type(line) {
      session.shell?.interrupt();
      await untilFree();
      session.view.echo?.(`$ ${line}\n`);
      session.shell?.submit(line);
      await untilFree();
    },
  };
}
