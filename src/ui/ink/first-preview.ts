/** The first frame of a command that opens a lesson, an incident or an exercise. */

import type { Preview } from '../../lessons/texts/preview.ts';
import type { Language } from '../../sim/lib/language.ts';
import { smallestScreen } from '../tutor/app/statechart/state.ts';
import { asciiLine, type Theme } from './theme.ts';
import { previewLines } from './work/preview.ts';

/** @param sticky  the line of progress */
export function firstPreview(preview: Preview, sticky: string, language: Language, theme: Theme, isLarge = false) {
  return (width: number, height: number): string[] => {
    if (width < smallestScreen.width || height < smallestScreen.height) return [];
    const lines = previewLines(preview, { height, isLarge, language, message: '', sticky, width }, theme);
    return theme.isAscii ? lines.map(asciiLine) : lines;
  };
}
