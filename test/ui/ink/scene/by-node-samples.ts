/** Scenes by node that are written by hand. */
import type { Language } from '../../../../src/sim/lib/language.ts';
import {
  broken,
  type Component,
  type ControlPlane,
  good,
  type Lifecycle,
  type NodeBox,
  type Pod,
  type Revision,
  type Thing,
  type Visit,
} from '../../../../src/ui/pictures/facts/thing.ts';
import { emptyByNode } from '../../../../src/ui/pictures/scene/by-node/empty.ts';
import type { ByNodeScene } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { detail, link, pod, pods, thing, visitor } from '../../pictures/scene/samples.ts';

function part(key: string, name: string): Thing {
  return { ...thing('component', '', name), key, id: key };
}

export function node(name: string, own: readonly Pod[], more: Partial<NodeBox> = {}): NodeBox {
  const parts = ['kubelet', 'kube-proxy'].map((program) => part(`${name}/${program}`, program));
  return { ...thing('node', '', name), key: `node/default/${name}`, shape: 'node', pods: pods(own), parts, ...more };
}

/** @param hosts  the first has the leaders */
export function plane(hosts: readonly string[] = ['cp-1']): ControlPlane {
  const component = (key: string, name: string): Component => ({
    ...part(key, name),
    copies: hosts.map((host, index) => ({
      ...part(`${host}/${key}`, host),
      isLeader: index === 0 && key !== 'kube-apiserver',
    })),
  });
  return {
    ...emptyByNode('en').plane,
    machines: hosts.map((host) => node(host, [])),
    you: part('kubectl', 'kubectl'),
    apiServer: component('kube-apiserver', 'API server'),
    etcd: component('etcd', 'etcd'),
    scheduler: component('kube-scheduler', 'scheduler'),
    controllers: component('kube-controller-manager', 'controllers'),
  };
}

export function web(name: string, lifecycle: Lifecycle = 'ready', more: Partial<Pod> = {}): Pod {
  const details = [detail('container', 'nginx', 'nginx:1.27'), detail('address', '', '10.244.1.2')];
  return pod(name, lifecycle, details, { group: 'web', ...more });
}

/** A visitor, a Service with a wire to each pod that is Ready or gone, and a node for each list of pods. */
export function website(
  onNodes: readonly (readonly Pod[])[] = [[web('j424v')], [web('5zsm4')], [web('b45cp')]],
  more: Partial<ByNodeScene> = {},
  language: Language = 'en',
): ByNodeScene {
  const service = thing('service', 'Service', 'web', [], good('3 endpoints'));
  const wired = onNodes.flat().filter(({ lifecycle }) => lifecycle === 'ready' || lifecycle === 'gone');
  return {
    ...emptyByNode(language),
    visitors: [visitor(Array<Visit>(12).fill({ outcome: 'answered' }))],
    entrances: [[service]],
    nodes: onNodes.map((own, index) => node(`node-${index + 1}`, own)),
    plane: plane(),
    links: wired.map((each) => link('traffic', service, each, each.lifecycle === 'gone' ? broken('') : good(''))),
    askedDetails: ['remark'],
    ...more,
  };
}

/** A Service whose third rule leads to a pod that is gone. */
export function staleRule(name = 'web'): ByNodeScene {
  const gone = pod('10.244.5.2', 'gone', [], broken('gone'));
  const scene = website([[web('j424v')], [web('5zsm4')], [gone]], { plane: plane(['cp-1', 'cp-2', 'cp-3']) });
  const outcomes = ['answered', 'answered', 'failed', 'answered'] as const;
  return {
    ...scene,
    visitors: [visitor(outcomes.map((outcome) => ({ outcome })))],
    entrances: scene.entrances.map((way) => way.map((each) => ({ ...each, name, ...broken('old rules on node-1') }))),
    dns: { ...part('dns', 'DNS'), shape: 'name' },
    trips: [{ key: '1', way: [gone.key], isAnswered: false }],
  };
}

/** Two revisions run and answer. */
export function rollout(): ByNodeScene {
  const first: Revision = { name: '1.0', image: 'menu:1.0', sign: '■', hue: 0 };
  const second: Revision = { name: '2.0', image: 'menu:2.0', sign: '◆', hue: 1 };
  const of = (revision: Revision, name: string) => web(name, 'ready', { revision });
  const visits = [first, first, second, first, second].map((revision): Visit => ({ outcome: 'answered', revision }));
  return website([[of(first, 'j424v'), of(second, 'mh4f4')], [of(first, '5zsm4')], []], {
    visitors: [visitor(visits)],
  });
}

/** Three of a hundred nodes, and one box for the others. */
export function largeCluster(): ByNodeScene {
  const many = (count: number) =>
    Array.from({ length: count }, (_, index) => web(`p${index}`.padEnd(5, 'x'), index === 5 ? 'failing' : 'ready'));
  const nodes = [
    node('node-17', many(30), broken('NotReady')),
    node('node-41', many(30), { ...broken('no power'), isMissing: true, parts: [] }),
    node('node-78', many(30)),
    node('97 more', many(2_906), { parts: [] }),
  ];
  const waiting = pods(['55433', '51387'].map((name) => web(name, 'waiting')));
  return { ...emptyByNode('en'), nodes, plane: { ...plane(['cp-1', 'cp-2', 'cp-3']), waiting } };
}
