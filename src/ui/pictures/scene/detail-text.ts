/** The words and the sign of a detail. A medium chooses their styles, and draws the chips and the gauges. */
import { glyphs } from '../../words/health.ts';
import { type Detail, type DetailKind, isTrouble, mask } from '../facts/thing.ts';
import type { Arranged } from './cluster-scene.ts';
import { withoutPrefix } from './signs.ts';
import { sceneWordsIn } from './spoken-words.ts';

/** It reads `sign lead name` + `joint` + `value`, and any part may be empty. */
export interface DetailText {
  readonly sign: string;
  /** What the rest is, such as `picks` or `taint`. */
  readonly lead: string;
  readonly name: string;
  readonly joint: string;
  readonly value: string;
  /** For a narrow place. It is empty if the name can do without a value. */
  readonly shortValue: string;
}

const joints: Readonly<Partial<Record<DetailKind, string>>> = {
  field: ': ',
  label: '=',
  mount: ' → ',
  rule: ' → ',
  selector: '=',
  value: '=',
};

export function textOfDetail(detail: Detail, scene: Arranged): DetailText {
  const { kind } = detail;
  const isLed = kind === 'nodeLabel' || kind === 'taint';
  const [name, value] = [isLed ? '' : detail.name, wholeValueOf(detail)];
  return {
    sign: signOf(detail, scene),
    lead: isLed ? detail.name : kind === 'selector' ? sceneWordsIn[scene.language].picks : '',
    name,
    joint: name === '' || value === '' ? '' : (joints[kind] ?? ' '),
    value,
    shortValue: shortValueOf(detail, value),
  };
}

function wholeValueOf({ isMasked, kind, value }: Detail): string {
  if (isMasked) return mask;
  if (kind === 'probe' && value !== '') return `(${value})`;
  return kind === 'file' && value !== '' ? `"${value}"` : value;
}

function shortValueOf({ kind }: Detail, value: string): string {
  if (kind === 'container') return value.replace(/.*\//, '');
  if (kind === 'nodeLabel' || kind === 'taint') return withoutPrefix(value);
  if (kind === 'value') return value && '…';
  return kind === 'address' || kind === 'label' || kind === 'node' || kind === 'selector' ? value : '';
}

/** A trouble has its sign. A tick marks a label that was picked, a probe that passes, and a rule that was taken. */
function signOf(detail: Detail, scene: Arranged): string {
  const { health, kind } = detail;
  if (isPicked(detail, scene)) return '✓';
  if (health !== undefined && hasTrouble(detail)) return glyphs[health];
  return health === 'good' && (kind === 'probe' || kind === 'rule') ? '✓' : '';
}

export function hasTrouble({ health }: Detail): boolean {
  return health !== undefined && isTrouble({ health });
}

/** Whether the last command's selector has matched this label. */
export function isPicked({ kind, name, value }: Detail, { attention }: Arranged): boolean {
  return kind === 'label' && attention.picked.includes(`${name}=${value}`);
}
