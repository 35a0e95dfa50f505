/** Saving a practice exam, without a screen. Each `tutor()` is a new process on the same files; the one before it was killed. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../../src/host/nodejs/files.ts';
import { isContinuedBy } from '../../../../../src/ui/tutor/saving/exam/sitting-file.ts';
import { beginSaved, openSaved } from '../../../../../src/ui/tutor/saving/exam/sitting-saver.ts';
import { scoresIn } from '../../../../../src/ui/tutor/saving/progress/exam-scores.ts';
import { joinProgress } from '../../../../../src/ui/tutor/saving/progress/join-progress.ts';
import { salvageProgress } from '../../../../../src/ui/tutor/saving/progress/salvage-progress.ts';
import { examTask, templateOf } from '../../../../lessons/exam/small-exam.ts';
import { computer, type } from '../exam-computer.ts';

const libraryOf = (...ids: string[]) => ({ heads: [], templates: ids.map((id) => templateOf(examTask(id))) });
const library = libraryOf('first', 'second');
const withoutTasks = libraryOf();
const plan = { certificate: 'CKA', tasks: 2, seed: 1 } as const;

test('after a kill a cluster opens as it was left, a damaged one starts again, and the result counts once', async () => {
  const { inSitting, path, tutor } = computer();
  const first = beginSaved(tutor(), library, plan);
  for (const index of [0, 1]) await type(first, index, 'kubectl create configmap one');
  nodeFiles.save(
    inSitting('cluster-2.json'),
    nodeFiles.read(inSitting('cluster-2.json'))!.replace('"unmetAtStart"', '"other"'),
  );
  const store = tutor();
  const second = openSaved(store, withoutTasks)!;
  expect(await type(second, 0, 'history')).toContain('create configmap one');
  expect(await type(second, 1, 'kubectl create configmap one')).toBe('configmap/one created\n');
  expect(store.notices).toMatchObject([{ task: 2, aside: { file: 'cluster-2.json.damaged-1' } }]);
  const grading = second.grade();
  const handedIn = nodeFiles.read(path('sitting.json')) ?? '';
  const grades = await grading;
  expect(grades.map((grade) => grade?.credit)).toEqual([1, 1]);
  const graded = openSaved(tutor(), withoutTasks)!;
  expect([await graded.grade(), graded.sitting.tasks[0]?.cluster]).toEqual([grades, undefined]);

  // As after a kill between recording the attempts and saving the grades.
  nodeFiles.save(path('sitting.json'), handedIn);
  expect(await openSaved(tutor(), withoutTasks)?.grade()).toEqual(grades);
  expect(tutor().saved.scores).toMatchObject([{ percent: 100, interruptions: 1 }]);
});

const settings = `alias say="echo 'a b'"; export do='-o $(x) "y"'; list=(1 2); up() { echo "$1" | tr a-z A-Z; }; echo 'set nu' > .vimrc`;
const useSettings = '{ say; printenv do PWD; echo $list; up c; cat .vimrc; } 2> /dev/null';
const withSettings = 'a b\n-o $(x) "y"\n/root\n1\nC\nset nu\n';

test('aliases, variables, functions and the .vimrc stay in their task, also after two kills', async () => {
  const { tutor } = computer();
  const first = beginSaved(tutor(), library, plan);
  await type(first, 0, `${settings}; cd /tmp`);
  expect(await type(first, 1, useSettings)).toBe('/root\n\n');
  openSaved(tutor(), library);
  const third = openSaved(tutor(), library)!;
  expect(await type(third, 0, useSettings)).toBe(withSettings);
  expect(await type(third, 1, useSettings)).toBe('/root\n\n');
});

test('the tasks of a sitting that an earlier release began go on sharing them', async () => {
  const { path, tutor } = computer();
  beginSaved(tutor(), library, plan);
  const tasks = Array(2).fill({ isBegun: false, isFlagged: false });
  nodeFiles.save(path('sitting.json'), JSON.stringify({ ...tutor().refresh(), shellSettings: '', tasks }));
  await type(openSaved(tutor(), library)!, 0, settings);
  openSaved(tutor(), library);
  expect(await type(openSaved(tutor(), library)!, 1, useSettings)).toBe(withSettings);
});

test('a drill with fewer tasks than planned gets less time, is continued by its own plan only, and keeps its domain', async () => {
  const { tutor } = computer();
  const drill = { ...plan, domain: 'architecture', tasks: 9 };
  const templates = [...library.templates, templateOf(examTask('other', { certs: ['CKA/storage'] }))];
  beginSaved(tutor(), { heads: [], templates }, drill);
  const saved = tutor().refresh()!;
  expect([saved.tasks.length, saved.minutes]).toEqual([2, 15]);
  const plans = [drill, { ...drill, tasks: 2 }, { ...drill, tasks: 3 }, { ...drill, domain: 'storage' }, plan];
  expect(plans.map((each) => isContinuedBy(saved, each))).toEqual([true, true, false, false, false]);
  await openSaved(tutor(), withoutTasks)?.grade();
  expect(tutor().saved.scores).toMatchObject([{ domain: 'architecture', tasks: 2 }]);
});

test('idle minutes count, and the time between two tutors does not', () => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const { tutor } = computer();
  const saver = beginSaved(tutor(), library, plan);
  vi.advanceTimersByTime(5 * 60_000);
  saver.saveIfDue();
  vi.advanceTimersByTime(600 * 60_000);
  expect(openSaved(tutor(), library)?.sitting.leftMs()).toBe(10 * 60_000);
});

test('only a plan that asks for nothing else continues a sitting, which then belongs to the later tutor', () => {
  const { tutor } = computer();
  const first = beginSaved(tutor(), library, plan);
  const changes = [
    {},
    { seed: undefined },
    { seed: 2 },
    { tasks: 3 },
    { minutes: 1 },
    { certificate: 'CKAD' },
  ] as const;
  expect(changes.filter((change) => isContinuedBy(tutor().refresh()!, { ...plan, ...change }))).toEqual(
    changes.slice(0, 2),
  );
  const second = openSaved(tutor(), library)!;
  for (const saver of [first, second]) saver.save();
  expect([first.isTaken, second.isTaken]).toEqual([true, false]);
});

test('on a full disk the last sitting stays until the new one is saved', () => {
  const { disk, path, tutor } = computer();
  beginSaved(tutor(), library, plan);
  disk.isFull = true;
  const store = tutor();
  const saver = beginSaved(store, library, { ...plan, seed: 2 });
  expect([saver.save()?.cause, tutor().refresh()?.seed]).toEqual(['full', 1]);
  disk.isFull = false;
  expect([saver.save(), tutor().refresh()?.seed]).toEqual([undefined, 2]);
  expect(store.notices.map(({ kind }) => kind)).toEqual(['unsaved', 'saved']);
  expect(nodeFiles.list(path(''))).toHaveLength(2);
});

test.each([
  ['"version":1', '"version":2', 'newer'],
  ['"openIndex":0', '"openIndex":2', 'damaged'],
  ['"id":', '"id":"..","was":', 'damaged'],
  ['{', '', 'damaged'],
])('a sitting with %s changed to %s is set aside with its tasks', (from, to, why) => {
  const { inSitting, path, tutor } = computer();
  beginSaved(tutor(), library, plan);
  const tasks = inSitting('tasks.json');
  const text = nodeFiles.read(path('sitting.json'))!.replace(from, to);
  nodeFiles.save(path('sitting.json'), text);
  beginSaved(tutor(), library, plan);
  expect([nodeFiles.read(path(`sitting.json.${why}-1`)), nodeFiles.stat(tasks)?.kind]).toEqual([text, 'file']);
});

test('damaged tasks are drawn again, unless that gives other ones', () => {
  const { inSitting, tutor } = computer();
  beginSaved(tutor(), library, plan);
  nodeFiles.save(inSitting('tasks.json'), '[');
  expect(openSaved(tutor(), library)?.sitting.tasks).toHaveLength(2);
  nodeFiles.save(inSitting('tasks.json'), '[');
  expect(openSaved(tutor(), libraryOf('first', 'other'))).toBeUndefined();
});

test('scores are merged once, recovered from a damaged file, and rescued from a full disk', async () => {
  const { disk, tutor } = computer();
  const store = tutor();
  disk.isFull = true;
  await beginSaved(store, library, plan).grade();
  const { progress } = store.progress;
  const scores = scoresIn(progress);
  expect(scores).toHaveLength(1);
  const joined = joinProgress(progress, { ...progress, exams: ['unknown', ...scores] });
  expect(joined.exams).toEqual([...scores, 'unknown']);
  const others = [joined, salvageProgress(JSON.stringify(progress).slice(0, -2)), store.progress.unsaved()];
  expect(others.map(scoresIn)).toEqual([scores, scores, scores]);
});

test('the clock is saved every two seconds, a flag or a changing command at once, and nothing after the grades', async () => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const { disk, tutor, written } = computer();
  const saver = beginSaved(tutor(), library, plan);
  const writtenBy = async (action: () => unknown) => {
    written.length = 0;
    await action();
    saver.saveIfDue();
    return written.filter((name) => name.endsWith('.json')).join(' ');
  };
  const wait = (ms: number) => () => vi.advanceTimersByTime(ms);
  expect([await writtenBy(wait(2_000)), await writtenBy(wait(1))]).toEqual(['', 'sitting.json']);
  expect(await writtenBy(() => Object.assign(saver.sitting.tasks[1]!, { isFlagged: true }))).toBe('sitting.json');
  expect(await writtenBy(() => type(saver, 0, 'true'))).toBe('cluster-1.json sitting.json');
  expect(await writtenBy(() => type(saver, 0, 'kubectl create configmap one'))).toContain('cluster-1.json');
  expect(await writtenBy(() => type(saver, 0, 'echo'))).toContain('cluster-1.json');
  expect(await writtenBy(wait(2_001))).toBe('sitting.json');
  disk.isFull = true;
  expect([await writtenBy(wait(2_001)), await writtenBy(wait(1))]).toEqual(['sitting.json', '']);
  disk.isFull = false;
  expect(await writtenBy(wait(2_001))).toBe('sitting.json');
  await saver.grade();
  expect(await writtenBy(() => type(saver, 0, 'touch late').then(() => saver.save()))).toBe('');
});

test('only a sitting without a result is unfinished, and the newest score comes first', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const { tutor } = computer();
  expect([tutor().unfinished, openSaved(tutor(), library)]).toEqual([undefined, undefined]);
  for (const seed of [1, 2]) {
    const saver = beginSaved(tutor(), library, { ...plan, seed });
    expect(tutor().unfinished).toEqual({ certificate: 'CKA', leftMs: 15 * 60_000, isLatest: true });
    await saver.grade();
    vi.advanceTimersByTime(1_000);
  }
  expect([tutor().unfinished, isContinuedBy(tutor().refresh()!, { ...plan, seed: 2 })]).toEqual([undefined, false]);
  expect(tutor().saved.scores.map(({ seed }) => seed)).toEqual([2, 1]);
});
