/**
 * `--dry-run`: files go to a temporary directory, and requests that would change the cluster are only printed.
 * @source cmd/kubeadm/app/util/apiclient/dryrun.go, app/util/dryrun/dryrun.go
 */

import { parseApiPath } from '../../../../sim/k8s/api/path.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import { logPrefix } from '../../../../sim/k8s/kubectl/request-log.ts';
import { isRecord, type JsonObject } from '../../../../sim/lib/is-record.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import type { CommandIo } from '../../context/command.ts';
import type { ClusterClient } from './cluster-client.ts';
import type { Directories } from './node-files.ts';

/** @param command  part of the directory's name, such as `init` or `upgrade-apply` */
export function dryRunDirectories(io: CommandIo, command: string): Directories {
  const variable = `KUBEADM_${command === 'init' ? 'INIT' : 'UPGRADE'}_DRYRUN_DIR`;
  const given = io.env.get(variable) ?? '';
  const path =
    given === '' ? `/etc/kubernetes/tmp/kubeadm-${command}-dryrun${io.gateway.world.now}` : resolvePath(io.cwd, given);
  if (given === '')
    io.stderr(
      `${logPrefix('W', io.gateway.now(io.host))} constants.go:631] Using dry-run directory ${path}. To override it, set the environment variable ${variable}\n`,
    );
  return { pki: path, kubeconfigs: path, manifests: path, kubelet: path };
}

export function printFile(io: CommandIo, path: string, content: string): void {
  io.stdout(`[dryrun] Would write file "${path}" with content:\n${content}`);
}

const VERBS: Readonly<Record<string, string>> = { POST: 'CREATE', PUT: 'UPDATE' };

/** Prints every request. Only reads are sent. @param real  undefined for `kubeadm init`, whose cluster does not exist yet */
export function dryRunClient(io: CommandIo, real?: ClusterClient): ClusterClient {
  const attach = (object: JsonObject) => {
    io.stdout(`[dryrun] Attached object:\n${toYaml(object)}\n`);
    return object;
  };
  return {
    async request(request) {
      const path = parseApiPath(request.path);
      if (path.type !== 'resource') return (await real?.request(request)) ?? {};
      const { group, version, resource, name, namespace = '' } = path;
      const isRead = request.method === 'GET';
      const verb = isRead && name === '' ? 'LIST' : (VERBS[request.method] ?? request.method);
      io.stdout(
        `[dryrun] Would perform action ${verb} on resource "${resource}" in API group "${group || 'core'}/${version}"\n`,
      );
      if (verb === 'CREATE' || verb === 'UPDATE') return attach(isRecord(request.body) ? request.body : {});
      if (name !== '') io.stdout(`[dryrun] Resource name "${name}", namespace "${namespace}"\n`);
      // kubeadm waits for the Job that it has not created, and marks the Node that has not registered.
      if (resource === 'jobs') return attach(completeJob(name, namespace));
      if (resource === 'nodes' && name !== '' && (real === undefined || !isRead)) return attach(emptyNode(name));
      try {
        if (isRead && real !== undefined) return attach(await real.request(request));
      } catch (error) {
        if (error instanceof KubectlError) io.stdout(missing(verb));
        throw error;
      }
      if (isRead) io.stdout(missing(verb));
      return {};
    },
  };
}

function missing(verb: string): string {
  return `[dryrun] Real object does not exist. Attempting to ${verb} from followup reactors or from the fake client tracker\n`;
}

function completeJob(name: string, namespace: string): JsonObject {
  const status = { conditions: [{ status: '', type: 'Complete' }] };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name, namespace }, status };
}

function emptyNode(name: string): JsonObject {
  return { apiVersion: 'v1', kind: 'Node', metadata: { labels: { 'kubernetes.io/hostname': name }, name }, spec: {} };
}
