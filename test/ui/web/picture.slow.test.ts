/** The arrangement by node, on the first page and in the sandbox, in a real Chromium. */

import { expect } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { inBrowser, isMoving, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

inBrowser('a switch of the first page stops its component, whose close-up opens by a click', async () => {
  const visitor = await visit(await serveWeb());
  const { page } = visitor;
  await isMoving(visitor);
  await page.getByRole('switch', { name: 'scheduler' }).click();
  await page.getByRole('button', { name: 'scheduler removed' }).waitFor();
  await page.getByRole('link', { name: 'How the scheduler works' }).waitFor();
  await page.getByRole('button', { name: 'Delete a pod' }).click();
  await visitor.sees('1 Pending');
  await page.getByRole('button', { name: 'etcd running' }).press('Enter');
  await visitor.sees('X-ray: cp-1/etcd');
  expect(await page.locator('dialog .close-up').count()).toBe(1);

  // Back closes the X-ray, and neither its button nor its link leaves an entry in the history.
  const dialog = page.locator('dialog');
  const depth = () => page.evaluate('history.state?.depth ?? 0');
  await page.goBack();
  await dialog.waitFor({ state: 'detached' });
  for (const [role, name] of [
    ['button', 'Close'],
    ['link', 'How etcd works'],
  ] as const) {
    await expect.poll(depth, { timeout: 30_000 }).toBe(0);
    await page.getByRole('button', { name: 'etcd running' }).press('Enter');
    await dialog.getByRole(role, { name, exact: role === 'button' }).click();
    await dialog.waitFor({ state: 'detached' });
  }
  await page.waitForURL(/learn\/etcd/);
  await page.goBack();
  await page.getByRole('switch', { name: 'scheduler' }).waitFor();
  expect(await depth()).toBe(0);
});

inBrowser('a pod that is gone keeps its wire, on which a request is lost', VARIATION, async () => {
  const visitor = await visit(await serveWeb());
  const { page } = visitor;
  await isMoving(visitor);
  await page.getByRole('switch', { name: 'kube-proxy' }).click();
  await visitor.sees('frozen');
  await page.getByRole('button', { name: 'Delete a pod' }).click();
  await page.locator('.pod.gone').first().waitFor();
  await page.locator('.broken > .lost').first().waitFor({ state: 'attached' });
  // One wire leads from the visitor to the Service, and one to each of the two pods that are left.
  expect(await page.locator('.wire.request.good').count()).toBe(3);
  expect(await page.locator('.wire.request.broken').count()).toBe(1);
});

inBrowser(
  'a new pod travels from the scheduler to its node, unless the visitor prefers reduced motion',
  VARIATION,
  async () => {
    const visitor = await visit(`${await serveWeb()}#view=sandbox`);
    const { page } = visitor;
    await visitor.isInLesson();
    await visitor.enters('kubectl run zero --image=nginx:1.27');
    await page.locator('.drawing .pod', { hasText: 'zero' }).waitFor();
    // A pod that a frame has shown at the scheduler glides by a transition. Any other is animated from there.
    await page.evaluate(`const { animate } = Element.prototype;
    window.arrivals = new Set();
    const note = (shape) => shape.matches('.pod.starting') && arrivals.add(shape.dataset.key.split('/').at(-1));
    document.addEventListener('transitionrun', ({ propertyName, target }) => propertyName === 'transform' && note(target));
    Element.prototype.animate = function (...given) { note(this); return animate.apply(this, given); };`);
    // Its image does not exist, so it stays at the start however late the next frame is drawn.
    await visitor.enters('kubectl run first --image=no-such-image');
    await page.getByRole('button', { name: /^(Pod )?first (Err|Image)/ }).waitFor();
    await expect.poll(() => page.evaluate('arrivals.has("first")')).toBe(true);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await visitor.enters('kubectl run second --image=no-such-image');
    await page.getByRole('button', { name: /^(Pod )?second (Err|Image)/ }).waitFor();
    expect(await page.evaluate('arrivals.has("second")')).toBe(false);
  },
);
