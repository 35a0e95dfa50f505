/** The chain user → binding → role → verb, by RBAC's own rules. */

import type { Predicate } from '../../../../lessons/task/goal.ts';
import { rulesAllow } from '../../../../sim/cluster/observe/components.ts';
import type { RbacSubject, RoleBindingObject } from '../../../../sim/k8s/api/types.ts';
import { type Card, unrevealed } from '../panorama.ts';
import { broken, card, good, idOf, linked, named, type PictureContext } from './context.ts';

export function accessChain(context: PictureContext, goal: Extract<Predicate, { kind: 'canI' }>): Card[] {
  const { words, isSecret } = context;
  const { as: user, verb, namespace } = goal;
  const [, accountNamespace, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user) ?? [];
  const groups = ['system:authenticated'];
  if (account) groups.push('system:serviceaccounts', `system:serviceaccounts:${accountNamespace}`);
  const [path = '', ...group] = goal.resource.split('.');
  const [resource = '', subresource = ''] = path.split('/');
  const request = { verb, resource, subresource, namespace, group: group.join('.') };
  const isUser = ({ kind, name, namespace: home }: RbacSubject, { metadata }: RoleBindingObject) =>
    kind === 'ServiceAccount'
      ? name === account && (home ?? metadata.namespace) === accountNamespace
      : kind === 'User' && name === user;
  const held = [...context.all('RoleBinding', namespace), ...context.all('ClusterRoleBinding')].flatMap((binding) => {
    const { subjects, roleRef } = binding;
    const isOwn = subjects?.some((subject) => isUser(subject, binding)) === true;
    if (!isOwn && !subjects?.some(({ kind, name }) => kind === 'Group' && groups.includes(name))) return [];
    const role = named(
      roleRef.kind === 'Role' ? context.all('Role', namespace) : context.all('ClusterRole'),
      roleRef.name,
    );
    return [{ binding, role, isOwn, allows: rulesAllow(role?.rules ?? [], request) }];
  });
  const { binding, role, allows = false } = held.find((each) => each.allows) ?? held.find(({ isOwn }) => isOwn) ?? {};
  const outcome = (allows === goal.allowed ? good : broken)(allows ? words.allowed : words.forbidden);
  const who = card('visitor', account ? 'ServiceAccount' : words.user, account ?? user, {
    id: account && `serviceaccount/${accountNamespace}/${account}`,
  });
  const what = card('pill', '', `${verb} ${path}`, {
    ...outcome,
    detail: isSecret ? '' : words.inNamespace(namespace),
  });
  if (isSecret) return linked([who, card('tag', '', 'RBAC'), what]);
  // A right that must not be there lacks nothing.
  const lack = (word: string) => (goal.allowed ? broken(word) : unrevealed);
  if (!binding) return linked([who, card('tag', '', 'RoleBinding', lack(words.noneFor(account ?? user))), what]);
  const { kind, name } = binding.roleRef;
  const ofRole = !role ? lack(words.missing) : allows ? unrevealed : lack(words.noRule);
  return linked([
    who,
    card('tag', binding.kind, binding.metadata.name, { id: idOf(binding) }),
    card('tag', kind, name, { id: role && idOf(role), ...ofRole }),
    what,
  ]);
}
