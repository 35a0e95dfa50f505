/** The first stage of the café from the screen. */
import { expect, onTestFinished, test } from 'vitest';
import { differenceOf } from '../../../../src/ui/tutor/modes/project/solution.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { openTutor } from '../open-tutor.ts';

const cafe = lessons.find(({ id }) => id === 'my-cafe')!;
const { stages } = cafe.project!;
const { solution } = stages[0]!;

test('a learner takes the drafts, loses a file, gets it back, and sees the café open', VARIATION, async () => {
  const app = await openTutor(1, 'en', { lessonId: 'my-cafe' });
  onTestFinished(app.close);
  const tried = async () => {
    await app.run('try');
    await expect.poll(() => app.tutor.project?.isTrying, { timeout: 100_000 }).toBe(false);
  };
  await app.sees('1/8 · help');
  for (let presses = 0; presses < 5; presses++) await app.run('');
  await app.sees(/Saving runs kubectl apply: service\/cafe created[\s\S]*Write with nano service.yaml/);
  const { files } = app.tutor.project!;
  expect(differenceOf(files, solution).filter((line) => /^[+-]/.test(line))).toEqual([
    '-    targetPort: 80',
    '+    targetPort: 9898',
  ]);

  for (const [line, note] of [
    ['kubectl create service cafe --port=80 > cafe.yaml', '> has emptied cafe.yaml'],
    ['cat service.yaml > cafe.yaml', '> has replaced all that was in cafe.yaml'],
  ] as const) {
    await app.run(line);
    await app.sees(note);
    await app.run('undo');
    expect(app.tutor.project?.files).toEqual(files);
  }

  await app.run('kubectl label service cafe tea=yes');
  await app.sees('try uses only your files');
  await app.run('echo replicas: 2 > cafe.yml');
  await app.sees('cafe.yml is not applied, because it holds no');
  await app.run('kubectl create configmap a --dry-run=client -o yaml > settings');
  await app.sees('settings is not applied, because its name');

  await app.run('hint');
  expect(app.tutor.state.lesson?.canHint).toBe(false);
  await tried();
  expect(app.tutor.state.lesson?.canHint).toBe(true);

  await app.run("sed -i 's/targetPort: 80/targetPort: 9898/' service.yaml");
  await tried();
  await app.sees(/Deployment cafe · (\d\/1|wants 1)[\s\S]*got "greetings from podinfo v6.14.1"[\s\S]*Stage passed/);
  expect(app.bug()).toBeUndefined();
});

test('after a refused save, the editor opens the faulty file at its line, with the advice below', async () => {
  const app = await openTutor(1, 'en', { lessonId: 'my-cafe' });
  onTestFinished(app.close);
  await app.sees('1/8 · help');
  await app.run('');
  await app.run(
    "printf 'apiVersion: v1\\nkind: Service\\nmetadata:\\n  name: cafe\\nspec:\\n  port: 80\\n' > door.yaml",
  );
  await app.sees(/door.yaml:6: +port: 80[\s\S]*Fix it with nano door.yaml/);
  app.type('nano door.yaml');
  app.type('\r');
  await app.sees(/6 +port: 80 *\n +✗ port belongs inside ports\. *\n +✓ spec: *\n +✓ {3}ports: *\n +✓ {3}- port: 80/);
  const { cursor, text } = app.tutor.state.document!;
  expect(text.slice(cursor)).toBe('port: 80\n');
  app.type('\x18');
  await app.settled();
});
