/** Draws a visitor's requests as a strip: a cell for each second, the newest at the right, and how many of all its requests were answered and lost. */

import type { Visit, Visitor } from '../../../../pictures/facts/thing.ts';
import type { ByNodeScene } from '../../../../pictures/scene/cluster-scene.ts';
import { cells, clip, neutraliseLine } from '../../../../words/line.ts';
import type { PaneSize } from '../../../pane.ts';
import type { Theme } from '../../../theme.ts';
import { styleOfRevision } from '../../parts/look.ts';
import { wordsIn } from '../words.ts';

/** The signs of an answer, of every tenth answer, and of silence, and whether the row has the signs of versions. */
type Signs = readonly [answer: string, tick: string, gap: string, hasVersions: boolean];

/** Every so many answers are lower, so that a strip of blocks can be seen to move. */
const tickEvery = 10;

const onlyRow: Signs = ['■', '■', '·', true];
const upperRow: Signs = ['█', '▄', ' ', true];
const lowerRow: Signs = ['▀', '▀', '·', false];

/** @returns the first visitor that keeps sending requests */
export function senderOf({ visitors }: ByNodeScene): Visitor | undefined {
  return visitors.find(({ visits }) => visits.length > 0);
}

/** @param isLit  the cells take two rows. Otherwise a second row is empty */
export function drawStrip(scene: ByNodeScene, { width, height }: PaneSize, theme: Theme, isLit = false): string[] {
  const sender = senderOf(scene);
  if (!sender || height < 1) return [];
  const words = wordsIn[scene.language];
  const title = clip(neutraliseLine(sender.name), Math.floor(width / 6));
  const { answered = 0, lost: lostCount = 0 } = sender.totals ?? {};
  const labelWidth = cells(`${words.answered(Math.max(9_999, answered))} ${words.lost(Math.max(999, lostCount))}`);
  const room = Math.max(1, width - cells(title) - labelWidth - 2);
  const shown = sender.visits.slice(-room);
  const state =
    shown.at(-1)?.outcome === 'silent'
      ? theme.paint('caution', words.silent)
      : theme.paint('good', words.answered(answered));
  const lost = theme.paint('failure', lostCount > 0 ? words.lost(lostCount) : '');
  const row = (start: string, signs: Signs, counts: readonly string[]) => {
    const isTick = (index: number) => (sender.count - shown.length + index) % tickEvery === 0;
    const marks = shown.map((visit, index) => cellOf(visit, signs, isTick(index), theme));
    const cellsOfRow = `${theme.paint('dim', signs[2].repeat(room - marks.length))}${marks.join('')}`;
    return clip([start, cellsOfRow, ...counts.filter(Boolean)].join(' '), width);
  };
  const start = theme.paint('bold', title);
  return height > 1 && isLit
    ? [row(start, upperRow, [state]), row(' '.repeat(cells(title)), lowerRow, [lost])]
    : [row(start, onlyRow, [state, lost]), ...(height > 1 ? [''] : [])];
}

function cellOf({ outcome, revision }: Visit, signs: Signs, isTick: boolean, theme: Theme): string {
  const [answer, tick, gap, hasVersions] = signs;
  if (outcome === 'failed') return theme.paint('failure', '✗');
  if (outcome === 'silent') return theme.paint('warn', gap);
  if (outcome === 'slow') return theme.paint('warn', '▲');
  const hue = styleOfRevision(revision, hasVersions);
  if (hue) return theme.paint(hue, hasVersions && revision ? revision.sign : answer);
  if (signs === onlyRow && revision) return theme.paint('good', revision.sign);
  return theme.paint('good', isTick ? tick : answer);
}
