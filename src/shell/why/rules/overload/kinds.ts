import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface OverloadKinds {
  requestIsSlow: { subject: Ref; client: Ref; seconds: string };
  queuesUp: { subject: Ref; seconds: string };
  needsCores: { needed: string; granted: string };
  multipliesLoad: { subject: Ref; request: string };
  isThrottled: { subject: Ref; limit: string };
  usesOneCore: { subject: Ref };
  fillsNode: { subject: Ref; node: string };
  takesCores: { subject: Ref; namespace: string | undefined; node: string; cores: string };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends OverloadKinds {}
}
