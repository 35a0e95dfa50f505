/** What a course for kind or minikube does in its folder: it loads an image, and reaches Traefik on a node's port. */
import { expect, test } from 'vitest';
import { folderInMemory } from '../../../src/lessons/format/demo/demo-folder.ts';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { openLaptop, say } from './transcript.ts';

const SMALL = { cluster: 'small', seed: 1, bootSeconds: 60 };
const STATUS = "kubectl get pods --no-headers | awk '{print $1, $3}'";

function inFolder(): (line: string) => Promise<string> {
  const sharedFolder = folderInMemory([['values.yaml', { text: 'image: shop:1\n', mode: 0o644 }]]);
  const shell = createShell(createGateway(openLaptop(SMALL).world), { sharedFolder });
  return (line) => say(shell, line);
}

test.each(['kind load docker-image', 'minikube image load'])('%s cures ErrImageNeverPull', async (load) => {
  const run = inFolder();
  await run(`kubectl run loaded --image=shop:1 --image-pull-policy=Never
kubectl run other --image=shop:2 --image-pull-policy=Never; kubectl run early --image=shop:3; sleep 20`);
  expect(await run(STATUS)).toBe('early Running\nloaded ErrImageNeverPull\nother ErrImageNeverPull');
  await run(`${load} shop:1 api:1; kubectl run unnamed --image=api:1; kubectl run wrong --image=shop:9; sleep 25`);
  expect(await run(STATUS)).toMatch(
    /^early Running\nloaded Running\nother ErrImageNeverPull\nunnamed Running\nwrong (ErrImagePull|ImagePullBackOff)$/,
  );
});

test('a loaded image without a publisher cannot be pulled, so its tag latest fails', async () => {
  const run = inFolder();
  await run('kind load docker-image api:latest; kubectl run api --image=api:latest; sleep 25');
  expect(await run(STATUS)).toMatch(/^api (ErrImagePull|ImagePullBackOff)$/);
});

test('kind names the nodes that lack the image, and both tools report their errors', async () => {
  const run = inFolder();
  await run('true');
  const image = 'Image: "shop:1" with ID "sha256:[0-9a-f]{64}"';
  const rows: readonly (readonly [string, RegExp | string])[] = [
    ['docker build -t shop:1 .', 'Skip the build: `kind load docker-image shop:1`'],
    ['kind load docker-image shop:1 --nodes node-2', RegExp(`^${image} not yet present on node "node-2", loading...$`)],
    ['ssh node-1 crictl images | grep -c shop; ssh node-2 crictl images | grep -c shop', /^0\n1$/],
    ['kind load docker-image -q --name demo shop:1', /^$/],
    ['kind load docker-image shop:1', RegExp(`^${image} found to be already present on all nodes.$`)],
    ['kind load docker-image', 'ERROR: a list of image names is required'],
    ['kind load docker-image Shop', 'ERROR: image: "Shop" not present locally'],
    ['kind load docker-image shop:1 --nodes a', 'ERROR: unknown node: "a"'],
    ['kind load image-archive a.tar', 'not simulated: kind load image-archive'],
    ['minikube image load', 'X Exiting due to MK_USAGE: Please provide an image'],
    ['minikube image load a.tar', 'not simulated: minikube image load a.tar'],
    ['ssh node-1 systemctl stop containerd; minikube image load shop:2', /GUEST_IMAGE_LOAD: .*connection refused/],
  ];
  for (const [line, printed] of rows) expect(await run(line), line).toMatch(printed);
});

test('nothing is loaded without a folder', async () => {
  expect(await say(openLaptop(SMALL).shell, 'kind load docker-image shop:1')).toMatch(/^not simulated: .*--files DIR/s);
});

test.each([
  ['ports.web.hostPort=80', 80],
  ['hostNetwork=true,updateStrategy.rollingUpdate.maxUnavailable=1,updateStrategy.rollingUpdate.maxSurge=0', 8_000],
])("Traefik's chart with %s answers on the nodes", async (values, port) => {
  const { shell } = openLaptop(SMALL);
  const chart = 'traefik traefik --repo https://traefik.github.io/charts';
  await say(shell, `helm install ${chart} --set deployment.kind=DaemonSet,${values}; sleep 30`);
  expect(await say(shell, `curl -s node-1:${port} node-2:${port}`)).toBe('404 page not found\n404 page not found');
});
