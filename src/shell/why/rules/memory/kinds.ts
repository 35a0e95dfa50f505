import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface MemoryKinds {
  outOfMemory: { subject: Ref; victim: Ref };
  belowOwnLimit: { container: string; limit: string };
  wasEvicted: { pod: string };
  tookMemory: { pod: string; owner: Ref | undefined; used: string; total: string };
  takesMemory: {
    subject: Ref;
    namespace: string | undefined;
    pods: number;
    used: string;
    total: string;
    limit: string | undefined;
  };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends MemoryKinds {}
}
