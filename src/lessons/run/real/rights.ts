/** Keeps the rights that a lesson gets on a real cluster inside its namespace. */
import { isBaseline } from '../../../sim/cluster/observe/components.ts';
import { decodeObject } from '../../../sim/k8s/api/encoding/decode.ts';
import { findKind, kindOf } from '../../../sim/k8s/api/kinds.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { at, list, objects, text } from '../../../sim/lib/fields.ts';

const ENFORCE = 'pod-security.kubernetes.io/enforce';
/** The others can create bindings, or have more rights than a namespace needs. */
const CLUSTER_ROLES = ['view', 'edit'];
const READING_VERBS = ['get', 'list', 'watch'];

/** The lesson's own labels for its namespace, with which the cluster enforces at least `baseline`, in its newest version. */
export function withPodSecurity(labels: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const level = labels[ENFORCE] === 'restricted' ? 'restricted' : 'baseline';
  return { ...labels, [ENFORCE]: level, [`${ENFORCE}-version`]: 'latest' };
}

/** Labels with other prefixes can exempt a namespace from the cluster's policies. */
export function isHarmlessLabel(name: string): boolean {
  return !name.includes('/') || /^(pod-security|app)\.kubernetes\.io\//.test(name);
}

/** Whether its pods meet `baseline`, and it grants nothing to outsiders or beyond the namespace. */
export function hasContainedRights(object: unknown, namespace: string): boolean {
  const isReadOnly = (rule: unknown) => list(rule, 'verbs').every((verb) => READING_VERBS.includes(String(verb)));
  const isContainedRule = (rule: unknown) =>
    isReadOnly(rule) || !list(rule, 'resources').map(String).some(controlsRights);
  return (
    meetsBaseline(object) &&
    objects(object, 'rules').every(isContainedRule) &&
    objects(object, 'subjects').every((subject) => isOwnSubject(subject, namespace)) &&
    (text(object, 'roleRef', 'kind') !== 'ClusterRole' || CLUSTER_ROLES.includes(text(object, 'roleRef', 'name')))
  );
}

/** Whoever can write these can bind outsiders or take Pod Security away: a Role also covers its own Namespace object. */
export function controlsRights(resource: string): boolean {
  const [name = ''] = resource.toLowerCase().split(/[./]/);
  return name === '*' || ['Namespace', 'Role', 'RoleBinding'].includes(findKind(name)?.kind ?? '');
}

/** A service account of the namespace, or a user whom `renamed` has named after it. The namespace's name is random, so nobody else has it. */
export function isOwnUser(name: string, namespace: string): boolean {
  return name.startsWith(`system:serviceaccount:${namespace}:`) || name.startsWith(`${namespace}:`);
}

function isOwnSubject(subject: unknown, namespace: string): boolean {
  const [kind, name] = [text(subject, 'kind'), text(subject, 'name')];
  if (kind === 'ServiceAccount') return (at(subject, 'namespace') ?? namespace) === namespace;
  return kind === 'User' ? isOwnUser(name, namespace) : name === `system:serviceaccounts:${namespace}`;
}

/** An object with a field of the wrong type passes, because the cluster refuses it. */
function meetsBaseline(object: unknown): boolean {
  const kind = kindOf(text(object, 'apiVersion'), text(object, 'kind'));
  const decoded = kind && decodeObject(kind.schema, object);
  const pod = decoded?.ok ? (kind?.kind === 'Pod' ? decoded.value : at(decoded.value, 'spec', 'template')) : undefined;
  if (list(pod, 'spec', 'containers').length === 0) return true;
  return isBaseline(pod as Pod);
}
