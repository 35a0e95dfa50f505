/** The coach's remarks, for outputs that the shell prints. */

import { expect, test } from 'vitest';
import { conveniencesIn, errorIn, statesIn } from '../../../../../src/ui/tutor/prompt/coach/explanations.ts';
import { openingIn } from '../../../../../src/ui/tutor/prompt/coach/open-input.ts';
import { isSentence } from '../../../../../src/ui/tutor/prompt/coach/plain-speech.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { coachWords } from '../../../../../src/ui/tutor/prompt/coach/words.ts';
import { hostAfter, wayTo } from '../../../../../src/ui/tutor/prompt/shell/place.ts';
import { at, notFound, saidOn, situation } from './situations.ts';

const [onNode, inPod] = [at('root@node-1:~# '), at('root@web:/# ')];
const BUSYBOX = 'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10:53\n\n** server ';

test.each(['for i in 1 2; do', 'for i in a b', 'for ((i; i < 3; i++))', 'while test $i; do', 'cat > my <<EOF'])(
  '%s is a command, although it has a word of a sentence',
  (line) => expect(isSentence(line)).toBe(false),
);

test.each([
  ['what is a pod?', 'One or more containers'],
  ['¿qué es un endpoint?', '*endpoint*'],
  ['que es un nodo', 'A machine of the cluster'],
  ['what is a pvc', 'A request for storage'],
  ['what is a deploymnet', 'Keeps a number'],
  ['what does crashloopbackoff mean', 'keeps exiting'],
  ['how do I delete a pod', 'Stuck? Type `hint`'],
  ['no entiendo', 'Type `hint` for help'],
  ['ayuda por favor', 'Type `hint` for help'],
  ['?', 'Type `hint` for help'],
  ['give me a hint', 'just `hint`'],
  ['next step', 'just `next`'],
  ['how do I get out', 'just `quit`'],
  ['kubctl get deployment till', '`kubectl get deployment till`'],
  ['Kubectl get pods', '`kubectl get pods`'],
  ['kubectlget pods', '`kubectl get pods`'],
  ['hnit', 'mean `hint`'],
  ['siguente', 'mean `siguiente`'],
  ['get pods', '`kubectl get pods`'],
  ['$ kubectl get pods', 'stands for the prompt'],
  ['apiVersion: v1', 'belongs in a file'],
  ['crictl ps', 'This is the laptop'],
  ['web.yaml', '`nano web.yaml`'],
  ['ya está', 'one is still open'],
])('the unknown command %s gets a remark', (line, remark) => {
  expect(saidOn(situation(line))).toContain(remark);
});

test.each<[string, string, string, Partial<Situation>?]>([
  ['help me', "bash: help: no help topics match `me'.", 'Type `hint`'],
  ['which pod is broken', '', 'Stuck?'],
  ['kubectl logs <pod>', "bash: syntax error near unexpected token `newline'", '`<pod>` is a placeholder'],
  ['kubectl describe pod NAME', notFound('pods', 'NAME'), '`NAME` is a placeholder'],
  ['kubectl get pods –A', notFound('pods', '–A'), 'typographic dash'],
  ['kubectl get pod “menu”', notFound('pods', '“menu”'), 'typographic quotes'],
  ['kubectl get pod mneu', notFound('pods', 'mneu'), '`kubectl get pod menu`'],
  ['kubectl logs web', notFound('pods', 'web'), 'logs web-5df-qs8sz`'],
  ['kubectl get pod api', notFound('pods', 'api'), 'only a Service'],
  ['kubectl get pdos', `error: the server doesn't have a resource type "pdos"`, '`kubectl get pods`'],
  ['kubectl describe menu', `error: the server doesn't have a resource type "menu"`, 'describe pod menu`'],
  ['kubectl pods', 'error: unknown command "pods" for "kubectl"', '`kubectl get pods`'],
  ['kubectl scale --replica=2', 'error: unknown flag: --replica', '--replicas=2'],
  ['kubectl get pod db', notFound('pods', 'db'), 'db -n staging`'],
  ['kubectl get deploy', 'No resources found in default namespace.', '`-n staging`', { hasFailed: false }],
  ['kubectl get pods -n stagin', 'No resources found in stagin namespace.', 'pods -n staging`', { hasFailed: false }],
  ['kubectl get pods', 'sh: kubectl: not found', 'inside a container', inPod],
  ['kubectl get pods', 'The connection to the server localhost:8080 was refused', 'no kubeconfig on node-1', onNode],
  ['cat web.yaml', 'cat: web.yaml: No such file or directory', 'is on the laptop', onNode],
  ['nano /etc/cni/net.d/a.conf', 'nano: /etc/cni/net.d: No such directory', 'That path is on the nodes'],
  ['crictl stop etcd', 'FATA[0000] an error occurred when try to find container "etcd"', 'needs the ID', onNode],
  ['systemctl status kubelet', 'Unit kubelet.service could not be found.', 'This is the laptop'],
  ['etcdctl member list', 'Error: context deadline exceeded', 'control plane'],
  ['curl http://api', 'curl: (6) Could not resolve host: api', 'Only pods'],
  ['nslookup api', "** server can't find api: NXDOMAIN", 'Only pods'],
  [
    'nslookup api.default',
    `${BUSYBOX}can't find api.default: NXDOMAIN`,
    '`nslookup api.default.svc.cluster.local`',
    inPod,
  ],
  [
    'nslookup api',
    `${BUSYBOX}can't find api.cluster.local: NXDOMAIN\n\nName:\tapi.default`,
    'The name resolves',
    inPod,
  ],
  ['nano index.html', 'not simulated: nano', 'no editor', { ...inPod, hasFailed: false }],
  ['done', "bash: syntax error near unexpected token `done'", 'one is still open'],
  ['MENU_URL=http://menu', '', 'this shell only', { hasFailed: false }],
  ['kubectl apply -f web.yaml staging', 'error: Unexpected args: [staging]', '`staging` needs `-n`'],
  ['helm rollback RELEASE REVISION', 'Error: strconv.Atoi: parsing "REVISION"', '`REVISION` is a placeholder'],
  ['kubectl logs web', notFound('pods', 'web'), 'logs web-5df-qs8sz`', { isSecret: true }],
])('%s gets a remark that fits its output', (line, output, remark, more) => {
  expect(saidOn(situation(line, output, more))).toContain(remark);
});

