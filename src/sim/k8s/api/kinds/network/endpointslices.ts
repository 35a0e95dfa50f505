import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import { defineKind } from '../../kind.ts';
import { age, columns, listWithMore } from '../../table.ts';
import type { EndpointSlice } from '../../types.ts';
import { validateEndpointSlice } from '../../validation/network/endpoint-validation.ts';

/** @source pkg/registry/discovery/endpointslice/strategy.go */
export const endpointslices = defineKind<EndpointSlice>({
  group: 'discovery.k8s.io',
  kind: 'EndpointSlice',
  plural: 'endpointslices',
  namespaced: true,
  schema: 'discovery.EndpointSlice',
  defaults(slice) {
    if (!slice.ports) return slice;
    const ports = mapSame(slice.ports, (port) =>
      withFields(port, { name: port.name ?? '', protocol: port.protocol ?? 'TCP' }),
    );
    return withFields(slice, { ports });
  },
  prepareCreate: withoutTopology,
  prepareUpdate: withoutTopology,
  // The real server compares the endpoints before it drops their topology.
  raisesGeneration: (slice, old, given) =>
    !semanticEqual(given.endpoints, old.endpoints) ||
    !semanticEqual(slice.ports, old.ports) ||
    !semanticEqual(slice.metadata.labels, old.metadata.labels),
  validate: validateEndpointSlice,
  warnings: ({ addressType }, old) =>
    addressType === 'FQDN' && old === undefined ? ['spec.addressType: FQDN endpoints are deprecated'] : [],
  columns: columns('Name,AddressType,Ports,Endpoints,Age'),
  row: (slice, nowMs) => [
    slice.metadata.name,
    slice.addressType ?? '',
    listWithMore(
      (slice.ports ?? []).map(({ port, name }) => (port !== undefined ? `${port}` : (name ?? '*'))),
      3,
    ) || '<unset>',
    listWithMore(
      (slice.endpoints ?? []).flatMap(({ addresses }) => addresses ?? []),
      3,
    ) || '<unset>',
    age(slice, nowMs),
  ],
});

/** Only the removed version v1beta1 could write `deprecatedTopology`. */
function withoutTopology(slice: EndpointSlice): EndpointSlice {
  if (!slice.endpoints?.some((endpoint) => endpoint.deprecatedTopology !== undefined)) return slice;
  return { ...slice, endpoints: slice.endpoints.map(({ deprecatedTopology: _topology, ...endpoint }) => endpoint) };
}
