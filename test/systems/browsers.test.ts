/** The package's web page in the engines of Firefox and Safari. `test/ui/web` tests the rest of it, in Chromium. */
import { expect, it } from 'vitest';
import { openFirefox, openWebKit } from './browsers.ts';
import { probedSite } from './probed-site.ts';

const FIRST_LESSON = 'en/learn/first-look.html';

it.each([
  ['Firefox', openFirefox],
  ['WebKit', openWebKit],
])('the first lesson is played to its end, and the editor opens, in %s', async (_name, open) => {
  const learner = await probedSite();
  const goesToStep = async (number: number) => {
    await learner.clicks('Next step');
    await learner.sees(`step ${number} of 6`);
  };
  await open(new URL(FIRST_LESSON, learner.address));
  await learner.isInLesson();
  await learner.enters('kubectl get deployment web');
  await learner.sees(/web +0\/0 +0 +0/);
  await goesToStep(2);
  await learner.clicks('nobody asked for pods');
  await learner.sees(/✓\s+nobody asked/);
  await goesToStep(3);
  await learner.enters('kubectl scale deployment web --replicas=3');
  await learner.sees('✓ Solved');
  await learner.enters('kubectl get deployment web');
  await learner.sees(/web +3\/3 +3 +3/);
  await goesToStep(4);
  await learner.clicks('the control plane');
  await goesToStep(5);
  await learner.enters('next');
  await learner.sees('step 6 of 6');
  await learner.sees('A nightly script scaled the Deployment');
  await learner.enters('nano web.yaml');
  // This key is shown only once CodeMirror runs.
  await learner.sees('Ctrl-M');
  await learner.clicks('Close');
  await learner.enters('echo closed-$((1 + 1))');
  await learner.sees('closed-2');
  expect(learner.problems).toEqual([]);
});
