/** The options of a tutor. */

import type { ExamPlan } from '../../../lessons/exam/plan.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { ExamOptions } from '../modes/exam/open-exam.ts';
import type { Coach } from '../modes/lesson/notes/coach.ts';
import type { SandboxOptions } from '../modes/sandbox/sandbox.ts';
import type { Talk } from '../modes/talk/talk.ts';
import type { Website } from '../modes/website/website.ts';
import type { WorkspaceOptions } from '../modes/workspaces/workspaces.ts';

export interface TutorOptions extends ExamOptions, SandboxOptions, WorkspaceOptions {
  readonly createCoach?: (...parts: ConstructorParameters<typeof Coach>) => Coach;
  readonly language: Language;
  /** Called when the user switches the language. */
  readonly onLanguage?: ((language: Language) => void) | undefined;
  /** Opens the cluster of the first screen. Without it, that screen shows the sandbox's cluster. */
  readonly openWelcomeWebsite?: (() => Promise<Website>) | undefined;
  /** Start on the page before this exam. */
  readonly exam?: ExamPlan | undefined;
  /** What to tell the user first. */
  readonly message: string;
  /** Start in this lesson; `next` for the recommended one. */
  readonly lessonId?: string | undefined;
  /** If that is an incident: the mark of the catalogue of the person who has shared it. */
  readonly sharedMark?: string | undefined;
  /** The index of the step of that lesson that a link names. */
  readonly linkedStep?: number | undefined;
  /** Large print for a projector. */
  readonly isLarge?: boolean;
  /** Play the lesson automatically. */
  readonly isAuto?: boolean;
  /** Present lessons to an audience. */
  readonly talk?: Talk | undefined;
  /** For a talk that is chosen from the list. */
  readonly talkSource?: TalkSource;
  readonly onQuit: (status: number) => void;
  /** Called with an unexpected error of the tutor itself. */
  readonly onBug: (error: unknown) => void;
}

export interface TalkSource extends Pick<Talk, 'directory' | 'lessonOf'> {
  /** @returns the options that differ during the talk */
  setUp(
    asked: Pick<Talk, 'lessons' | 'minutes' | 'resumed'>,
  ): Promise<Pick<TutorOptions, 'lessons' | 'message'> & { readonly talk: Talk }>;
}