test('the text of an option leads to its number, in the language of the learner', () => {
  const options = ['yours, `Cafe Luna`', 'the welcome page of nginx'];
  const remark = (line: string) => saidOn(situation(line, undefined, { options, language: 'es' }));
  expect(remark('the welcome page')).toContain('su número: `2`');
  expect(remark('1.')).toContain('su número: `1`');
  expect(remark('la segunda')).toContain('su número: `2`');
  expect(remark('sí')).toContain('del 1 al 2');
});

test('while the cause is secret, no remark says which objects exist', () => {
  for (const name of ['db', 'mneu'])
    expect(saidOn(situation(`kubectl get pod ${name}`, notFound('pods', name), { isSecret: true }))).not.toMatch(
      /staging|menu/,
    );
});

test('a command that works, or that fails for a reason in the cluster, is no mistake', () => {
  const log = 'sh: python: not found\n';
  expect(saidOn(situation('kubectl logs menu', log, { hasFailed: false }))).toBeUndefined();
  expect(saidOn(situation('kubectl get pods | grep NAME-x', ''))).not.toContain('placeholder');
  expect(saidOn(situation('ssh cp-1 etcdctl member list', 'Error: context deadline exceeded'))).not.toContain(
    'control plane',
  );
  expect(errorIn(situation('kubectl logs menu', 'pods is forbidden: User "a"', { hasFailed: false }))).toBeUndefined();
});

test.each([
  ['yaml: line 2: mapping values are not allowed in this context', 'yamlColon'],
  ['yaml: line 2: found character that cannot start any token', 'yamlTab'],
  ["yaml: line 2: did not find expected '-' indicator", 'yamlIndentation'],
  ['strict decoding error: unknown field "spec.container"', 'unknownField'],
  ['json: cannot unmarshal number into Go struct field EnvVar.value of type string', 'needsString'],
  ['The Pod "a" is invalid: spec.containers[0].image: Required value', 'required'],
  ['The Pod "a" is invalid: spec: Forbidden: pod updates may not change fields other than', 'podImmutable'],
  ['error: failed to create deployment: deployments.apps "web" already exists', 'alreadyExists'],
  ['Error from server (Forbidden): pods is forbidden: User "bob" cannot list', 'forbidden'],
  ['Error from server (Forbidden): pods "a" is forbidden: exceeded quota', 'refused'],
  ['Error from server (BadRequest): previous terminated container "a" in pod "a" not found', 'noPreviousLog'],
  ['from server for: "web.yaml": resource name may not be empty', 'noName'],
  ['for: precondition failed for: map[kind:deployment spec:map[]]', 'unknownKind'],
  ['quantities must match the regular expression', 'quantity'],
  ['the namespace from the provided object "sam" does not match the namespace "staging".', 'otherNamespace'],
  ['Error: INSTALLATION FAILED: cannot reuse a name that is still in use', 'releaseExists'],
  ['Error: INSTALLATION FAILED: non-absolute URLs should be in form of repo_name/path_to_chart', 'noChart'],
  ["cp: missing destination file operand after 'a.yaml'", 'missingOperand'],
])('the error %s has its own explanation', (output, id) => {
  expect(errorIn(situation('kubectl apply -f a.yaml', output))?.id).toBe(id);
});

