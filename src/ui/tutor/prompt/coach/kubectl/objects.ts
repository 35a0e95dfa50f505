/** Compares the kinds, names and namespace of a call with the cluster. */

import { podsOwnedBy } from '../../../../../lessons/goals/cluster-view.ts';
import { nearest } from '../../../../../lessons/texts/nearest.ts';
import { plainLetters } from '../../../../../lessons/texts/plain-letters.ts';
import type { Kind } from '../../../../../sim/k8s/api/kind.ts';
import { allKinds, findKind } from '../../../../../sim/k8s/api/kinds.ts';
import { commandAt } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import { nameOf, text, texts } from '../../../../../sim/lib/fields.ts';
import { HOME, LAPTOP } from '../../shell/place.ts';
import { isComputed, unquoted } from '../../shell/split-line.ts';
import { type Advice, joined, supplying } from '../advice.ts';
import { code, contentOf, type Evidence, mayName } from '../evidence.ts';
import { type Call, type Comparison, callsIn, flagNamed, isFileCall, type Repair, rewritten, valueIn } from './call.ts';
import { deploymentBehind, hasGeneratedName, wasGenerated } from './owners.ts';

/** The object that a call names, and the index of the operand with its name. */
interface Target {
  readonly kind: string;
  readonly name: string;
  readonly at: number;
}

type KindNames = Pick<Kind, 'kind' | 'namespaced' | 'plural' | 'singular'>;

const otherKindNames: Readonly<Record<string, string>> = {
  pod: 'container containers contenedor contenedores',
  node: 'nodo nodos machines',
  deployment: 'despliegue despliegues dep deploys',
  service: 'servicio servicios svcs',
  secret: 'secreto secretos',
  configmap: 'config configs config-map config-maps',
  persistentvolumeclaim: 'volume volumes volumen claim claims pvcs',
  event: 'evento eventos',
  networkpolicy: 'policy policies',
};
const workloads = ['deployment', 'statefulset', 'daemonset'];
const usualKinds = [
  'pod',
  ...workloads,
  'job',
  'cronjob',
  'service',
  'configmap',
  'secret',
  'ingress',
  'node',
  'namespace',
];
const otherKinds = ['persistentvolumeclaim', 'serviceaccount', 'role', 'rolebinding', 'networkpolicy', 'replicaset'];

/** @returns the kind that a word names, also in other words or with a typo */
export function kindMeant(word: string, allowsTypo = true): Kind | undefined {
  const isNamed = (kind: string) => otherKindNames[kind]?.split(' ').includes(plainLetters(word));
  const names = () => [
    ...usualKinds.flatMap((kind) => (word.endsWith('s') ? [findKind(kind)?.plural ?? '', kind] : [kind])),
    ...allKinds.flatMap(({ plural, shortNames, singular }) => [plural, singular, ...shortNames]),
  ];
  const exact = word.includes('.') ? undefined : findKind(Object.keys(otherKindNames).find(isNamed) ?? word);
  return exact ?? (allowsTypo ? findKind(nearest(word, names()) ?? '') : undefined);
}

/** @returns the built-in kind with exactly this name, or the one that a CustomResourceDefinition of the cluster adds */
function kindIn(word: string, { cluster }: Evidence): KindNames | undefined {
  const builtIn = findKind(word);
  if (builtIn) return builtIn;
  const [first] = word.toLowerCase().split('.');
  for (const definition of cluster.all('crd')) {
    const [kind = '', plural = ''] = ['kind', 'plural'].map((name) => text(definition, 'spec', 'names', name));
    const singular = text(definition, 'spec', 'names', 'singular') || kind.toLowerCase();
    if ([plural, singular, ...texts(definition, 'spec', 'names', 'shortNames')].some((name) => name === first))
      return { kind, plural, singular, namespaced: text(definition, 'spec', 'scope') === 'Namespaced' };
  }
  return undefined;
}

export function isKnownKind(word: string, evidence: Evidence): boolean {
  // Other API servers add kinds that only kubectl can know.
  if (word.includes('.')) return findKind(word) !== undefined || !evidence.output.includes('resource type');
  return word === 'all' || kindIn(word, evidence) !== undefined;
}

