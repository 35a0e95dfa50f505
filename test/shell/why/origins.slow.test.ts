/** `why` names an origin only if the problem is gone without it, and otherwise says what it has examined. */
import { describe, expect, test } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { apply, deployment } from './mistakes.ts';
import { originsIn, SLOW, told } from './told.ts';

const web = 'kubectl create deployment web --image=nginx:1.27; sleep 10;';
const edit = (host: string, program: string, sed: string) =>
  `ssh ${host} "sed -i '${sed}' /etc/kubernetes/manifests/${program}.yaml"; sleep 30;`;
const addFlag = (host: string, program: string, flag: string) =>
  edit(host, program, `s/- ${program}$/&\\n    - ${flag}/`);

describe('the origin is not', { ...VARIATION, timeout: SLOW }, () => {
  const cases: readonly (readonly [name: string, script: string, origin: string])[] = [
    [
      'a later change of the same object',
      `${web} kubectl set image deployment/web nginx=nginx:1.72; sleep 5; kubectl set env deployment/web A=1; sleep 10`,
      'set image deployment/web nginx=nginx:1.72',
    ],
    [
      'lost among many changes of other objects',
      `${web} for i in $(seq 12); do kubectl label namespace default n$i=x; done
      kubectl set image deployment/web nginx=ngimx; sleep 5; kubectl label deployment web a=b; sleep 10`,
      'set image deployment/web nginx=ngimx',
    ],
    [
      'a request that the API server has refused',
      `${web} kubectl set image deployment/web nginx=nginx:1.72; kubectl patch deployment web -p '{"spec":{"replicas":-1}}'; sleep 10`,
      'set image deployment/web nginx=nginx:1.72',
    ],
    [
      'a later edit of the same file',
      `${addFlag('cp-1', 'kube-scheduler', '--leader-elekt')} ${addFlag('cp-1', 'kube-scheduler', '--v=4')}`,
      'changed /etc/kubernetes/manifests/kube-scheduler.yaml on cp-1: “--leader-elekt”',
    ],
    [
      'the change that only made new pods',
      `${web} ssh node-1 'mv /opt/cni/bin/bridge /root/; sleep 2; echo "# read" >> /etc/sysctl.conf'; kubectl scale deployment web --replicas=2; sleep 10`,
      'ran “mv /opt/cni/bin/bridge /root/bridge” on node-1',
    ],
    [
      'the creation of a pod that a default breaks',
      `echo '{apiVersion: v1, kind: LimitRange, metadata: {name: small}, spec: {limits: [{type: Container, default: {memory: 20Mi}}]}}' | kubectl create -f -
      kubectl run db --image=mysql:8.0 --env=MYSQL_ROOT_PASSWORD=x; sleep 40`,
      'created limitranges/small',
    ],
    [
      'an earlier setting whose value the error happens to hold',
      `${web} kubectl set env deployment/web MODE=probe; sleep 10
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"tcpSocket":{"port":81}}}]}}}}'
      sleep 10; kubectl label deployment web a=b; sleep 20`,
      'readinessProbe.tcpSocket.port=81',
    ],
  ];
  for (const [name, script, origin] of cases)
    test(name, async () => expect(originsIn(await told('single', script))).toEqual([expect.stringContaining(origin)]));
});

describe('only the trigger is', { ...VARIATION, timeout: SLOW }, () => {
  const maxUnavailable = (count: number) =>
    `kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":${count}}}}}';`;
  const cases: readonly (readonly [name: string, script: string, answer: RegExp])[] = [
    [
      'a new image whose rollout cannot finish, so edits are tried',
      `${apply(deployment({ ports: [{ containerPort: 80, hostPort: 80 }] }))} sleep 10; kubectl set image deployment/web main=nginx:1.28; sleep 10`,
      /^[^←]*Only the trigger.*set image[^←]*maxUnavailable[^←]*$/,
    ],
    [
      'a variable, after a change of the same workload',
      `${web} ${maxUnavailable(1)} kubectl set resources deployment web --requests=cpu=2500m; sleep 15
      ${maxUnavailable(0)} sleep 5; kubectl set env deployment/web A=1; sleep 15`,
      /maxUnavailable=0 +←.*\n.*Only the trigger.*A=1/,
    ],
    [
      'the edit that restarts a component',
      `ssh cp-1 sed -i s/:6443/:6444/ /etc/kubernetes/scheduler.conf; sleep 5; ${addFlag('cp-1', 'kube-scheduler', '--v=4')}`,
      /scheduler.conf.*←.*\n.*Only the trigger.*--v=4/,
    ],
    [
      'a reboot',
      "ssh node-1 'echo KUBELET_EXTRA_ARGS=--nope > /etc/default/kubelet; sleep 5; reboot'; sleep 60",
      /--nope” +←.*\n.*Only the trigger.*reboot/,
    ],
  ];
  for (const [name, script, answer] of cases)
    test(name, async () => expect(await told('single', script)).toMatch(answer));
});

