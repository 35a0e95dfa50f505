/** Types, clicks and scrolls at random in the tutor. K8SD_MONKEY=100000 sets the number of keys. */
import { expect, onTestFinished, test } from 'vitest';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { KeyReader } from '../../../src/ui/ink/input/keys.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { isAtPrompt } from '../../../src/ui/tutor/core/common-state.ts';
import { cells } from '../../../src/ui/words/line.ts';
import { isSampling, VARIATION } from '../../support/sweep.ts';
import { bytesOf, createMonkey, createWanderer, type MonkeyAction } from './monkey.ts';
import { openTutor } from './open-tutor.ts';

const presses = Number(process.env['K8SD_MONKEY'] ?? (isSampling ? 200 : 1_000));
const seed = Number(process.env['K8SD_MONKEY_SEED'] ?? 1);
/** After this many keys, the test checks that Esc leads back to a prompt or a list, and `quit` or `q` quits from there. */
const visitEvery = 200;
/** Each time, the tutor starts at another place, because few random inputs leave a lesson. */
const openings: readonly (() => TutorOpening)[] = [
  () => ({ lessonId: 'first-look' }),
  () => ({}),
  () => ({ world: createWorld(NAMED_CLUSTERS.small, 1) }),
  () => ({ lessonId: 'service-selector' }),
  () => ({ exam: { certificate: 'CKA', tasks: 2 } }),
];
const politePresses = 20;
/** Long timeout for a busy machine. */
const timeoutMs = Math.max(900_000, 60 * presses);

const name = `${presses} random inputs cause no crash and no broken frame, and the user can always quit`;
test(name, { timeout: timeoutMs }, async () => {
  const open = (visit: number) => openTutor(100, 'en', openings[(seed + visit) % openings.length]!());
  let app = await open(0);
  onTestFinished(() => app.close());
  const reader = new KeyReader();
  const type = (bytes: string, isAlone = true) => {
    app.input(reader.push(bytes));
    if (isAlone) app.input(reader.flush());
  };
  /** Waits until the requested frame is drawn. */
  const breathe = () => new Promise((resolve) => setTimeout(() => setImmediate(resolve), 0));
  const monkey = createMonkey(seed);
  const actions: MonkeyAction[] = [];
  let size = { width: 80, height: 24 };
  const story = () =>
    JSON.stringify(actions.slice(-30).map((action) => (action.kind === 'bytes' ? action.bytes : action)));
  const leave = async () => {
    size = { width: 100, height: 30 };
    app.resize(size.width, size.height);
    type('\x1b[201~');
    const before = app.quits();
    for (let press = 0; app.quits() === before; press++) {
      // Keys wait while a lesson's cluster boots.
      while (app.tutor.model().isLoading) await breathe();
      if (press > politePresses) throw new Error(`no way out after ${story()}:\n${app.screen()}`);
      const model = app.tutor.model();
      if (model.overlay === 'editor') type('\x18n');
      else if (press < 4) type('\x1b');
      else if (!isAtPrompt(model)) type('q');
      else {
        // Ctrl-C stops a command, and leaves a here-document.
        type('\x03');
        await app.settled();
        type('quit\r');
      }
      await breathe();
    }
  };
  for (let press = 1; press <= presses; press++) {
    const deed = monkey();
    actions.push(deed);
    try {
      if (deed.kind === 'bytes') type(deed.bytes, press % 3 > 0);
      else if (deed.kind === 'stop') app.resume();
      else {
        size = deed;
        app.resize(size.width, size.height);
      }
      if (press % 5 === 0) await breathe();
      // A few inputs arrive while a cluster boots; most would otherwise be spent there.
      while (press % 10 === 0 && app.tutor.model().isLoading) await breathe();
      if (app.bug()) throw app.bug();
    } catch (error) {
      throw new Error(`seed ${seed}, press ${press}, after ${story()}`, { cause: error });
    }
    if (press % 5 === 0) {
      const frame = app.frame();
      expect([press, frame.length]).toEqual([press, size.height]);
      expect(
        frame.filter((line) => cells(line) > size.width),
        `seed ${seed}, after ${story()}`,
      ).toEqual([]);
      expect(frame.join('\n'), story()).not.toMatch(/undefined|NaN|\[object /);
    }
    if (press % visitEvery === 0) {
      await leave();
      app.close();
      if (press < presses) app = await open(press / visitEvery);
      app.resize(size.width, size.height);
    }
  }
});

const commands = 30;

test(`a visible prompt always accepts a whole command, ${commands} times`, {
  ...VARIATION,
  timeout: timeoutMs,
}, async () => {
  const app = await openTutor(1, 'en', { lessonId: 'first-look' });
  onTestFinished(app.close);
  /** State that an accidental short cut would change. */
  const lesson = () => {
    const { lesson, reading } = app.tutor.state;
    return [
      lesson?.stepIndex,
      reading.page,
      lesson?.question?.chosen,
      lesson?.hints,
      app.tutor.cluster.clock().isPaused,
    ];
  };
  app.resize(120, 40);
  await app.settled();
  const wander = createWanderer(seed);
  let story: string[] = [];
  for (let typed = 0; typed < commands; typed++) {
    const keys = wander();
    story = [...story.slice(-10), ...keys];
    for (const key of [...keys, 'ctrl+u']) app.type(bytesOf(key));
    await app.settled();
    const before = lesson();
    const command = `${['kubectl get pods', 'grep -r web .', 'ssh cp-1', 'history'][typed % 4]} # ${typed}`;
    for (const letter of command) app.type(letter);
    expect([story, app.screen()]).toEqual([story, expect.stringContaining(`laptop:~$ ${command}`)]);
    expect([story, lesson()]).toEqual([story, before]);
    app.type('\x15');
  }
});
