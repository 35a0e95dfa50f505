/** The layout of the panorama for SVG. Its places depend only on its width, so nothing jumps when the cluster changes. */

import { isTrouble, type Panorama, type Thing } from '../../pictures/panorama/panorama.ts';
import { stationsOf } from '../../pictures/panorama/places.ts';
import type { Health } from '../../words/health.ts';
import {
  arrowhead,
  bottomOf,
  column,
  elbow,
  type Label,
  leftOf,
  type Point,
  pathOf,
  type Rectangle,
  rightOf,
  stateWords,
  topOf,
} from '../frame/drawing.ts';
import { type Card, drawCards, drawRequests } from './cards.ts';
import { drawLinks } from './links.ts';
import { drawNode, nodeHeightOf } from './nodes.ts';
import { centred, drawBlock, fontsOf, looksOf } from './shapes.ts';
import { plainShape, type Sketch, shapeOf } from './sketch.ts';
import { drawStation } from './stations.ts';

const cardHeight = 40;

/** @returns the y at which the nodes begin, and the whole height */
export function layOut(sketch: Sketch, panorama: Panorama): { readonly nodesTop: number; readonly height: number } {
  const { isNarrow, isBigScreen, width } = sketch;
  const { nodes, requests } = panorama;
  const cardsTop = requests ? drawRequests(sketch, requests, isBigScreen && !isNarrow) - 4 : 0;
  const cardsBottom = isBigScreen ? drawWay(sketch, panorama, cardsTop) : drawWayAsCards(sketch, panorama, cardsTop);
  const nodesTop = cardsBottom > cardsTop ? cardsBottom + 26 : cardsTop;
  const nodeHeight = nodeHeightOf(sketch);
  for (const [index, node] of nodes.entries()) {
    const place = column(index, nodes.length, { x: 0, width }, isNarrow ? 6 : 14);
    drawNode(sketch, node, { ...place, y: nodesTop, height: nodeHeight });
  }
  const bottom = drawLinks(sketch, panorama, drawPlane(sketch, panorama, nodesTop + nodeHeight));
  const others = isBigScreen ? panorama.addons.map((addon): Card[] => [{ ...addon, shape: 'tag', kind: '' }]) : [];
  return { nodesTop, height: others.length === 0 ? bottom : drawCards(sketch, others, bottom + 12) };
}

/**
 * Outside a talk, the cards are drawn only if a visitor sends requests over them. kube-proxy only writes the Service's rules, so it stands off their way.
 * @returns the y below the cards
 */
function drawWayAsCards(sketch: Sketch, { proxy, service, visitor }: Panorama, top: number): number {
  if (!visitor || !service) return top;
  const { isNarrow, places, wires, words } = sketch;
  const way: Card[] = [
    { ...visitor, detail: undefined, shape: 'visitor', kind: '' },
    { ...service, shape: 'pill', kind: 'Service' },
  ];
  if (!proxy) return drawCards(sketch, [way], top);
  const writer: Card[] = [{ ...proxy, detail: proxy.detail ?? words.writesRules, shape: 'part', kind: 'kube-proxy' }];
  const bottom = isNarrow
    ? drawCards(sketch, [way], drawCards(sketch, [writer], top) + 16)
    : drawCards(sketch, [way, writer], top);
  const [from, to] = [places.get(proxy.key), places.get(service.key)];
  if (!from || !to) return bottom;
  const [x] = topOf(to);
  const arrow: Point[] = isNarrow ? [[x, bottomOf(from)[1]], topOf(to)] : [leftOf(from), rightOf(to)];
  for (const path of [pathOf(arrow), arrowhead(arrow)]) wires.push({ kind: 'plane', health: 'unrevealed', path });
  return bottom;
}

