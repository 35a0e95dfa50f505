/**
 * Fixes a lesson and presses random keys while its goal still has to hold: the lesson must be solved all the same. K8SD_MONKEY_SEED sets the random seed.
 * K8SD_PLAY=all tests a sixteenth of the lessons, because each takes ten seconds. The next commit tests others.
 */
import { afterAll, expect, test } from 'vitest';
import { openLessons } from '../../src/lessons/open-lessons.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { textFor } from '../../src/tutor/text/language.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { bytesOf, createWanderer } from './monkey.ts';
import { openTutor } from './open-tutor.ts';

const seed = Number(process.env['K8SD_MONKEY_SEED'] ?? 1);
const wish = process.env['K8SD_PLAY'];
const turn = Number(process.env['K8SD_TURN'] ?? 0);
/** The goal of the first sends requests, that of the second only reads objects. */
const usual = ['service-selector', 'first-look'];
/** Slow enough to press keys while a goal has to hold. */
const speed = 5;
const keysPressed = 20;
/** Ample, because a machine that is busy with other things is slow, not wrong. */
const timeoutMs = 180_000;
/** Rendering a frame of this size takes a while, in which the cluster stands still. */
const lookEveryMs = 200;

const lessons = (await openLessons(nodeFiles, [])).lessons();
const tutor = await openTutor(speed);
afterAll(tutor.close);
tutor.resize(200, 60);
const reader = createKeyReader();
const text = textFor('en');

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const screen = () =>
  tutor
    .frame()
    .join('\n')
    .replace(/\x1b\[[0-9;]*m/g, '');

function press(bytes: string): void {
  tutor.input(reader.push(bytes));
  tutor.input(reader.flush());
}

async function until(what: string, is: () => boolean): Promise<void> {
  for (const end = Date.now() + timeoutMs; !is(); await pause(lookEveryMs)) {
    if (tutor.bug()) throw tutor.bug();
    if (Date.now() > end) throw new Error(`seed ${seed}: waited in vain for ${what}:\n${screen()}`);
  }
}

/** @returns page number and number of pages; empty on other screens */
const page = () => /step (\d+) of (\d+)/.exec(screen())?.slice(1).map(Number) ?? [];

for (const [index, lesson] of lessons.entries()) {
  const isInTurn = (index + turn) % 16 === 0;
  const isPlayed = wish === undefined ? usual.includes(lesson.id) : lesson.id === wish || (wish === 'all' && isInTurn);
  test.runIf(isPlayed)(
    `${lesson.id}: is solved, whatever keys are pressed while the goal has to hold`,
    async () => {
      const { title } = lesson.texts.en;
      press(bytesOf('f3'));
      press(`${title}\r`);
      await until('the first page', () => page()[0] === 1 && screen().includes(title));
      const task = lesson.steps.findIndex(({ goals }) => goals.length > 0) + 1;
      await until('the task', () => {
        if (page()[0] !== task) press(bytesOf('f6'));
        return page()[0] === task;
      });
      for (const line of lesson.solutions[0] ?? []) {
        press(`${line}\r`);
        await pause(50);
        await until('the prompt', () => /laptop:~\$ *│?\s*$/m.test(screen().slice(screen().lastIndexOf('laptop:~$'))));
      }
      const wander = createWanderer(seed);
      const pressed = Array.from({ length: keysPressed }, wander);
      for (const keys of pressed) {
        for (const key of keys) press(bytesOf(key));
        await pause(50);
      }
      // Close whatever the keys have opened, and go to the last page.
      const [finished = ''] = text.lesson.finished('…').split('.');
      const isOver = () => {
        if (
          screen()
            .replace(/[\s│]+/g, ' ')
            .includes(finished)
        )
          return true;
        const [at, last] = page();
        press(at === undefined ? 'q' : at === last ? '' : bytesOf('f6'));
        return false;
      };
      await until(`the end, after ${JSON.stringify(pressed)}`, isOver);
      expect(tutor.bug()).toBeUndefined();
    },
    400_000,
  );
}
