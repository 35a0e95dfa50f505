/** Plays an open lesson to its end with only what the screen shows: the keys in the last row, the questions, the hints and their commands. */
import { type Language, textFor } from '../../src/tutor/text/language.ts';

/** The tutor in the test process or in a browser. Its screen must be large enough to show the longest debrief. */
export interface Played {
  screen(): string | Promise<string>;
  press(key: 'Enter' | 'F5' | 'F6' | 'F7'): unknown;
  type(text: string): unknown;
  /** Time after which the screen shows the effect of a key. */
  readonly reactionMs: number;
}

/** Ample, because a machine that is busy with other things is slow, not wrong. */
const timeoutMs = 180_000;
const mostMoves = 80;
/** Rendering a large frame takes a while, in which the cluster stands still. */
const lookEveryMs = 200;

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

export async function until(tutor: Played, what: string, is: (screen: string) => boolean): Promise<void> {
  for (const end = Date.now() + timeoutMs; !is(await tutor.screen()); await pause(lookEveryMs))
    if (Date.now() > end) throw new Error(`waited in vain for ${what}:\n${await tutor.screen()}`);
}

/** @returns the text pane with its lines joined */
function textOf(screen: string): string {
  const lines = screen.split('\n').map((line) => line.split('││')[0] ?? '');
  return lines.join(' ').replace(/[\s│]+/g, ' ');
}

export async function playByScreen(tutor: Played, language: Language): Promise<void> {
  const { keys, learning, lesson } = textFor(language);
  const [finished = ''] = lesson.finished('…').split('.');
  const hasOpenGoal = async () => textOf(await tutor.screen()).includes(`○ ${lesson.goal.open}`);
  /** Number of commands of the solution that were run. */
  let taken = 0;

  const runLine = async () => {
    await tutor.press('Enter');
    await pause(tutor.reactionMs);
    await until(tutor, 'the prompt', (now) => /laptop:~\$ *│?\s*$/m.test(now.slice(now.lastIndexOf('laptop:~$'))));
  };
  const takeSolution = async (text: string) => {
    await tutor.press('F7');
    await runLine();
    if (++taken < (text.split(learning.solution)[1]?.match(/ \$ /g) ?? []).length) return;
    // The fix takes effect after a while, and the goal must then hold for some time.
    for (let looks = 0; looks < 50 && (await hasOpenGoal()); looks++) await pause(tutor.reactionMs);
    await until(tutor, 'the goal', (now) => !textOf(now).includes(`◐ ${lesson.goal.holding}`));
    if (!(await hasOpenGoal())) await tutor.press('F6');
  };

  for (let moves = 0; moves <= mostMoves; moves++) {
    const screen = await tutor.screen();
    const text = textOf(screen);
    if (text.includes(finished)) return;
    if (screen.split('\n').at(-1)?.includes(` ${keys.answer}`) && !text.includes(learning.noWitness))
      await tutor.type('1');
    else if (text.includes(learning.solution)) await takeSolution(text);
    else if (text.includes(lesson.hintPause(1).split('1')[0] ?? '')) {
      await tutor.type('kubectl get pods');
      await runLine();
      await tutor.press('F5');
    } else await tutor.press((await hasOpenGoal()) ? 'F5' : 'F6');
    await pause(tutor.reactionMs);
  }
  throw new Error(`does not know what to do:\n${await tutor.screen()}`);
}
