/** The page's editor, and the commands, files and patterns that can be tapped, in a real Chromium. */

import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { inBrowser, inStorage, phone, serveWeb, sharedBrowser, type Visitor } from './browser.ts';

const visit = sharedBrowser();
const patiently = { timeout: 30_000 };

const linesOf = ({ page }: Visitor) => page.locator('.cm-line').allTextContents();
const isClosed = ({ page }: Visitor) => page.locator('.file-editor').waitFor({ state: 'detached' });
const clicks = ({ page }: Visitor, name: string) => page.getByRole('button', { name, exact: true }).last().click();

async function opens(learner: Visitor, command: string): Promise<void> {
  await learner.enters(command);
  await learner.page.locator('.cm-content:focus').waitFor();
}

/** Waits until the editor shows this message below this line. */
async function seesProblem({ page }: Visitor, line: string, message: string): Promise<void> {
  await page.locator('.cm-line.refused + .problem', { hasText: message }).waitFor();
  expect(await page.locator('.cm-line.refused').textContent()).toBe(line);
}

inBrowser('a manifest is typed with its spaces, and each error is shown at its line', async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-manifest`);
  const { page } = learner;
  await learner.isInLesson();
  await opens(learner, 'nano web.yaml');
  await page.keyboard.type('apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n');
  await page.keyboard.type('spec:\n  containers:');
  await page.keyboard.insertText('\n  - name: web');
  await page.keyboard.type('\n    imge: nginx:1.27');
  expect((await linesOf(learner)).slice(3)).toEqual([
    '  name: web',
    'spec:',
    '  containers:',
    '  - name: web',
    '    imge: nginx:1.27',
  ]);
  expect(await page.locator('.cm-lineNumbers .cm-gutterElement').last().textContent()).toBe('8');
  const colours = await page.locator('.cm-line').first().locator('span').evaluateAll(coloursOf);
  expect(new Set(colours).size).toBe(3);

  await learner.press('Tab');
  await seesProblem(learner, '      imge: nginx:1.27', 'mapping values are not allowed');
  await learner.press('Shift+Tab');
  await page.locator('.problem').waitFor({ state: 'detached' });

  await clicks(learner, 'Save and apply');
  await seesProblem(
    learner,
    '    imge: nginx:1.27',
    'unknown field "spec.containers[0].imge". Tutor: the field is image',
  );
  await learner.sees('$ kubectl apply -f web.yaml');
  await page.locator('.cm-content:focus').waitFor();
  await learner.press('Shift+Home');
  await page.keyboard.type('image: nginx:1.27');
  await learner.press('Control+Enter');
  await learner.sees('pod/web created');
  await isClosed(learner);

  await opens(learner, 'kubectl edit pod web');
  await page.locator('.cm-line', { hasText: /^metadata:$/ }).click();
  await page.keyboard.type('\n  lables: {}');
  await clicks(learner, 'Save and apply');
  await seesProblem(learner, '  lables: {}', 'unknown field "metadata.lables". Tutor: the field is labels');

  await clicks(learner, 'Stop');
  await isClosed(learner);
  await page.locator('.prompt textarea').focus();
  await learner.enters('kubectl edit pod web');
  await clicks(learner, 'Restore them');
  await page.locator('.cm-content:focus').waitFor();
  await learner.press('Control+Home');
  await expect.poll(() => linesOf(learner), patiently).toContain('  lables: {}');
  // Typing over coloured lines must not break the Content-Security-Policy.
  await learner.press('Control+a');
  await page.keyboard.type('a: b');
  expect(await linesOf(learner)).toEqual(['a: b']);
});

/** Runs in the page, whose types the tests lack. */
function coloursOf(spans: { computedStyleMap(): Map<string, object> }[]): string[] {
  return spans.map((span) => String(span.computedStyleMap().get('color')));
}

inBrowser('closing asks first, and unsaved text survives a reload and a visit to the list', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`);
  const { page } = learner;
  const isStored = (text: string) =>
    expect.poll(async () => JSON.stringify(await inStorage(learner, 'getAll()')), patiently).toContain(text);
  await learner.isInLesson();
  await opens(learner, 'nano keep.txt');
  await page.keyboard.type('kept text');
  await learner.press('Control+s');
  await learner.sees('Saved');
  await isStored('kept text');
  await page.keyboard.type(', and more');
  await learner.press('Escape');
  await learner.sees('Save your changes?');
  await learner.press('Escape');
  await page.locator('.cm-content:focus').waitFor();
  await learner.press('Control+m');
  await learner.sees('Tab indents');
  await learner.press('Shift+Tab');
  expect(await page.locator('.cm-content:focus').count()).toBe(0);

  await isStored('and more');
  const asked: string[] = [];
  page.on('dialog', (dialog) => {
    asked.push(dialog.type());
    void dialog.accept();
  });
  await page.reload();
  expect(asked).toEqual(['beforeunload']);
  await learner.isInLesson();
  await learner.enters('nano keep.txt');
  await clicks(learner, 'Restore them');
  await expect.poll(() => linesOf(learner), patiently).toEqual(['kept text, and more']);

  await page.getByRole('link', { name: 'Course' }).first().click();
  await learner.sees('Your unsaved changes to keep.txt are kept');
  await page.goBack();
  await learner.isInLesson();
  await page.locator('.prompt textarea').focus();
  await learner.enters('nano keep.txt');
  await clicks(learner, 'Restore them');
  await clicks(learner, 'Close');
  await clicks(learner, 'Discard');
  await isClosed(learner);
  await learner.enters('cat keep.txt');
  await learner.sees(/^kept text$/m);
});

