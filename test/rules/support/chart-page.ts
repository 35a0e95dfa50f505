/** Describes a nested statechart for the docs: for each state with inner states, a diagram and a table. The site's charts are flat, so each level has its own. */
import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';

const ANY_STATE = 'any_state';

export function chartSections({ root }: AnyStateMachine): string {
  return `\n\n${sectionsOf(root).join('\n\n')}\n\n`;
}

function sectionsOf(node: AnyStateNode): string[] {
  const children = Object.values(node.states);
  const inner = children.flatMap(sectionsOf);
  if (node.type !== 'compound') return inner;
  const rows = children.map(({ description = '', key }) => `| \`${key}\` | ${description} |`);
  const table = ['| state | meaning |', '|---|---|', ...rows].join('\n');
  return [`### ${[node.machine.id, ...node.path].join(' › ')}`, diagramOf(node), table, ...inner];
}

function diagramOf(node: AnyStateNode): string {
  const arrows = new Map<string, Set<string>>();
  for (const source of [...Object.values(node.states).flatMap(withDescendants), node])
    for (const transition of [...[...source.transitions.values()].flat(), ...(source.always ?? [])]) {
      const [target] = transition.target ?? [];
      const from = source === node ? ANY_STATE : childAbove(source, node)?.key;
      const to = target && childAbove(target, node)?.key;
      // A transition between inner states of one child is in that child's diagram, and one that leaves the node is in its parent's.
      if (to === undefined || (from === to && (source.parent !== node || target !== source))) continue;
      const arrow = `${from} --> ${to}`;
      arrows.set(arrow, (arrows.get(arrow) ?? new Set<string>()).add(labelOf(transition)));
    }
  const hasAnyState = [...arrows.keys()].some((arrow) => arrow.startsWith(ANY_STATE));
  const lines = [
    ...(hasAnyState ? [`state "any state" as ${ANY_STATE}`] : []),
    `[*] --> ${node.initial.target[0]?.key}`,
    ...[...arrows].map(([arrow, labels]) => `${arrow}: ${[...labels].join(', ')}`),
  ];
  return ['```mermaid', 'stateDiagram-v2', ...lines.map((line) => `  ${line}`), '```'].join('\n');
}

function withDescendants(node: AnyStateNode): AnyStateNode[] {
  return [node, ...Object.values(node.states).flatMap(withDescendants)];
}

/** @returns the child of `parent` that is the node or contains it */
function childAbove(node: AnyStateNode, parent: AnyStateNode): AnyStateNode | undefined {
  return node.parent === parent ? node : node.parent && childAbove(node.parent, parent);
}

function labelOf({ eventType, guard }: AnyTransitionDefinition): string {
  return [eventType, typeof guard === 'string' ? `[${guard}]` : ''].join(' ').trim() || 'otherwise';
}
