import { setTimeout as sleep } from 'node:timers/promises';
import * as k8s from '@kubernetes/client-node';

// Each trial sets KUBECONFIG. Without it the program ends, and does not fall back to your real cluster.
if (!process.env.KUBECONFIG) throw new Error('KUBECONFIG is not set');
const config = new k8s.KubeConfig();
config.loadFromFile(process.env.KUBECONFIG);
const apps = config.makeApiClient(k8s.AppsV1Api);

async function reconcile() {
  const replicaSets = await apps.listNamespacedReplicaSet({ namespace: 'default' });
  for (const replicaSet of replicaSets.items) {
    console.log(replicaSet.metadata.name, 'wants', replicaSet.spec.replicas);
    // Pods are in k8s.CoreV1Api. The items of a list have no kind and no apiVersion.
    // This client sends every patch as a JSON Patch. For a merge patch, give the call this second argument:
    //   k8s.setHeaderOptions('Content-Type', k8s.PatchStrategy.MergePatch)
  }
}

for (;;) {
  await reconcile().catch((error) => console.error(error.body ?? error.stack));
  await sleep(1000);
}
