/** The screen while a cluster is set up. */

import type { Preview } from '../../../lessons/texts/preview.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Frame } from '../frame/frame.ts';
import { richOf } from '../frame/rich.ts';

/** A lesson has its working screen already, so that its text does not move and the learner can type ahead. */
export function previewFrame({ step, text, title }: Preview, language: Language): Partial<Frame> {
  const rich = richOf(text[language]);
  if (!step) return { page: { id: 'preview', title: title[language], blocks: [{ kind: 'text', text: rich }] } };
  return {
    header: { items: [{ role: 'title', text: title[language] }], progress: step.position },
    work: { screen: 'lesson', id: step.lessonId, text: rich, buttons: [] },
    figure: [],
    output: [],
    prompt: { label: '$', line: '', cursor: 0, isCurrent: false },
  };
}
