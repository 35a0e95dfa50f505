/** The six rows of a scene, on which whole phrases are placed. Nothing is ever cut or overwritten. */
import { cells, neutraliseLine } from '../../words/line.ts';
import { joined, type Row } from '../rows.ts';
import type { Style, Theme } from '../theme.ts';

export const sceneSize = { width: 66, height: 6 };

export interface Span {
  readonly text: string;
  readonly styles: readonly Style[];
  /** A click opens the X-ray of this id. */
  readonly id?: string | undefined;
}

/** Spans that stay together in one row. */
export type Phrase = readonly Span[];

export interface Cell {
  readonly x: number;
  readonly y: number;
}

export function span(text: string, ...styles: readonly (Style | undefined)[]): Span {
  return { text: neutraliseLine(text), styles: styles.filter((style) => style !== undefined) };
}

export function widthOf(phrase: Phrase): number {
  return phrase.reduce((sum, { text }) => sum + cells(text), 0);
}

/** Leaves out the phrases that are empty. */
export function separated(phrases: readonly Phrase[], separator: Span = span(' ')): Phrase {
  return phrases
    .filter((phrase) => widthOf(phrase) > 0)
    .flatMap((phrase, index) => (index === 0 ? phrase : [separator, ...phrase]));
}

export function paintPhrase(phrase: Phrase, theme: Theme): Row {
  return joined(
    ...phrase.map(({ id, styles, text }): Row => {
      const painted = styles.reduce((inner, style) => theme.paint(style, inner), text);
      if (id === undefined) return { text: painted };
      const click = { kind: 'command', command: 'xray', argument: id } as const;
      return { text: painted, spots: [{ from: 0, to: cells(text), click }] };
    }),
  );
}

interface Placed {
  readonly from: number;
  readonly to: number;
  readonly phrase: Phrase;
}

export class Sheet {
  #rows: (readonly Placed[])[] = Array.from({ length: sceneSize.height }, () => []);

  write({ x, y }: Cell, phrase: Phrase): void {
    const row = this.#rows[y];
    if (row && widthOf(phrase) > 0) this.#rows[y] = [...row, { from: x, to: x + widthOf(phrase), phrase }];
  }

  /** Whether a phrase of this width fits here, with `gap` empty cells on each side. */
  isFree({ x, y }: Cell, width: number, gap = 1): boolean {
    const isInside = x >= 0 && x + width <= sceneSize.width;
    return isInside && this.#rows[y]?.every(({ from, to }) => to + gap <= x || from >= x + width + gap) === true;
  }

  /** @returns the first cell after all that this row holds */
  endOf(y: number): number {
    return Math.max(0, ...(this.#rows[y] ?? []).map(({ to }) => to));
  }

  get width(): number {
    return Math.max(...this.#rows.map((_, y) => this.endOf(y)));
  }

  erase(y: number): void {
    this.#rows[y] = [];
  }

  copy(): Sheet {
    const copy = new Sheet();
    copy.#rows = [...this.#rows];
    return copy;
  }

  paint(theme: Theme): Row[] {
    return this.#rows.map((row) => {
      const sorted = row.toSorted((a, b) => a.from - b.from);
      const gapBefore = (index: number) => Math.max(0, (sorted[index]?.from ?? 0) - (sorted[index - 1]?.to ?? 0));
      return paintPhrase(
        sorted.flatMap(({ phrase }, index) => [span(' '.repeat(gapBefore(index))), ...phrase]),
        theme,
      );
    });
  }
}
