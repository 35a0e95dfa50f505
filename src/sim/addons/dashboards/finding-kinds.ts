import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface DashboardsKinds {
  openDashboard: { subject: Ref; user: string; binding: string };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends DashboardsKinds {}
}
