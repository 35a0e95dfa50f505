/** The canonical form of the subsets of an Endpoints object, and the order of ports. @source pkg/api/v1/endpoints/util.go */
import { fnv128a } from '../../../lib/fnv.ts';
import { memoByText } from '../../../lib/memo.ts';
import type { EndpointAddress, Endpoints } from '../../api/types.ts';
import type { SlicePorts } from './endpointslice-arrange.ts';

export type Subset = NonNullable<Endpoints['subsets']>[number];
export type SubsetPort = NonNullable<Subset['ports']>[number];

/** Puts ports with the same addresses into one subset. An address that is listed as both ready and not ready is not ready. */
export function repackSubsets(subsets: readonly Subset[]): Subset[] {
  const addressById = new Map<string, EndpointAddress>();
  const byPort = new Map<string, { port: SubsetPort | undefined; readiness: Map<string, boolean> }>();
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets)
    for (const port of ports.length === 0 ? [undefined] : ports) {
      const key = port === undefined ? '' : subsetPortText(port);
      const readiness = byPort.get(key)?.readiness ?? new Map<string, boolean>();
      [...addresses, ...notReadyAddresses].forEach((address, i) => {
        const id = `${address.ip} ${address.targetRef?.uid ?? ''}`;
        if (!addressById.has(id)) addressById.set(id, address);
        readiness.set(id, i < addresses.length && readiness.get(id) !== false);
      });
      if (readiness.size > 0) byPort.set(key, { port, readiness });
    }
  const packed = new Map<string, { ready: string[]; notReady: string[]; ports: SubsetPort[] }>();
  for (const { port, readiness } of byPort.values()) {
    const ids = [...readiness.keys()].sort();
    const [ready, notReady] = [ids.filter((id) => readiness.get(id)), ids.filter((id) => !readiness.get(id))];
    const key = `${ready}|${notReady}`;
    const ports = packed.get(key)?.ports ?? [];
    packed.set(key, { ready, notReady, ports: port === undefined ? ports : [...ports, port] });
  }
  const addressesOf = (ids: readonly string[]) => ids.flatMap((id) => addressById.get(id) ?? []);
  return [...packed.values()].map(({ ready, notReady, ports }) =>
    subsetOf(addressesOf(ready), addressesOf(notReady), sortedByHash(ports, subsetPortText)),
  );
}

/** A subset as the API server returns it: without empty lists. */
export function subsetOf(
  addresses: readonly EndpointAddress[],
  notReadyAddresses: readonly EndpointAddress[],
  ports: readonly SubsetPort[],
): Subset {
  return {
    ...(addresses.length === 0 ? {} : { addresses }),
    ...(notReadyAddresses.length === 0 ? {} : { notReadyAddresses }),
    ...(ports.length === 0 ? {} : { ports }),
  };
}

/** The ports for an EndpointSlice, in its order: 443 before 80. @source staging/src/k8s.io/endpointslice/util/controller_utils.go portsInOrder */
export function slicePortsOf(ports: readonly SubsetPort[]): SlicePorts {
  return sortedByHash(
    ports.map(({ name = '', protocol = 'TCP', port, appProtocol }) => ({
      name,
      protocol,
      port,
      ...(appProtocol === undefined ? {} : { appProtocol }),
    })),
    ({ name, protocol, port, appProtocol = '<nil>' }) =>
      `(v1.EndpointPort){Name:(*string)${name} Protocol:(*v1.Protocol)${protocol} Port:(*int32)${port} AppProtocol:(*string)${appProtocol}}`,
  );
}

function subsetPortText({ name = '', port, protocol = 'TCP', appProtocol = '<nil>' }: SubsetPort): string {
  return `(v1.EndpointPort){Name:(string)${name} Port:(int32)${port} Protocol:(v1.Protocol)${protocol} AppProtocol:(*string)${appProtocol}}`;
}

const hashOf = memoByText(1_000, (text) => ({ hash: fnv128a(text) }));

/** @param textOf  the value as Go dumps it for hashing */
function sortedByHash<T>(items: T[], textOf: (item: T) => string): T[] {
  return items.sort((a, b) => (hashOf(textOf(a)).hash < hashOf(textOf(b)).hash ? -1 : 1));
}
