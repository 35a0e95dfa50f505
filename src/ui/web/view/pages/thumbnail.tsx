/** A lesson's cluster in small, with the shapes and places of the scene: the Service above, nodes with pods in the middle, the control plane below. */
import type { ClusterPart, Thumbnail } from '../../frame/thumbnail.ts';

const mostNodes = 4;

export function ThumbnailView({ controlPlanes, isIncident, lit, workers }: Thumbnail) {
  const count = Math.max(1, Math.min(workers, mostNodes));
  const step = Math.min(37, 110 / count);
  const middles = Array.from({ length: count }, (_, index) => 60 + (index - (count - 1) / 2) * step);
  const each = (draw: (x: number) => string) => middles.map(draw).join('');
  const half = step / 2 - 2;
  const members: readonly (readonly [number, number])[] =
    controlPlanes > 1
      ? [
          [102, 63.5],
          [96.5, 73],
          [107.5, 73],
        ]
      : [[102, 63.5]];
  const copies = controlPlanes > 1 ? [53, 60, 67] : [60];
  const part = (name: ClusterPart, style: 'box' | 'line' | 'solid', path: string) => (
    <path className={lit.includes(name) ? `${style} lit` : style} d={path} />
  );
  return (
    <svg className={isIncident ? 'thumbnail incident' : 'thumbnail'} viewBox="0 0 120 82" aria-hidden="true">
      <path className="line" d={`${each((x) => `M${x} 54v4H60`)}v5M20 70h76`} />
      {part(
        'nodes',
        'box',
        each((x) => box(x - half, 26, 2 * half, 28, 4)),
      )}
      {part(
        'wires',
        'line',
        each((x) => `M${60 + (x - 60) / 4} 14C${60 + (x - 60) / 4} 24 ${x} 16 ${x} 31`),
      )}
      {part('service', 'box', box(42, 4, 36, 10, 5))}
      {part(
        'pods',
        'solid',
        each((x) => hexagon(x, 38, 7)),
      )}
      {lit.includes('volumes')
        ? part(
            'volumes',
            'box',
            each((x) => `M${x - 6} 46v3a6 2 0 0 0 12 0v-3a6 2 0 0 0-12 0a6 2 0 0 0 12 0`),
          )
        : part(
            'agents',
            'solid',
            each((x) => box(x - half + 3, 48, half - 4, 3, 1.5) + box(x + 1, 48, half - 4, 3, 1.5)),
          )}
      {part('scheduler', 'box', box(6, 63, 14, 14, 3.5) + hexagon(13, 70, 3.5))}
      {part('controllers', 'box', `${box(25, 63, 14, 14, 3.5)}M35 70a3 3 0 1 1-3-3h2`)}
      {part('apiserver', 'box', box(45, 63, 30, 14, 4))}
      {part('apiserver', 'solid', copies.map((x) => circle(x, 70, 2.2)).join(''))}
      {part('etcd', 'box', circle(102, 70, 6.5))}
      {part('etcd', 'solid', members.map(([x, y]) => circle(x, y, 3)).join(''))}
      {isIncident && <path className="line lit cross" d="M57.5 6.5l5 5m0-5l-5 5" />}
    </svg>
  );
}

function box(x: number, y: number, width: number, height: number, radius: number): string {
  const corner = (dx: number, dy: number) => `a${radius} ${radius} 0 0 1 ${dx * radius} ${dy * radius}`;
  const [across, down] = [width - 2 * radius, height - 2 * radius];
  return `M${x + radius} ${y}h${across}${corner(1, 1)}v${down}${corner(-1, 1)}h${-across}${corner(-1, -1)}v${-down}${corner(1, -1)}z`;
}

function circle(x: number, y: number, radius: number): string {
  return box(x - radius, y - radius, 2 * radius, 2 * radius, radius);
}

export function hexagon(x: number, y: number, radius: number): string {
  const [across, down] = [Math.round(8.66 * radius) / 10, radius / 2];
  return `M${x} ${y - radius}l${across} ${down}v${radius}l${-across} ${down}l${-across} ${-down}v${-radius}z`;
}
