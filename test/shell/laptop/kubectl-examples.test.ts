/** Runs every example that kubectl's help prints, each in its own copy of one prepared cluster. */

import { beforeAll, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { isInPod } from '../../../src/shell/laptop/terminals/place.ts';
import { kubectlPaths } from '../../rules/support/tool-commands.ts';
import { type Laptop, openLaptop, say } from './transcript.ts';

/** Creates the objects and files that the examples name. */
const PREPARE = `set -e
kubectl cordon node-2
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
for image in nginx:1.27 nginx:1.28; do
  kubectl create deployment web --image=$image --dry-run=client -o yaml > web.yaml
  kubectl apply -f web.yaml
  kubectl rollout status deployment/web
done
kubectl expose deployment web --port=80
kubectl create deployment api --image=nginx --replicas=0
kubectl rollout pause deployment/api
kubectl run menu --image=nginx --labels=tier=front
kubectl run flaky --image=busybox -- sh -c 'echo failed; exit 1'
kubectl run toolbox --image=busybox -it --attach=false -- sh
kubectl run cache --image=redis --dry-run=client -o yaml > cache.yaml
kubectl create cronjob report --image=busybox --schedule=@yearly -- date
kubectl create configmap settings --from-literal=COLOR=blue --save-config
kubectl create secret generic login --from-literal=PASSWORD=secret
kubectl create serviceaccount robot
kubectl create rolebinding readers --clusterrole=view --user=ana --group=system:serviceaccounts
kubectl create role observer --verb=get --resource=pods --dry-run=client -o yaml > rbac.yaml
kubectl config set-cluster lab --server=https://old.example.com
kubectl config set-credentials ana
kubectl config set-context lab --cluster=lab --user=ana --namespace=default
for name in ana ca shop; do openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=$name -keyout $name.key -out $name.crt; done
request=$(openssl req -new -key ana.key -subj /CN=ana | base64 -w0)
echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ana},
  spec: {request: $request, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | kubectl create -f -
echo hello > index.html
echo MODE=test > shop.env
mkdir overlay; cp web.yaml overlay; echo 'resources: [web.yaml]' > overlay/kustomization.yaml
echo 'echo hello' > /usr/local/bin/kubectl-hello; chmod +x /usr/local/bin/kubectl-hello
sleep 90
kubectl uncordon node-2`;

let laptop: Laptop;

beforeAll(async () => {
  laptop = openLaptop({ cluster: 'small', seed: 1, bootSeconds: 60 });
  const { exitCode, stderr } = await laptop.shell.runScript(PREPARE);
  expect(exitCode, stderr).toBe(0);
});

/** `alpha` has no commands, `kuberc` is not simulated, and the help of the group `certificate` is compared with a recording of the real one. */
const paths = kubectlPaths().filter((path) => !/^(alpha|certificate|kuberc.*)$/.test(path));

it.each(paths)('the examples of kubectl %s work', async (path) => {
  const help = await say(laptop.shell, `kubectl ${path} -h`);
  expect(await say(laptop.shell, `kubectl ${path} --help`)).toBe(help);
  expect(await say(laptop.shell, `kubectl help ${path}`)).toBe(help);
  const top = help.split('\n').slice(0, 30);
  expect(top).toContain('Examples:');
  const examples = [...help.matchAll(/^ {2}# (.+)\n {2}(.+)$/gm)];
  expect(examples).not.toEqual([]);
  for (const [, purpose = '', line = ''] of examples) {
    expect(line).toContain(`kubectl ${path}`);
    expect(top).toContain(`  ${line}`);
    const isEndless = purpose.endsWith('until Ctrl-C');
    const output = await runInCopy(isEndless ? `timeout 2 ${line}; test $? = 124` : line);
    expect.soft(output, line).not.toMatch(/not simulated|^error|^\[exit \d+\]/im);
  }
});

async function runInCopy(line: string): Promise<string> {
  const edit = async (text: string) => text.replace('replicas: 1', 'replicas: 2').replace('COLOR: blue', 'COLOR: red');
  const shell = createShell(createGateway(laptop.world.fork()), { edit });
  const output = await say(shell, line);
  expect.soft(isInPod(shell.place()), `${line} opens a shell`).toBe(line.includes(' -it'));
  return isInPod(shell.place()) ? `${output}\n${await say(shell, 'exit')}` : output;
}
