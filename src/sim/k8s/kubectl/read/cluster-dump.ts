/**
 * `kubectl cluster-info dump`: the nodes, and the workloads, events and logs of some namespaces.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go
 */

import { nameOf, objects, text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { inGoOrder } from '../../api/encoding/encode.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, StatusError } from '../errors.ts';
import { outputPrinter } from '../output/printers.ts';
import { resolvePath } from '../paths.ts';
import { type Session, withoutStatusBody } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';

/** Files for each namespace, in the order in which they are written. */
const types = {
  events: 'events',
  'replication-controllers': 'replicationcontrollers',
  services: 'services',
  daemonsets: 'daemonsets.apps',
  deployments: 'deployments.apps',
  replicasets: 'replicasets.apps',
  pods: 'pods',
};

function* clusterInfoDump(session: Session): Task<undefined> {
  const { flags, context } = session;
  const print = yield* outputPrinter(session, { typed: true });
  const output = flags.text('output');
  const extension = output === 'json' || output === 'yaml' ? output : 'txt';
  const directory = flags.text('output-directory');
  const toFiles = directory !== '' && directory !== '-';
  const write = function* (name: string, content: string): Task<void> {
    if (toFiles)
      yield* (context.fs.writePrivateFile ?? context.fs.writeFile)(
        resolvePath(context, `${directory}/${name}`),
        content,
      );
    else session.out(content);
  };
  const dump = function* (type: string, namespace: string, name: string) {
    const list = yield* session.object({ method: 'GET', path: pathOf(yield* session.mapping(type), namespace) });
    if (output === 'name')
      throw new KubectlError(`list types are not supported by name printing: *v1.${text(list, 'kind')}`);
    const ordered = inGoOrder(list);
    yield* write(`${name}.${extension}`, print?.(isRecord(ordered) ? ordered : list) ?? '');
    return objects(list, 'items');
  };
  yield* dump('nodes', '', 'nodes');
  for (const namespace of yield* namespacesOf(session)) {
    let pods: readonly JsonObject[] = [];
    for (const [name, type] of Object.entries(types)) pods = yield* dump(type, namespace, `${namespace}/${name}`);
    for (const pod of pods) {
      const containers = [...objects(pod, 'spec', 'initContainers'), ...objects(pod, 'spec', 'containers')];
      let logs = '';
      for (const container of containers)
        logs += yield* logOf(session, namespace, nameOf(pod), text(container, 'name'));
      yield* write(`${namespace}/${nameOf(pod)}/logs.txt`, logs);
    }
  }
  if (toFiles) session.out(`Cluster info dumped to ${directory}\n`);
  return undefined;
}

function* namespacesOf(session: Session): Task<readonly string[]> {
  const { flags } = session;
  if (flags.is('all-namespaces')) {
    const path = pathOf(yield* session.mapping('namespaces'), '');
    return objects(yield* session.object({ method: 'GET', path }), 'items').map(nameOf);
  }
  const named = flags.list('namespaces');
  return named.length === 0 ? ['kube-system', session.namespace] : named;
}

function* logOf(session: Session, namespace: string, pod: string, container: string): Task<string> {
  const path = pathOf(yield* session.mapping('pods'), namespace, pod, 'log');
  const frame = (word: string): string =>
    `==== ${word} logs for container ${container} of pod ${namespace}/${pod} ====\n`;
  const log = yield* catching(session.request({ method: 'GET', path, query: { container } }), (failure) => {
    const error = withoutStatusBody(failure);
    if (!(error instanceof KubectlError)) throw error;
    return `Request log error: ${error.message}${error instanceof StatusError ? ` (get pods ${pod})` : ''}\n`;
  });
  return `${frame('START')}${typeof log === 'string' ? log : ''}${frame('END')}`;
}

export const clusterInfoDumpCommand: Subcommand = {
  name: 'dump',
  short: 'Dump relevant information for debugging and diagnosis',
  usage: 'kubectl cluster-info dump [flags] [options]',
  examples: [
    [
      'Save the nodes, and the workloads and logs of one namespace, in a directory',
      'kubectl cluster-info dump --namespaces=default --output-directory=dump',
    ],
  ],
  flags: [
    'allow-missing-template-keys=true',
    "o output='json'",
    'show-managed-fields=false',
    "template=''",
    'A all-namespaces=false',
    'namespaces=[]',
    "output-directory=''",
    'pod-running-timeout=20s',
  ],
  run: clusterInfoDump,
};