export function namespaceOf(call: Call, { cluster }: Evidence): string {
  const kubeconfig = cluster.file(LAPTOP, `${HOME}/.kube/config`) ?? '';
  return valueIn(call, 'namespace') ?? /^ +namespace: (\S+)/m.exec(kubeconfig)?.[1] ?? 'default';
}

/** Whether the call may go to another cluster or context than the one that the coach sees. */
export function isElsewhere(call: Call, { cluster, line }: Evidence): boolean {
  const contexts = cluster.file(LAPTOP, `${HOME}/.kube/config`)?.match(/^- context:/gm)?.length ?? 1;
  return /--context|--kubeconfig|--server|KUBECONFIG/.test(line) || (contexts > 1 && !flagNamed(call, 'namespace'));
}

export function targetOf({ operands, path }: Call): Target | undefined {
  const takes = commandAt(path)?.completes;
  const [first = '', second] = operands.map(unquoted);
  const [kind = '', name] = first.split('/');
  if (typeof takes === 'object') return first === '' ? undefined : { kind: takes.namesOf, name: name ?? first, at: 0 };
  if ((takes !== 'pod' && takes !== 'resource') || first === '') return undefined;
  if (name !== undefined) return { kind, name, at: 0 };
  if (takes === 'pod') return { kind: 'pod', name: first, at: 0 };
  return second === undefined ? undefined : { kind, name: second, at: 1 };
}

/** @returns the kinds that the command can work on, the likeliest first */
export function kindsFor({ path }: Call): readonly string[] {
  if (path === 'scale') return ['deployment', 'statefulset', 'replicaset'];
  if (path.startsWith('rollout')) return workloads;
  if (path === 'expose') return ['deployment', 'pod', 'service'];
  if (path.startsWith('set ')) return [...workloads, 'cronjob', 'pod'];
  return commandAt(path)?.completes === 'pod' ? ['pod', ...workloads, 'job'] : [...usualKinds, ...otherKinds];
}

/** @returns the kinds that have an object with this name. That which the task uses with the same command comes first */
export function kindsWith(name: string, call: Call, evidence: Evidence): string[] {
  const { cluster, isSecret, task } = evidence;
  if (isSecret && !mayName(evidence, name)) return [];
  const lines = callsIn([...task.offered, ...(isSecret ? [] : task.solution)]);
  const used = lines.flatMap(
    (each) => (each.path === call.path && findKind(targetOf(each)?.kind ?? '')?.singular) || [],
  );
  const possible = [...new Set([...used, ...kindsFor(call), 'pod'])];
  const having = (namespace?: string, isIt = (each: string) => each === name) =>
    possible.filter((kind) =>
      cluster
        .all(kind, findKind(kind)?.namespaced ? namespace : '')
        .map(nameOf)
        .some(isIt),
    );
  const here = namespaceOf(call, evidence);
  const isNear = (each: string) =>
    mayName(evidence, each) && (nearest(name, [each]) !== undefined || isShortFor(name, each));
  const found = [having(here), task.isSearch ? [] : having(), kindMeant(name) ? [] : having(here, isNear)];
  return found.find((kinds) => kinds.length > 0) ?? [];
}

/** The scene leaves the hash out of a pod's name: `web-…-2jx9q`. It may be typed so, with three dots, without the gap, or as its end alone. */
function isShortFor(typed: string, name: string): boolean {
  const [, owner, end] = /^(.+)-[^-]+-([^-]{5})$/.exec(name) ?? [];
  return end !== undefined && [`${owner}-${end}`, `-${end}`, end].includes(typed.replace(/-?(…|\.{3})-?/, '-'));
}

const inNamespace = (call: Call, namespace: string) =>
  rewritten(call, { flags: call.flags.filter(({ spec }) => spec?.name !== 'namespace') }, '-n', namespace);

