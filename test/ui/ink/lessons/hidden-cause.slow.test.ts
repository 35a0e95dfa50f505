/** The scene and the map do not reveal the cause before the learner has answered, and never say that all is well while the task is open. */
import { expect, test } from 'vitest';
import { waitUntilMet } from '../../../../src/host/cli/export/played-lesson.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { demonstrate, textCommandsAt } from '../../../../src/lessons/run/script/demonstration.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { clusterRemark } from '../../../../src/ui/cluster/cluster-map.ts';
import { createClusterReader } from '../../../../src/ui/cluster/cluster-view.ts';
import { describeCluster } from '../../../../src/ui/cluster/describe/describe-cluster.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { sceneOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { focusOf } from '../../../../src/ui/tutor/modes/lesson/view/lesson-frame.ts';
import { taskOf } from '../../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';

const text = textFor('en');

async function open(id: string) {
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const run = createRun(lesson, await prepare(lesson));
  const look = createClusterReader(
    () => run.prepared.world,
    () => taskOf(run, run.state.stepIndex),
  );
  const sceneIn = (isSwitched: boolean) => sceneOf(subjectOf(run.prepared.world, focusOf(run, 'en'), 'en'), isSwitched);
  const map = () => [false, true].flatMap((isSwitched) => describeScene(sceneIn(isSwitched))).join(' ');
  const typeStep = async () => {
    for (const line of textCommandsAt(lesson, run.state.stepIndex, 'en'))
      await demonstrate(run.prepared, line, () => {});
  };
  return {
    run,
    typeStep,
    map,
    remark: () => clusterRemark(look(), text.language),
    spoken: () => describeCluster(look(), text.language, false),
  };
}

const culprits = [
  ['static-pod-typo', 'scheduler', 'static pod does not run'],
  ['kubelet-exits', 'file', 'bad config'],
  ['sleeping-typo', 'file', 'Corefile'],
] as const;

test.each(sweep(culprits, oneIn(3)))(
  '%s: the map shows the problem only after the learner has named a suspect and printed the evidence',
  async (id, suspect, culprit) => {
    const { run, map, remark, spoken, typeStep } = await open(id);
    expect(map()).not.toMatch(/not running|frozen|BackOff|ErrImage|coredns/);
    expect(remark()).toMatch(/^4 nodes · \d+ pods$/);
    expect(spoken().join(' ')).not.toMatch(/well|down|BackOff/);
    const asked = run.lesson.steps.findIndex(({ ask }) => ask !== undefined && ask.evidence.length > 0);
    for (; run.state.stepIndex < asked; run.next()) await typeStep();
    expect(map()).not.toContain(culprit);
    run.answer(suspect);
    for (; run.lesson.steps[run.state.stepIndex]?.goals.length === 0; run.next()) await typeStep();
    expect(map()).toContain(culprit);
    expect(remark()).toMatch(/not well$/);
  },
  60_000,
);

test.each(
  sweep(
    [
      ['inside-fine', /cp-2: NotReady/],
      ['service-selector', /wbe/],
      ['exit-137', /128Mi/],
    ] as const,
    oneIn(3),
  ),
)(
  '%s: neither arrangement shows the wrong value or the failed machine while the learner looks for it',
  async (id, clue) => {
    const { run, map } = await open(id);
    await run.observe();
    expect(map()).toContain('Problem');
    expect(map()).not.toMatch(clue);
  },
  60_000,
);

test('the cause is not marked before the learner has answered, nor before its evidence', async () => {
  for (const [id, isPrintedFirst] of [
    ['new-nodes-empty', true],
    ['fits-nowhere', false],
  ] as const) {
    const { run, map, typeStep } = await open(id);
    const question = () => run.lesson.steps[run.state.stepIndex]?.ask;
    for (; !question()?.evidence.length; run.next()) await typeStep();
    await typeStep();
    expect(map()).not.toContain('Cause');
    run.answer(question()!.options.find((option) => option !== question()!.answer)!);
    expect(map().includes('Cause')).toBe(isPrintedFirst);
    run.next();
    await typeStep();
    expect(map()).toContain('Cause');
  }
}, 60_000);

test('the note of a repair ends with its step', async () => {
  const { run, map } = await open('first-labels');
  while (run.lesson.steps[run.state.stepIndex]?.goals.length === 0) run.next();
  await run.observe();
  await demonstrate(run.prepared, 'kubectl label pod cache app=cache env=prod', () => {});
  await waitUntilMet(run, 30);
  expect(map()).toContain('Fixed');
  run.next();
  expect(map()).not.toContain('Fixed');
}, 60_000);

test('an incident asks for no suspect, so only its solution shows the cause', async () => {
  const { run, map } = await open('frozen-rules');
  expect(map()).not.toMatch(/rule|DNAT/);
  run.next();
  expect(map()).not.toMatch(/rule|DNAT/);
  run.peek();
  expect(map()).toContain(`Cause: node-2: ${run.lesson.marks?.[0]?.en}`);
}, 60_000);

const troubles = [
  ['impatient-probe', '2 pods not ready'],
  ['full-diary', 'the API server refuses'],
  ['expired-certificates', ''],
  ['fits-nowhere', '2 pods not ready'],
  ['service-selector', ''],
] as const;

test.each(sweep(troubles, oneIn(5)))(
  '%s: the map does not say that all is well while the task is open',
  async (id, trouble) => {
    const { run, remark } = await open(id);
    while (run.lesson.steps[run.state.stepIndex]?.goals.length === 0) run.next();
    expect(remark()).toMatch(new RegExp(`^4 nodes · \\d+ pods${trouble === '' ? '' : ` · ${trouble}`}$`));
  },
  60_000,
);
