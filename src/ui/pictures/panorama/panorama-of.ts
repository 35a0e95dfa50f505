/** The one function from a cluster to its panorama. */

import { hasWatch } from '../../../sim/cluster/observe/components.ts';
import { etcdServersOf } from '../../../sim/cluster/observe/etcd.ts';
import { isRemoved, podsThatRun } from '../../../sim/cluster/observe/machines.ts';
import { isOver } from '../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../sim/cluster/observe/processes.ts';
import { kubectlConnectionError } from '../../../sim/cluster/observe/requests/kubectl-connection.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { partsInOrder } from '../../cluster/cluster-map.ts';
import type { ClusterView } from '../../cluster/parts-view.ts';
import { withStandIns } from '../../cluster/stand-ins.ts';
import { closeUpOf } from '../scene/close-up-of.ts';
import { replicasOf, workloadsOfUsers } from '../scene/machines/subject-pods.ts';
import { entriesOf } from '../subject/entries.ts';
import type { Focus } from '../subject/focus.ts';
import { idOf, targetOf } from '../subject/objects.ts';
import { serviceNamed } from '../subject/services.ts';
import type { Subject } from '../subject/subject.ts';
import { isOfSystem, podsOfEntry, podsOfWorkload, workloadsIn } from '../subject/workloads.ts';
import { withOnlySubjectLit } from './lighting.ts';
import { panoramaOfView, type Refine } from './machines.ts';
import {
  broken,
  type Component,
  emptyPlace,
  good,
  isTrouble,
  type Panorama,
  type Thing,
  unrevealed,
  warning,
} from './panorama.ts';
import { podTilesOf, reportedTile } from './pods.ts';
import { otherPrograms } from './programs.ts';
import { endpointsOf, websiteOf } from './website.ts';
import { wordsIn } from './words.ts';

/**
 * @param realView it hides the state of the components while the cause is secret
 * @param isWhole  nothing is dimmed, and there is no close-up
 */
export function panoramaOf(
  world: World,
  realView: ClusterView,
  focus: Focus | undefined,
  language: Language,
  isWhole = false,
): Panorama {
  const entries = focus ? entriesOf(focus) : [];
  const { programs = [] } = focus ?? {};
  const view = withStandIns(realView, programs);
  const subject: Subject = { world, language, focus, entries };
  const refine = refinerOf(subject);
  const { gone, ...website } = websiteOf(subject, view);
  const hasApi = panoramaOfView(view, language, [], refine).plane.you.health === 'good';
  const pods = podTilesOf(subject, view, hasApi).filter(({ key }) => key !== website.visitor?.key);
  const { plane, ...machines } = panoramaOfView(view, language, [...pods, ...gone], refine);
  const whole: Panorama = {
    ...machines,
    ...website,
    isAskedFor: entries.includes('stage') && !focus?.isSecret,
    dns: dnsOf(subject),
    addons: [...otherPrograms(view, programs, language), ...(entries.includes('addons') ? addonsOf(subject) : [])],
    plane: {
      ...plane,
      you: withConnection(subject, view, plane.you),
      scheduler: withWatch(subject, plane.scheduler),
      controllers: withWatch(subject, plane.controllers),
      missingCount: workloadsOfUsers(world).reduce((sum, workload) => sum + replicasOf(world, workload).lacking, 0),
    },
  };
  if (isWhole || !whole.isAskedFor) return whole;
  const closeUp = entries.find((entry) => entry.startsWith('close-up/'))?.slice('close-up/'.length);
  return {
    ...withOnlySubjectLit(whole, subject),
    closeUp: closeUp === undefined ? undefined : closeUpOf(closeUp, subject),
  };
}

/** A program that nothing starts leaves an empty place; on bare machines it may never have been there. A member of etcd needs a leader. */
function refinerOf({ language, world }: Subject): Refine {
  const words = wordsIn[language];
  const isBare = world.spec.machines === 'bare';
  const leaderless = etcdServersOf(world.kernel.state).filter(
    ({ isInPod, leader }) => !isInPod && leader === undefined,
  );
  return ({ health, id, state }) => {
    if (health === 'good')
      return leaderless.some(({ host }) => id === `${host}/etcd`) ? { health: 'working' } : undefined;
    const isAbsent = state === 'down' || (isBare && state === 'notStarted');
    return isAbsent && isRemoved(world.kernel, id) ? emptyPlace(isBare ? words.notStarted : words.removed) : undefined;
  };
}

/** kubectl also needs its kubeconfig and valid certificates. A load balancer sends some requests to a server that only answers with errors. */
function withConnection({ language, world }: Subject, view: ClusterView, you: Thing): Thing {
  const words = wordsIn[language];
  if (you.health !== 'good') return you;
  if (kubectlConnectionError(world.kernel) !== undefined) return { ...you, ...broken(words.fails) };
  return partsInOrder(view).some(({ state }) => state === 'refuses') ? { ...you, ...warning(words.mayFail) } : you;
}

/** For the entry `watches`, a component that runs without a watch on the API server is broken. */
function withWatch({ entries, focus, language, world }: Subject, component: Component): Component {
  const { state } = world.kernel;
  const isChecked = entries.includes('watches') && !focus?.isSecret;
  const runs = isChecked && component.copies.some(({ key }) => processOf(state, key)?.paused === false);
  return runs && !hasWatch(state, component.key) ? { ...component, ...broken(wordsIn[language].noWatch) } : component;
}

function dnsOf({ focus, language, world }: Subject): Thing | undefined {
  const words = wordsIn[language];
  const service = serviceNamed(world, 'service/kube-system/kube-dns');
  if (!service) return undefined;
  const dns = { key: 'dns', id: idOf(service), name: 'DNS', isLit: true };
  if (focus?.isSecret) return { ...dns, ...unrevealed };
  const pods = podsOfEntry(world, 'pods/kube-system/k8s-app=kube-dns').map((pod) => reportedTile(pod, words));
  if (pods.length === 0) return { ...dns, ...emptyPlace(words.removed) };
  const running = podsThatRun(world.kernel.state);
  const staying = pods.filter(({ lifecycle }) => lifecycle !== 'leaving');
  const serving = staying.filter(({ health, key, node }) => health === 'good' && running.has(`${node} ${key}`)).length;
  if (serving === 0) {
    const { health, word } = pods.find(isTrouble) ?? broken(words.down);
    return { ...dns, health, word };
  }
  if (endpointsOf(world, service).length === 0) return { ...dns, ...broken(words.endpoints(0)) };
  return { ...dns, ...(serving < staying.length ? warning(words.upOf(serving, staying.length)) : good(words.up)) };
}

/** The workloads in the namespaces of the system. */
function addonsOf({ focus, language, world }: Subject): Thing[] {
  const words = wordsIn[language];
  const isAlive = (pod: Pod) => !isOver(pod) && !pod.metadata.deletionTimestamp;
  return workloadsIn(world)
    .filter(({ kind, metadata }) => !kind.endsWith('Job') && isOfSystem(metadata.namespace))
    .map((workload) => {
      const pods = podsOfWorkload(world, workload).filter(isAlive);
      const ready = pods.filter((pod) => reportedTile(pod, words).health === 'good').length;
      const counted = ready < pods.length ? warning(words.readyOf(ready, pods.length)) : good(words.pods(ready));
      const state = focus?.isSecret ? unrevealed : pods.length === 0 ? emptyPlace(words.removed) : counted;
      return { key: targetOf(workload), id: idOf(workload), name: workload.metadata.name, isLit: true, ...state };
    });
}
