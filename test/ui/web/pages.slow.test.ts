/** The lists of lessons, the exam's pages and the menu, in a real Chromium. */

import { expect } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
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
  await follow(/^Practice/, 'en/lessons.html#path=practice');
  await follow('CKA exam', 'en/lessons.html#path=CKA');
  await follow('Course', 'en/lessons.html');
  await follow('Nobody home', 'en/learn/first-look.html');
  await learner.isInLesson();
  await learner.enters('echo $((6 * 7))');
  await learner.sees(/^42$/m);
  for (const text of ['Your first pod', 'Workloads & Scheduling', 'Hardening drills', welcome]) {
    await page.goBack();
    await learner.sees(text);
  }
  await page.evaluate('history.go(4)');
  await learner.sees(/^42$/m);
  await follow('Español', 'es/learn/first-look.html');
  await page.goBack();
  await learner.sees(/^Curso\s+0 de \d+/m);
});

inBrowser('arrows, Enter and Esc go through the entries and the course, and / searches', VARIATION, async () => {
  const learner = await visit(await serveWeb());
  const presses = async (...keys: string[]) => {
    for (const key of keys) await learner.press(key);
  };
  const focused = () => learner.page.locator(':focus').innerText();
  await isMoving(learner);
  expect(await learner.page.locator('.highlighted, .primary').count()).toBe(1);
  await presses('ArrowDown', 'Enter');
  expect(await learner.sees('Nobody home')).not.toContain('Your first pod');
  await presses('ArrowDown', 'ArrowRight', 'ArrowDown', 'ArrowDown');
  expect(await focused()).toContain('Your first pod');
  await presses('ArrowLeft', 'ArrowDown', 'ArrowDown');
  expect(await focused()).toContain('At work');
  await presses('Escape');
  await learner.sees(welcome);
  await presses('/');
  await learner.page.locator('input:focus').fill('CKAD');
  await learner.page.locator('.highlighted', { hasText: 'CKAD exam' }).waitFor();
  await presses('Enter');
  await learner.sees('Against the clock');
});

inBrowser('released links open their lists, and rows lead to the right exam and to a talk', async () => {
  const address = `${await serveWeb()}en/lessons.html`;
  const { page, sees } = await visit(`${address}#path=first-steps`);
  await sees('Your first pod');
  const lists = { incidents: 'Hardening drills', talk: 'Electives', CKAD: 'Against the clock' };
  for (const [path, text] of Object.entries(lists)) {
    await page.goto(`${address}#path=${path}`);
    await sees(text);
  }
  await page.getByRole('link', { name: 'Practice exam' }).click();
  await sees('Practice for CKAD');
  await page.reload();
  await sees('Practice for CKAD');
  await page.goto(`${address}#path=present`);
  await page.getByRole('link', { name: 'Demo: Scheduler' }).click();
  await sees('Next beat');
  // Like a lesson, a talk gets its entry in the history only when its cluster has started.
  await page.waitForURL(/present=scheduler/);
  // A demo has no drawing of the cluster, so its close-up has the whole canvas, and grows until it meets the canvas's height.
  const boxOf = (selector: string) => page.locator(selector).boundingBox();
  const shareOfHeight = async () => (await boxOf('.close-up'))!.height / (await boxOf('.figure'))!.height;
  await expect.poll(shareOfHeight, { timeout: 60_000 }).toBeGreaterThan(0.8);
  expect((await boxOf('.figure'))?.width).toBeGreaterThan(900);
  await page.goBack();
  await sees('The short talk');
});

inBrowser('the map of skills opens from its link, and a skill leads to its lesson', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#skills`);
  await learner.sees(/What to do next[\s\S]*Control plane/);
  await learner.page.locator('.skill summary', { hasText: 'Give a pod a Secret' }).click();
  await learner.page.locator('.skill[open] .list a').first().click();
  await learner.sees('step 1 of');
  await learner.page.goBack();
  await learner.sees('What to do next');
});

