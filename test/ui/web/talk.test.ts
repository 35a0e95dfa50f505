/** A speaker in a terminal or a browser, and two followers in real browsers. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { openProgram } from '../../e2e/terminal.ts';
import { inBrowser, phone, serveWith, sharedBrowser, visitorOf } from './browser.ts';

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
    const invitation = await speaker.sees('Only this computer can join', slowMs);
    const address = /http:\S+/.exec(invitation)![0];
    const [first, second] = [await visit(address), await visit(address, phone)];
    await speaker.sees('2 in the room', slowMs);
    await Promise.all([first.sees(/Nobody home\s+step 1 of 6/), second.sees(/Nobody home\s+step 1 of 6/)]);

    await toStep('step 2 of 6');
    // The commands of the first step ran for them.
    expect(await first.sees(/Nobody home\s+step 2 of 6/)).toContain('0/0');
    await first.page.getByRole('button', { name: 'nobody asked' }).click();
    await second.taps('the machines are down');
    for (const bar of [/are down *\n.*█ 1/, /asked for pods *\n.*█ 1/, /is missing *\n.*░ 0/])
      await speaker.sees(bar, slowMs);

    await toStep('✓');
    await first.sees('Your vote was right');
    await second.sees('Your vote was wrong. The answer: nobody asked for pods');

    await second.taps('Back');
    await second.sees('Speaker: step 2 of 6');
    await toStep('step 4 of 6');
    await first.sees(/Nobody home\s+step 4 of 6/);
    await first.enters('kubectl scale deployment web --replicas=3');
    await notes.sees('1 of 2 in the room have solved this step', slowMs);
    expect(await second.sees('Speaker: step 4 of 6')).toMatch(/Nobody home\s+step 1 of 6/);

    await toStep('step 5 of 6');
    await second.sees('Speaker: step 5 of 6');
    await second.page.getByRole('button', { name: 'Catch up' }).tap();
    await second.sees(/Nobody home\s+step 5 of 6/);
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

inBrowser(
  'a speaker projects from the browser with notes and a room, and followers see the output and how they voted',
  async () => {
    const [room, talk, notesLink] = await serveWith(
      'learn',
      'descomponiendo',
      '--present',
      '--browser',
      '--room',
      '--minutes',
      '10',
    );
    const speaker = await visit(talk!, { viewport: { width: 1440, height: 900 } });
    const beatsUntil = async (text: string) => {
      // Without the picture, which moves by itself, and the command, which is still being typed.
      const beat = async () => {
        const parts = await speaker.page.locator('header, .middle, .step, .output').allTextContents();
        const [typed = ''] = await speaker.page.locator('.scripted').allTextContents();
        return parts.join() + typed.slice(0, 3);
      };
      for (let before = await beat(); !before.includes(text); before = await beat()) {
        await speaker.press('Space');
        await expect.poll(beat, { timeout: slowMs }).not.toBe(before);
        // Another key would stop a command that is still running.
        await speaker.page.locator('.slide, .scripted:text("$")').waitFor();
      }
    };
    const [first, second] = [await visit(room!, phone), await visit(`${room}#lang=es`, phone)];
    expect(await speaker.sees('2 in the room')).toContain(room);
    expect(speaker.page.url()).not.toContain('key');

    await beatsUntil('RESTARTS');
    await first.sees(/On the speaker’s screen\s+\$ kubectl get pods\s+NAME.*\s+visitor/);
    await beatsUntil('What stops?');
    await first.taps('kubectl and the website');
    await second.taps('incluso para leer');
    const votes = async () => (await speaker.page.locator('.option data').allTextContents()).sort();
    await expect.poll(votes, { timeout: slowMs }).toEqual(['0', '1', '1']);
    await beatsUntil('The room ');
    await first.sees('Your vote was wrong. The answer: kubectl, also for reading');
    await second.sees('✓ Acertaste');
    await first.page.getByRole('group', { name: 'etcd on cp-2: down' }).waitFor();

    const notes = visitorOf(await speaker.page.context().newPage());
    await notes.page.goto(notesLink!);
    await notes.sees(/step 5 of 19[\s\S]*only its own vote[\s\S]*planned: 10:00[\s\S]*2 in the room/);
    await speaker.page.reload();
    await speaker.sees(/step 5 of 19[\s\S]*2 in the room/);
    await beatsUntil('step 6 of 19');
    await Promise.all([notes.sees('step 6 of 19'), first.sees('With the speaker: step 6 of 19')]);
  },
  400_000,
);
