/** A line is compared with kubectl's grammar, the task, the cluster and the laptop's files. */
import { expect, test } from 'vitest';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { ShellPast } from '../../../../../src/ui/tutor/prompt/coach/shell-past.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { having } from './kubectl/compare.ts';
import { clusterWith, notFound, object, saidOn, situation, task } from './situations.ts';

const remark = (line: string, output?: string, more?: Partial<Situation>) => saidOn(situation(line, output, more));

test.each([
  ['list nodes -o wide', 'get nodes -o wide'],
  ['add label pod menu a=b', 'label pod menu a=b'],
  ['ps', 'get pods'],
  ['rm menu', 'delete pod menu'],
  ['borrar db', 'delete pod db -n staging'],
  ['nodes get', 'get nodes'],
  ['rollback till', 'rollout undo deployment till'],
  ['rollout deploy/till status', 'rollout status deploy/till'],
  ['create pod x --image redis:7', 'run x --image redis:7'],
  ['run x --image=nginx --replicas 3', 'create deployment x --image=nginx --replicas 3'],
  ['run x nginx:1.27', 'run x --image=nginx:1.27'],
  ['run x -image=nginx', 'run x --image=nginx'],
  ['run x --image = nginx', 'run x --image=nginx'],
  ['run x', 'run x --image=IMAGE'],
  ['logs pod menu', 'logs menu'],
  ['logs deployment till', 'logs deployment/till'],
  ['logs', 'logs POD'],
  ['run x imagen=nginx', 'run x --image=nginx'],
  ['scale deployment till to 3', 'scale deployment till --replicas=3'],
  ['get pods -show-labels', 'get pods --show-labels'],
  ['get all pods', 'get pods'],
  ['set image deploy/till --image=nginx:1.28', 'set image deploy/till nginx=nginx:1.28'],
  ['exec menu ls /', 'exec menu -- ls /'],
  ['describe menu pod', 'describe pod menu'],
  ['scale till 3', 'scale deployment till --replicas=3'],
  ['get pods app=web', 'get pods -l app=web'],
  ['get pods -l app=web env=prod', 'get pods -l app=web,env=prod'],
  ['label pod menu env:prod', 'label pod menu env=prod'],
  ['set image deploy/till nginx:1.28', 'set image deploy/till nginx=nginx:1.28'],
  ['create configmap today SPECIAL=cake', 'create configmap today --from-literal=SPECIAL=cake'],
  ['create secret x --from-literal=a=b', 'create secret generic x --from-literal=a=b'],
  ['apply web.yml', 'apply -f web.yaml'],
  ['-f web.yaml', 'apply -f web.yaml'],
  ['start till', 'scale deployment till --replicas=NUMBER'],
  ['stop deployment till', 'scale deployment till --replicas=NUMBER'],
  ['stop menu', 'delete pod menu'],
  ['scale pods --replicas=3', 'scale deployment NAME --replicas=3'],
  ['get config map hours', 'get configmap hours'],
  ['create config map x', 'create configmap x'],
  ['update configmap hours --from-literal=SPECIAL=cake', 'edit configmap hours'],
  ['update web.yaml', 'apply -f web.yaml'],
  ['create -n shop', 'create namespace shop'],
  ['create -n staging', 'create KIND NAME'],
  ['create job x --image=a --schedule=@daily', 'create cronjob'],
  ['set probe deployment till --readiness', 'edit'],
  ['get podz | grep menu', 'get pods | grep menu'],
])('kubectl %s becomes kubectl %s', (typed, meant) => {
  expect(remark(`kubectl ${typed}`, 'error: refused')).toContain(`\`kubectl ${meant}\``);
});

test.each([
  ['scale', 'deployment'],
  ['rollout restart', 'deployment'],
  ['delete', 'pod'],
])('kubectl %s without a kind names one that it can work on: %s', (typed, kind) => {
  expect(remark(`kubectl ${typed}`, 'error: refused')).toContain(`such as \`${kind}\``);
});

test.each([
  ['pod.spec.containers.imagen', 'pod.spec.containers.image'],
  ['readinessProbe', 'pod.spec.containers.readinessProbe'],
])('explain %s becomes %s', (typed, meant) => {
  expect(remark(`kubectl explain ${typed}`, 'error: field does not exist')).toContain(`explain ${meant}\``);
});

test.each([
  [
    'kubectl create cm x --from-file=A=cake',
    'error: error reading cake: no such file or directory',
    'x --from-literal=A=cake`',
  ],
  ['kubectl get service clusterip api', notFound('services', 'clusterip'), '`kubectl get service api`'],
  ['kubectl delete secret generic db', `secret "db" deleted\n${notFound('secrets', 'generic')}`, '`db` was deleted'],
  [
    'kubectl create cronjob x --image=a --schedule=22:30',
    'error: CronJob.batch "x" is invalid: spec.schedule: Invalid value: "22:30"',
    'minute, hour',
  ],
  ['cd staging', 'bash: cd: staging: No such file or directory', 'a namespace, not a directory'],
])('%s is compared with its error', (line, output, expected) => {
  expect(remark(line, output)).toContain(expected);
});

