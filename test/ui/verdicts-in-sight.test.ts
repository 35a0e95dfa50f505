/** On a small terminal, the learner sees a verdict when it appears, and is told if the shell has cut off its evidence. */
import { afterAll, expect, test } from 'vitest';
import { withoutColours } from '../../src/tutor/line.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { openTutor } from './open-tutor.ts';

const tutor = await openTutor(1, 'en', { lessonId: 'first-look' });
afterAll(tutor.close);
const reader = createKeyReader();
const press = (bytes: string) => tutor.input([...reader.push(bytes), ...reader.flush()]);
const sees = (text: string) =>
  expect.poll(() => withoutColours(tutor.frame().join('\n')), { timeout: 30_000 }).toContain(text);
const [f6, home] = ['\x1b[17~', '\x1b[H'];

test('a verdict scrolls into view, and says that its evidence is cut off', async () => {
  await sees('step 1 of');
  press(f6);
  press('2');
  await sees('Could be!');
  press(home);
  for (const key of 'kubectl get deployment web -o wide\r') press(key);
  await sees('Right.');
  await sees('The shell cuts this line off');
  tutor.resize(140, 24);
  press('\x1b[B');
  await expect.poll(() => tutor.frame().join()).not.toContain('The shell cuts');
}, 60_000);
