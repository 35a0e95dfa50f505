/** The path and the machines, in a real Chromium. */

import { expect } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOf } from '../../../src/lessons/incidents/draft.ts';
import { inBrowser, phone, serveWeb, sharedBrowser, type Visitor } from './browser.ts';

const visit = sharedBrowser();

/** The size on the screen of the smallest print of the scene, also inside a drawing that is scaled. */
const smallestPrint = ({ page }: Visitor) =>
  page.evaluate<number>(`Math.min(...[...document.querySelectorAll('.sc-scene *')]
    .filter((each) => each.getBoundingClientRect().width > 0 && [...each.childNodes].some(({ data }) => data?.trim()))
    .map((each) => parseFloat(getComputedStyle(each).fontSize) * (each.getScreenCTM?.().a ?? 1)))`);

const isWhole = ({ page }: Visitor, selector: string) =>
  page.evaluate<boolean>(`(({ scrollHeight, scrollWidth, clientHeight, clientWidth }) =>
    scrollHeight <= clientHeight + 1 && scrollWidth <= clientWidth + 1)(document.querySelector('${selector}'))`);

const pathsOf = ({ page }: Visitor, selector: string) =>
  page.evaluate<string[]>(`[...document.querySelectorAll('${selector}')].map((path) => path.getAttribute('d'))`);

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
  "an incident's path names the owner of a failing pod, moves dots only on its wires, and runs downwards on a phone",
  async () => {
    const learner = await visit(`${await serveWeb()}#incident=${seedOf('shop', 'pull-never')}&level=1`);
    const { page } = learner;
    const failing = page.getByRole('button', { name: /^api\s?-…-\w{5} ErrImageNeverPull$/ });
    await failing.waitFor();
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(12);
    expect(await page.locator('.sc-cause, .sc-broken').count()).toBe(0);

    await page.locator('.sc-dot').first().waitFor({ state: 'attached' });
    expect(await pathsOf(learner, '.sc-wire > path')).toEqual(
      expect.arrayContaining(await pathsOf(learner, '.sc-dot')),
    );
    await page.emulateMedia({ reducedMotion: 'reduce' });
    expect(await page.evaluate('document.getAnimations().length')).toBe(0);

    await page.setViewportSize({ width: 390, height: 844 });
    await page.locator('.sc-scene[data-form="down"]').waitFor();
    expect(await page.locator('.sc-tier strong').allInnerTexts()).toEqual(
      ['shop', 'web', 'web', 'api', 'api', 'db', 'db'].map((name) => expect.stringContaining(name)),
    );
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(12);
    expect(await isWhole(learner, '.sc-scene')).toBe(true);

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

inBrowser(
  'the machines leave the commands of a step whole on a phone, and are the panorama in a wide window',
  async () => {
    const learner = await visit(`${await serveWeb()}#lesson=two-of-eight`, phone);
    const { page } = learner;
    await learner.isInLesson();
    await learner.sees('3 Pending');
    await page.locator('.command').first().tap();
    await page.locator('.command[data-ran]').waitFor();
    await learner.sees('UP-TO-DATE');
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(12);
    const [reading, command] = await Promise.all(
      ['.reading', '.command'].map((part) => page.locator(part).last().boundingBox()),
    );
    expect(command!.y + command!.height).toBeLessThanOrEqual(reading!.y + reading!.height);

    await page.setViewportSize({ width: 1280, height: 800 });
    await page.locator('.sc-panorama .owner', { hasText: 'cart' }).first().waitFor();
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(11.99);
    await page.locator('.term', { hasText: 'namespace' }).tap();
    await learner.sees('A part of the cluster with its own names');
  },
);
