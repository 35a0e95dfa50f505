/** The web page in a real Chromium. Every test also fails if the page breaks its Content-Security-Policy or talks to another host. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { CHAPTERS } from '../../../src/lessons/format/lesson/course.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { pageWords } from '../../../src/ui/web/words/page-words.ts';
import { bin } from '../../support/built-program.ts';
import { sweep, VARIATION } from '../../support/sweep.ts';
import {
  inBrowser,
  inStorage,
  isMoving,
  phone,
  serveFiles,
  serveWeb,
  sharedBrowser,
  type Visitor,
  visitorOf,
  welcome,
} from './browser.ts';

const visit = sharedBrowser();
const folder = () => mkdtempSync(join(tmpdir(), 'k8sd-page-'));
const run = (args: string[], home = folder()) =>
  execFileSync(process.execPath, [bin, ...args], { encoding: 'utf8', env: { ...process.env, XDG_STATE_HOME: home } });

/** Skips to the task of `first-look` with the key that the releases have; a question takes two presses. */
async function toTask(learner: Visitor): Promise<void> {
  for (let step = Number(/step (\d)/.exec(await learner.screen())?.[1]); step < 3; step++) {
    if (step > 1) await learner.press('F6');
    await learner.press('F6');
    await learner.sees(`step ${step + 1} of 6`);
  }
}

inBrowser('a lesson is solved with keys, survives a reload, and its progress goes to the terminal', async () => {
  const learner = await visit(await serveWeb());
  await isMoving(learner);
  await learner.press('Enter');
  await learner.isInLesson();
  await learner.page.keyboard.type('kubectl get deploym');
  await learner.press('Tab');
  await learner.sees('$ kubectl get deployments');
  await learner.page.keyboard.type(' oops');
  await learner.press('Control+Backspace');
  await learner.enters('web');
  await learner.sees('0/0');
  await learner.enters('kubectl create configmap before-reload');
  await learner.sees('configmap/before-reload created');
  await learner.press('F6');
  await learner.sees('step 2 of 6');
  await expect.poll(() => learner.page.url()).toContain('/en/learn/first-look.html');
  // The cluster is saved once the tutor has time for it.
  const saved = async () => JSON.stringify(await inStorage(learner, "get('/browser/lessons/first-look.json')"));
  await expect.poll(saved, { timeout: 120_000, interval: 1_000 }).toMatch(/stepIndex\W+1/);
  await learner.page.reload();
  expect(await learner.sees('step 2 of 6')).toContain('configmap/before-reload created');
  await learner.enters('undo');
  await learner.sees('Your own experiment');
  await learner.enters('kubectl get configmap before-reload -o name');
  await learner.sees(/^configmap\/before-reload$/m);
  await learner.page.getByRole('button', { name: 'Return to the lesson' }).click();
  await learner.sees('You are back in the lesson');

  await toTask(learner);
  await learner.enters('kubectl edit deployment web');
  // The editor draws only the lines in and near its view.
  await learner.page.locator('.cm-content:focus').waitFor();
  await learner.press('PageDown');
  const replicas = learner.page.locator('.cm-line', { hasText: /^ {2}replicas: 0$/ }).first();
  await replicas.click();
  await learner.press('End');
  await learner.press('Backspace');
  await learner.page.keyboard.type('3');
  await learner.page.getByRole('button', { name: 'Save and apply' }).click();
  await learner.sees('deployment.apps/web edited');
  await learner.sees('✓ Solved');

  const downloading = learner.page.waitForEvent('download');
  await learner.chooses('Export progress');
  expect(run(['progress', 'import', await (await downloading).path()])).toContain('1 lesson is solved');
});

