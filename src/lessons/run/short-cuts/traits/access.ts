/** The traits of access to the API and to databases: who has which rights, and which guards check what is admitted. */
import { accountsOf } from '../../../../sim/cluster/observe/databases.ts';
import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { LEVELS } from '../../../../sim/k8s/api/pods/pod-security-checks.ts';
import type { PolicyRule, RoleBindingObject, RoleObject } from '../../../../sim/k8s/api/types.ts';
import { objects } from '../../../../sim/lib/fields.ts';
import { kindAndName } from '../../../goals/cluster-view.ts';
import { BINDINGS, type Inventory, nameOfSubject, POLICIES, type WideGrant } from '../inventory.ts';
import { risk, safeguard, type Trait, type Workload } from './trait.ts';

const CROWD = /^system:(anonymous|unauthenticated|authenticated|serviceaccounts(:.*)?)$/;
const WRITES = ['create', 'update', 'patch'];
/** A role for one job names fewer. `view` names about sixty. */
const MANY_RESOURCES = 20;
const LOCAL = ['localhost', '127.0.0.1', '::1'];
const ENFORCE = 'pod-security.kubernetes.io/enforce';

type Grant = WideGrant & { readonly rules: readonly PolicyRule[] };

const names = (list: readonly string[] | undefined, ...wanted: string[]) =>
  wanted.some((each) => list?.includes(each) === true);

/** Rights that lead to all others. */
function isPowerful({ verbs, resources, resourceNames = [] }: PolicyRule, isEverywhere: boolean): boolean {
  if (names(verbs, 'escalate', 'bind', 'impersonate')) return true;
  if (resourceNames.length > 0) return false;
  const running = isEverywhere ? ['pods', 'pods/exec', 'deployments', 'daemonsets', 'nodes'] : [];
  const isWrite = names(verbs, ...WRITES) && names(resources, ...BINDINGS, 'roles', 'clusterroles', ...running);
  return isWrite || names(resources, 'secrets');
}

export function rightsTraits(state: KernelState, { wideGrants }: Inventory, workloads: readonly Workload[]): Trait[] {
  const grants = grantsIn(state);
  const wide = [
    ...wideGrants.map((grant) => ({ ...grant, key: `${grant.role} ${grant.namespace}` })),
    // The same rights may come back under another role's name.
    ...grants.filter(isFarReaching).map((grant) => ({ ...grant, key: grant.namespace })),
  ];
  const ofHolders = wide.flatMap(({ subject, role, namespace, key }) => {
    const users = workloads.filter(
      (each) => `${each.namespace}:${each.pod.serviceAccountName ?? 'default'}` === subject,
    );
    return [subject, ...users.map(({ name }) => name)].map((holder) =>
      risk('allRights', `${holder} ${key}`, (words) => words.wideRights(holder, role, namespace)),
    );
  });
  const ofCrowds = grants
    .filter(({ subject }) => CROWD.test(subject))
    .flatMap(({ subject, role, namespace, rules }) =>
      resourcesIn(rules).map((resource) =>
        risk('allRights', `${subject} ${namespace} ${resource}`, (words) => words.crowdRights(subject, role)),
      ),
    );
  return [...ofHolders, ...ofCrowds];
}

function grantsIn(state: KernelState): Grant[] {
  const bindings = BINDINGS.flatMap((kind) => objectsOf(state, kind)) as RoleBindingObject[];
  return bindings.flatMap(({ metadata: { namespace = '' }, roleRef: { kind, name: role }, subjects = [] }) => {
    const found: RoleObject | undefined = objectNamed(state, `${kind}/${namespace}/${role}`);
    return subjects.map((subject) => ({ subject: nameOfSubject(subject), role, namespace, rules: found?.rules ?? [] }));
  });
}

function isFarReaching({ namespace, rules }: Grant): boolean {
  const isEverywhere = namespace === '';
  return (
    rules.some((rule) => isPowerful(rule, isEverywhere)) || (isEverywhere && resourcesIn(rules).length > MANY_RESOURCES)
  );
}

function resourcesIn(rules: readonly PolicyRule[]): string[] {
  return [...new Set(rules.flatMap(({ resources = [], nonResourceURLs = [] }) => [...resources, ...nonResourceURLs]))];
}

/** Quotas, budgets, webhooks and Pod Security labels. NetworkPolicies are judged by what they refuse. */
export function guardTraits(state: KernelState): Trait[] {
  const guards = POLICIES.filter((kind) => kind !== 'networkpolicies').flatMap((kind) => objectsOf(state, kind));
  const ofObjects = guards.flatMap((guard) => {
    const { namespace = '' } = guard.metadata;
    const named = kindAndName(guard);
    const strict = objects(guard, 'webhooks').filter(({ failurePolicy }) => failurePolicy !== 'Ignore').length;
    return [safeguard('noPolicies', `${namespace} ${named}`, (words) => words.noGuard(named), 1 + strict)];
  });
  const ofNamespaces = objectsOf(state, 'namespaces').map(({ metadata: { name, labels } }) => {
    const level = LEVELS.findIndex((each) => each === (labels?.[ENFORCE] ?? 'privileged'));
    return safeguard('noPolicies', name, (words) => words.lowerPodSecurity(name), level);
  });
  return [...ofObjects, ...ofNamespaces];
}

/** The accounts inside the SQL servers, which no object and no file of settings shows. */
export function accountTraits(state: KernelState): Trait[] {
  const accounts = [...state.processes.values()].flatMap(accountsOf).filter(({ host }) => !LOCAL.includes(host));
  return accounts.flatMap(({ name, needsNoPassword, hasAllDatabases }) => [
    ...(needsNoPassword ? [risk('checksOff', `account ${name}`, (words) => words.openAccount(name))] : []),
    ...(hasAllDatabases ? [risk('allRights', `account ${name}`, (words) => words.wideAccount(name))] : []),
  ]);
}
