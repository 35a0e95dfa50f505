/** A demo from one Markdown file, in a real browser. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { bin } from '../../support/built-program.ts';
import { inBrowser, phone, serveWeb, serveWith, sharedBrowser } from './browser.ts';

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

inBrowser("on a phone, the news of a watch leave a command's answer in sight", async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'k8sd-demo-')), 'watch.md');
  const commands = [
    'kubectl create deployment web --image=nginx:1.27; kubectl rollout status deployment/web',
    'kubectl get pods --watch',
    'kubectl scale deployment web --replicas=4; sleep 9; kubectl get nodes',
  ];
  const steps = commands.flatMap((command, index) => [`## Step ${index}`, '```sh', command, '```']);
  writeFileSync(file, ['# A watch', ...steps].join('\n'));
  const learner = await visit(`${await serveWeb('--lessons', file)}#lesson=watch-md`, phone);
  const { page } = learner;
  await learner.isInLesson();
  for (const command of commands) {
    if (command !== commands[0]) await learner.taps('Next step');
    await learner.taps(`Run: ${command.slice(0, 16)}`);
  }
  await learner.sees('┌ kubectl get pods --watch');
  const topOf = async (selector: string) => (await page.locator(selector).last().boundingBox())!.y;
  const answer = '.printed:has(.typed) .table';
  await expect.poll(async () => (await topOf(answer)) - (await topOf('.output'))).toBeGreaterThanOrEqual(0);

  const linesOfNews = page.locator('.news .table > :visible');
  expect(await linesOfNews.count()).toBe(3);
  await learner.taps('Enlarge');
  await expect.poll(() => linesOfNews.count()).toBe(7);
});
