/** The last step of a test, and the page that ends its chapter, at 80×24. */
import { expect, test } from 'vitest';
import { openTutor } from '../open-tutor.ts';
import { playByScreen } from '../screen-player.ts';

test('a test ends with how it works beside the close-up, and Enter leads to what to keep and the project', async () => {
  const app = await openTutor(100, 'es', { lessonId: 'one-per-node' });
  await app.sees(' 1/3 · ');
  await app.settled();
  app.close();
  await playByScreen(app, 'es', () => {});
  // How long the player has waited depends on the machine, and an older decision shows its age instead of its pod.
  expect(app.screen()).toMatch(/scheduler .*última decisión(: web-| · hace).*asignado.*Causa\..*Cómo funciona\./s);
  for (let moves = 0; moves < 5 && app.tutor.state.lesson; moves++) await app.run('');
  expect(app.screen()).toMatch(/Tres frases(.*•){3}.*2 +Construir.*Enter ▸ siguiente capítulo: kubelet/s);
  await app.run('2');
  expect(app.tutor.state.lesson?.id).toBe('my-scheduler');
});
