/** Lays out chains of cards in rows. */
import type { Card, Chain } from '../../tutor/panorama/panorama.ts';
import { cardLabel, type Label, widthOfRow } from './labels.ts';
import { type Sketch, writeRow } from './sketch.ts';

const widthOfLabels = (labels: readonly Label[]) =>
  widthOfRow(
    labels.map(({ forms }) => forms[0] ?? []),
    1,
  );

/** The card whose wires are drawn: a Service before anything else. */
export function wiredCard(chains: readonly Chain[]): Card | undefined {
  const wired = chains.flat().filter(({ wires = [] }) => wires.length > 0);
  const hasPill = chains.flat().some(({ kind }) => kind === 'Service');
  return wired.find(({ shape }) => shape === 'pill') ?? (hasPill ? undefined : wired[0]);
}

const between: Label = { key: '', forms: [[['  ']]], rank: 0 };

/** @returns rows that show every word. The wired card's chain comes last, because its wires go down from it */
export function fullRows(chains: readonly Chain[], width: number): Label[][] {
  const wired = wiredCard(chains);
  const isWired = (chain: Chain) => Number(wired !== undefined && chain.includes(wired));
  const rows: Label[][] = [];
  for (const labels of chains.toSorted((a, b) => isWired(a) - isWired(b)).map((chain) => chain.map(cardLabel))) {
    const last = rows.at(-1);
    if (last && widthOfLabels([...last, between, ...labels]) <= width) last.push(between, ...labels);
    else
      for (const [index, label] of labels.entries()) {
        const row = index > 0 ? rows.at(-1) : undefined;
        if (row && widthOfLabels([...row, label]) <= width) row.push(label);
        else rows.push([label]);
      }
  }
  return rows;
}

/** @returns `count` rows. Neighbours are joined while their short forms fit; then the rows that matter least go */
function foldedRows(chains: readonly Chain[], width: number, count: number): Label[][] {
  const rows = fullRows(chains, width);
  const weight = (row: readonly Label[]) => Math.max(...row.map(({ rank }) => rank));
  const shortWidth = (row: readonly Label[]) =>
    widthOfRow(
      row.map(({ forms }) => forms.at(-2) ?? forms[0] ?? []),
      1,
    );
  while (rows.length > count) {
    const joined = rows.slice(1).map((row, index) => [...(rows[index] ?? []), ...row]);
    const best = joined.reduce((least, row) => (shortWidth(row) < shortWidth(least) ? row : least));
    const lightest = rows.reduce((least, row) => (weight(row) < weight(least) ? row : least));
    if (shortWidth(best) <= width) rows.splice(joined.indexOf(best), 2, best);
    else rows.splice(rows.indexOf(lightest), 1);
  }
  return rows;
}

export function drawCards(sketch: Sketch, chains: readonly Chain[], top: number, count: number): void {
  const { width } = sketch.canvas;
  const rows = count === 0 ? [] : foldedRows(chains, width, count);
  for (const [index, labels] of rows.entries())
    writeRow(sketch, labels, { x: 0, y: top + index, width }, { isCentred: true });
}
