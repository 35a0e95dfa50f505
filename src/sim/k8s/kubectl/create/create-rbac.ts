/** Generates Roles, ClusterRoles and their bindings for `kubectl create`. */
import type { JsonObject } from '../../../lib/is-record.ts';
import { KubectlError, RawExit } from '../errors.ts';
import type { Session } from '../session.ts';
import { CREATE_FLAGS, type ObjectGenerator, PRINT_FLAGS } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';
import { labelsIn } from './generated-parts.ts';

const rbac = 'rbac.authorization.k8s.io';

interface ResourceOption {
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
}

function verbsOf({ flags }: Session): string[] {
  const verbs = [...new Set(flags.list('verb'))];
  return verbs.includes('*') ? ['*'] : verbs;
}

function resourcesOf({ flags }: Session): ResourceOption[] {
  return flags.list('resource').map((written) => {
    const slash = written.indexOf('/');
    const name = slash === -1 ? written : written.slice(0, slash);
    const dot = name.indexOf('.');
    return {
      resource: dot === -1 ? name : name.slice(0, dot),
      group: dot === -1 ? '' : name.slice(dot + 1),
      subresource: slash === -1 ? '' : written.slice(slash + 1),
    };
  });
}

/** Verbs that are valid only for these resources, some of which are in no API. */
const SPECIAL: Readonly<Record<string, readonly string[]>> = {
  use: ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions'],
  bind: [`roles.${rbac}`, `clusterroles.${rbac}`],
  escalate: [`roles.${rbac}`, `clusterroles.${rbac}`],
  impersonate: ['users', 'serviceaccounts', 'groups', 'userextras.authentication.k8s.io'],
};

/** Rules grouped by API group, as the real command does. */
function* rulesOf(session: Session, verbs: readonly string[], wanted: readonly ResourceOption[]): Task<JsonObject[]> {
  const names = [...new Set(session.flags.list('resource-name'))];
  const byGroup = new Map<string, string[]>();
  const special = verbs.filter((verb) => SPECIAL[verb] !== undefined);
  for (const each of wanted) {
    if (each.resource === '') throw new KubectlError('resource must be specified if apiGroup/subresource specified');
    let { group, resource } = each;
    if (resource !== '*') {
      const name = group === '' ? resource : `${resource}.${group}`;
      const found = yield* catching(session.mapping(name), (error: unknown) => {
        if (special.length > 0) return undefined;
        // The real kubectl puts this error into a list, whose errors are printed without a prefix.
        throw error instanceof KubectlError ? new RawExit(error.message, 1) : error;
      });
      if (found !== undefined) ({ group, name: resource } = found);
      const full = group === '' ? resource : `${resource}.${group}`;
      const wrong = special.find((verb) => SPECIAL[verb]?.includes(full) !== true);
      if (wrong !== undefined)
        throw new KubectlError(`can not perform '${wrong}' on '${resource}' in group '${group}'`);
    }
    const full = each.subresource === '' ? resource : `${resource}/${each.subresource}`;
    const list = byGroup.get(group) ?? [];
    if (!list.includes(full)) list.push(full);
    byGroup.set(group, list);
  }
  return [...byGroup]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, resources]) => ({
      verbs: [...verbs],
      apiGroups: [group],
      resources,
      ...(names.length === 0 ? {} : { resourceNames: names }),
    }));
}

const RESOURCE_VERBS =
  '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(' ');
const URL_VERBS = '* get post put delete patch head options'.split(' ');

function warnOfVerbs(session: Session, verbs: readonly string[]): void {
  for (const verb of verbs)
    if (!RESOURCE_VERBS.includes(verb)) session.warn(`'${verb}' is not a standard resource verb`);
}

function* roleOf(session: Session, name: string): Task<JsonObject> {
  const verbs = verbsOf(session);
  const wanted = resourcesOf(session);
  if (verbs.length === 0) throw new KubectlError('at least one verb must be specified');
  warnOfVerbs(session, verbs);
  if (wanted.length === 0) throw new KubectlError('at least one resource must be specified');
  return { apiVersion: `${rbac}/v1`, kind: 'Role', metadata: { name }, rules: yield* rulesOf(session, verbs, wanted) };
}

function* clusterRoleOf(session: Session, name: string): Task<JsonObject> {
  const { flags } = session;
  const verbs = verbsOf(session);
  const wanted = resourcesOf(session);
  const urls = flags.list('non-resource-url');
  const aggregation = flags.list('aggregation-rule');
  const base = { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name } };
  if (aggregation.length > 0) {
    if (urls.length > 0 || verbs.length > 0 || wanted.length > 0) {
      throw new KubectlError(
        'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
      );
    }
    return {
      ...base,
      rules: null,
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: labelsIn(aggregation.join(',')) }] },
    };
  }
  if (verbs.length === 0) throw new KubectlError('at least one verb must be specified');
  if (wanted.length === 0 && urls.length === 0)
    throw new KubectlError('one of resource or nonResourceURL must be specified');
  if (wanted.length > 0) warnOfVerbs(session, verbs);
  const invalidVerb = urls.length === 0 ? undefined : verbs.find((verb) => !URL_VERBS.includes(verb));
  if (invalidVerb !== undefined) throw new KubectlError(`invalid verb: '${invalidVerb}' for nonResourceURL`);
  for (const url of urls) {
    if (url !== '*' && !url.startsWith('/')) throw new KubectlError('nonResourceURL should start with /');
    if (url.slice(0, -1).includes('*'))
      throw new KubectlError("nonResourceURL only supports wildcard matches when '*' is at the end");
  }
  const rules = yield* rulesOf(session, verbs, wanted);
  return { ...base, rules: urls.length === 0 ? rules : [...rules, { verbs, nonResourceURLs: urls }] };
}

