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

/** One type for all steps of the chain, because they differ only in which attributes are set. */
interface Check {
  readonly authorize: Authorize;
  readonly resourceCheck: ResourceCheck;
}

/**
 * The variables `authorizer` and `authorizer.requestResource`.
 * @param request  the resource of the request
 */
export function authorizerVariables(authorize: Authorize, request: ResourceCheck): Readonly<Record<string, unknown>> {
  const checkOf = (resourceCheck: ResourceCheck) => new Opaque('authorizer', { authorize, resourceCheck });
  return { authorizer: checkOf({}), 'authorizer.requestResource': checkOf(request) };
}

export function authorization(): readonly Overload[] {
  const narrowed = ({ authorize, resourceCheck }: Check, more: ResourceCheck): Check => ({
    authorize,
    resourceCheck: { ...resourceCheck, ...more },
  });
  return [
    ...['path', 'group', 'resource', 'subresource', 'namespace', 'name', 'fieldSelector'].map((field) =>
      overload(`authorizer ${field}(string): authorizer`, (from: Check, value: string) => {
        if ((field === 'path' || field === 'resource') && value.trim() === '') fail(`${field} must not be empty`);
        return narrowed(from, { [field]: value });
      }),
    ),
    // Only a webhook would look at the labels.
    overload('authorizer labelSelector(string): authorizer', (from: Check) => from),
    overload('authorizer serviceAccount(string, string): authorizer', (from: Check, namespace: string, name: string) =>
      narrowed(from, { account: { namespace, name } }),
    ),
    overload('authorizer check(string): decision', ({ authorize, resourceCheck }: Check, verb: string) =>
      authorize(resourceCheck, verb),
    ),
    overload('decision allowed(): bool', ({ allowed }: Verdict) => allowed),
    overload('decision reason(): string', ({ reason }: Verdict) => reason),
    overload('decision errored(): bool', () => false),
    overload('decision error(): string', () => ''),
  ];
}
