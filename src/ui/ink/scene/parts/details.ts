/** A detail of a thing in one row: a label, a value, a probe, a gauge. */

import { machineWordsIn } from '../../../pictures/facts/machines/words.ts';
import { objectWordsIn } from '../../../pictures/facts/objects/words.ts';
import { type Bars, type Detail, type DetailKind, isTrouble, type Thing } from '../../../pictures/facts/thing.ts';
import { hasTrouble, isPicked, textOfDetail } from '../../../pictures/scene/detail-text.ts';
import { detailsAt } from '../../../pictures/scene/levels.ts';
import { sceneWordsIn } from '../../../pictures/scene/spoken-words.ts';
import type { Style } from '../../theme.ts';
import { type Brush, stateStyles } from './look.ts';
import { firstThatFits, isEmpty, type Phrase, padded, type Span, separated, space, span, twoSpaces } from './phrase.ts';

const gaugeWidth = 6;
/** A gauge with a legend. */
const longGaugeWidth = 15;
/** The figures of a legend stand in columns, `1.6` above `264Mi`. */
const figureWidth = 5;
const barLevels = '▁▂▃▄▅▆▇█';
/** `180%` */
const loadWidth = 4;
/** No detail is wider, so that one long value does not cost a picture all of its details. */
const widestDetail = 48;

/**
 * @param widest  a detail loses whole parts until it fits
 * @returns       a row for each detail that the thing shows at the brush's level. The last one counts those that are left out.
 */
export function detailRows(thing: Thing, brush: Brush, widest = widestDetail): Phrase[] {
  const { leftOut, shown } = detailsAt(thing, brush.level, brush.scene);
  const rows = shown.map((detail) => detailOf(detail, brush, widest)).filter((row) => !isEmpty(row));
  const count = leftOut + shown.length - rows.length;
  const more = sceneWordsIn[brush.scene.language].more(count);
  return rows.map((row, index) =>
    index === rows.length - 1 && count > 0 ? separated([row, [span(more, 'dim')]]) : row,
  );
}

/** A row of details keeps two cells for its sign, so that its words stay in place when a sign comes. */
export function hanging(row: Phrase): Phrase {
  return row[0]?.text.length === 1 && row[1]?.text === ' ' ? row : [twoSpaces, ...row];
}

/** @returns an empty phrase if not even its shortest form fits */
export function detailOf(detail: Detail, brush: Brush, widest = widestDetail): Phrase {
  const { health, word = '' } = detail;
  const style = health !== undefined && hasTrouble(detail) ? stateStyles[health] : 'dim';
  const signStyle = isPicked(detail, brush.scene) ? 'accent' : health && stateStyles[health];
  const sign = [span(textOfDetail(detail, brush.scene).sign, signStyle)];
  const forms = formsOf(detail, brush);
  // Without brackets, `1 restart` would read as a part of the image's tag.
  const remark =
    (detail.kind === 'field' || detail.kind === 'container') && word !== '' && !detail.isUnknown ? `(${word})` : word;
  const worded = forms.map((form) => separated([sign, form, [span(remark, style)]]));
  const bare = forms.map((form) => separated([sign, form]));
  // The word of a trouble matters more than the rest of the row, and a container's restarts more than its image.
  const first = hasTrouble(detail) ? [worded[0], bare[0]] : [];
  const order =
    hasTrouble(detail) || detail.kind === 'container'
      ? [...first, ...worded, ...bare]
      : worded.flatMap((each, at) => [each, bare[at]]);
  return firstThatFits(
    [gaugeWithLegend(detail, brush), ...order].filter((form) => form !== undefined),
    widest,
  );
}

