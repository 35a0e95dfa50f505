/** The two arrangements of the scene, in a real Chromium. */

import { expect } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOf } from '../../../src/lessons/incidents/draft.ts';
import { inBrowser, phone, serveWeb, sharedBrowser, smallestPrint, type Visitor } from './browser.ts';

const visit = sharedBrowser();

const isWhole = ({ page }: Visitor, selector: string) =>
  page.evaluate<boolean>(`(({ scrollHeight, scrollWidth, clientHeight, clientWidth }) =>
    scrollHeight <= clientHeight + 1 && scrollWidth <= clientWidth + 1)(document.querySelector('${selector}'))`);

/** A link names only a seed, whose incident changes with the catalogue. */
function seedOf(system: string, cause: string): number {
  const catalogue = openCatalogue(nodeFiles);
  for (let seed = 1; seed < 10_000; seed++) {
    const draft = draftOf(catalogue, { seed, level: 1 }, 0);
    if (draft?.system.id === system && draft.causes[0]?.id === cause) return seed;
  }
  throw new Error(`no seed draws ${cause} in ${system}`);
}

inBrowser(
  "an incident's scene gives no cause away, stands still with reduced motion, and fits a phone",
  async () => {
    const learner = await visit(`${await serveWeb()}#incident=${seedOf('shop', 'pull-never')}&level=1`);
    const { page } = learner;
    const failing = page.getByRole('button', { name: /api-\w{5} ErrImageNeverPull$/ }).first();
    await failing.waitFor();
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(11);
    expect(await page.locator('.drawing .cause').count()).toBe(0);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await expect.poll(() => page.evaluate('document.getAnimations().length')).toBe(0);

    await page.setViewportSize({ width: 390, height: 844 });
    await expect.poll(() => isWhole(learner, '.sc-room')).toBe(true);
    expect(await page.locator('.drawing .a-service .name').allTextContents()).toEqual(['web', 'api', 'db']);
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(11);

    await page.setViewportSize({ width: 1366, height: 660 });
    await learner.enters('echo $((6 * 7))');
    await learner.sees(/^42$/m);
    expect((await page.locator('.output').boundingBox())?.height).toBeGreaterThan(200);

    await page.setViewportSize({ width: 1280, height: 800 });
    await failing.click();
    await learner.sees('X-ray: pod/shop/api-');
  },
  300_000,
);

inBrowser('on a phone, the scene keeps its room after a command, and a pod glides when `map` moves it', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=rolling-update`, {
    ...phone,
    viewport: { width: 390, height: 664 },
  });
  const { page } = learner;
  await page.locator('.sc-room .pod.ready').first().waitFor();
  const room = await page.locator('.sc-room').boundingBox();
  await learner.taps('Run: kubectl exec');
  await page.locator('.command[data-ran]').waitFor();
  expect(await page.locator('.sc-room').boundingBox()).toEqual(room);
  expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(11);

  await page.setViewportSize({ width: 1440, height: 900 });
  const pod = await page.locator('.sc-room .pod.ready').first().elementHandle();
  await page.locator('.sc-link').tap();
  await page.locator('.drawing .a-node').first().waitFor();
  expect(await pod?.isVisible()).toBe(true);
});
