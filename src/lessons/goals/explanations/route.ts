/** Names the object that decides where a failed request goes. */
import { objects, text } from '../../../sim/lib/fields.ts';
import type { ClusterView } from '../cluster-view.ts';
import { partsOfUrl } from '../fetch-url.ts';
import type { Sentence } from '../findings.ts';

/** @returns undefined unless the URL names the host of an Ingress, or a pod of a StatefulSet by another Service than its own */
export function explainRoute(cluster: ClusterView, url: string, namespace: string): Sentence | undefined {
  const host = partsOfUrl(url)?.name ?? '';
  const [, set, service] = /^([\w-]+)-\d+\.([\w-]+)$/.exec(host) ?? [];
  const statefulSet = set && cluster.named(`statefulset/${namespace}/${set}`);
  const serviceName = text(statefulSet, 'spec', 'serviceName') || '""';
  if (statefulSet && serviceName !== service) return (words) => words.hasServiceName(serviceName);
  const routes = cluster
    .all('ingresses')
    .flatMap((ingress) => objects(ingress, 'spec', 'rules'))
    .filter((rule) => rule['host'] === host)
    .flatMap((rule) => objects(rule, 'http', 'paths'))
    .map((path) => {
      const backend = (...fields: string[]) => text(path, 'backend', 'service', ...fields);
      const exact = path['pathType'] === 'Exact' ? ' (Exact)' : '';
      return `${text(path, 'path')}${exact} → ${backend('name')}:${backend('port', 'number') || backend('port', 'name')}`;
    });
  return routes.length === 0 ? undefined : () => `Ingress: ${routes.join(', ')}.`;
}
