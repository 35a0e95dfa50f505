/** Drives the web page in a real Chromium: types, taps and reads the screen. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type Browser, type BrowserContextOptions, chromium, type Frame, type Page } from 'playwright-core';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { findChromium, quietFlags } from '../../src/dev/bench/chromium.ts';
import { bin } from '../e2e/terminal.ts';

export const phone: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

export interface Visitor {
  readonly page: Page;
  screen(): Promise<string>;
  /** Waits until the screen contains this text; on a timeout, the error shows the screen. */
  sees(text: string | RegExp): Promise<string>;
  /** Types a line and presses Enter. */
  enters(line: string): Promise<void>;
  press(key: string): Promise<void>;
  /** Taps on the last place of the terminal that has this text. */
  taps(text: string): Promise<void>;
  /** Chooses an item of the page's menu. */
  chooses(item: string): Promise<void>;
}

export const inBrowser = test.runIf(findChromium() !== undefined);

/** @returns a function that opens an address in a new profile. The test fails on any error in the page and any request to another host */
export function sharedBrowser(): (address: string, options?: BrowserContextOptions) => Promise<Visitor> {
  let browser: Browser | undefined;
  afterAll(() => browser?.close());
  return async (address, options = {}) => {
    browser ??= await chromium.launch({ executablePath: findChromium() ?? '', args: quietFlags });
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
  const rows = () => frame.locator('.xterm-rows > div').allTextContents();
  const screen = async () => {
    // The page may be reloading.
    const around = await frame
      .locator('header, dialog, section, #log, #prompt')
      .allTextContents()
      .catch(() => []);
    return [...around, ...(await rows().catch(() => []))].join('\n').replaceAll('\u00a0', ' ');
  };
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
    async taps(text) {
      await sees(text);
      const lines = (await rows()).map((line) => line.replaceAll('\u00a0', ' '));
      const row = lines.findLastIndex((line) => line.includes(text));
      const { x, y, width, height } = (await frame.locator('.xterm-screen').boundingBox())!;
      const columns = Math.max(...lines.map((line) => line.length));
      const column = lines[row]!.indexOf(text) + text.length / 2;
      await page.touchscreen.tap(x + (column * width) / columns, y + ((row + 0.5) * height) / lines.length);
    },
    async chooses(item) {
      await page.getByRole('button', { name: /^Men[uú]$/ }).click();
      await page.locator('dialog').getByRole('button', { name: item }).click();
    },
  };
}

/** Runs `web` on a free port until the test ends. @returns its address */
export async function serveWeb(...flags: string[]): Promise<string> {
  const child = spawn(process.execPath, [bin, 'web', '--port', '0', ...flags], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill());
  const [output] = await once(child.stdout, 'data');
  return /http:\S+/.exec(String(output))![0];
}
