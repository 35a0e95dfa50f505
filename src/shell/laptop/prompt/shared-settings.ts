/** The variables, aliases, functions and `.vimrc` of a shell, which outlive it: the next shell that gets this object has them too. */

import type { MachineShell } from '../context/machine-shell.ts';
import { quote } from '../text/bash-text.ts';

const VIMRC = '/root/.vimrc';

export class SharedSettings {
  readonly #saved: string;
  #lastUsed: MachineShell | undefined;

  /** @param saved  the `script` of an earlier run */
  constructor(saved = '') {
    this.#saved = saved;
  }

  /** Call it before each line that the shell runs. A machine that has a `.vimrc` keeps its own. */
  async giveTo(machine: MachineShell): Promise<void> {
    const last = this.#lastUsed;
    if (last === machine) return;
    if (last) machine.adopt(last.task);
    const script = last ? vimrcCommandOf(last) : this.#saved;
    if (script !== '') await machine.runLine(script, { out: () => {}, err: () => {} }, new AbortController().signal);
    this.#lastUsed = machine;
  }

  /** The commands that give a new shell these settings. */
  script(): string {
    const last = this.#lastUsed;
    return last ? [vimrcCommandOf(last), ...last.definitions()].join('\n') : this.#saved;
  }
}

function vimrcCommandOf(machine: MachineShell): string {
  const text = machine.io(new AbortController().signal).fs.readNow(VIMRC);
  return text === undefined ? '' : `[ -e ${VIMRC} ] || printf %s ${quote(text)} > ${VIMRC}`;
}
