import { expect, test } from 'vitest';
import { check } from '../../../src/lessons/goals/goals.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

const pods = `kubectl create deployment web --image=nginx:1.27 && kubectl expose deployment web --port=80
kubectl run near --image=busybox:1.36 -- sleep 1000
kubectl run astray --image=busybox:1.36 --overrides='{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["10.32.0.10"]}}}' -- sleep 1000
kubectl run told --image=busybox:1.36 --overrides='{"spec":{"hostAliases":[{"ip":"'$(kubectl get svc web -o jsonpath='{.spec.clusterIP}')'","hostnames":["shop"]}]}}' -- sleep 1000
kubectl wait --for=condition=Ready pod --all --timeout=60s`;

test('a pod reaches a name only if its resolv.conf and hosts file resolve it', async () => {
  const world = await bootedWorld(NAMED_CLUSTERS.single, 1);
  const { shell } = enter(world);
  expect((await shell.runScript(pods)).exitCode).toBe(0);
  const reach = (from: string, to = 'http://web/') => check(world, { kind: 'reach', from, to, status: 200 });
  expect(await reach('pod/near')).toEqual({ met: true, detail: { en: '', es: '' } });
  expect(await reach('pod/astray')).toMatchObject({
    met: false,
    outcome: 'unknownName',
    detail: { en: 'The name web does not resolve.', es: 'El nombre web no se resuelve.' },
  });
  expect(await reach('pod/told', 'http://shop/')).toEqual({ met: true, detail: { en: '', es: '' } });
  expect(await reach('pod/near', 'http://shop/')).toMatchObject({
    met: false,
    detail: { en: 'The name shop does not resolve.', es: 'El nombre shop no se resuelve.' },
  });
});

test('a path of the API server that leads to a kubelet is answered only if its port is open', async () => {
  const world = await bootedWorld(NAMED_CLUSTERS.single, 1);
  const path = '/api/v1/nodes/node-1/proxy/healthz';
  expect((await check(world, { kind: 'answers', path })).met).toBe(true);
  await enter(world).shell.runScript('ssh node-1 iptables -A INPUT -p tcp --dport 10250 -j DROP');
  expect(await check(world, { kind: 'answers', path })).toMatchObject({
    met: false,
    detail: { en: 'The request gets no answer.', es: 'La petición no recibe respuesta.' },
  });
});
