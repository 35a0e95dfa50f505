/** The control plane in usual print: its components as pills or boxes with the API server in the middle, or one pill while it is closed. */

import { buttonOf, controlsAt } from '../../../../pictures/controls/control.ts';
import { type Component, type Copy, isTrouble, type Thing } from '../../../../pictures/facts/thing.ts';
import { emphasisOf } from '../../../../pictures/scene/emphasis.ts';
import { podSigns } from '../../../../pictures/scene/signs.ts';
import type { Point } from '../../../canvas.ts';
import { type Area, middleOf } from '../../../shapes.ts';
import { type Block, boxed, lines, total } from '../../parts/block.ts';
import { controlsOn } from '../../parts/controls.ts';
import { edgeOf, markOf, nameOf, stateOf, stateStyles } from '../../parts/look.ts';
import {
  firstThatFits,
  isEmpty,
  opening,
  type Phrase,
  restyled,
  separated,
  space,
  span,
  widthOf,
} from '../../parts/phrase.ts';
import { signsOf } from '../../parts/pods.ts';
import { connect, wayAlong } from '../flights.ts';
import { signOfCopy, signOfThing } from '../signs.ts';
import type { NodeBrush, Sketch } from '../sketch.ts';

const roles = ['scheduler', 'controllers', 'apiServer', 'etcd'] as const;
type Role = (typeof roles)[number];

/** The four components in one form, from left to right. */
export interface Plane {
  readonly blocks: readonly Block[];
  /** The words of the components in trouble are in it. */
  readonly hasWords: boolean;
  /** The least gap between two. */
  readonly gap: number;
}

interface Form {
  readonly hasWords?: boolean;
  readonly hasControls?: boolean;
  /** Of a pill. */
  readonly hasBrackets?: boolean;
  readonly isTight?: boolean;
  /** Of the copies in a box. */
  readonly hasMachines?: boolean;
}

const pillForms: readonly Form[] = [
  { hasWords: true, hasControls: true, hasBrackets: true },
  { hasWords: true, hasControls: true },
  { hasControls: true, hasBrackets: true },
  { hasControls: true },
  { hasWords: true, hasBrackets: true },
  { hasBrackets: true },
  {},
  { isTight: true },
];
const boxForms: readonly Form[] = [
  { hasWords: true, hasControls: true, hasMachines: true },
  { hasWords: true, hasControls: true },
  { hasControls: true },
];
const mostSigns = 4;

/** @returns undefined if no form of this height fits */
export function planeOf(brush: NodeBrush, width: number, isBoxed: boolean): Plane | undefined {
  for (const form of isBoxed ? boxForms : pillForms) {
    const blocks = roles.map((role) => (isBoxed ? boxOf(role, brush, form) : lines([pillOf(role, brush, form)])));
    const widths = blocks.map((block) => block.width);
    const gap = isBoxed || form.hasBrackets || form.isTight ? 1 : 3;
    if (total(widths, gap) <= width) return { blocks, gap, hasWords: form.hasWords === true };
  }
  return undefined;
}

/** The only copy of a component is drawn as the component, so it lends it its marks and its switch. */
function asDrawn(component: Component, { scene }: NodeBrush): Thing {
  const marked = component.copies.find(({ key }) => emphasisOf(key, scene));
  return marked && !emphasisOf(component.key, scene) ? { ...component, key: marked.key } : component;
}

function switchOf({ copies }: Component, brush: NodeBrush, { hasControls }: Form): Phrase {
  return hasControls && copies.length === 1 ? copies.flatMap((copy) => controlsOn(copy, brush)) : [];
}

/** The name, with a sign while something is wrong. */
export function labelOf(component: Component, brush: NodeBrush, isFramed = false): Phrase {
  const drawn = asDrawn(component, brush);
  const mark = markOf(drawn, brush.scene);
  const isWell = !isTrouble(component) && !component.isMissing;
  const sign = isEmpty(mark) && !isWell ? [span(signOfThing(component), stateStyles[component.health])] : mark;
  const name = nameOf(drawn, brush.scene, { isFramed });
  const isRed = component.health === 'broken' && !emphasisOf(drawn.key, brush.scene);
  return separated([sign, isRed ? restyled(name, 'bold', 'bad') : name]);
}

