/** Pages of the kubelet's server that need no answer from the runtime. @source pkg/kubelet/server/server.go, pkg/kubelet/kubelet.go GetRunningPods */

import type { Io } from '../../kernel/io.ts';
import type { HttpRequest, HttpResponse } from '../api/http.ts';
import { criLogLine } from '../api/protocols/cri.ts';
import { logDirectory } from './containers/container-config.ts';
import type { KubeletMemory } from './memory.ts';

export const PAGE_NOT_FOUND: HttpResponse = { status: 404, body: '404 page not found\n' };

const CHECKS = ['ping', 'log', 'syncloop'];

export function healthPage({ path, query }: HttpRequest): HttpResponse {
  const [, , check] = path.split('/');
  if (check !== undefined) return CHECKS.includes(check) ? { status: 200, body: 'ok' } : PAGE_NOT_FOUND;
  const report = `${CHECKS.map((name) => `[+]${name} ok\n`).join('')}healthz check passed\n`;
  return { status: 200, body: query?.['verbose'] === undefined ? 'ok' : report };
}

/** `/pods`: the pods that are bound to the node. */
export function podsPage(me: KubeletMemory): HttpResponse {
  return podList([...me.pods.values()].map(({ pod, status }) => (status === undefined ? pod : { ...pod, status })));
}

/** `/runningpods`: only what the runtime knows of the containers that run. */
export function runningPodsPage(me: KubeletMemory): HttpResponse {
  const items = [...me.pods.values()].map(({ pod: { metadata }, uid, containers }) => {
    const running = containers.flatMap(({ name, current }) =>
      current?.state === 'CONTAINER_RUNNING' ? [{ name, image: current.config.imageRef, resources: {} }] : [],
    );
    return {
      metadata: { name: metadata.name, namespace: metadata.namespace, uid },
      spec: { containers: running },
      status: {},
    };
  });
  return podList(items.filter(({ spec }) => spec.containers.length > 0));
}

function podList(items: readonly object[]): HttpResponse {
  return { status: 200, body: { apiVersion: 'v1', kind: 'PodList', metadata: {}, items } };
}

/** Serves the files in /var/log, as Go's http.FileServer does. */
export function nodeLog(me: KubeletMemory, io: Io, path: string): HttpResponse {
  const place = `/var/log${path}`.replace(/\/+$/, '');
  if (place === '/var/log/syslog') return { status: 501, body: `not simulated: kubelet /logs${path}` };
  const linked = containerLinks(me);
  const lines = io.readLog(linked.get(place) ?? place);
  const content = lines.length > 0 || linked.has(place) ? lines.map(criLogLine).join('') : io.readFile(place);
  if (content !== undefined) return { status: 200, body: content };
  const logs = [...io.logNames(), ...linked.keys()].filter((name) => name.startsWith(`${place}/`));
  const directories = logs.flatMap((name) => /^([^/]+\/)/.exec(name.slice(place.length + 1))?.[1] ?? []);
  const files = logs.map((name) => name.slice(place.length + 1)).filter((name) => !name.includes('/'));
  const listed = io.listNames(place).map((name) => (io.isDirectory(`${place}/${name}`) ? `${name}/` : name));
  const names = [...new Set([...listed, ...directories, ...files])].sort();
  if (names.length === 0 && !io.isDirectory(place)) return PAGE_NOT_FOUND;
  const links = names.map((name) => `<a href="${name}">${name}</a>\n`);
  const head = '<!doctype html>\n<meta name="viewport" content="width=device-width">\n';
  return { status: 200, body: `${head}<pre>\n${links.join('')}</pre>\n` };
}

/** The links in /var/log/containers → the logs to which they lead. */
function containerLinks(me: KubeletMemory): ReadonlyMap<string, string> {
  const links = new Map<string, string>();
  for (const { pod, containers } of me.pods.values())
    for (const { name, current, previous } of containers)
      for (const instance of [current, previous]) {
        if (instance === undefined) continue;
        const link = `/var/log/containers/${pod.metadata.name}_${pod.metadata.namespace}_${name}-${instance.id}.log`;
        links.set(link, `${logDirectory(pod)}/${instance.config.logPath}`);
      }
  return links;
}
