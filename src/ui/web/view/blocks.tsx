/** The kinds of content of a page, a dialog and a lesson's figure. */
import { memo } from 'react';
import { ChartView } from '../chart/view.tsx';
import { CloseUpView } from '../close-ups/view.tsx';
import type { Block } from '../frame/frame.ts';
import { CaptionView } from '../scene/caption.tsx';
import { SceneView } from '../scene/view.tsx';
import { DataBlockView } from './data-blocks.tsx';
import { DrawingView } from './drawing.tsx';
import { PageBlockView } from './page-blocks.tsx';
import { ControlBar } from './picture-controls.tsx';
import { rich } from './text.tsx';
import { TrackView } from './track.tsx';

export const Blocks = memo(function Blocks({ blocks = [] }: { readonly blocks: readonly Block[] | undefined }) {
  return blocks.map((block, index) => <BlockView key={index} block={block} />);
});

function BlockView({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case 'text':
      return <div className="prose">{rich(block.text)}</div>;
    case 'drawing':
      return <DrawingView drawing={block.drawing} />;
    case 'scene':
      return <SceneView block={block} />;
    case 'caption':
      return <CaptionView block={block} />;
    case 'figure':
      return (
        <div className="figure">
          <Blocks blocks={block.blocks} />
        </div>
      );
    case 'controls':
      return <ControlBar controls={block.controls} />;
    case 'track':
      return <TrackView {...block} />;
    case 'line':
    case 'subtitle':
    case 'table':
    case 'definitions':
    case 'tree':
    case 'code':
    case 'disclosure':
    case 'matrix':
      return <DataBlockView block={block} />;
    case 'chart':
      return <ChartView block={block} />;
    case 'closeUp':
      return <CloseUpView block={block} />;
    default:
      return <PageBlockView block={block} />;
  }
}
