/** Lessons on a low phone in Spanish, whose texts are the longest, in a real Chromium. */

import { expect } from 'vitest';
import { OPENERS } from '../../../src/lessons/format/lesson/course.ts';
import { inBrowser, inStorage, phone, serveWeb, sharedBrowser, smallestPrint, type Visitor } from './browser.ts';

const visit = sharedBrowser();
const width = 390;
const height = 740;

async function open(lesson: string): Promise<Visitor> {
  const learner = await visit(`${await serveWeb()}#lesson=${lesson}&lang=es`, {
    ...phone,
    viewport: { width, height },
    reducedMotion: 'reduce',
  });
  await learner.isInLesson();
  return learner;
}

const boxOf = async ({ page }: Visitor, selector: string) => (await page.locator(selector).last().boundingBox())!;

/** @returns the text of each matching element that is wider or higher than its box */
const cutTexts = ({ page }: Visitor, selector: string) =>
  page.evaluate(`[...document.querySelectorAll('${selector}')]
    .filter((box) => box.scrollWidth > box.clientWidth || box.scrollHeight > box.clientHeight + 1)
    .map((box) => box.innerText)`);

inBrowser('a replay has one row of buttons, and no label, note or flag is cut', async () => {
  const learner = await open('api-server');
  const { page } = learner;
  await page.getByRole('textbox').fill('kubectl scale deployment web --replicas=4');
  await learner.press('Enter');
  await page.locator('.cu-move').waitFor();
  expect((await boxOf(learner, '.cu-move')).x).toBeGreaterThanOrEqual(0);
  for (const viewport of [
    { width: height, height: width },
    { width, height },
  ]) {
    await page.setViewportSize(viewport);
    await expect.poll(async () => (await boxOf(learner, '.work > .buttons')).height).toBeLessThan(70);
  }

  const picture = await boxOf(learner, '.cu-room');
  await learner.taps('Omitir la repetición');
  await page.locator('.sc-caption .sc-note').waitFor();
  expect(await cutTexts(learner, '.sc-caption, .sc-note')).toEqual([]);
  expect(await boxOf(learner, '.cu-room')).toEqual(picture);

  await learner.taps('Paso siguiente');
  await learner.taps('403 Forbidden');
  await learner.taps('Paso siguiente');
  await learner.sees('--as');
  const linesOfFlag = `[...document.querySelectorAll('.prose code')].find((code) => code.innerText === '--as').getClientRects().length`;
  expect(await page.evaluate(linesOfFlag)).toBe(1);
});

for (const link of ['scheduler&step=2', 'pod-network'])
  inBrowser(`beside a question, the close-up of ${link} drops details and keeps its print`, async () => {
    const learner = await open(link);
    await learner.page.setViewportSize({ width, height: 664 });
    await learner.page.locator('.work:has(.question) .cu-room').waitFor();
    await expect.poll(() => smallestPrint(learner)).toBeGreaterThanOrEqual(11);
  });

for (const lesson of OPENERS)
  inBrowser(`the close-up of ${lesson} has no print below 10 px on a low phone`, async () => {
    const learner = await open(lesson);
    await learner.page.setViewportSize({ width, height: 664 });
    await expect.poll(() => smallestPrint(learner)).toBeGreaterThanOrEqual(10);
  });

inBrowser(
  'the first screen has its Start, and a task of the first steps is composed or asks for a keyboard',
  async () => {
    const home = await visit(await serveWeb(), { ...phone, viewport: { width, height: 664 } });
    await home.sees('Start');
    expect((await boxOf(home, '.pitch .highlighted')).y).toBeLessThan(300);

    const learner = await open('first-deployment&step=create');
    await learner.taps('Componer');
    const words = ['kubectl', 'create', 'deployment', 'web', '--image=', 'nginx:1.27', '--replicas=', '3'];
    for (const name of words) await learner.page.locator('.choices').getByRole('button', { name, exact: true }).tap();
    await expect.poll(() => learner.page.getByRole('textbox').inputValue()).toContain('--replicas=3');
    await learner.taps('Ejecutar');
    await learner.sees('deployment.apps/web created');
    expect(await smallestPrint(learner)).toBeGreaterThanOrEqual(11);

    const writer = await open('first-manifest&step=write');
    await writer.page.getByText('Esta tarea necesita un teclado.').waitFor();
  },
);

