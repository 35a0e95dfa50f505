/** Compares all that RBAC allows a user with what a goal allows. */
import { allKinds, findKind, kindOfResource } from '../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { objects, text, texts } from '../../sim/lib/fields.ts';
import type { Access, Grant, PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { ClusterView } from './cluster-view.ts';
import { joined, lack, localized, type Sentence } from './lack.ts';
import { type Named, named, nameOf, titleOf } from './names.ts';
import type { Words } from './words-en.ts';

/** One verb on one resource. An empty `namespace` or `name` stands for all, as `*` does in the other fields. */
type Right = Readonly<Record<'verb' | 'group' | 'resource' | 'namespace' | 'name', string>>;

/** The `group` of a right whose `resource` is a URL. */
const URLS = '/';
/** The rights that the default bindings give every user or ServiceAccount. */
const COMMON = [
  /^get \/(apis?|openapi|healthz|livez|readyz|version|\.well-known\/openid-configuration|openid\/v1\/jwks)(\/\*?)?$/,
  /^create selfsubject(access|rules)?reviews$/,
  /^(get|list|watch) clustertrustbundles$/,
];

export function unmetRights(cluster: ClusterView, predicate: PredicateOf<'rights'>): Lack | undefined {
  const { as, groups, grants, isExact, about } = predicate;
  const who = subjectOf(as);
  const allowed = grants.flatMap(rightsOfGrant);
  const topics = about.map(resourceOf);
  const held = [...cluster.all('clusterrolebindings'), ...cluster.all('rolebindings')]
    .filter((binding) => binds(binding, as, [...groups, ...groupsOf(as)]))
    .flatMap((binding) => rightsThrough(cluster, binding).map((right) => ({ right, binding })));
  const extra = held.find(
    ({ right }) =>
      (topics.length === 0 || topics.some((topic) => coversResource(right, topic))) &&
      !COMMON.some((pattern) => pattern.test(`${right.verb} ${right.resource}`)) &&
      !allowed.some((each) => covers(each, right)),
  );
  if (extra) {
    const binding = nameOf(extra.binding);
    return lack(
      (words) => words.moreRights(who),
      (words) => words.extraRight(who, described(words, extra.right), binding),
    );
  }
  const missing = isExact ? allowed.find((each) => !held.some(({ right }) => covers(right, each))) : undefined;
  return (
    missing &&
    lack(
      (words) => words.fewerRights(who),
      (words) => words.lacksRight(who, described(words, missing)),
    )
  );
}

function binds(binding: KubeObject, user: string, groups: readonly string[]): boolean {
  return objects(binding, 'subjects').some((subject) => {
    const [kind, name] = [text(subject, 'kind'), text(subject, 'name')];
    if (kind === 'Group') return groups.includes(name);
    const namespace = text(subject, 'namespace') || binding.metadata.namespace;
    return user === (kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`);
  });
}

function rightsThrough(cluster: ClusterView, binding: KubeObject): Right[] {
  const { namespace = '' } = binding.metadata;
  const role = cluster.named(`${text(binding, 'roleRef', 'kind')}/${namespace}/${text(binding, 'roleRef', 'name')}`);
  return objects(role, 'rules').flatMap((rule) => {
    const resources = texts(rule, 'apiGroups').flatMap((group) =>
      texts(rule, 'resources').map((resource) => ({ group, resource })),
    );
    const urls = namespace === '' ? texts(rule, 'nonResourceURLs').map((resource) => ({ group: URLS, resource })) : [];
    const real = resources.filter((resource) => hasEffect(resource, namespace));
    return combined(namespace, texts(rule, 'verbs'), [...real, ...urls], texts(rule, 'resourceNames'));
  });
}

type Resource = Pick<Right, 'group' | 'resource'>;

/** A rule for several groups also names pairs such as `pods.apps`, and a RoleBinding gives no access to nodes. */
function hasEffect({ group, resource }: Resource, namespace: string): boolean {
  const [plural = ''] = resource.split('/');
  const kind = kindOfResource(group, plural);
  if (kind) return kind.namespaced || namespace === '' || plural === 'namespaces';
  return !allKinds.some((each) => each.group === group) || !allKinds.some((each) => each.plural === plural);
}

function rightsOfGrant({ namespace, verbs, resources, names }: Grant): Right[] {
  return combined(namespace, verbs, resources.map(resourceOf), names);
}

function combined(
  namespace: string,
  verbs: readonly string[],
  resources: readonly Resource[],
  names: readonly string[],
): Right[] {
  return verbs.flatMap((verb) =>
    resources.flatMap((resource) =>
      (names.length > 0 ? names : ['']).map((name) => ({ verb, ...resource, namespace, name })),
    ),
  );
}

/** Reads `pods/log`, `deployments.apps`, `deployments/scale.apps` or `/metrics`. A built-in resource needs no group. */
function resourceOf(written: string): Resource {
  if (written.startsWith('/')) return { group: URLS, resource: written };
  const [resource = '', ...domain] = written.split('.');
  const implied = resource === '*' ? '*' : (findKind(resource.split('/')[0] ?? '')?.group ?? '');
  return { resource, group: domain.join('.') || implied };
}

function covers(wide: Right, narrow: Right): boolean {
  return (
    ['*', narrow.verb].includes(wide.verb) &&
    ['', narrow.namespace].includes(wide.namespace) &&
    ['', narrow.name].includes(wide.name) &&
    coversResource(wide, narrow)
  );
}

function coversResource(wide: Resource, { group, resource }: Resource): boolean {
  return (
    ['*', group].includes(wide.group) && ['*', resource, resource.replace(/^[^/]+\//, '*/')].includes(wide.resource)
  );
}

function described(words: Words, { verb, resource, name, namespace }: Right): string {
  return words.right(verb, name === '' ? resource : `${resource}/${name}`, namespace);
}

export function tooMuchAccess({ as, verb, resource, namespace }: Access): LocalizedText {
  const where = findKind(resource.split(/[/.]/)[0] ?? '')?.namespaced === false ? '' : namespace;
  return localized((words) => words.tooMuch(subjectOf(as), words.right(verb, withoutGroup(resource), where)));
}

export function unmetAccess(isAllowed: boolean, wanted: PredicateOf<'canI'>): Lack | undefined {
  const { as, verb, resource, namespace, allowed } = wanted;
  if (isAllowed === allowed) return undefined;
  return lack(
    (words) => (isAllowed ? words.may : words.mayNot),
    (words) =>
      (isAllowed ? words.hasRight : words.lacksRight)(
        subjectOf(as),
        words.right(verb, withoutGroup(resource), namespace),
      ),
  );
}

/** Adds the bindings of a user who lacks a right, or else one that names a similar subject. */
export function explainDenial(cluster: ClusterView, { as, verb, resource, namespace }: Access): Sentence {
  const name = as.slice(as.lastIndexOf(':') + 1);
  const bindings = [...cluster.all('clusterrolebindings'), ...cluster.all('rolebindings')];
  const own = bindings.filter((binding) => binds(binding, as, []));
  const [near] = bindings
    .filter((binding) => !own.includes(binding))
    .flatMap((binding) =>
      objects(binding, 'subjects')
        .filter((subject) => text(subject, 'name').split(':').at(-1) === name)
        .map((subject) => ({ binding, subject })),
    );
  return joined(
    (words) => words.lacksRight(subjectOf(as), words.right(verb, withoutGroup(resource), namespace)),
    (words) => {
      if (near) {
        const field = (key: string) => text(near.subject, key);
        return words.bindsOther(nameOf(near.binding), named(field('kind'), field('name'), field('namespace')));
      }
      return own.length === 0 ? words.noBinding : words.ownBindings(own.map(titleOf));
    },
  );
}

/** `system:serviceaccount:shop:robot` is the ServiceAccount robot. */
function subjectOf(user: string): Named {
  if (!user.startsWith('system:serviceaccount:')) return named('User', user);
  return named('ServiceAccount', user.slice(user.lastIndexOf(':') + 1));
}

/** `deployments.apps` → `deployments`. A URL stays whole. */
function withoutGroup(resource: string): string {
  return resourceOf(resource).resource;
}

/** The groups that authentication adds: for everyone, for a ServiceAccount, and for a bootstrap token of kubeadm. */
export function groupsOf(user: string): readonly string[] {
  const everyone = 'system:authenticated';
  if (user.startsWith('system:bootstrap:'))
    return ['system:bootstrappers', 'system:bootstrappers:kubeadm:default-node-token', everyone];
  return user.startsWith('system:serviceaccount:')
    ? ['system:serviceaccounts', `system:serviceaccounts:${user.split(':')[2]}`, everyone]
    : [everyone];
}
