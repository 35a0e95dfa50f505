/** The signs and bars that the map of skills has on the screen and as printed text. */
import type { SkillState } from '../../../../lessons/skills/learner.ts';
import type { CertificateScores } from '../../../tutor/modes/exam/scores.ts';
import type { SkillsView, Tally } from '../../../tutor/modes/home/skills/view.ts';
import { cells, clip, toWidth } from '../../../words/line.ts';
import { healthStyle, paintBar, type Style, type Theme } from '../../theme.ts';

const signs: Readonly<Record<SkillState, readonly [string, Style]>> = {
  solid: ['●', 'good'],
  learning: ['◐', 'info'],
  due: ['▲', 'warn'],
  new: ['○', 'dim'],
};

export function signOf(state: SkillState, { paint }: Pick<Theme, 'paint'>): string {
  const [sign, style] = signs[state];
  return paint(style, sign);
}

export function legendOf({ legend }: SkillsView): string {
  return legend.map(({ label, state }) => `${signs[state][0]} ${label}`).join('  ');
}

/** @returns `CKA  ███░░░░░░  9/44`, in exactly `width` cells */
export function examBar({ all, fraction, name, solid }: Tally, width: number, theme: Theme): string {
  const length = Math.max(0, width - 11);
  // Any progress fills at least one cell.
  const full = all === 0 ? 0 : Math.ceil((length * solid) / all);
  return `${name.padEnd(5)}${paintBar('good', full, length, theme)}${fraction.padStart(6)}`;
}

const scoreCells = 6;

/** @returns the last exam, and a row for each domain with its scores */
export function scoreLines({ domains, summary }: CertificateScores, width: number, theme: Theme): string[] {
  const most = Math.max(1, ...domains.map(({ scores }) => scores.length));
  const nameCells = Math.min(Math.max(...domains.map(({ name }) => cells(name))), width - most * scoreCells);
  const rows = domains.map(({ name, scores }) => {
    const figures = scores.map(({ percent, tone }) =>
      theme.paint(healthStyle[tone], `${Math.round(percent)} %`.padStart(scoreCells)),
    );
    return toWidth(name, Math.max(0, nameCells)) + (figures.join('') || theme.paint('dim', '-'.padStart(scoreCells)));
  });
  return [summary, ...rows].map((line) => clip(line, width));
}