export const unknownNamespace: Comparison = (call, evidence) => {
  const { cluster, corrections, task } = evidence;
  const asked = valueIn(call, 'namespace');
  const names = cluster.all('namespaces').map(nameOf);
  if (asked === undefined || asked === corrections.holes.namespace || isComputed(asked)) return undefined;
  if (names.length === 0 || names.includes(asked)) return undefined;
  const near = task.words.has(asked)
    ? undefined
    : nearest(
        asked,
        names.filter((each) => mayName(evidence, each)),
      );
  if (near) return { words: inNamespace(call, near) };
  if (!/^(run|create|apply)/.test(call.path)) return { reason: corrections.noNamespace(asked) };
  return { reason: supplying(corrections.namespaceFirst, asked, `kubectl create namespace ${asked}`) };
};

/** A pattern that matches no file reaches kubectl as it was typed, and kubectl takes it for a name. */
export const wildcard: Comparison = (call, { corrections, output }) => {
  const { kind = '', name = '' } = targetOf(call) ?? {};
  const [longest] = name.split('*').toSorted((a, b) => b.length - a.length);
  if (!name.includes('*') || !output.includes(`"${name}"`)) return undefined;
  const listing = ['kubectl get', findKind(kind)?.plural ?? kind, ...(flagNamed(call, 'namespace')?.words ?? [])];
  const part = longest?.replace(/^-+/, '');
  return { reason: supplying(corrections.noWildcard, [...listing, ...(part ? ['| grep', part] : [])].join(' ')) };
};

/** The object that the call names does not exist, or the command cannot work on its kind. */
export const unknownObject: Comparison = (call, evidence) => {
  const { cluster, corrections, task } = evidence;
  const target = targetOf(call);
  const kind = target && kindIn(target.kind, evidence);
  if (!target || !kind || isComputed(target.name) || Object.values(corrections.holes).includes(target.name))
    return undefined;
  const { at, name } = target;
  const namespace = kind.namespaced ? namespaceOf(call, evidence) : undefined;
  const renamed = (right: string, reason?: string): Repair => ({
    words: rewritten(call, { operands: call.operands.with(at, (call.operands[at] ?? '').replace(/[^/]*$/, right)) }),
    reason,
  });
  const objects = cluster.all(kind.singular, namespace);
  const here = objects.map(nameOf);
  if (/^(scale|rollout)/.test(call.path) && !kindsFor(call).includes(kind.singular))
    return withOwner(call, target, evidence);
  if (here.includes(name) || (call.path === 'describe' && here.some((each) => each.startsWith(name)))) return undefined;
  // The end of a pod's name is random, so it gives nothing away.
  const generated = objects.filter(hasGeneratedName).map(nameOf);
  const whole = kind.singular === 'pod' ? generated.find((each) => isShortFor(name, each)) : undefined;
  if (whole) return renamed(whole, corrections.wholeName);
  const home = homeOf(kind, name, evidence);
  if (home !== undefined && (!task.isSearch || task.words.has(home)))
    return namespacesWanted(kind, name, evidence).includes(namespace ?? '')
      ? { reason: aboutMisplaced(kind, name, home, namespace ?? '', evidence) }
      : { words: inNamespace(call, home), reason: supplying(corrections.otherNamespace, name, home) };
  const longer =
    kind.singular === 'pod'
      ? podsMeantBy(name, namespace, evidence)
      : here.filter((each) => each.startsWith(`${name}-`));
  const pod = longer.find((each) => each.startsWith(`${name}-`)) ?? longer[0];
  if (kind.singular === 'pod' && pod && (generated.includes(pod) || mayName(evidence, pod)))
    return call.path === 'delete' && cluster.named(`deployment/${namespace}/${name}`)
      ? { reason: supplying(corrections.podsOf, name, pod) }
      : renamed(pod, corrections.wholeName);
  const absent = corrections.absent(kind.kind, code(name), namespace && code(namespace));
  const isOther = task.words.has(name) || evidence.past.seen.has(name);
  const known = here.filter((each) => mayName(evidence, each));
  const near = isOther ? undefined : (nearest(name, known) ?? longer.find((each) => known.includes(each)));
  if (near) return renamed(near);
  const [other] = evidence.isSecret
    ? []
    : kindsFor(call).filter((each) => cluster.named(`${each}/${namespace}/${name}`));
  if (other !== undefined) {
    const reason = corrections.otherKind(kind.kind, code(name), findKind(other)?.kind ?? '');
    const operands = call.operands.toSpliced(0, at + 1, `${other}/${name}`);
    const isHarmless = call.path !== 'delete' && ['pod', ...workloads].includes(kind.singular);
    return isHarmless ? { words: rewritten(call, { operands }), reason } : { reason };
  }
  const scope = home !== undefined || task.isSearch ? ' -A' : flagNamed(call, 'namespace') ? ` -n ${namespace}` : '';
  const listing = supplying(corrections.lists, `kubectl get ${kind.plural}${kind.namespaced ? scope : ''}`);
  const isReplaced = kind.singular === 'pod' && evidence.past.seen.has(name) && wasGenerated(cluster, namespace, name);
  return { reason: joined(isReplaced ? corrections.gone(code(name)) : absent, listing) };
};

