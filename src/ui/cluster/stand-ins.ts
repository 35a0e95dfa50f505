/** Puts the learner's programs in the places of the components that they replace. */
import type { ClusterView, PartView, ProgramView } from './parts-view.ts';

/** Every node has its own copy of these. A program replaces the others from any machine. */
const ofEachNode = /^kube(let|-proxy)$/;

/** A component that is out on purpose is no fault, so its part is shown as healthy. The program has its own state. */
export function withStandIns(view: ClusterView, programs: readonly ProgramView[] = []): ClusterView {
  if (programs.length === 0) return view;
  const replaced = (part: PartView): PartView => {
    const standIn = programs.find((program) => standsIn(program, part));
    return standIn ? { ...part, health: 'good', state: 'running', isLeader: false, standIn } : part;
  };
  return { ...view, nodes: view.nodes.map((node) => ({ ...node, parts: node.parts.map(replaced) })) };
}

/** The program's name in the facts of `slowly`, which is also the key of its place. */
export function partOfProgram({ file, host }: ProgramView): string {
  return `${host}/${file}`;
}

/** The controller manager runs on without one of its controllers. A component that the user has put back has its place again. */
function standsIn({ host, replaces }: ProgramView, part: PartView): boolean {
  if (part.name === 'kube-controller-manager' && replaces?.endsWith('-controller')) return part.health === 'good';
  const isOut = part.state === 'down' || part.state === 'notStarted';
  return replaces === part.name && isOut && (part.host === host || !ofEachNode.test(part.name));
}
