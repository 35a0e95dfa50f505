/** Names do not change a verdict of `why`. */
import { describe, expect, test } from 'vitest';
import { apply, core, deployment } from './mistakes.ts';
import { originsIn, SLOW, told } from './told.ts';

describe('why', { timeout: SLOW }, () => {
  test('does not blame a healthy rollout for a workload whose name begins alike', async () => {
    const said = await told(
      'small',
      `kubectl create deploy wordpress --image=nginx:1.277
      kubectl create deploy wordpress-mysql --image=nginx:1.27 --replicas=3; sleep 30
      kubectl set image deploy/wordpress-mysql nginx=nginx:1.28; sleep 2`,
    );
    expect(said).toContain('deployment/wordpress-mysql is not finished yet');
    expect(said).toContain('deployment/wordpress wants 1 pod');
    expect(said).not.toContain('stuck');
  });

  test('finds the origin of each of two namesakes', async () => {
    const said = await told(
      'small',
      `for n in dev prod; do kubectl create ns $n; kubectl -n $n create deploy web --image=nginx:1.27; done; sleep 30
      for n in dev prod; do kubectl -n $n set image deploy/web nginx=nginx:1.277; sleep 30; done`,
    );
    expect(originsIn(said)).toEqual([expect.stringContaining('-n dev'), expect.stringContaining('-n prod')]);
  });

  test("does not take a user's namespace for one of the cluster", async () => {
    const said = await told(
      'small',
      `for n in kube-apps billing-system; do
        kubectl create ns $n; kubectl -n $n create deploy web --image=nginx:1.27 --replicas=0
      done; sleep 5`,
    );
    expect(said).toContain('No fault found');
  });

  test('reads the right log of a container that is called like a folder of the logs', async () => {
    const containers = [
      { name: 'log', image: 'busybox', command: ['sh', '-c', 'echo own line; exit 1'] },
      { name: 'main', image: 'busybox', command: ['sh', '-c', 'echo other line; sleep 9999'] },
    ];
    const pod = core('Pod', 'p', { spec: { restartPolicy: 'Never', containers } });
    const said = await told('small', `${apply(pod)}sleep 20`, 'why pod/p');
    expect(said).toContain('own line');
    expect(said).not.toContain('other line');
  });

  test('does not take a word of an error, or a field, for the name of a Service', async () => {
    const said = await told(
      'small',
      `for n in http connection port; do kubectl create service clusterip $n --tcp=80; done
      ${apply(deployment({ readinessProbe: { httpGet: { port: 81 } } }))}sleep 30`,
      'why deploy/web',
    );
    expect(said).toContain('port 81');
    expect(said).not.toContain('service/');
  });
});

test("the log of a user's pod is not taken for that of a component with the same name", { timeout: SLOW }, async () => {
  const said = await told(
    'single',
    `kubectl run kube-scheduler --image=busybox -- sh -c 'while sleep 1; do echo "Error: out of coffee"; done'; sleep 15
    ssh cp-1 sudo sed -i s/--leader-elect=/--leader-elekt=/ /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 60`,
    'why cp-1/kube-scheduler',
  );
  expect(said).toContain('unknown flag: --leader-elekt');
  expect(said).not.toContain('coffee');
});
