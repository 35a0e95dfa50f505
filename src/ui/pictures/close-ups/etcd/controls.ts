/** The controls of etcd's pictures: a write, and the power of each member's machine. */
import type { EtcdCluster } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { userWritesIn } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import { asVerb, type PictureControl, type Press } from '../../controls/control.ts';
import { switchOf } from '../../controls/switches.ts';
import type { Subject } from '../../subject/subject.ts';
import { obstacleOf } from './etcd.ts';
import type { EtcdWords } from './words.ts';

const writesSearched = 6;

export function etcdControls(cluster: EtcdCluster, subject: Subject, words: EtcdWords): PictureControl[] {
  const hosts = new Set(cluster.seats.map(({ host }) => host));
  const switches = [...hosts].flatMap((host) => switchOf(subject.world.kernel.state, host, subject.language));
  return [writeOf(cluster, subject, words), ...switches];
}

/** etcdctl needs no API server, and gives up after five seconds. Each write has its own key, so that its entry keeps a name. */
function writeOf(cluster: EtcdCluster, { world }: Subject, words: EtcdWords): Press {
  const { leader, newest, seats } = cluster;
  const { host } = leader ?? seats.find(({ isUp }) => isUp) ?? newest;
  const numbers = userWritesIn(world.inputs, writesSearched).map(({ target }) =>
    Number(/^key-(\d+)$/.exec(target)?.[1] ?? 0),
  );
  // Before its error, etcdctl prints a long warning in JSON.
  const onlyError = obstacleOf(cluster, words) ? ' 2>&1 | tail -1' : '';
  const line = `ssh ${host} etcdctl put key-${Math.max(0, ...numbers) + 1} hello${onlyError}`;
  const { label, name } = words.write;
  return { kind: 'send', at: 'client', name, label: label(host), verb: asVerb(name), line };
}
