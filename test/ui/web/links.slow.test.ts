/** Opens each link of docs/WEB.md in a fresh browser, and reloads it. The lazy files arrive last, as on a slow network. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { sweep } from '../../support/sweep.ts';
import { inBrowser, isMoving, serveWeb, sharedBrowser, type Visitor } from './browser.ts';

const visit = sharedBrowser();
const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const links = [
  ...new Set(Array.from(read('docs/WEB.md').matchAll(/`((?:#\w|\?\w|e[ns]\/|docs\/)[^`]*)`/g), ([, link]) => link!)),
];

const filled = (link: string) =>
  link
    .replace('=ID,ID', '=first-look,etcd')
    .replace('=ID', '=etcd')
    .replace('=URL', '=https://example.org/')
    .replace('k8sd…', () => read('test/released/sessions/shared.txt').replace(/\s/g, ''));

type Check = (visitor: Visitor) => Promise<unknown>;

const shows =
  (text: string | RegExp): Check =>
  (visitor) =>
    visitor.sees(text);

let runCount = 0;

/** The static page has the text too, so a command shows that the cluster runs. */
const runs =
  (text: string, line: string, output: RegExp): Check =>
  async (visitor) => {
    await visitor.sees(text);
    await visitor.page.locator('.figure > *').first().waitFor();
    // A reload keeps the earlier output.
    const mark = `run-${++runCount}:`;
    await visitor.page.locator('.prompt textarea').focus();
    await visitor.enters(`${line} | sed s/^/${mark}/`);
    await visitor.sees(new RegExp(`^${mark}.*${output.source}`, 'm'));
  };

const withNodes = (text: string) => runs(text, 'kubectl get nodes', /cp-1 +Ready/);
const [firstLook, firstLookInSpanish] = [withNodes('Nobody home'), withNodes('No hay nadie en casa')];

const firstPage =
  (text: string, theme?: string): Check =>
  async (visitor) => {
    await visitor.sees(text);
    await isMoving(visitor);
    expect(await visitor.page.evaluate('document.documentElement.dataset.theme')).toBe(theme);
  };

const OPENS: Readonly<Record<string, Check>> = {
  'en/learn/first-look.html': firstLook,
  'es/learn/first-look.html': firstLookInSpanish,
  'en/index.html': firstPage('runs in this tab'),
  // The static page has the list too, but only the running tutor opens its menu.
  'en/lessons.html': async (visitor) => {
    await visitor.sees(/Course\s+0 of \d+/);
    await visitor.page.getByRole('button', { name: 'Menu' }).click();
    await visitor.page.locator('dialog.menu').waitFor();
  },
  'en/lessons.html#path=CKA': shows('Certified Kubernetes Administrator: a practice exam'),
  '#lesson=first-look': firstLook,
  '#lesson=first-look&lang=es': firstLookInSpanish,
  '#lang=es': firstPage('En esta pestaña'),
  '#view=sandbox': runs('Sandbox', 'hostname', /laptop/),
  '#view=sandbox&path=website': runs('Sandbox', 'kubectl get deployment web', /web +3\/3/),
  '#view=exam': shows('Practice for CKA:'),
  '#view=exam&path=CKAD': shows('Practice for CKAD:'),
  // A fresh browser has nothing to practise, so the page says that and stays on the first page.
  '#practice': (visitor) =>
    visitor.page.url().includes('#practice') ? visitor.sees(textFor('en').practice.nothing.yet) : isMoving(visitor),
  '#practice=services': withNodes('Put a Service in front of pods'),
  '#skills': shows('skills solid'),
  '#placement': shows('short tasks at the prompt'),
  '#view=placement': shows('short tasks at the prompt'),
  '#incident=4711&level=2&area=network': withNodes('Incident 4711, level 2'),
  '#moment=k8sd…': runs('Sandbox', 'kubectl get deployment web', /web +2\/2/),
  '#present=ID,ID&minutes=10&link=URL': shows(/0\/0[\s\S]*broken on purpose[\s\S]*Next beat/),
  '#view=notes': shows('No talk has begun in this browser'),
  'en/learn/etcd.html#step=3': withNodes('step 3 of'),
  '#present=etcd&step=3': shows(/We cut the power of the leader[\s\S]*term \d[\s\S]*Next beat/),
  '#theme=light': firstPage('runs in this tab', 'light'),
  '#theme=dark': firstPage('runs in this tab', 'dark'),
  '?screen-reader': shows('Press Enter to begin'),
  '?embed#lesson=first-look': firstLook,
  'en/learn/first-look.html?embed': firstLook,
  'docs/': shows('There is nothing to install'),
  'en/index.html?embed': firstPage('Switch something off'),
  '?embed#present=ID': shows(/How etcd works[\s\S]*leads, with[\s\S]*Next beat/),
};

test('each link of the page has a check, and each check a link', () => {
  expect(links.toSorted()).toEqual(Object.keys(OPENS).sort());
});

for (const link of sweep(links, (each) => each === '#moment=k8sd…'))
  inBrowser(`${link} opens, also after a reload`, async () => {
    const address = (await serveWeb()) + filled(link);
    const visitor = await visit('about:blank');
    const { page } = visitor;
    await page.context().route(/\/(shell|sim)\.[^/]+\.js$/, async (route) => {
      await new Promise((resolve) => setTimeout(resolve, 1_000));
      await route.continue().catch(() => {});
    });
    await page.goto(address);
    await OPENS[link]!(visitor);
    await page.reload();
    await OPENS[link]!(visitor);
  });
