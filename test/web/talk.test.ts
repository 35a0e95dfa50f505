/** A speaker in a terminal and two followers in real browsers. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { digitOf, openProgram } from '../e2e/terminal.ts';
import { inBrowser, phone, sharedBrowser } from './browser.ts';

const visit = sharedBrowser();
const slowMs = 120_000;

inBrowser(
  'followers come along, guess, solve, wander off, catch up and take the lesson home',
  async () => {
    const home = mkdtempSync(join(tmpdir(), 'k8sd-room-'));
    const size = { width: 120, height: 40 };
    const speaker = openProgram(home, size, 'learn', 'first-look', '--present', '--room', '--port', '0');
    const notes = openProgram(home, size, 'notes');
    const toStep = async (text: string) => {
      while (!speaker.screen().includes(text)) {
        speaker.press('right');
        await speaker.sees(text, 1_500).catch(() => {});
      }
    };
    await speaker.sees('Follow along in your browser', slowMs);
    const invitation = await speaker.sees('Only this machine can join', slowMs);
    const address = /http:\S+/.exec(invitation)![0];
    const [first, second] = [await visit(address), await visit(address, phone)];
    await speaker.sees('2 in the room', slowMs);
    await Promise.all([first.sees(/Nobody home.*step 1 of 6/), second.sees(/Nobody home.*1\/6/)]);

    await toStep('step 2 of 6');
    // The commands of the first step ran for them.
    expect(await first.sees(/Nobody home.*step 2 of 6/)).toContain('0/0');
    await first.enters(digitOf(await first.screen(), 'nobody asked'));
    await second.taps('the machines are down');
    for (const bar of [/are down *\n.*█ 1/, /asked for pods *\n.*█ 1/, /is missing *\n.*░ 0/])
      await speaker.sees(bar, slowMs);

    await second.taps('back');
    await second.sees('Speaker: step 2 of 6');
    await toStep('step 4 of 6');
    await first.sees(/Nobody home.*step 4 of 6/);
    await first.enters('kubectl scale deployment web --replicas=3');
    await notes.sees('1 of 2 in the room have solved this step', slowMs);
    expect(await second.sees('Speaker: step 4 of 6')).toMatch(/Nobody home.*1\/6/);

    await toStep('step 5 of 6');
    await second.sees('Speaker: step 5 of 6');
    await second.page.getByRole('button', { name: 'Catch up' }).tap();
    await second.sees(/Nobody home.*5\/6/);
    await second.enters('kubectl get deployment web');
    await second.sees('3/3');

    await toStep('Now you');
    expect(speaker.screen()).toContain(`${address}take-home.html`);
    await first.sees('Take it home');
    await first.page.goto(`${address}take-home.html`);
    expect(await first.page.textContent('body')).toContain('deployment.apps/web scaled');
  },
  400_000,
);
