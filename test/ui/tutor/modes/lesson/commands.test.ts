import { expect, test } from 'vitest';
import type { Tutor } from '../../../../../src/ui/tutor/app/tutor.ts';
import { lessonCommands } from '../../../../../src/ui/tutor/modes/lesson/commands.ts';
import { literal } from '../../../../../src/ui/words/markdown.ts';
import { fakeLesson } from '../../../ink/fake-cluster.ts';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, saveProblem, text } from '../../stub-tutor.ts';

const { learning } = text;

const base = (spy: Spy): Parts => ({
  state: { lesson: fakeLesson },
  run: {
    ...spies(spy, 'next back skip answer hint peek showMore noteView'),
    cluster: {},
    timeline: {},
    prepareNext: () => undefined,
    prepareHint: () => undefined,
    prepareSolution: () => undefined,
    view: () => ({ ...fakeLesson, solution: ['fix'] }),
  },
  shell: {
    ...spies(spy, 'interrupt suggest'),
    tell: (note: { markdown: string }) => spy('tell')(note.markdown),
  },
  announcer: { reply: (note: { key?: string; markdown: string }) => spy('reply')(note.key ?? note.markdown) },
});

const commandsOf = (tutor: Tutor) =>
  lessonCommands(tutor, {
    run: () => tutor.run,
    shell: () => tutor.shell,
    reply: tutor.announcer.reply,
  });

const step = (changes: object, state: object = {}) => ({ state: { lesson: { ...fakeLesson, ...changes }, ...state } });
const unsaved = `say ${text.save.problem(saveProblem)}`;
const ready = () => Promise.resolve();
const goals = (...lines: string[]) => `reply **${text.lesson.goals}:**\n${lines.join('\n')}`;

test.each<Row>([
  ['nextStep', {}, ['next']],
  ['previousStep', {}, ['back']],
  ['nextStep', { run: undefined }, []],
  ['nextStep', { run: { saveProblem } }, ['next', unsaved]],
  ['goToTask', step({ taskStep: 0 }), ['back', 'back']],
  ['skipRepaired', step({ stepAfterRepair: 4 }), ['next', 'next']],
  ['skipRepaired', { run: { saveProblem } }, []],
  ['skipExercise', {}, ['interrupt', 'skip']],
  ['takeCommand', {}, ['suggest kubectl get endpointslices']],
  ['takeCommand', step({ commands: [] }), [`say ${text.lesson.noCommand}`]],
  ['takeCommand', { ...step({ commands: [] }), run: undefined }, []],
  ['showHint', {}, ['hint']],
  ['showHint', { run: { prepareHint: ready } }, [`load ${learning.setback.examining}`, 'hint']],
  [
    'showHint f5',
    { ...step({ ticket: {} }), run: { prepareHint: ready, view: () => ({}) } },
    [`load ${learning.setback.examiningIncident}`, 'hint', 'give hint f5'],
  ],
  ['showSolution', {}, ['peek']],
  ['showSolution', { run: { prepareSolution: ready } }, [`load ${learning.setback.trying}`, 'peek']],
  ['printSolution', {}, ['reply solution fix']],
  ['printSolution', { run: undefined }, []],
  ['showLess', {}, ['showMore false']],
  ['printGoals', step({ allGoals: [], changeLog: [] }), [`reply ${text.lesson.noGoal}`]],
  [
    'printGoals',
    step({
      changeLog: ['new'],
      allGoals: ['A', 'B', 'C', 'D'],
      goals: [
        { text: 'B', state: 'open', detail: 'none' },
        { text: 'C', state: 'holding', detail: 'soon' },
        { text: 'D', state: 'open', detail: '' },
      ],
    }),
    [`tell **${text.lesson.changeLog}:** new`, goals('- A', `- B ${text.lesson.now} ${literal('none')}`, '- C', '- D')],
  ],
])('%s acts on the lesson (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts, commandsOf)).toEqual(calls);
});
