/** A change at a step that shows something is marked as an experiment, and Enter returns to the lesson. The pack has premises, as those of older releases do. */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { Language } from '../../../../src/sim/lib/language.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const YAML = `
id: detours
track: tests
level: 1
minutes: 5
mode: learn
world: { cluster: single, settle: 1s, files: [plan.txt] }
picture: [none]
premises:
  two: { podsReady: { selector: app=web, count: 2 }, not: [{ exists: configmap/done }] }
  one: { object: { target: deployment/web, path: spec.replicas, equals: "1" } }
steps:
  - { id: make }
  - { id: bet, premise: two, ask: { options: [one, two], answer: one, observeAt: scale, shownBy: [scaled] } }
  - { id: scale, premise: two }
  - { id: timer, premise: one, holdClock: true }
  - { id: mark, premise: one, holdClock: true, goals: [done], solution: ["kubectl create configmap done"] }
  - { id: again, premise: [one, done], goals: [more], solution: ["kubectl create configmap more"] }
  - { id: debrief }
goals:
  done: { exists: configmap/done, stableFor: 1s }
  more: { exists: configmap/more, stableFor: 1s }
`;
const CREATE = 'kubectl create deployment web --image=nginx:1.29 --replicas=2';
const SCALE = 'kubectl scale deployment web --replicas=1';
const command = (line: string) => `\`\`\`sh\n$ ${line}\n\`\`\``;
const TEXT = `# Detours
A lesson to leave.
## make
Make two pods.
${command(CREATE)}
## bet
How many pods stay?

- **one**: a single pod
- **two**: both pods
## scale
Scale down.
${command(SCALE)}
## timer
A timer runs.
## mark
Create the ConfigMap done.
## again
Create the ConfigMap more.
## debrief
That was all.
## goal done
The ConfigMap done exists.
## goal more
The ConfigMap more exists.
## premise two
Two pods run.
## premise one
One pod is wanted.
`;

const pack = mkdtempSync(join(tmpdir(), 'k8sd-premises-'));
mkdirSync(join(pack, 'detours'));
for (const [name, text] of Object.entries({ 'lesson.yaml': YAML, 'en.md': TEXT, 'plan.txt': 'given\n' }))
  writeFileSync(join(pack, 'detours', name), text);

const opened: OpenTutor[] = [];
afterEach(() => {
  for (const each of opened.splice(0)) each.close();
});

async function open(language: Language = 'en', environment = {}): Promise<OpenTutor> {
  const screen = await openTutor(5, language, { lessonId: 'detours' }, environment, {}, [pack]);
  opened.push(screen);
  await screen.sees('Detours');
  await screen.settled();
  return screen;
}

/** Lets the tutor check the cluster a few times. */
const aWhile = () => new Promise((resolve) => setTimeout(resolve, 1_500));
const stepOf = ({ tutor }: OpenTutor) => tutor.model().step;
const EXPERIMENT = 'Your own experiment.';

async function followTo(screen: OpenTutor, step: 'bet' | 'mark' | 'scale' | 'timer'): Promise<void> {
  await screen.run(CREATE);
  await screen.run('next');
  if (step === 'bet') return;
  await screen.run('1');
  await screen.run('next');
  if (step === 'scale') return;
  await screen.run(SCALE);
  await screen.sees(/[✓✗] /);
  await screen.run('next');
  if (step === 'mark') await screen.run('next');
}

test(
  'a quick reader who follows the steps makes no experiment, and back shows the earlier cluster',
  VARIATION,
  async () => {
    const screen = await open();
    await followTo(screen, 'timer');
    await aWhile();
    expect(stepOf(screen)).toBe('read');
    await screen.run('back');
    await screen.run('back');
    await screen.run('kubectl get deployments');
    expect(screen.screen()).toMatch(/web +\d\/2/);
    expect(screen.screen()).not.toContain(EXPERIMENT);
  },
);

