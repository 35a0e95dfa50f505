/** Faults from public incident reports, for which `why` once named another cause or none. */
import { expect, test } from 'vitest';
import { SLOW, told } from './told.ts';

const restart = 'crictl stop $(crictl ps -q --name kube-apiserver)';

test('API servers with different ServiceAccount keys', { timeout: SLOW }, async () => {
  const script = `ssh cp-2 'cd /etc/kubernetes/pki; rm sa.key sa.pub; kubeadm init phase certs sa; ${restart}'; sleep 40
    for i in 1 2 3 4 5 6; do kubectl --token $(ssh cp-1 kubectl create token default) --kubeconfig /dev/null --insecure-skip-tls-verify -s https://cp-2:6443 get --raw /api; done`;
  const said = await told('ha', script, 'why; kubectl logs -n kube-system kube-apiserver-cp-2');
  expect(said).toMatch(/different ServiceAccount keys.*\n.*certs sa” on cp-2, which created sa.key +←/);
  expect(said).toContain('[invalid bearer token, invalid signature, no keys found]');
});

test('a flag that only one API server has', { timeout: SLOW }, async () => {
  const edit = 's/- kube-apiserver$/&\\n    - --service-node-port-range=80-32767/';
  const said = await told('ha', `ssh cp-3 "sed -i '${edit}' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 40`);
  expect(said).toMatch(/differ in --service-node-port-range.*\n.*kube-apiserver.yaml on cp-3/);
});

test('a member that was restored alone, not the manifest that was moved away and back', { timeout: SLOW }, async () => {
  const restore = 'rm -rf /var/lib/etcd; etcdutl snapshot restore /root/s.db --data-dir /var/lib/etcd';
  const script = `ssh cp-2 'etcdctl snapshot save /root/s.db; cd /etc/kubernetes/manifests; mv etcd.yaml /root/; sleep 25; ${restore}; mv /root/etcd.yaml .'; sleep 60`;
  expect(await told('ha', script)).toMatch(/founded a cluster of its own.*\n.*removed \/var\/lib\/etcd on cp-2 +←/);
});

test('a member that was added again, but has the list of members from its first start', { timeout: SLOW }, async () => {
  const replace =
    'etcdctl member remove $(etcdctl member list | grep cp-2 | cut -d, -f1); sleep 6; etcdctl member add cp-2 --peer-urls=https://192.168.56.12:2380';
  const said = await told('ha', `ssh cp-1 '${replace}'; ssh cp-2 rm -rf /var/lib/etcd/member; sleep 100`);
  expect(said).toMatch(/member count is unequal\n.*An added member must start .* that member add prints/);
});

test.for(['cp-1', 'cp-2', 'cp-3'])(
  'an emptied data directory on %s, not the manifest that was moved away and back',
  { timeout: SLOW },
  async (host) => {
    const script = `ssh ${host} 'cd /etc/kubernetes/manifests; mv etcd.yaml /root/; sleep 25; rm -rf /var/lib/etcd/*; mv /root/etcd.yaml .'; sleep 60`;
    const said = await told('ha', script);
    expect(said).toMatch(new RegExp(`removed /var/lib/etcd on ${host} +←`));
    expect(said).toContain('Remove the member and add it again');
    expect(said).not.toContain('/root/etcd.yaml');
  },
);

test('the argument that kubectl replace has changed', { timeout: SLOW }, async () => {
  const replace =
    'kubectl get ds -n kube-system kube-proxy -o yaml | sed s/--hostname-override/--hostname/ | kubectl replace -f -';
  expect(await told('single', `${replace}; sleep 40`)).toMatch(
    /changed daemonsets\/kube-proxy: containers\.0\.command\.2="--hostname=\$\(NODE_NAME\)" +←/,
  );
});

test('a tainted node that counts as an empty domain', { timeout: SLOW }, async () => {
  const constraint = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule' };
  const spec = { topologySpreadConstraints: [{ ...constraint, labelSelector: { matchLabels: { app: 'web' } } }] };
  const script = `kubectl create deployment web --image=nginx --replicas=0
    kubectl patch deployment web -p '${JSON.stringify({ spec: { replicas: 2, template: { spec } } })}'; sleep 15`;
  expect(await told('single', script)).toContain('a taint of cp-1. That node still counts as an empty domain');
});

test('a pod that cannot call its own Service', { timeout: SLOW }, async () => {
  const script = `kubectl run old --image=nginx -l app=web; sleep 10
    ssh node-1 "sed -i '/hairpinMode/s/true/false/' /etc/cni/net.d/10-bridge.conflist"; sleep 2
    kubectl run web --image=nginx -l app=web; kubectl expose pod web --port=80; kubectl delete pod old; sleep 15`;
  expect(await told('single', script, 'why pod/web')).toMatch(/hairpin.*\n.*10-bridge.conflist on node-1/);
});

test('an upload that ingress-nginx has refused', { timeout: SLOW }, async () => {
  const script = `helm install in ingress-nginx --repo https://kubernetes.github.io/ingress-nginx --set controller.hostNetwork=true,controller.service.type=ClusterIP --wait
    kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    kubectl create ingress web --class=nginx --rule='shop.example/*=web:80'; sleep 20
    seq 300000 > big; curl -H 'Host: shop.example' --data-binary @big http://node-1/`;
  expect(await told('single', script)).toContain('ingress/web has answered 413 to an upload of');
});
