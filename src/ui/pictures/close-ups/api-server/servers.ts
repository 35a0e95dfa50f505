/** The API servers of the first cluster, also those that do not run. */
import { etcdClusterOf } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import type { KernelState, Process } from '../../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { Statement } from '../frame.ts';
import type { ApiServerCloseUp } from './data.ts';
import type { ApiServerWords } from './words.ts';

const certificate = '/etc/kubernetes/pki/apiserver.crt';
const lastPlaces = memoizeLast<readonly { readonly host: string; readonly process: Process | undefined }[]>();

export function serversOf(state: KernelState, words: ApiServerWords): ApiServerCloseUp['servers'] {
  const places = lastPlaces([state, state.nextLife, state.processes.size], () => {
    const running = processesRunning(state, 'kube-apiserver').filter(({ ownNetwork }) => !ownNetwork);
    return [...state.hosts.values()].flatMap(({ name, cluster, files }) => {
      const process = running.find(({ host }) => host === name);
      return cluster === undefined && (process || files.has(certificate)) ? { host: name, process } : [];
    });
  });
  return (places.length > 0 ? places : [{ host: '', process: undefined }]).map(({ host, process }) => ({
    host,
    ...stateOf(process, words),
  }));
}

/** An API server notices only after a while that etcd is gone. Of an etcd on other machines, this knows nothing. */
export function storageFaultOf(
  state: KernelState,
  servers: ApiServerCloseUp['servers'],
  { states }: ApiServerWords,
): string | undefined {
  const cluster = etcdClusterOf(
    state,
    servers.map(({ host }) => host),
  );
  if (!cluster || cluster.able >= cluster.needed) return undefined;
  return cluster.able === 0 ? states.stopped : states.noMajority;
}

function stateOf(process: Process | undefined, { states }: ApiServerWords): Statement {
  if (!process || process.hasEnded) return { health: 'broken', text: states.stopped };
  if (process.paused) return { health: 'broken', text: states.frozen };
  if (process.state === 'storageUnavailable') return { health: 'warning', text: states.noEtcd };
  const isStarting = process.state === 'starting' || process.state === 'waitingForEtcd';
  return isStarting ? { health: 'working', text: states.starting } : { health: 'good', text: '' };
}