inBrowser('an option stays in its place when it is chosen', async () => {
  const learner = await open('must-specify');
  const option = learner.page.locator('.option').last();
  await learner.sees('ResourceQuota');
  await option.scrollIntoViewIfNeeded();
  const before = await boxOf(learner, '.pane');
  await option.tap();
  await learner.sees('Paso siguiente');
  expect(await boxOf(learner, '.pane')).toEqual(before);
});

inBrowser('a scene leaves room for the task, and the first page then begins with the way back to it', async () => {
  const learner = await open('absent-guard');
  await learner.taps('Ejecutar: kubectl get deployment web');
  await learner.taps('Ejecutar: kubectl get pods');
  await learner.taps('Paso siguiente');
  await learner.sees('Consigue que');
  await expect.poll(() => cutTexts(learner, '.step')).toEqual([]);

  await learner.taps('Inicio');
  await learner.sees('Continuar');
  expect((await boxOf(learner, '.pitch .highlighted')).y).toBeLessThan(300);
});

inBrowser('a statechart keeps its size through output, a verdict and a question', async () => {
  const learner = await open('impatient-probe');
  const { page } = learner;
  await page.setViewportSize({ width, height: 844 });
  await expect.poll(async () => (await boxOf(learner, '.pane')).height).toBe(width);
  const before = await boxOf(learner, '.pane');
  await learner.taps('Ejecutar: kubectl logs');
  await page.locator('.option').first().tap();
  await learner.taps('Paso siguiente');
  await learner.taps('Ejecutar: kubectl events');
  await page.locator('.remarks .verdict').first().waitFor();
  expect(await boxOf(learner, '.pane')).toEqual(before);
  await learner.taps('Paso siguiente');
  await page.locator('.question').waitFor();
  expect(await boxOf(learner, '.pane')).toEqual(before);
});

inBrowser('beside the editor, only the files of the text can be tapped, because the shell is hidden', async () => {
  const { page } = await open('kubelet');
  const tappable = `[...document.querySelectorAll('.reading :is(.usable, .term)')]
    .filter((each) => getComputedStyle(each).pointerEvents !== 'none')
    .map((each) => each.innerText)`;
  expect(await page.evaluate(tappable)).toContain('kubectl apply');
  await page.locator('.usable', { hasText: 'hello.yaml' }).tap();
  await page.locator('.cm-content').waitFor();
  expect(await page.evaluate(tappable)).toEqual(['hello.yaml']);
});

inBrowser('the first page offers no Start to a learner whose progress is still loading', async () => {
  const learner = await open('absent-guard');
  const { page } = learner;
  await learner.taps('Ejecutar: kubectl get deployment web');
  await learner.taps('Ejecutar: kubectl get pods');
  await learner.taps('Paso siguiente');
  await learner.sees('paso 2 de');
  await learner.taps('Inicio');
  await learner.sees('Continuar');
  const entriesTop = (await boxOf(learner, '.pitch .choice')).y;

  let release = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/worker.js', (route) => held.then(() => route.continue()));
  await page.reload();
  await learner.sees('Cargando tu progreso');
  expect(await page.locator('.pitch .highlighted a').isVisible()).toBe(false);
  expect((await boxOf(learner, '.pitch .choice')).y).toBe(entriesTop);
  release();
  await learner.sees('Continuar');

  await page.goto(`${await serveWeb()}docs/index.html`);
  await inStorage(learner, 'clear()');
  await page.goto(await serveWeb());
  await page.locator('.pitch .highlighted a[href*="first-look"]').waitFor();
});
