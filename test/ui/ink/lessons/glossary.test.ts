import { expect, test } from 'vitest';
import { mentions, termsIn } from '../../../../src/lessons/texts/terms.ts';
import { fakeLesson } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';

test('terms are found as whole words, also in the plural', () => {
  expect(mentions('Three **pods** of `web`.', 'pod')).toBe(true);
  expect(mentions('Mira los contenedores.', 'contenedor')).toBe(true);
  expect(mentions('a podium, and a tripod', 'pod')).toBe(false);
  expect(mentions('the kube-controller-manager', 'controller')).toBe(false);
});

test('the words of the open page come first', async () => {
  const app = await openStep({ ...fakeLesson, text: 'The Service has no endpoints.' });
  await app.run('word');
  expect(app.screen()).toMatch(/│ On this page +│\n│ Service /);
});

test('the glossary can be searched in both languages', () => {
  const app = openFake({ language: 'es' });
  app.type('W/node');
  expect(app.screen()).toMatch(/│ nodo /);
  app.type('zzz');
  expect(app.screen()).toContain(app.tutor.text().find.none);
});

test('leaving a filtered glossary returns to the screen below, and opens no lesson', async () => {
  for (const [keys, screen] of [
    ['W', 'welcome'],
    ['j\rW', 'list'],
  ]) {
    const app = openFake();
    app.type(`${keys}/taint`);
    expect(app.screen()).toContain('/ Glossary: taint');
    app.type('\r');
    expect(app.screen()).toContain('keeps pods away');
    app.type('q');
    await app.settled();
    expect(app.tutor.model()).toMatchObject({ screen, window: undefined, lesson: undefined });
  }
});

test('a new term is underlined, a click explains it, and only the first one comes with a remark', async () => {
  const app = await openStep(
    { ...fakeLesson, hints: [], text: 'Dos nodos, y otro nodo.', newTerms: ['node'] },
    { language: 'es' },
  );
  expect(app.frame().join('\n')).toContain('Dos \x1b[4mnodos\x1b[24m, y otro nodo.');
  expect(app.screen()).toContain('Lo subrayado es nuevo: haz clic, o escribe palabra nodo.');
  expect(app.screen()).not.toContain('nodo: ');
  app.click('nodos');
  expect(app.screen()).toContain('▌ nodo: ');
  app.press('ctrl+l');
  app.change({ stepIndex: 3, text: 'Un pod.', newTerms: ['pod'] });
  expect(app.frame().join('\n')).toContain('Un \x1b[4mpod\x1b[24m.');
  expect(app.screen()).not.toContain('subrayado');
});

test('a term is underlined across the end of a row, and never in a command', async () => {
  const text = `\`\`\`sh\n$ echo control plane\n\`\`\`\n\n${'x'.repeat(68)} control plane.`;
  const app = await openStep({ ...fakeLesson, text, newTerms: ['control plane'] });
  expect(
    app
      .frame()
      .join('\n')
      .match(/\x1b\[4m[^\x1b]*/g),
  ).toEqual(['\x1b[4mcontrol', '\x1b[4mplane']);
});

test('a name in a code span is not a term', async () => {
  const app = await openStep({ ...fakeLesson, text: 'The app `labels` has two labels.', newTerms: ['label'] });
  expect(app.frame().join('\n')).toContain('\x1b[36mlabels\x1b[39m has two \x1b[4mlabels\x1b[24m.');
  app.change({ stepIndex: 3, text: 'The app `pods` is down.', newTerms: ['pod'] });
  expect(app.frame().join('\n')).not.toContain('\x1b[4m');
});

test('a request is a term only where the text is about resources', () => {
  expect(termsIn('Each request is checked.')).toEqual([]);
  expect(termsIn('Its request for CPU is too high.')).toEqual(['request']);
});

test('watch is a term as a noun or as what a component does, not as advice to the learner', () => {
  expect(termsIn('Delete one, and watch the pods. Then watch what happens.')).toEqual(['pod']);
  expect(termsIn('It opens a watch.')).toEqual(['watch']);
});

test('a job, a secret and a service in lower case are terms only in a command', () => {
  expect(termsIn('It does its job, stays in service and keeps the secret recipes.')).toEqual([]);
  expect(termsIn('Two Jobs read what `get secrets` lists.')).toEqual(['Job', 'Secret']);
});
