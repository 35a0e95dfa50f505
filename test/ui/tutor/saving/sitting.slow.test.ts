/** Saving a practice exam, without a screen. Each `tutor()` is a new process on the same files; the one before it was killed. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { curricula } from '../../../../src/lessons/exam/certificates.ts';
import { openExamLibrary } from '../../../../src/lessons/exam/library.ts';
import { gradeAll } from '../../../../src/lessons/exam/sitting.ts';
import { tasksFromText, tasksToText } from '../../../../src/lessons/exam/stored-tasks.ts';
import { templateOfLesson } from '../../../../src/lessons/exam/task.ts';
import { attemptsIn } from '../../../../src/lessons/skills/attempt.ts';
import type { Files } from '../../../../src/platform/files.ts';
import { ExamStore } from '../../../../src/ui/tutor/saving/exam/exam-store.ts';
import { scoresIn } from '../../../../src/ui/tutor/saving/exam/scores.ts';
import { isContinuedBy } from '../../../../src/ui/tutor/saving/exam/sitting-file.ts';
import { beginSaved, openSaved, type SittingSaver } from '../../../../src/ui/tutor/saving/exam/sitting-saver.ts';
import { joinProgress } from '../../../../src/ui/tutor/saving/join-progress.ts';
import { ProgressStore } from '../../../../src/ui/tutor/saving/progress-store.ts';
import { salvageProgress } from '../../../../src/ui/tutor/saving/salvage-progress.ts';
import { lessons } from '../../../lessons/all-lessons.ts';

const whole = openExamLibrary(nodeFiles, { heads: [], lessonOf: () => undefined });
const library = {
  ...whole,
  templates: whole.templates.filter(({ id }) => ['exam-role', 'exam-create-deployment'].includes(id)),
};
const withoutTasks = { ...whole, templates: [] };
const plan = { certificate: 'CKA', tasks: 2, seed: 1 } as const;

function computer() {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-sitting-'));
  onTestFinished(() => nodeFiles.remove(directory));
  const written: string[] = [];
  const disk = { isFull: false };
  const files: Files = {
    ...nodeFiles,
    save(path, text) {
      written.push(basename(path));
      return disk.isFull ? { path, cause: 'full', detail: '' } : nodeFiles.save(path, text);
    },
  };
  const tutor = () => new ExamStore(files, directory, new ProgressStore(files, directory));
  const path = (name: string) => join(directory, 'exam', name);
  return { disk, path, tutor, written, inSitting: (name: string) => path(`${tutor().refresh()?.id}/${name}`) };
}

async function type(saver: SittingSaver, index: number, line: string): Promise<string> {
  const { shell } = await saver.sitting.tasks[index]!.open();
  let output = '';
  await shell.run(
    line,
    (text) => {
      output += text;
    },
    new AbortController().signal,
  );
  saver.noticeCommand();
  saver.saveIfDue();
  return output;
}

test('every task is the same after it was stored, also one whose goals are functions', () => {
  const templates = [...whole.templates, ...lessons.flatMap((lesson) => templateOfLesson(lesson) ?? [])];
  const chosen = templates.map(({ draw }) => ({ task: draw(1), domain: curricula.CKA[0]!, seed: 1, weight: 1 }));
  expect.addEqualityTesters([(a, b) => (typeof a === 'function' ? String(a) === String(b) : undefined)]);
  expect(tasksFromText(tasksToText(chosen), nodeFiles)).toEqual(chosen);
});

test('after a kill the clusters open one by one, get the same grades, and count once', async () => {
  const { inSitting, path, tutor, written } = computer();
  const first = beginSaved(tutor(), library, plan);
  await type(first, 0, first.sitting.tasks[0]!.task.solutions[0]!.join('\n'));
  written.length = 0;
  await type(first, 1, 'echo here > a; ssh cp-1 "echo there > b"');
  expect(written.filter((name) => name.endsWith('.json'))).toEqual(['cluster-2.json', 'sitting.json']);
  const grades = await gradeAll(first.sitting);
  expect(grades.map((grade) => grade?.credit)).toEqual([1, 0]);

  const second = openSaved(tutor(), withoutTasks)!;
  expect(await type(second, 1, 'cat a; ssh cp-1 cat b; history')).toMatch(/^here\nthere\n.*echo here/);
  expect(second.sitting.tasks[0]?.cluster).toBeUndefined();
  const grading = second.grade();
  const handedIn = nodeFiles.read(path('sitting.json')) ?? '';
  expect(await grading).toEqual(grades);

  // As after a kill between recording the attempts and saving the grades.
  nodeFiles.save(path('sitting.json'), handedIn);
  nodeFiles.save(inSitting('cluster-2.json'), '{"format"');
  const store = tutor();
  const third = openSaved(store, withoutTasks)!;
  expect(third.isHandedIn).toBe(true);
  expect(await third.grade()).toEqual(grades);
  expect(store.notices).toMatchObject([{ task: 2, aside: { file: 'cluster-2.json.damaged-1' } }]);
  expect(attemptsIn(store.progress.progress)).toHaveLength(2);
  expect(store.saved.scores).toMatchObject([{ tasks: 2, interruptions: 1 }]);

  written.length = 0;
  const last = openSaved(tutor(), withoutTasks)!;
  expect(await last.grade()).toEqual(grades);
  expect([written, last.sitting.tasks[0]?.cluster]).toEqual([[], undefined]);
});

test('aliases, variables, functions and the .vimrc survive two kills, also in a task that is begun later', async () => {
  const { tutor } = computer();
  const settings = `alias say="echo 'a b'"; export do='-o $(x) "y"'; list=(1 2); up() { echo "$1" | tr a-z A-Z; }`;
  await type(beginSaved(tutor(), library, plan), 0, `${settings}; echo 'set nu' > .vimrc; cd /tmp`);
  openSaved(tutor(), library);
  const shown = await type(openSaved(tutor(), library)!, 1, 'say; printenv do PWD; echo $list; up c; cat .vimrc');
  expect(shown).toBe('a b\n-o $(x) "y"\n/root\n1\nC\nset nu\n');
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
  expect(openSaved(tutor(), whole)).toBeUndefined();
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
