import { chmodSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { watchSources } from '../../../src/host/outside/source-watch.ts';
import { folderWith } from '../../support/folders.ts';
import { patiently } from './children.ts';

test('a saved source or a rebuilt binary counts, but not what the program writes itself', async () => {
  const folder = folderWith({ 'api/types.go': 'old', 'node_modules/a.js': 'old', 'out.log': 'old', op: 'old' });
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  chmodSync(join(folder, 'op'), 0o755);
  const onSaved = vi.fn();
  onTestFinished(watchSources(folder, 'go build -o op && ./op > out.log', onSaved, 10));
  await sleep(200);
  for (const name of ['out.log', 'node_modules/a.js']) write(name, 'newer');
  utimesSync(join(folder, 'op'), 1, 1);
  await sleep(200);
  expect(onSaved).not.toHaveBeenCalled();
  for (const name of ['api/types.go', 'op']) {
    onSaved.mockClear();
    write(name, 'newer');
    await vi.waitFor(() => expect(onSaved).toHaveBeenCalled(), patiently);
    await sleep(100);
  }
});
