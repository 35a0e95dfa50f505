/** The wrong fixes that work in many tasks, and what a task may say about each. */

export const SHORT_CUTS = ['recreate', 'impostor', 'allRights', 'noPolicies', 'absurdValue'] as const;
export type ShortCutKind = (typeof SHORT_CUTS)[number];

export const RULINGS = ['refuse', 'remark', 'right'] as const;
export type Ruling = (typeof RULINGS)[number];

/** The tutor remarks on a short cut that has no ruling, and `verify` asks for one if it passes. */
export type Rulings = { readonly [Kind in ShortCutKind]?: Ruling | undefined } & {
  /** A fix that the next rollout undoes. No inventory shows it, so the tutor tries it in a copy of the cluster. */
  readonly untilRestart?: Ruling | undefined;
  /** Only `verify` tries these two; the tutor cannot notice them. */
  readonly withoutFile?: 'right' | undefined;
  readonly respelled?: 'refuse' | undefined;
};

export function rulingForAll(ruling: Ruling): Rulings {
  return Object.fromEntries(SHORT_CUTS.map((kind) => [kind, ruling]));
}

/** @returns the general rulings, overridden by those that `own` has */
export function overridden(general: Rulings | undefined, own: Rulings | undefined): Rulings {
  return { ...general, ...Object.fromEntries(Object.entries(own ?? {}).filter(([, ruling]) => ruling !== undefined)) };
}

/** The ways in which a repair can leave a cluster worse than a healthy one, the gravest first. Only incidents have a healthy cluster to compare with. */
export const HARMS = [
  'noWorkload',
  'lostData',
  'impostor',
  'allRights',
  'checksOff',
  'plainPassword',
  'privileges',
  'openNetwork',
  'noPolicies',
  'noProbe',
  'noLimits',
  'fewerReplicas',
  'fewerNodes',
  'pinnedAddress',
  'pinnedNode',
  'anyNode',
  'worseReleases',
] as const;
export type HarmKind = (typeof HARMS)[number];

/** The kinds of harm that the cause of an incident allows. A harm without a ruling is refused. */
export type CauseRulings = { readonly [Kind in HarmKind]?: 'right' | undefined } & {
  /** Deleting a guard that the cause has brought and its cure keeps. Without a ruling it passes, and `verify` asks for one. */
  readonly newGuard?: 'right' | 'refuse' | undefined;
  /** A repair that changes no file or template. Only `verify` reads this; the judge tries whether it lasts. */
  readonly unsaved?: 'right' | undefined;
};
