/** Writes the tokens of a state, and chooses the styles of states and arrows. */
import { type Arrow, type Chart, isTaken, tokensIn } from '../../tutor/charts/chart.ts';
import type { Style } from '../theme.ts';

/** @returns `● cp-1 ● cp-2`, or as much of it as fits: `●cp-1 +1` */
export function tokenText(chart: Chart, state: string, room: number): string {
  const names = tokensIn(chart, state).map(({ name }) => name);
  const others = names.slice(1).reduce((sum, name) => sum + (name.startsWith('+') ? Number(name) : 1), 0);
  const sorted = [...names].sort((a, b) => Number(a.startsWith('+')) - Number(b.startsWith('+')) || (a < b ? -1 : 1));
  const forms = [
    sorted.map((name) => `● ${name}`).join(' '),
    sorted.map((name) => `●${name}`).join(' '),
    `●${names[0]} +${others}`,
    `●${names[0]}+${others}`,
    others === 0 ? '●' : `●×${others + 1}`,
  ];
  return forms.find(({ length }) => length <= room) ?? '●';
}

export function stateStyle(chart: Chart, state: string): Style {
  return tokensIn(chart, state).length > 0 ? 'accent' : 'border';
}

export function arrowStyle(chart: Chart, arrow: Arrow): Style {
  return isTaken(chart, arrow) ? 'accent' : 'dim';
}
