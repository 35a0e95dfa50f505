/** The commands that change only what is shown: overlays, reference windows and settings. */

import { say } from '../../core/outcomes.ts';
import type { Decision } from './outcome.ts';
import { isHelpShort, isXRayInTheWay } from './state.ts';

export type ViewCommand =
  | 'close'
  | 'compare'
  | 'fullHelp'
  | 'help'
  | 'language'
  | 'large'
  | 'map'
  | 'menuBack'
  | 'mouse'
  | 'timeline'
  | 'zoom';

export const viewDecisions: Readonly<Record<ViewCommand, Decision>> = {
  map: ({ overlay, state }) => [
    ...(isXRayInTheWay(state) ? [{ type: 'overlays.closed' } as const] : []),
    { type: 'zoom.changed', isZoomed: false },
    overlay === 'map' ? { type: 'overlay.closed' } : { type: 'overlay.opened', overlay: 'map' },
  ],
  timeline: () => [{ type: 'overlay.opened', overlay: 'timeline' }],
  compare: () => [{ type: 'comparison.toggled' }],
  help: ({ window }) => [window === 'help' ? { type: 'window.closed' } : { type: 'window.opened', window: 'help' }],
  fullHelp: (now) => (isHelpShort(now) ? [{ type: 'help.expanded' }] : []),
  close({ overlay, state, window }) {
    if (window) return [{ type: 'window.closed' }];
    return [{ type: overlay === 'xray' && state.xray.opened.length > 0 ? 'link.left' : 'overlay.closed' }];
  },
  menuBack: ({ state: { menu } }) => [
    menu.path.length === 0 ? { type: 'overlay.closed' } : { type: 'menu.navigated', path: menu.path.slice(0, -1) },
  ],

  language: ({ state }) => [{ type: 'language.chosen', language: state.language === 'en' ? 'es' : 'en' }],
  large: ({ state }) => [{ type: 'printSize.chosen', isLarge: !state.isLarge }],
  zoom: ({ state }) => [{ type: 'zoom.changed', isZoomed: !state.isZoomed }],
  mouse(now) {
    const hasMouse = !now.state.hasMouse;
    return [{ type: 'mouse.switched', hasMouse }, say(now, now.text.prompt[hasMouse ? 'mouseOn' : 'mouseOff'])];
  },
};
