/** The first and the last rows of the big screen. */
import { filterTarget } from '../../tutor/app/views/filtered-model.ts';
import { type BigScreenView, bigScreenViewOf } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { cells, clip, neutralise, toWidth, withoutColours } from '../../words/line.ts';
import { inlineLines } from '../../words/markdown-lines.ts';
import { footerRow } from '../parts/footer.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { blank } from './scenery.ts';

/** From these heights on, an empty row follows the headline, and its band has a margin. */
const gapFrom = 20;
const marginFrom = 32;

/** A solid band across the screen. One of two rows takes the gap below it, so that the scene does not move. */
export function headlineLines(headline: string, { state: { height, width }, theme }: TerminalModel): string[] {
  const words = inlineLines(headline, width - 2, theme)
    .map(withoutColours)
    .slice(0, height - 4);
  const margin = blank(Number(height >= marginFrom));
  const solid = (line: string) =>
    theme.paint('accent', theme.paint('selected', theme.paint('bold', toWidth(` ${line}`, width))));
  const band = [...margin, ...words, ...margin].map((line) => (headline === '' ? '' : solid(line)));
  return [...band, ...blank(height >= gapFrom ? 2 - words.length : 0)];
}

/** The progress. The keys take its place before the talk begins and while the speaker types, and so does the answer to a key. */
export function bigScreenFooter(model: TerminalModel): Row {
  const { find, message, sticky } = model.state;
  const view = bigScreenViewOf(model);
  const { layout } = view.body;
  if (message || sticky || find.asking || find.filters[filterTarget(model)]) return footerRow(model);
  if (layout === 'black' || layout === 'link') return { text: '' };
  const isAtStart = view.progress === 0 && !view.isPaused && layout !== 'parts';
  return isAtStart || layout === 'improvise' ? footerRow(model) : { text: progressLine(view, model) };
}

function progressLine(view: BigScreenView, model: TerminalModel): string {
  const { lesson, state, theme } = model;
  const { part, progress } = view;
  const name = part ? `${part.index + 1}/${part.count} ${part.title}` : (lesson?.title ?? '');
  const left = ` ${clip(neutralise(name), Math.floor(state.width / 3))} `;
  const pace = paceOf(view, model);
  const length = Math.max(0, state.width - cells(left) - cells(pace) - 1);
  const done = Math.round(length * progress);
  const line = theme.paint('accent', '━'.repeat(done)) + theme.paint('border', '─'.repeat(length - done));
  return `${theme.paint('dim', left)}${line}${pace}`;
}

/** Empty while time runs as usual. */
function paceOf({ isPaused, isWaiting }: BigScreenView, { cluster, terminal, text, theme }: TerminalModel): string {
  if (terminal?.isWaiting) return ` ${theme.paint('warn', `▸ ${text.present.running}`)}`;
  if (isPaused) return ` ${theme.paint('warn', theme.paint('selected', ` ■ ${text.present.paused} `))}`;
  const clock = cluster.clock();
  const speed = clock.isPaused || clock.speed === 1 ? '' : ` ${text.clock.speed(clock.speed)}`;
  return theme.paint('warn', `${isWaiting ? ' ▸▸' : ''}${speed}`);
}
