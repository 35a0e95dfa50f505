/** What a stand-in for a program that is not simulated must do to satisfy the pod: the ports on which it listens, and whether it exits. */
import type { ContainerConfig } from '../../api/protocols/cri.ts';
import type { Container, Pod } from '../../api/types.ts';
import type { ContainerKind } from '../pods/worker.ts';
import { containerPort } from './http-get.ts';

export function expectedOf(pod: Pod, spec: Container, kind: ContainerKind): Pick<ContainerConfig, 'expected'> {
  const ports = (spec.ports ?? [])
    .filter(({ protocol = 'TCP' }) => protocol === 'TCP')
    .map((port) => port.containerPort);
  for (const probe of [spec.startupProbe, spec.readinessProbe, spec.livenessProbe]) {
    const portOrName = probe?.httpGet?.port ?? probe?.tcpSocket?.port ?? probe?.grpc?.port;
    const port = portOrName === undefined ? undefined : containerPort(spec, portOrName);
    if (typeof port === 'number') ports.push(port);
  }
  const isJob = pod.metadata.ownerReferences?.some((owner) => owner.kind === 'Job') === true;
  const ends = kind === 'init' ? 'init' : kind === 'ephemeral' ? 'debug' : isJob && kind === 'main' ? 'job' : undefined;
  return ports.length === 0 && ends === undefined ? {} : { expected: { ports: [...new Set(ports)], ends } };
}
