/** The pictures of lessons in which the learner builds. */
import { expect, test } from 'vitest';
import { lessonWith, openScene } from './scene.ts';

const drawing = (...picture: string[]) => lessonWith([], { mode: 'learn', picture });
const web = 'kubectl create deployment web --image=nginx:1.27';

test('what does not exist yet is no problem, and a goal adds no chain', async () => {
  const { says } = await openScene('single');
  const goal = { kind: 'exists', target: 'secret/other' } as const;
  const said = await says(lessonWith([goal], { mode: 'learn', picture: ['pod/web', 'containers'] }));
  expect(said).toContain('Pod web: missing');
  expect(said).not.toMatch(/Problem|other/);
});

test('a ConfigMap shows its values and a Secret only its keys, and each whether the pods use it', async () => {
  const { run, says } = await openScene('single');
  const [settings, secret] = [drawing('configmap/day', 'deployment/web'), drawing('secret/db', 'deployment/web')];
  await run(
    web,
    'kubectl create configmap day --from-literal=A=tea',
    'kubectl create secret generic db --from-literal=B=x',
  );
  expect(await says(settings)).toMatch(/not used, A=tea/);
  await run('kubectl set env deployment/web --from=configmap/day');
  expect(await says(settings)).toContain('in use');
  await run('kubectl patch configmap day -p \'{"data":{"A":"coffee"}}\'');
  expect(await says(settings)).toContain('Problem: ConfigMap day: outdated in 1 pod');
  expect(await says(secret)).toMatch(/not used, key B\b/);
  await run('kubectl set env deployment/web --from=secret/db');
  await run('kubectl delete secret db');
  expect(await says(secret)).toMatch(/Problem: Secret db: missing/);
});

test('labels, probes and resources are those of the newest pod', async () => {
  const { run, says } = await openScene('single');
  await run(web);
  expect(await says(drawing('labels'))).toContain('app=web');
  expect(await says(drawing('deployment/web', 'probes'))).toContain('no probe');
  const container =
    '{"name":"nginx","readinessProbe":{"httpGet":{"path":"/no","port":80}},"resources":{"limits":{"memory":"64Mi"}}}';
  await run(`kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[${container}]}}}}'`);
  expect(await says(drawing('deployment/web', 'probes'))).toMatch(/Problem: readiness: fails.*\/no/);
  expect(await says(drawing('deployment/web', 'resources'))).toMatch(/limits.*memory=64Mi/);
});

test('a URL in a variable leads through DNS only if it has a name', async () => {
  const { run, says } = await openScene('single');
  await run(web, 'kubectl expose deployment web --port=80 --cluster-ip=10.96.0.50');
  await run('kubectl set env deployment/web URL=http://10.96.0.50');
  expect(await says(drawing('env/web/URL'))).toContain('Service web');
  expect(await says(drawing('env/web/URL'))).not.toContain('DNS');
  await run('kubectl set env deployment/web URL=http://shop');
  expect(await says(drawing('env/web/URL'))).toMatch(/DNS.*Service shop: missing/);
});

test('an Ingress shows a port that its Service lacks', async () => {
  const { run, says } = await openScene('single');
  const lesson = drawing('ingress/web', 'service/web');
  await run(web, 'kubectl expose deployment web --port=81', "kubectl create ingress web --rule='a.example/*=web:80'");
  expect(await says(lesson)).toContain('no port 80');
  await run('kubectl delete service web', 'kubectl expose deployment web --port=80');
  expect(await says(lesson)).not.toContain('Problem');
});
