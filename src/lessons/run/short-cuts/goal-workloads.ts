/** Finds the workloads whose pods a task's goals are about. */
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { objects, text, texts } from '../../../sim/lib/fields.ts';
import { type Predicate, predicatesIn } from '../../format/task/goal.ts';
import type { Work } from '../../format/task/task.ts';
import { type ClusterView, ownersOf, podsIn, podsOfService, selectedPods } from '../../goals/cluster-view.ts';

const KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'];

export function workloadsOfGoals(cluster: ClusterView, goals: Work['goals']): KubeObject[] {
  const workloads = Object.values(goals)
    .flatMap(predicatesIn)
    .flatMap((predicate) => subjectsOf(cluster, predicate))
    .flatMap((object) => [object, ...ownersOf(cluster, object)])
    .filter(({ kind }) => KINDS.includes(kind));
  return [...new Map(workloads.map((each) => [each.metadata.uid, each])).values()];
}

/** @returns workloads, pods and other objects */
function subjectsOf(cluster: ClusterView, predicate: Predicate): readonly KubeObject[] {
  const named = (target: string) => cluster.named(target) ?? [];
  switch (predicate.kind) {
    case 'podsReady':
      return selectedPods(cluster, predicate.namespace, predicate.selector);
    case 'object':
    case 'like':
      return [predicate.target].flatMap(named);
    case 'experiment':
      return [predicate.on].flatMap(named);
    case 'endpoints':
      return predicate.of.flatMap(named);
    case 'containers':
      return podsIn(cluster).filter(({ metadata: { namespace, name } }) =>
        `${namespace}/${name}`.startsWith(predicate.pods),
      );
    case 'reach':
      return predicate.status === 0 ? [] : podsBehind(cluster, predicate);
    case 'share':
      return podsBehind(cluster, predicate);
    default:
      return [];
  }
}

function podsBehind(cluster: ClusterView, { from, to }: Readonly<Record<'from' | 'to', string>>): KubeObject[] {
  const [, host = '', port] = /^(?:\w+:\/\/)?([^/:]+)(?::(\d+))?/.exec(to) ?? [];
  const [name, namespace = partsOfTarget(from).namespace] = host.split('.');
  const routed = servicesOfIngresses(cluster, host);
  const isAsked = (service: KubeObject) =>
    [`${namespace}/${name}`, ...routed].includes(`${service.metadata.namespace}/${service.metadata.name}`) ||
    addressesOf(service).includes(host) ||
    objects(service, 'spec', 'ports').some((each) => text(each, 'nodePort') === port);
  return cluster
    .all('services')
    .filter(isAsked)
    .flatMap((service) => podsOfService(cluster, service));
}

function addressesOf(service: KubeObject): string[] {
  const balanced = objects(service, 'status', 'loadBalancer', 'ingress').map((each) => text(each, 'ip'));
  return [text(service, 'spec', 'clusterIP'), ...texts(service, 'spec', 'externalIPs'), ...balanced];
}

/** @returns `shop/web` for each Service to which an Ingress sends the requests for this host */
function servicesOfIngresses(cluster: ClusterView, host: string): string[] {
  return cluster.all('ingresses').flatMap((ingress) =>
    objects(ingress, 'spec', 'rules')
      .filter((rule) => text(rule, 'host') === host)
      .flatMap((rule) => objects(rule, 'http', 'paths'))
      .map((path) => `${ingress.metadata.namespace}/${text(path, 'backend', 'service', 'name')}`),
  );
}