/** A file without a namespace names an object that is in another one. */
export const unknownInFile: Comparison = (call, evidence) => {
  const { corrections, output, task } = evidence;
  const [, type = '', name = ''] = /([\w-]+)[\w.-]* "([^"]+)" not found/.exec(output) ?? [];
  const kind = isFileCall(call) && !flagNamed(call, 'namespace') ? kindIn(type, evidence) : undefined;
  const home = kind && homeOf(kind, name, evidence);
  if (home === undefined || home === namespaceOf(call, evidence) || (task.isSearch && !task.words.has(home)))
    return undefined;
  return { words: inNamespace(call, home), reason: supplying(corrections.otherNamespace, name, home) };
};

/** The namespace that has such an object. Of several, it is the one that the task names. */
function homeOf({ singular }: KindNames, name: string, { cluster, task }: Evidence): string | undefined {
  const homes = cluster
    .all(singular)
    .filter((each) => nameOf(each) === name)
    .flatMap(({ metadata }) => metadata.namespace ?? []);
  return homes.find((each) => task.words.has(each)) ?? homes[0];
}

/** The pods of the workload with this name. If there is no such workload, the name may be cut short. */
function podsMeantBy(name: string, namespace: string | undefined, { cluster }: Evidence): string[] {
  const workload = [...workloads, 'job', 'cronjob']
    .map((kind) => `${kind}/${namespace}/${name}`)
    .find((target) => cluster.named(target));
  if (workload !== undefined) return podsOwnedBy(cluster, workload).map(nameOf);
  return cluster
    .all('pods', namespace)
    .map(nameOf)
    .filter((each) => each.startsWith(name));
}

/** @returns the namespaces in which the task's solution creates this object, by a command or from a manifest that it applies with `-n` */
export function namespacesWanted({ kind }: KindNames, name: string, evidence: Evidence): string[] {
  const { solution } = evidence.task;
  // The solution may write its manifest itself.
  const hasObject = (file: string) =>
    [contentOf(evidence, file) ?? '', ...solution.filter((line) => line.includes(file))]
      .flatMap((manifests) => manifests.split(/^---$/m))
      .map((manifest) => manifest.split('\n'))
      .some((lines) => lines.includes(`kind: ${kind}`) && lines.includes(`  name: ${name}`));
  return callsIn(solution).flatMap((each) => {
    if (createdKind(each)?.kind === kind && createdName(each) === name) return namespaceOf(each, evidence);
    const file = /^(apply|create)$/.test(each.path) ? valueIn(each, 'filename') : undefined;
    return file !== undefined && hasObject(file) ? (valueIn(each, 'namespace') ?? []) : [];
  });
}

export function aboutMisplaced(
  { kind }: KindNames,
  name: string,
  home: string,
  wanted: string,
  { corrections }: Evidence,
): Advice {
  return supplying((...shown) => corrections.misplaced(kind, code(name), code(home), ...shown), wanted, `-n ${wanted}`);
}

