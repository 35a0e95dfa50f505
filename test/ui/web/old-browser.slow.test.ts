/** A browser that lacks something that the page needs is told so, even if none of the page's modules runs. */
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { browserCheck } from '../../../src/host/serve/page/browser-check.ts';
import { inBrowser, phone, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

test('the check has no syntax newer than ES5', () => {
  const built = (target: string) => transformSync(browserCheck, { target, charset: 'utf8' }).code;
  expect(built('es5')).toBe(built('es2018'));
});

inBrowser('each missing feature gets the needed versions in both languages, in place of the page', async () => {
  const address = await serveWeb();
  for (const removal of [
    "RegExp = new Proxy(RegExp, { construct: (Real, [text, flags]) => new Real(String(text).replace('(?<=a', '(?<#'), flags) })",
    'Worker = function () {}',
    "CSS.supports = (feature) => !feature.includes(':has')",
    "CSS.supports = (feature, value) => value !== 'subgrid'",
    'delete window.DecompressionStream',
    'delete Array.prototype.toSorted',
  ]) {
    const { page, sees } = await visit('about:blank', phone);
    await page.addInitScript(removal);
    await page.route(/\/page\.js$/, (route) => route.abort());
    await page.goto(`${address}en/learn/first-look.html`);
    const screen = await sees(/too old.*Safari 16\.4[\s\S]*demasiado antiguo.*Safari 16\.4/);
    expect(screen).not.toContain('Preparing');
  }
});
