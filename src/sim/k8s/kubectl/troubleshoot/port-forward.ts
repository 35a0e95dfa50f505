/**
 * `kubectl port-forward`: resolves the pod and its ports, and starts a process that listens on this machine.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/portforward/portforward.go, pkg/util/service_port.go, pod_port.go
 */

import { nameOf, namespaceOf, objects, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, notSimulated, usageError } from '../errors.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { oneObject, podFor } from './target-pod.ts';

function* portForward(session: Session): Task<number> {
  const { flags, connection } = session;
  const [target = '', ...wanted] = flags.args;
  if (wanted.length === 0)
    throw usageError(session.command, 'TYPE/NAME and list of ports are required for port-forward');
  const info = yield* oneObject(session, { args: [target] });
  const found = yield* podFor(session, info);
  const service = info.resource.kind === 'Service' ? info.object : undefined;
  const ports = wanted.map((port) => translated(port, found, service));
  const resource = yield* session.mapping('pods');
  const namespace = namespaceOf(found) || session.namespace;
  const phase = text(yield* session.get(resource, namespace, nameOf(found)), 'status', 'phase');
  if (phase !== 'Running')
    throw new KubectlError(`unable to forward port because pod is not running. Current status=${phase}`);
  if (connection.forward === undefined) throw notSimulated('port-forward');
  const problem = yield* connection.forward({
    path: pathOf(resource, namespace, nameOf(found), 'portforward'),
    headers: session.headers,
    addresses: addressesOf(flags.changed('address') ? flags.list('address') : ['localhost']),
    ports: ports.map(parsed),
    args: ['port-forward', ...flags.args],
    stdout: (output) => session.out(output),
    stderr: (output) => session.err(output),
  });
  if (problem !== undefined) throw new KubectlError(problem);
  return 0;
}

/** Resolves named and Service ports to ports of the pod: `8080:http` → `8080:80`. */
function translated(port: string, pod: JsonObject, service: JsonObject | undefined): string {
  const parts = port.split(':');
  const [first = ''] = parts;
  const [local, remote] = parts.length === 2 ? [first, parts[1] ?? ''] : [first, first];
  const isNumber = /^[+-]?\d+$/.test(remote);
  if (service === undefined) {
    if (remote === '') throw new KubectlError('remote port cannot be empty');
    const number = isNumber ? remote : String(containerPort(pod, remote));
    refuseUdp(podPorts(pod), 'containerPort', Number(number), remote);
    return local === remote ? number : `${local}:${number}`;
  }
  const declared = objects(service, 'spec', 'ports');
  const named = isNumber ? undefined : declared.find((each) => text(each, 'name') === remote);
  if (!isNumber && named === undefined)
    throw new KubectlError(`Service '${nameOf(service)}' does not have a named port '${remote}'`);
  const number = Number(named?.['port'] ?? remote);
  refuseUdp(declared, 'port', number, remote);
  const own = declared.find((each) => each['port'] === number);
  if (own === undefined) throw new KubectlError(`Service ${nameOf(service)} does not have a service port ${number}`);
  const targetPort = text(service, 'spec', 'clusterIP') === 'None' ? number : own['targetPort'] || number;
  const podPort = typeof targetPort === 'string' ? containerPort(pod, targetPort) : Number(targetPort);
  return `${local === remote ? number : local}:${podPort}`;
}

function podPorts(pod: JsonObject): JsonObject[] {
  return ['containers', 'initContainers'].flatMap((list) =>
    objects(pod, 'spec', list).flatMap((container) => objects(container, 'ports')),
  );
}

function containerPort(pod: JsonObject, name: string): number {
  const found = podPorts(pod).find((port) => text(port, 'name') === name);
  if (found === undefined) throw new KubectlError(`Pod '${nameOf(pod)}' does not have a named port '${name}'`);
  return Number(found['containerPort']);
}

function refuseUdp(ports: readonly JsonObject[], field: string, number: number, written: string): void {
  const protocols = ports.filter((port) => port[field] === number).map((port) => text(port, 'protocol'));
  if (protocols.includes('UDP') && !protocols.includes('TCP'))
    throw new KubectlError(`UDP protocol is not supported for ${written}`);
}

function parsed(port: string): { readonly local: number; readonly remote: number } {
  const parts = port.split(':');
  const [first = '', second = first] = parts;
  const local = portNumber('local', first === '' && parts.length === 2 ? '0' : first);
  const remote = portNumber('remote', second);
  if (remote === 0) throw new KubectlError('remote port must be > 0');
  return { local, remote };
}

function portNumber(side: 'local' | 'remote', written: string): number {
  const isNumber = /^\d+$/.test(written);
  if (isNumber && Number(written) <= 65_535) return Number(written);
  const why = isNumber ? 'value out of range' : 'invalid syntax';
  throw new KubectlError(
    `error parsing ${side} port '${written}': strconv.ParseUint: parsing ${JSON.stringify(written)}: ${why}`,
  );
}

function addressesOf(written: readonly string[]): string[] {
  const addresses = new Set<string>();
  for (const address of written) {
    if (address === 'localhost') for (const each of ['127.0.0.1', '::1']) addresses.add(each);
    else if (/^\d+(\.\d+){3}$/.test(address) || /^[\da-f]*:[\da-f:.]*$/i.test(address)) addresses.add(address);
    else throw new KubectlError(`${address} is not a valid IP`);
  }
  return [...addresses].sort();
}

export const portForwardCommand: Subcommand = {
  name: 'port-forward',
  short: 'Forward one or more local ports to a pod',
  usage: 'kubectl port-forward TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]',
  examples: [
    ['Reach port 80 of a pod at localhost:8080, until Ctrl-C', 'kubectl port-forward pod/menu 8080:80'],
    ['Reach one pod behind a Service, until Ctrl-C', 'kubectl port-forward service/web 8080:80'],
  ],
  flags: ['address=[localhost]', 'pod-running-timeout=1m0s'],
  completes: 'pod',
  run: portForward,
};
