/** The signs and bars that the map of skills has on the screen and as printed text. */
import type { SkillState } from '../../../../lessons/skills/learner.ts';
import { SKILL_STATES, type SkillMap } from '../../../tutor/skills/skill-map.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { Style, Theme } from '../../theme.ts';

const signs: Readonly<Record<SkillState, readonly [string, Style]>> = {
  solid: ['●', 'good'],
  learning: ['◐', 'info'],
  due: ['◆', 'warn'],
  new: ['○', 'dim'],
};

export function signOf(state: SkillState, { paint }: Pick<Theme, 'paint'>): string {
  const [sign, style] = signs[state];
  return paint(style, sign);
}

/** @param theme  absent where the whole legend gets one colour */
export function legendOf({ skills }: Text, theme?: Theme): string {
  return SKILL_STATES.map((state) => `${theme ? signOf(state, theme) : signs[state][0]} ${skills.states[state]}`).join(
    '  ',
  );
}

/** @returns `CKA  ███░░░░░░  9/44`, in exactly `width` cells */
export function examBar({ all, name, solid }: SkillMap['exams'][number], width: number, theme: Theme): string {
  const length = Math.max(0, width - 11);
  const full = all === 0 ? 0 : Math.ceil((length * solid) / all);
  const bar = theme.paint('good', '█'.repeat(full)) + theme.paint('dim', '░'.repeat(length - full));
  return `${name.padEnd(5)}${bar}${`${solid}/${all}`.padStart(6)}`;
}
