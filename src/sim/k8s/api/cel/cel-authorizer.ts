/**
 * The CEL authorizer library: `authorizer.group('').resource('pods').namespace('x').check('create').allowed()` checks a permission.
 * @source staging/src/k8s.io/apiserver/pkg/cel/library/authz.go
 */
import { fail, Opaque } from './cel-values.ts';
import { type Overload, overload } from './library/overload.ts';

/** The attributes of a permission check, as far as the expression has set them. */
export interface ResourceCheck {
  readonly path?: string;
  readonly group?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly fieldSelector?: string;
  /** Service account to check; absent: the user who sent the request. */
  readonly account?: { readonly namespace: string; readonly name: string };
}

export interface Verdict {
  readonly allowed: boolean;
  readonly reason: string;
}

export type Authorize = (resourceCheck: ResourceCheck, verb: string) => Verdict;

/** Each step of a chain: what it is called on, the attribute that it sets, and what it returns. */
const STEPS = [
  ['authorizer', 'path', 'pathCheck'],
  ['authorizer', 'group', 'groupCheck'],
  ['groupCheck', 'resource', 'resourceCheck'],
  ['resourceCheck', 'subresource', 'resourceCheck'],
  ['resourceCheck', 'namespace', 'resourceCheck'],
  ['resourceCheck', 'name', 'resourceCheck'],
  ['resourceCheck', 'fieldSelector', 'resourceCheck'],
] as const;

/** The value of every step. */
interface Check {
  readonly authorize: Authorize;
  readonly resourceCheck: ResourceCheck;
}

/**
 * The variables `authorizer` and `authorizer.requestResource`.
 * @param request  the resource of the request
 */
export function authorizerVariables(authorize: Authorize, request: ResourceCheck): Readonly<Record<string, unknown>> {
  return {
    authorizer: new Opaque('authorizer', { authorize, resourceCheck: {} }),
    'authorizer.requestResource': new Opaque('resourceCheck', { authorize, resourceCheck: request }),
  };
}

export function authorization(): readonly Overload[] {
  const narrowed = ({ authorize, resourceCheck }: Check, more: ResourceCheck): Check => ({
    authorize,
    resourceCheck: { ...resourceCheck, ...more },
  });
  return [
    ...STEPS.map(([receiver, field, result]) =>
      overload(`${receiver} ${field}(string): ${result}`, (from: Check, value: string) => {
        if ((field === 'path' || field === 'resource') && value.trim() === '') fail(`${field} must not be empty`);
        return narrowed(from, { [field]: value });
      }),
    ),
    // Only a webhook would look at the labels.
    overload('resourceCheck labelSelector(string): resourceCheck', (from: Check) => from),
    overload('authorizer serviceAccount(string, string): authorizer', (from: Check, namespace: string, name: string) =>
      narrowed(from, { account: { namespace, name } }),
    ),
    ...['pathCheck', 'resourceCheck'].map((receiver) =>
      overload(`${receiver} check(string): decision`, ({ authorize, resourceCheck }: Check, verb: string) =>
        authorize(resourceCheck, verb),
      ),
    ),
    overload('decision allowed(): bool', ({ allowed }: Verdict) => allowed),
    overload('decision reason(): string', ({ reason }: Verdict) => reason),
    overload('decision errored(): bool', () => false),
    overload('decision error(): string', () => ''),
  ];
}