inBrowser('a lesson is solved with taps alone, and cause and effect share the screen of a phone', async () => {
  const learner = await visit(await serveWeb(), { ...phone, locale: 'es-MX' });
  await learner.taps('Arregla tu primer clúster roto');
  await learner.isInLesson();
  await learner.page.locator('.command').tap();
  await learner.sees('0/0');
  await learner.taps('Paso siguiente');
  await learner.taps('nadie pidió');
  await learner.sees(/✓\s+nadie pidió/);
  await learner.taps('Paso siguiente');
  await learner.sees('paso 3 de 6');
  await learner.taps('Pista');
  await learner.sees('Pista:');
  const expectInSight = async (...parts: readonly string[]) => {
    for (const part of parts) {
      const { y, height } = (await learner.page.locator(part).boundingBox())!;
      expect([part, y >= 0 && height > 20 && y + height <= 844]).toEqual([part, true]);
    }
  };
  await expectInSight('.remarks');
  await learner.taps('Ejecutar: kubectl scale');
  await learner.sees('✓ Resuelto');
  await learner.sees('réplicas 0 → 3');
  await expectInSight('.reading', '.sc-scene', '.goals', '.output', '.prompt', '.work > .buttons');
  await learner.chooses('Mapa');
  await learner.sees('ReplicaSet');
});

inBrowser(
  'on a phone, a wide table scrolls sideways, and the prompt stays above the keyboard with its keys',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}#lesson=first-look`, phone);
    const { page } = learner;
    const tapKey = (name: string) => page.getByRole('button', { name, exact: true }).tap();
    await learner.isInLesson();
    await page.getByRole('textbox').tap();
    await page.setViewportSize({ width: 390, height: 400 });
    const bottom = () =>
      page
        .locator('.keys')
        .boundingBox()
        .then((box) => box!.y + box!.height);
    await expect.poll(bottom, { timeout: 30_000 }).toBeLessThanOrEqual(400);
    await page.keyboard.type('hin');
    await tapKey('Tab');
    await tapKey('Send');
    await learner.sees('Hint:');
    await tapKey('↑');
    await learner.sees(/\$ hint *$/);
    await tapKey('^C');
    await learner.enters('kubectl get nodes -o wide');
    await learner.sees('node-3');
    const table = page.locator('.table').last();
    const { y, height } = (await table.boundingBox())!;
    const touch = await page.context().newCDPSession(page);
    for (const x of [340, 280, 200, 100])
      await touch.send('Input.dispatchTouchEvent', {
        type: x === 340 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x, y: y + height - 20 }],
      });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect
      .poll(() => table.evaluate((element) => Reflect.get(element, 'scrollLeft')), { timeout: 30_000 })
      .toBeGreaterThan(100);
  },
);

inBrowser(
  'the prompt keeps what is typed behind a completion or a running command, and searches its history',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}en/learn/first-look.html`);
    const { keyboard } = learner.page;
    await learner.isInLesson();
    await learner.enters('kubectl get nodes');
    await learner.sees('control-plane');
    await keyboard.type('ech');
    await learner.press('Tab');
    await learner.enters('"<b>$((6 * 7))</b>"');
    await learner.sees(/^<b>42<\/b>$/m);
    await learner.enters('kubectl get pods -w --request-timeout=4s');
    await keyboard.type('echo ac');
    await learner.press('ArrowLeft');
    await learner.enters('b');
    await learner.sees(/^abc$/m);
    await keyboard.insertText('tr a-z A-Z <<END\npasted\nEND\n');
    await learner.press('Enter');
    await learner.sees('PASTED');
    await learner.press('Control+r');
    await keyboard.type('nodx');
    await learner.press('Backspace');
    await learner.sees(/\(search\) 'nod':[\s\S]*\$ kubectl get nodes$/);
    await learner.press('Control+c');
    await keyboard.insertText('x'.repeat(70_000));
    await learner.sees(/none of it was taken[\s\S]*\$ $/);
  },
);

inBrowser('the sandbox breaks a machine from its menu, goes back in time, and saves a moment', async () => {
  const learner = await visit(`${await serveWeb()}#view=sandbox`, phone);
  // A node has two shapes: its frame and its title.
  const seesOn = (node: string, hasText: string) =>
    learner.page.locator(`.sc-scene [data-key$="node/default/${node}"] text`, { hasText }).waitFor();
  await seesOn('node-3', 'node-3');
  await learner.taps('Break something');
  await learner.taps('a machine loses power');
  await learner.page.locator('dialog').getByRole('button', { name: 'node-2' }).tap();
  await seesOn('node-2', 'no power');
  await learner.chooses('Save, share');
  await learner.taps('Save this moment');
  await learner.page.getByRole('textbox', { name: 'Name' }).fill('mine');
  await learner.press('Enter');
  await learner.sees('Open: mine');
  await learner.taps('Close');
  await learner.chooses('Timeline');
  await learner.page.getByRole('slider').press('Home');
  await learner.sees('The cluster as it was at 0:00:00');
  await learner.taps('Go on from here');
  await learner.sees('Time goes on from 0:00:00');
});

