/** The `Remote` of a tutor. */

import { type Remote, until } from '../../modes/workspaces/remote.ts';
import type { Tutor } from '../tutor.ts';

export function remoteOf(tutor: Tutor): Remote {
  const untilLoaded = () => until(() => !tutor.model().isLoading);
  const untilFree = () => until(() => tutor.shell?.terminal.isBusy !== true);
  return {
    language: () => tutor.state.language,
    run: () => tutor.run,
    cluster: () => tutor.cluster,
    shell: () => tutor.shell,
    isInTalk: () => tutor.options.talk !== undefined,
    isInSandbox: () => tutor.model().screen === 'sandbox',
    examTask() {
      const task = tutor.model().exam?.openTask?.task;
      return task && `${task.id} ${task.world.seed}`;
    },
    sandbox: tutor.sandbox,
    adviseOn: (document) => tutor.coach?.adviseOn(document) ?? document,
    typed: () => tutor.shell?.terminal.editor.history ?? [],
    async open(id) {
      await untilLoaded();
      if (tutor.state.lesson?.id !== id) tutor.begin(id);
      await untilLoaded();
    },
    turn: (direction) => tutor.give(direction === 'next' ? 'nextStep' : 'previousStep'),
    markAsRun: (line) => tutor.send({ type: 'command.entered', line }),
    say: (sentence) => tutor.say(sentence),
    redraw: () => tutor.view.onChange(),
    replaceNote(key, note) {
      tutor.shell?.takeBack(key);
      if (note) tutor.shell?.tell({ ...note, key });
    },
    async type(line) {
      tutor.shell?.interrupt();
      await untilFree();
      tutor.view.echo?.(`$ ${line}\n`);
      tutor.shell?.submit(line);
      await untilFree();
    },
  };
}
