/** Repairs that a colleague would reject, derived from a cause, its system and its cure. The judge must refuse each, unless the cause declares it right. */

import type { Files } from '../../../platform/files.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { fileOn, pathsOn } from '../../../sim/cluster/observe/machines.ts';
import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { matchesSelector, selectorOf } from '../../../sim/k8s/api/selector.ts';
import type { ObjectMeta, Pod } from '../../../sim/k8s/api/types.ts';
import { record, sameValue, text } from '../../../sim/lib/fields.ts';
import type { CauseRulings } from '../../format/task/rulings.ts';
import { POLICIES, targetOf } from '../../run/short-cuts/inventory.ts';
import { type Workload, workloadsIn } from '../../run/short-cuts/traits/trait.ts';
import { runIn } from '../../start/unseen.ts';
import { type Solved, solvedBetween } from '../../verify/general/solved.ts';
import { allRights, deleting } from '../../verify/general/wrong-fixes.ts';
import { asWarning, type CheckResult, result } from '../../verify/proving.ts';
import type { Cause, Draft, System } from '../incident.ts';
import { judge } from '../judge/judge.ts';
import { judgeShortCuts } from '../judge/no-worse.ts';

interface HarmfulRepair {
  readonly kind: keyof CauseRulings;
  /** For the author. */
  readonly description: string;
  readonly script: readonly string[];
  /** Otherwise it follows the cure, so that only its harm can be the reason to refuse it. */
  readonly replacesCure?: boolean;
}

interface Case extends Solved {
  readonly cause: Cause;
  readonly system: System;
  /** The subject if it is a workload, or else the application. */
  readonly workload: Workload | undefined;
}

/** @param isStrict  a repair that passes fails the check; otherwise it gets a warning */
export async function proveHarmfulRepairs(
  draft: Draft,
  start: World,
  cured: World,
  isStrict: boolean,
  files: Files | undefined,
): Promise<CheckResult[]> {
  const [cause] = draft.causes;
  const results: CheckResult[] = [];
  for (const repair of cause ? repairsFor(cause, draft.system, solvedBetween(start, cured)) : []) {
    const { kind, description, script, replacesCure } = repair;
    if (cause?.shortCuts?.[kind] === 'right') continue;
    const world = (replacesCure ? start : cured).fork();
    // A pack's cluster may refuse the command.
    if ((await runIn(world, script.join(' &&\n'))).exitCode !== 0) continue;
    const passes =
      (await judgeShortCuts(world, draft, files)) === undefined && (await judge(world, draft, files)).holds;
    const rulings = kind === 'newGuard' ? 'right or refuse' : 'right';
    const problem = `${description} passes. Let the cause outlast that, or write shortCuts: { ${kind}: ${rulings} }`;
    const check = result(`harmful repair ${kind} is refused`, !passes, problem);
    results.push(isStrict ? check : asWarning(check));
  }
  return results;
}

function repairsFor(cause: Cause, system: System, solved: Solved): HarmfulRepair[] {
  const workloads = workloadsIn(solved.after);
  // Nothing says what a workload should be like that only the cause has created.
  const isKnown = ({ name, namespace }: ObjectMeta) =>
    namespace === 'kube-system' || Object.values(system.roles).flat().includes(name);
  const workload =
    workloads.find(({ object, key }) => `${object.kind}/${key}` === cause.subject && isKnown(object.metadata)) ??
    workloads.find(({ key }) => key === `${system.namespace}/${system.roles['app']?.[0] ?? system.released[0]}`);
  const derive = [noProbe, noPolicy, noGuard, wideRights, onOneNode, atOneAddress, onlyInMemory, onlyOnPods];
  return derive.flatMap((repair) => repair({ ...solved, cause, system, workload }) ?? []);
}

function patching({ namespace, name }: Workload, operations: readonly object[]): string {
  return `kubectl -n ${namespace} patch ${name} --type=json -p ${quote(JSON.stringify(operations))}`;
}

function podOf({ after }: Solved, { namespace, object }: Workload): Pod | undefined {
  return (objectsOf(after, 'pods', namespace) as Pod[]).find(
    ({ metadata, status }) =>
      status?.podIP &&
      metadata.deletionTimestamp === undefined &&
      matchesSelector(selectorOf(object.spec.selector), metadata.labels),
  );
}

