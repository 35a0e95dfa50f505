/** Messages about answers, fixes and goals are true for what this learner has seen, and appear only when it can be seen. */

import { expect, test } from 'vitest';
import type { LessonPlay } from '../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { verdictOn } from '../../../src/lessons/run/verdicts.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { guardWhy } from '../../../src/ui/tutor/modes/lesson/open/why-guard.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { VARIATION } from '../../support/sweep.ts';
import { byKind } from '../../ui/tutor/modes/lesson/remarks.ts';
import { lessons } from '../all-lessons.ts';

async function open(id: string) {
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const run = createRun(lesson, await prepare(lesson));
  const view = (language: 'en' | 'es' = 'en') => byKind(viewOf(run, run.state.farthest, language));
  return { run, view };
}

const type = (run: LessonPlay, line: string) => run.prepared.shell.run(line, () => {}, new AbortController().signal);

function goTo(run: LessonPlay, step: string): void {
  while (run.lesson.steps[run.state.stepIndex]?.id !== step) run.next();
}

async function live(run: LessonPlay, seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    run.prepared.world.advance(1_000_000);
    await run.observe();
  }
}

test('the verdict on a prediction appears once the shell has shown the outcome', async () => {
  const { run, view } = await open('local-only');
  goTo(run, 'predict');
  run.answer('forwarded');
  run.next();
  expect(view().verdicts).toEqual([]);
  await type(run, 'for n in 1 2 3; do curl -sSIm2 node-$n:30080 | grep HTTP || break; done');
  expect(view().verdicts).toMatchObject([
    { isPrediction: true, isRight: false, seen: expect.stringMatching(/^curl: \(28\)/) },
  ]);
});

test('the verdict on a prediction appears with its outcome, or at the latest on the next page', VARIATION, async () => {
  const { run, view } = await open('impatient-probe');
  run.answer('liveness');
  run.next();
  await type(run, 'kubectl events | grep Killing');
  expect(view()).toMatchObject({ verdicts: [{ isRight: true }] });
  const other = await open('deaf-port');
  goTo(other.run, 'predict');
  other.run.answer('answers');
  goTo(other.run, 'suspect');
  expect(other.view().verdicts).toMatchObject([{ isRight: false, seen: '', unmarked: 'untried' }]);
});

const askByAddress =
  'kubectl exec client -- wget -qO- -T 3 http://$(kubectl get service web -o jsonpath={.spec.clusterIP})';

test('a prediction that comes true is right', VARIATION, async () => {
  const { run, view } = await open('sleeping-typo');
  goTo(run, 'predict');
  run.answer('yes');
  run.next();
  await type(run, askByAddress);
  expect(view().verdicts).toMatchObject([{ isRight: true, seen: expect.stringContaining('Welcome to nginx!') }]);
});

test(
  'a prediction is judged by the script if its commands show something else in this cluster',
  VARIATION,
  async () => {
    const { run, view } = await open('sleeping-typo');
    await type(run, 'kubectl scale deployment web --replicas=0; sleep 5');
    goTo(run, 'predict');
    run.answer('yes');
    run.next();
    for (const line of view().commands) await type(run, line);
    run.next();
    expect(view().verdicts).toMatchObject([{ isRight: true, unmarked: 'overtaken' }]);
    expect(verdictOn(run, 'predict')).toBeUndefined();
    run.back();
    run.back();
    expect(view().question).toMatchObject({ chosen: 'yes', answer: undefined, isOpen: false });
  },
);

test('a prediction is judged by the script if the learner repairs the cluster before looking', async () => {
  const { run, view } = await open('exit-137');
  goTo(run, 'predict');
  run.answer('never');
  await type(run, 'kubectl apply -f recipes.yaml');
  await live(run, 90);
  run.next();
  for (const line of view().commands) await type(run, line);
  expect(run.isSolved()).toBe(true);
  goTo(run, 'debrief');
  expect(view().verdicts).toMatchObject([{ isPrediction: true, unmarked: 'overtaken' }]);
});

test.each([
  [0, [{ isPrediction: true, isRight: true }]],
  [1, [{ unmarked: 'untried' }]],
])(
  'a prediction about a repair is judged by this cluster only if that repair was made: solution %d',
  VARIATION,
  async (solution, verdicts) => {
    const { run, view } = await open('database-waits');
    goTo(run, 'predict');
    run.answer('gets');
    goTo(run, 'fix');
    for (const line of run.lesson.solutions[solution] ?? []) await type(run, line);
    await live(run, 90);
    expect(run.isSolved()).toBe(true);
    expect(view().verdicts).toMatchObject(verdicts);
  },
);

test('an option under also counts as right for a learner who has seen its evidence', VARIATION, async () => {
  const { run, view } = await open('sleeping-typo');
  const also = [{ answer: 'no', evidence: ['targetPort: 80'] }];
  const steps = run.lesson.steps.map((step) =>
    step.id === 'predict' && step.ask ? { ...step, ask: { ...step.ask, also } } : step,
  );
  run.rewrite({ ...run.lesson, steps });
  await type(run, 'kubectl get service web -o yaml');
  goTo(run, 'predict');
  run.answer('no');
  run.next();
  await type(run, askByAddress);
  expect(view().verdicts).toMatchObject([{ isRight: true, seen: 'targetPort: 80' }]);
});