test("Docker's line becomes kubectl's", () => {
  expect(remark('docker run -d --name x -p 8080:80 nginx', 'not simulated: docker')).toContain(
    '`kubectl run x --port=80 --image=nginx`',
  );
});

test('a line that the cluster would refuse too is not proposed', () => {
  expect(remark('kubectl rm pod nothing', 'error: unknown command')).toMatch(/`delete`.*no Pod `nothing`/);
  expect(remark('apply -f nothing.yaml')).toContain('no file `nothing.yaml`');
  expect(remark('kubectl create pod menu --image=nginx', 'error: unknown flag')).toContain('exists already');
});

test('a repeated autoscale is recognised, although its error does not say that the HPA exists', () => {
  const output = 'error: failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1';
  expect(remark('kubectl autoscale deploy till --max=3', output, having(object('hpa', 'till', 'default')))).toContain(
    'The HorizontalPodAutoscaler `till` exists already',
  );
});

test('an object that a flag refers to is in the wrong namespace', () => {
  const line = 'kubectl set env deploy/shop -n staging --from=configmap/hours';
  expect(remark(line, notFound('configmaps', 'hours'))).toContain('`default`, but is needed in `staging`');
});

test('a search is told only the names that its text or the shell has shown', () => {
  const ask = (name: string, text: string) =>
    remark(`kubectl get pod ${name}`, notFound('pods', name), { task: task(text, { isSearch: true }) });
  expect(ask('db', '')).not.toContain('staging');
  expect(ask('mneu', '')).not.toContain('menu');
  expect(ask('db', 'It is in `staging`.')).toContain('-n staging');
  expect(ask('mneu', 'Fix `menu`.')).toContain('pod menu');
});

test("a line that works is compared with the solution, but only with the values in the task's text", () => {
  const solution = ['kubectl run cache --image=redis:7 -n staging'];
  const ask = (line: string, text: string) =>
    remark(line, 'pod/cache created', { hasFailed: false, task: task(text, { solution }) });
  expect(ask('kubectl run cache --image=redis:7', 'in `staging`')).toContain('with `-n staging`');
  expect(ask('kubectl run cache --image=redsi:7 -n staging', 'of `redis:7`')).toContain('the task says `redis`');
  expect(ask('kubectl run cache --image=redsi:7', 'Find the image and the namespace.')).toBeUndefined();
});

test.each([
  ['kubectl run x --image=nginx 1.28', 'pod/x created', 'not the tag of the image'],
  ['kubectl run x --image=busybox sleep 9', 'pod/x created', undefined],
  ['kubectl exec menu -- sh', '', '`kubectl exec -it menu -- sh`'],
  ['kubectl exec -it menu -- sh', '', undefined],
  ['echo Luna > index.html', '', 'The file of the task is `/www/index.html`'],
  ['echo Luna > /www/index.html', '', undefined],
  ['export SPECIAL=cake', '', 'this shell only'],
  ['vim deployment till', '', '`kubectl edit deployment till`'],
  ['nano deploy/notes', '', undefined],
  ['kubectl create secret generic db --password=x', 'secret/db created', '`--from-literal=password=VALUE`'],
  ['export POD=menu', '', undefined],
])('%s works, and is compared with what it was meant to do', (line, output, expected) => {
  const solution = ['echo Luna > /www/index.html', 'kubectl create configmap a --from-literal=SPECIAL=cake'];
  const got = remark(line, output, { hasFailed: false, task: task('/www/index.html SPECIAL', { solution }) });
  expect(got).toEqual(expected && expect.stringContaining(expected));
});

const manifest =
  'apiVersion: v1\nkind: Pod\nmetadata:\n  name: menu\nspec:\n  containers:\n  - name: menu\n    image: htpd\n';
const [unparsed, refused] = ['error: error parsing a.yaml', 'Error from server (BadRequest): strict decoding error'];

