/** Lays out the first screen: the offers, the panorama with a website, and the key that breaks its cluster. */
import { demoKeyOf } from '../../tutor/demo/demo-key.ts';
import { demoSpeed } from '../../tutor/demo/demo-world.ts';
import { cells, neutralise, wrap } from '../../tutor/line.ts';
import { type WelcomeOffer, type WelcomeView, welcomeOf } from '../../tutor/views/welcome.ts';
import { drawPanorama } from '../panorama/draw-panorama.ts';
import { joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { footerRow } from './footer.ts';
import { headerLine } from './header.ts';
import { offerRow } from './offers.ts';
import { progressBar } from './progress-bar.ts';

const progressCells = 10;
const longBarFrom = 90;
/** From these heights on, the offers have two rows, the key keeps its rows while they are empty, and blank rows separate the parts. */
const heightFor = { secondOffer: 14, fixedRows: 20, spaces: 30 };
const keyRowCount = 3;

/** @returns all rows of the first screen; they are also shown before Ink is loaded */
export function welcomeLines(model: TerminalModel, hasOffers = true): string[] {
  const { state, text, theme } = model;
  const speed = theme.paint('dim', text.demo.speed(demoSpeed));
  return [
    headerLine('', speed, state.width, theme),
    ...welcomeRows(model, hasOffers).map(({ text }) => ` ${text}`),
    footerRow(model).text,
  ];
}

/** @param hasOffers  false leaves the rows of the offers empty, for somebody who returns */
export function welcomeRows(model: TerminalModel, hasOffers = true): Row[] {
  const { state } = model;
  const width = state.width - 2;
  const space = toHeight([], state.height >= heightFor.spaces ? 1 : 0);
  const above = [...space, ...topRows(model, width, hasOffers).flatMap((rows) => [...rows, ...space])];
  const below = [...space, ...keyRows(model, width), ...space];
  const height = Math.max(0, state.height - 2 - above.length - below.length);
  return toHeight([...above, ...panoramaRows(model, width, height), ...below], state.height - 2);
}

/** For a new learner, the first rows introduce the program. For a returning learner, they say what to do today. */
function topRows(model: TerminalModel, width: number, hasOffers: boolean): Row[][] {
  const { state, text, theme } = model;
  const view = hasOffers ? welcomeOf(model, text) : undefined;
  const rows = view ? offerRows(view, width, model) : [];
  const offers = toHeight(rows, state.height >= heightFor.secondOffer ? 2 : 1);
  // A small terminal needs these rows to say what the key did.
  if (state.height < heightFor.fixedRows && model.lastFlip?.()) return [offers];
  const sentence = (style: 'bold' | 'dim') =>
    rowsFrom(wrap(text.home.sentence, width).map((line) => theme.paint(style, line)));
  if (view && !view.progress) return [sentence('bold'), offers];
  // The progress matters more than the sentence.
  const rest = rows.slice(offers.length).slice(-1);
  return [offers, rest.length > 0 ? toHeight(rest, sentence('dim').length) : sentence('dim')];
}

/** The second offer stands beside the first, or else below it, and the progress comes last. A project and an incident are offered if there is room. */
function offerRows(view: WelcomeView, width: number, model: TerminalModel): Row[] {
  const { first, incident, progress, project, second } = view;
  const rowOf = (offer: WelcomeOffer | undefined) =>
    offer?.key && offerRow(offer.key[0], neutralise(offer.key[1]), model);
  const withOffer = (row: Row, offer: Row | undefined) =>
    offer && cells(row.text + offer.text) + 3 <= width ? joined(row, '   ', offer) : row;
  const [main, other] = [rowOf(first) ?? { text: '' }, rowOf(second)];
  const both = withOffer(main, other);
  const barCells = width >= longBarFrom ? 2 * progressCells : progressCells;
  const bar = progress && {
    text: `${progressBar(progress.done, progress.all, barCells, model.theme)} ${neutralise(progress.label)}`,
  };
  if (other && both === main) {
    const below = joined(' ', other);
    const withProject = withOffer(below, rowOf(project));
    const rows = withProject === below ? [withOffer(main, rowOf(project)), below] : [main, withProject];
    return bar ? [...rows, bar] : rows;
  }
  const own = rowOf(project);
  return [withOffer(both, rowOf(incident)), bar ? withOffer(bar, own) : own ? joined(' ', own) : { text: '' }];
}

/** @returns exactly `height` rows, with the panorama in their middle */
function panoramaRows({ cluster, state, theme }: TerminalModel, width: number, height: number): Row[] {
  const lines = drawPanorama(cluster.panorama(state.language), { width, height, theme, traffic: cluster.traffic() });
  return toHeight([...toHeight([], Math.floor((height - lines.length) / 2)), ...rowsFrom(lines)], height);
}

/** What the key does next, and the command and the sentence of its last press. */
function keyRows(model: TerminalModel, width: number): Row[] {
  const { state, text, theme } = model;
  const { done, offer } = demoKeyOf(model.lastFlip?.(), text);
  const command = done ? wrap(`$ ${done.line}`, width) : [];
  const sentence = done ? wrap(done.sentence, width).map((line) => theme.paint('bold', line)) : [];
  const rows = [...rowsFrom([...command, ...sentence]), offerRow('x', offer, model)];
  return [...toHeight([], state.height >= heightFor.fixedRows ? keyRowCount - rows.length : 0), ...rows];
}
