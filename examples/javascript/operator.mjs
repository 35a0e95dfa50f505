// An operator that creates a Deployment for each Website, and copies its readiness into the status. It knows nothing about the simulation.
import { AppsV1Api, CustomObjectsApi, makeInformer } from '@kubernetes/client-node';

const websites = { group: 'example.com', version: 'v1', plural: 'websites', namespace: 'default' };
const { namespace } = websites;

export async function startOperator(config) {
  const apps = config.makeApiClient(AppsV1Api);
  const custom = config.makeApiClient(CustomObjectsApi);
  const sites = makeInformer(config, '/apis/example.com/v1/namespaces/default/websites', () =>
    custom.listNamespacedCustomObject(websites),
  );
  const deployments = makeInformer(config, '/apis/apps/v1/namespaces/default/deployments', () =>
    apps.listNamespacedDeployment({ namespace }),
  );

  async function reconcile(name) {
    const site = sites.get(name, namespace);
    if (!site) return;
    const deployment = deployments.get(name, namespace);
    if (!deployment) return apps.createNamespacedDeployment({ namespace, body: deploymentOf(site) });
    const ready = deployment.status?.readyReplicas === site.spec.replicas;
    if (site.status?.ready === ready) return;
    const body = [{ op: 'add', path: '/status', value: { ready } }];
    await custom.patchNamespacedCustomObjectStatus({ ...websites, name, body });
  }

  let retry;
  const handle = ({ metadata }) =>
    reconcile(metadata.name).catch(() => {
      retry = setTimeout(() => handle({ metadata }), 30_000);
    });
  for (const informer of [sites, deployments]) {
    informer.on('change', handle);
    await informer.start();
  }
  return async () => {
    clearTimeout(retry);
    await Promise.all([sites.stop(), deployments.stop()]);
  };
}

function deploymentOf({ metadata: { name, uid }, spec: { image, replicas } }) {
  const owner = { apiVersion: 'example.com/v1', kind: 'Website', name, uid, controller: true };
  const labels = { website: name };
  const containers = [{ name: 'web', image, readinessProbe: { httpGet: { port: 8080 } } }];
  return {
    metadata: { name, ownerReferences: [owner] },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
  };
}
