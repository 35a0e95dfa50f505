/** The web page in a real Chromium. Every test also fails if the page breaks its Content-Security-Policy or talks to another host. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { bin } from '../e2e/terminal.ts';
import { playByScreen } from '../ui/screen-player.ts';
import { inBrowser, phone, serveWeb, sharedBrowser, type Visitor, visitorOf } from './browser.ts';

const visit = sharedBrowser();
const folder = () => mkdtempSync(join(tmpdir(), 'k8sd-page-'));
const run = (args: string[], home = folder()) =>
  execFileSync(process.execPath, [bin, ...args], { encoding: 'utf8', env: { ...process.env, XDG_STATE_HOME: home } });

const welcome = 'learn it by fixing it';

/** Skips to the task of `first-look` with the key that the releases have; a question takes two presses. */
async function toTask(learner: Visitor): Promise<void> {
  for (let step = Number(/step (\d)/.exec(await learner.screen())?.[1]); step < 4; step++) {
    if (step > 1) await learner.press('F6');
    await learner.press('F6');
    await learner.sees(`step ${step + 1} of 6`);
  }
}

/** @param use  a call of the page's store of files */
const inStorage = (learner: Visitor, use: string) =>
  learner.page.evaluate(`new Promise((resolve) => {
      indexedDB.open('k8s-descompuesto').onsuccess = ({ target }) => {
        const transaction = target.result.transaction('files', 'readwrite');
        const request = transaction.objectStore('files').${use};
        transaction.oncomplete = () => resolve(request.result);
      };
    })`);

/** A plain static server. */
async function serveFiles(read: (path: string) => string | Buffer) {
  const types: Record<string, string> = { '.js': 'text/javascript', '.css': 'text/css', '.html': 'text/html' };
  const server = createServer(({ url = '' }, response) => {
    const path = url.replace(/\?.*/, '').replace(/\/$/, '/index.html');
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
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, stop };
}

inBrowser('a lesson is solved with keys, survives a reload, and its progress goes to the terminal', async () => {
  const learner = await visit(await serveWeb());
  await learner.sees(welcome);
  await learner.press('Enter');
  await learner.sees('step 1 of 6');
  await learner.page.keyboard.type('kubectl get deploym');
  await learner.press('Tab');
  await learner.sees('~$ kubectl get deployments');
  await learner.page.keyboard.type(' oops');
  await learner.press('Control+Backspace');
  await learner.enters('web');
  await learner.sees('0/0');
  await learner.enters('kubectl create configmap before-reload');
  await learner.sees('configmap/before-reload created');
  await learner.press('F6');
  await learner.sees('step 2 of 6');
  await expect.poll(() => learner.page.url()).toContain('#lesson=first-look');
  // The cluster is saved once the tutor has time for it.
  const saved = async () => JSON.stringify(await inStorage(learner, "get('/browser/lessons/first-look.json')"));
  await expect.poll(saved, { timeout: 120_000, interval: 1_000 }).toMatch(/stepIndex\W+1/);
  await learner.page.reload();
  await learner.sees('step 2 of 6');
  await learner.enters('kubectl get configmap before-reload -o name');
  await learner.sees(/^[^$]* configmap\/before-reload *$/m);

  await toTask(learner);
  await learner.enters('kubectl edit deployment web');
  const editor = learner.page.locator('dialog textarea');
  await editor.fill((await editor.inputValue()).replace('replicas: 0', 'replicas: 3'));
  await learner.page.getByRole('button', { name: 'Save' }).click();
  await learner.sees('deployment.apps/web edited');
  await learner.sees('✓ Solved');

  const downloading = learner.page.waitForEvent('download');
  await learner.chooses('Export progress');
  expect(run(['progress', 'import', await (await downloading).path()])).toContain('1 lesson is solved');
});

inBrowser('a lesson is solved with taps on a phone', async () => {
  const learner = await visit(await serveWeb(), { ...phone, locale: 'es-MX' });
  const enter = () => learner.page.getByRole('button', { name: '⏎' }).tap();
  await learner.sees('Menú');
  await learner.taps('Enter ▸ ');
  await learner.taps('$ kubectl get deployment web');
  await learner.sees('0/0');
  await learner.taps('Enter ▸ paso siguiente');
  await learner.sees('2/6');
  await learner.taps('nadie pidió');
  await learner.sees(/✓ \d {2}nadie pidió/);
  await enter();
  await learner.sees('3/6');
  await learner.taps('tres pods');
  await learner.taps('Enter ▸ paso siguiente');
  await learner.sees('4/6');
  await learner.taps('pista');
  await learner.sees('Pista:');
  await enter();
  await learner.sees('~$ kubectl scale');
  await enter();
  await learner.sees('deployment.apps/web scaled');
  await learner.sees('✓ Resuelto');
  await learner.taps('mapa');
  await learner.sees('node-3');
  await learner.page.getByRole('button', { name: 'Esc' }).tap();
  await learner.sees('✓ Resuelto');
});

inBrowser('on a phone, a swipe scrolls the output, and the key bar edits the line and moves a wide table', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`, phone);
  const tapKey = (name: string) => learner.page.getByRole('button', { name, exact: true }).tap();
  await learner.sees('1/6');
  await learner.enters('seq 1000 1100');
  await learner.sees('1100');
  const touch = await learner.page.context().newCDPSession(learner.page);
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 200, y: 300 }] });
  for (const y of [350, 400, 450])
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: 200, y }] });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  expect(await learner.sees('lines up')).not.toContain('1100');
  // The browser takes a tap soon after a swipe for the end of that gesture.
  await learner.page.waitForTimeout(1_500);
  await tapKey('↑');
  await learner.sees('~$ seq 1000 1100');
  await tapKey('^C');
  await learner.page.keyboard.type('hin');
  await tapKey('Tab');
  await tapKey('⏎');
  await learner.sees('Hint:');
  await learner.enters('kubectl get nodes -o wide');
  expect(await learner.sees('node-3')).not.toContain('INTERNAL-IP');
  await tapKey('⇧→');
  await tapKey('⇧→');
  await learner.sees('INTERNAL-IP');
});

inBrowser('a link shows the first step while its cluster starts', async () => {
  const learner = await visit(await serveWeb(), phone);
  await learner.page.context().route(/page-tutor.*\.js/, () => {});
  await learner.page.goto(`${learner.page.url().split('#')[0]}?again#lesson=first-look`);
  expect(await learner.sees('Preparing the cluster')).toContain('broken on purpose');
});