test('Enter returns to the lesson with the texts and the output of the learner, and undo brings the experiment back', async () => {
  const screen = await open();
  await followTo(screen, 'bet');
  await screen.run('echo mine > notes.txt');
  expect(stepOf(screen)).toBe('question');
  await screen.run('echo edited > plan.txt; kubectl delete deployment web');
  expect(screen.screen()).toContain(EXPERIMENT);
  await screen.run('');
  expect(screen.screen()).toMatch(/"web" deleted.*plan.txt.mine/s);
  expect(stepOf(screen)).toBe('question');
  await screen.run('cat notes.txt plan.txt* | xargs; kubectl get deployments -o name');
  expect(screen.screen()).toMatch(/mine given edited\s+deployment.apps\/web/);
  await screen.run('undo');
  await screen.run('kubectl get deployments');
  expect(screen.screen()).toMatch(/No resources found.*Your own experiment/s);
  await screen.run('');
  await screen.sees('Type 1–2');
});

test('a bet is marked only by the lesson’s own command', async () => {
  const screen = await open();
  await followTo(screen, 'scale');
  await screen.run('kubectl create configmap done');
  await screen.run(SCALE);
  expect(screen.screen()).not.toMatch(/[✓✗]/);
  await screen.run('');
  expect(screen.screen()).toContain(`▸ ${SCALE}`);
  await screen.run(SCALE);
  await screen.sees(/[✓✗] (As y|Y)ou expected/);
});

test('only a line that makes the requests of the command gets its tick and the mark', async () => {
  const screen = await open();
  await followTo(screen, 'scale');
  await screen.run('');
  screen.press('ctrl+u');
  await screen.run('kubectl scale deployment other --replicas=1');
  expect(screen.screen()).toContain(`▸ ${SCALE}`);
  await screen.run('kubectl scale deployments --all --replicas=1');
  await screen.sees(`✓ ${SCALE}`);
  await screen.sees(/[✓✗] (As y|Y)ou expected/);
  await aWhile();
  expect(stepOf(screen)).toBe('read');
});

test('a command that was skipped is run by the lesson, and its bet gets no mark', VARIATION, async () => {
  const screen = await open();
  await followTo(screen, 'scale');
  await screen.run('next');
  await screen.sees('Your bet gets no mark, because its result was not shown');
  await screen.run('kubectl get deployments');
  expect(screen.screen()).toMatch(/web +\d\/1/);
});

test('the next task is open, although an experiment has met its goal', VARIATION, async () => {
  const screen = await open();
  await followTo(screen, 'timer');
  await screen.run('kubectl create configmap done');
  await screen.run('next');
  await aWhile();
  expect(stepOf(screen)).toBe('task');
  await screen.run('kubectl scale deployment web --replicas=3');
  await screen.run('kubectl create configmap done');
  await screen.sees('✓ Goal met');
  await screen.run('');
  expect(screen.screen()).toContain("build on the lesson's own solution");
  await screen.run('kubectl get deployments');
  expect(screen.screen()).toMatch(/web +1\/1/);
});

test('the script solves a skipped task, which counts as help', VARIATION, async () => {
  const screen = await open();
  await followTo(screen, 'mark');
  await screen.run('next');
  await screen.run('next');
  await screen.sees('the part that you skipped');
  await screen.run('kubectl create configmap more');
  await screen.sees('✓ Solved');
  expect(screen.tutor.run?.attempt?.outcome).toBe('solution');
});

test('the clock stands while a step about a timer is read, and runs for a command and after a repair', async () => {
  const screen = await open();
  const now = () => screen.tutor.cluster.clock().atUs;
  await followTo(screen, 'timer');
  await screen.sees('■ clock stopped');
  const before = now();
  await aWhile();
  expect(now()).toBe(before);
  await screen.run('sleep 30');
  await screen.run('next');
  await aWhile();
  expect(Math.round((now() - before) / 1_000_000)).toBe(30);
  await screen.run('kubectl create configmap done');
  await screen.sees('✓ Goal met');
  await screen.run('');
  expect(screen.tutor.cluster.clock().isPaused).toBe(false);
});

test('a lesson that is opened again does not offer a command that has run', VARIATION, async () => {
  const environment = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-premises-')) };
  const first = await open('en', environment);
  await followTo(first, 'scale');
  await first.run(SCALE);
  first.tutor.options.lessons.keep();
  first.close();
  const second = await open('es', environment);
  await aWhile();
  expect(second.screen()).toContain('Scale down.');
  expect(stepOf(second)).toBe('read');
});
