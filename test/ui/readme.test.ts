/** The screen in the README must match the tutor. UPDATE_GOLDEN=1 updates it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { onTerminal } from './golden.ts';
import { openTutor } from './open-tutor.ts';

const readme = join(import.meta.dirname, '../../README.md');
const picture = /(?<=<!-- screen -->\n```text\n)[\s\S]*?(?=```\n)/;
const [width, height] = [80, 26];

test('the screen in the README is up to date', async () => {
  const tutor = await openTutor(1);
  onTestFinished(tutor.close);
  const keys = createKeyReader();
  const screen = () => onTerminal(tutor.frame(), width, height);
  const type = (bytes: string) => {
    for (const inputs of [keys.push(bytes), keys.flush()]) if (inputs.length > 0) tutor.input(inputs);
  };
  const sees = (text: string) => expect.poll(screen, { timeout: 30_000 }).toContain(text);
  tutor.resize(width, height);
  await sees('start here');
  type('\r');
  await sees('Try: kubectl get nodes');
  type('kubectl get nodes\r');
  await sees('node-3   Ready    <none>');
  const f8 = '\x1b[19~';
  type(f8);
  await sees('paused');
  const seen = (await screen()).replace(/ +$/gm, '');
  if (process.env['UPDATE_GOLDEN'])
    writeFileSync(
      readme,
      readFileSync(readme, 'utf8').replace(picture, () => seen),
    );
  expect(lasting(seen)).toBe(lasting(picture.exec(readFileSync(readme, 'utf8'))?.[0] ?? ''));
}, 60_000);

/** Removes the clock and the last message on the map, which depend on the speed of this machine. */
function lasting(screen: string): string {
  return screen.replace(/[\d:.]+ paused/, '').replace(/^.* ▸ .*\n.*\n/m, '');
}
