/** Plays a lesson automatically by simulating key presses; the user may press keys too. */
import type { Input } from '../ui/input/keys.ts';
import type { LessonRun, LessonView } from './view.ts';

const tickMs = 60;
/** Time to read a text, in ticks per character, with a minimum and a maximum. */
const ticksPerCharacter = 0.25;
const minTicks = 30;
const maxTicks = 250;

export interface Played {
  run(): LessonRun | undefined;
  view(): LessonView | undefined;
  isBusy(): boolean;
  isShell(): boolean;
  press(inputs: readonly Input[]): void;
}

export function autoplay(played: Played): void {
  let step = -1;
  let wait = 0;
  /** Remaining keys of the command being typed. */
  let keys: string[] = [];
  let commands: readonly string[] = [];
  const typed = new Set<string>();
  const key = (name: string, text = '') => played.press([{ type: 'key', name, text }]);
  setInterval(() => {
    const view = played.view();
    const run = played.run();
    if (!view || !run) return;
    if (view.stepIndex !== step) {
      step = view.stepIndex;
      wait = Math.min(maxTicks, Math.max(minTicks, view.text.length * ticksPerCharacter));
      // Do not repeat commands, except those of a solution.
      commands = run.autoplay.commands.filter((command) => view.kind === 'do' || !typed.has(command));
    }
    if (wait-- > 0 || played.isBusy()) return;
    const { question } = view;
    const isAsked = question?.isOpen === true && question.chosen === undefined;
    // Once the evidence has been printed, answer without running more commands.
    if (isAsked && question.seen) commands = [];
    const [next] = commands;
    if (keys.length === 0 && next !== undefined) {
      commands = commands.slice(1);
      typed.add(next);
      keys = [...next, 'enter'];
    }
    if (keys.length > 0) {
      if (!played.isShell()) return key('enter');
      const pressed = keys.shift() ?? '';
      if (pressed === 'enter') {
        key('enter');
        wait = minTicks;
      } else key(pressed === ' ' ? 'space' : pressed, pressed);
    } else if (isAsked && run.autoplay.answer !== undefined) {
      if (played.isShell()) return key('esc');
      key(String(run.autoplay.answer));
      wait = minTicks;
    } else if (view.isStepDone && !view.isFinished) {
      key('f6');
    }
  }, tickMs);
}
