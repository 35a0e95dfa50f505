import { beforeAll, describe, expect, test } from 'vitest';
import { grade } from '../../../src/lessons/exam/grade.ts';
import { goal } from '../../../src/lessons/format/schema/predicate-shapes.ts';
import { check } from '../../../src/lessons/goals/goals.ts';
import { disclosed } from '../../../src/lessons/goals/lack.ts';
import { english } from '../../../src/lessons/goals/words-en.ts';
import { spanish } from '../../../src/lessons/goals/words-es.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { readYaml, type SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';

const setup = `set -e
cat > web.yaml <<END
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] }
  template:
    metadata: { labels: { app: web } }
    spec:
      volumes: [{ name: scratch, emptyDir: { sizeLimit: 128M } }]
      containers:
        - name: web
          image: docker.io/library/nginx:1.27
          env: [{ name: PASSWORD, value: moby-dick }]
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /, port: http } }
          resources: { limits: { memory: 0.125Gi } }
          volumeMounts: [{ name: scratch, mountPath: /fjord/ }]
---
{ "apiVersion": "v1", "kind": "Service", "metadata": { "name": "web" },
  "spec": { "selector": { "app": "web" }, "ports": [{ "name": "http", "port": 80, "targetPort": "http" }] } }
---
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { password: luna }
END
kubectl apply -f web.yaml
kubectl create namespace reef
kubectl create configmap today --from-literal=special=cheesecake
kubectl create ingress site --rule='alder.example/sierra/*=web:http'
kubectl run db --image=postgres:17
kubectl run client --image=busybox --command -- sh -c 'echo closed; sleep 1000'
kubectl create clusterrole condor --verb=create,delete --resource=sts
kubectl -n reef create rolebinding condor --clusterrole=condor --user=heron --serviceaccount=reef:robot
sleep 20`;

let world: World;

beforeAll(async () => {
  world = await bootedWorld(NAMED_CLUSTERS.single, 1);
  expect(await enter(world).shell.runScript(setup)).toMatchObject({ exitCode: 0, stderr: '' });
});

/** @param change  commands to run first, in a copy of the cluster */
async function resultOf(yaml: string, change?: string) {
  const errors: SchemaError[] = [];
  const place = readYaml('goal', yaml, errors);
  const predicate = place && goal.read(place)?.predicate;
  if (predicate === undefined || errors.length > 0) throw new Error(JSON.stringify(errors));
  if (change === undefined) return check(world, predicate);
  const copy = enter(world.fork());
  expect((await copy.shell.runScript(change)).exitCode).toBe(0);
  return check(copy.world, predicate);
}

/** The most detailed lack; empty if the goal is met. */
async function lackOf(yaml: string, change?: string): Promise<string> {
  const { met, detail, found = detail, compared = found } = await resultOf(yaml, change);
  expect(compared.es === '').toBe(met);
  for (const { en, es } of [detail, found, compared]) expect(`${en} ${es}`).not.toMatch(/[{}[\]|$\\]/);
  return compared.en.replace(/\bweb-…\w{5}\b/, 'web-…');
}

const container = (pattern: string) =>
  `like: { target: deployment/web, has: { spec: { template: { spec: { containers: [${pattern}] } } } } }`;

test.each([
  container('{ volumeMounts: [{ mountPath: /fjord, readOnly: false }] }'),
  container('{ image: "nginx:1.27", readinessProbe: { httpGet: { port: 80 } } }'),
  'like: { target: deployment/web, has: { spec: { selector: { matchLabels: { app: web }, matchExpressions: null } } } }',
  'like: { target: service/web, has: { spec: { ports: [{ targetPort: 80 }] } } }',
  'like: { target: secret/db, has: { stringData: { password: luna } } }',
  'like: { target: pod/client, has: { spec: { containers: [{ image: "busybox:latest", command: [sh], args: [-c] }] } } }',
  'like: { target: ingress/site, has: { spec: { rules: [{ http: { paths: [{ path: /sierra, backend: { service: { port: { number: 80 } } } }] } }] } } }',
  'object: { target: deployment/web, path: "spec.template.spec.containers[0].resources.limits.memory", equals: 134217728 }',
  'object: { target: deployment/web, path: "spec.template.spec.containers[0].image", equals: "nginx:1.27" }',
  'podsReady: { selector: app=web, count: 1, of: deployment/web, runs: "nginx:1.27", probe: "80" }',
  'reach: { from: pod/client, to: "http://web/", says: Wélcome }',
])('another spelling meets %s', async (yaml) => {
  expect(await lackOf(yaml)).toBe('');
});