function roleBindingOf(session: Session, name: string): JsonObject {
  const { flags } = session;
  const cluster = session.command.endsWith('clusterrolebinding');
  const role = flags.text('role');
  const clusterRole = flags.text('clusterrole');
  if (!cluster && (role === '') === (clusterRole === ''))
    throw new KubectlError('exactly one of clusterrole or role must be specified');
  if (cluster && clusterRole === '') throw new KubectlError('required flag(s) "clusterrole" not set');
  const subjects: JsonObject[] = [
    ...flags.list('user').map((user) => ({ kind: 'User', apiGroup: rbac, name: user })),
    ...flags.list('group').map((group) => ({ kind: 'Group', apiGroup: rbac, name: group })),
    ...flags.list('serviceaccount').map(serviceAccount),
  ];
  return {
    apiVersion: `${rbac}/v1`,
    kind: cluster ? 'ClusterRoleBinding' : 'RoleBinding',
    metadata: { name },
    ...(subjects.length === 0 ? {} : { subjects }),
    roleRef: { apiGroup: rbac, kind: role === '' ? 'ClusterRole' : 'Role', name: role || clusterRole },
  };
}

export function serviceAccount(written: string): JsonObject {
  const [namespace = '', name = '', more] = written.split(':');
  if (namespace === '' || name === '' || more !== undefined)
    throw new KubectlError('serviceaccount must be <namespace>:<name>');
  return { kind: 'ServiceAccount', name, namespace };
}

export const clusterroleGenerator: ObjectGenerator = {
  name: 'clusterrole',
  short: 'Create a cluster role',
  usage:
    'kubectl create clusterrole NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Allow reading nodes and volumes',
      'kubectl create clusterrole inventory --verb=get,list,watch --resource=nodes,persistentvolumes',
    ],
    [
      'Allow creating workloads of the API group apps',
      'kubectl create clusterrole deployer --verb=create --resource=deployments.apps,daemonsets.apps',
    ],
    [
      'Allow changes to one node only',
      'kubectl create clusterrole node-editor --verb=get,patch --resource=nodes --resource-name=node-1',
    ],
    [
      'Allow a path that is not a resource',
      'kubectl create clusterrole scraper --verb=get --non-resource-url=/metrics',
    ],
    [
      'Collect the rules of all ClusterRoles with a label',
      'kubectl create clusterrole support --aggregation-rule=example.com/support=true',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...CREATE_FLAGS,
    'aggregation-rule=',
    'non-resource-url=[]',
    'resource=[]',
    'resource-name=[]',
    'verb=[]',
  ],
  isClusterWide: true,
  generate: clusterRoleOf,
};

export const clusterrolebindingGenerator: ObjectGenerator = {
  name: 'clusterrolebinding',
  short: 'Create a cluster role binding for a particular cluster role',
  usage:
    'kubectl create clusterrolebinding NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Let a user and a group read in all namespaces',
      'kubectl create clusterrolebinding auditors --clusterrole=view --user=ana --group=audit',
    ],
    [
      'Give a ClusterRole to a service account, written as NAMESPACE:NAME',
      'kubectl create clusterrolebinding robot-view --clusterrole=view --serviceaccount=default:robot',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "clusterrole=''", 'group=[]', 'serviceaccount=[]', 'user=[]'],
  failureName: 'clusterrolebinding:',
  isClusterWide: true,
  generate: roleBindingOf,
};

export const roleGenerator: ObjectGenerator = {
  name: 'role',
  short: 'Create a role with single rule',
  usage:
    'kubectl create role NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Allow reading pods and Services in one namespace',
      'kubectl create role observer -n default --verb=get,list,watch --resource=pods,services',
    ],
    [
      'Allow changes to one ConfigMap only',
      'kubectl create role tuner --verb=get,update --resource=configmaps --resource-name=settings',
    ],
    ['Allow a subresource', 'kubectl create role log-reader --verb=get --resource=pods/log'],
    [
      'Name the API group after a dot, and only print the manifest',
      'kubectl create role deployer --verb=create,patch --resource=deployments.apps --dry-run=client -o yaml',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, 'resource=[]', 'resource-name=[]', 'verb=[]'],
  generate: roleOf,
};

export const rolebindingGenerator: ObjectGenerator = {
  name: 'rolebinding',
  short: 'Create a role binding for a particular role or cluster role',
  usage:
    'kubectl create rolebinding NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  examples: [
    ['Give a Role to a user', 'kubectl create rolebinding ana-observer --role=observer --user=ana'],
    [
      'Give a Role to a service account, written as NAMESPACE:NAME',
      'kubectl create rolebinding robot-observer --role=observer --serviceaccount=default:robot',
    ],
    [
      'Give a ClusterRole to a group, in one namespace only',
      'kubectl create rolebinding developers -n default --clusterrole=edit --group=developers',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "clusterrole=''", 'group=[]', "role=''", 'serviceaccount=[]', 'user=[]'],
  failureName: 'rolebinding:',
  generate: roleBindingOf,
};
