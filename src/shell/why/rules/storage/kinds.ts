import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface StorageKinds {
  volumeTaken: { subject: Ref; claim: string };
  volumeNotSelected: { subject: Ref; selector: string };
  unbound: { subject: Ref; error: string };
  volumeUnfit: { subject: Ref; problem: string };
  volumeReleased: { subject: Ref };
  notGrown: { subject: Ref; wanted: string; size: string; error: string };
  stillUses: { subject: Ref };
  nfsRefuses: { subject: Ref; reason: string };
  driverMissing: { driver: string; node: string };
  notReclaimed: { subject: Ref; error: string };
  dataNotKept: { subject: Ref; directory: string; claim: string; mountPath: string | undefined };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends StorageKinds {}
}
