/** `home` has a sitting of format 1: a solved task, a solved repair from an incident, and a flagged task that was not begun. Never change it. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { ExamStore } from '../../../src/ui/tutor/saving/exam/exam-store.ts';
import { openSaved } from '../../../src/ui/tutor/saving/exam/sitting-saver.ts';
import { ProgressStore } from '../../../src/ui/tutor/saving/progress/progress-store.ts';
import { inHome } from '../fixtures/folder.ts';

test('a sitting of format 1 continues and is graded, in a version that has none of its tasks', () =>
  inHome(import.meta.dirname, async (home) => {
    const store = new ExamStore(nodeFiles, home, new ProgressStore(nodeFiles, home));
    const saver = openSaved(store, { templates: [], heads: [], files: nodeFiles })!;
    const { leftMs, openIndex, tasks } = saver.sitting;
    expect(Math.round(leftMs() / 60_000)).toBe(17);
    const { shell } = await tasks[openIndex]!.open();
    expect((await shell.runScript('cat notes.txt')).stdout).toBe('mine\n');
    const flagged = tasks.find(({ isFlagged }) => isFlagged)!;
    await (await flagged.open()).shell.runScript(flagged.task.solutions[0]!.join('\n'));
    await saver.grade();
    expect(store.notices).toEqual([]);
    expect(store.saved.scores.toSorted((a, b) => b.tasks - a.tasks)).toMatchObject([
      { percent: 100, tasks: 3, interruptions: 1 },
      { percent: 0, tasks: 1 },
    ]);
  }));
