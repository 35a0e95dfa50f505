/** The faults of the network, between the things of a scene. */
import type { ClusterView, LinkView, NodeView } from '../../../cluster/parts-view.ts';
import { broken, type Link, type NodeBox, type State, warning } from '../thing.ts';
import type { Machines } from './context.ts';

/** The key of the box that stands for the nodes without one of their own. */
export const OTHER_NODES = 'other-nodes';

/** Of one kind of fault. */
const mostNames = 4;

/** The word of a link names the machines at both ends, and the links of one fault share it: `node-1 – cp-1 cp-2: cut`. */
export function networkLinksOf({ view, words }: Machines, boxes: readonly NodeBox[]): Link[] {
  const { links = [], nodes } = view;
  const kinds: [State, (link: LinkView) => boolean][] = [
    [broken(words.cut), ({ isCut }) => isCut],
    [warning(words.lossy), ({ isCut, loss }) => !isCut && loss > 0],
    [warning(words.slow), ({ isCut, extraMs }) => !isCut && extraMs > 0],
  ];
  const faults = kinds.flatMap(([{ health, word }, isOfKind]) =>
    starsOf(links.filter(isOfKind)).flatMap(({ hub, others }) => {
      const isAlone = others.length > 1 && nodes.every(({ name }) => name === hub || others.includes(name));
      const name = `${hub} – ${isAlone ? words.all : others.join(' ')}`;
      return others.map(
        (other): Link => ({ kind: 'network', ...endsOf([hub, other], view, boxes), health, word: `${name}: ${word}` }),
      );
    }),
  );
  const ofBalancers = balancersOf(view).flatMap(({ health, name, parts }): Link[] => {
    const word = health === 'off' ? words.noPower : parts.some(isStopped) ? words.down : '';
    return word === ''
      ? []
      : [{ kind: 'network', from: 'kubectl', to: 'kube-apiserver', ...broken(`${name}: ${word}`) }];
  });
  const all = [...ofBalancers, ...faults];
  return [...new Map(all.map((link) => [`${link.from} ${link.to} ${link.word}`, link])).values()];
}

/** Tells whether a machine can send to an API server: through the load balancer, if there is one. */
export function apiReachOf(view: ClusterView): (host: string) => boolean {
  const servers = view.nodes.filter(({ parts }) =>
    parts.some(({ health, name }) => name === 'kube-apiserver' && health === 'good'),
  );
  const reachesServer = (from: string) => servers.some(({ name }) => !isCut(view, from, name));
  const [balancer] = balancersOf(view);
  if (!balancer) return reachesServer;
  const forwards = !balancer.parts.some(isStopped) && reachesServer(balancer.name);
  return (host) => forwards && !isCut(view, host, balancer.name);
}

export function isCut({ links = [] }: ClusterView, one: string, other: string): boolean {
  return links.some(
    ({ from, isCut, to }) => isCut && ((from === one && to === other) || (from === other && to === one)),
  );
}

function balancersOf({ nodes }: ClusterView): NodeView[] {
  return nodes.filter(({ parts }) => parts.some(({ name }) => name === 'haproxy'));
}

function isStopped({ state }: { readonly state: string }): boolean {
  return state === 'off' || state === 'down' || state === 'frozen';
}

/** Groups links by the machine that has the most of them. */
function starsOf(links: readonly LinkView[]): { readonly hub: string; readonly others: string[] }[] {
  const stars = [];
  for (let left = links; left.length > 0 && stars.length < mostNames; ) {
    const others = new Map<string, string[]>();
    const add = (one: string, other: string) => others.get(one)?.push(other) ?? others.set(one, [other]);
    for (const { from, to } of left) {
      add(from, to);
      add(to, from);
    }
    const [hub, own] = [...others].reduce((most, each) => (each[1].length > most[1].length ? each : most));
    stars.push({ hub, others: own.sort() });
    left = left.filter(({ from, to }) => from !== hub && to !== hub);
  }
  return stars;
}

function endsOf(machines: readonly string[], { nodes }: ClusterView, boxes: readonly NodeBox[]) {
  const known = machines.flatMap((machine) => nodes.find(({ name }) => name === machine) ?? []);
  const workers = known.filter(({ role }) => role === 'worker');
  const members = known.flatMap(({ parts }) => parts.filter(({ name }) => name === 'etcd').map(({ id }) => id));
  const keyOf = ({ name }: NodeView) => boxes.find((box) => box.name === name)?.key ?? OTHER_NODES;
  const [from = 'kubectl', to = 'kube-apiserver'] = members.length === 2 ? members : workers.map(keyOf);
  return { from, to };
}
