import { describe, expect, it } from 'vitest';
import type { EndpointSlice, KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { type Change, queued, sync } from './bench.ts';
import {
  DELETING,
  labelled,
  meta,
  node,
  OTHER_APP,
  object,
  onNode,
  ownedBy,
  type Patch,
  patched,
  phase,
  pod,
  spec,
  status,
  UNREADY,
} from './objects.ts';

const service = (...patches: Patch[]) =>
  object('Service', 'web', spec({ selector: { app: 'web' }, ports: [{ port: 80 }] }), ...patches);
const backend = (...patches: Patch[]) => pod('a', status({ podIP: '10.0.0.1' }), ...patches);
const HOST = node('node-1', labelled({ 'topology.kubernetes.io/zone': 'east' }));
const sliceOf = (...objects: KubeObject[]) =>
  sync('endpointslice', [...objects, HOST]).body as EndpointSlice | undefined;

describe('the endpoint of a pod', () => {
  const PUBLISHING = spec({ publishNotReadyAddresses: true });
  it.each<[string, Patch, Patch, boolean[] | undefined]>([
    ['is ready', {}, {}, [true, true, false]],
    ['is not ready', {}, UNREADY, [false, false, false]],
    ['still serves while it terminates', {}, DELETING, [false, true, true]],
    ['is always ready with publishNotReadyAddresses', PUBLISHING, UNREADY, [true, false, false]],
    ['is missing without an address', {}, status({ podIP: undefined }), undefined],
    ['is missing without an address of the family', spec({ ipFamilies: ['IPv6'] }), {}, undefined],
    ['is missing after a failure', {}, phase('Failed'), undefined],
    ['is missing after a success', {}, phase('Succeeded'), undefined],
    ['is missing on an unknown node', {}, onNode('gone'), undefined],
    ['is published even there', PUBLISHING, onNode('gone'), [true, true, false]],
  ])('%s', (_, owner, patch, expected) => {
    const state = sliceOf(service(owner), backend(patch))?.endpoints?.[0]?.conditions;
    expect(state && [state.ready, state.serving, state.terminating]).toEqual(expected);
  });

  const forZones = [{ name: 'east' }];
  it.each<[string, Patch, object | undefined]>([
    ['PreferClose', {}, { forZones }],
    ['PreferSameNode', {}, { forZones, forNodes: [{ name: 'node-1' }] }],
    ['PreferClose', UNREADY, undefined],
    ['', {}, undefined],
  ])('has hints for "%s" only while it is ready (%#)', (trafficDistribution, patch, hints) => {
    const [endpoint] = sliceOf(service(spec({ trafficDistribution })), backend(patch))?.endpoints ?? [];
    expect([endpoint?.zone, endpoint?.hints]).toEqual(['east', hints]);
  });

  it.each([
    ['web', 'a', 'a'],
    ['other', 'a', undefined],
    ['web', undefined, undefined],
  ])('with the subdomain %s and the hostname %s is named %s', (subdomain, hostname, expected) => {
    expect(sliceOf(service(), backend(spec({ subdomain, hostname })))?.endpoints?.[0]?.hostname).toBe(expected);
  });

  const http = (more: object = {}) => [
    { name: 'other', containerPort: 1 },
    { name: 'http', containerPort: 8080, ...more },
  ];
  it.each<[string, object, number | undefined]>([
    ['a container', { containers: [{ ports: http() }] }, 8080],
    ['a sidecar', { initContainers: [{ ports: http(), restartPolicy: 'Always' }] }, 8080],
    ['no init container', { initContainers: [{ ports: http() }] }, undefined],
    ['no other protocol', { containers: [{ ports: http({ protocol: 'UDP' }) }] }, undefined],
  ])('takes a named port from %s', (_, fields, port) => {
    expect(
      sliceOf(service(spec({ ports: [{ port: 80, targetPort: 'http' }] })), backend(spec(fields)))?.ports?.[0]?.port,
    ).toBe(port);
  });

  it.each<[Change, boolean]>([
    ['deleted', true],
    [UNREADY, true],
    [DELETING, true],
    [OTHER_APP, true],
    [meta({ uid: 'later' }), true],
    [status({ podIP: '10.0.0.2' }), true],
    [status({ podIPs: [{ ip: '10.0.0.1' }] }), true],
    [spec({ hostname: 'a' }), true],
    [spec({ subdomain: 'web' }), true],
    [phase('Failed'), false],
  ])('is looked at after the change %j: %s', (change, looks) => {
    const others = [
      service(meta({ name: 'manual' }), spec({ selector: undefined })),
      service(meta({ name: 'db' }), spec({ selector: { app: 'db' } })),
    ];
    expect(queued('endpointslice', [service(), ...others], backend(), change)).toEqual(looks ? ['default/web'] : []);
  });
});

describe('a Service', () => {
  it.each([{ selector: undefined }, { type: 'ExternalName' }])('gets no slice in case %#', (fields) => {
    expect(sliceOf(service(spec(fields)), backend())).toBeUndefined();
  });

  it.each([
    ['None', ''],
    ['10.96.0.9', undefined],
  ])('with the cluster IP %s has slices with the headless label %j', (clusterIP, value) => {
    expect(sliceOf(service(spec({ clusterIP })))?.metadata.labels?.['service.kubernetes.io/headless']).toBe(value);
  });

  it.each<[string, Patch, string[]]>([
    ['keeps its slice', {}, []],
    ['replaces a slice of another family', { addressType: 'IPv6' }, ['POST', 'DELETE']],
    ['replaces the slice of an earlier Service', ownedBy(service(), { uid: 'earlier' }), ['POST', 'DELETE']],
    ['does not count a terminating slice', DELETING, ['POST']],
    ["leaves another manager's slice alone", labelled({ 'endpointslice.kubernetes.io/managed-by': 'me' }), ['POST']],
  ])('%s', (_, patch, methods) => {
    const slice = patched(sliceOf(service(), backend())!, meta({ name: 'web-1' }), patch);
    expect(
      sync('endpointslice', [service(), backend(), HOST, slice]).writes.map((write) => write.split(' ')[0]),
    ).toEqual(methods);
  });
});
