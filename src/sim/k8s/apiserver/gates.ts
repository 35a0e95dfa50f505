/** The checks that a request passes, and how far it has come. Each step of a request marks its gate; no decision depends on the marks. */
import type { KubeObject } from '../api/types.ts';

export const GATES = [
  'connection',
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
  'storage',
] as const;

/** `handler`: something other than the storage answers, such as discovery, a review or a kubelet. */
export type Gate = (typeof GATES)[number] | 'handler';

export interface Checker {
  readonly kind: 'plugin' | 'webhook' | 'unreachableWebhook' | 'fairness' | 'impersonation' | 'escalation' | 'budget';
  readonly name: string;
}

export interface Progress {
  /** Where the request is, or where it was answered. */
  gate?: Gate;
  /** The last of mutation, validation and admission that this attempt has begun. */
  checked?: 'mutation' | 'validation' | 'admission' | undefined;
  refusedBy?: Checker | undefined;
  /** Why the credentials were rejected, or which binding allows the request. */
  accessReason?: string | undefined;
  mutations?: { readonly by: string; readonly before: KubeObject; readonly after: KubeObject }[] | undefined;
  /** The revision that its write has made. */
  revision?: number | undefined;
}

export function beginCheck(request: Progress, gate: NonNullable<Progress['checked']>): undefined {
  request.gate = gate;
  request.checked = gate;
}

/** A write starts, or starts again, by decoding its body and options. That counts as validation, although it precedes mutation. */
export function beginAttempt(request: Progress): undefined {
  request.gate = 'validation';
  request.checked = undefined;
  request.refusedBy = undefined;
  request.mutations = undefined;
}

export function noteMutation(request: Progress, by: string, before: KubeObject, after: KubeObject): undefined {
  request.mutations ??= [];
  request.mutations.push({ by, before, after });
}
