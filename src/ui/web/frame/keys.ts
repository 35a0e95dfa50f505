/** The terminal's keys that also work in the page. The browser keeps those that scroll, move the focus, press a button or reload. */

import { type Binding, keymap } from '../../ink/input/keymap.ts';
import { screenContextOf } from '../../ink/scene.ts';
import { isAtPrompt, isClusterOverlay, type TutorScene } from '../../tutor/scene.ts';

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
export function bindingsOn(scene: TutorScene): typeof pageKeymap {
  return [screenContextOf(scene), 'anywhere' as const].flatMap((place) =>
    // The page's map of skills has no selected skill whose lesson a key could open.
    pageKeymap.filter(({ label, places }) => places.includes(place) && label !== 'skillLesson'),
  );
}

/** Whether an open view leaves the keys to the prompt or the talk. */
export function hasViewBeside(scene: TutorScene): boolean {
  return isClusterOverlay(scene.overlay) && !scene.window && (isAtPrompt(scene) || scene.screen === 'talk');
}

/** @returns the bindings that apply unless the focus is in the pane's view */
export function screenBindings(scene: TutorScene): typeof pageKeymap {
  return bindingsOn(hasViewBeside(scene) ? { ...scene, overlay: undefined } : scene);
}
