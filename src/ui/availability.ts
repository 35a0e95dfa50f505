/** Which actions are available on the current screen, and why the others are not. */

import type { Scene } from '../tutor/scene.ts';
import { type ActionId, keymap, type Place } from './input/keymap.ts';
import { ofLessons, ofSandbox } from './parts/frame-ends.ts';

/** Places that are not named to the user: a question is part of a lesson, a window covers another place. */
const unnamed: readonly Place[] = ['overlay', 'question', 'reading'];
/** Number of places to name when an action is available elsewhere. */
const maxNamedPlaces = 1;

/** Places whose actions the palette can run: those of every pane on the screen, unlike keys, which work only in the focused one. */
function placesInReach({ state, lesson }: Scene): readonly Place[] {
  if (state.screen === 'exam') return ['exam', 'examShell'];
  if (state.screen !== 'lesson') return [state.screen];
  const isAsked = lesson?.question !== undefined && lesson.question.chosen === undefined;
  return isAsked ? ['lesson', 'question', 'shell'] : ['lesson', 'reading', 'shell'];
}

/** @returns why `action` is not available here, in a sentence; empty if it is */
export function whyNot(action: ActionId, scene: Scene): string {
  const { text, lesson } = scene;
  const places = [...new Set(keymap.filter((binding) => binding.action === action).flatMap(({ places }) => places))];
  const inReach = placesInReach(scene);
  if (ofLessons.has(action) && !lesson) return text.find.onlyInLessons;
  if (ofSandbox.has(action) && lesson) return text.find.onlyInSandbox;
  if (places.some((place) => place === 'anywhere' || inReach.includes(place))) return '';
  const named = places.filter((place) => !unnamed.includes(place)).map((place) => text.places[place]);
  const inSentence = named.map((name) => name.charAt(0).toLowerCase() + name.slice(1));
  return text.find.onlyIn(inSentence.slice(0, maxNamedPlaces), named.length > maxNamedPlaces);
}
