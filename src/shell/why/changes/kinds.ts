import type { Finding } from '../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../sim/diagnosis/refs.ts';

export interface ChangedField {
  /** `containers.0.image` */
  readonly path: string;
  /** null if the field was removed; absent for a Secret. */
  readonly value?: unknown;
}

/** The lines that are new; if there are none, those that are gone. */
export interface ChangedLines {
  readonly texts: readonly string[];
  readonly areRemoved: boolean;
}

/** The command that has made a change. */
export interface Typed {
  readonly host: string;
  readonly line: string;
}

/** `resource` and `name` are those of the request's path. */
type OnObject = { subject: Ref; resource: string; name: string; typed?: Typed };
type OnFile = { host: string; path: string; typed?: Typed };

/** The kinds of finding of this folder, each with its evidence. */
export interface ChangesKinds {
  notProven: { change: Finding };
  /** `restartFails`: a plain restart in place of the change has given the same fault. */
  trigger: { change: Finding; restartFails: boolean };
  injected: { fault: string };
  fileCreated: OnFile;
  fileWritten: OnFile & { lines: ChangedLines | undefined };
  fileRemoved: { host: string; path: string };
  unitAsked: { host: string; verb: string; unit: string };
  ran: { host: string; commandLine: string };
  signalled: { signal: string; process: string };
  created: OnObject;
  deleted: OnObject;
  evicted: OnObject;
  changed: OnObject & { fields: readonly ChangedField[]; lines: ChangedLines | undefined };
}

declare module '../../../sim/diagnosis/finding.ts' {
  interface Kinds extends ChangesKinds {}
}
