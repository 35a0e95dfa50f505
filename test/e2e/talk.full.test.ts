/** A talk of 25 minutes with three lessons, an improvised answer and a crash. */
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rested } from './rested.ts';
import { openProgram } from './terminal.ts';

/** Long timeout: a cluster boots for each lesson while other tests run. */
const timeoutMs = 120_000;
const open = (home: string, ...args: string[]) => openProgram(home, { width: 100, height: 30 }, ...args);

/** @returns the talk's clock in seconds */
function talkSeconds(notes: string): number {
  const [, minutes, seconds] = /(\d+):(\d\d) all/.exec(notes) ?? [];
  return Number(minutes) * 60 + Number(seconds);
}

test('a talk of three lessons has one clock and survives an improvised answer and a crash', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-talk-'));
  const talk = ['learn', 'press-enter', 'service-selector', 'first-look', '--present', '--minutes', '25'] as const;
  const notes = open(home, 'notes');
  let speaker = open(home, ...talk);
  await speaker.sees('p parts', timeoutMs);
  await notes.sees('The clock starts with the first key', timeoutMs);

  // The audience votes for a wrong answer.
  speaker.type(' ');
  await speaker.sees('describes a Deployment', timeoutMs);
  speaker.type(' ');
  await speaker.sees('deployment.apps/web created', timeoutMs);
  await rested(home);
  speaker.type(' ');
  await speaker.sees('░░░', timeoutMs);
  const right = Number(/Answer: (\d), none/.exec(await notes.sees(/Answer: \d, none/, timeoutMs))?.[1]);
  const wrong = right === 1 ? 2 : 1;
  speaker.type(String(wrong));
  await speaker.sees(/█ +1/);
  speaker.type(' ');
  // The answer waits for its experiment, which is a replay and then a list of events.
  expect(await speaker.sees('That took a few milliseconds', timeoutMs)).not.toContain('✓ none');
  speaker.type(' ');
  for (let hop = 1; hop <= 4; hop++) {
    await speaker.sees(new RegExp(`${hop}/4 +(You|The) `), timeoutMs);
    speaker.type(' ');
  }
  await speaker.sees('Failures are left out', timeoutMs);
  await rested(home);
  speaker.type(' ');
  expect(await speaker.sees(/✓ none.*0 of 1/, timeoutMs)).toContain('Scaled up replica set');

  /** Opens the list of parts, goes to the last one, and from there to the next lesson. */
  const toNextLesson = async (title: string) => {
    speaker.type('p');
    await speaker.sees(/^ Parts/);
    for (let row = 0; row < 5; row++) speaker.press('down');
    speaker.type('\r');
    await speaker.sees(/ (\d)\/\1 .*━/, timeoutMs);
    speaker.press('end');
    await notes.sees(title, timeoutMs);
    await speaker.sees('p parts', timeoutMs);
  };
  await toNextLesson('step 1 of 5');
  speaker.type(' ');
  await speaker.sees('service manifests cleaned up', timeoutMs);
  speaker.type(' ');
  await speaker.sees('The pod client calls web', timeoutMs);
  await notes.sees('$ kubectl get pods -o wide', timeoutMs);
  speaker.type(' ');
  await speaker.sees('NOMINATED NODE', timeoutMs);
  await rested(home);

  // Somebody asks: "What if you delete it? And without etcd?"
  speaker.type('u');
  await speaker.sees('The key i opens the shell');
  speaker.press('alt+4');
  await speaker.sees('F9');
  speaker.type('kubectl delete service web\r');
  await speaker.sees('service "web" deleted', timeoutMs);
  await speaker.escape();
  // A busy program would read Esc and the next key together, as Alt-F.
  await speaker.sees(/^(?![\s\S]*Esc leave the shell)/, timeoutMs);
  speaker.type('f');
  await speaker.sees('a machine loses power');
  speaker.type('\r');
  await speaker.sees('cp-1/kubelet');
  speaker.type('/etcd\r');
  await speaker.sees('$ fault inject kill cp-1/etcd', timeoutMs);
  // An endless command must not block the presentation.
  speaker.type('kubectl get pods -w\r');
  await speaker.sees('kubectl get pods -w', timeoutMs);
  speaker.press('f9');
  await notes.sees('as they were before the question', timeoutMs);
  await speaker.sees(/^(?![\s\S]*fault inject)[\s\S]*\( Service web \)[\s\S]*NOMINATED NODE/, timeoutMs);

  // The process is killed.
  const asked = talkSeconds(await notes.sees(/\d:\d\d all/, timeoutMs));
  process.kill(speaker.pid, 'SIGKILL');
  await notes.sees('The presentation has ended', timeoutMs);
  speaker = open(home, ...talk);
  await speaker.sees('Your talk was interrupted', timeoutMs);
  speaker.type('\r');
  await speaker.sees(/The pod client calls web[\s\S]*RESTARTS +AGE/, timeoutMs);
  await notes.sees('q leaves', timeoutMs);
  expect(talkSeconds(notes.screen())).toBeGreaterThan(asked);

  // The Service still exists, and the presentation continues.
  speaker.type(' ');
  await speaker.sees('Connection refused', timeoutMs);
  await toNextLesson('step 1 of 6');
  speaker.press('end');
  await speaker.sees(/^ Without pods, the Service has no endpoints/, timeoutMs);
  // The presentation waits until the last fix works.
  speaker.type(' ');
  await speaker.sees(/web\b.* 3\/3[\s\S]*deployment.apps\/web scaled/, timeoutMs);

  speaker.press('ctrl+q');
  await speaker.sees('The same key again ends the talk');
  speaker.press('ctrl+q');
  expect(await speaker.ended()).toMatchObject({ status: 0, restored: true });
  // Presenting does not change the learner's progress.
  expect(existsSync(join(home, 'k8s-descompuesto/progress.json'))).toBe(false);
}, 900_000);
