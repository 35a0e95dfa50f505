/** The outlines of the shapes and chips of a drawing. */
import { type Chip, hexagon, type Shape } from '../../frame/drawing.ts';

const fold = 12;
const lid = 8;
/** How far the light of a pod reaches beyond it. */
const glow = 5;

export function Body({ shape }: { readonly shape: Shape }) {
  const { height, kind, width } = shape;
  switch (kind) {
    case 'text':
      return null;
    case 'pod':
      return <PodBody shape={shape} />;
    case 'document':
      return (
        <path
          className="body"
          d={`M0 0H${width - fold}l${fold} ${fold}V${height}H0ZM${width - fold} 0v${fold}h${fold}`}
        />
      );
    case 'disk': {
      const arc = (sweep: 0 | 1, x: number, y: number) => `A${width / 2} ${lid} 0 0 ${sweep} ${x} ${y}`;
      const outline = `M0 ${lid}${arc(1, width, lid)}V${height - lid}${arc(1, 0, height - lid)}Z`;
      return <path className="body" d={`${outline}M${width} ${lid}${arc(1, 0, lid)}`} />;
    }
    default: {
      const isRound = kind === 'capsule';
      const rx = isRound ? Math.min(height / 2, 26) : Math.min(kind === 'note' ? 7 : 11, width / 4);
      return <rect className="body" width={width} height={height} rx={rx} />;
    }
  }
}

function PodBody({ shape }: { readonly shape: Shape }) {
  const { height, tile = { ...shape, x: 0, y: 0 }, width } = shape;
  const points = hexagon(tile)
    .map(([x, y]) => [tile.x + x, tile.y + y])
    .join(' ');
  return (
    <>
      <rect className="glow" x={-glow} y={-glow} width={width + 2 * glow} height={height + 2 * glow} rx={10} />
      <polygon className="body" points={points} />
    </>
  );
}

const radii: Readonly<Record<Chip['kind'], number>> = {
  container: 5,
  door: 5,
  file: 2,
  gauge: 3,
  level: 3,
  rule: 0,
  tag: 0,
  visit: 3,
};

export function ChipView({ height, kind, looks, width, x, y }: Chip) {
  const className = `chip chip-${kind} ${looks}`;
  if (kind !== 'tag') return <rect className={className} x={x} y={y} width={width} height={height} rx={radii[kind]} />;
  return <path className={className} d={`M${x} ${y + height / 2}l8 ${-height / 2}H${x + width}v${height}H${x + 8}Z`} />;
}
