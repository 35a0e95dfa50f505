/** The events that every part of the tutor may send to the statechart. A feature declares its own events beside its state. */

import type { Preview } from '../../../lessons/texts/preview.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { CommandId } from '../../words/command-id.ts';
import type { TraceTop } from '../live-cluster/trace-scroll.ts';
import type { MenuKind, Screen, Window } from './screens.ts';

/** Makes events of a table from their types to their data; `unknown` stands for no data. */
export type EventOf<Table, Type extends keyof Table = keyof Table> = {
  [Each in Type]: { readonly type: Each } & Table[Each];
}[Type];

/** An overlay, with what it shows first. */
export type OverlayOpening =
  | { overlay: 'editor' | 'map' | 'pager' | 'timeline' }
  | { overlay: 'menu'; kind: MenuKind }
  | { overlay: 'trace'; top: TraceTop | undefined }
  | { overlay: 'why'; name: string }
  | { overlay: 'xray'; partId: string };

/** They only change a setting, a message or a selection. */
export interface CommonViewEvents {
  'terminal.resized': { width: number; height: number };
  'language.chosen': { language: Language };
  'printSize.chosen': { isLarge: boolean };
  'zoom.changed': { isZoomed: boolean };
  'mouse.switched': { hasMouse: boolean };

  /** The cluster or the shell has changed, so views read them again. */
  'frame.requested': unknown;
  'message.shown': { message: string; key?: string };
  'message.dismissed': unknown;
  'confirmation.asked': { command: string };
  'confirmation.dropped': unknown;

  'overlay.opened': OverlayOpening;
  /** `query` filters the window. */
  'window.opened': { window: Window; query?: string };
  'row.selected': { list: 'lessons' | 'menu' | 'palette' | 'skills' | 'why'; row: number };
}

export type CommonEvent =
  /** `how` is the word, or the key as the keymap names it; `argument` is what followed the word. */
  | { readonly type: 'command.given'; readonly command: CommandId; readonly how: string; readonly argument: string }
  | { readonly type: 'loading.began' | 'loading.progressed'; readonly sticky: string }
  | { readonly type: 'loading.previewed'; readonly preview: Preview }
  | { readonly type: 'loading.ended' }
  | { readonly type: 'screen.opened'; readonly screen: Screen }
  /** Opens a screen with another cluster and shell. */
  | { readonly type: 'workspace.opened'; readonly screen: Screen }
  | { readonly type: 'enter.pressed' }
  | { readonly type: 'slowly.began' | 'slowly.ended' }
  | { readonly type: 'overlay.closed' | 'overlays.closed' | 'window.closed' }
  | EventOf<CommonViewEvents>;
