/** The kinds of finding of this folder, each with its evidence. */
export interface LimitsKinds {
  limitMet: { place: string; sentence: string };
  settingsNotSimulated: { component: string; settings: string; isFatal: boolean };
  moreLimits: { count: number };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends LimitsKinds {}
}
