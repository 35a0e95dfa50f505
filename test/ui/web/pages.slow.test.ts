/** The lists of lessons, the exam's pages and the menu, in a real Chromium. */

import { expect } from 'vitest';
import { inBrowser, isMoving, serveWeb, sharedBrowser, welcome } from './browser.ts';

const visit = sharedBrowser();

inBrowser('Back and Forward go through the first page, the lists and a lesson, which keeps its output', async () => {
  const address = await serveWeb();
  const learner = await visit(address);
  const { page } = learner;
  const follow = async (name: RegExp | string, path: string) => {
    await page.getByRole('link', { name }).first().click();
    await page.waitForURL(address + path);
  };
  await isMoving(learner);
  await follow('Course', 'en/lessons.html');
  await follow('Ways through the lessons', 'en/lessons.html#path=paths');
  await follow(/^First steps/, 'en/lessons.html#path=first-steps');
  await follow('Nobody home', 'en/learn/first-look.html');
  await learner.isInLesson();
  await learner.enters('echo $((6 * 7))');
  await learner.sees(/^42$/m);
  for (const text of [/^First steps\s+\d+ lessons/m, 'For a certification', 'Hardening drills', welcome]) {
    await page.goBack();
    await learner.sees(text);
  }
  await page.evaluate('history.go(4)');
  await learner.sees(/^42$/m);
  await follow('Español', 'es/learn/first-look.html');
  await page.goBack();
  await learner.sees(/^Primeros pasos\s+\d+ lecciones/m);
});

inBrowser('the map of skills opens from its link, and a skill leads to its lesson', async () => {
  const learner = await visit(`${await serveWeb()}#skills`);
  await learner.sees(/What to do next[\s\S]*Control plane/);
  await learner.page.locator('.skill summary', { hasText: 'Give a pod a Secret' }).click();
  await learner.page.locator('.skill[open] .lessons a').first().click();
  await learner.sees('step 1 of');
  await learner.page.goBack();
  await learner.sees('What to do next');
});

inBrowser('a practice exam loads its tasks, and shows a solution at the end', async () => {
  const learner = await visit(await serveWeb());
  await isMoving(learner);
  await learner.press('E');
  await learner.sees('Practice for CKA: 16 tasks');
  const button = (name: string) => learner.page.getByRole('button', { name, exact: true });
  await button('CKAD').click();
  await button('CKAD').and(learner.page.locator('[aria-pressed=true]')).click();
  await button('Fewer tasks').click();
  await learner.sees(/Practice for CKAD: 15 tasks[\s\S]*1:53:00/);
  await learner.press('Enter');
  await learner.sees(/Cluster 1 · context[\s\S]*1:5\d:\d\d[\s\S]*Weight \d+ % · on host/);
  await button('Flag').click();
  await button('Task 3: not begun').click();
  await learner.sees('Cluster 3 · context');
  expect(await button('Task 1: flagged').count()).toBe(1);
  await learner.page.goBack();
  await learner.sees('An exam is running');
  await learner.enters('exam end');
  await learner.sees('again ends the exam');
  await learner.enters('exam end');
  await learner.sees(/^0 %\s+▲ 66 points below the pass mark/m);
  expect(await learner.page.locator('.graded li').count()).toBe(15);
  await learner.press('ArrowRight');
  await learner.sees(/Task 1: [\s\S]*One solution/);
  await button('‹ Result').click();
  await learner.page.locator('.graded a').first().click();
  await learner.sees('step 1 of');
  await learner.page.goBack();
  await learner.sees('pass mark 66 %');
});

inBrowser('the menu names its groups, and folds away what throws work away', async () => {
  const learner = await visit(`${await serveWeb()}en/learn/first-look.html`);
  await learner.isInLesson();
  await learner.press('F10');
  expect(await learner.sees(/THIS LESSON[\s\S]*THE CLUSTER[\s\S]*FIND YOUR WAY[\s\S]*MORE/)).not.toContain('Restart');
  await learner.page.locator('dialog summary').click();
  await learner.sees('Restart');
});

inBrowser('a wrong address gets a page with the status 404, and a missing script gets none', async () => {
  const address = await serveWeb();
  const learner = await visit(`${address}no/such/page.html`);
  await learner.sees('No page at this address');
  await learner.page.getByRole('link', { name: 'Course' }).first().click();
  await learner.sees('Ways through the lessons');
  expect((await fetch(`${address}gone`, { headers: { accept: 'text/html' } })).status).toBe(404);
  expect(await (await fetch(`${address}gone.js`)).text()).toBe('Not found\n');
});
