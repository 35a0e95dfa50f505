/** Containers keep their users and configurations, and waits their deadlines, with today's image and with that of 91dc6d9f. */
import { expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { createWorld, NAMED_CLUSTERS, type Session, type World } from '../../../src/sim/cluster/world.ts';

const SECOND = 1_000_000;
const run = async (world: World, script: string) => (await enter(world).shell.runScript(script)).stdout;

/** Removes what 91dc6d9f did not save. */
function asSecondRelease(session: Session): Session {
  const later = new Set(['nextCall', 'processes', 'countdowns', 'hooks', 'backOffs']);
  const image = JSON.stringify(session.image, function (this: object, name, value: unknown) {
    return later.has(name) || (name === 'user' && 'sandbox' in this) ? undefined : value;
  });
  return { ...session, image: JSON.parse(image) };
}

/** Runs `check` on the cluster itself and on both of its images. */
async function expectKept(script: string, check: string, expected: string, lost: readonly string[] = []) {
  const world = createWorld(
    { ...NAMED_CLUSTERS.single, addons: { ...NAMED_CLUSTERS.single.addons, metricsServer: true } },
    4,
  );
  world.advance(49 * SECOND);
  await run(world, script);
  const saved: Session = { ...JSON.parse(JSON.stringify(world.save())), hash: '' };
  expect(await run(world, check)).toBe(expected);
  for (const session of [saved, asSecondRelease(saved)]) {
    const opened = await openSession(session, { maxRows: 0 });
    expect(opened.continued?.lost).toEqual(lost);
    expect(await run(opened.world, check)).toBe(expected);
  }
}

test('containers keep their users, and nginx the configuration that it has loaded', () =>
  expectKept(
    `kubectl run asked --image=busybox:1.36 --overrides='{"spec":{"securityContext":{"runAsUser":1000}}}' -- sleep 1d
     kubectl run db --image=bitnami/postgresql --env=POSTGRES_PASSWORD=p
     kubectl run web --image=nginx; sleep 30
     kubectl exec web -- sh -c 'echo mistake > /etc/nginx/conf.d/default.conf'`,
    `kubectl exec asked -- id -u; kubectl exec db -- id -u; kubectl exec web -- curl -so /dev/null localhost; echo $?`,
    '1000\n1001\n0\n',
  ));

test('a terminating container gets no second SIGTERM and is killed on time; unfinished hooks are named', () =>
  expectKept(
    `kubectl run slow --image=busybox:1.36 -- sh -c 'trap "echo term" TERM; while true; do sleep 1; done'
     kubectl run hook --image=nginx --override-type=strategic --overrides='{"spec":{"containers":[{"name":"hook","lifecycle":{"postStart":{"sleep":{"seconds":30}}}}]}}' --dry-run=client -o yaml > hook.yaml
     sleep 10; kubectl delete pod slow --grace-period=60 --wait=false; sleep 30; kubectl create -f hook.yaml; sleep 15`,
    'sleep 3; kubectl logs slow; sleep 20; kubectl get pods -o name',
    'term\npod/hook\n',
    ['default/hook/hook (postStart)'],
  ));

test('a toleration and the stabilization window of an autoscaler end on time', () =>
  expectKept(
    `kubectl run guest --image=nginx --overrides='{"spec":{"tolerations":[{"key":"go","effect":"NoExecute","operator":"Exists","tolerationSeconds":200},{"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}],"nodeName":"cp-1"}}'
     kubectl create deployment web --image=nginx --replicas=2; kubectl set resources deployment web --requests=cpu=100m
     sleep 30; kubectl autoscale deployment web --cpu=50% --min=1 --max=3
     sleep 90; kubectl taint node cp-1 go:NoExecute; sleep 170`,
    `show() { kubectl get pod guest -o name; kubectl get deployment web -o jsonpath='{.spec.replicas}{"\\n"}'; }; show; sleep 90; show`,
    'pod/guest\n2\n1\n',
  ));

test('a simulator that takes fewer steps runs no event between inputs that had none between them', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 4);
  world.advance(49 * SECOND);
  // The server reads /etc/exports in its first event, which comes after the last of these inputs.
  await run(
    world,
    `ssh cp-1 'apt-get install -y nfs-kernel-server; mkdir /srv/x; echo "/srv/x *(rw)" >> /etc/exports'
     kubectl run user --image=redis:7 --override-type=strategic --overrides='{"spec":{"volumes":[{"name":"v","nfs":{"server":"cp-1","path":"/srv/x"}}],"containers":[{"name":"user","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}}'
     sleep 20; kubectl exec user -- redis-cli set a 1`,
  );
  const saved = asSecondRelease(world.save());
  const inputs = saved.inputs.map((logged) => ({ ...logged, step: logged.step + 1_000 }));
  const opened = await openSession({ ...saved, inputs, step: saved.step + 1_000 }, { maxRows: 0 });
  expect(await run(opened.world, 'kubectl exec user -- redis-cli get a')).toBe('1\n');
});
