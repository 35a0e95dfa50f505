/** A presentation with the lesson in one terminal and `notes` in another. */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import xterm from '@xterm/headless';
import { expect, test } from 'vitest';
import { bin } from '../support/built-program.ts';
import { screenText } from '../ui/ink/golden.ts';
import { rested } from './rested.ts';
import { openProgram } from './terminal.ts';

const open = (home: string, ...args: string[]) => openProgram(home, { width: 120, height: 40 }, ...args);

test('commands are typed, run and undone; the notes follow; progress does not change', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-present-'));
  const recording = join(home, 'talk.cast');
  const speaker = open(home, 'learn', 'service-selector', '--present', '--record', recording);
  const notes = open(home, 'notes');
  await notes.sees('Nobody is presenting yet', 20_000);
  await speaker.sees('p parts', 60_000);
  await notes.sees('beat 1 of', 20_000);
  speaker.type(' ');
  await speaker.sees('service manifests cleaned up', 20_000);
  speaker.type(' ');
  await speaker.sees('calls web', 20_000);
  speaker.type(' ');
  await speaker.sees(/\$ kubectl get pods -o wide[\s\S]*RESTARTS {3}AGE/, 20_000);
  await rested(home);
  speaker.type(' ');
  await notes.sees('beat 3 of', 20_000);
  speaker.press('pageup');
  await notes.sees('beat 2 of', 20_000);
  await speaker.resize(90, 30);
  await speaker.sees(/NOMINATED NODE *$/m, 20_000);
  speaker.press('ctrl+q');
  const shown = await speaker.sees('The same key again ends the talk');
  speaker.press('ctrl+q');
  const { status, restored } = await speaker.ended();
  expect({ status, restored }).toEqual({ status: 0, restored: true });
  expect(existsSync(join(home, 'k8s-descompuesto/progress.json'))).toBe(false);
  const [header = '', ...events] = readFileSync(recording, 'utf8').trimEnd().split('\n');
  expect(JSON.parse(header)).toMatchObject({ version: 2, width: 120, height: 40 });
  for (const event of events) expect(JSON.parse(event)).toHaveLength(3);
  // The recording reproduces the screen, even after a resize.
  expect(await played(events.slice(0, -1))).toBe(shown);
  expect(JSON.parse(events.at(-1) ?? '')[2]).toBe(
    '\x1b[0m\x1b[?7h\x1b[?1006l\x1b[?1000l\x1b[?2004l\x1b[?1049l\x1b[?25h',
  );

  // After a crash, the same command line from the shell's history resumes the talk.
  const again = open(home, 'learn', 'service-selector', '--present', '--record', recording);
  const refused = await again.ended();
  expect(refused.status).toBe(2);
  expect(refused.screen.replaceAll('\n', '')).toContain(`--record ${join(home, 'talk-2.cast')}`);
  expect(readFileSync(recording, 'utf8')).toContain(events[0]);
}, 180_000);

/** @returns the screen at the end of a recording */
async function played(events: readonly string[]): Promise<string> {
  const player = new xterm.Terminal({ cols: 120, rows: 40, allowProposedApi: true });
  for (const event of events) {
    const [, kind, data] = JSON.parse(event) as [number, string, string];
    if (kind === 'r') {
      const [columns = 0, rows = 0] = data.split('x').map(Number);
      player.resize(columns, rows);
    } else await new Promise<void>((resolve) => player.write(data, resolve));
  }
  return screenText(player);
}

test('without a terminal, notes are printed once, without control sequences', () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-present-'));
  const env = { ...process.env, XDG_STATE_HOME: home, K8SD_LANG: 'es' };
  expect(execFileSync(process.execPath, [bin, 'notes'], { env, encoding: 'utf8' })).toMatch(/^[^\x1b]*--present\s*$/);
});
