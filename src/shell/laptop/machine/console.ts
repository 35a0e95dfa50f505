/** The screen and the keyboard of a machine's shell. The tutor edits lines itself, so a command gets whole lines, as answers to questions. */

import { withoutPaging } from '../../../sim/lib/linux/paged-output.ts';
import { END } from '../../../sim/sh/streams.ts';
import type { Stream, Task } from '../../../sim/sh/task.ts';
import type { Screen } from '../context/machine-shell.ts';
import type { SessionMemory } from '../context/session-memory.ts';

export interface Console {
  /** Standard input at the prompt. */
  readonly keyboard: Stream;
  screen: Screen;
  print(text: string, to: 'stdout' | 'stderr'): void;
  /** Call it when all tasks wait. Asks the user if one of them reads the keyboard, and prints what was kept back. */
  settle(tasks: Iterable<Task>): void;
}

/** @param typed  called when the keyboard has new input */
export function createConsole(memory: SessionMemory, typed: () => void, meetLimit: (said: string) => void): Console {
  const keyboard = { k: 'terminal', text: '', hasEnded: false } satisfies Stream;
  /** An unfinished line of errors is kept back, because it may be the question of `read`. */
  let question = '';
  let isAsking = false;

  function print(text: string, to: 'stdout' | 'stderr'): void {
    const end = to === 'stderr' ? text.lastIndexOf('\n') + 1 : 0;
    const errors = question + text.slice(0, end);
    question = to === 'stderr' ? text.slice(end) : '';
    if (errors !== '') own.screen.err(errors);
    const output = own.screen.canPage === true ? text : withoutPaging(text);
    if (to === 'stdout' && output !== '') own.screen.out(output);
  }

  function answer(text: string): void {
    isAsking = false;
    keyboard.text = text;
    typed();
  }

  /** `read` and tools that have printed a question get the next typed line. For other commands, the input is empty. */
  function ask({ frames }: Task): void {
    const frame = frames.at(-1);
    const reading = frame?.k === 'command' && frame.tool === 'read' ? frame.state : undefined;
    if ((reading === undefined && question === '') || memory.enter === undefined) {
      if (memory.enter !== undefined)
        meetLimit('not simulated: typed input for this command, which got none; use a pipe or a here-document');
      answer(END);
      return;
    }
    // `read -n 1` would leave the rest of the line to the next question.
    const count = (reading !== undefined && 'count' in reading && Number(reading.count)) || undefined;
    const answered = (text: string | undefined) => answer(text === undefined ? END : `${text}\n`.slice(0, count));
    isAsking = true;
    void memory.enter({ kind: 'question', question, answered });
    question = '';
  }

  const own: Console = {
    keyboard,
    screen: { out: () => {}, err: () => {} },
    print,
    settle(tasks) {
      const reader = [...tasks].find(({ wait, files }) => wait?.k === 'input' && files[wait.fd] === keyboard);
      if (reader === undefined) keyboard.text = '';
      else if (!isAsking) ask(reader);
      print('', 'stdout');
    },
  };
  return own;
}
