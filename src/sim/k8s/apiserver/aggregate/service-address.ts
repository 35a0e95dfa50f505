/**
 * Resolves a Service to the address the API server calls: its cluster IP, or one of its endpoints.
 * @source staging/src/k8s.io/apiserver/pkg/util/proxy/proxy.go ResolveCluster, ResolveEndpoint
 */
import { goQuote } from '../../../lib/go-quote.ts';
import type { Service, ServicePort } from '../../api/types.ts';
import type { ApiServer } from '../memory.ts';
import { cached, slicesOf } from '../watch/watch-cache.ts';

export interface ServiceRef {
  readonly namespace: string;
  readonly name: string;
  readonly port: number;
}

/** `ip:port` of the Service's cluster IP. */
export function clusterAddress(
  me: ApiServer,
  { namespace, name, port }: ServiceRef,
): string | { readonly error: string } {
  const found = serviceOf(me, namespace, name);
  if (found === undefined) return noService(name);
  const { type, clusterIP = '', externalName = '', ports = [] } = found.spec;
  if (type === 'ExternalName') return `${externalName}:${port}`;
  if (clusterIP === 'None') return { error: 'cannot route to service with ClusterIP "None"' };
  return ports.some((one) => one.port === port) ? `${clusterIP}:${port}` : noPort(name, port);
}

/** `ip:port` of one ready endpoint. @param random  from 0 to 1; chooses the endpoint */
export function endpointAddress(
  me: ApiServer,
  { namespace, name, port }: ServiceRef,
  random: number,
): string | { readonly error: string } {
  const found = serviceOf(me, namespace, name);
  if (found === undefined) return noService(name);
  if (found.spec.type === 'ExternalName') return { error: 'unsupported service type "ExternalName"' };
  const open = found.spec.ports?.find((one) => one.port === port);
  if (open === undefined) return noPort(name, port);
  const ready = readyEndpoints(me, namespace, name, open);
  return ready[Math.floor(random * ready.length)] ?? { error: `no endpoints available for service ${goQuote(name)}` };
}

const noService = (name: string) => ({ error: `service ${goQuote(name)} not found` });
const noPort = (name: string, port: number) => ({
  error: `no service port ${port} found for service ${goQuote(name)}`,
});

/** `ip:port` of every ready endpoint of a Service port. */
export function readyEndpoints(me: ApiServer, namespace: string, name: string, port: ServicePort): readonly string[] {
  return slicesOf(me, namespace, name).flatMap((slice) => {
    const open = slice.ports?.find((one) => (one.name ?? '') === (port.name ?? ''))?.port;
    const endpoints = slice.endpoints?.filter(({ conditions }) => conditions?.ready !== false) ?? [];
    return open === undefined ? [] : endpoints.map(({ addresses }) => `${addresses[0]}:${open}`);
  });
}

export function serviceOf(me: ApiServer, namespace: string, name: string): Service | undefined {
  return cached(me, '/registry/services/specs', `${namespace}/${name}`) as Service | undefined;
}
