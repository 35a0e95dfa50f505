/** The controls that sit on a thing. */

import {
  buttonOf,
  type ControlButton,
  controlsAt,
  controlsLeftOut,
  nameAway,
  type PictureControl,
  type Press,
  stepOf,
} from '../../../pictures/controls/control.ts';
import type { Thing } from '../../../pictures/facts/thing.ts';
import { type ShapeButton, type Size, widthOf } from '../../frame/drawing.ts';
import type { Context } from './context.ts';
import { flow, loose, type Piece, row, space, text, within } from './piece.ts';

const stepSize = { width: 30, height: 30 };
/** Keeps − and + a finger's width apart. */
const countWidth = 22;
const buttonGaps = [6, 8] as const;

/** The thing's own controls, which are small enough for its corner. */
export function controlsPiece({ controls }: Context, thing: Thing): Piece {
  return row(
    controlsAt(controls, thing)
      .filter(({ kind }) => kind !== 'send')
      .map(controlPiece),
    12,
  );
}

/** A lesson's labelled buttons, in rows of at most `most` in width. */
export function buttonsPiece({ controls }: Context, thing: Thing, most: number): Piece {
  return flow(
    controlsAt(controls, thing)
      .filter(({ kind }) => kind === 'send')
      .map(controlPiece),
    most,
    buttonGaps,
  );
}

/** The controls of a lesson's list that have no place in the picture, such as those of pods that are only counted. */
export function buttonsLeftOut({ controls }: Context, { shapes }: Piece, most: number): Piece {
  const drawn = shapes.flatMap(({ buttons = [] }) =>
    buttons.flatMap(({ action }) => (action?.kind === 'touch' ? action.key : [])),
  );
  const left = controlsLeftOut(
    controls.filter(({ isListed }) => isListed),
    drawn,
  ).map(awayPiece);
  return loose('buttons', flow(left, most, buttonGaps));
}

/** Away from its thing, a control has the thing's name beside it. */
function awayPiece(control: PictureControl): Piece {
  if (control.kind === 'send') return labelled(control, nameAway(control));
  return row([text(control.name, 'code', { looks: 'strong' }), controlPiece(control)], 6);
}

function labelled(control: Press, name: string): Piece {
  // Voice control finds a button by the words that it shows.
  const touch = { ...buttonOf(control), label: `${name}: ${control.label}` };
  return button({ kind: 'send', text: name }, { width: widthOf(name, 'title') + 12, height: 24 }, touch);
}

function controlPiece(control: PictureControl): Piece {
  switch (control.kind) {
    case 'switch':
      return button({ kind: 'switch', text: '', isOn: control.isOn }, { width: 30, height: 18 }, buttonOf(control));
    case 'delete':
      return button({ kind: 'delete', text: '×' }, { width: 18, height: 18 }, buttonOf(control));
    case 'send':
      return labelled(control, control.name);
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
