/** Drives the web page in a real Chromium: types, taps and reads the screen. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import type { Readable } from 'node:stream';
import { type Browser, type BrowserContextOptions, chromium, type Frame, type Page } from 'playwright-core';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { findChromium, quietFlags } from '../../../src/host/dev/bench/chromium.ts';
import { bin } from '../../support/built-program.ts';

export const phone: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

export interface Visitor {
  readonly page: Page;
  screen(): Promise<string>;
  /** Waits until the screen contains this text; on a timeout, the error shows the screen. */
  sees(text: string | RegExp): Promise<string>;
  /** Types a line and presses Enter. */
  enters(line: string): Promise<void>;
  press(key: string): Promise<void>;
  /** Taps on the last button or link that has this in its name. */
  taps(text: string): Promise<void>;
  /** Waits until the lesson's cluster runs; its first step can be read before that. */
  isInLesson(): Promise<void>;
  /** Chooses an item of the page's menu. */
  chooses(item: string): Promise<void>;
}

export const inBrowser = test.runIf(findChromium() !== undefined);

/**
 * The popups of the address bar are web pages, which take a second to load in every profile.
 * Chromium reads only the last list of features, so the others repeat those that Playwright turns off.
 */
const disabledFeatures = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'SuppressFullscreenFromUnfocusedView',
  'ThirdPartyStoragePartitioning',
];
const browserFlags = [...quietFlags, `--disable-features=${disabledFeatures.join(',')}`];

/** `web` without flags. It keeps nothing about its visitors, so the tests of a file share it. */
let plainServer: ReturnType<typeof startServer> | undefined;

/** @returns a function that opens an address in a new profile. The test fails on any error in the page and any request to another host */
export function sharedBrowser(): (address: string, options?: BrowserContextOptions) => Promise<Visitor> {
  let browser: Browser | undefined;
  afterAll(() => {
    plainServer?.stop();
    plainServer = undefined;
    return browser?.close();
  });
  return async (address, options = {}) => {
    browser ??= await chromium.launch({ executablePath: findChromium() ?? '', args: browserFlags });
    const context = await browser.newContext({
      viewport: { width: 1280, height: 800 },
      locale: 'en-US',
      serviceWorkers: 'block',
      ...options,
    });
    context.setDefaultTimeout(timeoutMs);
    const problems: string[] = [];
    const page = await context.newPage();
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('console', (message) => /Content.Security.Policy/.test(message.text()) && problems.push(message.text()));
    context.on(
      'request',
      (request) => /^(blob:)?http:\/\/127\.0\.0\.1:/.test(request.url()) || problems.push(request.url()),
    );
    onTestFinished(async () => {
      await context.close();
      expect(problems).toEqual([]);
    });
    await page.goto(address);
    return visitorOf(page);
  };
}

const timeoutMs = 60_000;

/** @param frame  the frame that has the tutor */
export function visitorOf(page: Page, frame: Frame = page.mainFrame()): Visitor {
  // The page may be reloading.
  const screen = () =>
    frame
      .evaluate<string>(`document.body.innerText + '\\n$ ' + (document.querySelector('.prompt textarea')?.value ?? '')`)
      .catch(() => '');
  const sees = async (text: string | RegExp) => {
    for (const end = Date.now() + timeoutMs; ; await page.waitForTimeout(100)) {
      const now = await screen();
      if (typeof text === 'string' ? now.includes(text) : text.test(now)) return now;
      if (Date.now() > end || now.includes('our bug')) throw new Error(`did not see ${text} in:\n${now}`);
    }
  };
  return {
    page,
    screen,
    sees,
    enters: (line) => page.keyboard.type(`${line}\n`),
    press: (key) => page.keyboard.press(key),
    taps: (name) => frame.getByRole('button', { name }).or(frame.getByRole('link', { name })).last().tap(),
    isInLesson: () => frame.locator('.figure > :is(.sc-scene, svg, .close-up)').first().waitFor(),
    async chooses(item) {
      await page.getByRole('button', { name: /^Men[uú]$/ }).click();
      await page.locator('dialog.menu').waitFor();
      for (const more of await page.locator('dialog.menu details:not([open]) summary').all()) await more.click();
      await page.locator('dialog .button', { hasText: item }).first().click();
    },
  };
}

