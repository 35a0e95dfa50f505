/** Entry point of the page's Web Worker: shows the first frame, then loads and starts the tutor. */
import { Buffer } from 'buffer/index.js';
import { describeWith } from '../../k8s/api/encoding/description-source.ts';
import { builtInLesson, builtInLessonHeads } from '../../lessons/start/build-output.ts';
import { lessonRecipe } from '../../lessons/start/recipe.ts';
import type { Files } from '../../platform/files.ts';
import { soon } from '../../platform/next-turn.ts';
import type { Platform } from '../../platform/platform.ts';
import type { Remote } from '../../tutor/remote.ts';
import { loadProgress, progressPath } from '../../tutor/saving/progress-file.ts';
import { type FirstFrame, firstFrame } from '../../ui/first-frame.ts';
import { lessonPreview } from '../../ui/lesson-preview.ts';
import { bugReporter, startTutor } from '../../ui/start.ts';
import { createTheme } from '../../ui/theme.ts';
import type { Link } from '../link.ts';
import type { Start } from '../messages.ts';
import type { PageTutor } from './page-tutor.ts';
import { createWorkerPlatform } from './platform.ts';
import { onMessage } from './scope.ts';

// The shell and Ink expect these two globals of Node.
Object.assign(globalThis, { Buffer, setImmediate: soon });

const directory = '/browser';

onMessage('start', (start) => void run(start));

async function run(start: Start): Promise<void> {
  const platform = createWorkerPlatform(start);
  const { files, program } = platform;
  const { language, link, isPlain } = start;
  describeWith(() => files.asset('descriptions') ?? '');
  const theme = createTheme({ hasColour: true, isAscii: false });
  const loading = import('./page-tutor.ts').then(({ setUpPageTutor }) =>
    setUpPageTutor({ platform, directory, language, lessonFolders: [] }, start),
  );
  if (link.lesson !== undefined) fetchAhead(link.lesson, files);
  if (isPlain) return runPlain(platform, loading);
  const tutor = await startTutor({
    platform,
    theme,
    hasAlternateScreen: true,
    first: (width, height) => firstFrameFor(link, { files, directory, theme, language }, width, height),
    lessonWaitMs: Number.POSITIVE_INFINITY,
    setUp: async () => (await loading).options,
  });
  onMessage('tap', ({ row, column }) =>
    tutor.input([
      { kind: 'press', row, column },
      { kind: 'release', row, column },
    ]),
  );
  onMessage('scroll', ({ rows }) => tutor.input([{ kind: 'wheel', rows }]));
  program.onExit((await loading).connect(tutor.remote));
}

/** The goals and the lesson's image load beside the simulator instead of after it. */
function fetchAhead(id: string, files: Files): void {
  void import('../../lessons/run.ts');
  const head = builtInLessonHeads(files)?.find((each) => each.id === id);
  const { progress } = loadProgress(files, progressPath(directory), { putAside: false });
  // A lesson that was opened before continues with its saved cluster, or has another seed.
  if (head && progress.lessons[id] === undefined) void files.images?.read(lessonRecipe(builtInLesson(files, head)));
}

function firstFrameFor({ lesson, moment, saved }: Link, options: FirstFrame, width: number, height: number): string[] {
  if (lesson !== undefined) return lessonPreview(lesson, options, width, height);
  return moment === undefined && saved === undefined ? firstFrame(options, width, height) : [];
}

async function runPlain(platform: Platform, loading: Promise<PageTutor>): Promise<void> {
  const onBug = bugReporter(platform.program, () => undefined);
  platform.program.onBug(onBug);
  const [{ options, connect }, { startPlainTutor }] = await Promise.all([loading, import('../../ui/plain.ts')]);
  const remote: Remote = await startPlainTutor({ ...options, onBug });
  platform.program.onExit(connect(remote));
}
