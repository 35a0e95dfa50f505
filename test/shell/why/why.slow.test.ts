import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { whyEnglish } from '../../../src/shell/why/words/words-en.ts';
import { whySpanish } from '../../../src/shell/why/words/words-es.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { why, whyAll } from './answers.ts';

const SECOND = 1_000_000;

let healthy: World;
beforeAll(async () => {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(60 * SECOND);
  await enter(world).shell.runScript(
    'kubectl create deployment web --image=nginx:1.27 --replicas=4; kubectl expose deployment web --port=80; sleep 20',
  );
  healthy = world;
}, 120_000);

async function after(script: string): Promise<World> {
  const world = healthy.fork();
  await enter(world).shell.runScript(script);
  return world;
}

/** The root cause of the first chain, and its number of steps. */
function rootOf(world: World, name: string): string {
  const lines = why(world, name, whyEnglish);
  return lines.find(({ isRoot }) => isRoot)?.text ?? `no root: ${lines.map(({ text }) => text).join(' ← ')}`;
}

describe('why traces a symptom to its root cause', () => {
  const stories: readonly (readonly [script: string, asked: string, root: string | RegExp])[] = [
    ['fault inject power node-2; sleep 60', 'deployment web', 'somebody injected the fault “power node-2”'],
    ['fault inject cut node-1 cp-1; sleep 60', 'node-1', 'somebody injected the fault “cut node-1 cp-1”'],
    ['ssh node-3 systemctl stop kubelet; sleep 60', 'node-3', 'somebody ran “systemctl stop kubelet” on node-3'],
    ['fault inject disk-full cp-1; sleep 60', 'deployment web', 'somebody injected the fault “disk-full cp-1”'],
    [
      `kubectl patch service web -p '{"spec":{"selector":{"app":"wbe"}}}'`,
      'service web',
      'patch service web …”: selector.app="wbe"',
    ],
    [
      'kubectl set image deployment web nginx=nginx:1.72; sleep 20',
      'deployment web',
      'set image deployment web nginx=nginx:1.72”',
    ],
    [
      "ssh cp-1 'sed -i s/kind:/kin:/ /etc/kubernetes/manifests/kube-scheduler.yaml'; sleep 40; kubectl scale deployment web --replicas=5; sleep 5",
      'deployment web',
      'somebody changed /etc/kubernetes/manifests/kube-scheduler.yaml on cp-1',
    ],
    [
      'fault inject pause cp-1/kube-controller-manager; kubectl scale deployment web --replicas=9; sleep 5',
      'web',
      'somebody injected the fault “pause cp-1/kube-controller-manager”',
    ],
    [
      `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`,
      'service web',
      'patch service web …”: ports.0.targetPort=8080',
    ],
    [
      'kubectl create quota small --hard=pods=4; kubectl scale deployment web --replicas=6; sleep 5',
      'web',
      'create quota small',
    ],
    [
      'kubectl rollout restart deployment web; kubectl set image deployment web nginx=nginx:1.72; kubectl rollout restart deployment web; sleep 20',
      'deployment web',
      'set image deployment web nginx=nginx:1.72”',
    ],
  ];
  for (const [script, asked, root] of sweep(stories, oneIn(3)))
    test(`${script} → why ${asked}`, async () => expect(rootOf(await after(script), asked)).toMatch(root));
});

/** Adds a flag to a component of the control plane. */
const addFlag = (program: string, flag: string) =>
  `ssh cp-1 "sed -i 's/    - ${program}$/&\\n    - ${flag}/' /etc/kubernetes/manifests/${program}.yaml"; sleep 60`;
const edit = (host: string, path: string, sed: string) => `ssh ${host} "sed -i '${sed}' ${path}"`;
const changed = (path: string) => `somebody changed ${path} on cp-1`;
const deadServer = 's#server: .*#server: https://192.168.56.99:6443#';
const dropIn = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
const kubeletFlags = '/var/lib/kubelet/kubeadm-flags.env';
const manifests = '/etc/kubernetes/manifests';