/** The word of a component that is not well, unless a note says more. */
export function troubleOf(component: Component, brush: NodeBrush): string {
  const keys = [component, ...component.copies].map(({ key }) => key);
  const isNoted = brush.scene.notes.some(({ at, moment }) => moment === 'cause' && keys.includes(at ?? ''));
  return !isNoted && (isTrouble(component) || component.isMissing) ? component.word : '';
}

/** Each of several copies is a sign, and the leader's is `◆`. One that has a switch is a button. */
export function copiesOf(
  { copies }: Component,
  brush: NodeBrush,
  { hasControls, hasMachines }: Form = {},
  gap = span(''),
): Phrase {
  const signOf = (copy: Copy): Phrase => {
    const sign = opening(copy.id, span(signOfCopy(copy), stateStyles[copy.health]));
    const control = hasControls ? controlsAt(brush.controls, copy).find((each) => each.kind === 'switch') : undefined;
    const click = control && ({ kind: 'touch', key: buttonOf(control).key } as const);
    const button = [span('[', 'accent'), sign, span(']', 'accent')].map((each) => ({ ...each, click }));
    return [
      ...(click ? button : [sign]),
      ...(hasMachines ? [opening(copy.id, span(`${click ? '' : ' '}${copy.name}`, 'dim'))] : []),
    ];
  };
  return copies.length > 1 ? separated(copies.map(signOf), gap) : [];
}

/** The pods that wait for a component: those without a node, and those that do not exist yet. */
export function backlogOf(role: Role, brush: NodeBrush): Phrase {
  const { missingCount, waiting } = brush.scene.plane;
  if (role === 'scheduler') return signsOf(waiting, brush, {}, span(''), mostSigns);
  if (role !== 'controllers') return [];
  const { wanted } = podSigns;
  return [span(missingCount > mostSigns ? `${wanted}×${missingCount}` : wanted.repeat(missingCount), 'warn')];
}

function pillOf(role: Role, brush: NodeBrush, form: Form): Phrase {
  const component = brush.scene.plane[role];
  const { style } = edgeOf(asDrawn(component, brush), brush.scene);
  const [left = '', right = ''] = !form.hasBrackets ? '' : component.isMissing ? '┆┆' : '()';
  return separated([
    [span(left, style)],
    labelOf(component, brush),
    copiesOf(component, brush),
    [span(form.hasWords ? troubleOf(component, brush) : '', stateStyles[component.health])],
    backlogOf(role, brush),
    switchOf(component, brush, form),
    [span(right, style)],
  ]);
}

/** A box says what its component does, until it has something more urgent to say. */
function boxOf(role: Role, brush: NodeBrush, form: Form): Block {
  const component = brush.scene.plane[role];
  const job = [span(brush.words.roles[role], 'dim')];
  const word = [span(form.hasWords ? troubleOf(component, brush) : '', stateStyles[component.health])];
  const news = separated([copiesOf(component, brush, form, space), word, backlogOf(role, brush)]);
  const inside = isEmpty(news) ? job : news;
  const width = Math.max(widthOf(inside), component.copies.length > 1 ? 0 : widthOf(job));
  return boxed({
    edge: edgeOf(asDrawn(component, brush), brush.scene),
    corner: switchOf(component, brush, form),
    label: labelOf(component, brush, true),
    inside: {
      width,
      height: 1,
      draw: (sheet, area) => sheet.phrase(area.x + Math.floor((area.width - widthOf(inside)) / 2), area.y, inside),
    },
  });
}

/** @returns the place of each component. The API server stands at `centre` if the others leave room for that. */
export function placesOf({ blocks, gap: least }: Plane, width: number, centre: number): Pick<Area, 'width' | 'x'>[] {
  const widths = blocks.map((block) => block.width);
  const [scheduler = 0, controllers = 0, hub = 0] = widths;
  const before = centre - Math.floor(hub / 2) - scheduler - controllers;
  const most = Math.min(3, Math.floor((width - total(widths)) / 3));
  const gap = Math.min(most, Math.max(least, Math.floor(before / 2)));
  const gaps = [gap, gap, most];
  let x = Math.max(0, Math.min(before - 2 * gap, width - total(widths) - total(gaps)));
  return widths.map((each, index) => {
    const place = { x, width: each };
    x += each + (gaps[index] ?? 0);
    return place;
  });
}

