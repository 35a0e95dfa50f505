/**
 * Prevents privilege escalation through RBAC: a user may only write roles and bindings whose rules the user already holds, unless allowed
 * to `escalate` or `bind`.
 * @source pkg/registry/rbac/{role,rolebinding}/policybased/storage.go, pkg/registry/rbac/validation
 */
import { objects } from '../../../lib/fields.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { Kind } from '../../api/kind.ts';
import { forbidden, notFound } from '../../api/status.ts';
import type { KubeObject, PolicyRule, RoleRef, Status } from '../../api/types.ts';
import type { Attributes, Server, User } from '../memory.ts';
import { authorize } from './authorization.ts';
import { ruleAllows, rulesFor, rulesIn, rulesOfRole } from './rbac.ts';

const EVERYTHING: readonly PolicyRule[] = [
  { apiGroups: ['*'], resources: ['*'], verbs: ['*'] },
  { nonResourceURLs: ['*'], verbs: ['*'] },
];

export function refuseEscalation(
  server: Server,
  user: User,
  kind: Kind,
  object: KubeObject,
  old: KubeObject | undefined,
): Status | undefined {
  if (kind.group !== 'rbac.authorization.k8s.io' || user.groups.includes('system:masters')) return undefined;
  if (old !== undefined && changesOnlyCollection(object, old)) return undefined;
  const namespace = object.metadata.namespace ?? '';
  const resource = { group: kind.group, resource: kind.plural };
  let rules: readonly PolicyRule[];
  if (kind.plural === 'roles' || kind.plural === 'clusterroles') {
    if (may(server, user, 'escalate', kind.plural, namespace, object.metadata.name)) return undefined;
    rules = rulesIn(object);
  } else {
    const roleRef = object['roleRef'] as RoleRef | undefined;
    if (roleRef === undefined) return undefined;
    const plural = roleRef.kind === 'Role' ? 'roles' : 'clusterroles';
    if (may(server, user, 'bind', plural, namespace, roleRef.name)) return undefined;
    const found = rulesOfRole(server.me, roleRef, namespace);
    // The real error names the resource of the request, not that of the role.
    if (found === undefined) return notFound(resource, roleRef.name);
    rules = found;
  }
  const missing = missingPermissions(server, user, namespace, rules);
  if (missing.length === 0) {
    // An aggregation rule can gather any rule.
    const aggregates = [object, old].some(
      (role) => objects(role, 'aggregationRule', 'clusterRoleSelectors').length > 0,
    );
    if (!aggregates || missingPermissions(server, user, '', EVERYTHING).length === 0) return undefined;
    return forbidden(resource, object.metadata.name, 'must have cluster-admin privileges to use the aggregationRule');
  }
  const groups = user.groups.map((group) => `"${group}"`).join(' ');
  const head = `user "${user.name}" (groups=[${groups}]) is attempting to grant RBAC permissions not currently held:`;
  return forbidden(resource, object.metadata.name, `${head}\n${missing.join('\n')}`);
}

/** The garbage collector may change owners and finalizers without holding the rules. */
function changesOnlyCollection(object: KubeObject, old: KubeObject): boolean {
  const { ownerReferences, finalizers } = old.metadata;
  return semanticEqual({ ...object, metadata: { ...object.metadata, ownerReferences, finalizers } }, old);
}

function may(server: Server, user: User, verb: string, resource: string, namespace: string, name: string): boolean {
  const group = 'rbac.authorization.k8s.io';
  const rest = { subresource: '', path: '', fields: [], version: 'v1' };
  return authorize(server.me, { user, verb, group, resource, namespace, name, ...rest }).allowed;
}

/** The rules that the user does not hold, one line per resource. */
function missingPermissions(server: Server, user: User, namespace: string, rules: readonly PolicyRule[]): string[] {
  const own = rulesFor(server.me, user, namespace);
  const plain = {
    user,
    group: '',
    version: '',
    resource: '',
    subresource: '',
    namespace,
    name: '',
    path: '',
    fields: [],
  };
  const lacks = (wanted: Partial<Attributes> & Pick<Attributes, 'verb'>) =>
    !own.some((held) => ruleAllows(held, { ...plain, ...wanted }));
  const verbs = new Map<string, Set<string>>();
  const lines = new Set<string>();
  for (const rule of rules) {
    for (const verb of rule.verbs ?? []) {
      for (const { text, ...target } of targetsOf(rule))
        if (lacks({ verb, ...target })) verbs.set(text, new Set(verbs.get(text)).add(verb));
      for (const path of rule.nonResourceURLs ?? [])
        if (lacks({ verb, path })) lines.add(`{NonResourceURLs:["${path}"], Verbs:["${verb}"]}`);
    }
  }
  for (const [text, list] of verbs) lines.add(`{${text}, Verbs:[${[...list].map((verb) => `"${verb}"`).join(' ')}]}`);
  return [...lines].sort();
}

/** Each group, resource and name of a rule. */
function targetsOf({ apiGroups, resources, resourceNames }: PolicyRule) {
  return (apiGroups ?? []).flatMap((group) =>
    (resources ?? []).flatMap((full) =>
      (resourceNames?.length ? resourceNames : ['']).map((name) => {
        const [resource = '', subresource = ''] = full.split('/');
        const only = name === '' ? '' : `, ResourceNames:["${name}"]`;
        return { group, resource, subresource, name, text: `APIGroups:["${group}"], Resources:["${full}"]${only}` };
      }),
    ),
  );
}
