/** "How do I …?" gets a command's form if the course has taught it. */

import { expect, test } from 'vitest';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import type { Language } from '../../../../../src/sim/lib/language.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { knownLessons } from '../../../../../src/ui/tutor/modes/course/known-lessons.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { adviceOf } from '../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { aboutPlainWords } from '../../../../../src/ui/tutor/prompt/coach/plain-speech.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';

const listed = listLessons(lessons.map(headOf), { version: 1, lessons: {} }, 'en');

function answerTo(
  line: string,
  { id = 'grand-opening', steps = 1, solved = '', remark = '' } = {},
  language: Language = 'en',
) {
  const lesson = lessons.find((each) => each.id === id);
  const readTexts = lesson?.steps.slice(0, steps).map((step) => lesson.texts.en.steps[step.id] ?? '') ?? [];
  const withProgress = listed.map((each) => (each.id === solved ? { ...each, standing: 'solved' as const } : each));
  const course = {
    lessons: withProgress,
    known: knownLessons(withProgress, id, 'start'),
    project: undefined,
    open: { id, hints: [], readTexts },
  };
  const asking = { line, language, hasHints: true, policy: POLICIES.lesson };
  return adviceOf(aboutPlainWords({ ...asking, course: { ...course, remarks: [remark] } })).markdown;
}

test.each([
  ['How do I see which pods are running?', '`kubectl get pods`'],
  ['show me the logs', '`kubectl logs POD`'],
  ['how do I scale web to 3?', '`kubectl scale deployment NAME --replicas=N`'],
  ['how do i make 3 copies of the app', '`kubectl scale deployment NAME --replicas=N`'],
  ['how do I find out why the pod is not starting?', '`kubectl describe pod NAME`'],
  ['how do I save my changes to the cluster', '`kubectl apply -f FILE`'],
  ['how do I decode a secret', '| base64 -d`'],
  ['how do I get out of the container', '`exit`'],
  ['how do I get out', 'just `quit`'],
  ['how do I see the solution', 'just `solution`'],
  ['how do I fix the pod?', 'no single command for that. For this task, type `hint`'],
  ['how do I use kubectl proxy', 'No lesson teaches that. `kubectl proxy --help`'],
  ['where can I see the ip of the service', '`kubectl get services`'],
  ['how do I see what is in the configmap', '`kubectl describe configmap NAME`'],
  ['how do I change the port?', '`kubectl delete service NAME`, then `kubectl expose'],
  ['how do I watch the pods', '--watch`'],
  ['nothing is running', 'Type `hint`'],
  ['what is the difference between a pod and a deployment', '*Deployment*'],
  ['where do pods run?', '*pod*'],
  ['what is a label?', '*label*'],
  ['how does a service work?', '*Service*'],
  ['I deleted the pod and it came back', '*pod*'],
])('%s', (line, answer) => {
  expect(answerTo(line)).toContain(answer);
});

test.each([
  ['quiero borrar el pod', '`kubectl delete pod NOMBRE`'],
  ['¿cómo entro al contenedor?', '`kubectl exec -it POD -- sh`'],
  ['¿con qué comando veo los eventos?', '`kubectl describe TIPO NOMBRE`'],
  ['¿cómo le pongo una contraseña al pod?', '`kubectl create secret generic NOMBRE'],
  ['¿cómo cambio de namespace?', '`kubectl get TIPO -n NAMESPACE`'],
  ['¿cómo hago para que haya 2 pods?', '--replicas=N`'],
  ['¿cómo veo el valor de un secret?', '`kubectl get secret NOMBRE -o yaml` y luego `echo TEXTO | base64 -d`'],
  ['sigue sin arrancar el pod', '*pod*'],
  ['¿qué es un rollout?', '*rollout*'],
])('%s', (line, answer) => {
  expect(answerTo(line, {}, 'es')).toContain(answer);
});

test('a form is given only after this lesson, an earlier one or a finished one has taught it', () => {
  const ask = (place: Parameters<typeof answerTo>[1]) => answerTo('how do I read the logs?', place);
  expect(ask({ id: 'first-pod' })).toBe('The lesson “Look inside” teaches that. For this task, type `hint`.');
  expect(ask({ id: 'inside-a-pod' })).toContain('This lesson comes to that later.');
  expect(ask({ id: 'an-exercise' })).toContain('The lesson “Look inside”');
  for (const place of [
    { id: 'inside-a-pod', steps: 9 },
    { id: 'first-manifest' },
    { id: 'service-selector' },
    { id: 'first-pod', solved: 'inside-a-pod' },
  ])
    expect(ask(place)).toContain('`kubectl logs POD`');
});

test('a command that a remark has named counts as taught', () => {
  const ask = (remark: string) => answerTo('how do i remove a pod?', { id: 'first-pod', steps: 3, remark });
  expect(ask('')).toContain('comes to that later');
  expect(ask('First run `kubectl delete pod web`.')).toContain('`kubectl delete pod NAME`');
});
