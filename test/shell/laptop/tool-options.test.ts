/** Options that change a tool's result. The expected texts are those of the real programs. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openLaptop, say } from './transcript.ts';

const { shell, end } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
afterAll(end);
beforeAll(async () => {
  await say(
    shell,
    `map() { echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: $1, labels: {app: x}}, data: {a: b}}" > $1.yaml; kubectl apply -f $1.yaml; }
    openssl req -x509 -newkey rsa:2048 -nodes -keyout a.key -out a.crt -subj '/O=a, b/CN=x' -addext subjectAltName=DNS:x.io`,
  );
});

test.each<[string, RegExp]>([
  [
    `map a; kubectl patch cm a -p '{"data":{"a":"mine"}}'; kubectl apply --overwrite=false -f a.yaml`,
    /conflicts with changes.*a: mine.*\[exit 1\]$/s,
  ],
  ['map b; kubectl apply --overwrite=false -f b.yaml', /configmap\/b unchanged$/],
  ['map c; map d; kubectl diff --prune -l app=x -f c.yaml', /^- {2}name: d$/m],
  [
    'map e; kubectl label cm e a=b --record; kubectl get cm e -o yaml',
    /change-cause: kubectl label cm e a=b --record=true/,
  ],
  [
    'kubectl create deploy w --image=nginx --replicas=0 -o yaml --dry-run=client > w.yaml; kubectl apply -f w.yaml; sleep 2; old=$(kubectl get rs -o jsonpath={..uid} | cut -c1-36); kubectl replace --force --cascade=orphan -f w.yaml; sleep 5; kubectl get rs -o yaml | grep -c "^    uid: $old"',
    /replaced\n1$/,
  ],
  ['ssh -J cp-1 node-1 hostname', /^node-1$/],
  ['ssh -J nowhere node-1 hostname', /^ssh: Could not resolve hostname nowhere.*\[exit 255\]$/s],
  [
    'ssh -f node-1 "sleep 5; touch /tmp/late"; ssh node-1 "ls /tmp | grep -c late; sleep 9; ls /tmp | grep late"',
    /^0\nlate$/,
  ],
  ['ssh -vvv node-1 exit 3', /^not simulated: ssh -v, accepted without any effect.\n\[exit 3\]$/],
  ['ssh -p 2222 node-1 true', /port 2222: Connection refused\n\[exit 255\]$/],
  ['ssh node-1 "systemctl stop --dry-run kubelet; systemctl is-active kubelet"', /^active$/],
  ['ssh node-1 "iptables-save -f /tmp/rules; grep -c -m1 COMMIT /tmp/rules"', /^1$/],
  ['ssh cp-1 kubeadm config images list -o json | jq -r .kind', /^Images$/],
  [
    'ssh cp-1 crictl exec --name etcd -q etcd --version > /dev/null 2>&1; ssh cp-1 crictl stats -a -o json | jq -r ".stats[].attributes.metadata.name"',
    /^etcd$/m,
  ],
  ['openssl x509 -in a.crt -noout -subject -nameopt RFC2253', /^subject=CN=x,O=a\\, b$/],
  ['openssl x509 -in a.crt -noout -subject -nameopt oneline', /^subject=O = "a, b", CN = x$/],
  ['openssl x509 -in a.crt -outform DER -out a.der; openssl x509 -inform DER -in a.der | cmp - a.crt', /^$/],
  [
    'openssl rsa -in a.key -text -noout',
    /^Private-Key: \(2048 bit, 2 primes\)\nmodulus:.*publicExponent: 65537.*coefficient:/s,
  ],
  ['openssl verify -CAfile a.crt -verify_hostname y.io a.crt', /error 62 at 0 depth lookup: hostname mismatch/],
  [
    'test "$(id -a)" = "$(id)" && echo abc > p && echo xbd > q && cmp -b -i 1 p q',
    /^p q differ: byte 2, line 1 is 143 c 144 d\n\[exit 1\]$/,
  ],
])('%s', async (line, expected) => {
  expect(await say(shell, line)).toMatch(expected);
});
