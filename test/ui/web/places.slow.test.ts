/** The four places of the working screen, in a real Chromium. */

import { expect } from 'vitest';
import { inBrowser, phone, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();
const lowPhone = { ...phone, viewport: { width: 390, height: 664 } };

for (const [device, options] of [
  ['a low phone', lowPhone],
  ['a laptop', {}],
] as const)
  inBrowser(`on ${device}, nothing moves within a step, and the tutor speaks only above the prompt`, async () => {
    const learner = await visit(`${await serveWeb()}#lesson=first-look&step=3&lang=es`, options);
    const { page } = learner;
    const places = () =>
      Promise.all(
        ['.pane', '.sc-room', '.step', '.command', '.prompt'].map((part) => page.locator(part).boundingBox()),
      );
    const runs = async (line: string, answer: RegExp | string) => {
      await page.getByRole('textbox').fill(line);
      await learner.press('Enter');
      await page.getByRole('textbox').blur();
      await learner.sees(answer);
    };
    const remarks = page.locator('.remarks .verdict');
    await learner.isInLesson();
    await learner.sees('Ahora:');
    const before = await places();

    await runs('seq 1001 1100', /^1100$/m);
    expect(await places()).toEqual(before);
    await runs('pista', 'Pista:');
    const hint = await remarks.last().innerText();
    expect(await places()).toEqual(before);
    await runs('kubectl get pods', /^visitor +1/m);
    await expect.poll(() => remarks.allInnerTexts()).not.toContain(hint);
    expect(await places()).toEqual(before);
    expect(await page.locator('.output .verdict').count()).toBe(0);

    await page.locator('.prompt .zoom').click();
    await page.locator('.output .verdict', { hasText: 'Pista:' }).waitFor();
  });

inBrowser('on a low phone, a verdict below another remark takes no room from a long question', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look&step=4&lang=es`, lowPhone);
  const words = learner.page.locator('.step');
  await learner.isInLesson();
  await learner.sees('Un enlace abrió este paso');
  const before = await words.boundingBox();
  await learner.page.locator('.option').first().tap();
  await learner.sees('Elegiste:');
  expect(await words.boundingBox()).toEqual(before);
});
