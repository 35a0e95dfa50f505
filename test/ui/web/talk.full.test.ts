/** A speaker in a terminal or a browser, and two followers in real browsers. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, vi } from 'vitest';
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
    await notes.sees('Only this computer can join', slowMs);
    const invitation = await speaker.sees(/0 in the room[\s\S]*http:\S+\//, slowMs);
    expect(invitation).not.toContain('--host');
    const address = /http:\S+/.exec(invitation)![0];
    const [first, second] = [await visit(address), await visit(address, phone)];
    await speaker.sees('2 in the room', slowMs);
    await Promise.all([first.sees(/Nobody home\s+step 1 of 6/), second.sees('With the speaker: step 1 of 6')]);

    await toStep('have no pods?');
    // The speaker's output of the first step stays in their shell.
    expect(await first.sees(/Nobody home\s+step 2 of 6/)).toContain('0/0');
    await first.page.getByRole('button', { name: 'nobody asked' }).click();
    await second.taps('machines are down');
    await speaker.sees(/(█[^\n]* 1\b[\s\S]*){2}/, slowMs);

    await toStep('1 of 2 was right');
    await first.sees('Your vote was right');
    await second.sees(/have no pods[\s\S]*✓\s+nobody asked for pods\s+1[\s\S]*Your vote was wrong/);

    await second.taps('My cluster');
    await second.sees('Your vote was wrong. The answer: nobody asked for pods');
    await second.taps('Back');
    await second.sees('Speaker: step 2 of 6');
    await toStep('Ask for three');
    await first.sees(/Nobody home\s+step 3 of 6/);
    await first.enters('kubectl scale deployment web --replicas=3');
    await notes.sees('1 of 2 in the room have solved this step', slowMs);
    expect(await second.sees('Speaker: step 3 of 6')).toMatch(/Nobody home\s+step 1 of 6/);

    await toStep('You changed one number');
    await second.sees('Speaker: step 4 of 6');
    await second.page.getByRole('button', { name: 'Catch up' }).tap();
    await second.sees(/Nobody home\s+step 4 of 6/);
    await second.enters('kubectl get deployment web');
    await second.sees('3/3');

    await toStep('npx k8s-descompuesto');
    await speaker.sees(`${address}take-home.html`);
    await first.sees('Take it home');
    await first.page.goto(`${address}take-home.html`);
    expect(await first.page.textContent('body')).toContain('deployment.apps/web scaled');
  },
  400_000,
);

inBrowser(
  'a speaker projects from the browser with notes and a room, and phones show its beats and how they voted, and get its closing incident',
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
    const { page } = speaker;
    const beatsUntil = async (text: string) => {
      // Without the scene, which moves by itself.
      const beat = async () => (await page.locator('.headline, .caption, .output').allTextContents()).join();
      for (let before = await beat(); !before.includes(text); before = await beat()) {
        const goOn = async (timeout: number) => {
          await speaker.press('Space');
          await vi.waitFor(async () => expect(await beat()).not.toBe(before), { timeout, interval: 100 });
        };
        // A wait may begin just after a command has ended, and then the first key only hurries it.
        if (await page.locator('.typed').count()) await goOn(20_000).catch(() => goOn(slowMs));
        else await goOn(slowMs);
        // Another key would stop a command that is still running, or only hurry a wait.
        await page
          .locator('.talk:not(:has(.scripted)), .talk:has(.typed) .scripted:text-is("$")')
          .waitFor({ state: 'attached' });
        await page.getByText('▶▶').waitFor({ state: 'detached' });
      }
    };
    const [first, second] = [await visit(room!, phone), await visit(`${room}#lang=es`, phone)];
    const invitation = await speaker.sees('2 in the room');
    expect(invitation).toContain(room);
    expect(invitation).not.toContain('--host');
    expect(speaker.page.url()).not.toContain('key');

    await beatsUntil('This website');
    expect(await page.locator('.shell, a, .goals').count()).toBe(0);
    await Promise.all([first.sees('This website has to survive'), first.isInLesson()]);
    await expect
      .poll(() => page.evaluate(`getComputedStyle(document.querySelector('.talk-controls')).opacity`), {
        timeout: slowMs,
      })
      .toBe('0');
    await beatsUntil('RESTARTS');
    await first.sees(/\$ kubectl get pods\s+NAME.*\s+visitor/);

    await beatsUntil('what stops working?');
    await first.taps('the last member has all the data');
    await second.taps('incluso para leer');
    expect(await first.page.locator('.shell').count()).toBe(0);
    const votesOn = async (screen: Page) => (await screen.locator('.option data').allTextContents()).sort();
    await expect.poll(() => votesOn(page), { timeout: slowMs }).toEqual(['0', '1', '1']);
    expect((await page.locator('.option i').first().boundingBox())?.height).toBeGreaterThan(100);

    await beatsUntil('1 of 2 was right');
    await speaker.sees(/does not notice\s+✓ kubectl, even for reading[\s\S]*\$ kubectl get pods --request-timeout/);
    await first.sees(/does not notice\s+✓ kubectl, even for reading\s+1 of 2 was right[\s\S]*Your vote was wrong/);
    await second.sees(/ni se entera[\s\S]*✓ Acertaste/);

    const notes = visitorOf(await page.context().newPage());
    await notes.page.goto(notesLink!);
    await notes.sees(/step 8 of \d+[\s\S]*planned: 10:00[\s\S]*2 in the room/);
    // The result stays for some seconds before its beat ends, and only then is the talk saved.
    await expect.poll(() => savedScreenOf(page), { timeout: slowMs }).toContain('--request-timeout');
    await page.reload();
    await speaker.sees('1 of 2 was right');
    await beatsUntil('The majority is back');
    await Promise.all([notes.sees('step 9 of'), first.sees('The majority is back')]);

    // Each page that stays open makes the incident itself, which takes long.
    await Promise.all([first.page.close(), notes.page.close()]);
    for (let part = 0; part < 5; part++) await speaker.press('End');
    await beatsUntil('take-home.html');
    await speaker.press('e');
    const [, seed] = /Incident (\d+)/.exec(await speaker.sees(/A ticket from|An alert from/)) ?? [];
    await second.sees(new RegExp(`Incidente ${seed}, nivel 1[\\s\\S]*En esta sala eres`));
  },
  400_000,
);

/** The shell's output in the talk that the browser has stored. */
function savedScreenOf(page: Page): Promise<string> {
  return page.evaluate(`new Promise((resolve) => {
    indexedDB.open('k8s-descompuesto').onsuccess = ({ target: { result: database } }) => {
      const files = database.transaction('files').objectStore('files');
      const paths = files.getAllKeys();
      files.getAll().onsuccess = ({ target: { result: contents } }) => {
        const talk = contents[paths.result.findIndex((path) => path.endsWith('/talk.json'))];
        database.close();
        resolve(talk ? JSON.parse(talk.text).screen.join('') : '');
      };
    };
  })`);
}
