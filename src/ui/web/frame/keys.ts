/** The terminal's keys that also work in the page. The browser keeps those that scroll, move the focus, press a button or reload. */

import { hasViewBeside, screenContextOf } from '../../tutor/input/key-context.ts';
import { type Binding, keymap } from '../../tutor/input/keymap.ts';
import type { ViewModel } from '../../tutor/view-model.ts';

/** They act on a marked row, which the page does not have, or do what a browser does by itself. */
const leftOut = [
  'cancelFind',
  'choose',
  'closeUp',
  'escape',
  'followLink',
  'hint',
  'large',
  'list',
  'listBack',
  'menuChoose',
  'move',
  'nextPart',
  'quit',
  'runMarked',
  'sideways',
  'skillArea',
  'skillNext',
  'skillPractice',
  'skillsBack',
  'toRoot',
  'xray',
] as const;

export type PageAction = Exclude<Binding['action'], (typeof leftOut)[number]>;

export const pageKeymap = keymap.filter(
  (binding): binding is Binding & { action: PageAction } => !leftOut.some((action) => action === binding.action),
);

/** @returns the bindings of the view on top, the most specific first */
export function bindingsOn(model: ViewModel): typeof pageKeymap {
  return [screenContextOf(model), 'anywhere' as const].flatMap((place) =>
    // The page's map of skills has no selected skill whose lesson a key could open.
    pageKeymap.filter(({ label, places }) => places.includes(place) && label !== 'skillLesson'),
  );
}

/** @returns the bindings that apply unless the focus is in the pane's view */
export function screenBindings(model: ViewModel): typeof pageKeymap {
  return bindingsOn(hasViewBeside(model) ? { ...model, overlay: undefined } : model);
}