inBrowser('a link shows the first step while its cluster starts', VARIATION, async () => {
  const learner = await visit(await serveWeb(), phone);
  await learner.page.context().route(/page-tutor.*\.js/, () => {});
  await learner.page.goto(`${learner.page.url().split('#')[0]}?again#lesson=first-look`);
  expect(await learner.sees('Preparing the cluster')).toContain('broken on purpose');
});

inBrowser(
  'a command that is typed while the programs are still arriving runs when they are there',
  VARIATION,
  async () => {
    const address = await serveWeb();
    const learner = await visit('about:blank');
    let letThrough = () => {};
    const held = new Promise<void>((resolve) => {
      letThrough = resolve;
    });
    await learner.page.context().route(/apps\.apps\.js/, (route) => held.then(() => route.continue()));
    await learner.page.goto(`${address}#lesson=first-look`);
    await learner.sees('Preparing the cluster');
    await learner.enters('kubectl get nodes');
    await learner.enters('echo $((6 * 7))');
    expect(await learner.screen()).not.toContain('control-plane');
    await learner.page.getByPlaceholder('runs next: echo $((6 * 7))').waitFor();
    letThrough();
    await learner.sees('control-plane');
    await learner.sees(/^\s*42\b/m);
    await learner.page.getByPlaceholder('type a command').waitFor();
  },
);

const course = CHAPTERS.flatMap(({ lessons }) => lessons);

for (const lesson of sweep(course, (id) => id === 'etcd'))
  inBrowser(`a link to ${lesson} draws the first step, and runs a command`, async () => {
    const learner = await visit(`${await serveWeb()}#lesson=${lesson}`);
    await learner.sees('step 1 of');
    await learner.page.getByPlaceholder('type a command').waitFor();
    await learner.enters('echo $((6 * 7))');
    await learner.sees(/^\s*42\b/m);
  });

inBrowser('if the programs cannot be loaded, the page says so', VARIATION, async () => {
  const address = await serveWeb();
  const learner = await visit('about:blank');
  await learner.page.context().route(/apps\.apps\.js/, (route) => route.abort());
  await learner.page.goto(`${address}#lesson=first-look`);
  await learner.sees('Check your connection');
});

inBrowser('a lesson opens from its image, and is set up if the image is damaged', VARIATION, async () => {
  const address = await serveWeb();
  const learner = await visit('about:blank');
  const context = learner.page.context();
  const images: string[] = [];
  context.on('request', (request) => request.url().endsWith('.image') && images.push(request.url()));
  await learner.page.goto(`${address}#lesson=first-look`);
  await learner.isInLesson();
  expect(images).toHaveLength(1);

  const other = await visit('about:blank');
  await other.page.context().route(/\.image$/, (route) => route.fulfill({ body: '<!doctype html>' }));
  await other.page.goto(`${address}#lesson=first-look`);
  await other.isInLesson();
  await other.enters('kubectl get deployment web');
  await other.sees(/web +0\/0/);
});

inBrowser('a lesson whose first screen needs the add-ons opens from its image', VARIATION, async () => {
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
  await learner.isInLesson();
  expect(images).toEqual([200]);
});

inBrowser(
  'the files of --out work in a folder of any static server, and offline after the first visit',
  VARIATION,
  async () => {
    const out = folder();
    run(['web', '--out', join(out, 'course')]);
    const { address, server, stop } = await serveFiles((path) => readFileSync(join(out, path)));
    const learner = await visit(`${address}course/`, { serviceWorkers: 'allow' });
    await learner.sees(welcome);
    await learner.page.evaluate('navigator.serviceWorker.ready.then(() => {})');
    // A server that fails, and one that hangs.
    for (const status of [503, undefined]) {
      server
        .removeAllListeners('request')
        .on('request', (_request, response) => status && response.writeHead(status).end());
      await learner.page.reload();
      await learner.sees(welcome);
    }
    stop();
    await learner.page.goto('about:blank');
    await learner.page.goto(`${address}course/en/learn/first-look.html`);
    await learner.isInLesson();
    await learner.enters('kubectl explain pod.spec.hostname | awk "/Specifies/ { print toupper(\\$1) }"');
    await learner.sees('SPECIFIES');
  },
);

