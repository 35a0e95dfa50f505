import { expect, test } from 'vitest';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { isOfCluster } from '../../../../src/ui/pictures/scene/scene.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const createSet = (image: string) => `kubectl create -f - <<< '{ apiVersion: apps/v1, kind: StatefulSet,
  metadata: { name: db }, spec: { replicas: 3, serviceName: dbs, selector: { matchLabels: { app: db } },
  template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: "${image}", volumeMounts: [{ name: data, mountPath: /data }] }] } },
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }] } }'`;

async function open() {
  const cluster = await openCluster('{ workers: 1, addons: { localPath: true } }');
  /** Each thing of a shape, with its word and its details of a kind. */
  const rows = async (shape: string, kind = '', picture = ['statefulset/db', 'volumes']) => {
    const scene = await cluster.scene(lessonOf(picture));
    return (isOfCluster(scene) ? thingsOf(scene) : [])
      .filter((thing) => thing.shape === shape)
      .map(({ details, name, word }) =>
        [name, word, ...details.flatMap((each) => (each.kind === kind ? [each.name, each.value] : []))]
          .join(' ')
          .replace(/ (?= |$)/g, ''),
      );
  };
  return { ...cluster, rows };
}

test('a pod that a StatefulSet has yet to create has its name, and says for which pod it waits', async () => {
  const { rows, run } = await open();
  await run(createSet('nginx:none'));
  expect((await rows('pod')).slice(1)).toEqual(['db-1 waits for db-0', 'db-2 waits for db-1']);
});

test('each pod has a name in DNS and a claim with its files, which outlives the pod and the StatefulSet', async () => {
  const { line, rows, run, type } = await open();
  await run(createSet('nginx:1.27'), 'kubectl rollout status statefulset/db');
  await run(`kubectl exec db-2 -- sh -c 'echo tea > /data/a'`);
  expect(await rows('claim', 'file')).toEqual(['data-db-0', 'data-db-1', 'data-db-2 a tea']);
  await run('kubectl scale statefulset db --replicas=2');
  expect(await rows('claim', 'file')).toEqual(['data-db-0', 'data-db-1', 'data-db-2 kept a tea']);
  await run('kubectl create service clusterip dbs --clusterip=None', 'kubectl set selector service dbs app=db');
  expect(await rows('name', 'rule', ['dns', 'service/dbs'])).toEqual([
    expect.stringMatching(/^DNS db-0\.dbs [\d.]+ db-1\.dbs [\d.]+$/),
  ]);
  await type('kubectl delete statefulset db');
  expect(await line(lessonOf(['statefulset/db', 'volumes']))).toMatch(
    /^\[db\? .*\] \+data-db-0 \+data-db-1 \+data-db-2$/,
  );
});
