/** The details of a thing: labels as tags, containers, files, gauges, values and rules. */

import { type Bars, type Detail, isTrouble, type State, type Thing } from '../../../pictures/facts/thing.ts';
import { textOfDetail } from '../../../pictures/scene/detail-text.ts';
import { detailsAt } from '../../../pictures/scene/levels.ts';
import { stateWords } from '../../frame/drawing.ts';
import { pageSceneWords } from '../../words/scene-words.ts';
import type { Context } from './context.ts';
import {
  type Alignment,
  flow,
  nothing,
  onChip,
  type Piece,
  padded,
  paragraph,
  placed,
  row,
  space,
  stack,
  text,
} from './piece.ts';

const gaugeHeight = 6;
/** The columns of a chart's row. Its bars are narrower where room is short. */
const chartRow = { name: 48, value: 34, height: 20, bar: 8, tightBar: 4 };
/** Of a gauge with two levels. */
const longGauge = { width: 440, height: 9 };

/** @param most  the width at which a detail takes a second line */
export function detailsPiece(context: Context, thing: Thing, most: number, alignment: Alignment = 0.5): Piece {
  const { leftOut, shown } = detailsAt(thing, context.level, context.scene);
  const pieces = shown.map((detail, index) =>
    detailPiece(context, detail, {
      most,
      alignment,
      isWall: thing.shape === 'policy',
      isFirstOfKind: shown[index - 1]?.kind !== detail.kind,
    }),
  );
  const more = leftOut > 0 ? text(pageSceneWords[context.scene.language].more(leftOut), 'text') : nothing;
  return stack([...pieces, more], 3, thing.shape === 'file' ? 0 : alignment);
}

/** A state in words. Only trouble has a colour, and with it a sign. */
export function statePiece(state: State, most: number, alignment: Alignment = 0.5): Piece {
  return isTrouble(state)
    ? paragraph(stateWords(state), 'text', { most, tone: state.health }, alignment)
    : paragraph(state.word, 'text', { most }, alignment);
}

interface DetailRoom {
  readonly most: number;
  readonly alignment: Alignment;
  readonly isFirstOfKind: boolean;
  /** The rules of a policy are the doors in its wall. */
  readonly isWall: boolean;
}

function detailPiece(context: Context, detail: Detail, { alignment, isFirstOfKind, isWall, most }: DetailRoom): Piece {
  const { health = 'unrevealed', kind, share, word = '' } = detail;
  const said = textOfDetail(detail, context.scene);
  const { joint, lead, name, shortValue, value } = said;
  const tone = health === 'unrevealed' ? undefined : health;
  const sign = said.sign && `${said.sign} `;
  const code = (content: string, looks?: string) => text(content, 'code', { looks, most: Math.max(most, 220) });
  const main = (content: string) => text(sign + content, 'code', { tone, looks: 'strong', most: Math.max(most, 220) });
  const remark = paragraph(word, 'text', { most }, alignment);
  const parts = (...pieces: Piece[]) => flow(pieces, most, [6, 0], alignment);
  switch (kind) {
    case 'label':
      return name === '' ? remark : tagPiece(context, detail, name + joint + value, sign);
    case 'selector':
      if (name === '') return remark;
      return flow(
        [
          isFirstOfKind && !context.isTight ? padded(text(lead, 'text'), 0, 1) : nothing,
          tagPiece(context, detail, name + joint + value, sign),
        ],
        most,
        [6, 0],
      );
    case 'nodeLabel':
      return parts(
        lead === '' ? nothing : padded(text(lead, 'text'), 0, 1),
        tagPiece(context, detail, shortValue, sign),
      );
    case 'taint':
      return parts(text(lead, 'text'), main(shortValue), context.isTight ? nothing : remark);
    case 'container': {
      const image = context.isTight || value === name ? nothing : code(value, 'quiet');
      return onChip(padded(stack([main(name), image, remark], 0), 7, 2), 'container', health);
    }
    case 'field':
      return stack([main(name + joint + value), remark], 0, 0);
    case 'file':
      return onChip(padded(parts(main(name), code(value), remark), 7, 3), 'file', health);
    case 'load':
      if (detail.bars) return chartRowPiece(context, detail.bars, main(name), code(value));
      return value === '' ? statePiece({ health, word }, most, alignment) : code(value);
    case 'resource': {
      const figures = detail.legend ? legendPieces(detail.legend) : [code(value), remark];
      const words = parts(main(name), ...figures);
      return share === undefined ? words : stack([words, gaugePiece(share, detail, words.width, most)], 2);
    }
    case 'value':
      return stack([main(name + joint + value), remark], 0, alignment);
    case 'rule': {
      const rule = parts(main(name), code(joint.trimStart() + value), remark);
      return isWall ? onChip(padded(rule, 7, 2), 'door', health) : rule;
    }
    case 'mount':
    case 'probe':
      return parts(main(name), context.isTight ? nothing : code(value, 'quiet'), remark);
    case 'address':
    case 'node':
      return parts(text(sign + value, 'code', { tone, looks: 'quiet' }), remark);
    case 'remark':
      return statePiece({ health, word }, most, alignment);
  }
}

