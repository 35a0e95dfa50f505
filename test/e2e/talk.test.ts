/** A talk of 25 minutes with three lessons, an improvised answer and a crash. */
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { digitOf, openProgram } from './terminal.ts';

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
  await stage.sees('describes a Deployment', timeoutMs);
  await notes.sees('The clock starts with the first key', timeoutMs);

  // The audience votes for a wrong answer.
  stage.type(' ');
  await stage.sees('~$ kubectl apply -f web.yaml', timeoutMs);
  stage.type(' ');
  await stage.sees('deployment.apps/web created', timeoutMs);
  await stage.sees(/created[\s\S]*laptop:~\$ *\n/);
  stage.type(' ');
  const question = await stage.sees('What does the room say?');
  const [right, wrong] = [digitOf(question, 'none'), digitOf(question, 'three *\n')];
  await notes.sees(`Answer: ${right}, none`, timeoutMs);
  stage.type(wrong);
  await stage.sees(`${wrong}  three ◂ the room`);
  stage.type(' ');
  const verdict = await stage.sees(`The room said ${wrong}.`);
  expect(verdict).toContain(`✓ ${right}  none`);
  expect(verdict).toContain(`✗ ${wrong}  three`);

  // Continue with the next lesson.
  stage.press('end');
  await stage.sees(/step 3 of 6 *\n/, timeoutMs);
  stage.press('end');
  await stage.sees(/step 5 of 6 *\n/, timeoutMs);
  stage.press('end');
  await stage.sees('The pod client calls web', timeoutMs);
  await notes.sees('$ kubectl get pods -o wide', timeoutMs);
  stage.type(' ');
  await stage.sees('~$ kubectl get pods -o wide', timeoutMs);
  stage.type(' ');
  await stage.sees('NOMINATED NODE', timeoutMs);
  // The command's request is no longer on its way through the scene.
  const before = await stage.sees(/Service web[\s\S]*─┼── . etcd *\n.*─┴── you/, timeoutMs);

  // Somebody asks: "What if you delete it? And without etcd?"
  stage.type('u');
  await stage.sees('The key i opens the shell');
  stage.press('alt+4');
  await stage.sees('back to the script');
  stage.type('kubectl delete service web\r');
  await stage.sees('service "web" deleted', timeoutMs);
  await stage.escape();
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
  await stage.sees('as they were before the question', timeoutMs);
  // Only the message in the last row is new.
  await stage.sees(before.slice(0, before.trimEnd().lastIndexOf('\n')));

  // The process is killed.
  const asked = talkSeconds(await notes.sees(/\d:\d\d all/, timeoutMs));
  process.kill(stage.pid, 'SIGKILL');
  await notes.sees('The presentation has ended', timeoutMs);
  stage = open(home, ...talk);
  await stage.sees('Your talk was interrupted', timeoutMs);
  stage.type('\r');
  await stage.sees(/Nobody answers.*step 1 of 5[\s\S]*RESTARTS {3}AGE/, timeoutMs);
  await notes.sees('q leaves', timeoutMs);
  expect(talkSeconds(notes.screen())).toBeGreaterThan(asked);

  // The Service still exists, and the presentation continues.
  stage.type(' ');
  await stage.sees('~$ kubectl exec client -- wget', timeoutMs);
  stage.type(' ');
  await stage.sees('Connection refused', timeoutMs);
  for (const step of [/step 4 of 5 *\n/, /step 1 of 6 *\n/, /step 4 of 6 *\n/]) {
    stage.press('end');
    await stage.sees(step, timeoutMs);
  }
  // The presentation waits until the last fix works.
  stage.type('  ');
  await stage.sees('deployment.apps/web scaled', timeoutMs);
  stage.type(' ');
  await stage.sees('✓ Three pods', timeoutMs);
  await stage.sees('Done: every goal of this step is met', timeoutMs);

  stage.press('ctrl+q');
  await stage.sees('The same key again ends the talk');
  stage.press('ctrl+q');
  expect(await stage.ended()).toMatchObject({ status: 0, restored: true });
  // Presenting does not change the learner's progress.
  expect(existsSync(join(home, 'k8s-descompuesto/progress.json'))).toBe(false);
}, 900_000);
