/** Messages about answers, fixes and goals are true for what this learner has seen, and appear only when it can be seen. */
import { expect, test } from 'vitest';
import { prepare } from '../../src/lessons/prepare.ts';
import { createRun, type Run } from '../../src/lessons/run.ts';
import { viewOf } from '../../src/tutor/lessons/lesson-view.ts';
import { guardWhy } from '../../src/tutor/lessons/why-guard.ts';
import { lessons } from './all-lessons.ts';

async function open(id: string) {
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const run = createRun(lesson, await prepare(lesson));
  const view = (language: 'en' | 'es' = 'en') => viewOf(run, run.state.farthest, language);
  return { run, view };
}

const type = (run: Run, line: string) => run.prepared.shell.run(line, () => {}, new AbortController().signal);

function goTo(run: Run, step: string): void {
  while (run.lesson.steps[run.state.stepIndex]?.id !== step) run.next();
}

async function live(run: Run, seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    run.prepared.world.advance(1_000_000);
    await run.observe();
  }
}

test('the verdict on a prediction appears once the shell has shown the outcome', async () => {
  const { run, view } = await open('local-only');
  goTo(run, 'predict');
  run.answer('three');
  run.next();
  expect(view().verdicts).toEqual([]);
  await type(
    run,
    'for node in node-1 node-2 node-3; do curl -m 2 -s -o /dev/null -w "$node %{http_code}\\n" http://$node:30080/; done',
  );
  expect(view().verdicts).toMatchObject([
    { isPrediction: true, isRight: false, seen: expect.stringMatching(/^node-\d 000$/) },
  ]);
}, 60_000);

test('the verdict on a prediction appears next to the next question, or at the latest on the next page', async () => {
  const { run, view } = await open('impatient-probe');
  goTo(run, 'predict');
  run.answer('never');
  run.next();
  await type(run, 'kubectl events | grep Killing');
  expect(view()).toMatchObject({ question: { isOpen: true }, verdicts: [{ isRight: true }] });
  const other = await open('wrong-door');
  goTo(other.run, 'predict');
  other.run.answer('empty');
  goTo(other.run, 'suspect');
  expect(other.view().verdicts).toMatchObject([{ isRight: false, seen: '' }]);
}, 60_000);

test('an option counts as right for a learner who has already seen its evidence', async () => {
  const answered = async (look: string) => {
    const { run, view } = await open('behind-the-first');
    if (look !== '') await type(run, look);
    goTo(run, 'predict');
    run.answer('no');
    run.next();
    await type(
      run,
      'kubectl exec client -- wget -qO- -T 3 http://$(kubectl get service web -o jsonpath={.spec.clusterIP})',
    );
    return view().verdicts[0];
  };
  expect(await answered('kubectl get service web -o yaml')).toMatchObject({ isRight: true, seen: 'targetPort: 8080' });
  const { run, view } = await open('behind-the-first');
  await type(run, 'kubectl describe service web');
  goTo(run, 'suspect');
  run.answer('dns-service');
  expect(view().question).toMatchObject({ answer: 'dns-service', seen: 'TargetPort: 8080/TCP' });
}, 60_000);

test('a wrong hypothesis gets its verdict when the lesson is solved', async () => {
  const { run, view } = await open('one-per-node');
  goTo(run, 'suspect');
  run.answer('busy');
  expect(view().question?.answer).toBeUndefined();
  run.next();
  await live(run, 2);
  expect(view().goals.map(({ state }) => state)).toEqual(['kept', 'open', 'kept']);
  expect(view('es').goals[1]?.detail).toMatch(/^\d de 3 pods son de la versión nueva\.$/);
  await type(run, run.lesson.solutions[0]![0]!);
  await live(run, 60);
  expect(view().goals.map(({ state }) => state)).toEqual(['met', 'met', 'met']);
  expect(view().verdicts).toMatchObject([{ isPrediction: false, isRight: false }]);
  run.back();
  expect(view().question).toMatchObject({ chosen: 'busy', answer: 'itself', isOpen: false });
}, 60_000);

test('a forbidden shortcut is reported once, and no goal counts meanwhile', async () => {
  const { run, view } = await open('service-selector');
  goTo(run, 'fix');
  await type(run, 'kubectl label pods -l app=web app=wbe --overwrite');
  await live(run, 12);
  expect(view().goals).toMatchObject([{ state: 'open', detail: '' }]);
  expect(view().shortCut).toMatch(/^web-\S+ belongs to no controller any more/);
  expect(run.isSolved()).toBe(false);
}, 60_000);

test('a weak fix counts as solved, with a remark', async () => {
  const { run, view } = await open('rbac-forbidden');
  goTo(run, 'fix');
  await live(run, 2);
  expect(view().goals[0]?.detail).toBe('It is forbidden.');
  await type(run, 'kubectl create rolebinding robot-views -n shop --clusterrole=view --serviceaccount=shop:robot');
  await live(run, 6);
  run.next();
  expect(run.isFinished()).toBe(true);
  expect(view().remarks).toEqual([run.lesson.texts.en.weak['more']]);
}, 60_000);

test('goal checks leave no trace in the cluster', async () => {
  const { run } = await open('rbac-forbidden');
  goTo(run, 'fix');
  const { length } = run.prepared.world.inputs;
  await live(run, 5);
  expect(run.state.goals['lists']?.wasOpen).toBe(true);
  expect(run.prepared.world.inputs.length).toBe(length);
}, 60_000);

test('why counts as help, and the cause it names counts as seen', async () => {
  const { run, view } = await open('frozen-rules');
  const { shell } = run.prepared;
  const session = { prompt: () => '', complete: async () => ({ from: 0, candidates: [] }), run: shell.run.bind(shell) };
  const guarded = guardWhy(session, {
    isOpen: () => !run.isSolved(),
    onCause: (cause) => run.nameCause(cause),
    language: () => 'en',
  });
  let output = '';
  const ask = () => guarded.run('why', (piece) => (output += piece), new AbortController().signal);
  expect(await ask()).toBe(1);
  expect(output).toMatch(/^This gives the whole answer away/);
  expect(run.isUnaided()).toBe(true);
  expect(await ask()).toBe(0);
  expect(run.isUnaided()).toBe(false);
  goTo(run, 'predict');
  run.answer('kubeproxy');
  expect(view().question).toMatchObject({ answer: 'kubeproxy', seen: expect.stringContaining('kube-proxy') });
}, 60_000);
