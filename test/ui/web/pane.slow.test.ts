/** The pane beside the shell, in a real Chromium. */

import { expect } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { inBrowser, phone, serveWeb, sharedBrowser, type Visitor } from './browser.ts';

const visit = sharedBrowser();

const isOn = ({ page }: Visitor, name: string) => page.getByRole('tab', { name, selected: true }).waitFor();
const boxOf = async ({ page }: Visitor, selector: string) => (await page.locator(selector).boundingBox())!;

/** The label of each control above the scene, or `cut off`. */
const labels = `[...document.querySelectorAll(':is(header, .pane-bar) :is(a, button):not(.for-readers)')]
  .filter((control) => control.checkVisibility())
  .map((control) => control.getBoundingClientRect().right > 390 || control.scrollWidth > control.clientWidth ? 'cut off' : control.innerText.trim())
  .join(', ')`;

inBrowser(
  'on a phone in Spanish, the first lesson has two controls above its scene, and all of the sandbox fit',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}#lesson=first-look&lang=es`, phone);
    await learner.isInLesson();
    expect(await learner.page.evaluate(labels)).toBe('Inicio, Menú');
    await learner.chooses('Modo libre');
    await learner.taps('Reloj');
    await learner.sees('Pausar');
    expect(await learner.page.evaluate(labels)).toBe(
      'Inicio, Menú, Dibujo, Radiografía, Cronología, Traza, ¿Por qué?, Reloj, Pausar, Un evento, Próximo suceso, 10 s atrás, Más lento, Más rápido',
    );
  },
);

inBrowser('words select the tabs, and a command changes the view that is shown beside it', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`);
  const { page } = learner;
  await learner.isInLesson();
  await learner.enters('xray deployment/web');
  await isOn(learner, 'X-ray');
  await page.getByRole('button', { name: 'YAML' }).click();
  await learner.sees(/^ {2}replicas: 0$/m);
  // After a click in the view, letters still type at the prompt.
  await page.locator('pre.data').click();
  await learner.enters('kubectl scale deployment web --replicas=2');
  expect(await learner.sees(/^ {2}replicas: 2$/m)).toContain('broken on purpose');
  await learner.enters('trace');
  await isOn(learner, 'Trace');
  await page.getByRole('cell', { name: 'PATCH deployments default/web scale' }).waitFor();
  await learner.press('Escape');
  await isOn(learner, 'X-ray');
  // The remark and the output lie between the prompt and the view.
  for (let stop = 0; stop < 3; stop++) await learner.press('Shift+Tab');
  await learner.press('ArrowRight');
  await expect.poll(() => page.locator('.view > .tabs .primary').innerText()).not.toBe('YAML');
  await learner.enters('timeline');
  await isOn(learner, 'Timeline');
  await page.getByRole('tab', { name: 'Scene' }).click();
  await learner.isInLesson();
  await page.getByRole('tablist').waitFor({ state: 'detached' });
  expect(await page.locator('dialog').count()).toBe(0);
});

inBrowser('the timeline marks a command and a fault as they happen, and a pin leads to its moment', async () => {
  const learner = await visit(`${await serveWeb()}#view=sandbox`);
  const { page } = learner;
  const button = (name: RegExp | string) => page.getByRole('button', { name });
  await learner.isInLesson();
  await learner.enters('timeline');
  await learner.enters('kubectl create configmap marked; sleep 5');
  await learner.sees('configmap/marked created');
  await learner.enters('fault inject power node-2');
  await button(/fault: power node-2/).waitFor();
  await button(/^Clock$/).click();
  await button(/^Pause$/).waitFor();
  await button(/you: kubectl create configmap marked/).click();
  await learner.sees('The cluster as it was at');
  await button('Resume').waitFor();
  await button('Differences').click();
  await learner.sees(/new\s+configmap default\/marked/);
  await learner.enters('kubectl get configmap marked -o name');
  await learner.sees(/The cluster now[\s\S]*^configmap\/marked$/m);
  await button(/^Pause$/).waitFor();
});

inBrowser('the tab for why asks before it gives the answer of a lesson away', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=service-selector`);
  const tab = learner.page.getByRole('tab', { name: 'Why?' });
  await learner.isInLesson();
  await learner.chooses('Why?');
  expect(await learner.sees('gives the whole answer away')).not.toContain('Why: ');
  await tab.click();
  await isOn(learner, 'Why?');
  await learner.sees(/Why: [\s\S]*selector/);
});

inBrowser(
  'the scene keeps its height, the shell has the rest of the window, and a hidden tab draws nothing',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}#view=sandbox`);
    await learner.isInLesson();
    // The scene changes while the cluster boots, and a command waits for the end of that.
    await learner.enters('echo $((5 * 5))');
    await learner.sees(/^25$/m);
    const scene = await boxOf(learner, '.figure');
    await learner.enters('seq 1001 1100');
    await learner.sees(/^1100$/m);
    expect((await boxOf(learner, '.shell')).height).toBeGreaterThan(200);
    expect(await boxOf(learner, '.figure')).toEqual(scene);

    const setHidden = (isHidden: boolean) =>
      learner.page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'))`);
    await setHidden(true);
    await learner.enters('echo $((6 * 7))');
    await learner.page.waitForTimeout(1_500);
    expect(await learner.screen()).not.toMatch(/^42$/m);
    await setHidden(false);
    await learner.sees(/^42$/m);
  },
);

