/** The screens, and the views that open over them. */

export const SCREENS = [
  'welcome',
  'list',
  'skills',
  'sandbox',
  'lesson',
  'textPage',
  'talk',
  'examStart',
  'exam',
  'examResult',
] as const;

export type Screen = (typeof SCREENS)[number];

/** Views that open over a screen. `map` only switches the screen's scene between its two arrangements. */
export const OVERLAYS = ['map', 'xray', 'trace', 'timeline', 'why', 'menu', 'editor', 'pager'] as const;

export type Overlay = (typeof OVERLAYS)[number];

/** Reference pages, which also open over an overlay. */
export const WINDOWS = ['glossary', 'help'] as const;

export type Window = (typeof WINDOWS)[number];

/** The overlays that show the cluster. */
export type ClusterOverlay = Exclude<Overlay, 'editor' | 'menu' | 'pager'>;

export function isClusterOverlay(overlay: Overlay | undefined): overlay is ClusterOverlay {
  return overlay !== undefined && overlay !== 'editor' && overlay !== 'menu' && overlay !== 'pager';
}

/** Where the machine is, by region. */
export interface ActiveStates {
  readonly screen: Screen;
  readonly isImprovising: boolean;
  readonly overlay: Overlay | undefined;
  readonly window: Window | undefined;
  readonly isLoading: boolean;
}

export type MenuKind = 'faults' | 'sandbox';