/** The visitor stands between the DNS, which it needs for names, and the Service. @returns the y below them */
function drawWay(sketch: Sketch, panorama: Panorama, y: number): number {
  const { isNarrow, shapes, width, wires, words } = sketch;
  const { dns, requests, service, visitor } = panorama;
  const [, font] = fontsOf(sketch);
  const [small, toName, toAddress] = isNarrow ? [62, 24, 24] : [80, 92, 60];
  const names = { x: 0, y, width: small, height: cardHeight };
  const caller = { ...names, x: small + toName };
  const left = caller.x + small + toAddress;
  const target = { ...names, x: left, width: Math.min(250, width - left) };
  const arrow = (way: readonly [Point, Point], health: Health, text: string) => {
    wires.push({ kind: 'request', health, path: pathOf(way) }, { kind: 'head', health, path: arrowhead(way) });
    const area = { x: (way[0][0] + way[1][0]) / 2 - toName / 2, y, width: toName, height: 16 };
    const said = health === 'broken' ? `✗ ${text}` : text;
    const labels = [{ ...centred(area, font, said, text), tone: health === 'unrevealed' ? undefined : health }];
    if (!isNarrow) shapes.push(plainShape(text, 'row', area, { labels }));
  };
  if (dns) drawBlock(sketch, dns, 'pill', names);
  if (visitor) drawVisitor(sketch, visitor, caller);
  if (visitor && dns) {
    const health = dns.isRemoved || dns.health === 'broken' ? 'broken' : dns.isLit ? 'good' : 'unrevealed';
    arrow([leftOf(caller), rightOf(names)], health, words.byName);
  }
  if (!service) return y + cardHeight;
  const isDeadEnd = service.health === 'broken' && requests?.seconds.at(-1) === 'failed' && service.wires.length === 0;
  const isInUse = (service.isLit || dns?.isLit) && requests?.seconds.at(-1) !== 'silent';
  const health = isDeadEnd ? 'broken' : isInUse ? 'good' : 'unrevealed';
  if (visitor) arrow([rightOf(caller), leftOf(target)], health, words.byAddress);
  const labels: Label[] = [
    { ...centred(target, font, `Service ${service.name}`), y: 12 },
    { ...centred(target, font, stateWords(service), service.word), y: 28, tone: service.health },
  ];
  const shape = shapeOf(sketch, service, 'pill', target, labels, `Service ${service.name}`);
  shapes.push(service.isRemoved ? { ...shape, looks: looksOf(sketch, service) } : shape);
  return y + cardHeight;
}

/** Below its name stands why it is silent, or else its node. */
function drawVisitor(sketch: Sketch, visitor: Thing, area: Rectangle): void {
  const { detail = '', health, isRemoved, name, word } = visitor;
  const title = centred(area, fontsOf(sketch)[1], name);
  const below: Label = word === '' ? centred(area, 'text', detail) : { ...centred(area, 'text', word), tone: health };
  const labels =
    below.text === ''
      ? [title]
      : [
          { ...title, y: 12 },
          { ...below, y: 28 },
        ];
  const looks = isRemoved || isTrouble(visitor) ? looksOf(sketch, visitor) : '';
  sketch.shapes.push({ ...shapeOf(sketch, visitor, 'visitor', area, labels), looks });
}

/** A phone has two rows, with the API server and etcd in the first. @returns the y below it */
function drawPlane(sketch: Sketch, panorama: Panorama, nodesBottom: number): number {
  const { nodes, plane } = panorama;
  const { isNarrow, places, ways, width, wires } = sketch;
  const { apiServer, controllers, etcd, scheduler, you } = plane;
  const [busY, top, gap] = [nodesBottom + 17, nodesBottom + 34, 14];
  const inRow = isNarrow ? 2 : 4;
  const stationHeight = sketch.isBigScreen ? 100 : 88;
  for (const [index, station] of stationsOf(panorama).entries()) {
    const y = top + (isNarrow && index < 2 ? stationHeight + gap : 0);
    drawStation(
      sketch,
      station,
      { ...column(index % inRow, inRow, { x: 0, width }, gap), y, height: stationHeight },
      panorama.links,
    );
  }
  const laptop = { x: width - 88, y: busY - 12, width: 88, height: 24 };
  drawBlock(sketch, you, 'part', laptop);

  const [hub = laptop, store = laptop] = [places.get(apiServer.key), places.get(etcd.key)];
  const connect = (ends: readonly { readonly key: string }[], way: readonly Point[], isThere = true) => {
    if (isThere && !apiServer.isRemoved) wires.push({ kind: 'plane', health: 'unrevealed', path: pathOf(way) });
    for (const { key } of ends) ways.set(key, way);
  };
  for (const node of nodes)
    connect([node], elbow(bottomOf(places.get(node.key) ?? hub), topOf(hub), busY), !node.isRemoved);
  for (const { copies, isRemoved, key } of [scheduler, controllers]) {
    const from = topOf(places.get(key) ?? hub);
    connect(copies, isNarrow ? elbow(from, bottomOf(hub)) : elbow(from, topOf(hub), busY), !isRemoved);
  }
  connect(etcd.copies, [leftOf(store), rightOf(hub)], !etcd.isRemoved);
  connect([you], [leftOf(laptop), [topOf(hub)[0], busY], topOf(hub)]);
  for (const { key } of apiServer.copies) ways.set(key, []);
  return top + (isNarrow ? 2 * stationHeight + gap : stationHeight);
}
