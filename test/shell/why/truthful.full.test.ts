/** Slow work, errors that are out of date, and namesakes: where one look at the cluster misleads. */
import { describe, expect, test } from 'vitest';
import { originsIn, SLOW, told } from './told.ts';

const web = (replicas = 2) => `kubectl create deployment web --image=nginx:1.27 --replicas=${replicas}; sleep 20`;
const patch = (spec: object) => `kubectl patch deployment web -p '${JSON.stringify({ spec })}'`;
const template = (container: object) => ({ template: { spec: { containers: [{ name: 'nginx', ...container }] } } });
const apply = (object: object) => `echo '${JSON.stringify(object)}' | kubectl apply -f -`;
const pod = (container: object) =>
  apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p' },
    spec: { containers: [{ name: 'c', image: 'busybox:1.36', ...container }] },
  });
const lateServer = (seconds: number) => ['sh', '-c', `sleep ${seconds}; exec nginx -g "daemon off;"`];
const tcpSocket = { port: 80 };
const service = `${web(1)}; kubectl expose deployment web --port=80`;

type Case = readonly [name: string, script: string, answer: RegExp];

describe('slow work is not blamed', { timeout: SLOW }, () => {
  test.each<Case>([
    [
      'a probe that is due after the look ahead',
      `${web()}; ${patch(template({ readinessProbe: { tcpSocket, initialDelaySeconds: 400 } }))}; sleep 20`,
      /^.*\ndeployment\/web is not finished yet; it will take more than 330 s\.\n.*due in 38\d s\.\n$/,
    ],
    [
      'a long rollout of pods that start slowly',
      `${web(8)}; ${patch({
        strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
        ...template({ command: lateServer(70), readinessProbe: { tcpSocket } }),
      })}; sleep 20`,
      /^.*\ndeployment\/web is not finished yet; it will take more than 330 s\.\n$/,
    ],
    [
      'a startup probe that has time left',
      `${web(1)}; ${patch(template({ command: lateServer(400), startupProbe: { tcpSocket, failureThreshold: 60 } }))}; sleep 20`,
      /^.*\ndeployment\/web is not finished yet; it will be in about 39\d s\.\n$/,
    ],
    [
      'minReadySeconds, also of the last pod',
      `${web()}; ${patch({ minReadySeconds: 200, ...template({ image: 'nginx:1.28' }) })}; sleep 5`,
      /^.*\ndeployment\/web is not finished yet; it will take more than 330 s\.\n.*minReadySeconds/,
    ],
    [
      'a DaemonSet without any new pod yet',
      'kubectl -n kube-system rollout restart daemonset kube-proxy; sleep 0.1',
      /daemonset\/kube-proxy is not ready yet/,
    ],
    [
      'a namespace whose pod has a long grace period',
      `kubectl create namespace t; kubectl -n t run p --image=busybox:1.36 --overrides='{"spec":{"terminationGracePeriodSeconds":500}}' -- sleep 9999; sleep 10; kubectl delete namespace t --wait=false; sleep 10`,
      /^.*\nnamespace\/t is not gone yet; it will take more than 330 s\.\n.*grace period of 500 s\.\n$/,
    ],
    [
      'a StatefulSet whose pod has a long grace period',
      `${apply({
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata: { name: 'db' },
        spec: {
          selector: { matchLabels: { app: 'db' } },
          template: {
            metadata: { labels: { app: 'db' } },
            spec: {
              terminationGracePeriodSeconds: 500,
              containers: [{ name: 'c', image: 'busybox:1.36', command: ['sleep', '9999'] }],
            },
          },
        },
      })}; sleep 10; kubectl rollout restart statefulset/db; sleep 5`,
      /^.*\nstatefulset\/db is not finished yet; it will take more than 330 s/,
    ],
    [
      'the long back-off of a ReplicaSet whose quota is gone',
      `kubectl create quota q --hard=pods=1; ${web()}; sleep 680; kubectl delete quota q`,
      /^.*\ndeployment\/web needs nothing more: it will recover in about 6\d0 s\.\n$/,
    ],
    [
      'a Job whose newest pod works',
      `kubectl create job j --image=busybox:1.36 -- sh -c 'wget -qO- -T2 web && sleep 900'; sleep 20; ${service}; sleep 100`,
      /^No fault found/,
    ],
  ])('%s', async (_, script, answer) => {
    expect(await told('single', script)).toMatch(answer);
  });
});

