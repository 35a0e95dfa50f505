/** Keeps the shell's last output and its history, so that they are still there after a reload. */
import { fields, text, texts } from '../../../shell/laptop/sessions/json-shape.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { TutorOptions } from '../../tutor/app/options.ts';
import type { ViewModel } from '../../tutor/app/views/view-model.ts';
import type { LessonRun } from '../../tutor/modes/lesson/open/open-lesson.ts';
import { createEditor } from '../../tutor/prompt/shell/line-editor.ts';
import { insertLines } from '../../tutor/prompt/shell/scrollback.ts';
import { outputPath } from '../../tutor/saving/clusters/sandbox-files.ts';
import { readJson } from '../../tutor/saving/read-json.ts';
import { formatLink, type Link } from '../site/link.ts';

interface KeptOutput {
  /** Empty for a saved cluster of the sandbox; its link for another one. */
  readonly lesson: string;
  readonly lines: readonly string[];
  readonly history: readonly string[];
}

const shape = fields<KeptOutput>({ lesson: text, lines: texts, history: texts });
const isKeptOutput = (value: unknown): value is KeptOutput => shape(value) === undefined;
const maxLines = 500;
/** The output of a cluster that has no file, because the learner has only looked at it. */
const UNCHANGED = 'unchanged/sandbox';

/** @returns a function to call before each frame: it restores the output the first time, and then saves each change */
export function keepOutput({ platform, progressPath }: TutorOptions, sandboxLink: () => Link, first: Link) {
  let isRestored = false;
  const onChange = memoizeLast<void>();
  return ({ lesson: open, policy, terminal }: ViewModel, run: LessonRun | undefined): void => {
    if (!terminal || terminal.isBusy || !policy.isSaved) return;
    const link = sandboxLink();
    const lesson = open?.id ?? (link.saved === undefined ? formatLink(link) : '');
    // Each saved cluster has its own output, because other tabs may show other clusters.
    const path = outputPath(progressPath, open ? `lessons/${lesson}` : (link.saved ?? UNCHANGED));
    const isSameCluster = open
      ? run?.arrival === 'back'
      : (first.saved ?? first.moment) !== undefined || first.view === 'sandbox';
    if (!isRestored && isSameCluster) {
      const kept = readJson(platform.files, path);
      if (isKeptOutput(kept) && kept.lesson === lesson) {
        insertLines(terminal.scrollback, kept.lines);
        terminal.editor = createEditor(kept.history);
      }
    }
    isRestored = true;
    const { editor, lastOutput, scrollback } = terminal;
    if (lastOutput === undefined) return;
    onChange([scrollback, scrollback.revision, editor.history, path], () => {
      if (run?.isContinuedElsewhere()) return;
      if (!open && link.saved !== undefined) platform.files.remove(outputPath(progressPath, UNCHANGED));
      // The tutor prints its notes again by itself.
      const lines = scrollback.lines.slice(-maxLines, -1).filter((line) => typeof line === 'string');
      platform.files.save(path, JSON.stringify({ lesson, lines, history: editor.history } satisfies KeptOutput));
    });
  };
}