/** A pod is neither scaled nor rolled out, but its Deployment is. */
function withOwner(call: Call, { at, kind, name }: Target, evidence: Evidence): Repair | undefined {
  const { cluster, corrections } = evidence;
  if (findKind(kind)?.singular === 'daemonset') return { reason: corrections.noReplicas };
  if (!/^(pod|service)$/.test(findKind(kind)?.singular ?? '')) return undefined;
  const namespace = namespaceOf(call, evidence);
  const object = cluster.named(`${kind}/${namespace}/${name}`);
  const deployment = (object && deploymentBehind(cluster, object)) ?? cluster.named(`deployment/${namespace}/${name}`);
  const owner = deployment?.metadata.name;
  const reason = corrections.needsDeployment(code(call.path));
  if (owner === undefined && call.path === 'rollout restart')
    return {
      reason: corrections.noRestart,
      first: { line: lineOn('delete', 'pod', name, call), sentence: corrections.createAgain },
    };
  if (owner === undefined) return { reason };
  return { words: rewritten(call, { operands: call.operands.toSpliced(0, at + 1, 'deployment', owner) }), reason };
}

/** An object that a flag refers to must be in the namespace of the call. */
export const unknownReference: Comparison = (call, evidence) => {
  const { cluster, corrections, task } = evidence;
  const [typed = '', name] = valueIn(call, 'from')?.split('/') ?? [];
  const kind = findKind(typed);
  const namespace = namespaceOf(call, evidence);
  if (!kind || name === undefined || cluster.named(`${typed}/${namespace}/${name}`)) return undefined;
  const home = homeOf(kind, name, evidence);
  if (home !== undefined && (!evidence.isSecret || home === 'default' || task.words.has(home)))
    return { reason: aboutMisplaced(kind, name, home, namespace, evidence) };
  const near = nearest(name, cluster.all(typed, namespace).map(nameOf));
  if (near && mayName(evidence, near))
    return { words: call.words.map((word) => word.replace(`${typed}/${name}`, `${typed}/${near}`)) };
  return { reason: `${corrections.absent(kind.kind, code(name), code(namespace))} ${corrections.createFirst}` };
};

export function createdKind({ path }: Call): Kind | undefined {
  return findKind({ run: 'pod', expose: 'service', autoscale: 'hpa' }[path] ?? /^create (\w+)/.exec(path)?.[1] ?? '');
}

export function createdName(call: Call): string | undefined {
  return /^(autoscale|expose)$/.test(call.path) ? (valueIn(call, 'name') ?? targetOf(call)?.name) : call.operands[0];
}

/** @returns the line that deletes or edits an object in the namespace of the call */
export function lineOn(verb: 'delete' | 'edit', kind: string, name: string, call: Call): string {
  return ['kubectl', verb, kind, name, ...(flagNamed(call, 'namespace')?.words ?? [])].join(' ');
}

/** @returns why a list is empty */
export function aboutEmptyList(call: Call, evidence: Evidence): Advice | undefined {
  const { cluster, corrections, task } = evidence;
  const [listed = ''] = call.operands;
  const kind = kindIn(listed === 'all' ? 'pods' : listed, evidence);
  if (!kind?.namespaced || flagNamed(call, 'field-selector') || flagNamed(call, 'all-namespaces')) return undefined;
  const namespace = namespaceOf(call, evidence);
  if (flagNamed(call, 'selector') && cluster.all(kind.singular, namespace).length > 0) {
    const scope = flagNamed(call, 'namespace') ? ` -n ${namespace}` : '';
    return supplying(corrections.noLabels, `kubectl get ${kind.plural}${scope} --show-labels`);
  }
  // Every cluster has the system's own objects, and they are not what the learner is looking for.
  const homes = cluster.all(kind.singular).flatMap(({ metadata }) => metadata.namespace ?? []);
  const own = [...new Set(homes)].filter((each) => each !== namespace && !/^kube-|-system$|^local-path/.test(each));
  const named = own.filter((each) => !task.isSearch || task.words.has(each));
  if (named.length > 1) return supplying(corrections.inOtherNamespaces, '-A');
  return named.length === 1 ? supplying(corrections.inOtherNamespace, `-n ${named[0]}`) : undefined;
}
