/** Random keys and signals in a real terminal, which must always be restored. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bin } from '../support/built-program.ts';
import { createMonkey } from '../ui/ink/monkey.ts';
import { openTerminal } from './terminal.ts';

const presses = Math.min(5_000, Number(process.env['K8SD_MONKEY'] ?? 400));

test(`${presses} random keys in a real terminal: every exit restores the terminal`, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-monkey-'));
  const env = { XDG_CACHE_HOME: home, XDG_STATE_HOME: home, KUBE_EDITOR: 'true' };
  const open = async () => {
    const opened = openTerminal(process.execPath, [bin], { env });
    await opened.sees('k8s-descompuesto', 15_000);
    return opened;
  };
  const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  let story: string[] = [];
  const monkey = createMonkey(7);
  let app = await open();
  const signal = (name: string) => {
    try {
      if (!app.hasEnded) process.kill(app.pid, name);
    } catch (error) {
      // A key has ended the process, and the terminal has not reported that yet.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  };
  /** Repeated, because on a busy machine the process may stop only after the first SIGCONT. */
  const wake = () => signal('SIGCONT');
  try {
    for (let press = 1; press <= presses; press++) {
      if (app.hasEnded) {
        const { status, restored } = await app.ended();
        // 130: Ctrl-C arrived after the terminal was restored but before the process had exited.
        expect([0, 130], story.join()).toContain(status);
        expect(restored, story.join()).toBe(true);
        app = await open();
      }
      const deed = monkey();
      story = [...story.slice(-20), JSON.stringify(deed)];
      if (deed.kind === 'bytes') app.type(deed.bytes);
      else if (deed.kind === 'resize') await app.resize(deed.width, deed.height).catch(() => {});
      else {
        signal('SIGTSTP');
        await pause(200);
        wake();
        // Until the tutor controls the terminal again, Ctrl-C is a signal and may end it.
        await pause(200);
      }
      if (press % 5 === 0) await pause(10);
      if (press % 50 === 0) wake();
    }
    for (let press = 0; press < 12 && !app.hasEnded; press++) {
      app.type(press === 0 ? '\x1b[201~' : press < 3 ? '\x1b' : '\x11');
      wake();
      await pause(200);
    }
    expect(await app.ended()).toMatchObject({ status: 0, restored: true });
  } finally {
    app.stop();
  }
}, 300_000);