inBrowser('a command that is typed while the programs are still arriving runs when they are there', async () => {
  const address = await serveWeb();
  const learner = await visit('about:blank');
  let letThrough = () => {};
  const held = new Promise<void>((resolve) => {
    letThrough = resolve;
  });
  await learner.page.context().route(/apps\.apps\.js/, (route) => held.then(() => route.continue()));
  await learner.page.goto(`${address}#lesson=first-look`);
  await learner.sees('step 1 of');
  await learner.enters('kubectl get nodes');
  await learner.enters('echo $((6 * 7))');
  expect(await learner.sees('~$ kubectl get nodes')).not.toContain('control-plane');
  letThrough();
  await learner.sees('control-plane');
  await learner.sees(/^\s*42\b/m);
});

inBrowser('if the programs cannot be loaded, the page says so', async () => {
  const address = await serveWeb();
  const learner = await visit('about:blank');
  await learner.page.context().route(/apps\.apps\.js/, (route) => route.abort());
  await learner.page.goto(`${address}#lesson=first-look`);
  await learner.sees('Check your connection');
});

inBrowser(
  'a lesson opens from its image before the shell has arrived, and is staged if the image is damaged',
  async () => {
    const address = await serveWeb();
    const learner = await visit('about:blank');
    const context = learner.page.context();
    const images: string[] = [];
    context.on('request', (request) => request.url().endsWith('.image') && images.push(request.url()));
    await context.route(/terminal\.shell\.js/, () => {});
    await learner.page.goto(`${address}#lesson=first-look`);
    await learner.sees('step 1 of 6');
    expect(images).toHaveLength(1);

    const other = await visit('about:blank');
    await other.page.context().route(/\.image$/, (route) => route.fulfill({ body: '<!doctype html>' }));
    await other.page.goto(`${address}#lesson=first-look`);
    await other.sees('step 1 of 6');
    await other.enters('kubectl get deployment web');
    await other.sees(/web +0\/0/);
  },
);

inBrowser('a lesson whose first screen needs the add-ons waits for them', async () => {
  vi.stubEnv('K8SD_NO_CACHE', '');
  const address = await serveWeb('--lesson', 'two-clusters').finally(vi.unstubAllEnvs);
  const learner = await visit('about:blank');
  const images: number[] = [];
  await learner.page.context().route(/\.image$/, async (route) => {
    // On a busy machine, making the image takes longer than the server lets a request wait.
    let response = await route.fetch();
    for (let tries = 0; tries < 10 && !response.ok(); tries++) response = await route.fetch();
    images.push(response.status());
    await route.fulfill({ response });
  });
  await learner.page.goto(address);
  await learner.sees('step 1 of');
  expect(images).toEqual([200]);
});

inBrowser('the files of --out work in a folder of any static server, and offline after the first visit', async () => {
  const out = folder();
  run(['web', '--out', join(out, 'course')]);
  const { address, stop } = await serveFiles((path) => readFileSync(join(out, path)));
  const learner = await visit(`${address}course/`, { serviceWorkers: 'allow' });
  await learner.sees(welcome);
  await learner.page.evaluate('navigator.serviceWorker.ready.then(() => {})');
  stop();
  await learner.page.goto('about:blank');
  await learner.page.goto(`${address}course/#lesson=first-look`);
  await learner.sees('step 1 of 6');
  await learner.enters('kubectl explain pod.spec.hostname | awk "/Specifies/ { print toupper(\\$1) }"');
  await learner.sees('SPECIFIES');
});