test.each([
  ['containers:', 'container:', refused, 'line 6: the field is `containers`'],
  ['htpd\n', 'htpd\n  envFrom: []\n', refused, 'line 9: `envFrom` must begin in the same column as `image` on line 8'],
  ['    image', '      image', unparsed, 'line 8: `image` must begin in the same column as `name` on line 7'],
  ['image: ', 'image:', unparsed, 'line 8: the colon needs a space'],
  ['    image', '\timage', unparsed, 'line 8: it has a tab'],
  ['  - name', '    name', refused, 'line 7: `containers` takes a list'],
  [
    '    image',
    '  - image',
    'The Pod "menu" is invalid: spec.containers[0].image: Required value',
    'line 8: the dash begins a new item',
  ],
  ['\n  name', '\nname', refused, 'line 4: `name` belongs inside `metadata`'],
  ['htpd\n', 'htpd\n    env:\n    - A=b\n', refused, 'line 10: an item of `env` has fields'],
  ['- name: ', '- name ', unparsed, 'line 7: a colon follows the key'],
  [
    '  name: menu\n',
    '   name: menu\n  labels: {}\n',
    unparsed,
    'line 4: `name` belongs inside `metadata` (line 3). Indent it by 2',
  ],
  [
    'htpd\n',
    'htpd\n    readinessProbe:\n      httpGet:\n        port: "8080"\n',
    'The Pod "menu" is invalid',
    'Write `port: 8080`',
  ],
  ['htpd', '7', refused, 'line 8: that field takes text'],
  ['v1', 'apps/v1', 'no matches for kind "Pod"', 'line 1: the kind Pod needs `apiVersion: v1`'],
])('a manifest with %j as %j gets its line', (right, wrong, output, expected) => {
  const cluster = clusterWith({ 'laptop /root/a.yaml': manifest.replace(right, wrong) });
  expect(remark('kubectl apply -f a.yaml', output, { cluster })).toContain(expected);
});

test("a manifest that kept the model's name is told the task's name, not to delete the pod", () => {
  const cluster = clusterWith({ 'laptop /root/a.yaml': manifest });
  const solution = [`cat > a.yaml <<EOF\n${manifest.replaceAll('menu', 'web')}EOF`];
  const output = 'The Pod "menu" is invalid: spec: Forbidden: pod updates may not change fields other than';
  const ask = (text: string) => remark('kubectl apply -f a.yaml', output, { cluster, task: task(text, { solution }) });
  expect(ask('the pod `web`')).toContain('line 4: the object is called `menu`, and the task says `web`');
  expect(ask('Find its name.')).not.toContain('web');
});

test('a fault that came with the file of a search is not pointed out', () => {
  const cluster = clusterWith({ 'laptop /root/a.yaml': manifest.replace('containers', 'container') });
  const more = { cluster, past: new ShellPast(cluster), task: task('', { isSearch: true }) };
  expect(remark('kubectl apply -f a.yaml', `${refused}: unknown field "spec.container"`, more)).toMatch(/^That field/);
});

test('a file is named from its edit until it equals the cluster', () => {
  const files = { 'laptop /root/menu.yaml': manifest };
  const cluster = clusterWith(files);
  const past = new ShellPast(cluster);
  const afterWriting = (content: string) => {
    files['laptop /root/menu.yaml'] = content;
    past.compareFiles(cluster);
    return remark('ya lo arreglé, no funciona', undefined, { cluster, past, language: 'es' });
  };
  expect(afterWriting(manifest.replace('htpd', 'httpd'))).toContain('`kubectl apply -f menu.yaml`');
  expect(afterWriting(manifest)).not.toContain('apply');
});

test('a wrong line that no comparison explains gets the form of its command', () => {
  const kubectlFailure = { path: 'patch', source: 'line' } as const;
  expect(remark('kubectl patch pod menu', 'error: must specify --patch', { kubectlFailure })).toContain(
    '`kubectl patch TYPE NAME`',
  );
});

test.each([
  ['kubectl exec menu -- false', 'command terminated with exit code 1', 'failed there'],
  ['kubectl exec menu -- curl api:81', 'curl: (7) Failed to connect to api port 81', 'It has 80'],
  ['kubectl get pods | grep x', '', 'found no line'],
  ['kubectl get ds; kubectl get pods | grep x', 'NAME   DESIRED\nproxy  0', 'found no line'],
  ['kubectl get pods web-*', notFound('pods', 'web-*'), '`kubectl get pods | grep web-`'],
  ['docker node ls', 'not simulated: docker', '`kubectl get node`'],
  ['ping api', 'ping: api: Name or service not known', 'kubectl exec POD'],
  ['qweb.yaml', undefined, 'Did you mean `nano web.yaml`'],
  ['crash.sh', undefined, 'no file `crash.sh`'],
  ['ssh node-2 reboot', 'Connection to node-2 closed by remote host.', 'That is no error'],
  ['ssh cp-1 etcdctl put a 1', 'Error: context deadline exceeded', 'in time'],
  ['ssh cp-1 sudo crictl rm 12ab', 'no such luck', '`crictl` ended with an error'],
  ['head -x', 'head: invalid option', '`head --help`'],
  ['sh a.sh', 'no such luck', 'ended with an error'],
])('%s still gets help', (line, output, expected) => {
  expect(remark(line, output)).toContain(expected);
});

test.each([
  ['grep', true],
  ['grep -i', false],
  ['grep -Ei', false],
  ['grep --ignore-case', false],
])('after `%s` finds nothing, the remark mentions capitals: %s', (grep, mentions) => {
  expect(remark(`kubectl get pods | ${grep} x`, '')?.includes('Capitals')).toBe(mentions);
});

test.each(['en', 'es'] as const)('the warning before the answer of why is no error (%s)', (language) => {
  expect(remark('why', textFor(language).time.why.answerInShell)).toBeUndefined();
});
