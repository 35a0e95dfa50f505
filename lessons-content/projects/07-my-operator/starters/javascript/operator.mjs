import { setTimeout as sleep } from 'node:timers/promises';
import * as k8s from '@kubernetes/client-node';

// Each trial sets KUBECONFIG. Without it the program ends, and does not fall back to your real cluster.
if (!process.env.KUBECONFIG) throw new Error('KUBECONFIG is not set');
const config = new k8s.KubeConfig();
config.loadFromFile(process.env.KUBECONFIG);
const custom = config.makeApiClient(k8s.CustomObjectsApi);
const websites = { group: 'example.com', version: 'v1', namespace: 'default', plural: 'websites' };

async function reconcile() {
  for (const website of (await custom.listNamespacedCustomObject(websites)).items) {
    console.log(website.metadata.name, 'should say', website.spec.text);
    // Built-in objects are in k8s.AppsV1Api and k8s.CoreV1Api. A refused call throws, with the status in error.code.
    // This client sends every patch as a JSON Patch. For a merge patch, give the call this second argument:
    //   k8s.setHeaderOptions('Content-Type', k8s.PatchStrategy.MergePatch)
  }
}

for (;;) {
  await reconcile().catch((error) => console.error(error.body ?? error.stack));
  await sleep(1000);
}
