/** Requests of kubeadm to an API server. */

import { pathOf } from '../../../../sim/cluster/bootstrap/kubeadm.machine.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import type { ConnectionTarget, HttpRequest } from '../../../../sim/k8s/kubectl/client.ts';
import { KubectlError, StatusError } from '../../../../sim/k8s/kubectl/errors.ts';
import { urlOf } from '../../../../sim/k8s/kubectl/request-log.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { list, record, text } from '../../../../sim/lib/fields.ts';
import { isRecord, type JsonObject } from '../../../../sim/lib/is-record.ts';
import { steadyRegex } from '../../../../sim/lib/regex/steady-regex.ts';
import { KUBERNETES_VERSION } from '../../../../sim/lib/versions/releases.ts';
import type { CommandIo } from '../../context/command.ts';
import { perform } from '../../gateway/perform.ts';
import { contextOf } from '../kubectl.ts';
import { until } from './until.ts';
import { wrapError } from './workflow.ts';

export interface ClusterClient {
  /** @throws StatusError, or KubectlError if the server does not answer */
  request(request: HttpRequest): Promise<JsonObject>;
}

export function clientTo(io: CommandIo, target: ConnectionTarget): ClusterClient {
  const connection = contextOf(io, `kubeadm/${KUBERNETES_VERSION}`).connect(target);
  return {
    async request(request) {
      const answer = await perform(connection.request({ timeoutMs: 10_000, ...request }));
      if ('error' in answer) {
        const url = urlOf(target.server, { path: request.path, query: { timeout: '10s' } });
        const verb = request.method.charAt(0) + request.method.slice(1).toLowerCase();
        throw new KubectlError(`${verb} "${url}": ${answer.error}`);
      }
      const body = isRecord(answer.body) ? answer.body : {};
      if (answer.status >= 400)
        throw isRecord(answer.body) ? new StatusError(body) : new KubectlError(String(answer.body));
      return body;
    },
  };
}

/** The client of a kubeconfig file. @param server  `host:port` to use instead of the one in the file */
export async function clientOf(io: CommandIo, path: string, server?: string): Promise<ClusterClient> {
  if (!(await io.fs.exists(path)))
    throw new KubectlError(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
  const content = await io.fs.readFile(path);
  const data = (name: string) => decodeBase64(steadyRegex(`${name}: (\\S+)`).exec(content)?.[1] ?? '') ?? '';
  const file = async (name: string) => {
    const found = steadyRegex(`${name}: (\\S+)`).exec(content)?.[1];
    return found !== undefined && (await io.fs.exists(found)) ? io.fs.readFile(found) : '';
  };
  return clientTo(io, {
    server: server === undefined ? (/server: (\S+)/.exec(content)?.[1] ?? '') : `https://${server}`,
    certificateAuthority: data('certificate-authority-data'),
    clientCertificate: data('client-certificate-data') || (await file('client-certificate')),
    clientKey: data('client-key-data') || (await file('client-key')),
  });
}

const RETRY_MS = 500;
const TIMEOUT_MS = 60_000;

/** Creates objects, or replaces those that exist, in this order. Retries for a minute, because the API server may still be starting. */
export async function createOrUpdate(
  io: CommandIo,
  client: ClusterClient,
  objects: readonly KubeObject[],
): Promise<void> {
  for (const object of objects) {
    let problem: unknown;
    const tookMs = await until(io, TIMEOUT_MS, RETRY_MS, () =>
      createOrReplace(client, object).then(
        () => true,
        (error: unknown) => {
          problem = error;
          return false;
        },
      ),
    );
    if (tookMs === undefined)
      wrapError(`unable to create or update the ${object.kind} ${object.metadata.name}`)(problem);
  }
}

async function createOrReplace(client: ClusterClient, object: KubeObject): Promise<void> {
  const path = pathOf(object);
  const isService = object.kind === 'Service';
  try {
    await client.request({ method: 'POST', path, body: object });
  } catch (error) {
    // The API server checks whether the address of a Service is free before it notices that the Service exists.
    const expected = isService ? ['AlreadyExists', 'Invalid'] : ['AlreadyExists'];
    if (!(error instanceof StatusError) || !expected.includes(error.reason)) throw error;
    await client.request({
      method: isService ? 'PATCH' : 'PUT',
      path: `${path}/${object.metadata.name}`,
      body: object,
      ...(isService && { contentType: 'application/merge-patch+json' }),
    });
  }
}

/** The data of a ConfigMap. Tries again for a moment, because a load balancer may have chosen a server that has just stopped. */
export async function readConfigMap(
  io: CommandIo,
  client: ClusterClient,
  name: string,
  namespace = 'kube-system',
): Promise<JsonObject> {
  const path = `/api/v1/namespaces/${namespace}/configmaps/${name}`;
  for (let attempt = 0; ; attempt++) {
    try {
      return record(await client.request({ method: 'GET', path }), 'data');
    } catch (error) {
      if (!(error instanceof KubectlError) || attempt === 7) throw error;
      await io.gateway.sleep(50, io.signal);
    }
  }
}

/** Labels and taints of a control plane, added to those that the node has. @source cmd/kubeadm/app/phases/markcontrolplane */
export async function markControlPlane(
  io: CommandIo,
  client: ClusterClient,
  name: string,
  taints: readonly JsonObject[],
): Promise<void> {
  const labels = ['node-role.kubernetes.io/control-plane', 'node.kubernetes.io/exclude-from-external-load-balancers'];
  io.stdout(
    `[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [${labels.join(' ')}]\n`,
  );
  if (taints.length > 0)
    io.stdout(
      `[mark-control-plane] Marking the node ${name} as control-plane by adding the taints [${taints.map(taintText).join(' ')}]\n`,
    );
  let problem = '';
  const path = `/api/v1/nodes/${name}`;
  const tookMs = await until(io, TIMEOUT_MS, RETRY_MS, async () => {
    try {
      const node = await client.request({ method: 'GET', path });
      const existing = list(node, 'spec', 'taints').filter(isRecord);
      const added = taints.filter((taint) => !existing.some((other) => taintText(other) === taintText(taint)));
      await client.request({
        method: 'PATCH',
        path,
        body: {
          metadata: { labels: Object.fromEntries(labels.map((label) => [label, ''])) },
          spec: { taints: [...existing, ...added] },
        },
        contentType: 'application/strategic-merge-patch+json',
      });
      return true;
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      problem = error.message;
      return false;
    }
  });
  if (tookMs === undefined) throw new KubectlError(problem);
}

function taintText(taint: JsonObject): string {
  const value = text(taint, 'value');
  return `${text(taint, 'key')}${value === '' ? '' : `=${value}`}:${text(taint, 'effect')}`;
}
