/** The kinds of content of a page, a dialog and a lesson's figure. */
import { memo, useEffect, useRef } from 'react';
import { ChartView } from '../chart/view.tsx';
import { CloseUpView } from '../close-ups/view.tsx';
import type { Block, Line } from '../frame/frame.ts';
import { Control } from './controls.tsx';
import { DrawingView } from './drawing.tsx';
import { useHost, useWords } from './host.ts';
import { PageBlockView } from './page-blocks.tsx';
import { coloured, rich } from './text.tsx';

type Of<Kind> = Extract<Block, { kind: Kind }>;

export const Blocks = memo(function Blocks({ blocks = [] }: { readonly blocks: readonly Block[] | undefined }) {
  return blocks.map((block, index) => <BlockView key={index} block={block} />);
});

function BlockView({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case 'text':
      return <div className="prose">{rich(block.text)}</div>;
    case 'drawing':
      return <DrawingView drawing={block.drawing} />;
    case 'requests':
      return <Requests {...block} />;
    case 'slider':
      return <Slider {...block} />;
    case 'lines':
      return (
        <div className={block.startsAtEnd ? 'lines from-end' : 'lines'} tabIndex={0}>
          <div>
            {block.lines.map((line, index) => (
              <LineView key={index} {...line} />
            ))}
          </div>
        </div>
      );
    case 'chart':
      return <ChartView block={block} />;
    case 'closeUp':
      return <CloseUpView block={block} />;
    default:
      return <PageBlockView block={block} />;
  }
}

const LineView = memo(function LineView({ action, text }: Line) {
  return action ? <Control action={action}>{coloured(text)}</Control> : <div>{coloured(text.trimEnd() || ' ')}</div>;
});

function Requests({ answered, caption }: Of<'requests'>) {
  const words = useWords();
  return (
    <div className="requests">
      <div role="img" aria-label={words.requests(answered.filter(Boolean).length, answered.length)}>
        {answered.map((isAnswered, index) => (
          <i key={index} className={isAnswered ? 'good' : 'broken'}>
            {!isAnswered && '✗'}
          </i>
        ))}
      </div>
      <code>{caption}</code>
    </div>
  );
}

function Slider({ atUs, fromUs, label, toUs }: Of<'slider'>) {
  const { act } = useHost();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (input.current && !input.current.matches(':active')) input.current.valueAsNumber = atUs;
  }, [atUs]);
  return (
    <label className="slider">
      {label}
      <input
        ref={input}
        type="range"
        min={fromUs}
        max={toUs}
        step="any"
        aria-valuetext={label}
        onChange={({ target }) => act({ kind: 'lookAt', atUs: Math.round(target.valueAsNumber) })}
      />
    </label>
  );
}
