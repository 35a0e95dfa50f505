/** The path of a permission: user → binding → role → resource, by RBAC's own rules. */
import type { PredicateOf } from '../../../../lessons/format/task/goal.ts';
import { rulesAllow } from '../../../../sim/cluster/observe/components.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { RbacSubject, RoleBindingObject } from '../../../../sim/k8s/api/types.ts';
import { all, named, targetOf } from '../../subject/objects.ts';
import type { Path, Pill, Visitor } from '../scene.ts';
import { absence, fact, type Noted, noted, type PathContext } from './context.ts';
import { pillOf } from './pills.ts';

type Question = Omit<PredicateOf<'canI'>, 'kind'>;

/** `access` asks the questions of the goals, and `access/board/list/pods` that of a ServiceAccount in `default`. */
export function accessPaths(context: PathContext): Noted<Path>[] {
  const { entries, focus } = context;
  const ofGoals = Object.values(focus?.lesson.goals ?? {}).flatMap(({ predicate }) =>
    predicate.kind === 'canI' ? predicate : [],
  );
  const questions = [...new Set(entries)].flatMap((entry): Question[] => {
    const [kind, account, verb, resource] = entry.split('/');
    const as = `system:serviceaccount:default:${account}`;
    if (kind !== 'access') return [];
    return verb && resource ? [{ as, verb, resource, namespace: 'default', allowed: true }] : ofGoals;
  });
  return questions.map((question) => accessPath(context, question));
}

function accessPath(context: PathContext, question: Question): Noted<Path> {
  const { isBuilding, isSecret, words, world } = context;
  const { as: user, allowed: isWanted, namespace, resource, verb } = question;
  const held = bindingsOf(world, question);
  const { binding, role, allows = false } = held.find((each) => each.allows) ?? held.find(({ isOwn }) => isOwn) ?? {};
  const [, home, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user) ?? [];
  const id = account && `serviceaccount/${home}/${account}`;
  // That a request needs a subresource, such as `pods/log`, is often the answer.
  const hidesResource = isSecret && resource.includes('/');
  const visitor: Visitor = {
    key: id ?? `user/default/${user}`,
    id,
    name: account ?? user,
    tone: allows === isWanted ? 'well' : isBuilding && !binding ? 'plain' : 'failing',
    visits: [],
    sent: 0,
    request: hidesResource ? '' : verb,
    result: allows ? words.allowed : 'Forbidden',
  };
  const standsFor = [...all(world, 'RoleBinding', namespace), ...all(world, 'Role', namespace)].map(targetOf);
  const unnamed: Pill = { key: `rolebinding/${user}`, kind: '', name: 'RoleBinding', tone: 'plain', standsFor };
  const roleKind = binding?.roleRef.kind ?? '';
  const roleTarget = `${roleKind.toLowerCase()}/${roleKind === 'Role' ? namespace : 'default'}/${binding?.roleRef.name}`;
  const grants = isSecret
    ? [noted({ ...unnamed, name: 'RBAC' })]
    : binding
      ? [pillOf(context, targetOf(binding)), pillOf(context, roleTarget)]
      : [noted({ ...unnamed, isMissing: true }, isWanted ? absence(context, unnamed.key) : fact(words.missing))];
  const name = resource.replace(/\..*/, '');
  const pills = [
    ...grants.map(({ part }) => part),
    ...(hidesResource ? [] : [{ key: `${user} ${resource}`, kind: '', name, tone: 'plain' } as const]),
  ];
  const lost = isSecret || visitor.tone !== 'failing' || allows ? -1 : !binding ? 0 : role ? 2 : 1;
  const tiers = pills.map((pill, index) => ({ wire: index === lost ? 'broken' : 'meant', pill }) as const);
  return { part: { visitor, tiers }, notes: grants.flatMap(({ notes }) => notes) };
}

/** The bindings that apply to the user, each with its role and whether that allows the request. */
function bindingsOf(world: World, { as: user, namespace, resource: asked, verb }: Question) {
  const [, home, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user) ?? [];
  const groups = [
    'system:authenticated',
    ...(account ? ['system:serviceaccounts', `system:serviceaccounts:${home}`] : []),
  ];
  const [path = '', ...group] = asked.split('.');
  const [resource = '', subresource = ''] = path.split('/');
  const request = { verb, resource, subresource, namespace, group: group.join('.') };
  const isUser = (subject: RbacSubject, { metadata }: RoleBindingObject) =>
    subject.kind === 'ServiceAccount'
      ? subject.name === account && (subject.namespace ?? metadata.namespace) === home
      : subject.kind === 'User' && subject.name === user;
  const bindings = [...(namespace ? all(world, 'RoleBinding', namespace) : []), ...all(world, 'ClusterRoleBinding')];
  return bindings.flatMap((binding) => {
    const { subjects, roleRef } = binding;
    const isOwn = subjects?.some((subject) => isUser(subject, binding)) === true;
    if (!isOwn && !subjects?.some(({ kind, name }) => kind === 'Group' && groups.includes(name))) return [];
    const role = named(
      roleRef.kind === 'Role' ? all(world, 'Role', namespace) : all(world, 'ClusterRole'),
      roleRef.name,
    );
    return [{ binding, role, isOwn, allows: rulesAllow(role?.rules ?? [], request) }];
  });
}
