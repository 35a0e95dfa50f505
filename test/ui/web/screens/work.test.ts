/** The working screen's texts and buttons, without a browser. */

import { expect, test } from 'vitest';
import { timeOfChange } from '../../../../src/lessons/texts/logged-change.ts';
import { emptyScene } from '../../../../src/ui/pictures/scene/scene.ts';
import { POLICIES } from '../../../../src/ui/tutor/core/policy.ts';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { addNote, createScrollback, markEntered, print } from '../../../../src/ui/tutor/prompt/shell/scrollback.ts';
import type { OutputBlock } from '../../../../src/ui/web/frame/frame.ts';
import { element, textOf } from '../../../../src/ui/web/frame/rich.ts';
import { figureOf } from '../../../../src/ui/web/screens/figure.ts';
import { glanceFrame } from '../../../../src/ui/web/screens/glance.ts';
import type { PageModel } from '../../../../src/ui/web/screens/parts.ts';
import { commandsAndOutputOf, remarksOf } from '../../../../src/ui/web/screens/shell.ts';
import { workOf } from '../../../../src/ui/web/screens/work.ts';
import { fakeLesson, fakeModel } from '../../ink/fake-cluster.ts';
import { remarked } from '../../tutor/modes/lesson/remarks.ts';

function modelOf(lesson: Partial<LessonView>): PageModel {
  return { ...fakeModel({}, { screen: 'lesson', lesson: { ...fakeLesson, ...lesson } }), pixels: 1_280 };
}

test.each([
  ['09:00 ', 'web: version 2'],
  ['Fri 09:00 ', 'web: version 2'],
  ['Lun ', 'nodos: uno más'],
  ['', 'Monitoring was moved'],
])('a recent change has "%s" in the column of times, and then "%s"', (time, what) => {
  const changeTimes = [timeOfChange({ en: time + what, es: '' }, 'en')];
  const { changes } = workOf(modelOf({ changeLog: [time + what], changeTimes }), 'lesson');
  expect(changes?.at(-1)).toEqual(element('ul', element('li', element('time', time), element('span', what))));
});

test('the paragraph that is the task has a look of its own', () => {
  const { text } = workOf(modelOf({ text: 'Why.\n\nDo *it*.\n\nHow.', taskText: 'Do *it*.' }), 'lesson');
  const task = { ...element('p', 'Do ', element('em', 'it'), '.'), attributes: { className: 'step-task' } };
  expect(text).toEqual([element('p', 'Why.'), task, element('p', 'How.')]);
});

test('each goal is an aim, and only the first open one has its finding', () => {
  const goals = (['met', 'open', 'open'] as const).map((state, at) => ({ state, text: `Aim ${at}.`, detail: 'none.' }));
  const shown = workOf(modelOf({ goals }), 'lesson').goals?.map(({ status, text }) => [textOf(text), status]);
  expect(shown).toEqual([
    ['Goal: Aim 0', ''],
    ['Goal: Aim 1', 'Now: none'],
    ['Goal: Aim 2', ''],
  ]);
});

test('the latest note is the remark, and only the enlarged shell has earlier ones between its commands', () => {
  const scrollback = createScrollback();
  for (const line of ['one', 'two']) {
    markEntered(scrollback);
    print(scrollback, `${line}\n`);
    addNote(scrollback, { tone: 'hint', markdown: `About ${line}` });
  }
  const base = modelOf({});
  const model = { ...base, terminal: base.terminal && { ...base.terminal, scrollback } };
  const textsOf = (blocks: readonly OutputBlock[]) => blocks.map(({ note, text }) => (note ? textOf(note.text) : text));
  expect(textsOf(remarksOf(model))).toEqual(['About two']);
  expect(textsOf(commandsAndOutputOf(model))).toEqual(['one\ntwo']);
  const enlarged = { ...model, state: { ...model.state, isZoomed: true } };
  expect(textsOf(commandsAndOutputOf(enlarged))).toEqual(['one', 'About one', 'two']);
});

test('an exercise says why its scene is empty, until it is solved', () => {
  const figure = (isSolved: boolean) => {
    const model = modelOf({ isSolved, isFinished: false });
    const cluster = { ...model.cluster, scene: () => emptyScene('en') };
    return figureOf({ ...model, cluster, policy: POLICIES.exercise });
  };
  expect(JSON.stringify(figure(false))).toContain('The scene is hidden');
  expect(figure(true)).toEqual([]);
});

test('in an experiment, the main button returns to the lesson', () => {
  const { buttons } = workOf({ ...modelOf(remarked('experiment', 'Yours.')), step: 'experiment' }, 'lesson');
  expect(buttons.at(-1)).toMatchObject({ label: 'Return to the lesson', action: { kind: 'enter' } });
});

test.each([
  [1_280, 'Stop (Ctrl-C)'],
  [390, 'Stop'],
])('at %d pixels, the button that ends a command says "%s"', (pixels, label) => {
  const model = modelOf({});
  const terminal = model.terminal && { ...model.terminal, isBusy: true, isWaiting: true };
  expect(workOf({ ...model, pixels, terminal }, 'lesson').buttons.at(-1)?.label).toBe(label);
});

test("a low embed shows the last command with the end of its output, without the tutor's notes and without a prompt", () => {
  const output = [
    { command: '$ ls', text: 'web.yaml', isTable: false },
    { command: '$ kubectl get pods', text: 'NAME     READY\nweb-1    \x1b[32m1/1\x1b[0m\n', isTable: true },
    { note: { tone: 'hint', text: ['A remark.'] }, text: 'Its detail.', isTable: false },
  ] as const;
  const prompt = { label: '$', line: '', cursor: 0, isCurrent: true };
  expect(glanceFrame({ language: 'en', output, prompt }, modelOf({}))).toMatchObject({
    glance: { command: '$ kubectl get pods', result: '… web-1  1/1' },
    prompt: undefined,
  });
});
