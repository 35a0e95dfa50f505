/** Asks the API server's authorizer about a right, and finds the binding or rule that comes nearest to giving it. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import {
  type Attributes,
  ruleAllows,
  rulesIn,
  subjectsOf,
  type User,
  wouldAllow,
} from '../../../../sim/cluster/observe/requests/authorizer.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, PolicyRule, RbacSubject, RoleRef } from '../../../../sim/k8s/api/types.ts';
import { editDistance } from '../../../../sim/lib/edit-distance.ts';
import { isCreation } from '../../changes/changes.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processesOf, type Statement } from '../../core/finding.ts';

const FORBIDDEN =
  /(?:"([^"]+)" is forbidden: )?User "([^"]+)" cannot (\S+) (?:path "([^"]+)"|resource "([^"/]+)\/?([^"]*)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?)/;

/**
 * The request that a `forbidden` error tells of; undefined for any other text.
 * @param groups  the error does not name them; those of a ServiceAccount follow from its name
 */
export function requestIn(error: string, groups: readonly string[] = []): Attributes | undefined {
  const [, name = '', user, verb = '', path = '', resource = '', subresource = '', group = '', namespace = ''] =
    FORBIDDEN.exec(error.replaceAll('\\', '')) ?? [];
  if (user === undefined) return undefined;
  const home = accountIn(user)?.namespace;
  const implied = [
    ...(home === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${home}`]),
    user === 'system:anonymous' ? 'system:unauthenticated' : 'system:authenticated',
  ];
  const asker = { name: user, uid: '', groups: [...groups, ...implied], extra: {} };
  return { user: asker, verb, group, version: '', resource, subresource, namespace, name, path, fields: [] };
}

/** Whether an API server would refuse the request now. */
export function isRefused(context: Investigation, request: Attributes): boolean {
  return processesOf(context, 'kube-apiserver').some(
    ({ memory }) => memory.cache.synced && !wouldAllow(memory, request),
  );
}

interface Binding extends KubeObject {
  readonly roleRef: RoleRef;
}

/** The one mismatch of the nearest binding; if there is none, which bindings the user has. */
export function whyNoRight(context: Investigation, request: Attributes): Finding {
  const { user } = request;
  // Skip built-in bindings that apply only through a group, because every user has them.
  const bindings = bindingsIn(context).filter((each) => !isBuiltIn(each) || names(each, { ...user, groups: [] }));
  const mismatches = bindings.flatMap((binding) => mismatchesOf(context, binding, request));
  const [nearest] = mismatches.sort((one, other) => NEARNESS.indexOf(one.kind) - NEARNESS.indexOf(other.kind));
  if (nearest !== undefined) return finding(nearest.statement);
  const own = bindings.filter((binding) => names(binding, user)).slice(0, 3);
  const subject: Ref = { type: 'user', name: user.name };
  return finding(
    own.length === 0 ? { kind: 'noBinding', subject } : { kind: 'onlyBindings', subject, bindings: own.map(titleOf) },
  );
}

/** The newest change that may have taken a right from the user. A new role or binding takes none. */
export function lastChangeToRights(context: Investigation, { user, namespace }: Attributes): Finding | undefined {
  const own = bindingsIn(context).filter((binding) => names(binding, user));
  const changes = [
    ...own.map(({ metadata, roleRef: { kind, name } }) =>
      kind === 'Role'
        ? { resource: 'roles', namespace: metadata.namespace ?? '', name }
        : { resource: 'clusterroles', namespace: '', name },
    ),
    { resource: 'rolebindings', namespace },
    { resource: 'clusterrolebindings', namespace: '' },
    { resource: 'rolebindings', namespace, isDeletion: true },
    { resource: 'clusterrolebindings', namespace: '', isDeletion: true },
  ].map((target) => lastChangeToObject(context, target));
  return latest(...changes.filter((each) => each?.input === undefined || !isCreation(context.inputs, each.input)));
}

/** The likeliest mistakes come first. */
const NEARNESS = ['role', 'subject', 'namespace', 'group', 'spelling', 'name', 'verb', 'account', 'resource'] as const;

interface Mismatch {
  readonly kind: (typeof NEARNESS)[number];
  readonly statement: Statement;
}

/** The ways in which a binding would allow the request but for one thing. */
function mismatchesOf(context: Investigation, binding: Binding, request: Attributes): readonly Mismatch[] {
  const { metadata, roleRef } = binding;
  const { namespace = '' } = metadata;
  const ofBinding = names(binding, request.user) ? [] : [otherSubject(binding, request.user)];
  if (namespace !== '' && namespace !== request.namespace)
    ofBinding.push({
      kind: 'namespace',
      statement: { kind: 'boundElsewhere', subject: refOf(binding), namespace, wanted: request.namespace },
    });
  if (ofBinding.length > 1 || ofBinding.includes(undefined)) return [];
  const role = objectNamed(
    context.state,
    roleRef.kind === 'Role' ? `role/${namespace}/${roleRef.name}` : `clusterrole/${roleRef.name}`,
  );
  const rules = role === undefined ? [] : rulesIn(role);
  if (ofBinding[0] !== undefined) return rules.some((rule) => ruleAllows(rule, request)) ? [ofBinding[0]] : [];
  const wanted = objectRef(roleRef.kind, roleRef.kind === 'Role' ? namespace : undefined, roleRef.name);
  if (role === undefined)
    return [
      {
        kind: 'role',
        statement: { kind: 'roleMissing', subject: refOf(binding), binding: titleOf(binding), role: wanted },
      },
    ];
  return rules.flatMap((rule) => mismatchOfRule(wanted, rule, request) ?? []);
}

function mismatchOfRule(role: Ref, rule: PolicyRule, request: Attributes): Mismatch | undefined {
  const { verb, group, resource, subresource, name, path } = request;
  const full = subresource === '' ? resource : `${resource}/${subresource}`;
  const isNear = rule.resources?.some((each) => isAlike(each.split('/')[0] ?? '', resource)) === true;
  const fields = [
    ['verb', 'verbs', verb],
    ['group', 'apiGroups', group],
    [isNear ? 'spelling' : 'resource', path === '' ? 'resources' : 'nonResourceURLs', path || full],
    ['name', 'resourceNames', name],
  ] as const;
  const [kind, field, wanted = ''] =
    fields.find(([, each, value]) =>
      ruleAllows({ ...rule, [each]: value === '' && each === 'resourceNames' ? [] : [value] }, request),
    ) ?? [];
  if (kind === undefined || field === undefined || rule[field] === undefined) return undefined;
  const has = `${field}: ${listed(rule[field])}`;
  if (kind === 'name' && wanted === '') return { kind, statement: { kind: 'ruleNeedsName', subject: role, has, verb } };
  return { kind, statement: { kind: 'ruleLacks', subject: role, has, wanted: `"${wanted}"` } };
}

const MAX_ITEMS = 4;

function listed(items: readonly string[]): string {
  const shown = items.slice(0, MAX_ITEMS).map((each) => `"${each}"`);
  return `[${shown.join(', ')}${items.length > MAX_ITEMS ? ', …' : ''}]`;
}

/** A subject that differs from the user in its kind, its namespace or its name alone. */
function otherSubject(binding: Binding, user: User): Mismatch | undefined {
  const own = accountIn(user.name) ?? { kind: 'User', namespace: '', name: user.name };
  const subjects = subjectsIn(binding);
  const isMeant = ({ kind, namespace, name }: Subject) =>
    [own.name, user.name, ...user.groups].includes(name) ||
    (kind === own.kind && namespace === own.namespace && isAlike(name, own.name));
  const meant = subjects.find(isMeant);
  // A pod that names no account has `default`, not the one that was made for it.
  const isNeighbour = ({ kind, namespace }: Subject) => kind === 'ServiceAccount' && namespace === own.namespace;
  const subject = meant ?? (own.name === 'default' ? subjects.find(isNeighbour) : undefined);
  const textOf = ({ kind, namespace, name }: Subject) => `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`;
  const instead = subject && user.groups.includes(subject.name) ? `Group ${subject.name}` : textOf(own);
  return (
    subject && {
      kind: meant === undefined ? 'account' : 'subject',
      statement: {
        kind: 'otherSubject',
        subject: refOf(binding),
        binding: titleOf(binding),
        named: textOf(subject),
        own: instead,
      },
    }
  );
}

function isAlike(one: string, other: string): boolean {
  return editDistance(one.toLowerCase(), other.toLowerCase()) <= (other.length > 5 ? 2 : 1);
}

type Subject = Required<Pick<RbacSubject, 'kind' | 'name'>> & { readonly namespace: string };

function accountIn(user: string): Subject | undefined {
  const [, namespace = '', name] = /^system:serviceaccount:([^:]+):(.+)/.exec(user) ?? [];
  return name === undefined ? undefined : { kind: 'ServiceAccount', namespace, name };
}

function subjectsIn(binding: Binding): readonly Subject[] {
  return subjectsOf(binding).map(({ kind, name, namespace }) => ({
    kind,
    name,
    namespace: kind === 'ServiceAccount' ? (namespace ?? binding.metadata.namespace ?? '') : '',
  }));
}

function names(binding: Binding, user: User): boolean {
  return subjectsIn(binding).some(({ kind, namespace, name }) => {
    if (kind === 'Group') return user.groups.includes(name);
    return user.name === (kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`);
  });
}

function bindingsIn(context: Investigation): readonly Binding[] {
  return ['rolebindings', 'clusterrolebindings'].flatMap((resource) => context.objects<Binding>(resource));
}

function isBuiltIn({ metadata: { name, labels } }: Binding): boolean {
  return labels?.['kubernetes.io/bootstrapping'] !== undefined || name.startsWith('kubeadm:');
}

function refOf({ kind, metadata }: Binding): Ref {
  return objectRef(kind, metadata.namespace, metadata.name);
}

function titleOf(binding: Binding): Statement<'bindingTitle'> {
  return { kind: 'bindingTitle', subject: refOf(binding), namespace: binding.metadata.namespace };
}
