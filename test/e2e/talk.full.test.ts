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
  let stage = open(home, ...talk);
  await stage.sees('p parts', timeoutMs);
  await notes.sees('The clock starts with the first key', timeoutMs);

  // The audience votes for a wrong answer.
  stage.type(' ');
  await stage.sees('describes a Deployment', timeoutMs);
  stage.type(' ');
  await stage.sees('deployment.apps/web created', timeoutMs);
  await rested(home);
  stage.type(' ');
  await stage.sees('░░░', timeoutMs);
  const right = Number(/Answer: (\d), none/.exec(await notes.sees(/Answer: \d, none/, timeoutMs))?.[1]);
  const wrong = right === 1 ? 2 : 1;
  stage.type(String(wrong));
  await stage.sees(/█ +1/);
  stage.type(' ');
  // The answer waits for its experiment, which is a replay and then a list of events.
  expect(await stage.sees('That took a few milliseconds', timeoutMs)).not.toContain('✓ none');
  stage.type(' ');
  await stage.sees('Failures are left out', timeoutMs);
  await rested(home);
  stage.type(' ');
  expect(await stage.sees(/✓ none.*0 of 1/, timeoutMs)).toContain('Scaled up replica set');

  /** Opens the list of parts, goes to the last one, and from there to the next lesson. */
  const toNextLesson = async (title: string) => {
    stage.type('p');
    await stage.sees(/^ Parts/);
    for (let row = 0; row < 5; row++) stage.press('down');
    stage.type('\r');
    await stage.sees(/ (\d)\/\1 .*━/, timeoutMs);
    stage.press('end');
    await notes.sees(title, timeoutMs);
    await stage.sees('p parts', timeoutMs);
  };
  await toNextLesson('step 1 of 5');
  stage.type(' ');
  await stage.sees('service manifests cleaned up', timeoutMs);
  stage.type(' ');
  await stage.sees('The pod client calls web', timeoutMs);
  await notes.sees('$ kubectl get pods -o wide', timeoutMs);
  stage.type(' ');
  await stage.sees('NOMINATED NODE', timeoutMs);
  await rested(home);

  // Somebody asks: "What if you delete it? And without etcd?"
  stage.type('u');
  await stage.sees('The key i opens the shell');
  stage.press('alt+4');
  await stage.sees('F9');
  stage.type('kubectl delete service web\r');
  await stage.sees('service "web" deleted', timeoutMs);
  await stage.escape();
  // A busy program would read Esc and the next key together, as Alt-F.
  await stage.sees(/^(?![\s\S]*Esc leave the shell)/, timeoutMs);
  stage.type('f');
  await stage.sees('a machine loses power');
  stage.type('\r');
  await stage.sees('cp-1/kubelet');
  stage.type('/etcd\r');
  await stage.sees('$ fault inject kill cp-1/etcd', timeoutMs);
  // An endless command must not block the presentation.
  stage.type('kubectl get pods -w\r');
  await stage.sees('kubectl get pods -w', timeoutMs);
  stage.press('f9');
  await notes.sees('as they were before the question', timeoutMs);
  await stage.sees(/^(?![\s\S]*fault inject)[\s\S]*\( web \)[\s\S]*NOMINATED NODE/, timeoutMs);

  // The process is killed.
  const asked = talkSeconds(await notes.sees(/\d:\d\d all/, timeoutMs));
  process.kill(stage.pid, 'SIGKILL');
  await notes.sees('The presentation has ended', timeoutMs);
  stage = open(home, ...talk);
  await stage.sees('Your talk was interrupted', timeoutMs);
  stage.type('\r');
  await stage.sees(/The pod client calls web[\s\S]*RESTARTS +AGE/, timeoutMs);
  await notes.sees('q leaves', timeoutMs);
  expect(talkSeconds(notes.screen())).toBeGreaterThan(asked);

  // The Service still exists, and the presentation continues.
  stage.type(' ');
  await stage.sees('Connection refused', timeoutMs);
  await toNextLesson('step 1 of 6');
  stage.press('end');
  await stage.sees(/^ Ask for three/, timeoutMs);
  // The presentation waits until the last fix works.
  stage.type(' ');
  await stage.sees(/web 3\/3[\s\S]*deployment.apps\/web scaled/, timeoutMs);

  stage.press('ctrl+q');
  await stage.sees('The same key again ends the talk');
  stage.press('ctrl+q');
  expect(await stage.ended()).toMatchObject({ status: 0, restored: true });
  // Presenting does not change the learner's progress.
  expect(existsSync(join(home, 'k8s-descompuesto/progress.json'))).toBe(false);
}, 900_000);