function tagPiece({ scene }: Context, { health = 'unrevealed' }: Detail, pair: string, sign: string): Piece {
  const isPicked = scene.attention.picked.includes(pair);
  const label = text(sign + pair, 'code');
  // The point of the tag is on its left. A sign stands in it, so that the tag keeps its size.
  const size = { width: text(pair, 'code').width + 17, height: 18 };
  const looks = isPicked ? 'picked' : scene.attention.picked.length > 0 ? 'passed-over' : health;
  return onChip(placed(size, [[label, sign === '' ? 11 : 3, 1.5]]), 'tag', looks);
}

/** A value that is too long for its column covers the newest bars, so that all rows have one width. */
function chartRowPiece({ isTight }: Context, { heights, isExcess }: Bars, name: Piece, value: Piece): Piece {
  const { height } = chartRow;
  const pitch = isTight ? chartRow.tightBar : chartRow.bar;
  const width = chartRow.name + heights.length * pitch + chartRow.value;
  const room = Math.min(heights.length * pitch, width - chartRow.name - value.width);
  const bars = heights.slice(0, Math.floor(room / pitch)).flatMap((share, index) => {
    const bar = onChip(space(pitch - 1, Math.max(1, share * height)), 'level', isExcess ? 'warning' : 'used');
    return share > 0 ? [[bar, chartRow.name + index * pitch, height - bar.height] as const] : [];
  });
  const line = isExcess ? [[onChip(space(room, 1), 'level', 'warning'), chartRow.name, height] as const] : [];
  return placed({ width, height: isExcess ? height - 2 : height }, [
    [name, 0, height - name.height],
    ...bars,
    ...line,
    [value, width - value.width, height - value.height],
  ]);
}

/** Each part of a gauge as a swatch, with its word and its figure. */
function legendPieces(legend: NonNullable<Detail['legend']>): Piece[] {
  const swatch = space(longGauge.height, longGauge.height);
  return (['used', 'reserved', 'free'] as const).map((part) => {
    const { name, value } = legend[part];
    const sample = part === 'free' ? onChip(swatch, 'gauge') : onChip(swatch, 'level', part);
    return row([sample, text(`${name} ${value}`, 'text')], 3);
  });
}

/** What is reserved and not in use is faint. */
function gaugePiece(share: number, { health = 'unrevealed', usedShare }: Detail, width: number, most: number): Piece {
  const size =
    usedShare === undefined ? { width, height: gaugeHeight } : { ...longGauge, width: Math.min(most, longGauge.width) };
  const level = (part: number, looks: string) =>
    onChip(space(size.width * Math.min(1, Math.max(0, part)), size.height), 'level', looks);
  const levels =
    usedShare === undefined ? [level(share, health)] : [level(share, 'reserved'), level(usedShare, 'used')];
  return onChip(
    placed(
      size,
      levels.map((each) => [each, 0, 0] as const),
    ),
    'gauge',
  );
}