test('a hypothesis is confirmed by evidence seen before the question', VARIATION, async () => {
  const { run, view } = await open('sleeping-typo');
  await type(run, 'kubectl logs -n kube-system -l k8s-app=kube-dns');
  goTo(run, 'suspect');
  run.answer('file');
  expect(view().question).toMatchObject({ answer: 'file', seen: expect.stringContaining('Unknown directive') });
});

test('goals that hold from the start are kept until the open one is met', async () => {
  const { run, view } = await open('one-per-node');
  goTo(run, 'fix');
  await live(run, 2);
  expect(view().goals.map(({ state }) => state)).toEqual(['kept', 'open', 'kept']);
  expect(view('es').goals[1]?.detail).toMatch(/^Solo \d de los 3 pods de web están? actualizados?\./);
  await type(run, run.lesson.solutions[0]![0]!);
  await live(run, 60);
  expect(view().goals.map(({ state }) => state)).toEqual(['met', 'met', 'met']);
});

test('a wrong hypothesis gets its verdict when the lesson is solved', VARIATION, async () => {
  const { run, view } = await open('new-nodes-empty');
  goTo(run, 'suspect');
  run.answer('range');
  expect(view().question?.answer).toBeUndefined();
  run.next();
  for (const line of run.lesson.solutions[0]!) await type(run, line);
  await live(run, 90);
  expect(view().verdicts).toMatchObject([{ isPrediction: false, isRight: false }]);
  run.back();
  expect(view().question).toMatchObject({ chosen: 'range', answer: 'route', isOpen: false });
});

test('a forbidden shortcut is reported once, and no goal counts meanwhile', async () => {
  const { run, view } = await open('service-selector');
  goTo(run, 'fix');
  await type(run, 'kubectl label pods -l app=web app=wbe --overwrite');
  await live(run, 12);
  expect(view().goals).toMatchObject([{ state: 'open', detail: expect.stringContaining('does not belong to') }]);
  expect(view().shortCut).toMatch(/^The pod web-\S+ belongs to no controller any more/);
  expect(run.isSolved()).toBe(false);
});

test(
  'a weak fix that makes the sentence true counts as solved, with a remark that undo takes back',
  VARIATION,
  async () => {
    const { run, view } = await open('another-operation');
    const { world } = run.prepared;
    goTo(run, 'fix');
    const [atUs, inputs] = [world.now, world.inputs.length];
    await type(run, 'helm uninstall cinema; helm install cinema ./cinema -f premiere.yaml');
    await live(run, 20);
    expect([run.isSolved(), view().asides]).toEqual([true, [run.lesson.texts.en.weak?.['closed']]]);
    world.rewind(atUs, inputs);
    expect([run.isSolved(), view().asides]).toEqual([false, []]);
    await type(run, 'helm rollback cinema 1; helm upgrade cinema ./cinema -f premiere.yaml');
    await live(run, 20);
    expect([run.isSolved(), view().asides]).toEqual([true, []]);
  },
);

test('goal checks leave no trace in the cluster', async () => {
  const { run } = await open('rbac-forbidden');
  goTo(run, 'fix');
  const { length } = run.prepared.world.inputs;
  await live(run, 5);
  expect(run.state.goals['lists']?.wasOpen).toBe(true);
  expect(run.prepared.world.inputs.length).toBe(length);
});

test('why counts as help, and the cause it names counts as seen', async () => {
  const { run, view } = await open('service-selector');
  const { shell } = run.prepared;
  const session = {
    prompt: () => '',
    place: shell.place,
    complete: async () => ({ from: 0, candidates: [] }),
    run: shell.run.bind(shell),
    whyOrigin: shell.whyOrigin,
  };
  const guarded = guardWhy(session, {
    isOpen: () => !run.isSolved(),
    onCause: (cause) => run.nameCause(cause),
    language: () => 'en',
  });
  let output = '';
  const ask = () => guarded.run('why', (piece) => (output += piece), new AbortController().signal);
  expect(await ask()).toBe(1);
  expect(output).toMatch(/^This gives the whole answer away/);
  expect(run.state.cause).toBeUndefined();
  expect(await ask()).toBe(0);
  const { cause } = run.state;
  expect(cause).toBeDefined();
  await guarded.run('why --json', () => {}, new AbortController().signal);
  expect(run.state.cause).toBe(cause);
  goTo(run, 'predict');
  run.answer('selector');
  expect(view().question).toMatchObject({ answer: 'selector', seen: expect.stringContaining('web') });
});

test('a limit that no node has is refused, and the repair is the value that replaces it', async () => {
  const { run } = await open('exit-137');
  goTo(run, 'fix');
  await type(run, 'kubectl set resources deployment recipes --requests=memory=1Gi --limits=memory=100Gi');
  await live(run, 30);
  expect(run.state.shortCut?.en).toMatch(/100Gi, more than any node has/);
  expect(run.isSolved()).toBe(false);
  await type(run, 'kubectl set resources deployment recipes --limits=memory=2Gi');
  await live(run, 30);
  expect(run.moments()).toMatchObject([{ repair: { text: { en: expect.stringContaining('128Mi → 2Gi') } } }]);
});
