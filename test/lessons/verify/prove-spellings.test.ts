/** `verify` plays the steps of a lesson in other spellings. */
import { describe, expect, test } from 'vitest';
import { respelledLines, withCreate } from '../../../src/lessons/verify/general/respell-lines.ts';
import { runTrial } from '../../../src/lessons/verify/verify.ts';
import { bareLesson, block, exists } from './bare-lesson.ts';

describe('a line', () => {
  test.each([
    ['kubectl uncordon node-3; sleep 60', 'k uncordon no/node-3', 'sleep 60'],
    ['cd site && ls | wc -l; true || false', 'cd site', 'ls | wc -l', 'true || false'],
    ['kubectl -n shop get pods web -o wide | head -1', 'k get --output=wide --namespace=shop po/web | head -1'],
    ['kubectl get deployments 2>&1 > out', 'k get deploy 2>&1 > out'],
    ["kubectl exec web -c a -- sh -c 'echo a; echo b'", "k exec --container=a po/web -- sh -c 'echo a; echo b'"],
    ['kubectl create namespace pods', 'k create namespace pods'],
    ['kubectl describe pods web db', 'k describe po web db'],
    ['kubectl describe pod/web service/web', 'k describe po/web svc/web'],
    ['kubectl taint node node-1 a.io/b:NoSchedule', 'k taint no node-1 a.io/b:NoSchedule'],
    ['kubectl apply -f - <<EOF\na: 1; b\nEOF', 'k apply --filename=- <<EOF\na: 1; b\nEOF'],
  ])('%j is typed as %j …', (line, ...expected) => {
    expect(respelledLines(line)).toEqual(expected);
  });

  test.each([
    'kubectl delete $(kubectl get pods -o name | head -1)',
    'kubectl get pods --no-such-flag',
    "ssh node-1 'sync; reboot'",
    'sleep 5 & wait',
    'reboot; time ping node-1',
    '{ touch a; rm a; }',
    'for i in 1 2; do echo $i; done',
  ])('%j stays as it is', (line) => {
    expect(respelledLines(line)).toEqual([line]);
  });

  test('may create what it applies', () => {
    const created = (line: string) => respelledLines(line).map(withCreate);
    expect(created('cat a.yaml | kubectl apply -f -')).toEqual(['cat a.yaml | k create --filename=-']);
    expect(created('kubectl apply view-last-applied deploy/web; echo apply')).toEqual([undefined, undefined]);
  });
});

describe('a lesson', () => {
  const fix = { id: 'fix', goals: ['done'] };
  const task = { goals: { done: { ...exists('done'), stableFor: '0s' } }, solutions: [['touch done']] };

  async function checksOf({ lesson }: ReturnType<typeof bareLesson>, isFromPack = false) {
    const checks = await runTrial({ lesson: { ...lesson, isFromPack }, seed: 1, withTexts: true });
    return checks.filter(({ name }) => name.endsWith('works in other spellings'));
  }

  const withPremise = (line: string) =>
    bareLesson(
      {
        ...task,
        premises: { kept: exists('kept') },
        steps: [{ id: 'make' }, { id: 'try', premise: 'kept' }, { ...fix, premise: 'kept' }],
      },
      { make: block('touch kept'), try: block(line) },
    );

  test('passes if the commands of its lines can be typed one by one', async () => {
    expect(await checksOf(withPremise('touch a; cat kept'))).toMatchObject([
      { name: 'step try: works in other spellings', ok: true },
    ]);
  });

  test('fails if a prediction loses its verdict', async () => {
    const ask = { options: ['yes', 'no'], answer: 'yes', observeAt: 'try', shownBy: ['waited 0'] };
    const sections = {
      bet: '- **yes**: Yes\n- **no**: No\nWell?',
      try: block('began=$(date +%s); echo waited $(($(date +%s) - began))'),
    };
    const lesson = bareLesson({ ...task, steps: [{ id: 'bet', ask }, { id: 'try' }, fix, { id: 'end' }] }, sections);
    expect(await checksOf(lesson)).toMatchObject([
      { ok: false, detail: expect.stringMatching(/^the prediction bet gets no verdict after: began=/) },
    ]);
  });
});
