/** What `why` says after a cure, after half a cure, and among namesakes. */
import { describe, expect, test } from 'vitest';
import { apply, deployment } from './mistakes.ts';
import { originsIn, SLOW, told } from './told.ts';

const WEB = 'kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80; sleep 15';
const CLIENT = 'kubectl run b --image=busybox:1.36 -- sleep 9999; sleep 10';
const inClient = (command: string) => `kubectl exec b -- ${command}`;
const get = (address: string) => `wget -T 2 -qO- ${address}`;
const once = (command: string, flags = '') =>
  `kubectl run tmp --rm -i --restart=Never ${flags} --image=busybox:1.36 -- ${command}`;
const dns = (replicas: number) => `kubectl -n kube-system scale deployment coredns --replicas=${replicas}; sleep 20`;

/** The script runs in one piece, so its checks can share variables. */
async function expectCured(cluster: 'single' | 'lab', breaks: string, fails: string, cure: string, works = fails) {
  const check = (command: string) => `${command} >/dev/null 2>&1 && echo works || echo fails`;
  const script = `{ ${breaks}\n} >/dev/null; ${check(fails)}; { ${cure}\n} >/dev/null; ${check(works)}; why`;
  expect(await told(cluster, 'true', script)).toMatch(/^fails\nworks\nNo fault found/);
}

describe('no fault is left', { timeout: SLOW }, () => {
  const nodePort = `curl -sm 2 node-1:$(kubectl get service web -o 'jsonpath={.spec.ports[0].nodePort}')`;
  const exposed = (port: number) => `kubectl expose deployment web --type=NodePort --port=${port}; sleep 10`;

  test.each<readonly [name: string, breaks: string, check: string, cure: string]>([
    [
      'of a look-up of a full name',
      `${CLIENT}; ${dns(0)}`,
      inClient('nslookup kubernetes.default.svc.cluster.local'),
      dns(2),
    ],
    [
      'of a look-up of an SRV record',
      `${CLIENT}; ${dns(0)}`,
      inClient('nslookup -type=srv _dns._udp.kube-dns.kube-system.svc.cluster.local'),
      dns(2),
    ],
    [
      'of the call of a pod that is gone, after the server has got its label',
      'kubectl run web --image=nginx:1.27; kubectl create service clusterip web --tcp=80; sleep 15',
      once(get('web')),
      'kubectl label pod web app=web; sleep 5',
    ],
    [
      'of the call of a pod that is gone, after the server has become ready',
      `${apply(deployment({ readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 60 } }))} kubectl expose deployment web --port=80; ${once(get('web'))}`,
      'kubectl rollout status deployment/web --timeout=1s',
      'sleep 90',
    ],
    [
      'of the node port of a Service that was created again',
      `kubectl create deployment web --image=nginx:1.27; ${exposed(81)}`,
      nodePort,
      `kubectl delete service web; ${exposed(80)}`,
    ],
  ])('%s', (_, breaks, check, cure) => expectCured('single', breaks, check, cure));

  test.each([
    ['namespace', 'kube-dns:9153/metrics', 'kube-dns.kube-system:9153/metrics'],
    ['port', 'web:8080', 'web'],
    ['spelling', 'wbe', 'web'],
  ])('of an address whose %s the user has corrected', (_, wrong, right) =>
    expectCured('single', `${WEB}; ${CLIENT}`, inClient(get(wrong)), 'true', inClient(get(right))),
  );

  test('of a policy whose allowed client runs only for a moment', async () => {
    const from = [{ podSelector: { matchLabels: { ok: 'yes' } } }];
    const spec = { podSelector: { matchLabels: { app: 'web' } }, ingress: [{ from }] };
    const policy = apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'p' }, spec });
    await expectCured('lab', `${WEB}; ${policy} sleep 5`, once(get('web')), 'true', once(get('web'), '-l ok=yes'));
  });

  test('but a call that works does not hide a failed call to another server', async () => {
    const script = `${WEB}; ${CLIENT}; ${inClient(get('db'))}; ${inClient(get('web'))}`;
    expect(await told('single', script)).toContain('pod/b calls db; the namespace default has no such Service');
  });

  test('of the warning that the network was not ready', async () => {
    const script = `ssh node-1 sudo mv /etc/cni/net.d /root/net.d; sleep 20
      kubectl run p --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'; sleep 100
      ssh node-1 sudo mv /root/net.d /etc/cni/net.d; until kubectl get pod p -o yaml | grep podIP:; do sleep 0.2; done`;
    expect(await told('single', script, 'why pod/p')).toMatch(/^pod\/p is starting \(ContainerCreating\)\.\n/);
  });
});

test('a wrong clusterDNS is named, and outlasts its correction in an old pod', { timeout: SLOW }, async () => {
  const set = (ip: string) =>
    `ssh node-1 "sudo sed -i 's/- 10.96.0.*/- ${ip}/' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"; sleep 10`;
  const wrong = `${set('10.96.0.1')}; ${CLIENT}; ${inClient('nslookup kubernetes.default')}`;
  expect(await told('single', wrong)).toContain('10.96.0.1 (clusterDNS), but that is service/kubernetes');
  const said = await told('single', `${wrong}; ${set('10.96.0.10')}`, 'why pod/b');
  expect(said).toContain('pod/b keeps its resolv.conf with the name server 10.96.0.1,');
  expect(originsIn(said)).toEqual([expect.stringContaining('“10.96.0.1”')]);
});