inBrowser('the page works offline on a host that drops .html', VARIATION, async () => {
  const out = folder();
  run(['web', '--out', out]);
  const { address, stop } = await serveFiles((path) => readFileSync(join(out, path)), { dropsHtml: true });
  const learner = await visit(address, { serviceWorkers: 'allow' });
  await learner.sees(welcome);
  await learner.page.evaluate('navigator.serviceWorker.ready.then(() => {})');
  stop();
  for (const [path, text] of [
    ['', welcome],
    ['en/index.html', welcome],
    ['en/lessons', 'Pods'],
    ['docs/keys.es', 'vi y tu propio editor'],
    ['docs/web.html', 'Offline use'],
    ['en/learn/first-look', /step 1 of/i],
  ] as const) {
    await learner.page.goto('about:blank');
    await learner.page.goto(address + path);
    await learner.sees(text);
  }
});

inBrowser('the page can be installed from a folder, also after it has changed its address', VARIATION, async () => {
  const address = await serveWeb();
  const learner = await visit('about:blank');
  await learner.page.context().route(/\/course\//, async (route) => {
    await route.fulfill({ response: await route.fetch({ url: route.request().url().replace('/course/', '/') }) });
  });
  await learner.page.goto(`${address}course/#lesson=first-look`);
  await expect.poll(() => learner.page.url(), { timeout: 60_000 }).toContain('/en/learn/');
  const devTools = await learner.page.context().newCDPSession(learner.page);
  const { errors, manifest, url, data = '' } = await devTools.send('Page.getAppManifest');
  expect(errors).toEqual([]);
  expect(manifest).toMatchObject({ startUrl: `${address}course/`, scope: `${address}course/` });
  const widthOf = (source: string) =>
    learner.page.evaluate(
      `fetch('${new URL(source, url)}').then((answer) => answer.blob()).then(createImageBitmap).then(({ width }) => width)`,
    );
  const sources: string[] = JSON.parse(data).icons.map(({ src }: { src: string }) => src);
  const touchIcon = await learner.page.locator('link[rel=apple-touch-icon]').getAttribute('href');
  expect(await Promise.all([...new Set(sources), touchIcon ?? ''].map(widthOf))).toEqual([192, 512, 180]);
  // The page still loads files, and answering one fails once the browser has closed.
  await learner.page.context().unrouteAll({ behavior: 'ignoreErrors' });
});

