/** What a machine can say about a step in the event trace. */

/**
 * A note that is translated, or that other code reads, is a kind with its values. `cluster/observe/note-words.ts` makes its sentence.
 * A pod or a Service is named `namespace/name`.
 */
export interface NoteValues {
  processStarted: unknown;
  /** `how` is the exit code or the signal. */
  processEnded: { readonly how: string };
  wroteAllRules: unknown;
  /** `more` counts the Services that are not named. */
  wroteRules: { readonly services: readonly string[]; readonly more: number };
  admitted: { readonly verb: string; readonly resource: string; readonly key: string; readonly user: string };
  deniedByAdmission: { readonly message: string | undefined };
  nodeRegistered: { readonly node: string };
  readinessChanged: { readonly container: string; readonly pod: string; readonly isReady: boolean };
  containerEnded: { readonly container: string; readonly pod: string; readonly how: string };
  etcdBecameLeader: { readonly term: number };
  etcdLostLeadership: { readonly term: number };
  etcdReady: { readonly member: string };
  etcdStopped: unknown;
}

export type NoteOf<Kind extends keyof NoteValues = keyof NoteValues> = {
  [Each in Kind]: { readonly kind: Each } & NoteValues[Each];
}[Kind];

/** A text is shown as it is in both languages, like the message of an event. */
export type Note = NoteOf | string;

export function isNote<Kind extends keyof NoteValues>(note: Note, kind: Kind): note is Extract<NoteOf, { kind: Kind }> {
  return typeof note !== 'string' && note.kind === kind;
}
