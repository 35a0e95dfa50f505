/** The interface of admission plugins: what they receive, and what they return. */
import type { Kind } from '../../api/kind.ts';
import { forbidden } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { unlessWebhookDecides } from '../authorize/authorization-webhook.ts';
import type { ApiRequest, Server, User } from '../memory.ts';

export interface Admission {
  readonly server: Server;
  readonly request: ApiRequest;
  readonly user: User;
  readonly kind: Kind;
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly old: KubeObject | undefined;
  readonly warnings: string[];
  /** The mutating plugins run a second time, because a policy or webhook has changed the object. */
  readonly isReinvoked?: boolean;
}

export interface Refusal {
  readonly refused: Status;
  /** How often to retry before refusing, because the missing object may be created shortly. */
  readonly retries?: number;
}

/** The object, possibly changed, or the refusal. */
export type AdmissionResult = KubeObject | Refusal;

export type MutatingPlugin = (admission: Admission, object: KubeObject) => AdmissionResult;

export type ValidatingPlugin = (admission: Admission, object: KubeObject | undefined) => Status | undefined;

export function isRefusal(result: AdmissionResult): result is Refusal {
  return 'refused' in result;
}

/** `pods "web" is forbidden: detail` */
export function forbid({ kind, name }: Admission, detail: string, objectName = name): Status {
  return forbidden({ group: kind.group, resource: kind.plural }, objectName, detail);
}

/** Refuses because the authorizers have not allowed something. */
export function lacksRight(admission: Admission, detail: string): Status {
  return unlessWebhookDecides(admission.server.me, forbid(admission, detail));
}

/** Adds an annotation to the request's audit events. The first value of a key stays. */
export function annotate({ request: { audit } }: Admission, key: string, text: string): undefined {
  if (audit !== undefined) audit.annotations = { ...audit.annotations, [key]: audit.annotations?.[key] ?? text };
}

export function isNewPod({ kind, operation, subresource }: Admission): boolean {
  return kind.plural === 'pods' && kind.group === '' && operation === 'CREATE' && subresource === '';
}

export function isResize({ kind, subresource }: Admission): boolean {
  return kind.plural === 'pods' && subresource === 'resize';
}
