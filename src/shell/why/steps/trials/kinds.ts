import type { NoEvidence, Statement } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface TrialsKinds {
  cures: { edit: Statement; result: Statement; seconds: number };
  editWithout: { field: string };
  editSets: { field: string; value: string };
  editWith: { setting: Statement };
  editInstead: { edit: Statement; old: string };
  editBoth: { one: Statement; other: Statement };
  editIn: { edit: Statement; object: Ref };
  editRestart: { subject: Ref };
  editNewRun: NoEvidence;
  curedReady: { subject: Ref };
  curedComplete: { subject: Ref };
  curedWorks: { subject: Ref };
  curedRequest: NoEvidence;
  curedFault: NoEvidence;
  mustBeReplaced: { subject: Ref };
  noCure: { count: number };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends TrialsKinds {}
}
