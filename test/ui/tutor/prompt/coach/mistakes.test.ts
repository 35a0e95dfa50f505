/** The whole remark on a line, by the rule that gives it, and the like lines on which that rule is silent. */
import { expect, test } from 'vitest';
import { aboutWords } from '../../../../../src/ui/tutor/core/about-words.ts';
import { adviceOf } from '../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { correctionsEnglish as said } from '../../../../../src/ui/tutor/prompt/coach/correction-words-en.ts';
import { besideTask, nearOffered } from '../../../../../src/ui/tutor/prompt/coach/kubectl/against-task.ts';
import { aboutKubectl } from '../../../../../src/ui/tutor/prompt/coach/kubectl/correct.ts';
import { deletionsIn, missedDeletion } from '../../../../../src/ui/tutor/prompt/coach/kubectl/deletions.ts';
import { aboutFailure } from '../../../../../src/ui/tutor/prompt/coach/last-resort.ts';
import { remarkOn, wrongShell } from '../../../../../src/ui/tutor/prompt/coach/mistakes.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { coachEnglish as words } from '../../../../../src/ui/tutor/prompt/coach/words-en.ts';
import { shellWords } from '../../../../../src/ui/tutor/prompt/shell/words.ts';
import { having, searching, secret, solvedBy } from './kubectl/compare.ts';
import { at, clusterWith, notFound, object, situation, task } from './situations.ts';

/** Without an output, bash has not found the line's first word. */
type Row = [line: string, output: string | undefined, remark: string | undefined, more?: Partial<Situation>];

function check(rule: typeof wrongShell, ...[line, output, expected, more]: Row): void {
  const remark = rule(situation(line, output, more));
  expect(remark && adviceOf(remark).markdown).toBe(expected);
}

const [inPod, onNode, onControlPlane, inTmp] = [
  at('/ # '),
  at('root@node-1:~# '),
  at('root@cp-1:~# '),
  at('me@laptop:/tmp$ '),
];
const worked = { hasFailed: false };
const meant = (line: string) => said.didYouMean(`\`${line}\``);
const noSuch = (file: string) => `cat: ${file}: No such file or directory`;
const noHost = (host: string) => `curl: (6) Could not resolve host: ${host}`;
const exec = '`kubectl exec POD -- COMMAND`';

test.each<Row>([
  ['helm list', undefined, words.inContainer('helm'), inPod],
  ['helm list', undefined, undefined],
  ['vi a', undefined, words.noEditor('`echo TEXT > FILE`'), inPod],
  ['vi a', '', undefined, inPod],
  ['vi a', undefined, undefined],
  ['jq', undefined, undefined, inPod],
  ['DB_HOST=db', '', words.shellVariable],
  ['DB_HOST=db', '', undefined, { hasHints: false }],
  ['DB_HOST=db', '', undefined, onNode],
  ['MODE=a', '', words.shellVariable, solvedBy('kubectl get pods', 'kubectl set env deploy/x MODE=a')],
  ['ls', '', undefined, solvedBy('kubectl run x --env= a')],
  ['kubectl get pods', 'localhost:8080 was refused', words.onWorker('node-1'), onNode],
  ['kubectl get pods', 'localhost:8080 was refused', undefined, onControlPlane],
  ['kubectl get pods', 'localhost:8080 was refused', undefined, inPod],
  ['kubectl get pods', 'localhost:8080 was refused', undefined],
  ['etcdctl get a', 'deadline exceeded', words.onControlPlane('`ssh`'), onNode],
  ['etcdctl get a', undefined, words.onControlPlane('`ssh`')],
  ['ssh cp-1 etcdctl get a', 'error reading server preface: EOF', words.etcdCertificates],
  ['ssh cp-1 etcdctl snapshot restore a.db', 'Available Commands:', words.movedToEtcdutl],
  ['etcdctl get a --endpoints=b', 'deadline exceeded', undefined],
  ['etcdctl get a', 'deadline exceeded', undefined, inPod],
  ['ssh etcd-1 etcdctl get a', 'deadline exceeded', undefined],
  ['etcdctl get a', 'a', undefined],
  ['crictl ps', undefined, words.onNode('crictl', '`ssh NODE`')],
  ['crictl ps', undefined, undefined, onNode],
  ['systemctl status kubelet', 'no unit', words.onNode('systemctl', '`ssh NODE`')],
  ['journalctl -u kubelet', '-- No entries --', words.onNode('journalctl', '`ssh NODE`'), worked],
  ['journalctl -u kubelet', 'a log', undefined, worked],
  ['cat /etc/cni/a', noSuch('/etc/cni/a'), words.fileOnNode('`ssh NODE`')],
  ['cat /etc/cni/a', noSuch('/etc/cni/a'), undefined, onNode],
  ['sh script', noSuch('/etc/cni/a'), undefined],
  ['cat ./web.yaml', noSuch('./web.yaml'), words.fileAtHome('`./web.yaml`'), inTmp],
  ['cat web.yaml', noSuch('web.yaml'), words.fileOnLaptop('`web.yaml`'), onNode],
  ['cat web.yaml', noSuch('web.yaml'), undefined],
  ['cat a.yaml', noSuch('a.yaml'), undefined, inTmp],
  ['curl api.default', noHost('api.default'), words.nameInPods(exec), having(object('service', 'b', 'default'))],
  ['curl api', noHost('api'), undefined, inPod],
  ['curl xyzzy', noHost('xyzzy'), undefined],
  ['kubectl exec menu -- curl api', noHost('api'), undefined],
])('%s may be typed in the wrong place (%#)', (...row) => check(wrongShell, ...row));

