/** The layout of the panorama for SVG. Its places depend only on its width, so nothing jumps when the cluster changes. */
import type { Health } from '../../../tutor/health.ts';
import { isTrouble, type NodeBox, type Panorama } from '../../../tutor/panorama/panorama.ts';
import { captionsOfPods, cardsOfPanorama, stationsOf } from '../../../tutor/panorama/places.ts';
import { drawCards, drawRequests } from '../card-band.ts';
import {
  arrowhead,
  bottomOf,
  column,
  elbow,
  fitted,
  type Label,
  leftOf,
  type Point,
  pathOf,
  type Rectangle,
  rightOf,
  stateWords,
  topOf,
} from '../drawing.ts';
import { plainShape, type Sketch, shapeOf } from '../sketch.ts';
import { centred, drawBlock, drawPod, fontsOf, looksOf, tilesIn } from './shapes.ts';
import { drawStation } from './stations.ts';

const cardHeight = 40;
const partHeight = 26;
const stationHeight = 100;

export function drawPanorama(
  sketch: Sketch,
  picture: Panorama,
): { readonly nodesTop: number; readonly height: number } {
  const { isNarrow, width } = sketch;
  const { nodes, requests } = picture;
  const cardsTop = requests ? drawRequests(sketch, requests, !isNarrow) - 4 : 0;
  drawWay(sketch, picture, cardsTop);
  const nodesTop = cardsTop + cardHeight + 26;
  const nodeHeight = isNarrow ? 172 : 134;
  for (const [index, node] of nodes.entries()) {
    const place = column(index, nodes.length, { x: 0, width }, isNarrow ? 6 : 14);
    drawNode(sketch, node, { ...place, y: nodesTop, height: nodeHeight });
  }
  const bottom = drawPlane(sketch, picture, nodesTop + nodeHeight);
  const { others } = cardsOfPanorama(picture);
  return { nodesTop, height: others.length === 0 ? bottom : drawCards(sketch, others, bottom + 12) };
}

/** The visitor stands between the DNS, which it needs for names, and the Service. */
function drawWay(sketch: Sketch, picture: Panorama, y: number): void {
  const { isNarrow, shapes, width, wires, words } = sketch;
  const { dns, service, visitor } = cardsOfPanorama(picture);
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
  if (visitor)
    shapes.push({ ...shapeOf(sketch, visitor, 'visitor', caller, [centred(caller, font, visitor.name)]), looks: '' });
  if (visitor && dns) {
    const health = dns.isRemoved || dns.health === 'broken' ? 'broken' : dns.isLit ? 'good' : 'unrevealed';
    arrow([leftOf(caller), rightOf(names)], health, words.byName);
  }
  if (!service) return;
  if (visitor)
    arrow([rightOf(caller), leftOf(target)], service.isLit || dns?.isLit ? 'good' : 'unrevealed', words.byAddress);
  const labels: Label[] = [
    { ...centred(target, font, `${service.kind} ${service.name}`), y: 12 },
    { ...centred(target, font, stateWords(service), service.word), y: 28, tone: service.health },
  ];
  shapes.push(shapeOf(sketch, service, 'pill', target, labels, `${service.kind} ${service.name}`));
}

function drawNode(sketch: Sketch, node: NodeBox, area: Rectangle): void {
  const { isNarrow, shapes } = sketch;
  const { health, key, name, parts, pods } = node;
  const { x, y, width, height } = area;
  const [nameFont, stateFont] = fontsOf(sketch);
  const state =
    health === 'good' ? '' : fitted(isNarrow ? width - 12 : width / 2 - 6, stateFont, stateWords(node), node.word);
  const labels: Label[] = [
    { x: isNarrow ? 6 : 10, y: 15, text: fitted(width / 2, nameFont, name), font: nameFont },
    { x: width - 6, y: isNarrow ? 30 : 15, text: state, font: stateFont, tone: health, anchor: 'end' },
  ];
  const looks = `${looksOf(node)}${isTrouble(node) ? ' troubled' : ''}`;
  sketch.frames.push(plainShape(`frame ${key}`, 'node', area, { health, looks }));
  shapes.push({ ...shapeOf(sketch, node, 'row', { ...area, height: 28 }, labels), looks });
  sketch.places.set(key, area);

  const inner = { x: x + 6, width: width - 12 };
  const tiles = tilesIn({ ...inner, y: y + (isNarrow ? 38 : 24), height: isNarrow ? 52 : 60 }, pods.length);
  for (const [index, pod] of pods.entries()) drawPod(sketch, pod, tiles[index] ?? area);
  const captions = captionsOfPods(pods);
  for (const [index, caption] of captions.entries()) {
    const row = { ...column(index, captions.length, inner, 0), y: y + (isNarrow ? 92 : 84), height: 16 };
    const label = { ...centred(row, stateFont, caption.word), tone: caption.health };
    if (caption.word !== '') shapes.push(plainShape(`caption ${key} ${index}`, 'row', row, { labels: [label] }));
  }
  for (const [index, part] of parts.entries()) {
    const top = y + height - 6 - partHeight - (isNarrow ? (parts.length - 1 - index) * (partHeight + 3) : 0);
    const place = isNarrow ? inner : column(index, parts.length, inner, 6);
    drawBlock(sketch, part, 'part', { ...place, y: top, height: partHeight });
  }
}

/** A phone has two rows, with the API server and etcd in the first. @returns the y below it */
function drawPlane(sketch: Sketch, picture: Panorama, nodesBottom: number): number {
  const { nodes, plane } = picture;
  const { isNarrow, places, ways, width, wires } = sketch;
  const { apiServer, controllers, etcd, scheduler, you } = plane;
  const [busY, top, gap] = [nodesBottom + 17, nodesBottom + 34, 14];
  const inRow = isNarrow ? 2 : 4;
  for (const [index, station] of stationsOf(picture).entries()) {
    const y = top + (isNarrow && index < 2 ? stationHeight + gap : 0);
    drawStation(sketch, station, { ...column(index % inRow, inRow, { x: 0, width }, gap), y, height: stationHeight });
  }
  const laptop = { x: width - 88, y: busY - 12, width: 88, height: 24 };
  drawBlock(sketch, you, 'part', laptop);

  const [hub = laptop, store = laptop] = [places.get(apiServer.key), places.get(etcd.key)];
  const connect = (ends: readonly { readonly key: string }[], way: readonly Point[], isThere = true) => {
    if (isThere && !apiServer.isRemoved) wires.push({ kind: 'plane', health: 'unrevealed', path: pathOf(way) });
    for (const { key } of ends) ways.set(key, way);
  };
  for (const node of nodes) connect([node], elbow(bottomOf(places.get(node.key) ?? hub), topOf(hub), busY));
  for (const { copies, isRemoved, key } of [scheduler, controllers]) {
    const from = topOf(places.get(key) ?? hub);
    connect(copies, isNarrow ? elbow(from, bottomOf(hub)) : elbow(from, topOf(hub), busY), !isRemoved);
  }
  connect(etcd.copies, [leftOf(store), rightOf(hub)], !etcd.isRemoved);
  connect([you], [leftOf(laptop), [topOf(hub)[0], busY], topOf(hub)]);
  for (const { key } of apiServer.copies) ways.set(key, []);
  return top + (isNarrow ? 2 * stationHeight + gap : stationHeight);
}
