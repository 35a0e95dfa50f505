/** An incident in the page: from a link, and in a room whose projector is a terminal. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { openProgram } from '../../e2e/terminal.ts';
import { bin } from '../../support/built-program.ts';
import { inBrowser, phone, serveWeb, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();
const slowMs = 120_000;

inBrowser(
  'Practice offers an incident, whose address names its seed, and a wrong link says what is wrong',
  async () => {
    const address = await serveWeb();
    const learner = await visit(`${address}#incident=7&level=9`, phone);
    await learner.sees('In the link to an incident');
    await learner.taps('Exercises, incidents');
    await learner.taps('A new outage every time');
    const [, seed] = /Incident (\d+), level 1/.exec(await learner.sees(/A ticket from|An alert from/)) ?? [];
    await expect.poll(() => learner.page.url()).toContain(`#incident=${seed}&level=1`);
  },
  300_000,
);

inBrowser(
  'a room plays the incident of its projector, which shows who has finished and then the post-mortem',
  async () => {
    const { ticket, solution } = JSON.parse(
      execFileSync(
        process.execPath,
        [bin, 'incident', '--seed', '12', '--area', 'configuration', '--json', '--lang', 'en'],
        { encoding: 'utf8' },
      ),
    );
    const home = mkdtempSync(join(tmpdir(), 'k8sd-room-'));
    const projector = openProgram(
      home,
      { width: 100, height: 30 },
      'incident',
      '--seed',
      '12',
      '--area',
      'configuration',
      '--room',
      '--port',
      '0',
    );
    const address = /http:\S+/.exec(await projector.sees(/0 in the room[\s\S]*http:\S+\//, slowMs))![0];
    const player = await visit(address, phone);
    await player.sees(ticket.split('\n')[0].split('"')[1]);
    const [name = ''] = /(?<=you are )\S+/.exec(await player.sees('In this room you are')) ?? [];
    projector.press('enter');
    await projector.sees(/1 in the room[\s\S]*what is wrong\s+░+ 0[\s\S]*nobody yet/, slowMs);
    await player.enters(solution.join('; '));
    await projector.sees(name, slowMs);
    projector.press('enter');
    await projector.sees(/From the symptom to the cause[\s\S]*found by[\s\S]*The change log/);
    projector.press('q');
    expect(await projector.ended()).toMatchObject({ status: 0, restored: true });
  },
  400_000,
);
