/** Lays out the first screen: a website on a living cluster, the key that breaks it, and the entries. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { isTrouble } from '../../pictures/facts/thing.ts';
import { type ByNodeScene, noAttention } from '../../pictures/scene/cluster-scene.ts';
import { rowsInSight } from '../../tutor/modes/home/lists/list.ts';
import { websiteKeyOf } from '../../tutor/modes/website/website-key.ts';
import { websiteSpeed } from '../../tutor/modes/website/website-world.ts';
import { cells, neutralise, wrap } from '../../words/line.ts';
import { button, joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import { drawByNode } from '../scene/by-node/draw-by-node.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { footerRow } from './footer.ts';
import { firstLines, listRows } from './list-rows.ts';

const widest = 104;
/** From these heights on, the screen has room for each of these. */
const heightFor = { command: 16, motto: 21, gaps: 23, description: 32, gapsBetweenEntries: 42 };
const tallestPicture = 14;
const keyRowCount = 3;
const descriptionRowCount = 2;

const lastWebsite = memoizeLast<ByNodeScene>();

/** @returns all rows of the first screen; they are also shown before Ink is loaded */
export function welcomeLines(model: TerminalModel): string[] {
  return welcomeRows(model).map(({ text }) => text);
}

/** In a large terminal, the rows stand in its middle. */
export function welcomeRows(model: TerminalModel): Row[] {
  const { state, text, theme } = model;
  const [width, height] = [Math.min(widest, state.width - 2), state.height - 1];
  const from = (part: keyof typeof heightFor, rows: Row[]) => (state.height >= heightFor[part] ? rows : []);
  const blank = toHeight([], 1);
  const entries = rowsInSight(model);
  // Loading the parser of Markdown would delay the first frame.
  const about = neutralise(entries[state.homeRow]?.row.about ?? '');
  const description = firstLines(
    wrap(about.replaceAll('`', '').replace(/\s+/g, ' '), width - 2),
    descriptionRowCount,
    width - 2,
  );
  const above = [
    titleRow(model, width),
    ...from('motto', rowsFrom(wrap(text.home.motto, width))),
    ...from('gaps', blank),
  ];
  const menu = [
    ...from('gaps', blank),
    ...listRows(entries, width, model).flatMap((row) => [row, ...from('gapsBetweenEntries', blank)]),
    ...from('gaps', blank),
    ...from(
      'description',
      toHeight(rowsFrom(description.map((line) => `  ${theme.paint('dim', line)}`)), descriptionRowCount + 1),
    ),
  ];
  const room = height - above.length - menu.length;
  const key = [...from('description', blank), ...keyRows(model, width)].slice(1 - room);
  const picture = pictureRows(model, width, Math.min(tallestPicture, room - key.length));
  const rows = [...above, ...picture, ...key, ...menu];
  const margin = ' '.repeat((state.width - width) / 2);
  const top = from('description', toHeight([], Math.floor((height - rows.length) / 2)));
  return [...toHeight([...top, ...rows.map((row) => joined(margin, row))], height), footerRow(model, margin.slice(1))];
}

/** The website and its machines, without their details. It keeps its height, so that the entries stay in their place. */
function pictureRows({ cluster, state, text, theme }: TerminalModel, width: number, height: number): Row[] {
  const stage = cluster.stage(state.language);
  const website = lastWebsite([stage], () => ({
    ...stage,
    visitors: stage.visitors.map((visitor) => ({ ...visitor, name: text.website.visitors, answer: '', word: '' })),
    entrances: stage.entrances.map((way) => way.map((thing) => (isTrouble(thing) ? thing : { ...thing, word: '' }))),
    dns: undefined,
    proxy: undefined,
    objects: [],
    askedDetails: [],
    furtherDetails: [],
    attention: noAttention,
    notes: [],
  }));
  // A click on a name would open the X-ray, which this screen does not have.
  return toHeight(rowsFrom(drawByNode(website, { width, height, theme }).map((row) => row.text)), height);
}

function titleRow({ text, theme }: TerminalModel, width: number): Row {
  const name = theme.paint('heading', 'k8s-descompuesto');
  const language = `${theme.paint('key', 'l')} ${theme.paint('dim', text.keys.otherLanguage)}`;
  return joined(name, ' '.repeat(width - cells(name + language)), button(language, { kind: 'key', name: 'l' }));
}

/** What the key does next, below the command and the sentence of its last press. */
function keyRows(model: TerminalModel, width: number): Row[] {
  const { state, text, theme } = model;
  const { done, offer } = websiteKeyOf(model.lastFlip?.(), text.website);
  const press = button(text.website.press(theme.paint('key', 'x'), offer), { kind: 'key', name: 'x' });
  const hasRoom = state.height >= heightFor.command;
  if (done) {
    const command = hasRoom ? wrap(`$ ${done.line}`, width).map((line) => theme.paint('dim', line)) : [];
    return [...rowsFrom([...command, ...wrap(done.sentence, width)]), press];
  }
  const whole = joined(`${text.website.runs(websiteSpeed)} `, press);
  const invitation = cells(whole.text) <= width ? whole : press;
  // The empty rows keep the entries in their place when the key is pressed.
  return hasRoom ? toHeight([{ text: '' }, invitation], keyRowCount) : [invitation];
}