test('namesakes in two namespaces each get their origin', { timeout: SLOW }, async () => {
  const change = (namespace: string) => `kubectl -n ${namespace} set resources deployment/web --limits=memory=1Mi`;
  const script = `for n in dev prod; do kubectl create namespace $n; kubectl -n $n create deployment web --image=nginx; done
    sleep 10; ${change('dev')}; sleep 15; ${change('prod')}; sleep 15`;
  expect(originsIn(await told('single', script))).toEqual([`ran “${change('dev')}”`, `ran “${change('prod')}”`]);
});

test('a taint is no origin if the pod would not fit the node anyway', { ...VARIATION, timeout: SLOW }, async () => {
  const script = `kubectl taint node node-1 a=b:NoSchedule; kubectl run p --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'; sleep 5`;
  expect(originsIn(await told('single', script, 'why pod/p'))).toEqual([]);
});

test('a change that is too old for an experiment is not proven', { ...VARIATION, timeout: SLOW }, async () => {
  const script = `${web} kubectl expose deployment web --port=80; kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'; sleep 4000`;
  const said = await told('single', script, 'why service/web');
  expect(said).toContain('Perhaps related, but not proven: somebody ran “kubectl patch service web');
  expect(originsIn(said)).toEqual([]);
});

test('a healthy cluster gets the list of what was examined, and the errors in logs', { timeout: SLOW }, async () => {
  const said = await told(
    'single',
    `kubectl run p --image=busybox -- sh -c 'while sleep 5; do echo ERROR no rates; done'; sleep 20`,
  );
  expect(said).toMatch(
    /^No fault found. Examined:\n(└─ .{20,77}\n){4}pod\/p recently logged an error: ERROR no rates\n$/,
  );
});

test('control planes are compared by their flags and files', { ...VARIATION, timeout: SLOW }, async () => {
  const script = `${addFlag('cp-2', 'kube-controller-manager', '--node-monitor-grace-period=600s')} ${addFlag('cp-3', 'kube-scheduler', '--v=4')}
    ssh cp-3 'cd /etc/kubernetes/pki; openssl req -x509 -newkey rsa:2048 -nodes -keyout front-proxy-ca.key -out front-proxy-ca.crt -subj /CN=other'`;
  const said = await told('ha', script);
  expect(said).toContain('has --node-monitor-grace-period=600s on cp-2, but no --node-monitor-grace-period on cp-1.');
  expect(said).toContain('/etc/kubernetes/pki/front-proxy-ca.crt on cp-3 differs from that on cp-1.');
  expect(said).not.toContain('--v=4');
});

describe('a change is not blamed', { ...VARIATION, timeout: SLOW }, () => {
  test('for an older fault of another object that it has only brought to light', async () => {
    const script = `kubectl -n kube-system delete deploy metrics-server; kubectl create ns test; sleep 40
      kubectl delete ns test --wait=false; sleep 30`;
    const said = await told('lab', script, 'why namespace/test');
    expect(said).toMatch(/there is none\.\n.*delete deploy metrics-server” {2}←/);
  });

  test('as a trigger if it is the correction', async () => {
    const set = deployment({}, {}, 'web', 'StatefulSet');
    const script = `${apply(set)}
      sleep 20; kubectl set image sts/web '*=nginx:foobar'; sleep 30; kubectl set image sts/web '*=nginx:1.27'; sleep 30`;
    const said = await told('single', script);
    expect(said).toContain('has an earlier template');
    expect(said).not.toContain('trigger');
  });
});
