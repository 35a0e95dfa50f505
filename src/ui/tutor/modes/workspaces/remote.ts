/** What a program around the tutor, such as the web page, can see and do. Both the full-screen tutor and the plain one offer it. */
import type { Language } from '../../../../sim/lib/language.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { TextDocument } from '../../prompt/text-editor/document.ts';
import type { LessonRun } from '../lesson/open/open-lesson.ts';
import type { Sandbox } from '../sandbox/sandbox.ts';

export interface Remote {
  language(): Language;
  /** Undefined on the first screen and in the sandbox. */
  run(): LessonRun | undefined;
  cluster(): ClusterProvider;
  shell(): ShellPane | undefined;
  isInSandbox(): boolean;
  readonly sandbox: Pick<Sandbox, 'keep' | 'place' | 'problem' | 'wasOpenedLast'>;
  isInTalk(): boolean;
  /** Names the open task of an exam, with its values. */
  examTask(): string | undefined;
  /** The lines typed into the shell, oldest first. */
  typed(): readonly string[];
  /** Opens a lesson; resolves when it is on the screen. */
  open(id: string): Promise<void>;
  /** Turns the page of the lesson without asking. */
  turn(direction: 'back' | 'next'): void;
  /** Types a line into the shell; resolves when it has run. */
  type(line: string): Promise<void>;
  /** Marks a command of the step as run, so that it is not offered again. */
  markAsRun(line: string): void;
  /** @returns the document, with the coach's advice beside its errors */
  adviseOn(document: TextDocument): TextDocument;
  /** Tells the user something, as `Tutor.say` does. */
  say(sentence: string): void;
  /** Draws the screen again, because something outside the tutor has changed. */
  redraw(): void;
  /** Prints a note below the output, and takes back the earlier one with this key. */
  replaceNote(key: string, note: Note | undefined): void;
}

const pollMs = 20;

/** Resolves as soon as the condition holds. */
export async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, pollMs));
}