inBrowser(
  'a practice exam loads its tasks, survives a reload, and shows a solution at the end',
  VARIATION,
  async () => {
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
    await learner.enters('echo kept > a; echo wrote $?');
    await learner.sees('wrote 0');
    await learner.page.waitForTimeout(1_000);
    await learner.page.reload();
    await learner.sees('Cluster 3 · context');
    await learner.enters('tr a-z A-Z < a');
    await learner.sees('KEPT');
    expect(await button('Task 1: flagged').count()).toBe(1);
    await learner.enters('exam end');
    await learner.sees('again ends the exam');
    await learner.enters('exam end');
    await learner.sees(/^0 %\s+▲ 66 points below the pass mark/m);
    expect(await learner.page.locator('.graded li').count()).toBe(15);
    await learner.press('ArrowRight');
    await learner.sees(/Task 1: [\s\S]*One solution/);
    await button('Open its cluster').click();
    await learner.sees(/Review of task 1[\s\S]*as you left it/);
    await button('Back to the result').click();
    await learner.sees(/Task 1: [\s\S]*One solution/);
    await button('‹ Result').click();
    await learner.page.locator('.graded a').first().click();
    await learner.sees('step 1 of');
    await learner.page.goBack();
    await learner.sees('pass mark 66 %');
    await learner.page.reload();
    await learner.sees(/Earlier scores[\s\S]*CKAD, 15 tasks · 0 % · interrupted/);
    await button('Open its result').click();
    await learner.sees('was interrupted once');
  },
);

inBrowser('a button that asks does not confirm, however often it is pressed', VARIATION, async () => {
  const address = await serveWeb();
  const learner = await visit(address);
  const button = (name: string) => learner.page.getByRole('button', { name, exact: true });
  const pressTwice = async (name: string, question: string) => {
    await button(name).focus();
    await learner.press('Enter');
    await learner.press('Enter');
    await learner.sees(question);
    await button(name).dblclick();
    await learner.sees(question);
  };
  await isMoving(learner);
  await learner.press('E');
  await button('Begin').click();
  await learner.sees('Cluster 1 · context');
  await pressTwice('End exam', 'End the exam?');
  await button('Task 3: not begun').click();
  await learner.sees('Cluster 3 · context');
  await learner.page.waitForTimeout(1_000);

  const leave = async () => {
    await learner.page.goto('about:blank');
    await learner.page.goto(`${address}#view=exam&path=CKAD`);
    await learner.sees('You have an unfinished exam: CKA, 16 tasks');
  };
  await leave();
  await pressTwice('Replace the exam', 'Delete your unfinished exam');
  await leave();
  await learner.press('Enter');
  await learner.sees('Cluster 3 · context');
  await leave();
  await button('Replace the exam').click();
  await button('Yes, discard it').click();
  await learner.sees('Cluster 1 · context');
});

inBrowser('the menu names its groups, and folds away what throws work away', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}en/learn/first-look.html`);
  await learner.isInLesson();
  await learner.press('F10');
  expect(await learner.sees(/THIS LESSON[\s\S]*THE CLUSTER[\s\S]*FIND YOUR WAY[\s\S]*MORE/)).not.toContain('Restart');
  await learner.page.locator('dialog summary').click();
  await learner.sees('Restart');
});

inBrowser('the button that confirms a restart does not get the focus of the main button', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}en/learn/first-look.html`);
  const button = (name: string) => learner.page.getByRole('button', { name, exact: true });
  await learner.isInLesson();
  await learner.enters('echo $((6 * 7))');
  await learner.sees(/^42$/m);
  await learner.page.locator('.buttons .primary').first().focus();
  await learner.press('F10');
  await learner.page.locator('dialog summary').click();
  await button('Restart').press('Enter');
  await button('Start over').waitFor();
  expect(await button('Start over').and(learner.page.locator(':focus')).count()).toBe(0);
  await button('Start over').press('Enter');
  await expect.poll(() => learner.page.getByText(/^42$/).count(), { timeout: 60_000 }).toBe(0);
});

inBrowser('a wrong address gets a page with the status 404, and a missing script gets none', async () => {
  const address = await serveWeb();
  const learner = await visit(`${address}no/such/page.html`);
  await learner.sees('No page at this address');
  await learner.page.getByRole('link', { name: 'Course' }).first().click();
  await learner.sees('Electives');
  expect((await fetch(`${address}gone`, { headers: { accept: 'text/html' } })).status).toBe(404);
  expect(await (await fetch(`${address}gone.js`)).text()).toBe('Not found\n');
});