function startServer(words: readonly string[]) {
  const child = spawn(process.execPath, [bin, ...words, '--port', '0'], { stdio: ['ignore', 'pipe', 'inherit'] });
  return { addresses: addressesIn(child.stdout), stop: () => void child.kill() };
}

async function addressesIn(stdout: Readable): Promise<string[]> {
  let output = '';
  for await (const piece of stdout.iterator({ destroyOnReturn: false })) {
    output += piece;
    if (output.includes('Ctrl-C')) break;
  }
  return output.match(/http:\S+/g)!;
}

/** Runs a command on a free port until the test ends. @returns the addresses that it prints */
export function serveWith(...words: string[]): Promise<string[]> {
  const { addresses, stop } = startServer(words);
  onTestFinished(stop);
  return addresses;
}

/** Without flags, the server runs until the file's `sharedBrowser` closes. */
export async function serveWeb(...flags: string[]): Promise<string> {
  if (flags.length > 0) return (await serveWith('web', ...flags))[0]!;
  plainServer ??= startServer(['web']);
  return (await plainServer.addresses)[0]!;
}

/** A plain static server. With `dropsHtml`, it redirects `x.html` to `x`, as Cloudflare Pages does. */
export async function serveFiles(read: (path: string) => string | Buffer, { dropsHtml = false } = {}) {
  const types: Record<string, string> = { '.js': 'text/javascript', '.css': 'text/css', '.html': 'text/html' };
  const server = createServer(({ url = '' }, response) => {
    if (dropsHtml && url.endsWith('.html'))
      return void response.writeHead(308, { location: url.replace(/(index)?\.html$/, '') }).end();
    const asked = url.replace(/\?.*/, '').replace(/\/$/, '/index.html');
    const path = dropsHtml && !/\.(html|js|css|json|txt|svg|png|image)$|\/app-/.test(asked) ? `${asked}.html` : asked;
    try {
      const content = read(path);
      response
        .writeHead(200, { 'content-type': types[extname(path)] ?? 'text/plain', 'cache-control': 'no-store' })
        .end(content);
    } catch {
      response.writeHead(404).end();
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = () => void server.close().closeAllConnections();
  onTestFinished(stop);
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, server, stop };
}

/** The size on the screen of the smallest print of the picture, which may be enlarged or scaled down. */
export const smallestPrint = ({ page }: Visitor) =>
  page.evaluate<number>(`(() => {
    const picture = document.querySelector('.sc-room > svg, .cu-room > div');
    const scale = picture.getScreenCTM?.().a ?? picture.getBoundingClientRect().width / picture.offsetWidth;
    const sizes = [...picture.querySelectorAll('*')]
      .filter((each) => each.getBoundingClientRect().width > 0 && [...each.childNodes].some(({ data }) => data?.trim()))
      .map((each) => parseFloat(getComputedStyle(each).fontSize) * scale);
    return Math.round(10 * Math.min(...sizes.filter((size) => size > 0))) / 10;
  })()`);

export const welcome = 'cluster runs in this tab';

export const isMoving = ({ page }: Visitor) =>
  page.locator('.flight:not(.recorded)').first().waitFor({ state: 'attached' });

/** @param use  a call of the page's store of files */
export const inStorage = (learner: Visitor, use: string) =>
  learner.page.evaluate(`new Promise((resolve) => {
      indexedDB.open('k8s-descompuesto').onsuccess = ({ target }) => {
        const transaction = target.result.transaction('files', 'readwrite');
        const request = transaction.objectStore('files').${use};
        transaction.oncomplete = () => resolve(request.result);
      };
    })`);
