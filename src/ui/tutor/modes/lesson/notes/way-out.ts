/** The text above the prompt while the tutor's words and Enter do not reach the tutor. */

import { isAtShell } from '../../../../../shell/laptop/terminals/place.ts';
import { openingIn } from '../../../prompt/coach/open-input.ts';
import { coachWords } from '../../../prompt/coach/words.ts';
import type { LessonModel } from '../step.ts';

export interface WayOut {
  readonly kind: 'wayOut';
  readonly markdown: string;
  /** The label of a button that takes this way out, for a screen without keys. */
  readonly label: string;
  readonly key: 'ctrl+c' | 'ctrl+d' | 'enter';
}

export function wayOutOf({ cluster, overlay, policy, state, terminal }: LessonModel): WayOut | undefined {
  if (!terminal || !policy.hasCoach || overlay === 'editor') return undefined;
  const words = coachWords[state.language];
  const way = (markdown: string, label: string, key: WayOut['key'] = 'ctrl+c'): WayOut => ({
    kind: 'wayOut',
    markdown,
    label,
    key,
  });
  if (terminal.isWaiting && policy.chainsCommands && cluster.shell().outlook?.() === 'endless')
    return way(words.endless, words.goOn, 'enter');
  if (terminal.isBusy) return terminal.isWaiting ? way(words.running, words.stop) : undefined;
  if (isAtShell(terminal.place)) return undefined;
  if (terminal.place.kind !== 'unfinished') return way(words.reading, words.leave, 'ctrl+d');
  const opening = openingIn(terminal.unfinished ?? '');
  const sign = 'sign' in opening ? `\`\` ${opening.sign} \`\`` : '';
  return way(`${words.open[opening.kind](sign)} **${words.cancels}**`, words.cancel);
}
