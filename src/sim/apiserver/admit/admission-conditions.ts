/**
 * The variables available to CEL expressions of admission policies and webhook `matchConditions`, and the evaluation of such conditions.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/{cel/filter.go,webhook/matchconditions/matcher.go}
 */
import { type CelResult, evaluateCel } from '../../api/cel/cel.ts';
import { authorizerVariables, type Judge } from '../../api/cel/cel-authorizer.ts';
import type { KubeObject } from '../../api/types.ts';
import { serviceAccountUser } from '../authenticate/authentication.ts';
import { impersonated } from '../authenticate/impersonation.ts';
import { authorize } from '../authorize/authorization.ts';
import { cached } from '../watch/watch-cache.ts';
import type { Admission } from './admission-plugin.ts';

export interface MatchCondition {
  readonly name?: string;
  readonly expression?: string;
}

export type Variables = Readonly<Record<string, unknown>>;

export function celVariables(admission: Admission, object: KubeObject | undefined, params?: KubeObject): Variables {
  const { server, kind, namespace, name, operation, subresource, old, user } = admission;
  const { group, version, plural: resource } = kind;
  const around = kind.namespaced ? cached(server.me, '/registry/namespaces', namespace) : undefined;
  return {
    object: celValue(object ?? null),
    oldObject: celValue(old ?? null),
    params: celValue(params ?? null),
    namespaceObject: celValue(around ?? null),
    request: {
      kind: { group, version, kind: kind.kind },
      resource: { group, version, resource },
      subResource: subresource,
      name,
      namespace,
      operation,
      userInfo: { username: user.name, uid: user.uid, groups: user.groups, extra: user.extra },
    },
    ...authorizerOf(admission),
  };
}

/** The CEL `authorizer`: checks permissions of the requesting user or of a service account. */
function authorizerOf({ server, user, kind, subresource, namespace, name }: Admission): Variables {
  const judge: Judge = ({ account, ...asked }, verb) => {
    const nothing = {
      group: '',
      version: '*',
      resource: '',
      subresource: '',
      namespace: '',
      name: '',
      path: '',
      fields: [],
    };
    const who =
      account === undefined ? user : impersonated({ user: serviceAccountUser(account.namespace, account.name) });
    return authorize(server.me, { ...nothing, ...asked, user: who, verb });
  };
  return authorizerVariables(judge, { group: kind.group, resource: kind.plural, subresource, namespace, name });
}

/** True when all conditions hold, false when one does not, or the error of the first that fails to evaluate. */
export function conditionsHold(
  conditions: readonly MatchCondition[] = [],
  variables: () => Variables,
): boolean | string {
  for (const { name = '', expression = '' } of conditions) {
    const result = evaluateCel(expression, variables());
    if (!result.ok) return `${name}: ${result.error}`;
    if (result.value !== true) return false;
  }
  return true;
}

/** Adds the policy's own variables as `variables.x`; each may use those defined before it. */
export function withOwnVariables(base: Variables, own: readonly MatchCondition[] = []): Variables | CelResult {
  const variables: Record<string, unknown> = {};
  for (const { name = '', expression = '' } of own) {
    const result = evaluateCel(expression, { ...base, variables });
    if (!result.ok) return result;
    variables[name] = result.value;
  }
  return { ...base, variables };
}

/** Converts a JSON value to a CEL value: integers become bigints. */
function celValue(value: unknown): unknown {
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(celValue);
  const fields = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(fields.map(([name, item]) => [name, celValue(item)]));
}