const inProject = (project: object) => ({ course: { lessons: [], open: { id: 'cafe' }, project } }) as never;
const ownStarter = (language: string) => words.otherLanguage(`cafe --starter ${language}`);
const edited = (...seen: string[]) => ({
  cluster: clusterWith({ 'laptop /root/a.yaml': 'metadata:\n  name: xyzzy\n' }),
  past: { seen: new Set(seen), givenFiles: new Map(), unapplied: ['/root/b.yaml', '/root/a.yaml'] },
});
const notApplied = (file: string) => said.notApplied(`\`${file}\``, `\`kubectl apply -f ${file}\``);
const noPod = (name: string) => `${said.absent('Pod', `\`${name}\``, '`default`')} ${said.lists('`kubectl get pods`')}`;
const failed = (program: string) => said.failed(`\`${program}\``);

test.each<Row>([
  ['git log', '', words.otherTerminal('git'), inProject({ hasFolder: true })],
  ['git log', '', words.otherTerminal('git'), inProject({ hasCommand: true })],
  ['git log', '', failed('git'), inProject({ takesCommand: true })],
  ['go run', '', ownStarter('go'), inProject({ takesCommand: true })],
  ['npm test', '', ownStarter('javascript'), inProject({ takesCommand: true })],
  ['pip list', '', ownStarter('python'), inProject({ takesCommand: true })],
  ['pip list', '', failed('pip'), inProject({ hasFolder: true })],
  [
    'go run',
    '',
    `${words.otherTerminal('go')} ${words.tutorRunsCommand}`,
    inProject({ takesCommand: true, hasCommand: true }),
  ],
  ['go run', '', undefined, { ...(inProject({ takesCommand: true }) as object), ...worked }],

  ['kubectl logs xyzzy', notFound('pods', 'xyzzy'), notApplied('a.yaml'), edited()],
  ['kubectl logs xyzzy', notFound('pods', 'xyzzy'), noPod('xyzzy'), edited('xyzzy')],
  ['kubectl logs plugh', notFound('pods', 'plugh'), noPod('plugh'), edited()],
  ['finished', undefined, notApplied('~/a.yaml'), { ...edited(), ...inTmp }],
  ['still broken', undefined, notApplied('a.yaml'), edited()],
  ['is it still broken', 'no', notApplied('a.yaml'), edited()],
  ['sh still', 'no', failed('sh'), edited()],
  ['stillx -a', undefined, said.noProgram('`stillx`'), edited()],
  ['xyzzy', undefined, words.lost.task, edited()],
  ['finished', undefined, words.checked, { ...edited(), ...onNode }],
  ['finished', '', undefined, { ...edited(), ...worked }],

  ['$ ls', undefined, words.pastedPrompt],
  ['$ ls', '', undefined, worked],
  ['kind: Pod', undefined, words.pastedYaml('`nano FILE`', '`kubectl apply -f FILE`')],
  ['kind: Pod', '', undefined, worked],
  ['exit', '', shellWords.en.howToQuit, worked],
  ['exit', 'logout', undefined, worked],
  ['exit', '', undefined, { ...worked, ...onNode }],
  ['web.yaml', undefined, words.isFile('`web.yaml`', '`nano web.yaml`')],
  ['a.sh', undefined, words.isFile('`a.sh`', '`sh a.sh`'), inPod],
  ['./a.sh', 'no', failed('./a.sh')],
  ['help me', 'no help topics', words.lost.task],
  ['help me', '', undefined, worked],
  ['(what) is', 'syntax error', words.lost.task],
  ['(a) b', 'syntax error', said.failures.syntax],
  [':q', '', words.tutorWord('quit', aboutWords.en.quit), worked],
  ['dir', undefined, said.otherProgram('`dir`', '`ls`')],
  ['ls | FINDSTR a', 'bash: FINDSTR: command not found', said.otherProgram('`FINDSTR`', '`ls | grep a`')],
  ['emacs a', 'not simulated: emacs', said.otherProgram('`emacs`', '`nano a`')],
  ['dir -a', undefined, said.noProgramInPod('`dir`'), inPod],
  ['kubectl exec menu -- dir -a', 'sh: dir: not found', said.noProgramInPod('`dir`')],
  ['grap a', 'not simulated: grap', said.failures.notSimulated],
  ['sh a', 'a: grap: command not found', failed('sh')],
  ['ls | grap a', 'bash: grap: command not found', meant('ls | grep a')],
  ['hnit', undefined, meant('hint')],
  ['hnit -a', undefined, said.noProgram('`hnit`')],
  ['xrai etcd', undefined, meant('xray etcd')],
  ['ls | xrai', 'bash: xrai: command not found', said.noProgram('`xrai`')],
  ['catweb.yaml', undefined, said.noFile('`catweb.yaml`')],
  ['cat.bashrc', undefined, meant('cat .bashrc')],
  ['catastrophe', undefined, words.lost.task],
  ['xyzzy a.yaml', undefined, said.noProgram('`xyzzy`')],

  ['ls –l', '', words.typographicDash],
  ['echo –', '–', undefined, worked],
  ['kubectl get pods -l “a”', 'No resources found', words.typographicQuote, worked],
  ['cat <file>', '', words.placeholder('`<file>`')],
  ['cat FILE', noSuch('FILE'), words.placeholder('`FILE`')],
  ['sh FILE', '', failed('sh')],

  [
    'kubectl exec menu -- ls > /a/b',
    'bash: /a/b: No such file or directory',
    said.redirectsHere("`-- sh -c 'echo TEXT > FILE'`"),
  ],
  ['kubectl exec menu -- cat x > /a', noSuch('x'), said.noFileInPod('`x`')],
  ['kubectl exec menu -- x', 'bash: x: No such file or directory', said.noFileInPod('`x`')],
  ['cat x', noSuch('x'), said.noFileInPod('`x`'), inPod],
  ['ls > /a/b', 'bash: /a/b: No such file or directory', said.fileInPod('`/a/b`', exec)],
  ['cat /a/b', noSuch('/a/b'), said.noFile('`/a/b`'), onNode],
  ['cat staging', noSuch('staging'), said.noFile('`staging`')],
  ['cd staging', noSuch('staging'), said.noFile('`staging`'), searching()],
  ['cd xyzzy', noSuch('xyzzy'), said.noFile('`xyzzy`')],
  ['cat WEB.yml', noSuch('WEB.yml'), meant('cat web.yaml')],
  ['cat ~/wbe', noSuch('~/wbe'), meant('cat ~/web.yaml')],
  ['cat a.txt', noSuch('a.txt'), meant('cat d/a.txt'), { cluster: clusterWith({ 'laptop /root/d/a.txt': '' }) }],
  ['cat bashrc', noSuch('bashrc'), said.noFile('`bashrc`'), onControlPlane],
  [
    'cat /etc/kubernetes/admin',
    noSuch('/etc/kubernetes/admin'),
    meant('cat /etc/kubernetes/admin.conf'),
    onControlPlane,
  ],
  [
    'cat /etc/kubernetes/admin',
    noSuch('/etc/kubernetes/admin'),
    said.noFile('`/etc/kubernetes/admin`'),
    { ...onControlPlane, ...searching() },
  ],
  ['cat web', noSuch('web'), meant('cat web.yaml'), searching('web')],
  [
    'cat web.yml',
    noSuch('web.yml'),
    said.writeFirst('`web.yml`', '`nano web.yml`'),
    { task: task('web.yml', { solution: ['ls', 'cat > web.yml'] }) },
  ],
  ['cat b.txt', noSuch('b.txt'), said.noFile('`b.txt`'), solvedBy('cat > b.txt')],
  ['cat b.txt', noSuch('b.txt'), said.noFile('`b.txt`'), { task: task('b.txt') }],
  ['sh script', noSuch('x'), words.errors.missingFile],

  ['helm lst', 'unknown command "lst" for "helm"\n\nDid you mean this?\n\tlist', meant('helm list')],
  ['ssh nod-1', 'ssh: Could not resolve hostname nod-1: no', meant('ssh node-1')],
  ['curl apii', noHost('apii'), meant('curl api'), inPod],
  ['curl apii', noHost('apii'), said.failures.noHost, { ...inPod, ...searching() }],
  ['curl apii', noHost('apii'), said.failures.noHost, { ...inPod, ...secret('api') }],
  ['curl apii', noHost('apii'), said.failures.noHost, { ...inPod, task: task('apii') }],
  ['sh script', noHost('apii'), said.failures.noHost, inPod],
])('%s gets the remark of the first rule that fits (%#)', (...row) => check(remarkOn, ...row));

