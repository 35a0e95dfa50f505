/** Small parts that several screens have. */

import { filterTarget } from '../../tutor/app/views/filtered-model.ts';
import type { ViewModel } from '../../tutor/app/views/view-model.ts';
import { nameOf, type WordCommand } from '../../tutor/core/tutor-words.ts';
import type { Follower } from '../../tutor/modes/talk/room/follow.ts';
import { capitalized } from '../../words/capitalized.ts';
import type { CommandId } from '../../words/command-id.ts';
import type { Button, Field } from '../frame/controls.ts';

export interface PageModel extends ViewModel {
  /** Of the window, in CSS pixels. */
  readonly pixels: number;
  /** Set in a room. */
  readonly follower?: Follower | undefined;
}

/** From this width on, the text stands beside the picture. The style sheets have the same number. */
export const widePixels = 900;

/** @returns the width of the content of a page or a dialog */
export function sheetPixels(pixels: number): number {
  return Math.min(pixels - (pixels < widePixels ? 32 : 112), 1_040);
}

/** @param how  the key or word for which the button stands */
export function commandButton(command: CommandId, label: string, how = capitalized(label)): Button {
  return { label: capitalized(label), action: { kind: 'command', command, how } };
}

export function wordButton(command: WordCommand, { state, text }: ViewModel): Button {
  const word = nameOf(command, state.language);
  const labels: Partial<Record<WordCommand, string>> = {
    xray: text.places.xray,
    word: text.keys.glossary,
    faults: text.keys.faults,
    sandboxMenu: text.keys.sandboxMenu,
    zoom: text.keys.zoom,
  };
  return commandButton(command, labels[command] ?? word, word);
}

export function backButton({ text }: ViewModel): Button {
  return commandButton('close', text.keys.close);
}

export function filterField(model: ViewModel): Field {
  const { asking, filters } = model.state.find;
  return {
    label: capitalized(model.text.keys.filter),
    value: filters[filterTarget(model)] ?? '',
    wantsFocus: asking?.kind === 'filter',
  };
}