describe('why, without an object, finds the cause of', VARIATION, () => {
  const breaks: readonly (readonly [name: string, script: string, root: string])[] = [
    [
      'a kube-proxy with an outdated address',
      `kubectl get configmap kube-proxy -n kube-system -o yaml | sed '${deadServer}' | kubectl replace -f -; kubectl rollout restart daemonset kube-proxy -n kube-system; sleep 60`,
      'which changed configmaps/kube-proxy: “server: https://192.168.56.99:6443”',
    ],
    [
      'a kube-proxy that looks for the pods of another node',
      `kubectl patch daemonset kube-proxy -n kube-system --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/2","value":"--hostname-override=other"}]'; kubectl patch service web -p '{"spec":{"type":"NodePort","externalTrafficPolicy":"Local"}}'; sleep 60`,
      'kube-proxy -n kube-system …”: containers.0.command.2="--hostname-override=other"',
    ],
    [
      'an advertised address where no API server listens',
      `${edit('cp-1', `${manifests}/kube-apiserver.yaml`, 's/--advertise-address=.*/--advertise-address=192.168.56.77/')}; sleep 60`,
      changed(`${manifests}/kube-apiserver.yaml`),
    ],
    [
      'probes that get 401',
      addFlag('kube-apiserver', '--anonymous-auth=false'),
      changed(`${manifests}/kube-apiserver.yaml`),
    ],
    [
      'a scheduler that fails as a systemd unit',
      `ssh cp-1 'printf "[Service]\\nExecStart=/usr/bin/kube-scheduler --leader-elekt=true\\n" > /etc/systemd/system/kube-scheduler.service; mv ${manifests}/kube-scheduler.yaml /root; systemctl daemon-reload; systemctl start kube-scheduler'; sleep 40`,
      changed('/etc/systemd/system/kube-scheduler.service'),
    ],
    [
      'a kubelet with an outdated address',
      `${edit('node-1', '/etc/kubernetes/kubelet.conf', deadServer)}; ssh node-1 systemctl restart kubelet; sleep 60`,
      'somebody changed /etc/kubernetes/kubelet.conf on node-1',
    ],
    [
      'a unit that names a kubelet which is not there',
      `${edit('node-1', dropIn, 's#/usr/bin/#/usr/local/bin/#')}; ssh node-1 'systemctl daemon-reload; service kubelet restart'`,
      `somebody changed ${dropIn} on node-1`,
    ],
    [
      'a kubelet with the socket of another runtime',
      `${edit('node-1', kubeletFlags, 's#containerd/containerd#cri-dockerd#')}; ssh node-1 systemctl restart kubelet; sleep 1`,
      `somebody changed ${kubeletFlags} on node-1`,
    ],
    [
      'a kubelet that is not enabled',
      "ssh node-1 'systemctl disable kubelet; reboot'; sleep 40",
      'somebody ran “systemctl disable kubelet” on node-1',
    ],
    [
      'a controller that is switched off',
      `${edit('cp-1', `${manifests}/kube-controller-manager.yaml`, 's/controllers=./&,-replicaset/')}; sleep 40`,
      changed(`${manifests}/kube-controller-manager.yaml`),
    ],
    ['a name server that is gone', 'kubectl delete service kube-dns -n kube-system', 'delete service kube-dns'],
    [
      'a CoreDNS that serves another domain',
      'kubectl get configmap coredns -n kube-system -o yaml | sed s/cluster.local/cluster.lokal/ | kubectl replace -f -; kubectl rollout restart deployment coredns -n kube-system; sleep 20',
      'which changed configmaps/coredns: “kubernetes cluster.lokal in-addr.arpa ip6.arpa {”',
    ],
    [
      'a full conntrack table',
      'ssh node-2 "sysctl -w net.netfilter.nf_conntrack_max=1; curl -m 1 10.96.0.10:53"',
      'somebody ran “sysctl -w net.netfilter.nf_conntrack_max=1” on node-2',
    ],
    [
      'a Service of the wrong protocol',
      `kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/protocol","value":"UDP"}]'`,
      'patch service web …”: ports.0.protocol="UDP"',
    ],
    [
      'a pod for a node that does not exist',
      `kubectl run lost --image=nginx --overrides='{"spec":{"nodeName":"node-9"}}'`,
      '',
    ],
    [
      'a webhook that nobody serves',
      `kubectl create -f - <<'END'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: guard }
webhooks:
  - name: pods.example.com
    clientConfig: { service: { name: guard, namespace: default } }
    rules: [{ apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE] }]
    sideEffects: None
    admissionReviewVersions: [v1]
END
kubectl scale deployment web --replicas=6; sleep 20`,
      'which created validatingwebhookconfigurations/guard',
    ],
    [
      'a member of etcd that never started',
      'ssh cp-1 etcdctl member add cp-2 --peer-urls=https://192.168.56.12:2380; sleep 20',
      'somebody ran “etcdctl member add cp-2 --peer-urls=https://192.168.56.12:2380” on cp-1',
    ],
    [
      'a scheduler without rights',
      'kubectl delete clusterrolebinding system:kube-scheduler; kubectl scale deployment web --replicas=6; sleep 20',
      'delete clusterrolebinding system:kube-scheduler',
    ],
    [
      'a firewall',
      'ssh node-1 iptables -A INPUT -p tcp --dport 10250 -j DROP',
      'somebody ran “iptables -A INPUT -p tcp --dport 10250 -j DROP” on node-1',
    ],
    ['a missing route', 'ssh node-1 ip route del 10.244.2.0/24', 'somebody ran “ip route del 10.244.2.0/24” on node-1'],
    [
      'a paused rollout',
      'kubectl rollout pause deployment web; kubectl set image deployment web nginx=nginx:1.28; sleep 5',
      'rollout pause deployment web',
    ],
    ['a deleted node', 'kubectl delete node node-1; sleep 60', 'delete node node-1'],
    [
      'tainted nodes',
      'kubectl taint nodes --all x=y:NoSchedule; kubectl scale deployment web --replicas=6; sleep 5',
      'which changed nodes/node-3: taints.0',
    ],
    ['a Job that fails', 'kubectl create job pi --image=busybox -- false; sleep 30', ''],
    [
      'a missing ConfigMap',
      `kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/envFrom","value":[{"configMapRef":{"name":"none"}}]}]'; sleep 20`,
      'deployment web …”: containers.0.envFrom.0.configMapRef.name="none"',
    ],
  ];
  for (const [name, script, root] of breaks)
    test(name, async () => {
      const lines = whyAll(await after(script), whyEnglish);
      const origin = lines.find(({ isRoot }) => isRoot)?.text;
      // A mistake that an object has had since its creation has no origin.
      if (root === '') expect(origin).toBeUndefined();
      else expect(origin, JSON.stringify(lines)).toContain(root);
      expect(lines).not.toEqual([]);
    });
});

