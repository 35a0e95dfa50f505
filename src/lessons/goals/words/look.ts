/** The command with which a learner can see what a predicate reads. */
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { Predicate } from '../../task/goal.ts';

/** @returns undefined if no single command shows it */
export function commandThatShows(predicate: Predicate): string | undefined {
  switch (predicate.kind) {
    case 'podsReady':
      return `kubectl get pods${inNamespace(predicate.namespace)} --show-labels`;
    case 'objects':
      return `kubectl get ${predicate.type}${inNamespace(predicate.namespace)}`;
    case 'exists':
      return `kubectl get ${partsOfTarget(predicate.target).kind} -A`;
    case 'object':
    case 'like':
    case 'endpoints': {
      const { kind, namespace, name } = partsOfTarget(predicate.target);
      const object = `${kind} ${name}${inNamespace(namespace)}`;
      return predicate.kind === 'endpoints' ? `kubectl describe ${object}` : `kubectl get ${object} -o yaml`;
    }
    case 'answer':
    case 'file':
    case 'manifest':
      return on(predicate.host, `cat ${predicate.path}`);
    case 'reach':
    case 'share': {
      if (!predicate.from.startsWith('pod/')) return on(predicate.from, `curl -i -m 3 ${predicate.to}`);
      const { namespace, name } = partsOfTarget(predicate.from);
      return `kubectl exec ${name}${inNamespace(namespace)} -- wget -T 3 -O - ${predicate.to}`;
    }
    case 'log':
    case 'containers':
      return `kubectl get pods${inNamespace(predicate.pods.split('/')[0] ?? '')} -o wide`;
    case 'canI':
      return `kubectl auth can-i --list --as=${predicate.as}${inNamespace(predicate.namespace || 'default')}`;
    case 'rights':
      return `kubectl get rolebindings,clusterrolebindings -A -o wide | grep ${predicate.as.split(':').at(-1)}`;
    case 'release':
      return 'helm list -A';
    case 'nodesReady':
      return 'kubectl get nodes';
    case 'process': {
      const [host = '', program] = predicate.process.split('/');
      return on(host, `ps aux | grep ${program}`);
    }
    case 'room':
      return on(predicate.host, `df -h ${predicate.path}`);
    case 'answers':
      return `kubectl get --raw ${predicate.path}`;
    case 'apiWritable':
      return 'kubectl get --raw /readyz';
    default:
      return undefined;
  }
}

function inNamespace(namespace: string): string {
  if (namespace === '') return ' -A';
  return namespace === 'default' ? '' : ` -n ${namespace}`;
}

function on(host: string, command: string): string {
  return host === 'laptop' ? command : `ssh ${host} ${command}`;
}
