/** Plays lessons from the first screen to the debrief with only what the screen shows, alternately in English and Spanish. */
import { afterAll, expect, test } from 'vitest';
import { openLessons } from '../../src/lessons/open-lessons.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { type Language, textFor } from '../../src/tutor/text/language.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { openTutor } from './open-tutor.ts';
import { type Played, playByScreen, until } from './screen-player.ts';

/** The id of one lesson, or `all`: CI plays a sixteenth of them. By default one in a hundred is played. The next commit plays others. */
const wish = process.env['K8SD_PLAY'];
const turn = Number(process.env['K8SD_TURN'] ?? 0);
const speed = 1_000;

const lessons = (await openLessons(nodeFiles, [])).lessons();
/** One tutor for all lessons; each starts from the first screen. */
const tutor = await openTutor(speed);
afterAll(tutor.close);
// Large enough to show the longest debrief without scrolling.
tutor.resize(200, 100);
const reader = createKeyReader();
let language: Language = 'en';

function press(bytes: string): void {
  tutor.input(reader.push(bytes));
  tutor.input(reader.flush());
}

const sequences = { Enter: '\r', F5: '\x1b[15~', F6: '\x1b[17~', F7: '\x1b[18~' };
const played: Played = {
  screen() {
    if (tutor.bug()) throw tutor.bug();
    return tutor
      .frame()
      .join('\n')
      .replace(/\x1b\[[0-9;]*m/g, '');
  },
  press: (key) => press(sequences[key]),
  type: (text) => [...text].forEach(press),
  reactionMs: 30,
};

for (const [index, lesson] of lessons.entries()) {
  const isPlayed = lesson.id === wish || (index + turn) % (wish === 'all' ? 16 : 100) === 0;
  test.runIf(isPlayed)(
    `${lesson.id}: can be finished with only what the screen shows`,
    async () => {
      const wanted = index % 4 < 2 ? 'en' : 'es';
      if (wanted !== language) press('l');
      language = wanted;
      const words = textFor(language);
      played.type(`:${lesson.texts[language].title}`);
      press('\r');
      await until(played, 'the first step', (now) => now.includes(words.lesson.step(1, lesson.steps.length)));
      await playByScreen(played, language);
      expect(tutor.bug()).toBeUndefined();
      press('\x1b');
      press('q');
      await until(played, 'the first screen', (now) => now.includes(words.keys.sandbox));
    },
    300_000,
  );
}
