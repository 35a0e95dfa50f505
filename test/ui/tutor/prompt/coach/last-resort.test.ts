/** The coach shows the form of a kubectl command only if the line is wrong, whatever words the error has. */
import { expect, test } from 'vitest';
import { adviceOf } from '../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { correctionsEnglish } from '../../../../../src/ui/tutor/prompt/coach/correction-words-en.ts';
import { lastResort } from '../../../../../src/ui/tutor/prompt/coach/last-resort.ts';
import { openLaptop, say } from '../../../../shell/laptop/transcript.ts';
import { situation } from './situations.ts';

const { fromServer, seeMessage } = correctionsEnglish;
const openShell = () => openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 }).shell;

test.each([
  ['kubectl create cm', 'The form is `kubectl create configmap NAME`'],
  ['kubectl create cm x --from-literal=a', 'The form is'],
  ['kubectl create role x --resource=pods', 'The form is'],
  ['kubectl create job x && kubectl get jobs', 'The form is `kubectl create job'],
  ['kubectl scale deploy coredns', 'The form is'],
  ['kubectl label node cp-1', 'The form is'],
  ['kubectl patch pod menu', 'The form is'],
  ['kubectl cp a b', 'The form is'],
  ['kubectl config set-context', 'The form is'],
  ['kubectl get', 'The form is'],
  ['kubectl rollout', 'The form is'],
  ['kubectl config rename-context a', 'The form is'],
  ['kubectl create cm x --server=https://cp-1:1', fromServer],
  ['kubectl create cm x -n required', fromServer],
  ['kubectl create cm x --token=invalid --as=ana', fromServer],
  ['kubectl create cm x --dry-run=client -o yaml | kubectl apply -f - --server=https://cp-1:1', fromServer],
  ['kubectl drain cp-1', seeMessage],
  ['kubectl top node', seeMessage],
  ['kubectl rollout resume deploy/coredns -n kube-system', seeMessage],
  ['kubectl get pods --context=unknown', seeMessage],
  ['kubectl config use-context unknown', seeMessage],
  ['kubectl create secret tls x --cert=/etc/hosts --key=/etc/hosts', seeMessage],
  ['kubectl get nodes -o json | jq .items.only', '`jq` ended with an error'],
])('%s', async (line, remark) => {
  const shell = openShell();
  const output = await say(shell, line);
  const said = lastResort(situation(line, output, { kubectlFailure: shell.kubectlFailure() }));
  expect(adviceOf(said ?? '').markdown, output).toContain(remark);
});

test('neither an earlier line nor a script leaves a failure behind', async () => {
  const shell = openShell();
  await say(shell, 'kubectl create cm');
  await say(shell, 'false');
  await shell.runScript('kubectl create cm');
  expect(shell.kubectlFailure()).toBeUndefined();
});
