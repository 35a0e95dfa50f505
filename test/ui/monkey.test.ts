/** Presses random keys in the tutor. K8SD_MONKEY=100000 sets the number of keys. */
import { expect, onTestFinished, test } from 'vitest';
import { LANGUAGES } from '../../src/lessons/lesson.ts';
import { cells } from '../../src/tutor/line.ts';
import { textFor } from '../../src/tutor/text/language.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { bytesOf, createMonkey, createWanderer, type MonkeyAction } from './monkey.ts';
import { openTutor } from './open-tutor.ts';

const presses = Number(process.env['K8SD_MONKEY'] ?? 1_000);
const seed = Number(process.env['K8SD_MONKEY_SEED'] ?? 1);
/** After this many keys, the test checks that the normal keys lead back to the first screen and quit. */
const visitEvery = 500;
const politePresses = 12;
/** Long timeout for a busy machine. */
const timeoutMs = Math.max(900_000, 60 * presses);

const name = `${presses} random keys cause no crash and no broken frame, and the user can always quit`;
test(name, { timeout: timeoutMs }, async () => {
  const tutor = await openTutor(100);
  onTestFinished(tutor.close);
  const reader = createKeyReader();
  const type = (bytes: string, isAlone = true) => {
    tutor.input(reader.push(bytes));
    if (isAlone) tutor.input(reader.flush());
  };
  /** Waits until the requested frame is drawn. */
  const breathe = () => new Promise((resolve) => setTimeout(() => setImmediate(resolve), 0));
  const monkey = createMonkey(seed);
  const actions: MonkeyAction[] = [];
  let size = { width: 80, height: 24 };
  const story = () => JSON.stringify(actions.slice(-30));
  const isPreparing = () =>
    tutor.frame().some((line) => LANGUAGES.some((language) => line.includes(textFor(language).lesson.preparing)));
  const leave = async () => {
    size = { width: 100, height: 30 };
    tutor.resize(size.width, size.height);
    type('\x1b[201~');
    const before = tutor.quits();
    for (let press = 0; tutor.quits() === before; press++) {
      // Keys wait while a lesson's cluster boots.
      while (isPreparing()) await breathe();
      if (press > politePresses)
        throw new Error(
          `no way out after ${story()}:\n${tutor
            .frame()
            .join('\n')
            .replace(/\x1b\[[0-9;]*m/g, '')}`,
        );
      type(press < 4 ? '\x1b' : 'q');
      await breathe();
    }
  };
  for (let press = 1; press <= presses; press++) {
    const deed = monkey();
    actions.push(deed);
    try {
      if (deed.kind === 'bytes') type(deed.bytes, press % 3 > 0);
      else if (deed.kind === 'stop') tutor.resume();
      else {
        size = deed;
        tutor.resize(size.width, size.height);
      }
      if (press % 5 === 0) await breathe();
      if (tutor.bug()) throw tutor.bug();
    } catch (error) {
      throw new Error(`seed ${seed}, press ${press}, after ${story()}`, { cause: error });
    }
    if (press % 5 === 0) {
      expect([press, tutor.frame().length]).toEqual([press, size.height]);
      for (const line of tutor.frame()) expect(cells(line)).toBeLessThanOrEqual(size.width);
    }
    if (press % visitEvery === 0) await leave();
  }
});

const commands = 30;

test(`a visible prompt always accepts a whole command, ${commands} times`, {
  timeout: timeoutMs,
}, async () => {
  const tutor = await openTutor(1);
  onTestFinished(tutor.close);
  const reader = createKeyReader();
  const type = (bytes: string) => tutor.input([...reader.push(bytes), ...reader.flush()]);
  const screen = () =>
    tutor
      .frame()
      .join('\n')
      .replace(/\x1b\[[0-9;]*m/g, '');
  /** State that an accidental shortcut would change: page, answers, clock, hints. */
  const lesson = () => [/step \d/.exec(screen())?.[0], screen().includes('your answer'), screen().includes('paused')];
  tutor.resize(120, 40);
  type(bytesOf('f3'));
  type('Nobody home\r');
  while (lesson()[0] === undefined) await new Promise((resolve) => setTimeout(resolve, 50));
  const drawn = () => new Promise((resolve) => setTimeout(resolve, 60));
  const wander = createWanderer(seed);
  let story: string[] = [];
  for (let typed = 0; typed < commands; ) {
    const keys = wander();
    story = [...story.slice(-10), ...keys];
    for (const key of keys) type(bytesOf(key));
    // Delete a command inserted from the text.
    if (keys.includes('f7')) type('\x15');
    await drawn();
    if (!/laptop:~\$ *│?$/m.test(screen().slice(screen().lastIndexOf('laptop:~$')))) continue;
    const before = lesson();
    const command = `${['kubectl get pods', 'grep -r web .', 'ssh cp-1', 'history'][typed % 4]} # ${typed++}`;
    for (const letter of command) type(letter);
    await drawn();
    expect([story, screen()]).toEqual([story, expect.stringContaining(`laptop:~$ ${command}`)]);
    expect([story, lesson()]).toEqual([story, before]);
    type('\x15');
  }
});
