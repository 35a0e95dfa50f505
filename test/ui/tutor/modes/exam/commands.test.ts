import { expect, test, vi } from 'vitest';
import { MAX_TASKS } from '../../../../../src/lessons/exam/plan.ts';
import { examCommands } from '../../../../../src/ui/tutor/modes/exam/commands.ts';
import { endWarning } from '../../../../../src/ui/tutor/modes/exam/typed-commands.ts';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, stubTutor, text } from '../../stub-tutor.ts';

const plan = { certificate: 'CKA', tasks: 5 };
const base = (spy: Spy): Parts => ({ state: { exam: { plan, page: 2 } }, exam: spies(spy, 'show') });

const sitting = { certificate: 'CKAD', tasks: [{}, {}] };
const saved = (last: object) => ({ options: { exams: { refresh: () => last } } });
const [unfinished, graded] = [saved(sitting), saved({ ...sitting, percent: 80 })];
const planned = (changes: object) => ({ type: 'exam.planned', plan: { ...plan, ...changes } });
const continued = planned({ certificate: 'CKAD', tasks: 2 });
const withTasks = (tasks: number) => ({ state: { exam: { plan: { ...plan, tasks } } } });
const lastDrill = { state: { exam: { plan: { ...plan, domain: 'troubleshooting', tasks: 4 } } } };
const result = { exam: { result: () => ({ tasks: [{ lesson: 'first' }, { lesson: 'second' }] }) } };
const failsToSave = { run: { saver: { save: () => 'full' } } };

test.each<Row>([
  ['exam', {}, ['show false']],
  ['exam - CKAD', {}, [planned({ certificate: 'CKAD' }), 'show true']],
  ['exam', unfinished, [continued, 'show false']],
  ['exam - CKAD', unfinished, [continued, 'show true']],
  ['exam - CKA', unfinished, [planned({}), 'show true']],
  ['exam', graded, ['show false']],
  ['examOther', {}, [planned({ certificate: 'CKAD' })]],
  ['examLonger', {}, [planned({ tasks: 6 })]],
  ['examDomain', {}, [planned({ domain: 'architecture' })]],
  ['examDomain', withTasks(16), [planned({ domain: 'architecture', tasks: 4 })]],
  ['examDomain - storage', {}, [planned({ domain: 'storage' })]],
  ['examDomain', lastDrill, [planned({ tasks: 16 })]],
  ['examDomain - all', lastDrill, [planned({ tasks: 16 })]],
  ['examOther', lastDrill, [planned({ certificate: 'CKAD', tasks: 16 })]],
  ['examShorter', {}, [planned({ tasks: 4 })]],
  ['examLonger', withTasks(MAX_TASKS), [planned({ tasks: MAX_TASKS })]],
  ['examShorter', withTasks(1), [planned({ tasks: 1 })]],
  ['examBegin', unfinished, ['exam.reopened']],
  ['examBegin', graded, ['exam.started']],
  ['examLast', graded, ['exam.reopened']],
  ['examLast', {}, [`say ${text.exam.noneSaved}`]],
  ['examNext', {}, [{ type: 'exam.turned', page: 3 }]],
  ['examPrevious', {}, [{ type: 'exam.turned', page: 1 }]],
  ['examEnd f9', {}, [`ask ${endWarning([], 'F9', text.exam)}`]],
  ['examEnd f9', { state: { askedBefore: 'examEnd' } }, ['exam.handedIn']],
  ['examReview', { model: result }, [`say ${text.exam.chooseTask}`]],
  ['examReview', { exam: { run: { tasks: [{}, {}] } } }, [`say ${text.exam.chooseTask}`]],
  ['examReview', { model: { isLoading: true } }, []],
  ['examRepeat', { model: result }, ['begin second']],
  ['examRepeat', {}, [`say ${text.exam.chooseTask}`]],
  ['examClose q', {}, ['exam.closed']],
  ['examClose q', { exam: failsToSave }, [`ask ${text.exam.closeAgain('q')}`]],
  ['examClose q', { exam: failsToSave, state: { askedBefore: 'examClose' } }, ['exam.closed']],
  ['discard', { model: { screen: 'examStart' } }, ['exam.started']],
  ['discard', { model: { screen: 'examStart' }, ...graded }, ['exam.started']],
  ['discard', { model: { screen: 'examStart' }, ...unfinished }, [`ask ${text.exam.askToDiscard}`]],
  ['discard', { model: { screen: 'examStart' }, ...unfinished, state: { askedBefore: 'discard' } }, ['exam.started']],
])('%s acts on the exam (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});

test.each([
  ['examResult', 1, true],
  ['examResult', 2, false],
  ['list', 1, false],
])('a review of the first task that has loaded at %s, page %i, is still wanted: %s', (screen, page, isWanted) => {
  const exam = { page: 1 };
  const graded = { parts: [], task: {} };
  const model = { screen: 'examResult', exam: { result: () => ({ tasks: [graded] }) } };
  const { tutor } = stubTutor(() => ({ model, state: { exam } }));
  const open = { run: { tasks: [{ task: {} }], saver: { sitting: { shared: { script: () => '' } } } } };
  const loadReview = vi.fn();
  examCommands(tutor, open as never, undefined, { loadReview } as never).examReview();
  [model.screen, exam.page] = [screen, page];
  expect(loadReview.mock.lastCall?.[1]()).toBe(isWanted);
});
