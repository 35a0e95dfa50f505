import type { LocalizedText } from './localized-text.ts';

/** The texts of a task that the learner can read while its cluster is set up. */
export interface Preview {
  readonly title: LocalizedText;
  /** Markdown. */
  readonly text: LocalizedText;
  /** Set for a lesson or a project. */
  readonly step?: PreviewedStep;
}

/** What decides where the text of a step stands on the screen. */
export interface PreviewedStep {
  readonly lessonId: string;
  readonly position: { readonly index: number; readonly count: number };
  readonly isTask: boolean;
  /** The number of its question's options; 0 without a question. */
  readonly options: number;
}

/** @param share  how far the set-up is, 0…1, if that is known */
export type OnPreview = (preview: Preview, share?: number) => void;
