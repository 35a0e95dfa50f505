/** Summary of the cluster, and lists of its nodes and parts. */

import type { Language } from '../../sim/lib/language.ts';
import type { Health } from '../words/health.ts';
import { type StateWords, stateWords } from './describe/state-words.ts';
import type { ClusterView, NodeView, PartView, PodView } from './parts-view.ts';

/** @returns all parts in the order of the map */
export function partsInOrder(view: ClusterView): readonly PartView[] {
  return view.nodes.flatMap((node) => node.parts);
}

/** @returns the machines that are Kubernetes nodes, without load balancers */
export function clusterNodes(view: ClusterView): readonly NodeView[] {
  return view.nodes.filter(({ parts }) => parts.some(({ name }) => name === 'kubelet'));
}

/** Whether the map already shows this pod as a part: a static pod of the control plane, or kube-proxy. */
export function isPart({ namespace, name, node }: Pick<PodView, 'name' | 'namespace' | 'node'>): boolean {
  return namespace === 'kube-system' && node !== '' && (name.endsWith(`-${node}`) || name.startsWith('kube-proxy-'));
}

/** `3 nodes · 8 pods · all well`, for the border of a pane. */
export function clusterRemark(view: ClusterView, language: Language): string {
  const words = stateWords[language];
  const pods = view.pods.filter((pod) => !isPart(pod));
  const remarks = [words.nodes(clusterNodes(view).length), words.pods(pods.length)];
  const trouble = view.task?.isSecret === true ? '' : troubleOf(view, pods, words);
  if (trouble !== '') remarks.push(trouble);
  else if (view.task?.isOpen !== true) remarks.push(words.allWell);
  return remarks.join(' · ');
}

/** @returns the most serious problem; empty if all parts and pods are healthy */
function troubleOf({ nodes }: ClusterView, pods: readonly PodView[], words: StateWords): string {
  const parts = nodes.flatMap((node) => node.parts);
  const servers = parts.filter(({ name }) => name === 'kube-apiserver');
  if (servers.length > 0 && servers.every(({ state }) => state === 'refuses')) return words.refuses;
  const unhealthy =
    [...pods, ...parts].filter(({ health }) => isUnhealthy(health)).length +
    nodes.filter(({ health }) => isUnhealthy(health) || health === 'off').length;
  const notReady = pods.filter(({ health, state }) => health === 'working' && state !== 'Terminating').length;
  if (unhealthy > 0) return words.unwell(unhealthy + notReady);
  return notReady > 0 ? words.notReady(notReady) : '';
}

function isUnhealthy(health: Health): boolean {
  return health === 'broken' || health === 'warning';
}