inBrowser(
  'a phone composes a command by tapping, sees its replay, and then a question from its beginning',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}#lesson=scheduler`, {
      ...phone,
      viewport: { width: 390, height: 664 },
    });
    const { page } = learner;
    await learner.isInLesson();
    await page.locator('.usable', { hasText: 'kubectl scale' }).tap();
    for (const name of ['deployment', 'batch', '--replicas=', '1'])
      await page.locator('.choices').getByRole('button', { name, exact: true }).tap();
    await learner.sees('$ kubectl scale deployment batch --replicas=1');
    await page.getByRole('textbox').tap();
    await learner.press('Enter');
    await page.locator('.sc-replay').waitFor();
    await page.locator('.keys').waitFor({ state: 'hidden' });
    expect((await boxOf(learner, '.pane')).height).toBeGreaterThan(250);
    await learner.taps('Skip the replay');
    await learner.taps('Next step');
    await page.locator('.question').waitFor();
    expect((await boxOf(learner, '.reading')).y).toBe((await boxOf(learner, '.step')).y);
    for (const viewport of [
      { width: 390, height: 664 },
      { width: 680, height: 420 },
    ]) {
      await page.setViewportSize(viewport);
      const hiddenPixels = async () => {
        const [words, question] = [await boxOf(learner, '.step'), await boxOf(learner, '.question')];
        return Math.max(words.y - question.y, question.y + question.height - words.y - words.height);
      };
      await learner.taps('Choose an answer');
      await expect.poll(hiddenPixels).toBeLessThanOrEqual(1);
      expect((await boxOf(learner, '.cu-drawing')).height).toBeGreaterThan(80);
    }
    expect((await boxOf(learner, '.prompt')).height).toBe(0);
    await learner.taps('type a command');
    await learner.enters('echo $((6 * 7))');
    await learner.sees(/^42$/m);
  },
);

inBrowser('the editor stands below the task on a phone, and keeps its text behind another tab', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`, phone);
  const { page } = learner;
  await learner.isInLesson();
  await learner.enters('nano notes.txt');
  await isOn(learner, 'notes.txt');
  await page.locator('.cm-content').fill('not saved');
  const step = await boxOf(learner, '.step');
  expect(step.height).toBeGreaterThan(60);
  expect(step.y + step.height).toBeLessThan((await boxOf(learner, '.file-editor')).y);
  await learner.chooses('Trace');
  await learner.sees('who tells whom');
  await page.getByRole('tab', { name: 'notes.txt' }).tap();
  expect(await page.locator('.cm-content').innerText()).toBe('not saved');
});

inBrowser(
  "a speaker's keys work while a view stands in the scene's place, and choose what is there",
  VARIATION,
  async () => {
    const speaker = await visit(`${await serveWeb()}#present=first-look`);
    const title = speaker.page.locator('.scenery .view h2').first();
    await speaker.isInLesson();
    await speaker.chooses('X-ray');
    await expect.poll(() => title.textContent()).toContain('X-ray');
    await speaker.press('Alt+3');
    await expect.poll(() => title.textContent()).toContain('Trace');
    await speaker.press('Alt+2');
    await title.waitFor({ state: 'detached' });
    await speaker.isInLesson();
  },
);

inBrowser('a replay has a slider, ignores a press too many, and leaves the next touch to a motion', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=controllers`);
  const { page } = learner;
  await learner.isInLesson();
  const more = page.locator('.pc-step').last();
  await more.click();
  const slider = page.getByRole('slider', { name: 'Step of the replay' });
  await slider.press('ArrowRight');
  await page.locator('.sc-hops b', { hasText: /^2\// }).waitFor();
  await slider.press('Enter');
  await expect.poll(() => slider.getAttribute('aria-valuetext')).toMatch(/^3 of \d+$/);
  await slider.press('End');
  await page.getByRole('button', { name: 'End the replay' }).dblclick({ delay: 100 });
  await page.locator('.work:not([data-replaying]) > .buttons .primary:not([aria-disabled])').waitFor();
  expect(await learner.screen()).toMatch(/step 1 of/i);
  expect(await page.locator('.output').innerText()).not.toContain('kubectl delete');

  await more.click();
  await page.locator('.work:not(:has(.sc-replay)) .cu-move').waitFor();
  await page.locator('.cu-move').waitFor({ state: 'detached' });
  expect(await page.locator('.pc-replicas b').innerText()).toBe('5');
});