test.each([
  [
    'object: { target: configmap/today, path: data.SPECIAL, equals: cheesecake }',
    'The ConfigMap today has special, but not the key SPECIAL.',
  ],
  [
    container('{ image: "httpd:2.4" }'),
    'In the container web, the image is docker.io/library/nginx:1.27, not httpd:2.4.',
  ],
  [
    container('{ readinessProbe: { httpGet: { path: /ready } } }'),
    "In the container web, the readiness probe's path is /, not /ready.",
  ],
  [container('{ resources: { limits: { cpu: 1 } } }'), 'The container web lacks the CPU limit, which should be 1.'],
  [
    'like: { target: secret/db, has: { stringData: { password: sol } } }',
    'In the Secret db, the key password has another value.',
  ],
  ['object: { target: pod/db, path: metadata.name, equals: <none> }', 'The pod db still exists.'],
  [
    'object: { target: deployment/web, path: status.updatedReplicas, equals: 2 }',
    'The Deployment web wants 1 pod, not 2.',
  ],
  [
    container('{ volumeMounts: [{ mountPath: /fjord, volume: { emptyDir: { sizeLimit: 1Gi } } }] }'),
    'In the container web, the field sizeLimit is 128M, not 1Gi.',
  ],
  [
    'object: { target: pod/db, path: "status.conditions[type=Ready].status", equals: "True" }',
    'The pod db is not ready.',
  ],
  ['share: { from: pod/client, to: "http://web/", says: brownie, percent: 100 }', /^The page says .*, not “brownie”/],
  ['share: { from: pod/client, to: "http://10.244.9.9/", says: brownie, percent: 100 }', 'A request got no answer.'],
  ['exists: deployment/reef/web', 'There is no Deployment web in the namespace reef, only in default.'],
  ['exists: deployment/db', 'There is no Deployment db, but there is the pod db.'],
  ['exists: configmap/todays', 'There is no ConfigMap todays, but there is the ConfigMap today.'],
  [
    'podsReady: { namespace: reef, selector: app=web, count: 1 }',
    'The pods with app=web are in the namespace default, not in reef.',
  ],
  ['podsReady: { selector: app=db, count: 1 }', 'The pod db has the label run=db, not app=db.'],
  ['podsReady: { selector: run=db, count: 1 }', /^The pod db has the status (Error|CrashLoopBackOff)\.$/],
  ['podsReady: { selector: app=web, count: 1, probe: /ready }', 'The readiness probe checks :80/, not /ready.'],
  ['log: { pods: default/client, has: open, within: 60s }', 'The log of client ends with “closed”.'],
  ['log: { pods: default/client, has: closed, within: 2s }', 'The log of client has had no new line for 2 s.'],
  ['reach: { from: pod/client, to: "http://web:81/" }', /^The Service web has no port 81, only 80\.$/],
  ['succeeds: grep -qE "^a.*b$" /opt/answer', 'There is no /opt/answer.'],
  ['object: { target: node/node-1, path: status.capacity.pods, equals: 150 }', 'The node node-1 admits 110 pods.'],
  [
    container('{ livenessProbe: { httpGet: { port: { $not: 80 }, path: { $not: null } } } }'),
    'The container web lacks the liveness probe.',
  ],
  [
    container('{ env: { $has: \'"name":"MODE"\' } }'),
    'In the container web, the field env does not mention “name: MODE”.',
  ],
  [container('{ name: jade }'), 'The Deployment web has no container jade.'],
  [container('{ $has: vega }'), 'In the Deployment web, the field containers does not mention “vega”.'],
  [container('{ env: { $not: { $has: moby } } }'), 'In the container web, the field env still has “moby”.'],
  [container('{ env: [{ $not: { name: PASSWORD } }] }'), 'In the container web, the field env has PASSWORD.'],
  [container('{ env: { $only: [] } }'), 'In the container web, the field env also has PASSWORD.'],
  [
    'object: { target: deployment/web, path: "spec.template.spec.containers[name=web].env[name=PASSWORD].value", equals: x }',
    'In the container web, the variable PASSWORD is moby-dick, not x.',
  ],
  ['succeeds: kubectl get pod nobody', /^The command kubectl says “.*"nobody" not found”\.$/],
  ['process: { process: cp-1/haproxy }', 'The process haproxy on cp-1 is not running.'],
  ['objects: { kind: pods, selector: run, names: [client] }', 'The pod db is one too many.'],
  [
    'objects: { kind: pods, where: { spec: { containers: [{ image: busybox }] } }, count: 2 }',
    'There is 1 pod as the goal asks, not 2.',
  ],
  ['objects: { kind: pods, namespace: reef, names: [] }', ''],
])('%s says %s', async (yaml, said) => {
  if (typeof said === 'string') expect(await lackOf(yaml)).toBe(said);
  else expect(await lackOf(yaml)).toMatch(said);
});

