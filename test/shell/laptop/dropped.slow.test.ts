/** The simulator names what it drops: a chart's values, a stand-in's command and ports, and kind's configuration. */
import { expect, test } from 'vitest';
import { STAND_IN_LIST } from '../../../src/sim/cluster/observe/images.ts';
import { openLaptop, say } from './transcript.ts';

const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
const run = (script: string) => say(shell, script);

test('a stand-in names its command and ports, also in a bare why, and logs requests but no probes', async () => {
  const probed = { name: 'shop', image: 'shop:1', readinessProbe: { httpGet: { port: 80 } } };
  const told = await run(`mkdir -p $(dirname ${STAND_IN_LIST}); echo docker.io/library/shop > ${STAND_IN_LIST}
kubectl run shop --image=shop:1 --port=80 --expose --overrides='${JSON.stringify({ spec: { containers: [probed] } })}'
kubectl run script --image=shop:1 --port=81 --expose --command -- sh -c 'kubectl get pods'
kubectl run known --image=adminer --port=8080 --expose; sleep 30`);
  for (const text of [told, await run('why')]) {
    expect(text).toMatch(/\(pod\/shop\): not simulated: .*shop:1\. .* every path on 80\. .* ports are not checked/);
    expect(text).toContain('(pod/script): not simulated: the command `kubectl get pods` of ');
  }
  for (const [pod, port] of Object.entries({ shop: 80, script: 81, known: 8_080 }))
    expect(
      await run(`kubectl exec shop -- curl -so /dev/null ${pod}:${port}/a?b; kubectl logs ${pod} | grep GET`),
    ).toMatch(new RegExp(`^\\S+Z "GET /a\\?b" from [\\d.]+ on port ${port}$`));
});

const PODINFO = 'podinfo --repo https://stefanprodan.github.io/podinfo';
const notice = (values: string) =>
  `not simulated: ${values} of the built-in chart podinfo, accepted without any effect.`;

test("a chart's dropped values are named when helm's output is hidden, and again in an upgrade", async () => {
  expect(await run(`helm install p ${PODINFO} --set replicaCount=0,ui.logo=a &>/dev/null`)).toBe(
    `Simulator limit (laptop): ${notice('ui.logo')}`,
  );
  expect(await run(`helm upgrade p ${PODINFO} --reuse-values --set b=1 >/dev/null`)).toBe(notice('b, ui.logo'));
});

test("a built-in subchart names its dropped values, but not its condition or the parent's values", async () => {
  const script = `mkdir -p top/templates; helm pull ${PODINFO} --untar --untardir top/charts
echo '{apiVersion: v2, name: top, version: 1.0.0, dependencies: [{name: podinfo, version: "*", alias: web, condition: web.enabled}]}' > top/Chart.yaml
echo '{{ .Values.global.used }}' > top/templates/NOTES.txt; echo 'added: 1' >> top/charts/podinfo/values.yaml
helm template top --set own=1,global.used=1,web.enabled=true,web.odd=1 >/dev/null`;
  expect(await run(script)).toBe(notice('web.odd, web.added'));
});

const KIND = `kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
networking: {disableDefaultCNI: true}
nodes:
- role: control-plane
  extraPortMappings: [{containerPort: 30080, hostPort: 8080}]
- role: worker`;

test.each(['--config kind.yaml', '--config=- < kind.yaml'])(
  'kind %s names its fields and the addresses to use',
  async (flag) => {
    const told = await run(`echo '${KIND}' > kind.yaml; kind create cluster ${flag}`);
    expect(told).toContain('not simulated: networking.disableDefaultCNI, nodes[].role, nodes[].extraPortMappings of');
    expect(told).toContain('Instead of localhost:8080, use node-1:30080.');
    expect(told).toMatch(/\[exit 64\]$/);
  },
);

test.each(['missing', '/etc', '<(echo "a: [")'])('kind says that it cannot read %s', async (file) => {
  expect(await run(`kind create cluster --config ${file}`)).toContain('Cannot read a configuration of kind from ');
});
