/** The screen in the README must match the tutor. UPDATE_GOLDEN=1 updates it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openTutor } from './open-tutor.ts';

const readme = join(import.meta.dirname, '../../README.md');
const picture = /(?<=<!-- screen -->\n```text\n)[\s\S]*?(?=\n```\n)/;

/** Ages depend on the speed of this machine. */
const withoutAges = (screen: string) => screen.replace(/\b\d+m\b/g, '');

test('the screen in the README is up to date', async () => {
  const played = await openTutor(1, 'en', { lessonId: 'service-selector' });
  onTestFinished(played.close);
  await played.settled();
  while (played.tutor.scene().step !== 'task') await played.run(played.tutor.scene().step === 'question' ? '1' : '');
  await played.run('clear');
  await played.run('kubectl get pods -L app');
  await played.sees('Now:');
  const seen = played.screen().replace(/ +$/gm, '');
  const text = readFileSync(readme, 'utf8');
  if (process.env['UPDATE_GOLDEN'])
    writeFileSync(
      readme,
      text.replace(picture, () => seen),
    );
  else expect(withoutAges(seen)).toBe(withoutAges(picture.exec(text)?.[0] ?? ''));
}, 120_000);
