/** Translates states on the map. Kubernetes' own terms, such as Ready, Pending and leader, are not translated. */
import type { Text } from '../tutor/app/text/text.ts';
import type { ClusterView, NodeView } from './parts-view.ts';

export function stateIn({ map }: Text, state: string): string {
  return map.states[state] ?? state;
}

export function withStatesIn(text: Text, view: ClusterView): ClusterView {
  return { ...view, nodes: view.nodes.map((node) => nodeWithStatesIn(text, node)) };
}

export function nodeWithStatesIn(text: Text, node: NodeView): NodeView {
  const parts = node.parts.map((part) => ({ ...part, state: stateIn(text, part.state) }));
  return { ...node, state: stateIn(text, node.state), parts };
}