inBrowser(
  'a solved lesson asks for persistent storage, and the first refusal says how to export',
  VARIATION,
  async () => {
    const address = await serveWeb();
    const learner = await visit('about:blank');
    await learner.page.addInitScript(`navigator.storage.persist = async () => {
    window.hasAsked = true;
    return sessionStorage.isGranted === 'yes';
  }`);
    const hasAsked = () => learner.page.evaluate('window.hasAsked === true');
    const adviceAfterReload = async () => {
      await learner.page.reload();
      await expect.poll(hasAsked, { timeout: 60_000 }).toBe(true);
      // The advice is a remark, which the next line takes away.
      await learner.isInLesson();
      await learner.page.waitForTimeout(3_000);
      const screen = await learner.screen();
      await learner.enters('echo $((6 * 7 + 1000))');
      await learner.sees('1042');
      await learner.enters('clear');
      await expect.poll(learner.screen).not.toContain('1042');
      return screen.includes('choose “Export progress” in the menu');
    };
    await learner.page.goto(`${address}#lesson=first-look`);
    await learner.isInLesson();
    await learner.page.evaluate("sessionStorage.isGranted = 'yes'");
    await toTask(learner);
    expect(await hasAsked()).toBe(false);
    await learner.enters('kubectl scale deployment web --replicas=3');
    await expect.poll(hasAsked, { timeout: 60_000 }).toBe(true);
    const saved = async () => JSON.stringify(await inStorage(learner, "get('/browser/lessons/first-look.json')"));
    await expect.poll(saved, { timeout: 120_000, interval: 1_000 }).toMatch(/solved\W+\[\\"\w/);
    expect(await learner.screen()).not.toContain('may delete');
    await learner.page.evaluate('sessionStorage.clear()');
    expect([await adviceAfterReload(), await adviceAfterReload()]).toEqual([true, false]);
  },
);

inBrowser(
  'two tabs in the sandbox run their first command when it is up, and each keeps its cluster',
  VARIATION,
  async () => {
    const address = await serveWeb();
    const first = await visit(`${address}#view=sandbox`);
    const create = async (tab: Visitor, name: string) => {
      await tab.page.getByRole('heading', { name: 'Sandbox' }).waitFor();
      await tab.enters(`kubectl create configmap ${name}`);
      await tab.sees(`configmap/${name} created`);
      await expect.poll(() => tab.page.url(), { timeout: 60_000 }).toMatch(/#saved=small(-2)?$/);
    };
    await create(first, 'from-a');
    const second = visitorOf(await first.page.context().newPage());
    await second.page.goto(`${address}#view=sandbox`);
    await create(second, 'from-b');
    expect([first, second].map(({ page }) => new URL(page.url()).hash)).toEqual(['#saved=small', '#saved=small-2']);
    for (const [tab, own, other] of [
      [first, 'from-a', 'from-b'],
      [second, 'from-b', 'from-a'],
    ] as const) {
      await tab.page.reload();
      await tab.sees(`configmap/${own} created`);
      await tab.enters('kubectl get configmaps');
      const screen = await tab.sees('kube-root-ca.crt');
      expect(screen).toMatch(new RegExp(`^${own} +0`, 'm'));
      expect(screen).not.toContain(other);
    }
  },
);

inBrowser('a shared moment goes from the terminal to the page and back', VARIATION, async () => {
  const text = run(['shell', '-c', 'kubectl create configmap from-terminal >/dev/null; share']).trim();
  const address = await serveWeb();
  const reader = await visit(`${address}#moment=${text}`);
  await reader.page.getByRole('heading', { name: 'Sandbox' }).waitFor();
  await reader.enters('kubectl create configmap from-page && kubectl get configmaps -o name');
  await reader.sees('configmap/from-terminal');
  await reader.chooses('Link to this moment');
  const link = await reader.page.locator('dialog textarea').inputValue();
  expect(link).toContain('#moment=k8sd7.');
  expect(run(['shell', '--state', link, '-c', 'kubectl get configmaps -o name'])).toMatch(/from-page\n.*from-terminal/);

  await expect.poll(() => reader.page.url(), { timeout: 60_000 }).toContain('#saved=');
  await reader.page.reload();
  await reader.page.getByRole('heading', { name: 'Sandbox' }).waitFor();
  await reader.enters('kubectl get configmaps');
  await reader.sees(/^from-page +0/m);
});

inBrowser('a bad link or import gets one sentence, and the tutor goes on', VARIATION, async () => {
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
  await learner.sees(/Continue[\s\S]*1 of \d+[\s\S]*Today: /);
  await learner.page.goto(`${address}#moment=k8sd3.00000000.AAAA`);
  await learner.sees('This moment is damaged');
});

inBrowser('a saved cluster that is damaged is named, and stays as it is', VARIATION, async () => {
  const address = await serveWeb();
  const learner = await visit(address);
  await isMoving(learner);
  const path = '/browser/sandbox/last-cluster.k8sd';
  const file = { text: '{"format":"k8s-descompuesto-session","version":2,"seed":1,"spec":null}', changedAtMs: 1 };
  await inStorage(learner, `put(${JSON.stringify(file)}, '${path}')`);
  await learner.page.goto(`${address}?again#saved=last-cluster`);
  await learner.sees('This moment is damaged: spec is missing or wrong.');
  await expect.poll(() => inStorage(learner, `get('${path}')`)).toEqual(file);
});

inBrowser('an embedded lesson tells its course page when it is opened and solved, and cannot be left', async () => {
  const tutor = await serveWeb();
  const course = await serveFiles(
    () => `<iframe src="${tutor}?embed#lesson=first-look" width="1000" height="700"></iframe>
<p style="height: 200vh"><a href="#">more</a></p>
<script>heard = []; onmessage = ({ data }) => heard.push(data)</script>`,
  );
  const { page } = await visit(course.address);
  const learner = visitorOf(page, page.frames()[1]);
  await learner.isInLesson();
  // The frame traps neither the wheel nor the keyboard.
  await page.mouse.move(700, 500);
  await page.mouse.wheel(0, 200);
  await page.waitForFunction('scrollY > 0');
  const prompt = page.frameLocator('iframe').getByRole('textbox');
  await prompt.click();
  for (let presses = 0; presses < 5 && (await page.locator('a:focus').count()) === 0; presses++)
    await learner.press('Tab');
  await page.locator('a:focus').waitFor();
  await prompt.click();
  await toTask(learner);
  await learner.enters('kubectl scale deployment web --replicas=3');
  await expect
    .poll(() => page.evaluate('heard'), { timeout: 120_000 })
    .toEqual(['opened', 'solved'].map((type) => ({ source: 'k8s-descompuesto', type, lesson: 'first-look' })));
  await learner.enters('lessons');
  await learner.sees('This page has only this lesson.');
});

inBrowser('a low embed loads when it comes into sight, opens at its step, and stores nothing', VARIATION, async () => {
  const tutor = await serveWeb();
  const post = await serveFiles(
    () => `<input autofocus><p style="height: 200vh"></p>
<iframe src="${tutor}en/learn/first-look.html?embed#step=6&theme=dark" width="680" height="420"></iframe>`,
  );
  const { page } = await visit(post.address);
  const frame = page.frames()[1]!;
  const reader = visitorOf(page, frame);
  await reader.sees(/Open the lesson in\s+k8s-descompuesto/);
  expect(await frame.evaluate('getComputedStyle(document.body).colorScheme')).toBe('dark');
  expect(page.workers()).toEqual([]);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await reader.sees('Welcome to nginx!');
  await frame.locator('.control-step').last().click();
  await reader.sees(/--replicas=4\s+deployment.apps\/web scaled/);
  await page.locator('input:focus').waitFor();
  await page.goto(`${tutor}en/learn/first-look.html`);
  const learner = visitorOf(page);
  await learner.isInLesson();
  expect(await learner.screen()).toMatch(/step 1 of 6/i);
  expect(await inStorage(learner, 'getAllKeys()')).not.toContainEqual(expect.stringContaining('first-look'));
});

/** Opens a lesson in the low frame of a post. */
async function inLowEmbed(lesson: string) {
  const tutor = await serveWeb();
  const post = await serveFiles(
    () => `<iframe src="${tutor}en/learn/${lesson}.html?embed" width="680" height="420"></iframe>`,
  );
  const { page } = await visit(post.address);
  const frame = page.frames()[1]!;
  const presses = (name: string) => frame.getByRole('button', { name: new RegExp(`^${name}`) }).click();
  return { ...visitorOf(page, frame), presses };
}

inBrowser('the embed of rolling-update rolls out a good and a broken version, and goes back', async () => {
  const { presses, sees } = await inLowEmbed('rolling-update');
  await sees('Menu 1.0');
  await presses('Roll out 2.0');
  await sees('Menu 2.0');
  await presses('Break');
  await sees(/Error|CrashLoopBackOff/);
  await presses('Go back');
  await sees('deployment.apps/menu rolled back');
  await sees(/^(?![\s\S]*(· menu:broken|CrashLoopBackOff))[\s\S]*Menu 2\.0/);
});

inBrowser('the embed of first-probes makes a pod unready and ready, and hangs one until it is restarted', async () => {
  const { presses, sees } = await inLowEmbed('first-probes');
  const allPass = /(passes[\s\S]*){4}/;
  await sees(allPass);
  await presses('Make menu-1 unready');
  await sees('not Ready');
  await presses('Restore');
  await sees(allPass);
  await presses('Freeze');
  await sees(/liveness[^a-z]*fails/);
  await sees('1 restart');
  await sees(allPass);
});

inBrowser('a clicker goes from the example deck into its talk, and out of it at both ends', async () => {
  const tutor = await serveWeb();
  // The deck needs only these parts of reveal.js. Like the real one, it stays on its first or last slide if a slow talk gets one click too many.
  const reveal = `const slides = document.querySelectorAll('section'); let at = 0, changed;
const go = (by) => { if (!slides[at + by]) return; slides[at += by].scrollIntoView(); changed(); };
Reveal = { initialize: async () => {}, on: (_, listener) => (changed = listener), getCurrentSlide: () => slides[at], next: () => go(1), prev: () => go(-1) };
onkeydown = (event) => { event.preventDefault(); go(event.key === 'PageUp' ? -1 : 1); };`;
  const deck = readFileSync('examples/reveal/index.html', 'utf8')
    .replaceAll('https://cdn.jsdelivr.net', '')
    .replace('http://127.0.0.1:8036/', tutor)
    .replace('present=scheduler', 'present=first-look&step=6');
  const { page, press } = await visit((await serveFiles((path) => (path.endsWith('.js') ? reveal : deck))).address);
  const clickUntilSlide = (key: string, slide: number) =>
    expect
      .poll(
        () =>
          press(key)
            .then(() => page.waitForTimeout(300))
            .then(() => page.evaluate('at')),
        { timeout: 60_000 },
      )
      .toBe(slide);
  await clickUntilSlide('PageDown', 1);
  await page.frameLocator('iframe').locator('.talk:not([data-layout=black])').waitFor();
  await clickUntilSlide('PageUp', 0);
  await clickUntilSlide('PageDown', 2);
  await visitorOf(page, page.frames()[1]).sees('npx k8s-descompuesto');
});

inBrowser('a screen reader gets plain sentences in a live region', async () => {
  const learner = await visit(await serveWeb('--lesson', 'first-look'));
  await learner.isInLesson();
  await learner.press('F10');
  await learner.page.locator('dialog summary').press('Enter');
  await learner.page.locator('dialog').getByRole('button', { name: 'screen readers' }).press('Enter');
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
    `${lesson} can be finished on a phone with only its buttons`,
    { ...VARIATION, timeout: 400_000 },
    async () => {
      const learner = await visit(`${await serveWeb()}#lesson=${lesson}&lang=${language}`, phone);
      const { page, screen, isInLesson } = learner;
      const choices = [
        '.file-editor .primary',
        `.work > .buttons .primary:not(:text('${textFor(language).prompt.nextLesson('').trim()}'))`,
        '.option[aria-disabled=false]',
        '.work > .buttons :text("Solu")',
      ];
      await isInLesson();
      // The main button can turn into the one for the next lesson just before it is tapped.
      while (page.url().includes(lesson) && !(await screen()).includes(`✓ ${textFor(language).lesson.complete}`)) {
        for (const choice of choices.map((selector) => page.locator(selector).first())) {
          if (!(await choice.isVisible())) continue;
          // The button may go away meanwhile, as when a goal is met.
          await choice.tap({ timeout: 5_000 }).catch(() => {});
          break;
        }
        await page.waitForTimeout(400);
        await page.locator(`.file-editor, .prompt button:text("${pageWords[language].send}")`).first().waitFor();
      }
      const stored = async () => JSON.stringify(await inStorage(learner, "get('/browser/progress.json')"));
      await expect.poll(stored, { timeout: 30_000 }).toMatch(new RegExp(`${lesson}[^}]*done\\W+true`));
    },
  );

inBrowser('each task of an exam has its own drafts, and the menu has no link to a moment', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#view=exam&path=CKAD`);
  const { page } = learner;
  const opensDraftIn = async (task: number) => {
    await page.getByRole('button', { name: new RegExp(`^Task ${task}\\b`) }).click();
    await learner.sees(`Cluster ${task} · context`);
    await page.locator('.prompt textarea').click();
    await learner.enters('nano mine.yaml');
    await page.locator('.cm-content').waitFor();
    return (await learner.screen()).includes('Last time you left changes');
  };
  await learner.sees('Practice for CKAD');
  await learner.press('Enter');
  await learner.sees('Cluster 1 · context');
  expect(await opensDraftIn(1)).toBe(false);
  await page.keyboard.type('kind: Mine');
  await expect
    .poll(async () => JSON.stringify(await inStorage(learner, "get('/browser/drafts.json')")))
    .toContain('Mine');
  await page.reload();
  expect(await opensDraftIn(2)).toBe(false);
  await page.reload();
  expect(await opensDraftIn(1)).toBe(true);
  await page.reload();
  await learner.sees('Cluster 1 · context');
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  const items = await page.locator('dialog.menu').textContent();
  expect([items?.includes('Export progress'), items?.includes('this moment')]).toEqual([true, false]);
});

inBrowser('the page asks before a reload only if the learner’s work cannot be stored', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#view=exam&path=CKAD`);
  const asks = () => learner.page.evaluate("!dispatchEvent(new Event('beforeunload', { cancelable: true }))");
  await learner.sees('Practice for CKAD');
  await learner.press('Enter');
  await learner.sees('Cluster 1 · context');
  expect(await asks()).toBe(false);
  for (const worker of learner.page.workers())
    await worker.evaluate(
      "IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }; 0",
    );
  await learner.sees('This browser cannot store your work');
  expect(await asks()).toBe(true);
});

inBrowser('progress that could not be stored is stored when the page is hidden', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`);
  const { page } = learner;
  await learner.isInLesson();
  const stored = async () => JSON.stringify(await inStorage(learner, "get('/browser/progress.json')"));
  await expect.poll(stored).toContain('first-look');
  const before = await stored();
  const inWorkers = (script: string) => Promise.all(page.workers().map((worker) => worker.evaluate(script)));
  await inWorkers(`self.realPut = IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }; 0`);
  await learner.enters('next');
  await learner.sees('This browser cannot store your work');
  expect(await stored()).toBe(before);
  await inWorkers('IDBObjectStore.prototype.put = self.realPut; 0');
  await page.evaluate(`Object.defineProperty(document, 'hidden', { value: true });
    document.dispatchEvent(new Event('visibilitychange'))`);
  await expect.poll(stored, { timeout: 30_000 }).not.toBe(before);
});

inBrowser('a reload keeps the sandbox with its undo and its running clock, and no cluster replaces it', async () => {
  const learner = await visit(`${await serveWeb()}#view=sandbox&path=single`);
  const { page } = learner;
  const create = async (name: string, saved: string) => {
    await page.getByRole('heading', { name: 'Sandbox' }).waitFor();
    await learner.enters(`kubectl create configmap ${name}`);
    await learner.sees(`configmap/${name} created`);
    await expect.poll(() => new URL(page.url()).hash, { timeout: 60_000 }).toBe(`#saved=${saved}`);
    await expect
      .poll(async () => JSON.stringify(await inStorage(learner, `get('/browser/sandbox/${saved}.k8sd')`)))
      .toContain(`configmap ${name}`);
  };
  await create('first', 'single');
  const first = page.url();
  await page.goto(first.replace(/#.*/, '?other#view=sandbox&path=single'));
  await create('second', 'single-2');
  await page.goto(first);
  expect(await learner.sees('This is your cluster, as you left it')).not.toContain('paused');
  await learner.enters('undo');
  await learner.sees('Undone: kubectl create configmap first');
  await learner.enters('menu');
  await learner.sees(/Open: single-2\s+\w{3} \d+, \d{4}/);
});

inBrowser('a moment that the browser cannot store is downloaded, and is not called saved', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#view=sandbox&path=single`);
  const { page } = learner;
  await page.getByRole('heading', { name: 'Sandbox' }).waitFor();
  for (const worker of page.workers())
    await worker.evaluate(
      "IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }; 0",
    );
  await learner.enters('kubectl create configmap mine');
  await learner.sees('This browser cannot store your work');
  await page.getByRole('button', { name: 'Close' }).click();
  await learner.enters('menu');
  await page.getByRole('button', { name: 'Save this moment' }).click();
  const download = page.waitForEvent('download');
  await page.getByLabel('Name').press('Enter');
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('configmap mine');
  expect(await learner.sees('could not store the moment')).not.toContain('Saved in');
});
