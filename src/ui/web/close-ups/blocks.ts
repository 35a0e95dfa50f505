/** The close-ups, as blocks of the X-ray. */
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';
import type { TabView } from '../../pictures/xray/inspection.ts';
import type { Text } from '../../tutor/app/text/text.ts';
import type { SceneBlock } from '../scene/block.ts';

export interface CloseUpBlock {
  readonly kind: 'closeUp';
  readonly closeUp: CloseUp;
  /** The close-up is shown with the scene, and has only its headline and the main part of its drawing. */
  readonly isCompact?: boolean;
  readonly heading?: SceneBlock['heading'];
  readonly controls?: readonly PictureControl[];
}

/** @returns undefined if the tab is no close-up */
export function closeUpBlocks(view: TabView, { text }: { readonly text: Text }): CloseUpBlock[] | undefined {
  return view.kind === 'closeUp' ? [{ kind: 'closeUp', closeUp: view.describe(text.xray.closeUps) }] : undefined;
}
