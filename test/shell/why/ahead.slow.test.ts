/** `why` tells work in progress from faults by letting a copy of the world run ahead. */
import { describe, expect, test } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { originsIn, SLOW, told } from './told.ts';

const web = 'kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80';
const shell = (name: string, script: string) => `kubectl run ${name} --image=busybox:1.36 -- sh -c '${script}'`;
const cronJob = (command: string) =>
  `kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- ${command}`;
const patch = (container: object) =>
  `kubectl patch deployment web -p '${JSON.stringify({ spec: { template: { spec: { containers: [{ name: 'nginx', ...container }] } } } })}'`;

type Case = readonly [name: string, script: string, question: string, answer: RegExp];

describe('what ends by itself has no origin', { timeout: SLOW }, () => {
  test.each<Case>([
    [
      'a rollout',
      `${web}; sleep 20; kubectl set image deployment/web nginx=nginx:1.28; sleep 2`,
      'why',
      /^deployment\/web has .*\ndeployment\/web is not finished yet; it will be in about \d s\.\n.*still pulling nginx:1.28\.\n$/,
    ],
    [
      'a slow probe',
      `${web}; sleep 20; ${patch({ readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 100 } })}; sleep 5`,
      'why deployment/web',
      /^.*\ndeployment\/web is not finished yet; it will be in about 1[01]0 s/,
    ],
    [
      'a CronJob that starts a pod every minute',
      `${cronJob('sleep 20')}; until kubectl get pods 2>&1 | grep -q Creating; do sleep 0.3; done`,
      'why',
      /^.*\ncronjob\/tick is not finished yet/,
    ],
    [
      'a pod that is being deleted',
      `${shell('idle', 'sleep 9999')}; sleep 10; kubectl delete pod idle --wait=false`,
      'why pod/idle',
      /^.*\npod\/idle is not gone yet; it will be in about 30 s/,
    ],
    [
      'a request to pods that start',
      web,
      'why --from node-1 http://$(kubectl get service web -o jsonpath={.spec.clusterIP})',
      /✗.*\nThis will pass by itself in about \d s/s,
    ],
    ['a killed component', 'fault inject kill cp-1/etcd', 'why', /^.*\n\S+ (is not ready yet|needs nothing more)/],
    [
      'a back-off after the cure',
      `${shell('client', 'wget -qO- -T2 web && sleep 9999')}; sleep 200; ${web}; sleep 10`,
      'why',
      /^.*\npod\/client needs nothing more: it will recover in about 1\d0 s\.\n$/,
    ],
  ])('%s', async (_, script, question, answer) => {
    const said = await told('single', script, question);
    expect(said).toMatch(answer);
    expect(said).not.toMatch(/somebody|stuck|Stopped early/);
    const lines = said.replaceAll('└─ ', '').split('\n');
    expect(lines).toEqual([...new Set(lines)]);
  });

  test('a single restart under a fast clock does not recur when the right time reaches its timestamp', async () => {
    const script = `kubectl create deployment web --image=busybox:1.36 --replicas=2 -- sh -c 'until [ -e /stop ]; do sleep 1; done; exit 1'
      sleep 30; set -- $(kubectl get pods -o name)
      fault inject clock-skew node-1 293; kubectl exec $1 -- touch /stop; sleep 10; fault heal all; sleep 30
      kubectl exec $2 -- touch /stop; sleep 30`;
    expect(await told('single', script)).toMatch(/^No fault found/);
  });
});

describe('a fault is not promised to end', { ...VARIATION, timeout: SLOW }, () => {
  test.each<Case>([
    ['a pod that will crash', shell('late', 'sleep 100; exit 1'), 'why', /In about \d+ s: pod\/late: .*exit code 1/],
    ['a crash every minute', `${shell('late', 'sleep 60; exit 1')}; sleep 130`, 'why', /^pod\/late: .*keeps exiting/],
    [
      'a pod that is ready between two restarts',
      `${web}; ${patch({ livenessProbe: { httpGet: { port: 8080 } } })}; sleep 140`,
      'why',
      /keeps restarting its container.*\n.*livenessProbe.*←/,
    ],
    ['a CronJob whose every run fails', `${cronJob('false')}; sleep 130`, 'why', /^The latest run of cronjob\/tick/],
    [
      'a wrong image that nobody has tried to pull yet',
      `${web}; sleep 20; kubectl set image deployment/web nginx=nginx:1.72`,
      'why',
      /In about \d s: .*\n.*ErrImagePull.*\n.*nginx:1.72” +←/,
    ],
  ])('%s', async (_, script, question, answer) => {
    const said = await told('single', script, question);
    expect(said).toMatch(answer);
    expect(said).not.toMatch(/not (finished|ready|gone) yet|will (recover|pass)/);
  });

  test('a lost node, whose pods will be evicted', async () => {
    const node = '$(kubectl get pods -o jsonpath={.items[0].spec.nodeName})';
    const said = await told('small', `${web}; sleep 20; fault inject power ${node}; sleep 200`, 'why service/web');
    expect(originsIn(said)).toEqual([expect.stringContaining('power node-')]);
  });
});

describe('two things at once', { ...VARIATION, timeout: SLOW }, () => {
  test('a broken pod hides no fault of the network, and the search says where it stops', async () => {
    const said = await told('small', `${shell('bad', 'exit 1')}; ssh node-1 ip route del 10.244.2.0/24; sleep 30`);
    expect(said).toContain('pod/bad');
    expect(originsIn(said)).toEqual(['ran “ip route del 10.244.2.0/24” on node-1']);
    expect(said).toContain('This can hide other faults.');
  });

  test('a broken workload of the same name in another namespace', async () => {
    const other = 'kubectl create namespace shop; kubectl -n shop create deployment web --image=nginx:none; sleep 20';
    const said = await told('single', `${other}; ${web}; sleep 1`);
    expect(said).toMatch(
      /^In namespace default: deployment\/web wants[^\n]*\nIn namespace default: deployment\/web is not ready yet.*nginx:none/s,
    );
  });
});

describe('a flood of failed pods', { ...VARIATION, timeout: SLOW }, () => {
  const flood = `kubectl create deployment web --image=nginx:1.27; sleep 20
    kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"cp-1","nodeSelector":{"a":"b"}}}}}'; sleep 3`;

  test('is one finding with its count and its cause, and the look ahead stops early', async () => {
    const said = await told('single', flood);
    expect(said.match(/└─ pod\//g)).toHaveLength(1);
    expect(said).toMatch(/\d\d pods have the status NodeAffinity.*\n.*bypasses the scheduler with nodeName: cp-1/);
    expect(said).toMatch(/Stopped early to save time: looked only 1?\d s ahead/);
    expect(said).not.toMatch(/stuck|none helped/);
  });

  test('is no fault after its cure, but its pods are mentioned', async () => {
    const said = await told('single', `${flood}; kubectl rollout undo deployment web; sleep 10`, 'why deployment/web');
    expect(said).toMatch(/^No fault found.*has \d\d old failed pods/s);
  });
});
