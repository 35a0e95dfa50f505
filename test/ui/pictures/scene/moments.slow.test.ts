/** The scene shows a cause once it is no secret, and then what the learner has really changed. */
import { beforeAll, expect, test } from 'vitest';

import type { LessonPlay } from '../../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import type { SavedRun } from '../../../../src/lessons/run/run-state.ts';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { enter, prepare } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { sceneOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { focusOf } from '../../../../src/ui/tutor/modes/lesson/view/lesson-frame.ts';
import { lessons } from '../../../lessons/all-lessons.ts';

const selector = lessons.find(({ id }) => id === 'service-selector')!;
const twoOfEight = lessons.find(({ id }) => id === 'two-of-eight')!;
const CAUSE = 'cause: no pod has the label app=wbe';
const FIX = 'kubectl set selector service web app=web';
const MENDED = 'mended: selector app=wbe → app=web';

let broken: World;
beforeAll(async () => {
  broken = (await prepare(selector)).world;
}, 60_000);

async function atTheTask(lesson = selector, world = broken.fork(), kept?: SavedRun): Promise<LessonPlay> {
  const run = createRun(lesson, enter(world), undefined, kept);
  while (lesson.steps[run.state.stepIndex]?.goals.length === 0) run.next();
  await run.observe();
  return run;
}

async function type(run: LessonPlay, ...lines: string[]): Promise<void> {
  for (const line of lines) expect(await typeLine(run.prepared, line)).toMatchObject({ exitCode: 0 });
  await run.observe();
}

async function waitFor(run: LessonPlay, isDone = () => run.isSolved()): Promise<void> {
  for (let turn = 0; turn < 60 && !isDone(); turn++) {
    run.prepared.world.advance((1 + turn) * SECOND);
    await run.observe();
  }
  expect(isDone()).toBe(true);
}

function sceneAt(run: LessonPlay, world = run.prepared.world, isSwitched = false) {
  return sceneOf(subjectOf(world, focusOf(run, 'en'), 'en'), isSwitched);
}

function notesOf(run: LessonPlay, world?: World): string[] {
  const { notes } = sceneAt(run, world);
  return notes.flatMap(({ moment, text }) => (moment === 'cause' || moment === 'mended' ? `${moment}: ${text}` : []));
}

test('the cause follows the solution, and the repair takes its place and stays, but not in the past or after an undo', async () => {
  const run = await atTheTask();
  const { world } = run.prepared;
  expect(notesOf(run)).toEqual([]);
  for (const isSwitched of [false, true]) {
    const scene = sceneAt(run, world, isSwitched);
    expect(JSON.stringify(scene)).not.toContain('wbe');
    expect(scene).not.toMatchObject({ links: expect.arrayContaining([expect.objectContaining({ health: 'broken' })]) });
  }
  run.peek();
  expect(notesOf(run)).toEqual([CAUSE]);
  const { now, inputCount } = world;
  await type(run, FIX);
  await waitFor(run);
  expect(sceneAt(run)).toMatchObject({
    notes: [{ moment: 'mended', at: 'service/default/web' }],
  });
  expect(sceneAt(run, world, true)).toMatchObject({ kind: 'byNode', notes: [{ at: 'service/default/web' }] });
  await type(run, 'kubectl label service web team=shop');
  expect(notesOf(run)).toEqual([MENDED]);
  expect(notesOf(run, world.fork(now))).toEqual([CAUSE]);
  world.rewind(now, inputCount);
  await run.observe();
  expect(notesOf(run)).toEqual([CAUSE]);
}, 60_000);

test('changes that mend nothing get no mark, and a resumed lesson remembers the first value', async () => {
  const first = await atTheTask();
  await type(first, 'kubectl scale deployment web --replicas=2', 'kubectl set selector service web app=wed');
  expect(notesOf(first)).toEqual([]);
  const run = await atTheTask(selector, first.prepared.world, JSON.parse(JSON.stringify(first.keep())));
  await type(run, FIX, 'kubectl annotate service web owner=me', 'kubectl run test --image=nginx:1.27');
  await waitFor(run);
  expect(notesOf(run)).toEqual([MENDED]);
  const { moments: _moments, ...ofOldRelease } = run.keep();
  expect(notesOf(await atTheTask(selector, run.prepared.world, ofOldRelease))).toEqual(['mended: Fixed']);
}, 60_000);

