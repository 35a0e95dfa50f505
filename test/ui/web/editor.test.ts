/** The page's editor, in a real Chromium. */

import { expect } from 'vitest';
import { inBrowser, inStorage, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

inBrowser('Ctrl-S in the editor stores the file, and closing asks before it discards a change', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`);
  await learner.isInLesson();
  await learner.enters('nano keep.txt');
  const editor = learner.page.locator('dialog textarea');
  await editor.fill('kept text\n');
  await learner.press('Control+s');
  await learner.sees('Saved');
  await editor.fill('other text\n');
  await learner.press('Escape');
  await learner.sees('Close again to discard');
  expect(JSON.stringify(await inStorage(learner, 'getAll()'))).toContain('kept text');
  await learner.press('Escape');
  await editor.waitFor({ state: 'detached' });
  await learner.enters('cat keep.txt');
  await learner.sees(/^kept text$/m);
});
