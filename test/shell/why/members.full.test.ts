import { describe, expect, it } from 'vitest';
import { originsIn, SLOW, told } from './told.ts';

const ETCD = '/etc/kubernetes/manifests/etcd.yaml';
const TWO_OFF = 'ssh cp-2 poweroff; ssh cp-3 poweroff; sleep 10';
const REMOVE_CP3 =
  "sleep 10; ssh cp-1 'etcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1)'; sleep 10";
const add = (name: string, ip: number, flags = '') =>
  `ssh cp-1 etcdctl member add ${name} --peer-urls=https://192.168.56.${ip}:2380 ${flags}; sleep 10`;

describe("why counts Raft's voters", { timeout: SLOW }, () => {
  it('finds no fault after --force-new-cluster', async () => {
    const said = await told(
      'ha',
      `${TWO_OFF}; ssh cp-1 "sed -i 's/^    - --snapshot-count/    - --force-new-cluster\\n&/' ${ETCD}"; sleep 60
       ssh cp-1 sed -i /force-new-cluster/d ${ETCD}; sleep 90; kubectl delete node cp-2 cp-3; sleep 120`,
    );
    expect(said).toMatch(/^cp-2 is no part of the cluster.*\ncp-3 is no part of the cluster.*\nNo fault found/);
  });

  it('reads the restored member, although those that are off have longer logs', async () => {
    const said = await told(
      'ha',
      `ssh cp-1 etcdctl snapshot save /root/etcd.db; ${TWO_OFF}; ssh cp-1 "mv ${ETCD} /root; sleep 30; rm -rf /var/lib/etcd
       etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --name cp-1 --initial-cluster cp-1=https://192.168.56.11:2380 --initial-advertise-peer-urls https://192.168.56.11:2380
       mv /root/etcd.yaml ${ETCD}"; until kubectl create configmap fresh; do sleep 5; done`,
      'why cp-1/etcd; why configmap/fresh',
    );
    expect(said).not.toContain('quorum');
    expect(said).toContain('No verdict on configmap/fresh');
  });

  it('does not count a removed member', async () => {
    const said = await told('ha', `${REMOVE_CP3}; ssh cp-2 poweroff; sleep 20`, 'why cp-1/etcd');
    expect(said).toContain('1 of 2 members');
    expect(originsIn(said)).toEqual(['ran “poweroff” on cp-2']);
  });

  it('does not count a learner', async () => {
    const script = `${REMOVE_CP3}; ${add('cp-3', 13, '--learner')}; ssh cp-2 poweroff; sleep 20`;
    expect(await told('ha', script, 'why cp-1/etcd')).toContain('1 of 2 members');
  });

  it('counts a member that was added and never started', async () => {
    const script = `sleep 10; ${add('cp-4', 14)}; ssh cp-2 poweroff; sleep 20`;
    expect(await told('ha', script, 'why cp-1/etcd')).toContain('2 of 4 members');
  });

  it.each([
    ['poweroff', 'no power'],
    ['systemctl stop kubelet', 'its kubelet is stopped'],
  ])('only remarks on a machine without a Node after %s', async (command, state) => {
    const script = `kubectl drain node-3 --ignore-daemonsets; ssh node-3 ${command}; kubectl delete node node-3; sleep 120`;
    const said = await told('small', script, 'why; why node/node-3');
    expect(said).toContain(`node-3 is no part of the cluster: it has no Node, and ${state}.\nNo fault found`);
    expect(said).toMatch(/\n└─ \S+ somebody ran “kubectl delete node node-3”\n/);
  });

  it('still reports a member that is off, although its Node was deleted', async () => {
    const said = await told('ha', 'ssh cp-3 poweroff; sleep 20; kubectl delete node cp-3; sleep 120');
    expect(said).toMatch(/^cp-3 has no power/);
  });
});

describe('why quotes the last words of a component that has exited', { timeout: SLOW }, () => {
  it('quotes a warning of etcd', async () => {
    const said = await told('ha', `${REMOVE_CP3}; ${add('cp-3', 13)}; sleep 60`, 'why cp-3/etcd');
    expect(said).toContain('The last log line of cp-3/etcd: the member has been permanently removed from the cluster');
    expect(said).toContain('An added member must start with an empty data directory');
    expect(originsIn(said)).toEqual([expect.stringContaining('etcdctl member remove')]);
  });

  it('quotes it after the data was wiped', async () => {
    const wipe = `ssh cp-3 "sed -i /initial-cluster-state/d ${ETCD}; rm -rf /var/lib/etcd/member"; sleep 200`;
    const said = await told('ha', `${REMOVE_CP3}; ${add('cp-3', 13)}; ${wipe}`, 'why cp-3/etcd');
    expect(said).toContain('The last log line of cp-3/etcd: the member has been permanently removed from the cluster');
  });

  it('quotes a line without a level', async () => {
    const config = '/etc/containerd/config.toml';
    const script = `ssh node-1 'echo "[[[" > ${config}; systemctl restart containerd'; sleep 62`;
    expect(await told('small', script, 'why node-1/containerd')).toMatch(
      /last log line of node-1\/containerd: .*toml: line 1/,
    );
  });
});