describe('why, without an object, finds each injected fault', () => {
  const faults = [
    'pause node-1/kubelet',
    'pause node-1/containerd',
    'stalled-watch cp-1/kube-scheduler',
    'stalled-watch cp-1/kube-controller-manager',
    'stalled-watch node-1/kubelet',
    'power cp-1',
    'power node-1',
    'cut node-1 node-2',
    'cut node-1 cp-1',
    'slow node-1 cp-1 500',
    'slow node-1 cp-1 20000',
    'loss node-1 cp-1 0.9',
    'partition node-1 node-2',
    'disk-full cp-1',
    'disk-full node-1',
    'slow-disk cp-1 3000',
    'clock-skew node-1 -100000000',
    'clock-skew cp-1 100000000',
    'expire-certificate cp-1 /etc/kubernetes/pki/apiserver.crt',
    'expire-certificate cp-1 /etc/kubernetes/pki/apiserver-etcd-client.crt',
    'expire-certificate cp-1 /etc/kubernetes/pki/apiserver-kubelet-client.crt',
    'expire-certificate cp-1 /etc/kubernetes/pki/etcd/server.crt',
    'expire-certificate cp-1 /etc/kubernetes/scheduler.conf',
    'remove-file cp-1 /etc/kubernetes/manifests/kube-controller-manager.yaml',
    'edit-file cp-1 /etc/kubernetes/manifests/kube-apiserver.yaml 2379 2378',
    'edit-object service/web {"spec":{"selector":{"app":"wbe"}}}',
  ];
  for (const fault of sweep(faults, oneIn(9)))
    test(fault, async () => {
      const words = fault.replace(/\{.*\}/, (patch) => `'${patch}'`);
      const world = await after(`fault inject ${words}; sleep 60`);
      const before = fault.startsWith('power') ? world.hashState() : undefined;
      const roots = whyAll(world, whyEnglish).filter(({ isRoot }) => isRoot);
      expect(roots.map(({ text }) => text)).toEqual([`somebody injected the fault “${fault}”`]);
      if (before !== undefined) expect(world.hashState()).toBe(before);
    });
});

test('a Service with externalTrafficPolicy Local reports the nodes without pods', VARIATION, async () => {
  const patch = `kubectl patch service web -p '{"spec":{"type":"NodePort","externalTrafficPolicy":"Local"}}'`;
  const everywhere = await after(`${patch}; sleep 5`);
  expect(why(everywhere, 'service web', whyEnglish)[0]?.text).toBe('No fault found in service/web.');
  const [symptom, root] = why(
    await after(`${patch}; kubectl scale deployment web --replicas=1; sleep 40`),
    'service web',
    whyEnglish,
  );
  expect(symptom?.text).toMatch(
    /^service\/web accepts no external traffic on node-\d, node-\d\. Its externalTrafficPolicy is Local/,
  );
  expect(root?.text).toContain('externalTrafficPolicy="Local"');
});

test('healthy objects are not listed, and each cause is reported once', VARIATION, async () => {
  expect(whyAll(healthy, whyEnglish)).toEqual([]);
  expect(why(healthy, 'web', whyEnglish)[0]?.text).toBe('No fault found in deployment/web.');
  expect(why(healthy, 'nobody', whySpanish)[0]?.text).toContain('No hay ningún nobody');
  const roots = whyAll(await after('fault inject power node-2; sleep 60'), whySpanish).filter(({ isRoot }) => isRoot);
  expect(roots.map(({ text }) => text)).toEqual(['alguien provocó la avería «power node-2»']);
  const [first] = whyAll(await after('fault inject power node-2; sleep 60'), whyEnglish);
  expect(first?.text).toContain('deployment/web');
});
