/** The controls that sit on a thing. */

import {
  buttonOf,
  type ControlButton,
  controlsAt,
  type PictureControl,
  stepOf,
} from '../../../pictures/controls/control.ts';
import type { Thing } from '../../../pictures/facts/thing.ts';
import { type ShapeButton, type Size, widthOf } from '../../frame/drawing.ts';
import type { Context } from './context.ts';
import { type Piece, row, space, text, within } from './piece.ts';

const stepSize = { width: 30, height: 30 };
/** Keeps − and + a finger's width apart. */
const countWidth = 22;

export function controlsPiece({ controls }: Context, thing: Thing): Piece {
  return row(controlsAt(controls, thing).map(controlPiece), 12);
}

function controlPiece(control: PictureControl): Piece {
  switch (control.kind) {
    case 'switch':
      return button({ kind: 'switch', text: '', isOn: control.isOn }, { width: 30, height: 18 }, buttonOf(control));
    case 'delete':
      return button({ kind: 'delete', text: '×' }, { width: 18, height: 18 }, buttonOf(control));
    case 'send': {
      // Voice control finds a button by the words that it shows.
      const touch = { ...buttonOf(control), label: `${control.name}: ${control.label}` };
      return button(
        { kind: 'send', text: control.name },
        { width: widthOf(control.name, 'title') + 20, height: 28 },
        touch,
      );
    }
    case 'replicas':
      return row(
        [
          button({ kind: 'step', text: '−' }, stepSize, stepOf(control, 'fewer')),
          within(text(String(control.count), 'large'), { width: countWidth }),
          button({ kind: 'step', text: '+' }, stepSize, stepOf(control, 'more')),
        ],
        4,
      );
  }
}

function button(
  face: Pick<ShapeButton, 'isOn' | 'kind' | 'text'>,
  size: Size,
  touch: ControlButton | undefined,
): Piece {
  const own: ShapeButton = {
    ...face,
    ...size,
    x: 0,
    y: 0,
    key: `${face.kind} ${face.text}`,
    name: touch?.label ?? face.text,
    line: touch?.line ?? '',
    action: touch && { kind: 'touch', key: touch.key },
  };
  return { ...space(size.width, size.height), buttons: [own] };
}
