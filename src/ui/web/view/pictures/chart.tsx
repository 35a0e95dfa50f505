/** Draws a statechart. A token glides to its new place, because its element stays and only its transform changes. */
import type { CSSProperties } from 'react';
import { glyphs } from '../../../words/health.ts';
import { type ArrowShape, type ChartBlock, lineHeight, nameHeight, tokenHeight } from '../../frame/chart.ts';

export function ChartView({ block }: { readonly block: ChartBlock }) {
  const { caption } = block;
  return (
    <>
      {caption && (
        <p className="chart-caption">
          <strong>{caption.title}</strong>
          {caption.asides.map(({ health, text }) => (
            <span key={text} data-health={health}>{`${glyphs[health]} ${text}`}</span>
          ))}
        </p>
      )}
      <Drawing block={block} />
    </>
  );
}

function Drawing({ block }: { readonly block: ChartBlock }) {
  const { arrows, description, height, states, tokens, width } = block;
  const size: CSSProperties & Record<'--natural', string> = { '--natural': `${height}px` };
  return (
    <svg
      className="chart"
      style={block.caption && size}
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      role="img"
      aria-label={description}
    >
      {[...arrows]
        .sort((a, b) => Number(a.isLit) - Number(b.isLit))
        .map((arrow) => (
          <ArrowView key={arrow.key} arrow={arrow} />
        ))}
      {states.map(({ isHeld, name, ...box }) => (
        <g key={name} className={isHeld ? 'chart-state chart-held' : 'chart-state'}>
          <rect {...box} rx={12} />
          <text x={box.x + box.width / 2} y={box.y + Math.min(nameHeight, box.height) / 2}>
            {name}
          </text>
        </g>
      ))}
      {tokens
        .toSorted((a, b) => (a.key < b.key ? -1 : 1))
        .map(({ health, isActor, key, name, width: wide, x, y }) => (
          <g
            key={key}
            className={isActor ? 'chart-token chart-actor' : 'chart-token'}
            data-health={health}
            style={{ transform: `translate(${x}px, ${y}px)` }}
          >
            <rect x={-wide / 2} y={-tokenHeight / 2} width={wide} height={tokenHeight} rx={tokenHeight / 2} />
            <text x={10 - wide / 2}>{glyphs[health]}</text>
            <text x={5}>{name}</text>
          </g>
        ))}
    </svg>
  );
}

function ArrowView({ arrow: { isLit, label, leader, path } }: { readonly arrow: ArrowShape }) {
  return (
    <g className={isLit ? 'chart-arrow chart-lit' : 'chart-arrow'}>
      <path d={path} />
      {leader && <path className="chart-leader" d={leader} />}
      {label.lines.map((line, index) => (
        <text key={line} x={label.x} y={label.y + index * lineHeight} textAnchor={label.anchor}>
          {line}
        </text>
      ))}
    </g>
  );
}
