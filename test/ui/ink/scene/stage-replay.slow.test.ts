/** The stage while `slowly` plays. */
import { expect, onTestFinished, test } from 'vitest';
import { openTutor } from '../open-tutor.ts';

test('no pod stands on a node before the replay tells of the choice', async () => {
  const screen = await openTutor(100, 'en', { lessonId: 'first-look' });
  onTestFinished(screen.close);
  await screen.settled();
  await screen.run('kubectl scale deployment web --replicas=3; sleep 20');
  await screen.run('slowly');
  const { cluster } = screen.app.model();
  const hop = () => cluster.traffic().replayed;
  const placedAt = async (sentence: RegExp) => {
    await expect.poll(hop, { timeout: 120_000 }).toBeDefined();
    while (!sentence.test(hop()?.sentence ?? '')) {
      const index = hop()?.index;
      screen.press('right');
      await expect.poll(() => hop()?.index, { timeout: 120_000 }).not.toBe(index);
    }
    return cluster.stage('en', true).nodes.flatMap(({ pods }) => pods.listed).length;
  };
  expect([await placedAt(/You ask/), await placedAt(/picks a node/)]).toEqual([0, 3]);
});
