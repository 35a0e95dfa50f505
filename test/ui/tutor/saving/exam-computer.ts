/** A computer on which exams are saved. Each `tutor()` is a new process on the same files; the one before it was killed. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import type { Files } from '../../../../src/platform/files.ts';
import { ExamStore } from '../../../../src/ui/tutor/saving/exam/exam-store.ts';
import type { SittingSaver } from '../../../../src/ui/tutor/saving/exam/sitting-saver.ts';
import { ProgressStore } from '../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { diskThatFills } from './disk.ts';

export function computer() {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-sitting-'));
  onTestFinished(() => nodeFiles.remove(directory));
  const written: string[] = [];
  const disk = diskThatFills(nodeFiles);
  const files: Files = {
    ...nodeFiles,
    save(path, text) {
      written.push(basename(path));
      return disk.save(path, text);
    },
  };
  const tutor = () => new ExamStore(files, directory, new ProgressStore(files, directory));
  const path = (name: string) => join(directory, 'exam', name);
  return { disk, path, tutor, written, inSitting: (name: string) => path(`${tutor().refresh()?.id}/${name}`) };
}

export async function type(saver: SittingSaver, index: number, line: string): Promise<string> {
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
