/** The signs of the scene as letters, because the font has none of them. */
import type { Point } from '../../../../ui/web/frame/drawing.ts';
import type { Polygon } from '../png.ts';
import { arc, disc, pointsOf, stroke } from './outlines.ts';

const centre: Point = [450, -360];
const radius = 330;
const ring = stroke(disc(centre, radius - 45), 90);

const lines = (...paths: string[]) => paths.flatMap((path) => stroke(pointsOf(path), 120));
const pie = (from: number, to: number) => [...ring, [centre, ...arc(centre, [radius, radius], [from, to])]];

const outlines: Readonly<Record<string, readonly Polygon[]>> = {
  '●': [disc(centre, radius)],
  '○': ring,
  '◌': stroke(disc(centre, radius - 45), 90, [70, 153]),
  '◐': pie(0.5, 1),
  '◑': pie(0, 0.5),
  '◕': pie(0, 0.75),
  '⊘': [...ring, ...lines('M260 -170L640 -550')],
  '▲': [pointsOf('M450 -690L800 -50L100 -50')],
  '◆': [pointsOf('M450 -700L790 -360L450 -20L110 -360')],
  '■': [pointsOf('M170 -640L730 -640L730 -80L170 -80')],
  '★': [pointsOf('M450 -720L535 -465L800 -465L585 -305L665 -50L450 -205L235 -50L315 -305L100 -465L365 -465')],
  '◢': [pointsOf('M770 -680L770 -40L130 -40')],
  '▼': [pointsOf('M100 -670L800 -670L450 -30')],
  '✓': lines('M160 -340L360 -110L760 -640'),
  '✗': lines('M200 -620L700 -100', 'M700 -620L200 -100'),
  '→': lines('M90 -330L780 -330', 'M550 -570L790 -330L550 -90'),
  '←': lines('M810 -330L120 -330', 'M350 -570L110 -330L350 -90'),
};

export const signs = Object.fromEntries(
  Object.entries(outlines).map(([sign, outline]) => [sign, { advance: 900, outline }]),
);
