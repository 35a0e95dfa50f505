/** How a drawing looks in a preview image. It follows the dark theme of `base.css`, `drawing.css` and `shapes.css`, which only a browser can apply. */
import type { Chip, Label, Shape, Wire } from '../../../../ui/web/frame/drawing.ts';
import type { Health } from '../../../../ui/words/health.ts';
import { type Colour, mixed } from '../png.ts';
import type { Dashes } from './outlines.ts';

export interface Paint {
  readonly inside?: Colour | undefined;
  readonly edge?: Colour | undefined;
  readonly thickness?: number;
  readonly dashes?: Dashes | undefined;
}

/** By their names in `base.css`. */
export const colours = {
  back: [0x0f, 0x14, 0x20],
  panel: [0x17, 0x1e, 0x2e],
  line: [0x2d, 0x37, 0x50],
  wire: [0x5c, 0x6a, 0x89],
  ink: [0xe8, 0xec, 0xf5],
  dim: [0xa3, 0xae, 0xc5],
  accent: [0x86, 0xb0, 0xff],
  good: [0x5b, 0xd8, 0x98],
  warning: [0xf2, 0xc1, 0x65],
  broken: [0xff, 0x8e, 0x93],
  'hue-0': [0xb4, 0x9c, 0xff],
  'hue-1': [0x4f, 0xd0, 0xdc],
  'hue-2': [0xf2, 0x93, 0xd4],
  'hue-3': [0xa9, 0xbd, 0xe8],
  tag: [0x54, 0x45, 0x1c],
} as const;

const { accent, back, broken, dim, good, ink, line, panel, tag, warning, wire } = colours;
const hues = ['hue-0', 'hue-1', 'hue-2', 'hue-3'] as const;
const tones: Readonly<Record<Health, Colour>> = {
  good,
  working: accent,
  warning,
  unknown: warning,
  broken,
  off: dim,
  unrevealed: dim,
};

const tinted = (colour: Colour, share: number) => mixed(colour, share, panel);
const paper = { inside: tinted(tag, 0.3), edge: mixed(warning, 0.55, wire) };
const dashes: Dashes = [4, 5];

/** @returns whether it has one of the classes, and the colour of its state and of its revision */
function classesOf(looks = '') {
  const all = looks.split(' ');
  const hue = hues.find((name) => all.includes(name));
  return {
    has: (...names: string[]) => names.some((name) => all.includes(name)),
    tone: Object.entries(tones).find(([health]) => all.includes(health))?.[1] ?? dim,
    hue: hue && colours[hue],
  };
}

/** As in a style sheet, a later rule overrides an earlier one. */
function cascade(first: Paint, ...rules: readonly (readonly [applies: boolean, paint: Paint])[]): Paint {
  return Object.assign({}, first, ...rules.flatMap(([applies, paint]) => (applies ? paint : [])));
}

export function paintOfShape(shape: Shape): Paint {
  const { health, kind, looks } = shape;
  const { has, hue, tone } = classesOf(`${kind} ${health} ${looks}`);
  if (kind === 'pod') return paintOfPod(shape);
  if (kind === 'note') return has('of-fact') ? {} : { inside: tinted(tone, 0.13) };
  return cascade(
    { inside: panel, edge: has('thing') ? wire : line, thickness: 1.25 },
    [has('a-service', 'a-route', 'a-volume'), { edge: ink, thickness: 1.5 }],
    [has('a-setting', 'a-role'), paper],
    [has('box', 'window'), { edge: mixed(wire, 0.55, line) }],
    [has('program'), { edge: line, inside: tinted(wire, 0.1) }],
    [isFilled(shape), { inside: tone }],
    [has('inner'), { edge: line, inside: back }],
    [has('box') && hue !== undefined, { edge: hue, inside: tinted(hue ?? panel, 0.08) }],
    [has('box') && has('a-namespace', 'a-release'), { inside: mixed(wire, 0.09, back) }],
    [has('box') && has('a-policy'), { edge: dim, inside: mixed(wire, 0.16, back), thickness: 4 }],
    [has('solid', 'read', 'changed') && !has('hued', 'copy', 'program'), { edge: accent, thickness: 2.25 }],
    [has('faulty') && !has('a-owner', 'window', 'copy'), { edge: tone, inside: tinted(tone, 0.08), thickness: 1.8 }],
    [has('missing'), { inside: undefined, dashes }],
  );
}

