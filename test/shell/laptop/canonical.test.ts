/** Lines that differ only in their spelling have one canonical form, and lines that differ in their effect do not. */
import { expect, test } from 'vitest';
import { matchesCommand } from '../../../src/lessons/texts/same-command.ts';
import type { Surroundings } from '../../../src/shell/laptop/canonical/call.ts';
import { canonicalLine } from '../../../src/shell/laptop/canonical/line.ts';

const around: Surroundings = {
  namespace: 'default',
  customKind: (name) => (name === 'cert' ? 'certificates' : undefined),
  pods: [{ metadata: { name: 'web-1', namespace: 'default', labels: { app: 'web' } }, owners: ['deployments/web'] }],
};
const formOf = (line: string) => canonicalLine(line, around).text;

test.each([
  ['kubectl get nodes', 'kubectl get node', 'k  get no ', 'kubectl get Nodes;', 'kubectl get nodes -n shop # all'],
  ['kubectl get deployment web', 'kubectl get deploy/web', 'kubectl get deployments.apps "web" -n default'],
  [
    'kubectl get pods -n shop -o wide',
    'kubectl -nshop get -owide po',
    'kubectl get --output=wide pod --namespace shop',
  ],
  ['kubectl get pods -A -l app=web,env=prod', "kubectl get pods --selector 'env==prod, app=web' --all-namespaces=true"],
  ['kubectl get certificates', 'kubectl get cert'],
  ["kubectl get pods -o jsonpath='{.items[*].spec}'", 'kubectl get pods -o=jsonpath={.items[*].spec}'],
  ['kubectl delete pod a b', 'kubectl delete po/a pods/b --wait=true'],
  ['kubectl apply -f menu.yaml', 'kubectl apply --filename=./menu.yaml', 'sudo kubectl apply -fmenu.yaml'],
  ['kubectl scale deployment web --replicas=3', 'kubectl scale --replicas 3 deploy/web'],
  ['kubectl set image deployment/menu menu=cafe/menu:2.0', 'kubectl set image deploy menu menu=cafe/menu:2.0'],
  ['kubectl label pod a tier-', 'kubectl label pod/a tier-'],
  ['kubectl create deployment a --image=nginx', 'kubectl create deploy --image nginx a'],
  ['kubectl create role a --verb=get,list', 'kubectl create role a --verb list --verb get'],
  ['kubectl logs a -c app', 'kubectl logs pod/a app'],
  ['kubectl logs deployment/web', 'kubectl logs web-1'],
  ['kubectl delete $(kubectl get pods -l app=web -o name | head -n 1)', 'kubectl delete pod web-1'],
  ['kubectl exec -it a -- curl -sS -m 2 web', 'kubectl exec pod/a -ti -- curl http://web:80/ -S --silent -m2'],
  ['wget -qO- localhost', 'wget -q -O - http://127.0.0.1:80/', 'wget localhost --output-document=- --quiet'],
  ['kubectl drain node-1 --timeout=1m', 'kubectl drain node/node-1 --timeout 60s'],
  ['kubectl auth can-i list pods', 'kubectl auth can-i list po'],
  ['kubectl explain pod.spec', 'kubectl explain pods.spec'],
  ['kubectl top pods', 'kubectl top po'],
  ["kubectl get cm a | grep -E 'a|b' | head -4", 'k get configmap/a|egrep "a|b"|head --lines=4'],
  ['for i in 1 2; do kubectl get pods; done > out', 'for i in 1 2 ;do k get po ;done >./out'],
  ['IP=$(kubectl get service web)', 'IP=`k get svc/web`'],
  ['ssh node-1 systemctl restart kubelet', "ssh root@node-1 'sudo systemctl restart kubelet.service'"],
  ['journalctl -u kubelet -n 5', 'journalctl -n5 --unit=kubelet.service --no-pager'],
  ['crictl ps -a --name etcd', 'crictl ps --name=etcd --all'],
  ['etcdctl get /a --prefix -w json', 'etcdctl --write-out=json get --prefix /a'],
  ['helm upgrade web ./site --set a=1', 'helm -n default upgrade --set=a=1 web site/'],
  ['helm list', 'helm ls'],
  ['sh crash.sh', 'sh ./crash.sh'],
  ['nano a.yaml', 'vim ./a.yaml'],
])('%s has other spellings', (line, ...others) => {
  expect(others.map(formOf)).toEqual(others.map(() => formOf(line)));
});

test.each([
  [
    'kubectl get pods',
    'kubectl get pods -A',
    'kubectl get pods -n shop',
    'kubectl get pods -o wide',
    'Kubectl get pods',
  ],
  ['kubectl get pods', 'kubectl get pods --nothing', 'kubectl get pods &', 'kubectl get pods > a', "kubectl get 'pods"],
  ['kubectl get pod a', 'kubectl get pod A', 'kubectl get pod pod/a', 'kubectl get service a', 'kubectl get a'],
  ['kubectl get pod a b', 'kubectl get pod/a b', 'kubectl get pod "a b"'],
  ['kubectl get pods --context=west', 'kubectl get pods --context=west -n default'],
  ['kubectl config set-context --current', 'kubectl config set-context --current --namespace=default'],
  ['kubectl logs a', 'kubectl logs pod a', 'kubectl logs deployment/a', 'kubectl logs a -p'],
  ['kubectl logs web-1 -n shop', 'kubectl logs deployment/web -n shop'],
  [
    'kubectl delete pod web-1',
    'kubectl delete deployment/web',
    'kubectl delete $(kubectl get pods -l app=web -o name)',
  ],
  ['kubectl scale deployment a --replicas=0', 'kubectl scale deployment a', 'kubectl scale deployment a --replicas=1'],
  ['kubectl exec a -- ls', 'kubectl exec a ls', 'kubectl exec a -- ls -l'],
  ['kubectl apply -f a -f b', 'kubectl apply -f b -f a', 'kubectl apply -f a -f ../b'],
  ['echo $a', "echo '$a'", 'echo "$a"', 'echo $b', 'echo *', "echo '*'"],
  ['ssh a "echo $b"', "ssh a 'echo $b'", 'ssh a k get pods', 'ssh a kubectl get pods'],
  ['ssh a ls | wc -l', "ssh a 'ls | wc -l'"],
  ['a; b', 'a && b', 'a || b', 'a | b', 'b; a'],
  ['grep a b', 'grep b a', 'grep ./a b', 'grep -v a b'],
  ['curl web', 'curl https://web', 'curl web:8080', 'curl web/a', 'curl web/a/'],
  ['wget localhost', 'wget -O- localhost', 'wget 127.0.0.10', 'wget https://localhost', 'wget https://127.0.0.1'],
])('%s differs from similar lines', (...lines) => {
  expect(new Set(lines.map(formOf)).size).toBe(lines.length);
});

test('`-n default` counts while the context has another namespace', () => {
  const inShop = (line: string) => canonicalLine(line, { namespace: 'shop' }).text;
  expect(inShop('kubectl get pods -n default')).not.toBe(inShop('kubectl get pods'));
  expect(inShop('kubectl get pods -n shop')).toBe(inShop('kubectl get pods'));
});

test.each([
  ['k get po', 'kubectl get pods', true],
  ['kubectl -n shop delete po/radio', 'delete pod … radio', true],
  ['kubectl get pods --all-namespaces', '-A', true],
  ['kubectl describe persistentvolumeclaims data', 'describe pvc', true],
  ['kubectl delete deploy/radio', 'delete pod', false],
])('the condition of a hint reads %s in any spelling', (line, pattern, matches) => {
  expect(matchesCommand(line, pattern)).toBe(matches);
});