inBrowser('CodeMirror is loaded when first needed; without it, a file can still be written', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-look`);
  const { page } = learner;
  await learner.isInLesson();
  await page.route(/code-mirror/, (route) => route.abort());
  await learner.enters('nano a.txt');
  await learner.sees('The full editor could not be loaded');
  await page.locator('.file-text textarea').fill('plain text');
  await clicks(learner, 'Save and close');
  await isClosed(learner);
  await learner.enters('cat a.txt');
  await learner.sees(/^plain text$/m);
});

inBrowser(
  'on a phone, a pattern starts the file, and the message of an event is on the screen',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}#lesson=first-manifest`, phone);
    const { page } = learner;
    const isWithinScreen = async (selector: string) => {
      for (const each of await page.locator(selector).all()) {
        const box = await each.boundingBox();
        expect((box?.x ?? 0) + (box?.width ?? 999)).toBeLessThanOrEqual(390);
      }
    };
    await learner.isInLesson();
    await learner.sees('a dash begins an item of a list');
    await isWithinScreen('.code-comment');
    await learner.taps('cache.yaml');
    await expect.poll(() => linesOf(learner), patiently).toContain('kind: Pod');
    await clicks(learner, 'Close');
    await learner.taps('Next step');
    await page.locator('.usable', { hasText: 'kubectl apply -f' }).tap();
    await learner.sees(/\$ kubectl apply -f $/);
    for (const text of ['The file and the pod are two things', 'Only the file has changed', 'after this pattern']) {
      await page.locator('.prompt textarea').fill('next');
      await learner.press('Enter');
      await learner.sees(text);
    }
    await page.locator('.prompt textarea').blur();

    await learner.taps('Start from this');
    await expect.poll(() => linesOf(learner), patiently).toContain('    image: redis:7');
    await learner.taps('Remove indentation');
    expect(await linesOf(learner)).toContain('  image: redis:7');
    await learner.taps('Start from this');
    await learner.sees('The file already has text');
    await learner.taps('Replace the text');
    await page.keyboard.type('.none');
    await learner.taps('Save and apply');
    await learner.sees('pod/cache configured');
    await isClosed(learner);

    await page.locator('.prompt textarea').fill('sleep 10; kubectl describe pod cache');
    await learner.press('Enter');
    await learner.sees('Failed to pull image');
    await isWithinScreen('.event-row > span');
  },
);

inBrowser('a deleted final newline is a change, and is saved', VARIATION, async () => {
  const learner = await visit(`${await serveWeb()}#lesson=first-manifest`);
  await learner.isInLesson();
  await opens(learner, "printf 'pw\\n' > pw.txt; nano pw.txt");
  for (const key of ['Control+End', 'Backspace', 'Control+x']) await learner.press(key);
  await clicks(learner, 'Save');
  await isClosed(learner);
  await learner.page.locator('.prompt textarea').focus();
  await learner.enters('wc -c pw.txt');
  await learner.sees('2 pw.txt');
});

inBrowser(
  'a project tries what is in the editor, keeps it across a reload, and takes and gives files',
  VARIATION,
  async () => {
    const learner = await visit(`${await serveWeb()}#lesson=my-cafe`);
    const { page } = learner;
    await learner.isInLesson();
    await clicks(learner, 'Next step');
    await clicks(learner, 'Edit');
    await page.locator('.cm-content:focus').waitFor();
    await learner.press('Control+a');
    await page.keyboard.insertText(
      '{apiVersion: v1, kind: Service, metadata: {name: cafe}, spec: {ports: [{port: 80}]}}',
    );
    await clicks(learner, 'Try');
    await isClosed(learner);
    await learner.sees('The Service cafe has no selector');
    await clicks(learner, 'Look');
    await learner.sees('paused just after it went wrong');
    await expect
      .poll(async () => JSON.stringify(await inStorage(learner, 'getAll()')), patiently)
      .toContain('port: 80');

    await page.reload();
    await learner.sees('service/cafe created');
    await page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['dropped text'], 'notes.txt'));
    dataTransfer.items.add(new File(['*.key'], '.gitignore'));
    dataTransfer.items.add(new File(['DUMMY'], 'tls.key'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }`);
    await learner.sees(/1 text file is now in your project.*tls\.key/);
    await clicks(learner, 'Close');
    const [download] = await Promise.all([page.waitForEvent('download'), learner.chooses('Download your files')]);
    const archive = readFileSync(await download.path(), 'utf8');
    expect(archive).toMatch(/my-cafe\/cafe.yaml\0.*port: 80/s);
    expect(archive).toMatch(/my-cafe\/notes.txt\0.*dropped text/s);
    expect(archive).not.toContain('DUMMY');
    await learner.chooses('Export progress');
    await expect.poll(() => page.locator('dialog[open]').innerText(), patiently).toContain('cafe.yaml');
  },
);