inBrowser('a shared moment goes from the terminal to the page and back', async () => {
  const text = run(['shell', '-c', 'kubectl create configmap from-terminal >/dev/null; share']).trim();
  const address = await serveWeb();
  const reader = await visit(`${address}#moment=${text}`);
  await reader.sees('Sandbox');
  await reader.enters('kubectl create configmap from-page && kubectl get configmaps -o name');
  await reader.sees('configmap/from-terminal');
  await reader.chooses('Link to this moment');
  const link = await reader.page.locator('dialog textarea').inputValue();
  expect(link).toContain('#moment=k8sd5.');
  expect(run(['shell', '--state', link, '-c', 'kubectl get configmaps -o name'])).toMatch(/from-page\n.*from-terminal/);

  await expect.poll(() => reader.page.url()).toContain('#saved=');
  await reader.page.reload();
  await reader.sees('Sandbox');
  await reader.enters('kubectl get configmaps -o name');
  await reader.sees('configmap/from-page');
});

inBrowser('a bad link or import gets one sentence, and the tutor goes on', async () => {
  const address = await serveWeb();
  const learner = await visit(`${address}#lesson=first-lok`);
  const close = () => learner.page.getByRole('button', { name: 'Close' }).click();
  const imports = async (text: string) => {
    await learner.chooses('Import progress');
    await learner.page.locator('dialog textarea').fill(text);
    await learner.page.getByRole('button', { name: 'OK' }).click();
  };
  await learner.sees('There is no lesson “first-lok”. Did you mean “first-look”?');
  await close();
  await imports('<b>hello</b>');
  await learner.sees('neither exported progress nor a saved moment');
  await close();
  await imports('{"version":1,"lessons":{"first-look":{"step":0,"done":true,"unaided":[1]}}}');
  await learner.sees('Enter ▸ continue: ');
  await learner.page.goto(`${address}#moment=k8sd3.00000000.AAAA`);
  await learner.sees('This moment is damaged');
});

inBrowser('a last cluster that is damaged is set aside, not overwritten', async () => {
  const address = await serveWeb();
  const learner = await visit(address);
  await learner.sees(welcome);
  const path = '/browser/sandbox/last-cluster.k8sd';
  const file = { text: '{"format":"k8s-descompuesto-session","version":2,"seed":1,"spec":null}', changedAtMs: 1 };
  await inStorage(learner, `put(${JSON.stringify(file)}, '${path}')`);
  await learner.page.goto(`${address}?again#saved=last-cluster`);
  await learner.sees('is kept as last-cluster.k8sd.damaged-1. Wrong: spec.');
  await expect.poll(() => inStorage(learner, `get('${path}.damaged-1')`)).toEqual(file);
});

inBrowser('an embedded lesson tells its course page when it is opened and solved, and cannot be left', async () => {
  const tutor = await serveWeb();
  const course = await serveFiles(
    () => `<iframe src="${tutor}?embed#lesson=first-look" width="1000" height="700"></iframe>
<script>heard = []; onmessage = ({ data }) => heard.push(data)</script>`,
  );
  const { page } = await visit(course.address);
  const learner = visitorOf(page, page.frames()[1]);
  await learner.sees('step 1 of 6');
  await page.locator('iframe').click({ position: { x: 900, y: 20 } });
  await toTask(learner);
  await learner.enters('kubectl scale deployment web --replicas=3');
  await expect
    .poll(() => page.evaluate('heard'), { timeout: 120_000 })
    .toEqual(['opened', 'solved'].map((type) => ({ source: 'k8s-descompuesto', type, lesson: 'first-look' })));
  await learner.enters('lessons');
  await learner.sees('This page has only this lesson.');
});

inBrowser('a screen reader gets plain sentences in a live region', async () => {
  const learner = await visit(await serveWeb('--lesson', 'first-look'));
  await learner.sees('step 1 of 6');
  await learner.press('F10');
  await learner.press('Enter');
  await learner.sees('Nobody home, step 1 of 6.');
  await learner.enters('kubectl get deployment web');
  await learner.sees('Enter: next step');
  await learner.enters('');
  await learner.sees('step 2 of 6.');
  expect(await learner.page.getByRole('log').textContent()).toMatch(/0\/0[\s\S]*\d\. nobody asked for pods/);
});

const played = [
  ['first-rollout', 'en'],
  ['service-selector', 'es'],
  ['quiet-crash', 'en'],
] as const;

for (const [lesson, language] of played)
  inBrowser(
    `${lesson} can be finished in the page with only what the screen shows`,
    async () => {
      const address = `${await serveWeb()}#lesson=${lesson}&lang=${language}`;
      const learner = await visit(address);
      await learner.sees(/(step|paso) 1 /);
      await playByScreen({ ...learner, reactionMs: 400 }, language);
    },
    400_000,
  );

inBrowser('a practice exam loads its tasks, and shows a solution at the end', async () => {
  const learner = await visit(await serveWeb());
  await learner.sees(welcome);
  await learner.press('E');
  await learner.sees('Practice for CKA: 16 tasks');
  await learner.press('Enter');
  await learner.sees(/Cluster 1 · context[\s\S]*Weight \d+ % · on host/);
  await learner.enters('exam end');
  await learner.sees('again ends the exam');
  await learner.enters('exam end');
  await learner.sees('0 %. The real exam');
  await learner.press('ArrowRight');
  await learner.sees('One solution:');
});
