/** Advice is tried before it is given, and counts as a hint if it supplies a part of the command. */
import { expect, test } from 'vitest';
import type { Tried } from '../../../../../src/lessons/run/try-in-copy.ts';
import { adviceOf, afterTrial } from '../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { aboutEmptied, aboutUnapplied } from '../../../../../src/ui/tutor/prompt/coach/files.ts';
import { isHint } from '../../../../../src/ui/tutor/prompt/coach/is-hint.ts';
import { remarkOn } from '../../../../../src/ui/tutor/prompt/coach/mistakes.ts';
import { ShellPast } from '../../../../../src/ui/tutor/prompt/coach/shell-past.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { corrections } from '../../../../../src/ui/tutor/prompt/coach/words.ts';
import { clusterWith, saidOn, situation, task } from './situations.ts';

const refused = (line: string, more?: Partial<Situation>) => situation(line, 'error: refused', more);
const failure = (output: string) => ({ typed: [{ line: '', exitCode: 1, output }] });

/** @param outcomes  by line; any other line succeeds */
async function saidAfter(asked: Situation, outcomes: Readonly<Record<string, Partial<Tried>>>) {
  const tryInCopy = async (lines: readonly string[]) => ({
    typed: [],
    lost: [],
    isSolved: false,
    ...outcomes[lines.filter((line) => !line.startsWith('sleep')).join()],
  });
  return (await afterTrial(adviceOf(remarkOn(asked) ?? ''), asked, tryInCopy))?.markdown;
}

test.each([
  situation('kubectl run menu --image=nginx', 'Error from server (AlreadyExists): pods "menu" already exists'),
  refused('kubectl rm menu'),
  refused('kubectl restart pod menu'),
])('after $line, a deletion is proposed only if no goal needs the pod', async (asked) => {
  expect(await saidAfter(asked, {})).toContain('`kubectl delete pod menu`');
  const said = await saidAfter(asked, { 'kubectl delete pod menu': { lost: ['kept'] } });
  expect(said).toContain('The task needs');
  expect(said).not.toContain('kubectl delete');
});

test('a deletion is proposed if the solution brings the goal back, but not if the solution changes the object', async () => {
  const after = (solved: string) =>
    saidAfter(refused('kubectl create pod menu --image=a', { task: task('', { solution: [solved] }) }), {
      'kubectl delete pod menu': { lost: ['running'] },
    });
  expect(await after('kubectl run menu --image=a')).toContain('`kubectl delete pod menu`');
  expect(await after('kubectl label pod menu a=b')).toContain('change it with `kubectl edit pod menu`');
  expect(await after('kubectl run other --image=a')).not.toContain('kubectl delete');
});

test('a line that fails in the copy is corrected further, or gives way to the mended word', async () => {
  const after = (output: string) =>
    saidAfter(refused('kubectl lable pod menu a=b'), { 'kubectl label pod menu a=b': failure(output) });
  expect(await after('error: --overwrite is false')).toContain('`kubectl label pod menu a=b --overwrite`');
  expect(await after('Error from server (Forbidden)')).toBe('Did you mean `label`?');
});

test('a value is corrected only if the rest of the solution does not solve the task with it', async () => {
  const solution = ['kubectl set resources deploy till --requests=cpu=500m', 'kubectl delete pod menu'];
  const asked = situation('kubectl set resources deploy till --requests=cpu=600m', 'till updated', {
    hasFailed: false,
    task: task('500m', { solution }),
  });
  expect(await saidAfter(asked, {})).toContain('the task says `500m`');
  expect(await saidAfter(asked, { 'kubectl delete pod menu': { isSolved: true } })).toBeUndefined();
});

test("neither a kind nor the task's name is taken for something else", () => {
  const more = { task: task('', { solution: ['kubectl run x --image=nginx'] }) };
  expect(saidOn(refused('kubectl start pod x'))).toContain('`kubectl run x --image=IMAGE`');
  expect(saidOn(refused('kubectl run nginx x', more))).toContain('`kubectl run x --image=nginx`');
});

test.each([
  ['Deployment', 'service.yaml'],
  ['Service', 'a.yaml'],
])('if the file had a %s, a Service is written to %s', (kind, file) => {
  const past = new ShellPast(clusterWith());
  past.beforeLine(clusterWith({ 'laptop /root/a.yaml': `kind: ${kind}` }));
  const line = 'kubectl create service till --port=80 --dry-run=client -o yaml > a.yaml';
  past.findEmptied(clusterWith({ 'laptop /root/a.yaml': '' }), line, true);
  expect(saidOn(refused(line, { past }))).toContain(`> ${file}\``);
});

test.each(['dial tcp 127.0.0.1:2379: connect: connection refused', 'context deadline exceeded'])(
  'a right line is not blamed for the error %s',
  (error) => {
    const kubectlFailure = { path: 'create configmap', source: 'cluster' } as const;
    expect(
      saidOn(situation('k create cm x', `error: failed to create configmap: ${error}`, { kubectlFailure })),
    ).toContain('from the cluster');
  },
);

