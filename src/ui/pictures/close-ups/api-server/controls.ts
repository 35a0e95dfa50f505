/** The controls of the API server's picture: requests that end at different gates, and the switches of the API server and etcd. */
import { clusterStore, entriesBelow } from '../../../../sim/cluster/observe/etcd.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { PictureControl, Press } from '../../controls/control.ts';
import { replicasOf } from '../../controls/objects.ts';
import { namedByHost, switchOf } from '../../controls/switches.ts';
import type { Subject } from '../../subject/subject.ts';
import { workloadsNamed } from '../../subject/workloads.ts';
import { serversOf, storageFaultOf } from './servers.ts';
import type { ApiServerWords } from './words.ts';

const mostServers = 3;
const notes = '/registry/configmaps/default/note-';

/** The first workload that the entries name gets − and +. */
export function apiServerControls({ entries, language, world }: Subject, words: ApiServerWords): PictureControl[] {
  const { state } = world.kernel;
  const servers = serversOf(state, words);
  const isWell =
    servers.every(({ health }) => health === 'good') && storageFaultOf(state, servers, words) === undefined;
  const send = (kind: keyof ApiServerWords['requests'], command: string): Press => ({
    kind: 'send',
    at: 'client',
    ...words.requests[kind],
    line: `kubectl ${command}${isWell ? '' : ' --request-timeout=3s'}`,
  });
  const create = `create configmap note-${lastNoteIn(state) + 1}`;
  const hosts = servers.slice(0, mostServers).map(({ host }) => host);
  // One of several members would not stop etcd.
  const programs = hosts.length > 1 ? ['kube-apiserver'] : ['kube-apiserver', 'etcd'];
  return [
    ...workloadsNamed(world, entries)
      .slice(0, 1)
      .flatMap((workload) => replicasOf(workload, language)),
    send('read', 'get pods'),
    send('write', create),
    send('forbidden', `${create} --as=guest`),
    send('invalid', 'create configmap Bad_Name'),
    ...hosts.flatMap((host) =>
      programs
        .flatMap((program) => switchOf(state, `${host}/${program}`, language))
        .map((control) => (hosts.length > 1 ? namedByHost(control, host, language) : control)),
    ),
  ];
}

function lastNoteIn(state: KernelState): number {
  const store = clusterStore(state);
  return (store ? entriesBelow(store, notes) : []).reduce(
    (last, { key }) => Math.max(last, Number(key.slice(notes.length)) || 0),
    0,
  );
}
