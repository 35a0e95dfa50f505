/** Where the user is in a menu of the sandbox. */

import type { MenuKind } from '../../core/screens.ts';

export interface MenuState {
  readonly kind: MenuKind;
  /** The choices so far, such as `['cut', 'node-1']`. */
  readonly path: readonly string[];
  readonly row: number;
}

export interface MenuEvents {
  'menu.navigated': { path: readonly string[] };
}
