/** Incidents that people have reported: the symptom, and the mechanism that `why` names. */
import { describe, expect, test } from 'vitest';
import { SLOW, told } from './told.ts';

const create = (yaml: string) => `kubectl create -f - <<'END'\n${yaml}\nEND\n`;
const pod = (container: string, fields = '') =>
  create(
    `{apiVersion: v1, kind: Pod, metadata: {name: p, labels: {app: p}}, spec: {containers: [{name: c, ${container}}], ${fields}}}`,
  );
const workload = (kind: string, podSpec: string, fields = '') =>
  create(
    `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: w}, spec: {selector: {matchLabels: {app: w}}, template: {metadata: {labels: {app: w}}, spec: {${podSpec}}}, ${fields}}}`,
  );
const restart = "ssh cp-1 'crictl stop $(crictl ps -q --name kube-controller-manager)';";
const claim = (fields = '') =>
  create(
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${fields}}}`,
  );
const usesClaim = 'volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]';

describe('why explains', { timeout: SLOW }, () => {
  const incidents: readonly (readonly [name: string, script: string, said: RegExp])[] = [
    [
      'a certificate that was renewed without a restart',
      `fault inject expire-certificate cp-1 /etc/kubernetes/controller-manager.conf; ${restart} sleep 30; ssh cp-1 kubeadm certs renew all; sleep 10`,
      /controller-manager.conf changed.\n.*still uses an expired certificate; the file now has a valid one/,
    ],
    [
      'a file that a static pod does not mount',
      `ssh cp-1 "cp /etc/kubernetes/scheduler.conf /srv/s.conf; sed -i 's,--kubeconfig=.*,--kubeconfig=/srv/s.conf,' /etc/kubernetes/manifests/kube-scheduler.yaml"; sleep 30`,
      /\/srv\/s.conf exists on cp-1, but not in the container.*\n.*kube-scheduler.yaml on cp-1.* ←/,
    ],
    [
      'a variable that a Service sets',
      `kubectl run redis --image=redis --port=6379 --expose; sleep 2; kubectl run p --image=redis -- sh -c 'exec redis-server --port \${REDIS_PORT:-6379}'; sleep 25`,
      /argument couldn't be parsed into an integer\n.*created services\/redis +←/,
    ],
    [
      'a password with a line break',
      `echo secret > password; kubectl create secret generic s --from-file=PASSWORD=password; ${pod('image: nginx, envFrom: [{secretRef: {name: s}}]')} sleep 10`,
      /PASSWORD of pod\/p ends with a line break/,
    ],
    [
      'a rollout that waits for its own host port',
      `${workload('Deployment', 'hostNetwork: true, containers: [{name: c, image: nginx, ports: [{containerPort: 80}]}]')} sleep 10; kubectl rollout restart deployment w; sleep 5`,
      /holds the host port 80\/TCP, and the rollout removes it only when its successor is ready/,
    ],
    [
      'a binding for an account of another namespace',
      `kubectl create sa robot; kubectl create clusterrolebinding robot --clusterrole=view --serviceaccount=tools:robot; kubectl get pods --as=system:serviceaccount:default:robot`,
      /names the ServiceAccount tools\/robot instead of the ServiceAccount default\/robot/,
    ],
    [
      'a person without a binding',
      'kubectl create role r --verb=get --resource=pods; kubectl get pods --as=ana',
      /\n└─ No RoleBinding or ClusterRoleBinding names ana.\n/,
    ],
    [
      'a machine with a new name',
      "ssh node-1 'hostnamectl set-hostname other; systemctl restart kubelet'; sleep 70",
      /calls its node other, but its certificate is for node-1.\n.*hostnamectl set-hostname other” on node-1.* ←/,
    ],
    [
      'a volume on a node that does not exist',
      `${create('{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /srv}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-9]}]}]}}}}')} ${claim()} sleep 3; ${pod('image: nginx', usesClaim)} sleep 5`,
      /persistentvolume\/v can only be used on node-9, and there is no such node/,
    ],
    [
      'peers that have no names until they are ready',
      `kubectl create service clusterip w --clusterip=None; ${workload('StatefulSet', 'containers: [{name: c, image: "nginx:alpine", readinessProbe: {timeoutSeconds: 5, exec: {command: [wget, -qO-, w-0.w]}}}]', 'serviceName: w')} sleep 25`,
      /pod\/w-0 has no DNS name until it is ready: service\/w lacks publishNotReadyAddresses/,
    ],
    [
      'a pod that was evicted for its own limit and replaced',
      `${workload('Deployment', 'containers: [{name: c, image: nginx, resources: {limits: {ephemeral-storage: 1Gi}}}]')} sleep 10; kubectl exec deploy/w -- dd if=/dev/zero of=/upload bs=1M count=1500; sleep 30`,
      /Evicted. .*exceed/,
    ],
    [
      'a kubelet that may not be executed',
      "ssh node-1 'chmod -x /usr/bin/kubelet; systemctl restart kubelet'; sleep 5",
      /\/usr\/bin\/kubelet is not executable/,
    ],
    [
      'a client that calls a port which the Service lacks',
      'kubectl run web --image=nginx --port=80 --expose; sleep 10; kubectl create job j --image=busybox -- wget -T 2 web:8080; sleep 20',
      /calls service\/web on 8080 \(the command of job\/j\); the Service has only 80/,
    ],
  ];
  for (const [name, script, said] of incidents)
    test(name, async () => expect(await told('single', script)).toMatch(said));

  test('a database on a new disk of the cloud', async () => {
    const database =
      'image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: x}], volumeMounts: [{name: d, mountPath: /var/lib/postgresql/data}]';
    expect(await told('cloud', `${claim()} ${pod(database, usesClaim)} sleep 40`, 'kubectl logs p')).toContain(
      'It contains a lost+found directory',
    );
  });
});

describe('behind ingress-nginx', { timeout: SLOW }, () => {
  const behind = (port: number, directives: string) =>
    `helm install in ingress-nginx --repo https://kubernetes.github.io/ingress-nginx --set controller.hostNetwork=true,controller.service.type=ClusterIP --wait
    openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=web
    kubectl create configmap conf --from-file=key --from-file=crt --from-literal=default.conf='server { ${directives} root /usr/share/nginx/html; }'
    ${pod('image: nginx, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]', 'volumes: [{name: c, configMap: {name: conf}}]')}
    kubectl expose pod p --port=${port}; kubectl create ingress web --class=nginx --rule='shop.example/*=p:${port}'; sleep 20`;
  const ask = "curl -s -H 'Host: shop.example' http://node-1/ | grep title";
  const cure = (annotation: string) =>
    `${ask}; why; kubectl annotate ingress web nginx.ingress.kubernetes.io/${annotation}; sleep 10; ${ask}`;

  test('a server with TLS refuses plain HTTP', async () => {
    const tls = 'listen 443 ssl; ssl_certificate /etc/nginx/conf.d/crt; ssl_certificate_key /etc/nginx/conf.d/key;';
    expect(await told('single', behind(443, tls), cure('backend-protocol=HTTPS'))).toMatch(
      /400 The plain HTTP request was sent to HTTPS port.*whose pods expect TLS.*Welcome to nginx/s,
    );
  });

  test('large headers need a larger buffer', async () => {
    expect(
      await told(
        'single',
        behind(80, `listen 80; add_header X-Big ${'a'.repeat(5_000)};`),
        cure('proxy-buffer-size=8k'),
      ),
    ).toMatch(/502 Bad Gateway.*headers of a response were too large.*Welcome to nginx/s);
  });
});
