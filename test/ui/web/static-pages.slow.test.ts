/** The pages that `web --out` writes, as a search engine, a link preview and a browser without scripts get them. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { CHAPTERS, OPENERS } from '../../../src/lessons/format/lesson/course.ts';
import { bin } from '../../support/built-program.ts';
import { inBrowser, isMoving, phone, serveFiles, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();
const folder = mkdtempSync(join(tmpdir(), 'k8sd-site-'));
const site = join(folder, 'site');
const published = 'https://example.org/tutor/';
const markup = '"></script><i>x</i>';
const read = (path: string) => readFileSync(join(site, path), 'utf8');
const run = (...words: string[]) => execFileSync(process.execPath, [bin, ...words], { cwd: folder, encoding: 'utf8' });

beforeAll(() => {
  run('new-lesson', 'mine');
  const text = join(folder, 'mine/en.md');
  writeFileSync(text, readFileSync(text, 'utf8').replace(/^# .*\n.*/m, `# A ${markup}\nB ${markup} [c](javascript:d)`));
  run('web', '--out', 'site', '--lessons', 'mine', '--link', published.slice(0, -1));
});

test('every lesson has a page in both languages, with its title, subject, description, preview and first step', () => {
  const lessons = JSON.parse(run('lessons', '--json'));
  expect(lessons.length).toBeGreaterThan(100);
  for (const { id, title, subject } of lessons)
    for (const language of ['en', 'es']) {
      const html = read(`${language}/learn/${id}.html`).replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
      expect(html).toContain(`<html lang="${language}">`);
      expect(/<title>.*/.exec(html)?.[0]).toSatisfy((line: string) =>
        [title[language], subject[language], 'Kubernetes'].every((part) => line.includes(part)),
      );
      expect(html).toMatch(/name="description" content="[^>]{20}/);
      expect(html).toContain(`property="og:image" content="${published}${language}/learn/${id}.png"`);
      expect(html).toMatch(/class="reading"[^>]*><div class="prose"><(p|h2|blockquote)>/);
      expect(html).toMatch(/<noscript>.*<details><summary>.*<h2>.*<\/details>/s);
    }
});

test('every page names its canonical address, and the sitemap lists each of those once', () => {
  const canonicalOf = (path: string) => /<link rel="canonical" href="(.*)">/.exec(read(path))?.[1];
  const pages = readdirSync(site, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.html'));
  const listed = Array.from(read('sitemap.xml').matchAll(/<loc>(.*)<\/loc>/g), ([, address]) => address);
  const originals = pages.filter((path) => canonicalOf(path) === published + path);
  expect(listed.sort()).toEqual(originals.map((path) => published + path).sort());
  expect(originals).toEqual(expect.arrayContaining(['es/learn/etcd.html', 'en/lessons.html', 'docs/usage.html']));
  expect(pages.filter((path) => !listed.includes(canonicalOf(path)))).toEqual(['404.html']);
  expect(canonicalOf('index.html')).toBe(`${published}en/index.html`);
});

test("each chapter's first lesson has its picture", () => {
  for (const id of OPENERS)
    for (const language of ['en', 'es']) expect(read(`${language}/learn/${id}.html`)).toContain('class="close-up');
});

test("each chapter has its picture in the course's list, and the first page has none of them", () => {
  for (const language of ['en', 'es']) {
    expect(read(`${language}/lessons.html`).match(/class="chapter-picture"/g)).toHaveLength(CHAPTERS.length);
    expect(read(`${language}/index.html`)).not.toContain('chapter-picture');
  }
});

test('a page of the docs has its language and description, and links to the other language', () => {
  for (const name of ['index', 'readme', 'first-session', 'usage', 'lessons', 'keys', 'terminal']) {
    const [english, spanish] = [read(`docs/${name}.html`), read(`docs/${name}.es.html`)];
    expect(english).toContain('<html lang="en">');
    expect(spanish).toContain('<html lang="es">');
    expect(english).toContain(`href="${name}.es.html"`);
    expect(spanish).toContain(`href="${name}.html"`);
    for (const html of [english, spanish]) expect(html).toMatch(/name="description" content="[^>]{20}/);
  }
  expect(read('docs/cluster-file.html')).toContain('id="own-images"');
});

test('the index of the docs leads to every page, and their diagrams are drawn', () => {
  const index = ['index', 'index.es', 'fidelity']
    .map((name) => /<nav id="all-pages".*<\/nav>/s.exec(read(`docs/${name}.html`)))
    .join();
  const pages = readdirSync(join(site, 'docs'), { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.html'),
  );
  expect(pages.filter((path) => !index.includes(`href="${path}"`))).toEqual([]);
  expect(read('docs/components.html')).not.toContain('stateDiagram');
  expect(read('docs/components.html')).toMatch(/<text[^>]*>preCandidate</);
});

test("the README's page shows the film, and its link to the manual leads to the index", () => {
  for (const language of ['', '.es']) {
    const [page = ''] = read(`docs/readme${language}.html`).split('<nav id="all-pages"');
    expect(page).toContain(`src="film${language}.svg"`);
    expect(page).toContain(`href="index${language}.html"`);
  }
});

test('404.html links into the published folder', () => {
  expect(read('404.html')).toContain('href="/tutor/en/lessons.html"');
});

test('every link, anchor and image of every page exists', () => {
  const pages = readdirSync(site, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.html'));
  const broken = pages.flatMap((page) =>
    [...read(page).matchAll(/(?:href|src|image" content)="([^"#]+)#?([^"]*)"/g)].flatMap(
      ([, written = '', anchor = '']) => {
        const link = written.startsWith('/') ? new URL(written, published).href : written;
        if (/^https?:/.test(link) && !link.startsWith(published)) return [];
        const path = link.startsWith(published) ? link.slice(published.length) : join(dirname(page), link);
        const hasAnchor = () => anchor === '' || !path.startsWith('docs') || read(path).includes(`id="${anchor}"`);
        return existsSync(join(site, path)) && hasAnchor() ? [] : `${page}: ${link}#${anchor}`;
      },
    ),
  );
  expect(pages).toContain('docs/fidelity/etcd.html');
  expect(broken).toEqual([]);
});

inBrowser(
  "a page is readable without scripts, an author's markup stays text, and the preview is an image",
  async () => {
    const { address } = await serveFiles((path) => readFileSync(join(site, path)));
    const { page } = await visit(`${address}en/learn/first-look.html`, { javaScriptEnabled: false });
    expect(await page.getByText('broken on purpose').isVisible()).toBe(true);

    await page.goto(`${address}en/lessons.html`);
    await page.locator('summary', { hasText: /^etcd/ }).click();
    await page.locator('[open] summary', { hasText: 'More cases' }).click();
    expect(await page.getByRole('link', { name: 'The API stops during maintenance' }).isVisible()).toBe(true);

    const learner = await visit(`${address}en/learn/mine.html`);
    expect(read('en/learn/mine.html')).not.toMatch(/<i>|href="javascript/);
    await learner.isInLesson();
    expect(await learner.page.locator('h1').textContent()).toBe(`A ${markup}`);
    const size = `fetch('mine.png').then((answer) => answer.blob()).then(createImageBitmap).then(({ width, height }) => [width, height])`;
    expect(await learner.page.evaluate(size)).toEqual([1200, 630]);
  },
);

inBrowser('the first page repeats recorded requests until the simulator runs, unless motion is reduced', async () => {
  const { address } = await serveFiles((path) => readFileSync(join(site, path)));
  const moving = `document.getAnimations().filter(({ animationName }) => animationName === 'travel-and-wait').length`;
  const { page } = await visit(`${address}en/index.html`, { javaScriptEnabled: false });
  expect(await page.evaluate(moving)).toBe(8);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(await page.evaluate(moving)).toBe(0);

  const visitor = await visit(`${address}en/index.html`);
  await isMoving(visitor);
  await visitor.page.locator('.recorded').last().waitFor({ state: 'detached' });
});

inBrowser('without scripts, a narrow phone shows the whole picture, and answers only when unfolded', async () => {
  const { address } = await serveFiles((path) => readFileSync(join(site, path)));
  const viewport = { width: 360, height: 740 };
  const { page } = await visit(`${address}en/learn/etcd.html`, { ...phone, viewport, javaScriptEnabled: false });
  const picture = await page.locator('.close-up').boundingBox();
  expect(picture?.x).toBeGreaterThanOrEqual(0);
  expect(picture?.width).toBeGreaterThan(300);
  const answer = page.locator('.explanation .answer').first();
  expect(await answer.isVisible()).toBe(false);
  await page.locator('.explanation summary').tap();
  expect(await answer.isVisible()).toBe(true);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(viewport.width);
});

inBrowser('with scripts, the first picture takes a click at once, and the title stays', async () => {
  const { address } = await serveFiles((path) => readFileSync(join(site, path)));
  const { page, screen, sees } = await visit(`${address}en/learn/etcd.html`);
  await page.getByRole('button', { name: 'Write' }).click();
  await sees('etcdctl put');
  expect(read('en/learn/etcd.html')).toContain(`<title>${await page.title()}</title>`);
  expect(await screen()).not.toContain('Read the whole lesson');
});

inBrowser("a link from the root to a chapter's first lesson keeps to the root's policy", async () => {
  const { address } = await serveFiles((path) => readFileSync(join(site, path)));
  const { page, isInLesson } = await visit(`${address}#lesson=scheduler&lang=es`);
  await isInLesson();
  expect(await page.title()).toMatch(/^Cómo funciona el scheduler · Kubernetes · /);
});

inBrowser('the docs can be searched and read offline after a visit to the tutor', async () => {
  const { address, stop } = await serveFiles((path) => readFileSync(join(site, path)));
  const { page, press, sees } = await visit(`${address}en/lessons.html`, { serviceWorkers: 'allow' });
  await page.evaluate('navigator.serviceWorker.ready.then(() => {})');
  stop();
  await page.goto(`${address}docs/index.es.html`);
  await press('/');
  await page.keyboard.type('zzz');
  await sees('Ninguna página tiene');
  await page.getByRole('searchbox').fill('sigue KUBERNETES.IO');
  await sees('Cómo se usa › Sigue kubernetes.io');
  await press('Enter');
  await page.waitForURL(`${address}docs/usage.es.html#sigue-kubernetesio`);
});
