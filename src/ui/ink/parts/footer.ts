/** The last row of every screen: an open filter, a message, or the most useful words or keys, always in the same order. */
import { filterTarget } from '../../tutor/filtered-model.ts';
import type { Action } from '../../tutor/input/action.ts';
import { keyContextOf } from '../../tutor/input/key-context.ts';
import { footerBindings, type KeyContext } from '../../tutor/input/keymap.ts';
import { cells, toWidth } from '../../tutor/line.ts';
import type { LessonView } from '../../tutor/view.ts';
import { nameOf, type WordCommand } from '../../tutor/words.ts';
import { joined, type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { withCursor } from '../work/output.ts';

const footerWords: Readonly<Partial<Record<TerminalModel['screen'], readonly WordCommand[]>>> = {
  lesson: ['back', 'hint', 'undo', 'map', 'lessons', 'help', 'quit', 'word'],
  textPage: ['lessons', 'help', 'quit'],
  sandbox: ['faults', 'sandboxMenu', 'map', 'undo', 'help', 'quit'],
  exam: ['next', 'back', 'help'],
};

export function footerRow(model: TerminalModel): Row {
  const { state, text, theme } = model;
  const { asking, filters } = state.find;
  const target = filterTarget(model);
  const place = keyContextOf(model);
  if (asking && asking.kind !== 'palette') {
    const label =
      asking.kind === 'name' ? text.sandbox.name : `${theme.paint('key', '/')} ${text.find.filters[target]}`;
    return keysRow(` ${label}: ${withCursor(asking.editor, theme)} `, place, model);
  }
  const message = (state.message || state.sticky).replaceAll('\n', ' ');
  if (message !== '')
    return { text: toWidth(` ${theme.paint('warn', '▲')} ${message.replaceAll('`', '')}`, state.width) };
  // An active filter stays visible; otherwise, filtered items would seem to be missing.
  if (!asking && filters[target]) {
    const filter = theme.paint('bold', `/ ${text.find.filters[target]}: ${filters[target]}`);
    return keysRow(` ${filter}  ${theme.paint('key', 'Esc')} ${theme.paint('dim', text.find.clear)} `, place, model);
  }
  return place === 'prompt' || place === 'exam' ? wordsRow(model) : keysRow('', place, model);
}

function button(text: string, click: Action): Row {
  return rowsFrom([text], click)[0] ?? { text };
}

/** @returns the row with as many of the pieces as fit */
function filled(start: Row, pieces: readonly Row[], width: number): Row {
  return pieces.reduce(
    (row, piece) => (cells(row.text) + cells(piece.text) <= width ? joined(row, piece) : row),
    start,
  );
}

function keysRow(start: string, place: KeyContext, { state, text, theme }: TerminalModel): Row {
  const bindings = footerBindings(place);
  const keys = bindings.map(({ keys: [first = '', second = first], label, shown }) => {
    const painted = ` ${theme.paint('key', shown)} ${theme.paint('dim', text.keys[label])} `;
    // Of two keys such as `← →`, the second one is meant unless the first one is hit.
    const edge = shown.includes(' ') ? shown.indexOf(' ') + 2 : cells(painted);
    const spot = (from: number, to: number, name: string) => ({ from, to, click: { kind: 'key' as const, name } });
    return {
      text: painted,
      spots: /[–…]/.test(shown) ? [] : [spot(0, edge, first), spot(edge, cells(painted), second)],
    };
  });
  // The help lists the keys that find no room, so it always has its own, at the end.
  const help = keys[bindings.findIndex(({ action }) => action === 'help')] ?? { text: '' };
  const others = keys.filter((key) => key !== help);
  return filled(filled({ text: start }, others, state.width - cells(help.text)), [help], state.width);
}

function exerciseWords({ explainedBy, kind, needsHelp }: LessonView): readonly WordCommand[] {
  if (kind !== 'debrief')
    return [...(needsHelp ? (['hint', 'solution'] as const) : []), 'skip', 'undo', 'lessons', 'help', 'quit'];
  return [...(explainedBy ? (['study'] as const) : []), 'lessons', 'help', 'quit'];
}

function wordsRow({ lesson, policy, screen, state, text, theme }: TerminalModel): Row {
  const usual = lesson && policy.canSkip ? exerciseWords(lesson) : (footerWords[screen] ?? []);
  const commands = [...usual, ...(lesson?.hasMore ? (['more'] as const) : [])];
  const words = commands.map((command) => {
    const how = nameOf(command, state.language);
    return button(how, { kind: 'command', command, how });
  });
  const lines =
    policy.grading === 'atEnd'
      ? ['exam', 'exam flag', 'exam end'].map((line) => button(line, { kind: 'line', line }))
      : [];
  const [first = { text: '' }, ...others] = [...words, ...lines];
  const dot = theme.paint('dim', ' · ');
  const row = filled(
    joined(' ', first),
    others.map((word) => joined(dot, word)),
    state.width,
  );
  const scroll = `PgUp PgDn ${text.keys.scroll} `;
  const space = state.width - cells(row.text) - cells(scroll);
  return space < 2 ? row : joined(row, ' '.repeat(space), theme.paint('dim', scroll));
}
