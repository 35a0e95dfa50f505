/** The lines of header and footer. */

import { cells, ends, toWidth } from '../../tutor/line.ts';
import type { Text } from '../../tutor/text/en.ts';
import { type ActionId, type Binding, footerBindings, type Place } from '../input/keymap.ts';
import type { Theme } from '../theme.ts';

/** Space for the program's name and the clock. */
const roomForOthers = 48;

/** ` k8s-descompuesto · what … right` */
export function headerLine(what: string, right: string, width: number, theme: Theme): string {
  const isShort = what !== '' && (width < 70 || cells(what) > width - roomForOthers);
  const name = theme.paint('heading', isShort ? ' k8s' : ' k8s-descompuesto');
  const left = what === '' ? name : `${name} ${theme.paint('dim', '·')} ${what}`;
  return ends(left, ` ${right} `, width);
}

/** Actions without effect in the sandbox. */
export const ofLessons: ReadonlySet<ActionId> = new Set([
  'answer',
  'hint',
  'nextStep',
  'peek',
  'previousStep',
  'restart',
  'takeCommand',
]);

/** Actions without effect in a lesson. */
export const ofSandbox: ReadonlySet<ActionId> = new Set(['faults', 'sandboxMenu']);

/**
 * The most useful keys, as many as fit.
 * @param next  the most likely next actions, shown first
 */
export function keysLine(
  place: Place,
  width: number,
  theme: Theme,
  text: Text,
  hasLesson = true,
  next: readonly ActionId[] = [],
): string {
  const seen = new Set<string>();
  let line = '';
  let filled = 0;
  const bindings = footerBindings(place);
  const isNext = (binding: Binding) => next.includes(binding.action);
  // If `back` is recommended, there is no next step.
  if (next.includes('back')) seen.add('nextStep');
  for (const binding of [...bindings.filter(isNext), ...bindings.filter((binding) => !isNext(binding))]) {
    // Show the digits for answers only if there is a question.
    if (place === 'lesson' && binding.action === 'answer' && !isNext(binding)) continue;
    if (seen.has(binding.action) || (hasLesson ? ofSandbox : ofLessons).has(binding.action)) continue;
    seen.add(binding.action);
    const label = text.keys[binding.label];
    const size = 3 + cells(binding.shown) + cells(label);
    if (filled + size > width) continue;
    line += ` ${theme.paint('key', binding.shown)} ${theme.paint('dim', label)} `;
    filled += size;
  }
  return toWidth(line, width);
}
