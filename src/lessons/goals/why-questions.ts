/** The questions with which `why` explains an unmet predicate. */
import type { WhyQuestion } from '../../shell/why/answer/proven-origins.ts';
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { matchesSelector, parseSelector } from '../../sim/k8s/api/selector.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { record, text } from '../../sim/lib/fields.ts';
import type { Predicate } from '../format/task/goal.ts';
import { podsIn, viewOf } from './cluster-view.ts';

/** Each question may cost several copies of the cluster. */
const MOST_QUESTIONS = 3;

export function whyQuestionsAbout(world: World, predicate: Predicate): WhyQuestion[] {
  switch (predicate.kind) {
    case 'reach':
    case 'share': {
      const { from, to } = predicate;
      // A request can be followed only while its sender runs.
      const isGone = from.startsWith('pod/') && text(viewOf(world).named(from), 'status', 'phase') !== 'Running';
      return [isGone ? aboutObject(from) : aboutRequest(from, to)];
    }
    case 'podsReady': {
      const selector = parseSelector(predicate.selector);
      if (predicate.of !== undefined) return [aboutObject(predicate.of)];
      return aboutWorkloads(
        world,
        predicate.namespace,
        (_, labels) => selector.ok && matchesSelector(selector.selector, labels),
      );
    }
    case 'log':
    case 'containers': {
      const [start = '', namespace = 'default'] = predicate.pods.split('/').reverse();
      return aboutWorkloads(world, namespace, (name) => `${name}-`.startsWith(start));
    }
    case 'object':
    case 'exists':
    case 'like':
    case 'endpoints':
      return [aboutObject(predicate.target)];
    case 'process':
      return [about(predicate.process)];
    case 'setting':
      return [about(predicate.of)];
    case 'etcdHealthy':
    case 'etcdLeader':
    case 'etcdKey':
      return [about('etcd')];
    case 'apiWritable':
    case 'answers':
      return [about('kube-apiserver')];
    case 'nodesReady':
    case 'succeeds':
    case 'objects':
      return [{ command: 'why', about: 'cluster' }];
    default:
      return [];
  }
}

function about(name: string): WhyQuestion {
  return { command: `why ${name}`, about: 'subject', name };
}

function aboutObject(target: string): WhyQuestion {
  const { kind, namespace, name } = partsOfTarget(target);
  if (namespace === 'default' || namespace === '') return about(`${kind} ${name}`);
  return { ...about(`${kind} ${namespace}/${name}`), command: `why ${kind} ${name} -n ${namespace}` };
}

function aboutRequest(from: string, url: string): WhyQuestion {
  const { name, namespace } = partsOfTarget(from);
  const isPod = from.startsWith('pod/');
  const client = isPod ? `pod/${name}` : from;
  const flags = `${client === 'laptop' ? '' : ` --from ${client}`}${isPod && namespace !== 'default' ? ` -n ${namespace}` : ''}`;
  return { command: `why ${url}${flags}`, about: 'request', url, client, namespace: isPod ? namespace : undefined };
}

/** A workload may have no pods left, and a pod may have no workload. */
function aboutWorkloads(
  world: World,
  namespace: string,
  isMeant: (name: string, labels: Readonly<Record<string, string>>) => boolean,
): WhyQuestion[] {
  const cluster = viewOf(world);
  const labelsOf = (object: KubeObject) => {
    const labels =
      object.kind === 'Pod' ? object.metadata.labels : record(object, 'spec', 'template', 'metadata', 'labels');
    return Object.fromEntries(Object.keys(labels ?? {}).map((key) => [key, text(labels, key)]));
  };
  const meant = (objects: readonly KubeObject[]) =>
    objects.filter((each) => isMeant(each.metadata.name, labelsOf(each)));
  const workloads = meant(
    ['deployments', 'statefulsets', 'daemonsets'].flatMap((kind) => cluster.all(kind, namespace)),
  );
  return (workloads.length > 0 ? workloads : meant(podsIn(cluster, namespace)))
    .slice(0, MOST_QUESTIONS)
    .map(({ kind = '', metadata }) => aboutObject(`${kind.toLowerCase()}/${metadata.namespace}/${metadata.name}`));
}
