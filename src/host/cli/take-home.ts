/** Plays the lessons of a talk for its take-home page in a worker thread, which runs this file too, so that the talk need not wait. */

import { once } from 'node:events';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import type { WrittenLesson } from '../../lessons/format/lesson/lesson.ts';
import { makeLazyFilesUsable } from '../../platform/lazy-files.ts';
import { describeWith } from '../../sim/k8s/api/encoding/description-source.ts';
import type { Language } from '../../sim/lib/language.ts';
import { nodeFiles } from '../nodejs/files.ts';

const ROLE = 'take-home';

interface TakeHome {
  readonly lessons: readonly WrittenLesson[];
  readonly language: Language;
  /** Address of the web page that has these lessons. */
  readonly site: string;
}

export async function takeHomePage(talk: TakeHome): Promise<string> {
  // Node runs only the built program in a worker, not the sources.
  if (!import.meta.url.endsWith('.js')) return played(talk);
  const worker = new Worker(new URL(import.meta.url), { workerData: { role: ROLE, talk } });
  const answering = once(worker, 'message');
  // A talk that ends early does not wait for its page.
  worker.unref();
  const [page] = await answering;
  return page;
}

async function played({ lessons, language, site }: TakeHome): Promise<string> {
  await makeLazyFilesUsable();
  const { exportLessons } = await import('./export/export.ts');
  return (await exportLessons(lessons, language, 'html', site)).text;
}

if (workerData?.role === ROLE) {
  describeWith(() => nodeFiles.asset('descriptions') ?? '');
  void played(workerData.talk).then((page) => parentPort?.postMessage(page));
}
