/** The chain of a permission: user → binding → role, by RBAC's own rules. */
import type { PredicateOf } from '../../../../lessons/format/task/goal.ts';
import { rulesAllow } from '../../../../sim/cluster/observe/components.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { managedFieldsOf } from '../../../../sim/k8s/api/managed-fields/ledger.ts';
import type { RbacSubject, RoleBindingObject } from '../../../../sim/k8s/api/types.ts';
import { all, named, targetOf } from '../../subject/objects.ts';
import { commandOfStep, type Subject } from '../../subject/subject.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import { broken, type Detail, emptyPlace, good, type Link, type State, type Thing, unrevealed } from '../thing.ts';
import { excerptOf } from './excerpt.ts';
import { objectThingOf } from './object-of.ts';
import { absenceOf, isBuilding, neutral } from './status.ts';
import { objectWordsIn } from './words.ts';

interface Question extends Omit<PredicateOf<'canI'>, 'kind'> {
  /** Of one object. */
  readonly name?: string;
  /** The last command has really asked it. */
  readonly isTyped?: boolean;
}

interface Chain {
  readonly things: readonly Thing[];
  readonly links: readonly Link[];
}

type Answer = ReturnType<typeof answerTo>;

const mostOwnBindings = 3;

/** User, binding and role, for each entry `access` and for what the learner has made. A thing that several chains share is only in the first. */
export function accessOf(subject: Subject): Thing[][] {
  const seen = new Set<string>();
  const isNew = ({ key }: Thing) => !seen.has(key) && seen.add(key) !== undefined;
  return chainsOf(subject)
    .map(({ things }) => things.filter(isNew))
    .filter(({ length }) => length > 0);
}

/** The links that no binding spells out: the one at which a refused request ends, and that of a user who is bound through a group. */
export function linksOfQuestions(subject: Subject): Link[] {
  return subject.focus ? chainsOf(subject).flatMap(({ links }) => links) : [];
}

/** The targets of the users that a binding names, and that of its role. */
export function endsOfBinding({ metadata, roleRef, subjects = [] }: RoleBindingObject) {
  const users = subjects.map(({ kind, name, namespace = metadata.namespace }) =>
    kind === 'ServiceAccount' ? `serviceaccount/${namespace}/${name}` : `${kind.toLowerCase()}/default/${name}`,
  );
  const home = roleRef.kind === 'Role' ? metadata.namespace : 'default';
  return { users, role: `${roleRef.kind.toLowerCase()}/${home}/${roleRef.name}` };
}

export function bindingNamed(world: World, target: string): RoleBindingObject | undefined {
  const [kind, namespace, name] = target.split('/');
  if (kind === 'clusterrolebinding') return named(all(world, 'ClusterRoleBinding'), name);
  return kind === 'rolebinding' ? named(all(world, 'RoleBinding', namespace), name) : undefined;
}

/** For each user that the entries ask about. A request that the last command has made as that user takes the place of the questions. */
export function answersByUser(subject: Subject): Answer[][] {
  const questions = questionsOf(subject);
  const typed = commandOfStep(subject)?.access;
  const askedBy = (user: string): Question[] => {
    const own = questions.filter(({ as }) => as === user);
    if (typed?.as !== user) return own;
    // A goal may want this very request to be refused.
    const same = own.find(({ resource, verb }) => verb === typed.verb && resource === typed.resource);
    return [{ ...typed, allowed: same?.namespace === typed.namespace ? same.allowed : true, isTyped: true }];
  };
  const users = [...new Set(questions.map(({ as }) => as))];
  return users.map((user) => askedBy(user).map((question) => answerTo(subject, question)));
}

function chainsOf(subject: Subject): Chain[] {
  if (subject.focus) return answersByUser(subject).map((answers) => chainOfUser(subject, answers));
  return ownBindingsIn(subject.world).map((binding) => {
    const { role, users } = endsOfBinding(binding);
    const targets = [...users.slice(0, 1), targetOf(binding), role];
    return { things: targets.map((target) => objectThingOf(subject, target)), links: [] };
  });
}

/** `access` asks the questions of the goals, and `access/board/list/pods` that of a ServiceAccount in `default`. */
function questionsOf({ entries, focus }: Subject): Question[] {
  const ofGoals = Object.values(focus?.lesson.goals ?? {}).flatMap(({ predicate }) =>
    predicate.kind === 'canI' ? predicate : [],
  );
  return [...new Set(entries)].flatMap((entry): Question[] => {
    if (entry.kind !== 'permission') return entry.kind === 'access' ? ofGoals : [];
    const { account, resource, verb } = entry;
    return [{ as: `system:serviceaccount:default:${account}`, verb, resource, namespace: 'default', allowed: true }];
  });
}

/** The newest bindings that kubectl has made for a user outside the system. */
function ownBindingsIn(world: World): RoleBindingObject[] {
  const isOwnUser = ({ name, namespace }: RbacSubject) => !isOfSystem(namespace) && !/^(system|kubeadm):/.test(name);
  const createdAt = ({ metadata }: RoleBindingObject) => Date.parse(metadata.creationTimestamp ?? '') || 0;
  return [...all(world, 'RoleBinding'), ...all(world, 'ClusterRoleBinding')]
    .filter(({ metadata, subjects }) => !isOfSystem(metadata.namespace) && subjects?.some(isOwnUser))
    .filter((binding) => managedFieldsOf(binding)?.some(({ manager }) => manager?.startsWith('kubectl')))
    .sort((a, b) => createdAt(b) - createdAt(a))
    .slice(0, mostOwnBindings);
}