test('an autoscaler that was given --cpu without % is said to have a fixed target', async () => {
  const yaml =
    'like: { target: hpa/web, has: { spec: { metrics: [{ resource: { name: cpu, target: { averageUtilization: 60 } } }] } } }';
  expect((await resultOf(yaml, 'kubectl autoscale deployment web --cpu=60 --min=1 --max=4')).found).toEqual({
    en: 'The HPA web aims at a fixed 60m of CPU, not at a percentage.',
    es: 'El HPA web apunta a un valor fijo, 60m de CPU, no a un porcentaje.',
  });
});

test('during a rollout, a goal describes the new pod rather than the old one that is still Ready', async () => {
  const probe = '{ containers: [{ name: web, readinessProbe: { httpGet: { path: /ready, port: 81 } } }] }';
  const change = `kubectl patch deployment web -p 'spec: { template: { spec: ${probe} } }'; sleep 10`;
  expect(await lackOf('podsReady: { selector: app=web, count: 1, probe: /ready }', change)).toBe(
    'The pod web-… has not passed its probe, which checks :81/ready.',
  );
});

test('the symptom names no field, file or value that the learner has to find', async () => {
  const field = await resultOf('object: { target: configmap/today, path: data.special, equals: soup }');
  expect(field.detail.en).toBe('');
  expect(field.found?.en).toBe('In the ConfigMap today, the key special is cheesecake.');
  const file = await resultOf('file: { host: node-1, path: /etc/hosts, has: printer }');
  expect([file.detail.en, file.found?.en]).toEqual(['', '']);
});

test.each([
  'succeeds: kubectl get nodes | grep -qE "^no(body|ne)"',
  "succeeds: kubectl get pod db -o json | jq -e '.spec.nothing[]'",
  'succeeds: "! kubectl get pod nobody && false"',
  'like: { target: deployment/web, has: { spec: { $has: \'{"a":[1]}\' } } }',
])('%s is open, and has no fact to tell', async (yaml) => {
  const { met, detail, found = detail, compared = found } = await resultOf(yaml);
  expect([met, detail.en, found.en, compared.en]).toEqual([false, '', '', '']);
});

test('no sentence only says that something is wrong', () => {
  const vague =
    /as it should|than it should|what it should|\bright (value|setting|pods)|\btest\b|still fails|como debe|debería|(valor|ajuste) correcto|\bprueba\b|sigue fallando/i;
  const sentences = [...Object.values(english), ...Object.values(spanish)].map(String);
  expect(sentences.filter((sentence) => vague.test(sentence))).toEqual([]);
});

