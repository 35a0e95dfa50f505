/** Entry point of the page's Web Worker: loads the tutor and, beside it, what the link will need. */

import { Buffer } from 'buffer/index.js';
import { savedNameOf } from '../../../lessons/format/lesson/saved-name.ts';
import { builtInLesson, builtInLessonHeads } from '../../../lessons/format/load/build-output.ts';
import { lessonRecipe } from '../../../lessons/start/recipe.ts';
import type { Files } from '../../../platform/files.ts';
import { makeLazyFilesUsable } from '../../../platform/lazy-files.ts';
import { describeWith } from '../../../sim/k8s/api/encoding/description-source.ts';
import { bugReporter } from '../../tutor/app/medium/bug-report.ts';
import { websiteLesson } from '../../tutor/modes/website/website-world.ts';
import { readProgress } from '../../tutor/saving/progress/progress-store.ts';
import type { Start } from '../frame/messages.ts';
import { isFirstPage } from '../site/link.ts';
import { speakerFilesOf } from './files.ts';
import { openWorkerPlatform } from './platform.ts';
import { onMessage } from './scope.ts';

// The shell expects this global of Node.
Object.assign(globalThis, { Buffer });

const directory = '/browser';

onMessage('start', (start) => void run(start));

async function run(start: Start): Promise<void> {
  const loading = import('./page-tutor.ts');
  const platform = await openWorkerPlatform(await speakerFilesOf(start.link.key));
  const { files, program } = platform;
  let repro: (() => string) | undefined;
  const onBug = bugReporter(program, () => repro?.());
  program.onBug(onBug);
  describeWith(() => files.asset('descriptions') ?? '');
  fetchAhead(start, files);
  const loaded = await Promise.all([loading, makeLazyFilesUsable()]).catch(onBug);
  if (!loaded) return;
  const [{ showNotes, startPageTutor }] = loaded;
  const settings = { platform, directory, language: start.language, lessonFolders: [] };
  if (start.link.view === 'notes') return showNotes(settings);
  const remote = await startPageTutor(settings, start, onBug);
  repro = () => remote.cluster().repro;
}

function fetchAhead({ isLow, isPlain, link }: Start, files: Files): void {
  if (isFirstPage(link) && !isPlain) void files.snapshots?.read(lessonRecipe(websiteLesson));
  if (link.lesson === undefined) return;
  void import('../../../lessons/run/run.ts');
  const head = builtInLessonHeads(files)?.find(({ id }) => id === link.lesson);
  const { progress } = readProgress(files, directory);
  // A lesson that was opened before continues with its saved cluster, or has another seed.
  if (head && (isLow || link.step !== undefined || progress.lessons[savedNameOf(head)] === undefined))
    void files.snapshots?.read(lessonRecipe(builtInLesson(files, head)));
}