describe('a CronJob', { timeout: SLOW }, () => {
  const cronJob = (image: string, command: string, spec: object, schedule = '2 9 * * *') =>
    `kubectl create cronjob tick --image=${image} --schedule='${schedule}' -- ${command}
    kubectl patch cronjob tick -p '${JSON.stringify({ spec })}'; sleep 130`;
  const daily = { timeZone: 'Etc/UTC', jobTemplate: { spec: { backoffLimit: 0 } } };
  const stuck = cronJob('busybox:1.366', 'date', { concurrencyPolicy: 'Forbid' }, '* * * * *');

  test('whose template is mended gets no fix', async () => {
    const path = '/spec/jobTemplate/spec/template/spec/containers/0/command';
    const mend = `kubectl patch cronjob tick --type=json -p '${JSON.stringify([{ op: 'replace', path, value: ['date'] }])}'`;
    expect(await told('single', `${cronJob('busybox:1.36', 'false', daily)}; ${mend}`)).toMatch(
      /^No fault found.*\ncronjob\/tick has a new template since job\/tick-\d+ failed[^\n]*\n[^\n]*--from=cronjob\/tick\n$/s,
    );
  });

  test('whose server has come since needs a new run, and no edit', async () => {
    const said = await told('single', `${cronJob('busybox:1.36', get('web'), daily)}; ${WEB}`);
    expect(said.match(/^Tried.*/gm)).toEqual([expect.stringContaining('with a new run and no edit')]);
  });

  test('that an old Job blocks keeps its concurrencyPolicy', async () => {
    const said = await told('single', `${stuck}; kubectl set image cronjob/tick tick=busybox:1.36; sleep 200`);
    expect(said).toMatch(/has an earlier template.*kubectl delete job\/tick-\d+.*it blocks the next runs/s);
    expect(said).not.toContain('Tried');
  });

  test('gets a fix that also deletes the blocking Job, and a deleted namesake is no origin', async () => {
    const namesake = `${cronJob('busybox:1.36', 'date', daily)}; kubectl delete cronjob tick`;
    const said = await told('single', `${namesake}; ${stuck}`);
    expect(said).toMatch(/Tried in a copy: with image.*\n.*&& kubectl delete job\/tick-\d+ && kubectl create job/);
    expect(originsIn(said)).toEqual([]);
  });
});

describe('a route with the name of a Deployment', { timeout: SLOW }, () => {
  const apiVersion = 'gateway.networking.k8s.io/v1';
  const routed = (allowedRoutes?: object) => {
    const listeners = [{ name: 'http', port: 80, protocol: 'HTTP', allowedRoutes }];
    const rules = [{ backendRefs: [{ name: 'web', port: 80 }] }];
    const parentRefs = [{ name: 'gw', namespace: 'default' }];
    return `kubectl create namespace app; kubectl -n app create deployment web --image=nginx:1.27 --port=80
      kubectl -n app expose deployment web
      ${apply(
        { apiVersion, kind: 'Gateway', metadata: { name: 'gw' }, spec: { gatewayClassName: 'traefik', listeners } },
        { apiVersion, kind: 'HTTPRoute', metadata: { name: 'web', namespace: 'app' }, spec: { parentRefs, rules } },
      )} sleep 30`;
  };

  test.each([
    [undefined, 'of the namespace default. For those of app, set its allowedRoutes'],
    [
      { namespaces: { from: 'Selector', selector: { matchLabels: { a: 'b' } } } },
      'of namespaces with a=b (allowedRoutes)',
    ],
  ])('is refused by the allowedRoutes %j', async (allowedRoutes, words) => {
    const [first, second] = (await told('lab', routed(allowedRoutes), 'why httproute/web -n app')).split('\n');
    expect(first).toBe('httproute/web says: Accepted=False (NotAllowedByListeners)');
    expect(second).toContain(`The listener http of gateway/gw allows only routes ${words}`);
  });

  test('comes first in the answer if its Gateway has the fault', async () => {
    const script = routed({ namespaces: { from: 'All' } }).replace('"traefik"', '"absent"');
    const [first, second] = (await told('lab', script, 'why httproute/web -n app')).split('\n');
    expect(first).toBe('httproute/web depends on gateway/gw, which has a fault.');
    expect(second).toMatch(/gateway\/gw .*absent/);
  });

  test('is told apart from it, and from kinds and namespaces without that name', async () => {
    const questions = ['httproute/web -n app', 'deploy/web', 'gtw/web -n app', 'widget/app', 'web -n default'];
    const script = questions.map((question) => `why ${question} | head -1`).join('\n');
    expect((await told('lab', routed({ namespaces: { from: 'All' } }), script)).split('\n')).toEqual([
      'No fault found in httproute/web.',
      'In namespace app: No fault found in deployment/web.',
      expect.stringMatching(/^There is no gtw app\/web:/),
      expect.stringMatching(/^There is no widget\/app:/),
      expect.stringMatching(/^There is no default\/web:/),
      '',
    ]);
  });
});