describe('the review of an exam', () => {
  test.each([
    ['exists: configmap/reef/today', undefined, 'There is no ConfigMap today in the namespace reef, only in default.'],
    [
      'exists: configmap/reef/todey',
      undefined,
      'There is no ConfigMap todey in the namespace reef, but there is the ConfigMap today in the namespace default.',
    ],
    [
      'exists: clusterrolebinding/condor',
      undefined,
      'There is no ClusterRoleBinding condor, but there is the RoleBinding condor in the namespace reef.',
    ],
    [
      'like: { target: pod/db, ready: true }',
      undefined,
      /^In the pod db, the container db exited with code 1: (?!Error$)/,
    ],
    ['like: { target: pod/a, ready: true }', 'kubectl run a --image=ngimx; sleep 9', 'cannot pull the image ngimx.'],
    [
      'like: { target: clusterrole/condor, has: { rules: [{ verbs: { $not: [{ $not: create }] } }] } }',
      undefined,
      "In the ClusterRole condor, the rule's list of verbs has delete, which the task does not allow.",
    ],
    [
      'like: { target: deployment/web, has: { spec: { template: { metadata: { labels: { tier: a } } } } } }',
      'kubectl label deployment web tier=a',
      "sets the label tier, but not the pods' label tier.",
    ],
    [container('{ $any: [{ command: [a] }, { image: httpd }] }'), undefined, 'nginx:1.27, not httpd.'],
    [
      'like: { target: secret/db, has: { stringData: { password: luna } } }',
      `kubectl patch secret db -p '{"data":{"password":"bHVuYQo="}}'`,
      'password is "luna\\n", not luna.',
    ],
    [
      'canI: { as: robot, verb: get, resource: pods }',
      undefined,
      'The user robot may not get pods in default. The RoleBinding condor names the ServiceAccount robot in the namespace reef instead.',
    ],
    ['answer: { is: a }', "ssh cp-1 'echo a > /opt/answer'", 'on your laptop, but there is one on cp-1.'],
    ['succeeds: missing /opt/answer', 'echo a > answer.txt', 'but there is /root/answer.txt.'],
    ['succeeds: false || found "It is %s." "Es %s." "$(echo a; echo b)"', undefined, 'It is “a b”.'],
    ['succeeds: kubectl get pod a || found "It says %s." "Dice %s."', undefined, 'It says “pods "a" not found”.'],
    ['succeeds: sleep 100', undefined, 'no answer within 30 s.'],
  ])('explains %s', async (yaml, change, sentence) => {
    const { en, es } = disclosed(await resultOf(yaml, change), 'explained');
    expect(en).toMatch(sentence);
    expect(es).not.toBe(en);
  });

  test('gives the answer, which a lesson never does', async () => {
    const said = await resultOf('answer: { is: luna }', 'echo sol > /opt/answer');
    expect(disclosed(said, 'explained').es).toBe('El archivo /opt/answer dice «sol», no «luna».');
    expect(disclosed(said, 'compared').es).not.toContain('luna');
  });

  test('says that a goal held only part of the time', async () => {
    const copy = enter(world.fork());
    await copy.shell.runScript('kubectl delete pod client --grace-period=3 --wait=false');
    const goals = { pod: { predicate: { kind: 'exists', target: 'pod/client' }, stableForSeconds: 10 } } as const;
    const { found } = await grade(copy.world, { goals, solutions: [] }, ['pod'], { patienceSeconds: 0 });
    expect(found['pod']?.en).toMatch(
      'The goal held only part of the time. There is no pod client in the namespace default, only db, web-599585d45-zpppm.',
    );
  });
});

describe('rights', () => {
  const rights = (user: string, verbs = 'create, delete') =>
    `rights: { as: "${user}", exactly: [{ namespace: reef, verbs: [${verbs}], resources: [statefulsets.apps] }] }`;
  const robot = 'system:serviceaccount:reef:robot';

  test('what everyone may do does not count, but a missing verb does', async () => {
    expect([await lackOf(rights('heron')), await lackOf(rights(robot))]).toEqual(['', '']);
    expect(await lackOf(rights('heron', 'create, delete, get'))).toBe(
      'The user heron may not get statefulsets in reef.',
    );
  });

  test.each([
    ['heron', '-n reef create rolebinding a --clusterrole admin --user heron', /in reef, through the RoleBinding a/],
    ['heron', '-n kube-system create rolebinding a --clusterrole condor --user heron', /in kube-system/],
    [robot, 'create clusterrolebinding a --clusterrole view --group system:serviceaccounts', /in the whole cluster/],
  ])('%s has too many after kubectl %s', async (user, command, said) => {
    expect(await lackOf(rights(user), `kubectl ${command}`)).toMatch(said);
  });
});

test('a Service must also find the later pods of the Deployment', async () => {
  expect(
    await lackOf(
      'endpoints: { target: service/web, of: [deployment/web] }',
      'kubectl label pod -l app=web mine=yes; kubectl set selector service web mine=yes; sleep 2',
    ),
  ).toBe('The Service web looks for mine=yes, which later pods may not have.');
});

test('a lack names the namespace of a namesake, and the machine of a file', async () => {
  expect(
    await lackOf(
      'objects: { kind: services, where: { metadata: { name: web } }, count: 0 }',
      'kubectl create service clusterip web --tcp=80 -n kube-public',
    ),
  ).toBe('The Service web in the namespace default still exists.');
  expect(await lackOf('file: { host: cp-1, path: /etc/hosts, has: nowhere }')).toContain('cp-1:/etc/hosts');
});

test('a pod that only has the labels is no endpoint of the Deployment', async () => {
  const endpoints = 'endpoints: { target: service/web, of: [deployment/web] }';
  expect(await lackOf(endpoints)).toBe('');
  expect(
    await lackOf(
      endpoints,
      'kubectl run fake --image=nginx:1.27 --port=80 -l app=web; kubectl patch service web --type=merge -p \'{"spec":{"ports":[{"port":80}]}}\'; sleep 8',
    ),
  ).toBe('The Service sends requests to fake, which does not belong to the Deployment web.');
});

