/** Whole frames of a lesson and of an incident on real clusters, at the two sizes for which the working screen is designed. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Files } from '../../../../src/platform/files.ts';
import { filesWith, fixedCatalogue } from '../../../lessons/incidents/fixed-catalogue.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';
import { expectGolden } from '../golden.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

/** The clock stands, so that only commands let time pass. */
async function open(lessonId: string, files: Partial<Files> = {}): Promise<OpenTutor> {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const app = await openTutor(1, 'en', { lessonId }, {}, files);
  app.close();
  await app.settled();
  await checkGoals(app.tutor.run);
  app.press('ctrl+l');
  return app;
}

function atBothSizes(app: OpenTutor): string {
  const narrow = app.screen();
  const { page } = app.tutor.state.reading;
  app.resize(120, 36);
  const wide = app.screen();
  app.resize(80, 24);
  app.tutor.send({ type: 'page.turned', page });
  return `${narrow}\n\n${wide}\n`.replace(/ +$/gm, '').replace(/(?<=--catalogue )\w{4}/g, 'MARK');
}

test('a lesson, while the learner reads and while the learner works', async () => {
  const app = await open('two-of-eight');
  await app.run('kubectl get deployment cart -n shop');
  expectGolden('work-reading', atBothSizes(app));
  await app.nextStep();
  await app.run('kubectl describe deployment cart -n shop');
  expectGolden('work-working', atBothSizes(app));
});

test('an incident, from its ticket to a post-mortem, which has one page on a large screen', {
  ...VARIATION,
  timeout: 300_000,
}, async () => {
  const app = await open('incident-4711-2', filesWith(fixedCatalogue('shop', 'service-port', 'pull-never')));
  expectGolden('work-ticket', atBothSizes(app));
  await app.run('');
  await app.run('kubectl get services -n shop');
  await app.run('kubectl get pods -n shop');
  expectGolden('work-incident', atBothSizes(app));

  await app.run('kubectl describe pods -n shop');
  await app.run('goal');
  expect(app.screen()).toMatch(/A ticket from[\s\S]*routine release[\s\S]*Goals:[\s\S]*harmless changes stay/);
  for (const word of ['solution', 'solution']) await app.run(word);
  for (const command of app.tutor.state.lesson?.solution ?? []) await app.run(command);
  for (let wait = 0; wait < 30 && !app.tutor.state.lesson?.isSolved; wait++) {
    await app.run('sleep 10');
    await checkGoals(app.tutor.run);
    app.tutor.refresh();
  }
  await app.nextStep();
  expectGolden('work-post-mortem-results', atBothSizes(app));
  await app.run('');
  expect(app.screen()).toContain('Incident closed');
  expectGolden('work-post-mortem-causes', atBothSizes(app));
  for (const language of ['en', 'es'] as const)
    for (const [width, height] of [
      [80, 24],
      [120, 36],
    ] as const) {
      app.tutor.send({ type: 'language.chosen', language });
      app.resize(width, height);
      expect(app.tutor.state.reading.pages.length, `${width} ${language}`).toBeLessThanOrEqual(width === 80 ? 2 : 1);
    }
});
