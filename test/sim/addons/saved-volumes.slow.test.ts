import { expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { type Session, worldFromSavedState } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../../shell/laptop/transcript.ts';

const podWith = (name: string) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: main, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}`;

it('a saved cluster keeps its volumes, and another node can take them over', async () => {
  const cluster = '{"workers":2,"addons":{"longhorn":true}}';
  const { world, shell } = openLaptop({ cluster, seed: 1, bootSeconds: 80 });
  const claim = 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
  await say(
    shell,
    `kubectl apply -f - <<END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, ${claim}}
---
${podWith('first')}
END
kubectl wait --for=condition=Ready pod first; kubectl exec first -- sh -c 'echo precious > /data/log'`,
  );
  const { image } = JSON.parse(JSON.stringify(world.save())) as Session;
  const { world: again } = worldFromSavedState(world.spec, world.seed, image);
  const other = createShell(createGateway(again));
  expect(await say(other, 'sleep 10; kubectl exec first -- cat /data/log')).toBe('precious');
  await say(
    other,
    `kubectl cordon $(kubectl get pod first -o jsonpath='{.spec.nodeName}'); kubectl delete pod first
kubectl apply -f - <<END
${podWith('second')}
END
kubectl wait --for=condition=Ready pod second --timeout=60s`,
  );
  expect(await say(other, 'kubectl exec second -- cat /data/log')).toBe('precious');
  expect(again.crashes).toEqual([]);
});

it('Longhorn completes a volume whose creation was interrupted', async () => {
  const { shell } = openLaptop({ cluster: '{"workers":1,"addons":{"longhorn":true}}', seed: 1, bootSeconds: 80 });
  // The API server has stored Longhorn's Volume, but its answer was lost: the volume has neither replicas nor a status.
  await say(
    shell,
    `kubectl -n longhorn-system scale deployment csi-provisioner --replicas=0; sleep 40
kubectl apply -f - <<END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
END
name=pvc-$(kubectl get pvc data -o jsonpath='{.metadata.uid}')
kubectl apply -f - <<END
{apiVersion: longhorn.io/v1beta2, kind: Volume, metadata: {name: $name, namespace: longhorn-system}, spec: {size: "1073741824", numberOfReplicas: 3, accessMode: rwo}}
---
${podWith('first')}
END
kubectl -n longhorn-system scale deployment csi-provisioner --replicas=1`,
  );
  expect(await say(shell, 'kubectl wait --for=condition=Ready pod first --timeout=120s')).toBe(
    'pod/first condition met',
  );
});
