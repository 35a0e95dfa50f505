/** Plays the course at three sizes, and types random commands that change nothing. None may move a place of the screen, or a thing in the picture. */
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { pictureRows } from '../../../../src/ui/ink/work/picture.ts';
import { workLayout } from '../../../../src/ui/ink/work/work-layout.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { sweep } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const courseLessons = lessons.filter(({ project }) => !project);
const IN_CI = ['rolling-update', 'first-pod'];
const sizes = [
  [80, 24],
  [120, 30],
  [170, 45],
] as const;
const readings = [
  'ls',
  'cat /etc/hosts',
  'seq 60',
  'kubectl get pods',
  'kubectl get pods -A -o wide',
  'kubectl get pods -l app=web',
  'kubectl get deployments,services',
  'kubectl describe nodes',
  'kubectl get pod nothing',
  'kubectl gte pods',
  'word pod',
];

/** A name in the picture opens the X-ray of its thing, so the clicks tell where each thing stands. */
function placesOf({ app, frame }: OpenTutor) {
  frame();
  const model = app.model();
  const { away, picture, shell, words } = workLayout(model);
  const things = pictureRows(model, picture).flatMap(({ spots = [] }, row) =>
    spots.flatMap(({ click, from }) =>
      click.kind === 'command' && click.command === 'xray' ? [`${click.argument} at ${row}:${from}`] : [],
    ),
  );
  return { away, shellRows: shell.height - 1, places: { picture, words, rule: shell.top, things } };
}

for (const lesson of sweep(courseLessons, ({ id }) => IN_CI.includes(id)))
  test(`${lesson.id}: reading moves nothing`, { timeout: 600_000 }, async () => {
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const seed = courseLessons.indexOf(lesson);
    const played = await openTutor(100, seed % 2 === 0 ? 'en' : 'es', { lessonId: lesson.id });
    played.close();
    // Time passes only for a command that waits, such as one that gets no answer from the API server.
    const waiting = setInterval(() => {
      if (played.tutor.shell?.terminal.isBusy) played.app.model().cluster.pass(100, 100);
    }, 1_000);
    onTestFinished(() => clearInterval(waiting));
    await played.settled();
    const lines = fc.sample(fc.constantFrom(...readings), { seed, numRuns: 2 * sizes.length * lesson.steps.length });
    for (const { id } of lesson.steps.slice(0, -1)) {
      // What the step before has set off comes to rest first.
      await played.run('sleep 60');
      for (const [width, height] of sizes) {
        played.resize(width, height);
        for (const line of lines.splice(0, 2)) {
          if (placesOf(played).away) played.press('esc');
          const [before, screen] = [placesOf(played), played.screen()];
          await played.run(line);
          const where = `step ${id} after ${line}:\n${screen}\n${played.screen()}`;
          if (placesOf(played).away) {
            expect([width < 161, before.shellRows < 15], where).toEqual([true, true]);
            played.press('esc');
          }
          expect(placesOf(played).places, where).toEqual(before.places);
        }
      }
      await played.nextStep();
    }
    expect(played.bug()).toBeUndefined();
  });
