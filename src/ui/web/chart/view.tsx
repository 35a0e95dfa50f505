/** Draws a statechart. */
import { DrawingView } from '../view/drawing.tsx';
import type { ChartBlock } from './blocks.ts';

export function ChartView({ block }: { readonly block: ChartBlock }) {
  return <DrawingView drawing={block.drawing} />;
}