test.each([
  ['deployment/web', '', 'true', ''],
  ['service/web', '', 'true', ''],
  ['secret/db', 'has: { data: { password: bHVuYQ== } }', 'true', ''],
  ['pod/web', '', 'true', 'The file web.yaml describes the Deployment web, not the pod web.'],
  ['deployment/web', '', 'sed -i s/1.27/1.28/ web.yaml', 'The cluster does not have what web.yaml says.'],
  ['deployment/web', '', 'sed -i /moby/d web.yaml', 'The cluster does not have what web.yaml says.'],
  ['deployment/web', 'lacks: moby-dick', 'sed -i /moby/d web.yaml; kubectl apply -f web.yaml', ''],
  [
    'deployment/web',
    'lacks: moby-dick',
    'sed -i "/moby/s/^/#/" web.yaml',
    'Line 13 of web.yaml still has “moby-dick”.',
  ],
  [
    'service/web',
    '',
    'sed -i s/stringData/text/ web.yaml',
    'The file web.yaml cannot be applied: unknown field "text"',
  ],
])('the manifest of %s with {%s}, after %s, says "%s"', async (target, more, change, said) => {
  const yaml = `manifest: { path: /root/web.yaml, target: ${target}, applied: true, ${more} }`;
  expect(await lackOf(yaml, change)).toBe(said);
});

test.each([
  ['file: { host: laptop, path: /root/a, has: --port=80 }', 'ARGS=--port="80"', ''],
  [
    'file: { host: laptop, path: /root/a, has: --port=80 }',
    '# --port=80',
    'In /root/a, “--port=80” is only a comment.',
  ],
  ['answer: { path: /root/a, is: /var/lib/etcd }', '/var/lib//etcd/', ''],
  ['answer: { path: /root/a, is: 128Mi }', '128M', 'The file /root/a says “128M”, which is not the answer.'],
])('%s, with %s in the file, says "%s"', async (yaml, content, said) => {
  expect(await lackOf(yaml, `echo '${content}' > a`)).toBe(said);
});

const FLAG = 'echo KUBELET_EXTRA_ARGS=--max-pods=50 > /etc/default/kubelet';
const FIELD = 'echo "maxPods:   50" >> /var/lib/kubelet/config.yaml';
const RESTART = 'systemctl restart kubelet; sleep 1';

test.each([
  [`${FIELD}; ${RESTART}`, ''],
  [`${FLAG}; ${RESTART}`, ''],
  [FIELD, 'The process kubelet on cp-1 runs with maxPods=110.'],
  [`${FIELD}; ${FLAG.replace('50', '60')}; ${RESTART}`, 'The process kubelet on cp-1 runs with maxPods=60.'],
  [
    `${FLAG}; ${RESTART}; rm /etc/default/kubelet`,
    'A restart of the process kubelet on cp-1 would change maxPods again.',
  ],
  [
    `${FLAG}; ${RESTART}; rm /var/lib/kubelet/config.yaml`,
    'The process kubelet on cp-1 would not start again with its present files.',
  ],
  ['systemctl stop kubelet', 'The process kubelet on cp-1 is not running.'],
])('the setting of a kubelet, after %s, says "%s"', async (change, said) => {
  expect(await lackOf('setting: { of: cp-1/kubelet, name: maxPods, equals: 50 }', `ssh cp-1 '${change}'`)).toBe(said);
});

test.each([
  ['cp-1/kube-apiserver, name: --enable-admission-plugins, has: NodeRestriction', ''],
  [
    'cp-1/kube-apiserver, name: --audit-log-path, not: <none>',
    'The process kube-apiserver on cp-1 runs without --audit-log-path.',
  ],
  ['cp-1/etcd, name: --election-timeout, not: 1000', 'The process etcd on cp-1 runs with --election-timeout=1000.'],
  ['cp-1/containerd, name: cni.bridge.hairpinMode, equals: "true"', ''],
  [
    'cp-1/kube-scheduler, name: --secure-port, sameAs: cp-1/kube-apiserver',
    'The process kube-scheduler on cp-1 runs with --secure-port=10259. The process kube-apiserver on cp-1 runs with --secure-port=6443.',
  ],
])('the setting of %s says "%s"', async (setting, said) => {
  expect(await lackOf(`setting: { of: ${setting} }`)).toBe(said);
});
