/** The last row of every screen: an open filter, a message, the active filters, or the most useful keys. */
import { type Asking, type FilterTarget, filtersInSight, filterTarget } from '../../tutor/find.ts';
import { cells, toWidth } from '../../tutor/line.ts';
import { placeOf } from '../../tutor/scene.ts';
import { useScene } from '../hooks/use-scene.ts';
import type { Place } from '../input/keymap.ts';
import { nextActions } from '../next-actions.ts';
import { keysLine } from '../parts/frame-ends.ts';
import { withCursor } from '../parts/terminal.ts';
import { Line } from './lines.tsx';

export function Footer() {
  const scene = useScene();
  const { state, theme } = scene;
  const { asking } = state.find;
  if (asking && asking.kind !== 'palette') return <OpenFilter asking={asking} />;
  const message = state.message || state.sticky;
  if (message !== '') return <Line text={toWidth(` ${theme.paint('warn', '▲')} ${message}`, state.width)} />;
  if (asking) return <Keys place="palette" />;
  const filters = filtersInSight(state);
  return filters.length > 0 ? <ActiveFilters filters={filters} /> : <Keys place={placeOf(scene)} />;
}

/** The keys of a place, after an optional text. */
function Keys({ place, after = '' }: { readonly place: Place; readonly after?: string }) {
  const scene = useScene();
  const { lesson, state, text, theme } = scene;
  const width = Math.max(0, state.width - cells(after));
  // A presenter may inject faults and does not need the learner's keys.
  const hasLesson = state.screen !== 'lesson' || (lesson !== undefined && !state.isPresented);
  const next = state.screen === 'lesson' && !state.isPresented && after === '' ? nextActions(scene) : [];
  return <Line text={toWidth(after + keysLine(place, width, theme, text, hasLesson, next), state.width)} />;
}

function OpenFilter({ asking: { editor, kind } }: { readonly asking: Asking }) {
  const { state, theme, text } = useScene();
  const label =
    kind === 'name' ? text.sandbox.name : `${theme.paint('key', '/')} ${text.find.filters[filterTarget(state)]}`;
  return <Keys place="filter" after={` ${label}: ${withCursor(editor, theme)} `} />;
}

/** Active filters stay visible; otherwise, filtered items would seem to be missing. */
function ActiveFilters({ filters }: { readonly filters: readonly FilterTarget[] }) {
  const scene = useScene();
  const { state, theme, text } = scene;
  const words = filters.map((target) => `${text.find.filters[target]}: ${state.find.filters[target]}`).join('  ');
  const clear = `${theme.paint('key', 'Esc')} ${theme.paint('dim', text.find.clear)}`;
  return <Keys place={placeOf(scene)} after={` ${theme.paint('warn', `/ ${words}`)}  ${clear} `} />;
}
