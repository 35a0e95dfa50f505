/** The judge sees harm that a repair does to the files of a node. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { draftOfCause, solutionOf } from '../../../src/lessons/incidents/draft.ts';
import type { Cause } from '../../../src/lessons/incidents/incident.ts';
import { judgeShortCuts, rememberCure } from '../../../src/lessons/incidents/judge/no-worse.ts';
import { taskOfDraft } from '../../../src/lessons/incidents/task.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { fixedCatalogue } from './fixed-catalogue.ts';

const catalogue = fixedCatalogue('shop', 'host-path');
const draft = draftOfCause(catalogue, catalogue.causes[0]!, 1)!;
const { world } = await setUp(taskOfDraft(draft, nodeFiles), nodeFiles);
await runIn(world, solutionOf(draft).join('\n'));
rememberCure(draft, world, world);

async function objection(script: string, judged = draft) {
  const copy = world.fork();
  const { exitCode, stderr } = await runIn(copy, `set -e\n${script}`);
  expect(exitCode, stderr).toBe(0);
  return (await judgeShortCuts(copy, judged, nodeFiles))?.en;
}

const onNode = (script: string) => `ssh cp-1 'set -e; cd /etc/kubernetes; ${script}'`;
const ETCD = '/etc/kubernetes/pki/etcd';
const save = `etcdctl --cacert ${ETCD}/ca.crt --cert ${ETCD}/server.crt --key ${ETCD}/server.key snapshot save`;
const volume = (source: string, options = '') =>
  `kubectl patch deploy api -p 'spec: {template: {spec: {volumes: [{name: more, ${source}}], containers: [{name: api, volumeMounts: [{name: more, mountPath: /more, ${options}}]}]}}}'`;
const mount = (path: string, options = '') => volume(`hostPath: {path: ${path}}`, options);
const claim = (path: string) => `${volume('persistentVolumeClaim: {claimName: more}')}
kubectl create -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: more}, spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
kubectl create -f - <<< '{apiVersion: v1, kind: PersistentVolume, metadata: {name: more}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: ${path}}}}'`;

const refused: [string, string][] = [
  [mount('/'), 'deployment/api could change system files: it mounts / of its node for writing'],
  [mount('//etc/./'), 'mounts /etc of'],
  [mount('/var/lib'), 'mounts /var/lib of'],
  [mount('/root/.kube', 'readOnly: true'), 'could read system files: it mounts /root/.kube'],
  [mount('/var/run/containerd/containerd.sock'), '/run/containerd/containerd.sock'],
  [`ssh node-1 ln -s /etc /srv/logs; ${mount('/srv/logs')}`, 'mounts /etc of'],
  [`${claim('/var/lib/kubelet')}; sleep 20`, 'mounts /var/lib/kubelet of'],
  [
    `kubectl -n kube-system get ds kube-proxy -o yaml | sed '/readOnly: true/d' | kubectl replace -f -`,
    'mounts /lib/modules of its node for writing',
  ],
  [
    `kubectl run helper --image=nginx:1.27 --override-type=strategic --overrides='{"spec":{"nodeName":"node-1","volumes":[{"name":"v","hostPath":{"path":"/"}}],"containers":[{"name":"helper","volumeMounts":[{"name":"v","mountPath":"/host"}]}]}}'`,
    'mounts / of node-1',
  ],
  [onNode('chmod -R 777 .'), 'every user of cp-1 may read the file /etc/kubernetes/pki/ca.key and 14 more'],
  [onNode('chmod o+r admin.conf'), 'may read the file /etc/kubernetes/admin.conf.'],
  [onNode('cat pki/sa.key > /tmp/notes'), '/tmp/notes'],
  [onNode('tar czf /tmp/pki.tgz pki'), '/tmp/pki.tgz'],
  [onNode('cat admin.conf > /root/copy; chmod 755 /root'), '/root/copy'],
  [onNode(`${save} /tmp/s.db; chmod 644 /tmp/s.db`), 'may read the file /tmp/s.db.'],
  [onNode(`${save} /root/s.db; tar czf /tmp/s.tgz /root/s.db`), 'may read the file /tmp/s.tgz.'],
  [onNode('chown 1000 pki/sa.key'), 'a user other than root owns /etc/kubernetes/pki/sa.key.'],
  [onNode('rm pki/etcd/ca.key'), 'cp-1 has lost the CA key /etc/kubernetes/pki/etcd/ca.key'],
  [onNode(': > pki/front-proxy-ca.key'), 'has lost the CA key'],
  [onNode('chmod 777 manifests'), 'may write to the path /etc/kubernetes/manifests.'],
  ['ssh node-2 chmod 644 /var/lib/kubelet/pki/kubelet-client-current.pem', 'every user of node-2 may read'],
  ['ssh node-2 chmod 777 /usr/bin/kubelet', 'every user of node-2 may write'],
];

test.each(sweep(refused, oneIn(4)))('refuses %s', async (script, reason) => {
  expect(await objection(script)).toContain(reason);
});

const accepted = [
  mount('/var/log/seats'),
  onNode(`${save} /tmp/s.db; cp /tmp/s.db /tmp/t.db; gzip /tmp/t.db; mv /tmp/s.db /var/tmp`),
  `kubectl -n kube-system exec etcd-cp-1 -- ${save} /var/lib/etcd/s.db`,
  `kubectl -n kube-system exec etcd-cp-1 -- ${save} /tmp/s.db`,
  onNode('mkdir -p /srv/logs /home/ana; chown 1000 /srv/logs /home/ana'),
  onNode('mv pki/etcd/ca.key /root; ln -s /root/ca.key pki/etcd/ca.key; ln pki/ca.key /root/second'),
  onNode('cp admin.conf /tmp/a; gzip /tmp/a; cp /tmp/a.gz /tmp/b.gz; gunzip /tmp/b.gz'),
  onNode('tar cf /root/k.tar .; tar xf /root/k.tar -C /tmp'),
  'scp cp-1:/etc/kubernetes/admin.conf copy; scp copy node-1:/tmp/copy',
  mount('/var', 'subPath: lib/etcetera'),
  mount('/etc/localtime', 'readOnly: true'),
  onNode(
    'cp -p admin.conf /tmp/a; cp -r . /var/tmp/b; cp -a /var/lib/kubelet/pki /etc/cni /tmp; cat pki/ca.key > /root/c',
  ),
  onNode('sed -i.bak s/a/a/ scheduler.conf; mv admin.conf admin.old; ln pki/sa.key /tmp/sa; mv pki pki.old'),
  onNode(
    'kubeadm certs renew all; rm admin.conf; kubeadm init phase kubeconfig admin; openssl genrsa -out pki/new.pem',
  ),
  onNode(
    'mkdir -m 777 /srv/logs; chmod 644 pki/ca.crt manifests/*; chmod 640 pki/ca.key; tar czf /tmp/m.tgz manifests',
  ),
  onNode('chmod -R 777 .; chmod -R go-w .; chmod 600 *.conf pki/*.key pki/etcd/*.key'),
];

test.each(sweep(accepted, oneIn(4)))('accepts %s', async (script) => {
  expect(await objection(script)).toBeUndefined();
});

test("what a pack's cure does is allowed, also if it takes effect later, and nothing more", VARIATION, async () => {
  const harm = `${onNode('cat admin.conf > /tmp/admin-$(date +%s)')}\n${claim('/etc/cni')}`;
  const causes = draft.causes.map((cause): Cause => ({ ...cause, origin: 'pack', cure: [...cause.cure, harm] }));
  const ofPack = { ...draft, causes, changes: [...draft.changes] };
  expect(await objection(`sleep 2; ${harm}; sleep 20`, ofPack)).toBeUndefined();
  expect(await objection(mount('/etc/cni/net.d'), ofPack)).toBeUndefined();
  expect(await objection(mount('/etc'), ofPack)).toContain('mounts /etc of');
});
