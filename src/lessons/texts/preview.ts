import type { LocalizedText } from './localized-text.ts';

/** The texts of a task that the learner can read while its cluster is set up. */
export interface Preview {
  readonly title: LocalizedText;
  /** Markdown. */
  readonly text: LocalizedText;
}

/** @param share  how far the set-up is, 0…1, if that is known */
export type OnPreview = (preview: Preview, share?: number) => void;
