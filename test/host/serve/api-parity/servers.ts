/** The two API servers of the comparison. No controller, scheduler or kubelet changes the objects of either. */
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type RealServer, startRealApiServer } from '../../../../src/host/dev/bench/real-servers.ts';
import { serveCluster } from '../served-cluster.ts';
import type { Json } from './json.ts';
import { LATER_GATES } from './version-differences.ts';

export interface Answer {
  /** 0: the server did not answer. */
  readonly status: number;
  readonly body: Json;
  readonly warnings: readonly string[];
}

export interface ApiServer {
  send(method: string, path: string, body?: string): Promise<Answer>;
  end(): void;
}

export type Servers = Readonly<Record<'real' | 'ours', ApiServer>>;

export async function startReal(): Promise<ApiServer> {
  const server = await startRealApiServer({
    'allow-privileged': 'true',
    'feature-gates': LATER_GATES.map((gate) => `${gate}=true`).join(','),
    'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
  });
  if (typeof server === 'string') throw new Error(server);
  return connect(server);
}

export async function startOurs(): Promise<ApiServer> {
  const { world, endpoints, directory, end } = await serveCluster('single', { speed: 3 });
  for (const name of ['kube-controller-manager', 'kube-scheduler']) {
    world.inject({ type: 'fault', fault: { kind: 'pause', process: `cp-1/${name}` }, heal: false });
    world.inject({ type: 'remove-file', host: 'cp-1', path: `/etc/kubernetes/manifests/${name}.yaml` });
  }
  const read = (name: string) => readFileSync(join(directory, 'state', name), 'utf8');
  const tls = { ca: read('ca.crt'), cert: read('client.crt'), key: read('client.key') };
  return connect({ url: endpoints[0]?.server ?? '', tls, end });
}

function connect({ url, tls, end }: Pick<RealServer, 'url' | 'tls' | 'end'>): ApiServer {
  const agent = new Agent({ ...tls, keepAlive: true });
  const headers = { 'Content-Type': 'application/json', Accept: 'application/json' };
  return {
    send: (method, path, body) =>
      new Promise((resolve, reject) => {
        const sent = request(url + path, { method, headers, agent }, (response) => {
          const warnings = response.headersDistinct['warning'] ?? [];
          text(response)
            .then((all) =>
              resolve({
                status: response.statusCode ?? 0,
                body: all.startsWith('{') ? JSON.parse(all) : all,
                warnings,
              }),
            )
            .catch(reject);
        });
        sent.on('error', ({ message }) => resolve({ status: 0, body: message, warnings: [] }));
        sent.end(body);
      }),
    end() {
      agent.destroy();
      end();
    },
  };
}
