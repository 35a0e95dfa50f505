/** The part, node or object that is selected on the map and open in the X-ray. */
import type { ClusterView, NodeView } from '../../tutor/cluster/parts-view.ts';
import type { ViewModel } from '../view-model.ts';

/** @returns the id of the selected item (default: the first API server) */
export function markedPart({ state, cluster }: Pick<ViewModel, 'state' | 'cluster'>): string {
  if (state.partId !== '') return state.partId;
  const { nodes } = cluster.cluster();
  const parts = nodes.flatMap((node) => node.parts);
  return (parts.find(({ name }) => name === 'kube-apiserver') ?? parts[0])?.id ?? '';
}

/** @returns the node of a part or pod, or the node with this id */
export function nodeOf({ nodes, pods }: ClusterView, id: string): NodeView | undefined {
  const [kind = '', namespace, name] = id.split('/');
  const pod = kind === 'pod' ? pods.find((one) => one.namespace === namespace && one.name === name) : undefined;
  const host = kind === 'node' ? namespace : pod ? pod.node : kind;
  return nodes.find((node) => node.name === host && node.parts.some((part) => part.name === 'kubelet'));
}
