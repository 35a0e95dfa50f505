/** A canvas that also knows where its things are, and what a click on them does. */
import { cells } from '../../../words/line.ts';
import { Canvas, type Point } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import type { Row } from '../../rows.ts';
import type { Theme } from '../../theme.ts';
import type { Phrase } from './phrase.ts';

export interface Area extends Point, PaneSize {}

type Spot = NonNullable<Row['spots']>[number];

export class Sheet extends Canvas {
  /** By the key of a thing, where it is drawn. */
  readonly areas = new Map<string, Area>();
  /** The keys of the pods whose area is that of a count. */
  readonly counted = new Set<string>();
  readonly #spots = new Map<number, Spot[]>();

  phrase(x: number, y: number, phrase: Phrase): void {
    let from = x;
    for (const { click, styles, text } of phrase) {
      const to = from + cells(text);
      this.writeWhole(from, y, text, styles);
      if (click) this.#spots.set(y, [...(this.#spots.get(y) ?? []), { from, to, click }]);
      from = to;
    }
  }

  paint(theme: Theme): Row[] {
    return this.rows(theme).map((text, y) => ({ text, spots: this.#spots.get(y) }));
  }
}
