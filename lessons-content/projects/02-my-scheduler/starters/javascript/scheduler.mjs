import { setTimeout as sleep } from 'node:timers/promises';
import * as k8s from '@kubernetes/client-node';

// Each trial sets KUBECONFIG. Without it the program ends, and does not fall back to your real cluster.
if (!process.env.KUBECONFIG) throw new Error('KUBECONFIG is not set');
const config = new k8s.KubeConfig();
config.loadFromFile(process.env.KUBECONFIG);
const core = config.makeApiClient(k8s.CoreV1Api);

async function schedule() {
  const pods = await core.listNamespacedPod({ namespace: 'default', fieldSelector: 'spec.nodeName=' });
  for (const pod of pods.items) {
    console.log(pod.metadata.name, 'has no node');
    // Each call takes one object, as in core.createNamespacedBinding({ namespace, body }).
    // Amounts of CPU are strings: '2' is two cores, and '500m' is half of one.
  }
}

for (;;) {
  await schedule().catch((error) => console.error(error.body ?? error.stack));
  await sleep(1000);
}
