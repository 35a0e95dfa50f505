/** The same steps at every terminal size, and at narrow ones in both languages: everything needed must be visible. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import type { Language } from '../../src/sim/lib/language.ts';
import { textFor } from '../../src/ui/tutor/app/text/text.ts';
import { nameOf } from '../../src/ui/tutor/core/tutor-words.ts';
import { bin } from '../support/built-program.ts';
import { sweep } from '../support/sweep.ts';
import { openTerminal, type TerminalUser } from './terminal.ts';

const sizes: readonly { width: number; height: number; languages: readonly Language[] }[] = [
  { width: 60, height: 16, languages: ['en', 'es'] },
  { width: 80, height: 24, languages: ['en', 'es'] },
  { width: 120, height: 40, languages: ['es'] },
  { width: 200, height: 60, languages: ['en'] },
];
let person: TerminalUser | undefined;

afterEach(() => person?.stop());

describe.each(sweep(sizes, ({ width }) => width === 60))('$width×$height', ({ width, height, languages }) => {
  test.each(languages)(
    'a lesson can be opened, used and left, in %s',
    async (language) => {
      const { home, prompt, time } = textFor(language);
      const state = mkdtempSync(join(tmpdir(), 'k8sd-size-'));
      const env = { XDG_CACHE_HOME: state, XDG_STATE_HOME: state };
      const app = openTerminal(process.execPath, [bin, '--lang', language], { width, height, env });
      person = app;
      await app.sees(`▸ ${home.begin}`, 30_000);
      app.press('enter');
      await app.sees('1/6 · ', 60_000);
      app.press('enter');
      // Include the prompt, because the lesson's text has the same words.
      await app.sees('laptop:~$ kubectl get deployment web');
      app.press('enter');
      await app.sees(/web +0\/0/, 30_000);
      await app.sees(`${prompt.enter} ▸ `);
      app.enters(nameOf('timeline', language));
      await app.sees(time.title);
      app.press('q');
      app.enters(nameOf('map', language));
      app.enters(nameOf('lessons', language));
      await app.sees(`· ${home.lists.course.name}`);
      app.press('q', 'q', 'q');
      expect(await app.ended()).toMatchObject({ status: 0, restored: true });
    },
    180_000,
  );
});
