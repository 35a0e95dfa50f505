/** The control plane in usual print: its components as pills or boxes with the API server in the middle, or one pill while it is closed. */

import { type Component, isTrouble, type Thing } from '../../../../pictures/facts/thing.ts';
import { signOfCopy, signOfThing } from '../../../../pictures/scene/by-node/signs.ts';
import { emphasisOf } from '../../../../pictures/scene/emphasis.ts';
import { podSigns } from '../../../../pictures/scene/signs.ts';
import type { Point } from '../../../canvas.ts';
import { type Area, middleOf } from '../../../shapes.ts';
import { type Block, boxed, lines, total } from '../../parts/block.ts';
import { edgeOf, nameOf, stateOf, stateStyles } from '../../parts/look.ts';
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
import { connect, wayAlong } from '../flights.ts';
import type { NodeBrush, Said, Sketch } from '../sketch.ts';

const roles = ['scheduler', 'controllers', 'apiServer', 'etcd'] as const;
type Role = (typeof roles)[number];

/** The four components in one form, from left to right. */
interface Plane {
  readonly blocks: readonly Block[];
  /** The least gap between two. */
  readonly gap: number;
}

interface DrawnPlane {
  /** The cell at which the lines from the nodes enter the API server. */
  readonly hub: Point;
  readonly said: Said;
}

/**
 * Pills lose their brackets where they are too wide. The word of a trouble stands in a box, and below a pill.
 * @returns undefined if the boxes do not fit
 */
export function planeOf(brush: NodeBrush, width: number, isBoxed: boolean): Plane | undefined {
  const widthOfAll = (blocks: readonly Block[], gap: number) =>
    total(
      blocks.map((block) => block.width),
      gap,
    );
  const blocks = roles.map((role) => (isBoxed ? boxOf(role, brush) : lines([pillOf(role, brush, true)])));
  if (widthOfAll(blocks, 1) <= width) return { blocks, gap: 1 };
  if (isBoxed) return undefined;
  const bare = roles.map((role) => lines([pillOf(role, brush, false)]));
  return { blocks: bare, gap: widthOfAll(bare, 3) <= width ? 3 : 1 };
}

/** The only copy of a component is drawn as the component, so it lends it its marks. */
function asDrawn(component: Component, { scene }: NodeBrush): Thing {
  const marked = component.copies.find(({ key }) => emphasisOf(key, scene));
  return marked && !emphasisOf(component.key, scene) ? { ...component, key: marked.key } : component;
}

/** The name, with a sign while something is wrong. */
function labelOf(component: Component, brush: NodeBrush, isFramed = false): Phrase {
  const drawn = asDrawn(component, brush);
  const isWell = !isTrouble(component) && !component.isMissing;
  const sign = isWell ? [] : [span(signOfThing(component), stateStyles[component.health])];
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

/** Each of several copies is a sign, and the leader's is `★`. */
function copiesOf({ copies }: Component, gap = span('')): Phrase {
  const signs = copies.map((copy) => [opening(copy.id, span(signOfCopy(copy), stateStyles[copy.health]))]);
  return copies.length > 1 ? separated(signs, gap) : [];
}

/** The number of pods that wait for the scheduler. */
function backlogOf(role: Role, { scene, words }: NodeBrush): Phrase {
  const { total: count } = scene.plane.waiting;
  return role === 'scheduler' && count > 0 ? [span(`${podSigns.waiting} ${words.pods(count)}`, 'warn')] : [];
}

function pillOf(role: Role, brush: NodeBrush, hasBrackets: boolean): Phrase {
  const component = brush.scene.plane[role];
  const { style } = edgeOf(asDrawn(component, brush), brush.scene);
  const [left = '', right = ''] = !hasBrackets ? '' : component.isMissing ? '┆┆' : '()';
  const parts = [labelOf(component, brush), copiesOf(component), backlogOf(role, brush)];
  return separated([[span(left, style)], ...parts, [span(right, style)]]);
}

/** A box says what its component does, until it has something more urgent to say. */
function boxOf(role: Role, brush: NodeBrush): Block {
  const component = brush.scene.plane[role];
  const job = [span(brush.words.roles[role], 'dim')];
  const word = [span(troubleOf(component, brush), stateStyles[component.health])];
  const news = separated([copiesOf(component, space), word, backlogOf(role, brush)]);
  const inside = isEmpty(news) ? job : news;
  return boxed({
    edge: edgeOf(asDrawn(component, brush), brush.scene),
    label: labelOf(component, brush, true),
    inside: {
      width: Math.max(widthOf(inside), component.copies.length > 1 ? 0 : widthOf(job)),
      height: 1,
      draw: (sheet, area) => sheet.phrase(area.x + Math.floor((area.width - widthOf(inside)) / 2), area.y, inside),
    },
  });
}

/** @returns the place of each component. The API server stands at `centre` if the others leave room for that. */
function placesOf({ blocks, gap: least }: Plane, width: number, centre: number): Pick<Area, 'width' | 'x'>[] {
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

/** @param busY  the row of the lines to the API server, if there is one */
export function drawPlane(
  sketch: Sketch,
  plane: Plane,
  area: Area,
  centre: number,
  busY: number | undefined,
): DrawnPlane {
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
  const hosts = machinesOf(sketch, width - left);
  sheet.phrase(left, middleY, hosts);
  const components = height > 1 ? roles.map((role) => scene.plane[role]) : [];
  return { hub, said: [...components, ...(isEmpty(hosts) ? [] : scene.plane.machines)] };
}

function keysOf({ copies }: Component): string[] {
  return copies.map(({ key }) => key);
}

/** `on cp-1`; empty if it is wider than `width` */
function machinesOf({ scene, words }: NodeBrush, width: number): Phrase {
  const named = scene.plane.machines.map((machine) => {
    const name = emphasisOf(machine.key, scene)
      ? nameOf(machine, scene)
      : [opening(machine.id, span(machine.name, 'dim'))];
    return separated([name, isTrouble(machine) ? stateOf(machine) : []]);
  });
  return named.length === 0 ? [] : firstThatFits([separated([[span(words.on, 'dim')], ...named])], width);
}

/** The learner's kubectl, with a sign while it fails. */
export function kubectlOf({ scene }: NodeBrush): Phrase {
  const { you } = scene.plane;
  const sign = isTrouble(you) ? [span(signOfThing(you), stateStyles[you.health])] : [];
  return separated([sign, isEmpty(sign) && !emphasisOf(you.key, scene) ? [span(you.name, 'dim')] : nameOf(you, scene)]);
}

/** `you ── kubectl ───▸ ( control plane, on cp-1 )` */
export function drawClosedPlane(sketch: Sketch, { width, y }: Area, centre: number): DrawnPlane {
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
  return { hub: { x: Math.max(centre, x + 2), y }, said: isEmpty(hosts) ? [] : scene.plane.machines };
}