describe('the fault is the one that holds now', { timeout: SLOW }, () => {
  test.each<Case>([
    [
      'the second of two missing objects',
      `${pod({ envFrom: [{ secretRef: { name: 's' } }, { configMapRef: { name: 'm' } }] })}; sleep 100; kubectl create secret generic s`,
      /^In about \d+ s: pod\/p: .*configmap "m" not found/,
    ],
    [
      'the second of two refusals',
      `kubectl create quota q --hard=pods=0; ${web(0)}; kubectl set serviceaccount deployment web x; kubectl scale deployment web --replicas=1; sleep 100; kubectl create serviceaccount x`,
      /^In about \d+ s: deployment\/web cannot create its pods: .*exceeded quota/,
    ],
    [
      'the second of two missing servers',
      `${pod({ command: ['sh', '-c', 'wget -qO- web && wget -qO- db'] })}; sleep 100; ${service}; sleep 2`,
      /In about \d+ s: pod\/p: .*bad address 'db'/,
    ],
    [
      'a pod that is ready half of the time',
      `${pod({
        command: ['sh', '-c', 'while true; do touch /tmp/ok; sleep 40; rm /tmp/ok; sleep 40; done'],
        readinessProbe: { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 5 },
      })}; sleep 185`,
      /^pod\/p is ready now, but not all the time: Readiness probe failed/,
    ],
    [
      'a pod that was evicted from a disk that has room again',
      'kubectl run p --image=nginx:1.27; sleep 10; fault inject disk-full node-1; sleep 90; fault heal all; sleep 2',
      /^(?!.*Fix it)pod\/p: Evicted[^\n]*\n└─ [^\n]*disk-full.*\nnode-1 [^\n]*\n└─ This will pass by itself in about (29|30)0 s\.\n/s,
    ],
    [
      'the pod of the newest revision, for which the fix of the image is no origin',
      `kubectl create deployment a --image=busybox:1.366 -- cat /x; sleep 30; kubectl set image deployment/a busybox=busybox:1.36; sleep 40`,
      /^(?!.*where it began)deployment\/a [^\n]*\n[^\n]*can't open '\/x'/s,
    ],
    [
      'the second of two missing rights, for which the first is no origin',
      `kubectl create role r --verb=get --resource=pods; kubectl create rolebinding b --role=r --serviceaccount=default:default
      kubectl run p --image=bitnami/kubectl --command -- sh -c 'while :; do kubectl get pods && kubectl get svc; sleep 20; done'; sleep 30
      kubectl patch role r --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"list"}]'; sleep 30`,
      /^(?!.*where it began).*but not "services"/s,
    ],
    [
      'a CronJob whose runs are replaced before they end',
      `kubectl create cronjob c --image=busybox:1.36 --schedule='* * * * *' -- sleep 100
      kubectl patch cronjob c -p '{"spec":{"concurrencyPolicy":"Replace"}}'; sleep 200`,
      /^cronjob\/c deleted job\/c-\d+ before it had finished/,
    ],
    [
      'a limit of the simulator, which needs no further cause',
      'kubectl run p --image=ghcr.io/example-school/course-frontend:release; sleep 30',
      /\npod\/p: .*not simulated.*\n$/,
    ],
  ])('%s', async (_, script, answer) => {
    expect(await told('single', script)).toMatch(answer);
  });

  test.each(['cp-1/etcd', 'cp-1/kube-apiserver'])('a liveness probe ends the pause of %s', async (component) => {
    expect(await told('single', `fault inject pause ${component}; sleep 60`, 'why; sleep 140; why')).toMatch(
      /^.*\ncp-1\/\S+ is not ready yet; it will be in about 1\d0 s\.\nNo fault found/,
    );
  });

  test('the pause holds a rollout up, not the change after it', async () => {
    const script = `${web()}; kubectl rollout pause deployment/web; kubectl set image deployment/web nginx=nginx:1.28; sleep 5`;
    expect(originsIn(await told('single', script))).toEqual([expect.stringContaining('rollout pause')]);
  });

  test('namesakes are told apart, and a name alone means the current namespace', async () => {
    const broken = (name: string) => `kubectl create namespace ${name}; kubectl -n ${name} run p --image=nginx:${name}`;
    const script = `${broken('a')}; ${broken('b')}; kubectl run p --image=nginx:1.27; sleep 30`;
    expect(await told('single', script, 'why pod/p; why')).toMatch(
      /^No fault found in pod\/p.*\nIn namespace a: pod\/p.*\nIn namespace b: pod\/p/s,
    );
    const inB = `${script}; kubectl create deployment p --image=nginx:1.27; kubectl config set-context --current --namespace=b`;
    expect(await told('single', inB, 'why pod/p; why p')).toMatch(/^pod\/p: [^\n]*nginx:b.*\npod\/p: [^\n]*nginx:b/s);
  });
});