test.each([
  ['ls | grap a', 'grap', { proposal: { line: 'ls | grep a' } }],
  ['nanp a', 'nanp', { supplies: ['nano a'] }],
  ['grap', 'grap', { supplies: ['grep'] }],
  ['hnit', 'hnit', { namesHintWord: true }],
  ['gaol', 'gaol', { namesHintWord: false }],
])('the correction of %s is tried first only if a copy of the cluster can run it', (line, missing, fields) => {
  const advice = adviceOf(remarkOn(situation(line, `bash: ${missing}: command not found`))!);
  expect(advice).toMatchObject(fields);
  expect('proposal' in advice).toBe('proposal' in fields);
});

test.each([
  ['(Unauthorized)', false, words.errors.unauthorized],
  ['(Unauthorized)', true, said.fromServer],
  ['(AlreadyExists)', true, words.errors.alreadyExists],
])('the error %s, with a question ahead: %s', (output, isCauseAsked, remark) => {
  expect(adviceOf(remarkOn(situation('helm list', output), isCauseAsked)!).markdown).toBe(remark);
});

const tryLine = (reason: string, line: string) => `${reason} ${said.tryLine(`\`${line}\``)}`;
const emptied = (...lost: string[]) => ({
  cluster: clusterWith({ 'laptop /root/configmap.yaml': '' }),
  past: {
    seen: new Set<string>(),
    givenFiles: new Map(),
    unapplied: [],
    emptied: { path: '/root/a.yaml', isEmpty: true, lost },
  },
});

test.each<Row>([
  ['kube ctl get pods', undefined, meant('kubectl get pods')],
  ['kube get pods', undefined, meant('kubectl get pods')],
  ['kubectl-get pods', undefined, meant('kubectl get pods')],
  ['kubetcl get pods', undefined, meant('kubectl get pods')],
  ['kubetcl get pods', 'no', undefined],
  ['kubetcl get pods', undefined, undefined, worked],
  ['kubetcl get pods', undefined, undefined, inPod],
  ['kubetcl xyzzy', undefined, undefined],
  ['xyzzy ctl', undefined, undefined],
  ['get pods', undefined, tryLine(said.needsKubectl, 'kubectl get pods')],
  ['get', undefined, undefined],
  ['get help', undefined, undefined],
  ['exec menu -- ls', 'no', tryLine(said.needsKubectl, 'kubectl exec menu -- ls')],
  ['exec menu', 'no', undefined],
  ['cp a b', 'no', undefined],
  ['docker ps', undefined, undefined, onNode],
  ['kubectl get podz', 'all is well', undefined],
  ['ls; kubectl get podz > a', 'error', meant('ls; kubectl get pods > a')],
  ['kubectl get pod db', 'error: no', undefined],
  ['kubectl get pod db', 'error: (Forbidden) not found', undefined],
  ['kubectl get pod db --context=a', 'error: not found', undefined],
  ['kubectl get pods', 'No resources found', said.inOtherNamespace('`-n staging`'), worked],
  ['kubectl get pods', 'No resources found', undefined],
  ['kubectl get pods', 'Warning: old', undefined, worked],
  ['kubectl gte pod xyzzy', 'error', `${meant('kubectl get')} ${noPod('xyzzy')}`],
  ['kubetcl get pod xyzzy', undefined, `${meant('kubectl')} ${noPod('xyzzy')}`],
  ['kubectl get podz xyzzy', 'error', noPod('xyzzy')],
  ['kubectl apply --filename=wbe.yaml', 'error', meant('kubectl apply --filename=web.yaml')],
  ['kubectl create cm x --from-file wbe.yaml', 'error', meant('kubectl create cm x --from-file web.yaml')],
  ...['-f web.yaml', '-f FILE', '-f a$X', '-f http://a', '-f -'].map(
    (flag): Row => [`kubectl apply ${flag}`, 'error', undefined],
  ),
  ['cd a; kubectl apply -f wbe.yaml', 'error', undefined],
  [
    'kubectl create configmapp x > a.yaml',
    'error',
    meant('kubectl create configmap x > configmap-2.yaml'),
    emptied('pod/a'),
  ],
  [
    'kubectl create configmapp x > a.yaml',
    'error',
    meant('kubectl create configmap x > a.yaml'),
    emptied('configmap/a'),
  ],
  ['kubectl get podz > a.yaml', 'error', meant('kubectl get pods > output.yaml'), emptied('pod/a')],
])('%s may be meant for kubectl (%#)', (...row) => check(aboutKubectl, ...row));

test.each([
  ['kubectl get podz', 'kubectl get pods'],
  ['kubectl edit podz menu', undefined],
  ['kubectl run x', undefined],
  ['kubectl run menu --image=a', 'kubectl delete pod menu'],
])('after %s, the coach tries %s', (line, tried) => {
  expect(adviceOf(aboutKubectl(situation(line, 'error: already exists'))!).proposal?.line).toBe(tried);
});

const offering = (...offered: string[]) => ({ task: task('', { offered }) });

test.each<Row>([
  ['cat /etc/hostname.a', '', said.stepHas('`cat /etc/hostname.abcd`'), offering('ls', 'cat /etc/hostname.abcd')],
  ['cat /etc/hostname.wxyz', '', undefined, offering('cat /etc/hostname.abcd')],
  ['ls -b', '', said.stepHas('`ls -a`'), offering('ls -a')],
  ['ls -bc', '', undefined, offering('ls -a')],
  ['ls -b', '', undefined, offering('ls -a', 'ls -b')],
])('%s may be a wrong copy of the offered command (%#)', (...row) => check(nearOffered, ...row));

const asks = (about: string, ...solution: string[]) => ({ task: task(about, { solution }) });
const cache = 'kubectl run cache --image=redis';

test.each<Row>([
  ['kubectl run pod web --image=a -n x', 'pod/pod created', said.podCalled('`pod`', '`kubectl delete pod pod -n x`')],
  ['kubectl run pod --image=a', 'pod/pod created', undefined],
  ['kubectl run pod web --image=a', '', undefined],
  ['kubectl run pod web --image=a --dry-run=client', 'pod/pod created', undefined],
  ['kubectl run my web --image=a', 'pod/my created', said.becameArgument('`my`', '`web`')],
  ['kubectl run my --image=a web --rm', 'pod/my created', undefined],
  ['kubectl run my --image=a 1.2', '', undefined],
  ['kubectl label pod 1', 'pod/pod created', undefined],
  ['kubectl exec -t menu -- bash', '', said.shellEnded('`kubectl exec -it menu -- bash`')],
  ['kubectl run x -- sh', '', undefined],
  ['kubectl exec menu -- echo a > /a', '', said.redirectsHere("`-- sh -c 'echo TEXT > FILE'`")],
  ['kubectl exec menu -- cat a > /a', '', undefined],
  ['kubectl exec menu -- echo "a > /a"', '', undefined],
  ['kubectl run x -- echo a > /a', '', undefined],
  ['kubectl apply -f a', 'pod/a unchanged\n', said.unchanged, solvedBy('ls')],
  ['kubectl apply -f a', 'pod/a unchanged\n', undefined],
  ['kubectl apply -f a', 'pod/a configured\n', undefined, solvedBy('ls')],
  ['kubectl scale deploy/a', 'a unchanged\n', undefined, solvedBy('ls')],
  ['kubectl run x --token=a', 'pod/x created', undefined],
  [cache, 'pod/cache created', said.wentTo('`default`', '`shop`', '`-n shop`'), asks('shop', `${cache} -n shop`)],
  ...[
    ['kubectl create deployment a --image=b', 'deployment.apps/a created'],
    ['kubectl apply -f mine.yaml', 'deployment.apps/a created'],
    ['kubectl apply -f mine.yaml', 'service/b unchanged\ndeployment.apps/a unchanged\n'],
  ].map(([line = '', output = '']): [string, string, string, Partial<Situation>] => [
    line,
    output,
    said.wentTo('`default`', '`shop`', '`-n shop`'),
    asks('shop', 'cat > a.yaml <<EOF\nkind: Deployment\nmetadata:\n  name: a\nEOF', 'kubectl apply -f a.yaml -n shop'),
  ]),
  [cache, 'nothing', undefined, asks('shop', `${cache} -n shop`)],
  [cache, 'pod/cache created', undefined, asks('shop', `${cache} -n shop`, cache)],
  [cache, 'pod/cache created', undefined, asks('shop', 'kubectl run other -n shop', 'kubectl logs cache -n shop')],
  ['kubectl apply -f a', 'pod/a created', undefined, asks('shop', 'kubectl apply -f a -n shop')],
  ['kubectl run cahce', 'pod/cahce created', said.taskSays('`cahce`', '`cache`'), asks('cache', cache)],
  ['kubectl run cahce', 'pod/cahce created', undefined, asks('cache cahce', cache)],
  ['kubectl run cahce --image=cache', 'pod/cahce created', undefined, asks('cache', cache)],
  [
    'echo a > /tmp/a.txt',
    '',
    said.taskSays('`/tmp/a.txt`', '`/www/a.txt`'),
    asks('/www/a.txt', 'ls > a.txt', 'ls > /b', 'ls > /www/a.txt'),
  ],
  ['echo a > /tmp/a.txt', '', undefined, asks('a.txt', 'ls > /www/a.txt')],
  ['echo a > a.txt', '', undefined, asks('/root/a.txt', 'ls > /root/a.txt')],
  ['vi pod/menu', '', said.opensFiles('`vi`', '`kubectl edit pod menu`')],
])('%s has worked, and is compared with the task (%#)', (...row) => check(besideTask, ...row));

test('the line is right if the solution works from its most similar line on', () => {
  const solution = ['kubectl run db -n shop', `${cache} -n shop`, 'kubectl logs cache --image redis run', 'ls'];
  const advice = adviceOf(besideTask(situation(cache, 'pod/cache created', asks('shop', ...solution)))!);
  expect(advice.unlessSolvedBy).toEqual(solution.slice(2));
});

const refused = (host: string, port: number) => `curl: (7) Failed to connect to ${host} port ${port}`;
const curlInPod = '`kubectl exec POD -- curl …`';

test.each<Row>([
  ['curl -s x', '', said.silentCurl('`-sS`')],
  ['curl -s x | grep a', '', undefined],
  ['curl -s x', 'a page', undefined],
  ['curl x', '', undefined],
  ['curl localhost', refused('localhost', 80), said.localhost(curlInPod)],
  ['curl localhost', refused('localhost', 80), said.failures.refused, onNode],
  ['curl localhost', refused('localhost', 80), said.failures.refused, inPod],
  ['sh script', refused('localhost', 80), said.failures.refused],
  ['ssh menu', 'ssh: Could not resolve hostname menu', said.noSsh('`kubectl exec -it menu -- sh`')],
  ['ssh menu', 'ssh: Could not resolve hostname menu', said.noSsh('`kubectl exec -it POD -- sh`'), secret()],
  ['curl menu', noHost('menu'), said.podHasNoName('`kubectl exec menu -- curl localhost`')],
  ['curl xyzzy', noHost('xyzzy'), said.failures.noHost],
  ['ping 10.0.0.1', '100% packet loss', said.insideAddress(curlInPod)],
  ['ping 10.0.0.1', 'no', undefined],
  ['ping 8.8.8.8', '100% packet loss', undefined],
  ['curl api', noHost('api'), said.serviceName('`api`', '`api.default`'), inPod],
  ['curl api.default', noHost('api.default'), said.failures.noHost, inPod],
  ['curl api', noHost('api'), said.failures.noHost, { ...inPod, ...searching() }],
  ['curl api', noHost('api'), said.failures.noHost, { ...inPod, ...having(object('service', 'api', 'staging')) }],
  ['curl api', refused('api', 80), said.behindService('`api`'), inPod],
  ['wget api:81', 'timed out', said.servicePort('`api`', '80'), inPod],
  ['wget api:81', 'no', undefined, inPod],
  ['base64 a', 'base64: a', said.failures.base64('`echo TEXT | base64 -d`')],
])('the error of %s is explained (%#)', (...row) => check(aboutFailure, ...row));

test.each([
  ['kubectl get deploy web', notFound('deployments.apps', 'web'), 'Deployment'],
  ['kubectl get deploy web -n a', notFound('deployments.apps', 'web'), undefined],
  ['kubectl get deploy web -n a; kubectl get deploy web', notFound('deployments.apps', 'web'), 'Deployment'],
  ['kubectl get deploy web -n a --context=b', notFound('deployments.apps', 'web'), 'Deployment'],
  ['helm status web', notFound('deployments.apps', 'web'), 'Deployment'],
  ['kubectl get deploy db', notFound('deployments.apps', 'db'), undefined],
  ['kubectl get pod web', notFound('pods', 'web'), undefined],
  ['kubectl get widget w -n a', notFound('widgets.a.io', 'w'), 'a.io'],
])('%s may miss an object that the learner has deleted (%#)', (line, output, kind) => {
  const deletions = deletionsIn('deployment.apps "web" deleted from default namespace\nwidget.a.io "w" deleted\n');
  expect(missedDeletion(situation(line, output), deletions)?.kind).toBe(kind);
});
