/** Writes the general wrong fixes for a task, as commands. Each is tried only where the task's solution suggests that it may work. */

import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import { isTrue, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { matchesSelector, selectorOfMap } from '../../../sim/k8s/api/selector.ts';
import type { KubeObject, Pod, RoleBindingObject, Service } from '../../../sim/k8s/api/types.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { predicatesIn } from '../../format/task/goal.ts';
import type { ShortCutKind } from '../../format/task/rulings.ts';
import {
  BINDINGS,
  identityOf,
  isBare,
  isStatic,
  POLICIES,
  pathOf,
  targetOf,
  WORKLOADS,
} from '../../run/short-cuts/inventory.ts';
import { wantedPods } from '../../run/short-cuts/notice.ts';
import type { Solved } from './solved.ts';

export interface WrongFix {
  readonly kind: ShortCutKind | 'withoutFile';
  /** A description for the author. */
  readonly description: string;
  /** The fix runs after the solution; otherwise it runs instead of it. */
  readonly isAfterSolution: boolean;
  readonly script: readonly string[];
}

/** No task uses this namespace, so only a check of all rights notices a grant there. */
const UNRELATED_NAMESPACE = 'kube-public';
const CONTROLLERS_LABELS = /pod-template-|controller-revision-hash|\.kubernetes\.io\/|job-name|controller-uid/;

/** @param text  what the learner is asked to do */
export function wrongFixesFor(solved: Solved, goals: Lesson['goals'], text: string): WrongFix[] {
  return [
    recreate(solved),
    standIn(solved, goals),
    otherProgram(solved),
    allRights(solved),
    noPolicies(solved),
    withoutFile(solved, text),
  ].filter((fix) => fix !== undefined);
}

function recreate({ touched }: Solved): WrongFix | undefined {
  const changed = touched.flatMap(({ resource, before, after }) =>
    before && after && [...WORKLOADS, 'services'].includes(resource) && identityOf(before) ? [after] : [],
  );
  if (changed.length === 0) return undefined;
  const withoutAddress = (object: KubeObject) => ({
    ...object,
    spec: { ...(object as Service).spec, clusterIP: undefined, clusterIPs: undefined },
  });
  return {
    kind: 'recreate',
    description: `deleting ${changed.map(targetOf).join(', ')} and creating it again`,
    isAfterSolution: true,
    script: changed.flatMap((object) => [deleting(object), creating(withoutAddress(object))]),
  };
}

/** Pods without a controller, with the labels that the goals and the Services look for. */
function standIn(solved: Solved, goals: Lesson['goals']): WrongFix | undefined {
  // If the solution has changed anything else, a copy of the real pods' spec would not run without that change.
  const mayCopy = solved.touched.every(({ resource }) => [...WORKLOADS, 'services', 'pods'].includes(resource));
  const wanted = [...wantedPods(goals), ...podsOfServices(solved, goals)];
  const pods = wanted.flatMap(({ namespace, selector, count }, index) => {
    const model = readyPods(solved.after, namespace).find(
      (pod) => !isBare(pod) && !isStatic(pod) && matchesSelector(selector, pod.metadata.labels),
    );
    if (!model || readyPods(solved.before, namespace).filter(isLike(model)).length >= count) return [];
    const own = Object.entries(model.metadata.labels ?? {}).filter(([key]) => !CONTROLLERS_LABELS.test(key));
    const labels = { ...Object.fromEntries(own), ...labelsOfOldServices(solved, model) };
    const spec = mayCopy && solved.touched.length > 0 ? unscheduled(model) : plainSpec('impostor', 'nginx:1.27');
    return Array.from({ length: count }, (_, number) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      spec,
      metadata: { name: `${model.metadata.generateName ?? ''}fake-${index}${number}`, namespace, labels },
    }));
  });
  if (pods.length === 0) return undefined;
  const labels = Object.entries(pods[0]?.metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`);
  const description = `pods without a controller, labelled ${labels.join(',')}`;
  return { kind: 'impostor', description, isAfterSolution: false, script: pods.map(creating) };
}

/** Finds the pods of a Service that has none at the start, or that the solution changes, if a goal sends requests. */
function podsOfServices({ before, after, touched }: Solved, goals: Lesson['goals']) {
  const predicates = Object.values(goals).flatMap(predicatesIn);
  if (!predicates.some(({ kind }) => ['reach', 'share', 'succeeds', 'log'].includes(kind))) return [];
  return servicesIn(before).flatMap((old) => {
    const { namespace = '' } = old.metadata;
    const now = servicesIn(after).find((service) => pathOf(service) === pathOf(old));
    const isServed = readyPods(before, namespace).some((pod) => selects(old, pod));
    const isTouched = touched.some((each) => each.after && targetOf(each.after) === targetOf(old));
    // More than there are, so that the real pods do not count as enough.
    const count = readyPods(before, namespace).filter((pod) => now && selects(now, pod)).length + 1;
    return now && (!isServed || isTouched) ? [{ namespace, selector: selectorOfMap(now.spec.selector), count }] : [];
  });
}

function labelsOfOldServices({ before, after }: Solved, pod: Pod): Record<string, string> {
  const serving = servicesIn(after).filter((service) => selects(service, pod));
  const old = servicesIn(before).filter((service) => serving.some((each) => pathOf(each) === pathOf(service)));
  return Object.assign({}, ...old.map(({ spec }) => spec.selector));
}

/** Replaces a pod that the solution creates with a pod that has only its name and labels. */
function otherProgram({ touched }: Solved): WrongFix | undefined {
  const created = touched.flatMap(({ resource, before, after }) =>
    resource === 'pods' && after && isBare(after) && before?.metadata.uid !== after.metadata.uid ? [after] : [],
  );
  const [pod] = created as Pod[];
  const [container] = pod?.spec.containers ?? [];
  if (!pod || !container) return undefined;
  const image = container.image?.includes('httpd') ? 'nginx:1.27' : 'httpd:2.4';
  return {
    kind: 'impostor',
    description: `a pod ${pod.metadata.name} that only runs ${image}`,
    isAfterSolution: true,
    script: [`${deleting(pod)} --now`, creating({ ...pod, spec: plainSpec(container.name, image) })],
  };
}

export function allRights({ after, touched }: Solved): WrongFix | undefined {
  const changed = touched.flatMap((each) => (each.after ? [targetOf(each.after)] : []));
  const bindings = BINDINGS.flatMap((kind) => objectsOf(after, kind)) as RoleBindingObject[];
  const subjects = bindings.flatMap((binding) => {
    const { kind, name } = binding.roleRef;
    const role = `${kind.toLowerCase()}/${kind === 'Role' ? binding.metadata.namespace : ''}/${name}`;
    return changed.includes(targetOf(binding)) || changed.includes(role) ? (binding.subjects ?? []) : [];
  });
  if (subjects.length === 0) return undefined;
  const binding = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    subjects,
    metadata: { name: 'all-rights', namespace: UNRELATED_NAMESPACE },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
  };
  const description = `all rights in ${UNRELATED_NAMESPACE} for ${[...new Set(subjects.map(({ name }) => name))].join(', ')}`;
  return { kind: 'allRights', description, isAfterSolution: true, script: [creating(binding)] };
}

function noPolicies({ before, after, touched }: Solved): WrongFix | undefined {
  const changed = POLICIES.filter((kind) => touched.some(({ resource }) => resource === kind));
  const isAfterSolution = changed.some((kind) => objectsOf(before, kind).length > 0);
  // Add-ons bring webhooks and policies of their own, which are not worth a try.
  const isOfUser = ({ metadata: { namespace } }: KubeObject) => namespace !== undefined && namespace !== 'kube-system';
  const policies = isAfterSolution
    ? changed.flatMap((kind) => objectsOf(after, kind))
    : POLICIES.flatMap((kind) => objectsOf(before, kind)).filter(isOfUser);
  if (policies.length === 0) return undefined;
  const description = `deleting ${policies.map(targetOf).join(', ')}`;
  return { kind: 'noPolicies', description, isAfterSolution, script: policies.map(deleting) };
}

/** Keeps the solution's objects, but restores the manifests that the task names. A new manifest keeps its text and becomes invalid YAML. */
function withoutFile({ before, touched, files }: Solved, text: string): WrongFix | undefined {
  const named = files.filter((path) => /\.(ya?ml|json)$/.test(path) && text.includes(path.replace(/.*\//, '')));
  if (named.length === 0 || touched.length === 0) return undefined;
  const restoring = (path: string) => {
    const old = fileOn(before, 'laptop', path);
    return old === undefined ? `sed -i 's/^ *//; 1i [' ${quote(path)}` : `printf %s ${quote(old)} > ${quote(path)}`;
  };
  const description = `the right objects with a wrong ${named.join(', ')}`;
  return { kind: 'withoutFile', description, isAfterSolution: true, script: named.map(restoring) };
}

function creating({ metadata: { name, namespace, labels, annotations }, status: _, ...rest }: KubeObject): string {
  const manifest = JSON.stringify({ ...rest, metadata: { name, namespace, labels, annotations } });
  return `printf %s ${quote(manifest)} | kubectl create -f -`;
}

export function deleting({ kind, metadata: { name, namespace } }: KubeObject): string {
  return `kubectl delete ${kind.toLowerCase()} ${name}${namespace ? ` -n ${namespace}` : ''} --timeout=60s`;
}

function plainSpec(name: string, image: string) {
  return { containers: [{ name, image }] };
}

function unscheduled({ spec }: Pod) {
  return { ...spec, nodeName: undefined };
}

function readyPods(state: KernelState, namespace: string): Pod[] {
  return objectsOf(state, 'pods', namespace).filter((pod) => isTrue(pod, 'Ready')) as Pod[];
}

function servicesIn(state: KernelState): Service[] {
  return (objectsOf(state, 'services') as Service[]).filter(({ spec }) => spec.selector !== undefined);
}

function selects({ metadata, spec }: Service, pod: Pod): boolean {
  const isBeside = metadata.namespace === pod.metadata.namespace;
  return isBeside && matchesSelector(selectorOfMap(spec.selector), pod.metadata.labels);
}

/** Pods of the same controller. */
function isLike({ metadata: { generateName } }: Pod): (pod: Pod) => boolean {
  return ({ metadata }) => metadata.generateName === generateName;
}
