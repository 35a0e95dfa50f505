/** The part of the statechart's context and of the view model that every part of the tutor may read. A feature adds its own fields to them. */

import type { Preview } from '../../../lessons/texts/preview.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { ClusterProvider } from '../live-cluster/cluster-provider.ts';
import type { Policy } from './policy.ts';
import type { ActiveStates, Overlay } from './screens.ts';
import { isClusterOverlay } from './screens.ts';

interface Settings {
  readonly language: Language;
  readonly width: number;
  readonly height: number;
  /** Large print for a projector: fewer items with more space. */
  readonly isLarge: boolean;
  /** The shell's output takes the room of the text and the scene. */
  readonly isZoomed: boolean;
  /** False leaves the mouse to the terminal, for selecting text. */
  readonly hasMouse: boolean;
  /** All views of the cluster stand beside the shell, as in the page. Otherwise only the map and the X-ray do. */
  readonly hasViewsBeside: boolean;
}

export interface CommonState extends Settings {
  /** Counts the changes of the cluster and the shell, so that views read them again. */
  readonly frame: number;
  /** Counts how often the learner has turned to a text, or asked for it again. Each time brings back the picture. */
  readonly textTurn: number;
  /** A notice that stays until the next key. */
  readonly message: string;
  /** Lets whoever has shown the message know it again, to take it back. */
  readonly messageKey?: string | undefined;
  /** Like `message`, but stays until it no longer applies. */
  readonly sticky: string;
  /** The preview covers the screen while a cluster is set up. */
  readonly preview: Preview | undefined;
  /** The command that waits to be given again, as confirmation. */
  readonly asking: string | undefined;
  /** The value of `asking` when the last command was given. */
  readonly askedBefore: string | undefined;
  /** A replay is playing, so Enter goes to its next hop. */
  readonly isSlowly: boolean;
  /** The open overlays, the visible one last. */
  readonly overlays: readonly Overlay[];
}

export interface CommonModel extends ActiveStates {
  readonly policy: Policy;
  readonly state: CommonState;
  readonly cluster: ClusterProvider;
}

/** The fields that decide which view the user sees. */
export type OnScreen = Omit<CommonModel, 'cluster' | 'isLoading'>;

/** Whether the user sees a prompt and types in it. */
export function isAtPrompt({ overlay, policy, window, isImprovising, state }: OnScreen): boolean {
  const isBeside = overlay === 'map' || overlay === 'xray' || (state.hasViewsBeside && isClusterOverlay(overlay));
  if (window || (overlay && !isBeside)) return false;
  return policy.isScripted ? isImprovising : policy.words.length > 0;
}
