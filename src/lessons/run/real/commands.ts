/** Decides whether a command of a lesson is safe on a real cluster. Only the commands listed here are allowed. */

import { findKind } from '../../../sim/k8s/api/kinds.ts';
import { controlsRights, isOwnUser } from './rights.ts';

/** Kinds that act only inside their namespace, cost nothing and need no add-on. */
const CONTAINED_KINDS = [
  'ConfigMap', 'Deployment', 'Job', 'LimitRange', 'Pod', 'PodDisruptionBudget', 'ReplicaSet', 'ResourceQuota', 'Role', 'RoleBinding', 'Secret',
  'Service', 'ServiceAccount', 'StatefulSet',
]; // biome-ignore format: a list of names reads best as running text
/** Subcommands by the number of words before the kind: `kubectl rollout restart deployment`. `apply` names none. */
const CHANGING: Readonly<Record<string, number>> = {
  annotate: 1, apply: 1, create: 1, delete: 1, edit: 1, expose: 1, label: 1, patch: 1, replace: 1, rollout: 2, scale: 1, set: 2,
}; // biome-ignore format: a list of names reads best as running text
const READING = [
  'api-resources',
  'auth',
  'describe',
  'diff',
  'events',
  'explain',
  'get',
  'logs',
  'top',
  'version',
  'wait',
];
/** None of these flags selects another cluster, identity or namespace. */
const WITH_VALUE = [
  '-l', '-p', '--from-literal', '--image', '--limits', '--name', '--port', '--replicas', '--requests', '--role',
  '--target-port', '--timeout', '--type', '--verb',
]; // biome-ignore format: a list of names reads best as running text
const SWITCHES = ['--force', '--overwrite', '--wait'];
/** Commands that need the simulation or its machines. On the learner's computer they would do something else. */
const SIMULATED =
  /(?:^|[|;&(`]|\b(?:do|then|else|sudo|watch))\s*(advance|clock|cloud|crictl|despacio|etcdctl|explain|fault|fork|kubeadm|rewind|scp|share|slowly|ssh|trace|why)(?=\s|$)/;

export interface Scope {
  /** The only namespace that may be named. */
  readonly namespace: string;
  /** Files whose objects are known to be contained. */
  readonly files: readonly string[];
}

export function isContainedKind(name: string): boolean {
  return CONTAINED_KINDS.includes(findKind(name)?.kind ?? '');
}

/** @returns the first command in the line that exists only in the simulation */
export function simulatedCommandIn(line: string): string | undefined {
  return SIMULATED.exec(line.replace(/'[^']*'|"[^"]*"/g, "''"))?.[1];
}

/** The words of a single command; undefined if it needs a shell, for a pipe or a variable. */
export function wordsOf(line: string): string[] | undefined {
  if (!/^(?:'[^']*'|"[^"$`\\]*"|[\w =:/.,@%+-])*$/.test(line)) return undefined;
  return Array.from(line.matchAll(/(?:'[^']*'|"[^"]*"|[^ '"])+/g), ([word]) =>
    word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'),
  );
}

export function isReading([program, verb = '', next]: readonly string[]): boolean {
  // `auth reconcile` writes roles.
  return program === 'kubectl' && ((READING.includes(verb) && next !== 'reconcile') || next === '--help');
}

/** Whether a command is kubectl, and changes only objects of contained kinds in the namespace. */
export function isContainedChange([program, ...words]: readonly string[], scope: Scope): boolean {
  const operands: string[] = [];
  let hasFile = false;
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? '';
    const [flag = '', attached] = word.split(/=(.*)/s);
    if (!word.startsWith('-')) operands.push(word);
    if (!word.startsWith('-') || SWITCHES.includes(flag)) continue;
    const value = attached ?? words[++index] ?? '';
    hasFile ||= flag === '-f';
    if (!isContainedFlag(flag, value, operands, scope)) return false;
  }
  const [verb = ''] = operands;
  if (program === 'kubectl' && verb === 'run') return true;
  if (program !== 'kubectl' || !Object.hasOwn(CHANGING, verb)) return false;
  const [kinds, ...names] = operands.slice(CHANGING[verb]);
  if (kinds === undefined) return hasFile;
  // `deployment/web node/node-1` names several kinds, and `app.kubernetes.io/name=web` none.
  const named = [kinds, ...names.filter((name) => name.includes('/') && !name.includes('='))];
  const changed = named.flatMap((each) => (each.split('/')[0] ?? '').split(','));
  // The text of a patch does not show the resulting role or binding.
  return changed.every(isContainedKind) && !(verb === 'patch' && changed.some(controlsRights));
}

function isContainedFlag(flag: string, value: string, operands: readonly string[], scope: Scope): boolean {
  if (flag === '-n' || flag === '--namespace') return value === scope.namespace;
  if (flag === '-f') return scope.files.includes(value);
  // For any other subcommand, it selects the credentials.
  if (flag === '--user')
    return operands.join(' ').startsWith('create rolebinding') && isOwnUser(value, scope.namespace);
  if (flag === '--serviceaccount') return value.split(',').every((each) => each.startsWith(`${scope.namespace}:`));
  if (flag === '--resource') return !value.split(/[,"]/).some(controlsRights);
  return WITH_VALUE.includes(flag);
}
