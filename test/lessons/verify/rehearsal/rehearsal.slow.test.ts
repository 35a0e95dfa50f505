/** `verify` plays a demo, or the texts of a pack, and warns with file and line. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { reportOf } from '../../../../src/host/cli/verify-report.ts';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../../src/lessons/format/load/load.ts';
import { rehearse } from '../../../../src/lessons/verify/rehearsal/rehearse.ts';
import { folderWith } from '../../../support/folders.ts';
import { VARIATION } from '../../../support/sweep.ts';

async function rehearsalOf(files: Record<string, string>, name = '') {
  const folder = folderWith(files);
  const { complaints, lessons } = loadLessons(nodeFiles, [join(folder, name)]);
  expect(complaints).toEqual([]);
  const { checks, rehearsal } = await rehearse({ rehearsed: lessons[0]! }, nodeFiles);
  const report = reportOf({ id: 'mine', ok: true, checks, rehearsal }, 'en', lessons[0]?.demo?.file);
  return report.replaceAll(`${folder}/`, '').trimEnd().split('\n');
}

const linesWith = (...starts: string[]) => starts.map((start) => expect.stringContaining(start));

test('each kind of trouble in a demo has one warning, at its line', async () => {
  const talk = `---
cluster: single
---
## Trouble
<!-- picture: scheduler service/nope deployment/ok close-up/nope -->
\`\`\`sh
kubectl create deployment web --image=nginx:9.99-nope --replicas=3
kubectl create deployment ok --image=nginx
kubectl rollout status deployment ok
kubectl set resources deployment ok --requests=cpu=100
kubectl run crash --image=busybox -- sh -c 'echo bye; exit 3'
kubectl run numpy --image=python:3 -- python -c 'import numpy'
kubectl cordon node01
kubectl cordon node01 || true
kubectl cordon node02 | wc -l
nosuch --version
kubectl apply -f missing.yaml
kubectl apply -f there.yaml
sort --compress-program=x /dev/null
watch kubectl get nodes
kubectl delete deployment web
read name
yes
read other
kubectl run late --image=nginx
\`\`\`
\`\`\`text
kubectl get pods
\`\`\`
`;
  const files = { 'talk.md': talk, 'there.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n' };
  expect(await rehearsalOf(files, 'talk.md')).toEqual(
    linesWith(
      'talk.md:5: the picture scheduler shows nothing: there is no such entry, did you mean close-up/scheduler?',
      'talk.md:5: the picture service/nope shows nothing',
      'talk.md:5: the picture close-up/nope shows nothing',
      'talk.md:7: a pod of deployment/web never starts (ImagePullBackOff): Failed to pull image',
      'talk.md:10: a pod of deployment/ok never starts (Pending): 0/2 nodes are available',
      'talk.md:11: pod/crash does not keep running (Error, exit code 3); its log ends with: bye',
      'talk.md:12: pod/numpy meets a simulator limit: not simulated: the module numpy',
      'talk.md:13: `kubectl cordon node01` fails with status 1: Error from server (NotFound)',
      'talk.md:15: a part of `kubectl cordon node02 | wc -l` fails with status 1',
      'talk.md:16: `nosuch --version` fails with status 127',
      'talk.md:17: `kubectl apply -f missing.yaml` fails with status 1: error: the path',
      'talk.md:19: `sort --compress-program=x /dev/null` meets a simulator limit',
      'talk.md:24: `read other` asks a question',
      'talk.md:27: this block looks like commands',
      'talk.md: 19 commands ran, 14 warnings',
    ),
  );
});

test('an old or misplaced input gets its cure, and an own image may have the name of a tool', async () => {
  const talk = `\`\`\`sh
kubectl run web --image=my-shop/whoami:1
kubectl run other --image=sixeyed/whoami:21.04
kubectl scale deployment web --replicas=2
kubectl apply -f old.yaml
kubectl apply -f yamls/old.yaml
kubectl apply -f none.yaml
\`\`\``;
  const old = 'apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: a}\n';
  expect(await rehearsalOf({ 'talk.md': talk, 'yamls/old.yaml': old }, 'talk.md')).toEqual(
    linesWith(
      'What runs in its place listens',
      'makes only a pod',
      'is at ~/yamls/old.yaml',
      '`apiVersion: apps/v1`',
      'with --files',
      '5 warnings',
    ),
  );
});

const NEEDS_ADDONS = `\`\`\`console
$ kubectl create deployment web --image=nginx
$ kubectl set resources deployment web --requests=cpu=100m
$ kubectl expose deployment web --port 80 --type LoadBalancer
$ kubectl create ingress web --rule web.example/=web:80
$ kubectl autoscale deployment web --max 2
$ kubectl apply -f db.yaml
$ kubectl wait --for=condition=Ready pod/db
$ kubectl apply -f deny.yaml
$ kubectl run c -i --restart=Never --image=busybox -- wget -qO- -T 2 web
wget: download timed out
$ kubectl apply -f gateway.yaml
$ kubectl delete namespace default
Error from server (Forbidden): …
$ kubectl top nodes
$ ssh node-2 sudo reboot
\`\`\`
`;
const MANIFESTS = {
  'db.yaml': `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db},
  spec: {containers: [{name: a, image: nginx}], volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]}}`,
  'deny.yaml':
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}',
  'gateway.yaml': `{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web},
  spec: {gatewayClassName: traefik, listeners: [{name: http, port: 80, protocol: HTTP}]}}`,
};

test('each missing add-on has one warning, and the cluster that it recommends has none', async () => {
  const manifests = Object.fromEntries(Object.entries(MANIFESTS).map(([name, text]) => [name, `---\n${text}`]));
  const on = (head: string) => rehearsalOf({ ...manifests, 'a.md': head + NEEDS_ADDONS }, 'a.md');
  expect(await on('')).toEqual(
    [
      /^a.md:4: service\/web stays <pending>.*--cluster lab/,
      /^a.md:5: ingress\/web .*--cluster lab/,
      /^a.md:6: horizontalpodautoscaler\/web .*--cluster lab.*line 15/,
      /^a.md:7: persistentvolumeclaim\/data .*--cluster lab.*pod\/db \(line 7\).*line 8/,
      /^a.md:9: networkpolicy\/deny .*--cluster lab.*line 10/,
      /^a.md:12: .* no matches for kind "Gateway".*--cluster lab/,
      /6 warnings$/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
  expect(await on('---\ncluster: lab\n---\n')).toEqual(['ok  a.md: 13 commands ran, 0 warnings']);
});

test(
  'a custom resource without a controller is a warning if its kind has a status, else a note',
  VARIATION,
  async () => {
    const made = (kind: string, more: string) => `---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ${kind.toLowerCase()}s.a.io},
  spec: {group: a.io, scope: Namespaced, names: {plural: ${kind.toLowerCase()}s, kind: ${kind}},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}${more}}]}}\n`;
    const files = {
      'kinds.yaml': made('Shirt', '') + made('Backup', ', subresources: {status: {}}'),
      'mine.yaml': ['Shirt', 'Backup']
        .map((kind) => `---\n{apiVersion: a.io/v1, kind: ${kind}, metadata: {name: a}}\n`)
        .join(''),
      'a.md': '---\ncluster: single\n---\n```sh\nkubectl apply -f kinds.yaml\nkubectl apply -f mine.yaml\n```\n',
    };
    expect(await rehearsalOf(files, 'a.md')).toEqual(
      linesWith('a.md:6: note: shirt/a is only stored', 'a.md:6: backup/a is only stored', '1 warning, 1 note'),
    );
  },
);

test('a warning quotes the error of a command, and never its output', VARIATION, async () => {
  const commands = [
    'cat missing.txt a.env',
    'cat a.env; false',
    'cat a.env missing.txt 2>&1',
    'cat a.env',
    'tail -f a.env',
    '(set -x; . ./set.env; false)',
    'nosuch 2>&1 | cat',
  ];
  const talk = ['---', 'cluster: single', '---', '```sh', ...commands.map((line) => `$ ${line}`), '```'].join('\n');
  const files = { 'a.md': talk, 'a.env': 'error: SECRET\nsh: SECRET: not found.\n', 'set.env': 'TOKEN=SECRET\n' };
  expect(await rehearsalOf(files, 'a.md')).toEqual([
    'a.md:5: `cat missing.txt a.env` fails with status 1: cat: missing.txt: No such file or directory',
    'a.md:6: `cat a.env; false` fails with status 1, and writes nothing to standard error',
    'a.md:7: `cat a.env missing.txt 2>&1` fails with status 1, and writes nothing to standard error',
    'a.md:10: `(set -x; . ./set.env; false)` fails with status 1, and writes nothing to standard error',
    expect.stringMatching(/^a.md:11: a part of `nosuch 2>&1 \| cat` fails.*: command not found$/),
    'a.md: 7 commands ran, 5 warnings',
  ]);
});

test('only a demo without warnings is ok', VARIATION, async () => {
  const head = '---\ncluster: single\n---\n## Step\n';
  expect(await rehearsalOf({ 'a.md': `${head}\`\`\`sh\nkubectl get nodes\n\`\`\`\n` }, 'a.md')).toEqual([
    'ok  a.md: 1 command ran, 0 warnings',
  ]);
  expect(await rehearsalOf({ 'a.md': `${head}Only words.\n` }, 'a.md')).toEqual([
    expect.stringContaining('a.md:1: no command is played'),
    'a.md: 0 commands ran, 1 warning',
  ]);
});

test('a pack gets the warnings for its texts, its backstory and its manifests', VARIATION, async () => {
  const report = await rehearsalOf({
    'lesson.yaml': `{id: mine, track: mine, level: 1, minutes: 5, mode: learn, steps: [{id: one}], solutions: [["true"]],
  world: {cluster: single, manifests: [shop.yaml],
    breaks: [{at: 1s, run: "kubectl cordon node02"}]}}`,
    'shop.yaml':
      'apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\nspec: {containers: [{name: a, image: example.com/shop}]}',
    'en.md': '# Title\nSummary.\n\n## one\n```bash\n$ kubectl get pods\n```\n```sh\n$ kubectl cordon node01\n```\n',
  });
  expect(report).toEqual(
    linesWith(
      'checks; 1 command ran, 4 warnings',
      'en.md:5: this block looks like commands, but is not played',
      'en.md:9: `kubectl cordon node01` fails with status 1',
      'lesson.yaml:3: world.breaks: `kubectl cordon node02` fails: Error from server (NotFound)',
      'shop.yaml:3: pod/shop never starts (ImagePullBackOff)',
    ),
  );
});

test('what goes on in the second terminal has a warning only if it fails', async () => {
  const commands = [
    'kubectl create deployment web --image=nginx',
    'kubectl port-forward deployment/web 8080:80 &',
    'curl -fsS localhost:8080',
    'kubectl port-forward service/nope 8081:80 &',
    'while sleep 10; do curl -sS nope; done',
    'kubectl delete deployment web',
  ];
  const talk = ['---', 'cluster: single', '---', '```sh', ...commands, '```'].join('\n');
  expect(await rehearsalOf({ 'a.md': talk }, 'a.md')).toEqual(
    linesWith(
      'a.md:8: `kubectl port-forward service/nope 8081:80 &` ends with status 1',
      'a.md:9: `while sleep 10; do curl -sS nope; done` fails: curl: (6)',
      'a.md: 6 commands ran, 2 warnings',
    ),
  );
});
