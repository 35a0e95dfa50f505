/** The kinds of content of a page, a dialog and a lesson's figure. */
import { memo } from 'react';
import type { Block } from '../../frame/frame.ts';
import { rich } from '../parts/text.tsx';
import { ChartView } from '../pictures/chart.tsx';
import { CloseUpView } from '../pictures/close-ups/view.tsx';
import { DrawingView } from '../pictures/drawing.tsx';
import { ControlBar } from '../pictures/picture-controls.tsx';
import { CaptionView } from '../pictures/scene/caption.tsx';
import { SceneView } from '../pictures/scene/view.tsx';
import { DataBlockView } from './data-blocks.tsx';
import { PageBlockView } from './page-blocks.tsx';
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