function paintOfPod(pod: Shape): Paint {
  const { has, hue, tone } = classesOf(`${pod.health} ${pod.looks}`);
  const edge = has('faulty') ? tone : (hue ?? tone);
  return cascade(
    { inside: panel, edge, thickness: 2 },
    [has('unready', 'ready', 'done'), { inside: tinted(edge, 0.16) }],
    [isFilled(pod), { inside: edge }],
    [has('waiting', 'starting', 'leaving', 'gone', 'wanted'), { dashes }],
    [has('leaving', 'gone', 'wanted', 'faded') && !has('faulty'), { edge: tinted(edge, 0.45) }],
  );
}

/** The light around a pod that the last command has read. */
export function paintOfGlow({ looks }: Shape): Paint {
  return classesOf(looks).has('read') ? { inside: tinted(accent, 0.1), edge: accent, thickness: 1.75 } : {};
}

/** It has the colour of its state, and dark letters on it. */
function isFilled({ health, kind, looks }: Shape): boolean {
  const { has } = classesOf(`${health} ${looks}`);
  if (kind === 'pod') return has('ready') && !has('faulty', 'faded');
  return has('copy') ? !has('faded', 'missing', 'unrevealed') : has('program') && has('solid') && has('good');
}

export function paintOfChip({ kind, looks }: Chip, { health }: Shape): Paint {
  const { has, hue, tone: own } = classesOf(looks);
  const tone = has(...Object.keys(tones)) ? own : tones[health];
  switch (kind) {
    case 'tag':
      return { inside: has('picked') ? tinted(accent, 0.3) : has('passed-over') ? tinted(wire, 0.2) : tag };
    case 'container':
    case 'door':
      return { inside: tinted(tone, 0.08), edge: tinted(tone, 0.6) };
    case 'file':
      return has('broken', 'off') ? { edge: tone, dashes } : paper;
    case 'gauge':
    case 'rule':
      return { inside: line };
    case 'level':
      return { inside: has('used') ? accent : has('reserved') ? tinted(accent, 0.4) : tone };
    case 'visit':
      return { inside: has('failed') ? broken : has('slow') ? warning : has('silent') ? line : (hue ?? good) };
  }
}

export function paintOfWire({ health, kind, looks = '' }: Wire): Paint {
  const { has, hue, tone } = classesOf(`${kind} ${health} ${looks}`);
  return cascade(
    { edge: hue ?? tone, thickness: kind === 'plane' ? 1.25 : 2.25 },
    [has('unrevealed', 'off'), { edge: wire }],
    [has('use', 'of-use'), { thickness: 1.6, ...(has('good') && { edge: dim }) }],
    [kind !== 'head' && (has('broken') || (has('use') && has('warning'))), { dashes: [3, 6] }],
  );
}

export function colourOfLabel({ font, looks, tone }: Label, shape: Shape): Colour {
  const [own, outer] = [classesOf(looks), classesOf(shape.looks)];
  if (own.has('on-visit') || (isFilled(shape) && (own.has('face') || outer.has('program')))) return panel;
  if (own.has('face') && shape.kind === 'pod') return paintOfPod(shape).edge ?? ink;
  if (tone) return tones[tone];
  if (own.has('hued')) return own.hue ?? outer.hue ?? ink;
  return own.has('quiet') || (font === 'text' && !outer.has('program')) ? dim : ink;
}
