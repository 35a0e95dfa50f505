/** The lists of lessons, the exam's pages and the menu, in a real Chromium. */

import { inBrowser, isMoving, serveWeb, sharedBrowser, welcome } from './browser.ts';

const visit = sharedBrowser();

inBrowser('Back and Forward go through the first page, the lists and a lesson, which keeps its output', async () => {
  const address = await serveWeb();
  const learner = await visit(address);
  const { page } = learner;
  const follow = async (name: string, path: string) => {
    await page.getByRole('link', { name }).first().click();
    await page.waitForURL(address + path);
  };
  await isMoving(learner);
  await follow('Lessons', 'en/lessons.html');
  await follow('First steps', 'en/lessons.html#path=first-steps');
  await follow('Nobody home', 'en/learn/first-look.html');
  await learner.isInLesson();
  await learner.enters('echo $((6 * 7))');
  await learner.sees(/^42$/m);
  for (const text of [/^First steps\s+0 of/m, 'Ways through the lessons', welcome]) {
    await page.goBack();
    await learner.sees(text);
  }
  await page.evaluate('history.go(3)');
  await learner.sees(/^42$/m);
  await follow('Español', 'es/learn/first-look.html');
  await page.goBack();
  await learner.sees(/^Primeros pasos\s+0 de/m);
});

inBrowser('a practice exam loads its tasks, and shows a solution at the end', async () => {
  const learner = await visit(await serveWeb());
  await isMoving(learner);
  await learner.press('E');
  await learner.sees('Practice for CKA: 16 tasks');
  await learner.press('Enter');
  await learner.sees(/Cluster 1 · context[\s\S]*Weight \d+ % · on host/);
  await learner.page.goBack();
  await learner.sees('An exam is running');
  await learner.enters('exam end');
  await learner.sees('again ends the exam');
  await learner.enters('exam end');
  await learner.sees('0 %. The real exam');
  await learner.press('ArrowRight');
  await learner.sees('One solution:');
});