test('a patch that succeeds without its misplaced field is explained', () => {
  const output = 'Warning: unknown field "spec.image"\ndeployment.apps/web patched (no change)';
  expect(errorIn(situation('kubectl patch deploy web -p …', output, { hasFailed: false }))?.id).toBe('unknownField');
});

test('the warning of a rollback is explained only if the rollback worked', () => {
  const warning =
    "Warning: resource deployments/web was previously managed with 'kubectl apply'. Rolling back will not…";
  const explained = (result: string, hasFailed: boolean) =>
    errorIn(situation('kubectl rollout undo deploy/web', `${warning}\ndeployment.apps/web ${result}`, { hasFailed }))
      ?.id;
  expect(explained('rolled back', false)).toBe('undoAfterApply');
  expect(explained('skipped rollback', false)).toBeUndefined();
});

test('states are found in their column, and a healthy pod has none', () => {
  const ids = (output: string) => statesIn(output, 'en').map(({ id }) => id);
  expect(ids('a   0/1   Running   0   5s\nb   0/1   ErrImagePull   0   5s')).toEqual(['ImagePullBackOff', 'Running']);
  expect(ids('a   0/1   Running   2 (14s ago)   17s')).toEqual(['justRestarted']);
  expect(ids('a   2/2   Running   0   5s\nError from server: Pending')).toEqual([]);
  expect(ids('Status:  Pending\nNode:  <none>')).toEqual(['Pending']);
  expect(ids('Status:  Pending\n  State:  Waiting\n    Reason:  ImagePullBackOff')).toEqual(['ImagePullBackOff']);
});

test('etcdctl without certificates, and ssh, say what a real node needs', () => {
  const ids = (line: string) => conveniencesIn(situation(line, '')).map(({ id }) => id);
  expect(ids('ssh cp-1 etcdctl member list')).toEqual(['etcdctl', 'ssh']);
  expect(ids('etcdctl member list')).toEqual([]);
});

test('remarks take two rows at most, and those that may move to the last row fit there', () => {
  for (const { conveniences, errors, lost, states } of Object.values(coachWords)) {
    // `helm upgrade` is the longest form that one of these sentences takes.
    const longer = (texts: object, most: number) =>
      Object.values(texts)
        .map((text) => (typeof text === 'string' ? text : text('helm upgrade')))
        .filter((text) => text.replaceAll('`', '').length > most);
    expect([...longer({ ...errors, ...lost }, 130), ...longer({ ...states, ...conveniences }, 77)]).toEqual([]);
  }
});

test.each([
  ["I don't understand", { kind: 'quote', sign: "'" }],
  ['echo "it\'s', { kind: 'quote', sign: '"' }],
  ["cat <<'EOF'\nit's", { kind: 'document', sign: 'EOF' }],
  ['kubectl get pods \\', { kind: 'backslash' }],
  ["echo 'a(' |", { kind: 'operator', sign: '|' }],
  ['echo $(date', { kind: 'bracket', sign: ')' }],
  ['for a in b; do', { kind: 'block' }],
])('%s is open', (text, opening) => {
  expect(openingIn(text)).toEqual(opening);
});

test('the way to the machine of a command leads through the laptop', () => {
  expect([hostAfter(['ssh cp-1', 'ls']), hostAfter(['ssh cp-1', 'exit', 'ssh cp-1 ls'])]).toEqual(['cp-1', 'laptop']);
  expect([wayTo('cp-1', onNode.place), wayTo('laptop', inPod.place)]).toEqual(['exit', 'exit']);
  expect([wayTo('cp-1', situation('').place), wayTo('node-1', onNode.place)]).toEqual(['ssh cp-1', undefined]);
});

test.each(['web-qs8sz', 'web-…-qs8sz', 'web-...-qs8sz'])(
  'the name %s is completed, also while the cause is secret',
  (name) => {
    for (const isSecret of [false, true])
      expect(saidOn(situation(`kubectl logs ${name}`, notFound('pods', name), { isSecret }))).toContain(
        '`kubectl logs web-5df-qs8sz`',
      );
  },
);
