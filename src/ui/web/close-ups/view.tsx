/** Draws a close-up. */
import { DrawingView } from '../view/drawing.tsx';
import type { CloseUpBlock } from './blocks.ts';

export function CloseUpView({ block }: { readonly block: CloseUpBlock }) {
  return <DrawingView drawing={block.drawing} />;
}
