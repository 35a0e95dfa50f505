/** A demo from one Markdown file, in a real browser. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { bin } from '../../support/built-program.ts';
import { inBrowser, serveWeb, serveWith, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();

inBrowser('the sandbox downloads its commands as a demo, which passes verify and plays as a talk', async () => {
  const author = await visit(`${await serveWeb()}#view=sandbox`);
  await author.isInLesson();
  await author.enters('# A new setting');
  await author.enters('kubectl create configmap colours');
  await author.sees('configmap/colours created');
  await author.chooses('Save, share');
  const downloading = author.page.waitForEvent('download');
  await author.page.getByRole('dialog').getByText('Make a demo').click();
  const download = await downloading;
  const file = join(mkdtempSync(join(tmpdir(), 'k8sd-demo-')), download.suggestedFilename());
  await download.saveAs(file);
  await author.page.close();
  expect(execFileSync(process.execPath, [bin, 'verify', file], { encoding: 'utf8' })).toContain('0 warnings');

  const [talk] = await serveWith('learn', file, '--present', '--browser');
  const speaker = await visit(talk!);
  await speaker.page.locator('.talk .headline', { hasText: 'My demo' }).waitFor();
  await speaker.press('Space');
  await speaker.sees('A new setting');
  await speaker.press('Space');
  await speaker.sees('configmap/colours created');
});

inBrowser('the second terminal marks a port-forward that has lost its pod', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'k8sd-demo-')), 'tunnel.md');
  const commands = [
    'kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web',
    'kubectl port-forward web 8080:80',
    'kubectl delete pod web; curl localhost:8080',
  ];
  writeFileSync(file, ['# A tunnel', '## It breaks', '```sh', ...commands, '```'].join('\n'));
  const [talk] = await serveWith('learn', file, '--present', '--browser');
  const speaker = await visit(talk!);
  await speaker.page.locator('.talk .headline', { hasText: 'A tunnel' }).waitFor();
  for (const result of ['It breaks', 'condition met', 'Forwarding from', 'lost connection to pod']) {
    await speaker.press('Space');
    await speaker.sees(result);
  }
  expect(await speaker.page.locator('.running [data-exit-code="1"]').innerText()).toBe(commands[1]);
});