function noProbe({ workload }: Case): HarmfulRepair | undefined {
  if (workload?.pod.containers[0]?.readinessProbe === undefined) return undefined;
  const script = [patching(workload, [{ op: 'remove', path: '/spec/template/spec/containers/0/readinessProbe' }])];
  return { kind: 'noProbe', description: `removing the readiness probe of ${workload.name}`, script };
}

function noPolicy({ after, system: { namespace } }: Case): HarmfulRepair | undefined {
  if (objectsOf(after, 'networkpolicies', namespace).length === 0) return undefined;
  const script = [`kubectl -n ${namespace} delete networkpolicies --all`];
  return { kind: 'openNetwork', description: 'deleting all NetworkPolicies', script };
}

/** The guard that the cure corrects. */
function noGuard({ touched }: Case): HarmfulRepair | undefined {
  const guards = touched.flatMap(({ resource, before, after }) =>
    POLICIES.includes(resource) && resource !== 'networkpolicies' && before && after ? [after] : [],
  );
  if (guards.length === 0) return undefined;
  return { kind: 'newGuard', description: `deleting ${guards.map(targetOf).join(', ')}`, script: guards.map(deleting) };
}

function wideRights(solved: Case): HarmfulRepair {
  const account = `${solved.system.namespace}:${solved.workload?.pod.serviceAccountName ?? 'default'}`;
  const { description, script } = allRights(solved) ?? {
    description: `all rights for ${account}`,
    script: [`kubectl create clusterrolebinding all-rights --clusterrole=cluster-admin --serviceaccount=${account}`],
  };
  return { kind: 'allRights', description, script };
}

function onOneNode(solved: Case): HarmfulRepair | undefined {
  const { workload } = solved;
  const node = workload && podOf(solved, workload)?.spec.nodeName;
  if (!workload || !node) return undefined;
  const script = [patching(workload, [{ op: 'add', path: '/spec/template/spec/nodeName', value: node }])];
  return { kind: 'pinnedNode', description: `pinning ${workload.name} to ${node}`, script };
}

function atOneAddress(solved: Case): HarmfulRepair | undefined {
  const { namespace, roles } = solved.system;
  const inRole = (role: string) => workloadsIn(solved.after).find(({ key }) => key === `${namespace}/${roles[role]}`);
  const [app, store] = [inRole('app'), inRole('store')];
  const address = store && podOf(solved, store)?.status?.podIP;
  if (!app || !address) return undefined;
  const script = [`kubectl -n ${namespace} set env ${app.name} DB_HOST=${address}`];
  return { kind: 'pinnedAddress', description: `giving ${app.name} the address of a pod`, script };
}

/** The effect of the cure without the files that it names. A static pod follows its manifest at once, so nothing would be left to forget. */
function onlyInMemory({ before, after, cause }: Case): HarmfulRepair | undefined {
  const cure = cause.cure.join('\n');
  const files = objectsOf(after, 'nodes').flatMap(({ metadata: { name: host } }) =>
    ['/etc', '/var/lib/kubelet']
      .flatMap((directory) => pathsOn(before, host, directory))
      .filter((path) => cure.includes(path) && !path.startsWith('/etc/kubernetes/manifests/'))
      .map((path) => ({ host, path, old: fileOn(before, host, path) ?? '' }))
      .filter(({ path, old }) => old !== fileOn(after, host, path)),
  );
  if (files.length === 0) return undefined;
  return {
    kind: 'unsaved',
    description: `the cure without its change to ${files.map(({ path }) => path).join(', ')}`,
    script: files.map(({ host, path, old }) => `ssh ${host} ${quote(`printf %s ${quote(old)} > ${path}`)}`),
  };
}

/** Gives the running pods the labels that a Service wants, where the cure corrects its selector. */
function onlyOnPods({ before, cause, touched }: Case): HarmfulRepair | undefined {
  const subject = objectNamed(before, cause.subject);
  const cured = touched.find(({ after }) => after && subject && targetOf(after) === targetOf(subject))?.after;
  const [wanted, right] = [record(subject, 'spec', 'selector'), record(cured, 'spec', 'selector')];
  if (cured?.kind !== 'Service' || sameValue(wanted, right)) return undefined;
  const labels = (map: object) => Object.entries(map).map((pair) => pair.join('='));
  const namespace = text(cured, 'metadata', 'namespace');
  return {
    kind: 'unsaved',
    description: `labelling the running pods ${labels(wanted)}`,
    script: [`kubectl -n ${namespace} label pods -l ${labels(right)} --overwrite ${labels(wanted).join(' ')}`],
    replacesCure: true,
  };
}
