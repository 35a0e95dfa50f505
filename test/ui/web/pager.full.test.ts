/** The pager in a real Chromium, with keys, the wheel and a finger. */

import { expect } from 'vitest';
import { inBrowser, phone, serveWeb, sharedBrowser, type Visitor } from './browser.ts';

const visit = sharedBrowser();
const patiently = { timeout: 30_000 };

const topOf = ({ page }: Visitor) => page.locator('.pager-row').first().textContent();
const isClosed = ({ page }: Visitor) => page.locator('dialog.pager').waitFor({ state: 'detached' });

/** Waits until the rows fill the box: the last one is inside it, and no other would be. */
async function fillsBox({ page }: Visitor): Promise<void> {
  const freeRows = async () => {
    const row = (await page.locator('.pager-row').last().boundingBox())!;
    const box = (await page.locator('.pager .content').boundingBox())!;
    return (box.y + box.height - row.y - row.height) / row.height;
  };
  await expect.poll(freeRows, patiently).toSatisfy((free: number) => free >= 0 && free < 1.5);
}

inBrowser('less and PgUp open the pager, which takes keys and the wheel and returns to the prompt', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`);
  const { page } = learner;
  const top = expect.poll(() => topOf(learner), patiently);
  await learner.isInLesson();
  await learner.enters('seq 300 | less');
  await fillsBox(learner);
  await learner.press('j');
  await top.toBe('2');
  await learner.enters('/^15.');
  await top.toBe('150');
  expect(await page.locator('.pager mark').count()).toBe(10);
  await learner.press('n');
  await top.toBe('151');
  await page.locator('.pager .content').hover();
  await page.mouse.wheel(0, 205);
  await top.toBe('161');
  await learner.press('q');
  await isClosed(learner);

  await learner.enters('seq 401 500');
  await learner.sees('500');
  await learner.press('PageUp');
  await top.toBe('$ seq 401 500');
  await learner.press('Escape');
  await isClosed(learner);
  await learner.enters('echo $((6 * 7))nd');
  await learner.sees('42nd');
});

inBrowser('on a phone, a finger moves the text, and a button closes the pager', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`, phone);
  const { page } = learner;
  await learner.isInLesson();
  await page.getByRole('textbox').tap();
  await learner.enters('seq 300 | less');
  await fillsBox(learner);
  const touch = await page.context().newCDPSession(page);
  for (const y of [500, 400, 300, 140])
    await touch.send('Input.dispatchTouchEvent', {
      type: y === 500 ? 'touchStart' : 'touchMove',
      touchPoints: [{ x: 25, y }],
    });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect.poll(() => topOf(learner), patiently).toBe('21');
  await learner.taps('Close');
  await isClosed(learner);
});