test.each([
  ['kubectl run x --image=redis:7 --replicas=2', true],
  ['kubectl scale deploy till 3', true],
  ['kubectl rm pod menu', true],
  ['kubectl create service nothing', true],
  ['kubectl sacle deploy till --replica=3', false],
  ['kubectl get pdos', false],
  ['kubectl gte pods', false],
  ['kubectl getpods', false],
  ['kubectl run x -image=nginx', false],
  ['kubectl apply -f web.yml', false],
])('the remark on %s is a hint: %s', (line, expected) => {
  for (const language of ['en', 'es'] as const) {
    const asked = refused(line, {
      language,
      task: task('', { solution: ['kubectl expose deployment till --port=80'] }),
    });
    expect(isHint(adviceOf(remarkOn(asked) ?? ''), asked), language).toBe(expected);
  }
});

test.each([
  ['kubectl create service nothing', 'error: refused', 'kubectl expose deployment till --port=80', true],
  ['kubectl create service nothing', 'error: refused', 'kubectl apply -f web.yaml', false],
  ['kubectl create pod x y', 'error: refused', 'kubectl run x --image=y', true],
  ['kubectl rm pod nothing', 'error: refused', 'kubectl delete pod menu', true],
  ['helm install a ./b', 'Error: cannot reuse a name', 'helm upgrade a ./b', true],
  ['sed s/a/b web.yaml', 'sed: char 5: unterminated command', 'sed -i s/a/b/ web.yaml', true],
  ['kubectl frobnicate', 'error: refused', 'kubectl apply -f web.yaml', false],
])('the remark on %s (%s) is a hint for %s: %s, however it is worded', (line, output, solved, expected) => {
  const reworded = { ...corrections.en, serviceForm: () => 'Use `apply`.', otherVerb: () => 'Use another verb.' };
  for (const words of [corrections.en, corrections.es, reworded]) {
    const asked = situation(line, output, { corrections: words, task: task('', { solution: [solved] }) });
    expect(isHint(adviceOf(remarkOn(asked) ?? ''), asked)).toBe(expected);
  }
});

test('no placeholder is a hint, in any language', () => {
  for (const { holes, placeholders } of Object.values(corrections)) {
    const supplies = [...Object.values(holes), ...Object.values(placeholders)];
    expect(isHint({ supplies, isAnswer: true }, situation('kubectl'))).toBe(false);
  }
});

test('a remark that replaces a failed proposal supplies only what it shows', () => {
  const { proposal, supplies } = adviceOf(remarkOn(refused('kubectl lable pod menu a=b')) ?? '');
  expect(supplies).toEqual(['kubectl label pod menu a=b']);
  expect(adviceOf(proposal?.ifFails('Error from server (Forbidden)') ?? '').supplies).toEqual(['label']);
});

test('a corrected field is no hint, though the solution has that word', () => {
  const manifest = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    imgae: b\n';
  const asked = situation('kubectl apply -f a.yaml', 'Error from server (BadRequest): strict decoding error', {
    cluster: clusterWith({ 'laptop /root/a.yaml': manifest }),
    task: task('', { solution: ['kubectl set image pod/menu menu=nginx'] }),
  });
  const advice = adviceOf(remarkOn(asked) ?? '');
  expect(advice.markdown).toContain('the field is `image`');
  expect(isHint(advice, asked)).toBe(false);
});

test('a reminder is a hint only if the learner has not typed its command in this step', () => {
  const apply = 'kubectl apply -f a.yaml';
  const past = { seen: new Set<string>(), givenFiles: new Map(), unapplied: ['/root/a.yaml'] };
  const asked = situation('kubectl get pods', '', { past, task: task('', { solution: [apply] }) });
  const reminder = aboutUnapplied(asked) ?? {};
  expect(isHint(reminder, asked)).toBe(true);
  expect(isHint(reminder, asked, false, [apply])).toBe(false);
});

test.each([
  ['no entiendo', true],
  ['give me a hint', true],
  ['hnit', true],
  ['ya está', true],
  ['which pod is broken', true],
  ['next step', false],
  ['get pods', false],
])('the remark on %s names the word hint: %s', (line, expected) => {
  const { markdown, namesHintWord = false } = adviceOf(remarkOn(situation(line)) ?? '');
  expect([namesHintWord, markdown.includes('`hint`')]).toEqual([expected, expected]);
});

test.each([
  ['  volumes:', true],
  ['kind: Pod', false],
])('a manifest that is overwritten with "%s" gets a warning: %s', (content, expected) => {
  const past = new ShellPast(clusterWith());
  past.beforeLine(clusterWith({ 'laptop /root/a.yaml': 'kind: Pod' }));
  const line = `echo '${content}' > a.yaml`;
  past.findEmptied(clusterWith({ 'laptop /root/a.yaml': content }), line, false);
  const warning = aboutEmptied(situation(line, '', { hasFailed: false, past })) ?? '';
  expect(warning.includes('`undo`')).toBe(expected);
});