test('a task without marks gets its repair too, and the value of a Secret is neither shown nor saved', async () => {
  const goal = { predicate: { kind: 'exists', target: 'secret/db' }, stableForSeconds: 0 } as const;
  const goals = Object.fromEntries(Object.keys(selector.goals).map((id) => [id, goal]));
  const run = await atTheTask({ ...selector, marks: undefined, goals });
  await type(run, 'kubectl create secret generic db --from-literal=url=espresso');
  await waitFor(run);
  expect(notesOf(run)).toEqual(['mended: you created Secret db']);
  expect(JSON.stringify(run.keep().moments)).not.toMatch(new RegExp(`espresso|${btoa('espresso')}`));
}, 60_000);

test('of two causes, each is mended by its own change, also by another one than that of the solution', async () => {
  const run = await atTheTask(twoOfEight, (await prepare(twoOfEight)).world);
  run.peek();
  expect(notesOf(run)).toEqual(['cause: quota is full', 'cause: exits: unknown flag --policy-config-file']);
  await type(run, 'ssh cp-1 sed -i /policy-config-file/d /etc/kubernetes/manifests/kube-scheduler.yaml');
  await waitFor(run, () => run.state.goals['scheduler']?.met === true);
  expect(notesOf(run)).toEqual(['mended: you removed --policy-config-file']);
  expect(JSON.stringify(sceneAt(run).notes)).toContain('before your change: quota is full');
  await type(run, `kubectl patch quota fair-share -n shop -p '{"spec":{"hard":{"pods":"12"}}}'`);
  await waitFor(run);
  expect(notesOf(run)).toEqual(['mended: pods 5 → 12', 'mended: you removed --policy-config-file']);
  expect(JSON.stringify(sceneAt(run))).not.toContain('broken');
}, 60_000);

test('what the learner has built loses its tick when it is deleted', async () => {
  const firstPod = lessons.find(({ id }) => id === 'first-pod')!;
  const run = await atTheTask(firstPod, (await prepare(firstPod)).world);
  await type(run, 'kubectl run web --image=nginx:1.27');
  await waitFor(run, () => notesOf(run).length > 0);
  expect(notesOf(run)).toEqual(['mended: you created Pod web']);
  await type(run, 'kubectl delete pod web');
  expect(notesOf(run)).toEqual([]);
}, 60_000);

test('a mark turns to the past once a change may have made it false, and a fix that needs time says to wait', async () => {
  const textsOf = (run: LessonPlay) => sceneAt(run).notes.map(({ health, text }) => `${health}: ${text}`);
  const open = async (id: string) => {
    const lesson = lessons.find((each) => each.id === id)!;
    const run = await atTheTask(lesson, (await prepare(lesson)).world);
    run.peek();
    return run;
  };
  const scaler = await open('no-new-node');
  expect(textsOf(scaler)).toContain('broken: adds only 8 GB nodes; render needs 12');
  const flag = '[{"op":"add","path":"/spec/template/spec/containers/0/command/-","value":"--nodes=0:1:large"}]';
  await type(scaler, `kubectl patch deployment cluster-autoscaler -n kube-system --type=json -p '${flag}'`);
  expect(notesOf(scaler)).toEqual([]);
  expect(textsOf(scaler)).toContain('unrevealed: before your change: adds only 8 GB nodes; render needs 12');

  const record = await open('stale-record');
  const owner = 'heritage=external-dns,external-dns/owner=east,external-dns/resource=service/default/museum';
  await type(record, `cloud dns set TXT a-museum.example.org '"${owner}"'`);
  await record.lookAhead(() => true);
  expect(textsOf(record).join()).not.toContain('west');
  expect(textsOf(record)).toContain('working: wait: your change needs time to work');
  await waitFor(record);
  expect(textsOf(record).join()).not.toContain('wait');
});
