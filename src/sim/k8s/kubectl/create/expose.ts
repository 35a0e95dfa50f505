/**
 * `kubectl expose`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/expose/expose.go
 */

import { at, integer, objects, record, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { dryRunOf, resultPrinter } from '../change/changes.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { atoi, expressionsText } from './create-generators.ts';
import { labelsIn } from './generated-parts.ts';
import { createObject, overridden } from './run.ts';

interface Port {
  readonly port: number;
  readonly protocol: string;
}

function* expose(session: Session): Task<undefined> {
  const { flags } = session;
  const print = yield* resultPrinter(session, true);
  const { selector: _ignored, ...query } = queryOf(session, flags.args);
  const { infos, errors } = yield* select(session, { ...query, latest: true });
  const failures = [...errors];
  for (const info of infos) {
    yield* collect(failures, function* () {
      const service = overridden(session, serviceFor(session, info));
      if (dryRunOf(session) !== 'client') print(yield* createObject(session, service), 'exposed');
      else
        print(
          session.explicitNamespace ? withField(service, ['metadata', 'namespace'], session.namespace) : service,
          'exposed',
        );
    });
  }
  throwAll(failures);
  return undefined;
}

function serviceFor(session: Session, info: ResourceInfo): JsonObject {
  const { flags } = session;
  if (!['Service', 'Pod', 'Deployment', 'ReplicaSet', 'ReplicationController'].includes(info.resource.kind)) {
    const { kind, group } = info.resource;
    throw new KubectlError(`cannot expose a ${group === '' ? kind : `${kind}.${group}`}`);
  }
  const selector = flags.text('selector') === '' ? selectorOf(info) : labelsIn(flags.text('selector'));
  const affinity = flags.text('session-affinity');
  if (!['', 'None', 'ClientIP'].includes(affinity)) throw new KubectlError(`unknown session affinity: ${affinity}`);
  const found = portsOf(info);
  const headless = flags.text('cluster-ip') === 'None';
  let ports =
    flags.text('port') === ''
      ? found
      : flags
          .text('port')
          .split(',')
          .map((each) => ({ port: atoi(each), protocol: protocolOf(found, Number(each)) }));
  if (flags.text('protocol') !== '') ports = ports.map((port) => ({ ...port, protocol: flags.text('protocol') }));
  if (ports.length === 0 && !headless) throw new KubectlError("couldn't find port via --port flag or introspection");
  const labels =
    flags.text('labels') === '' ? record(info.object, 'metadata', 'labels') : labelsIn(flags.text('labels'));
  const targetPort = flags.text('target-port');
  const spec: JsonObject = {
    ...(ports.length === 0
      ? {}
      : {
          ports: ports.map(({ port, protocol }, i) => ({
            ...(ports.length > 1 ? { name: `port-${i + 1}` } : {}),
            protocol,
            port,
            targetPort: targetPort === '' ? port : /^\d+$/.test(targetPort) ? Number(targetPort) : targetPort,
          })),
        }),
    selector,
    ...(flags.text('cluster-ip') === '' ? {} : { clusterIP: flags.text('cluster-ip') }),
    ...(flags.text('type') === '' ? {} : { type: flags.text('type') }),
    ...(flags.text('external-ip') === '' ? {} : { externalIPs: [flags.text('external-ip')] }),
    ...(affinity === '' ? {} : { sessionAffinity: affinity }),
    ...(flags.text('type') === 'LoadBalancer' && flags.text('load-balancer-ip') !== ''
      ? { loadBalancerIP: flags.text('load-balancer-ip') }
      : {}),
  };
  const name = flags.text('name') || info.name.slice(0, 63);
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...(Object.keys(labels).length === 0 ? {} : { labels }) },
    spec,
    status: { loadBalancer: {} },
  };
}

function protocolOf(found: readonly Port[], port: number): string {
  return found.find((each) => each.port === port)?.protocol ?? 'TCP';
}

function selectorOf(info: ResourceInfo): JsonObject {
  const failure = (why: string): KubectlError =>
    new KubectlError(`couldn't retrieve selectors via --selector flag or introspection: ${why}`);
  const spec = record(info.object, 'spec');
  if (info.resource.kind === 'Pod') {
    const labels = record(info.object, 'metadata', 'labels');
    if (Object.keys(labels).length === 0) throw failure('the pod has no labels and cannot be exposed');
    return labels;
  }
  if (info.resource.kind === 'Service' || info.resource.kind === 'ReplicationController') {
    const selector = record(spec, 'selector');
    if (Object.keys(selector).length === 0) throw failure('the service has no pod selector set');
    return selector;
  }
  if (objects(spec, 'selector', 'matchExpressions').length > 0)
    throw failure(
      `couldn't convert expressions - "${expressionsText(at(spec, 'selector', 'matchExpressions'), true)}" to map-based selector format`,
    );
  return record(spec, 'selector', 'matchLabels');
}

function portsOf(info: ResourceInfo): Port[] {
  if (info.resource.kind === 'Service') {
    return objects(info.object, 'spec', 'ports').map((port) => ({
      port: integer(port, 'port'),
      protocol: text(port, 'protocol') || 'TCP',
    }));
  }
  const spec =
    info.resource.kind === 'Pod' ? record(info.object, 'spec') : record(info.object, 'spec', 'template', 'spec');
  return objects(spec, 'containers').flatMap((container) =>
    objects(container, 'ports').map((port) => ({
      port: integer(port, 'containerPort'),
      protocol: text(port, 'protocol') || 'TCP',
    })),
  );
}

export const exposeCommand: Subcommand = {
  name: 'expose',
  short: 'Take a replication controller, service, deployment or pod and expose it as a new Kubernetes service',
  usage:
    'kubectl expose (-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type] [options]',
  examples: [
    [
      'Create a Service for a Deployment, from port 8080 to port 80 of its pods',
      'kubectl expose deployment web --name=front --port=8080 --target-port=80',
    ],
    ['Also open a port on every node', 'kubectl expose deployment web --name=public --port=80 --type=NodePort'],
    ['Make a headless Service', 'kubectl expose deployment web --name=peers --port=80 --cluster-ip=None'],
    ['Only print the Service for a pod', 'kubectl expose pod menu --port=80 --dry-run=client -o yaml'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    "cluster-ip=''",
    "dry-run='none'",
    "external-ip=''",
    "field-manager='kubectl-expose'",
    "l labels=''",
    "load-balancer-ip=''",
    "name=''",
    "override-type='merge'",
    "overrides=''",
    "port=''",
    "protocol=''",
    'save-config=false',
    "selector=''",
    "session-affinity=''",
    "target-port=''",
    "type=''",
    '!record=false',
  ],
  flagHelp: {
    'cluster-ip': "ClusterIP for the service; empty picks one, 'None' makes it headless.",
    protocol: 'Network protocol of the service; TCP by default.',
  },
  flagValues: { type: ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'] },
  completes: 'resource',
  run: expose,
};