/** `cpu    █▒▒▒░░░░  █ used 0.03   ▒ reserved 1.6    ░ free 2.4` */
function gaugeWithLegend(detail: Detail, { scene }: Brush): Phrase | undefined {
  const { legend, name, share } = detail;
  if (!legend || share === undefined) return undefined;
  const key = (sign: Phrase, part: typeof legend.used) =>
    separated([sign, [span(part.name, 'dim')], padded([span(part.value)], figureWidth)]);
  // Long gauges begin in one column, after `cpu` as after `memory`.
  const nameWidth = machineWordsIn[scene.language].resources.memory.length;
  const gauge = separated([padded([span(name)], nameWidth), gaugeOf(share, detail, longGaugeWidth)]);
  const keys = [
    key([span('█', 'info')], legend.used),
    key([span('▒', 'info')], legend.reserved),
    key([span('░', 'dim')], legend.free),
  ];
  return separated([gauge, ...keys], twoSpaces);
}

/** A value is faint unless it is named here. */
const valueStyles: Readonly<Partial<Record<DetailKind, Style | undefined>>> = {
  field: 'code',
  file: 'code',
  label: undefined,
  mount: undefined,
  nodeLabel: 'code',
  rule: undefined,
  selector: undefined,
  taint: 'code',
  value: 'code',
};

/** @returns the detail without its sign and its word, the longest form first */
function formsOf(detail: Detail, brush: Brush): Phrase[] {
  const { health, kind, share } = detail;
  if (kind === 'load') return loadForms(detail, brush);
  const { joint, lead, name, shortValue, value } = textOfDetail(detail, brush.scene);
  const state = health === 'off' ? 'dim' : health && hasTrouble(detail) ? stateStyles[health] : undefined;
  if (isPicked(detail, brush.scene)) return [[span(name + joint + value, 'bold', 'accent')]];
  const bare = [span(name, state)];
  const named = kind === 'container' ? [span('‹', 'border'), ...bare, span('›', 'border')] : bare;
  if (kind === 'resource') {
    const gauge = share === undefined ? [] : gaugeOf(share, detail);
    const figures = [span(value, state)];
    return [separated([named, gauge, figures]), separated([named, figures]), separated([named, gauge])];
  }
  const style = kind in valueStyles ? (state ?? valueStyles[kind]) : 'dim';
  const forms = [value, shortValue].map((text) =>
    separated([[span(lead, 'dim')], text === '' ? named : [...named, span(joint, state), span(text, style)]]),
  );
  return kind === 'container' ? [...forms, named] : forms;
}

/** A row of an autoscaler's chart, such as `cpu    ▁▁██▇▇▁▁  46%`, or a pod's `360m`. A long value covers the newest bars. */
function loadForms({ bars, name, value }: Detail, { scene }: Brush): Phrase[] {
  const plain = [span(`${name} ${value}`.trim())];
  if (!bars) return [plain];
  const named = padded([span(name)], objectWordsIn[scene.language].target.length);
  const shown = bars.heights.slice(0, bars.heights.length - Math.max(0, value.length - loadWidth));
  const chart = shown.map((height) => barOf(height, bars));
  return [[...named, space, ...chart, space, span(value.padStart(loadWidth))], plain];
}

/** A bar is full only at 1, so that a load just below its target leaves a gap below the line. */
function barOf(height: number, { isExcess }: Bars): Span {
  if (height <= 0) return span(isExcess ? '_' : ' ', 'dim');
  return span(barLevels.charAt(Math.max(1, Math.floor(height * barLevels.length)) - 1), isExcess ? 'warn' : 'info');
}

/** `███░░░`, or `█▒▒░░░` if only a part of its share is in use. It is empty only at 0, and full only at 1. */
function gaugeOf(
  share: number,
  { health, usedShare = share }: Pick<Detail, 'health' | 'usedShare'>,
  width = gaugeWidth,
): Phrase {
  const cellsOf = (part: number) =>
    part <= 0 ? 0 : part >= 1 ? width : Math.min(width - 1, Math.max(1, Math.round(part * width)));
  const used = cellsOf(usedShare);
  const idle = Math.max(0, cellsOf(share) - used);
  const style = health !== undefined && isTrouble({ health }) ? stateStyles[health] : 'info';
  return [span('█'.repeat(used) + '▒'.repeat(idle), style), span('░'.repeat(width - used - idle), 'dim')];
}
