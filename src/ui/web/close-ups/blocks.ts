/** The close-ups, as blocks of the X-ray. */
import type { TabView } from '../../tutor/xray/inspection.ts';
import type { Drawing } from '../drawing/drawing.ts';
import type { Block } from '../frame/frame.ts';
import type { PageScene } from '../frame/parts.ts';

export interface CloseUpBlock {
  readonly kind: 'closeUp';
  readonly drawing: Drawing;
}

/** @returns undefined if the tab has no close-up */
export function closeUpBlocks(_view: TabView, _scene: PageScene): Block[] | undefined {
  return undefined;
}