/** The binding and the role are those that decide the first question with a wrong answer. */
export function chainOfUser(subject: Subject, answers: readonly Answer[]): Chain {
  const { focus, language, world } = subject;
  const words = objectWordsIn[language];
  const answer = answers.find(({ allows, question }) => allows !== question.allowed) ?? answers[0];
  if (!answer) return { things: [], links: [] };
  const { allows, binding, question, state } = answer;
  const name = question.as;
  const [, home, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(name) ?? [];
  const key = account ? `serviceaccount/${home}/${account}` : `user/default/${name}`;
  const request = `${answer.row.name} ${answer.row.value}`.trim();
  const word = request === '' ? state.word : `${request}: ${state.word}`;
  const details = answers.flatMap((each) => (each === answer || each.row.name === '' ? [] : each.row));
  const user: Thing = { ...objectThingOf(subject, key), health: state.health, word, details };
  const isRefused = state.health === 'broken' && !allows;
  if (!binding) {
    const missing = placesFor(subject, question, account ?? name, home ?? 'default');
    const end: Link = { kind: 'use', from: key, to: missing[0].key, ...broken('') };
    return { things: [user, ...missing], links: isRefused ? [end] : [] };
  }
  const bound = objectThingOf(subject, targetOf(binding));
  const role = objectThingOf(subject, endsOfBinding(binding).role);
  const lacksRule = isRefused && objectNamed(world.kernel.state, role.key) !== undefined;
  const viaGroup: Link[] = answer.isOwn ? [] : [{ kind: 'use', from: key, to: bound.key, ...good('') }];
  const isTold = focus?.showsCauses === true || !focus?.moments?.some(({ isPresent, words }) => isPresent && words);
  return {
    things: [user, bound, lacksRule && isTold ? { ...role, ...broken(words.noRule(request)) } : role],
    links: viaGroup,
  };
}

export function unnamed(shape: 'binding' | 'role', title: string, user: string): Thing {
  return { key: `${title.toLowerCase()}/default/(${user})`, shape, kind: '', name: title, details: [], ...unrevealed };
}

/**
 * The place of the binding that a user lacks. While the learner builds the chain, its role follows, which may exist already.
 * @param home  the user's namespace
 */
function placesFor(subject: Subject, question: Question, user: string, home: string): [Thing, ...Thing[]] {
  const { allowed, isTyped, namespace } = question;
  const words = objectWordsIn[subject.language];
  if (isTyped && !namespace)
    return [{ ...unnamed('binding', 'ClusterRoleBinding', user), ...emptyPlace(words.missing) }];
  const place = unnamed('binding', 'RoleBinding', user);
  if (isTyped && namespace && namespace !== home)
    return [{ ...place, ...broken(words.noneIn(excerptOf(namespace))), isMissing: true }];
  const missing = { ...place, ...(allowed ? absenceOf(subject, place.key) : emptyPlace(words.missing)) };
  if (!isBuilding(subject)) return [missing];
  const role = all(subject.world, 'Role', namespace).find(({ rules }) => rulesAllow(rules ?? [], requestOf(question)));
  return [
    missing,
    role ? objectThingOf(subject, targetOf(role)) : { ...unnamed('role', 'Role', user), ...emptyPlace('') },
  ];
}

function answerTo(subject: Subject, question: Question) {
  const { language, world } = subject;
  const held = bindingsOf(world, question);
  const {
    binding,
    isOwn = false,
    allows = false,
  } = held.find((each) => each.allows) ?? held.find((each) => each.isOwn) ?? {};
  const word = allows ? objectWordsIn[language].allowed : 'Forbidden';
  const isToCome = isBuilding(subject) && !binding && !question.isTyped;
  const state: State = (allows === question.allowed ? good : isToCome ? neutral : broken)(word);
  const row: Detail = {
    kind: 'rule',
    name: excerptOf(question.verb),
    value: excerptOf(question.resource.replace(/\..*/, '')),
    word,
    health: state.health === 'unrevealed' ? undefined : state.health,
  };
  return { allows, binding, isOwn, question, row, state };
}

function requestOf({ name = '', namespace, resource: asked, verb }: Question) {
  const [path = '', ...group] = asked.split('.');
  const [resource = '', subresource = ''] = path.split('/');
  return { verb, resource, subresource, namespace, name, group: group.join('.') };
}

/** The bindings that apply to the user, each with whether its role allows the request. */
function bindingsOf(world: World, question: Question) {
  const { as: user, namespace } = question;
  const [, home, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(user) ?? [];
  const groups = [
    'system:authenticated',
    ...(account ? ['system:serviceaccounts', `system:serviceaccounts:${home}`] : []),
  ];
  const request = requestOf(question);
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
    return [{ binding, isOwn, allows: rulesAllow(role?.rules ?? [], request) }];
  });
}