/**
 * @param busY  the row of the lines to the API server, if there is one
 * @returns     the cell at which those lines enter it
 */
export function drawPlane(sketch: Sketch, plane: Plane, area: Area, centre: number, busY: number | undefined): Point {
  const { scene, sheet, ways } = sketch;
  const { apiServer, etcd } = scene.plane;
  const { height, width, y } = area;
  const areas = placesOf(plane, width, centre).map((place) => ({ ...place, y, height }));
  const [, , hubArea = area, store = area] = areas;
  // A line that ends one or two cells beside another one looks like a mistake.
  const isNear = Math.abs(middleOf(hubArea) - centre) < hubArea.width / 2 - 1;
  const hub = { x: isNear ? centre : middleOf(hubArea), y };
  for (const [index, role] of roles.entries()) {
    const [component, own = area] = [scene.plane[role], areas[index]];
    plane.blocks[index]?.draw(sheet, own);
    for (const { key } of [component, ...component.copies]) sheet.areas.set(key, own);
    const door = { x: height > 1 ? own.x + 3 : middleOf(own), y };
    if (index < 2 && busY !== undefined && !component.isMissing)
      connect(sketch, keysOf(component), wayAlong(busY, door, hub));
  }
  const middleY = y + Math.floor(height / 2);
  const ends = [store.x, hubArea.x + hubArea.width - 1].map((x) => ({ x, y: middleY }));
  if (!etcd.isMissing) connect(sketch, keysOf(etcd), ends);
  for (const key of keysOf(apiServer)) ways.set(key, []);
  const left = store.x + store.width + 2;
  sheet.phrase(left, middleY, machinesOf(sketch, width - left));
  return hub;
}

function keysOf({ copies }: Component): string[] {
  return copies.map(({ key }) => key);
}

/** `on cp-1 [stop]`; empty if it is wider than `width` */
export function machinesOf(brush: NodeBrush, width: number): Phrase {
  const { scene, words } = brush;
  const forms = [true, false].map((hasControls) => {
    const named = scene.plane.machines.map((machine) => {
      const name = emphasisOf(machine.key, scene)
        ? nameOf(machine, scene)
        : [opening(machine.id, span(machine.name, 'dim'))];
      const state = isTrouble(machine) ? stateOf(machine) : markOf(machine, scene);
      return separated([name, state, hasControls ? controlsOn(machine, brush) : []]);
    });
    return named.length === 0 ? [] : separated([[span(words.on, 'dim')], ...named]);
  });
  return firstThatFits(forms, width);
}

/** The learner's kubectl, with a sign while it fails. */
export function kubectlOf({ scene }: NodeBrush): Phrase {
  const { you } = scene.plane;
  const sign = isTrouble(you) ? [span(signOfThing(you), stateStyles[you.health])] : markOf(you, scene);
  return separated([sign, isEmpty(sign) && !emphasisOf(you.key, scene) ? [span(you.name, 'dim')] : nameOf(you, scene)]);
}

/** `you ── kubectl ───▸ ( control plane, on cp-1 )`. @returns the cell at which the nodes' lines enter it */
export function drawClosedPlane(sketch: Sketch, { width, y }: Area, centre: number): Point {
  const { scene, sheet, words } = sketch;
  const { you } = scene.plane;
  const start = separated([[span(words.you, 'bold')], [span('──', 'border')], kubectlOf(sketch)]);
  const hosts = machinesOf(sketch, width - widthOf(start) - words.controlPlane.length - 11);
  const name = [span(words.controlPlane, 'bold'), span(isEmpty(hosts) ? '' : ',', 'dim')];
  const pill = separated([[span('(', 'border')], name, hosts, [span(')', 'border')]]);
  const x = Math.max(widthOf(start) + 4, Math.min(centre - Math.floor(widthOf(pill) / 2), width - widthOf(pill)));
  const length = x - widthOf(start) - 3;
  const open = scene.attention.calledNode
    ? span(`${'━'.repeat(length)}▸`, 'accent')
    : span(`${'─'.repeat(length)}▸`, 'border');
  const arrow = you.health === 'broken' ? span(`${'╌'.repeat(length)}✗`, 'bad') : open;
  sheet.phrase(0, y, separated([start, [arrow], pill]));
  return { x: Math.max(centre, x + 2), y };
}
