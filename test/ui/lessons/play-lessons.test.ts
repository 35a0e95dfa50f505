/** Plays lessons at 80×24 from the list to their end with only what the screen shows, alternately in English and Spanish. */
import { expect, onTestFinished, test } from 'vitest';
import { openLessons } from '../../../src/lessons/open-lessons.ts';
import { nodeFiles } from '../../../src/node/files.ts';
import { textFor } from '../../../src/tutor/text/language.ts';
import { openTutor } from '../open-tutor.ts';
import { playByScreen } from '../screen-player.ts';

/** Ids of lessons with commas between them, or `all`: CI plays a sixteenth of them. By default one in a hundred is played. The next commit plays others. */
const wish = process.env['K8SD_PLAY'] ?? '';
const turn = Number(process.env['K8SD_TURN'] ?? 0);
const speed = 1_000;

const lessons = (await openLessons(nodeFiles, [])).lessons();

for (const [index, lesson] of lessons.entries()) {
  const isPlayed = wish.split(',').includes(lesson.id) || (index + turn) % (wish === 'all' ? 16 : 100) === 0;
  test.runIf(isPlayed)(
    `${lesson.id}: can be finished with only what the screen shows`,
    async () => {
      const language = index % 4 < 2 ? 'en' : 'es';
      const tutor = await openTutor(speed, language);
      onTestFinished(tutor.close);
      tutor.press(...`:${lesson.texts[language].title}`, 'enter');
      await tutor.sees(textFor(language).lesson.step(1, lesson.steps.length));
      await playByScreen({ screen: tutor.screen, enters: (line) => tutor.type(`${line}\r`), reactionMs: 50 }, language);
      expect(tutor.session.state.lesson).toMatchObject({ id: lesson.id, isFinished: true });
      expect(tutor.bug()).toBeUndefined();
    },
    300_000,
  );
}
