// Takes the README's picture of the page in both languages: it serves the built program's page, and switches off the scheduler and a node in Chromium.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { findChromium, quietFlags } from '../src/host/dev/bench/chromium.ts';
import { root } from './changes.cjs';

const PICTURES = { en: 'docs/first-page.png', es: 'docs/first-page.es.png' };
const VIEWPORT = { width: 1280, height: 800 };
/** Long enough for several requests to fail, and too short for the cluster to notice the dead node. */
const OUTAGE_MS = 8_000;

async function record(browser, address, path) {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
  await page.goto(address);
  // Requests travel once the cluster runs.
  await page.locator('.flight:not(.recorded)').first().waitFor({ state: 'attached' });
  for (const name of ['scheduler', 'node-2']) {
    await page.getByRole('switch', { name }).first().click();
    await page.getByRole('switch', { name, checked: false }).first().waitFor();
  }
  await page.mouse.click(0, VIEWPORT.height - 1);
  await page.waitForTimeout(OUTAGE_MS);
  const picture = await page.screenshot({ path: join(root, path) });
  console.log(`${path}: ${picture.length} bytes`);
  await page.close();
}

// Text without coloured edges compresses better.
const browser = await chromium.launch({ executablePath: findChromium(), args: [...quietFlags, '--disable-lcd-text'] });
const server = spawn(process.execPath, [join(root, 'bin/k8s-descompuesto.cjs'), 'web', '--port', '0'], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
try {
  const [address] = /http:\S+/.exec(await once(server.stdout, 'data'));
  for (const [language, path] of Object.entries(PICTURES))
    await record(browser, `${address}${language}/index.html`, path);
} finally {
  server.kill();
  await browser.close();
}
