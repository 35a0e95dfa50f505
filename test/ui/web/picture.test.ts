/** The first page and the drawings, in a real Chromium. */

import { expect } from 'vitest';
import { inBrowser, isMoving, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

inBrowser('a switch of the first page stops its component, whose statechart opens by a click', async () => {
  const visitor = await visit(await serveWeb());
  const { page } = visitor;
  await isMoving(visitor);
  await page.getByRole('switch', { name: 'scheduler' }).click();
  await page.getByRole('button', { name: 'scheduler down' }).waitFor();
  await page.getByRole('button', { name: 'Delete a pod' }).click();
  await visitor.sees('without a node');
  await page.getByRole('button', { name: 'etcd leader' }).press('Enter');
  expect(await page.locator('dialog .current .title').textContent()).toBe('leader');
});
