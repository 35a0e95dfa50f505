import { describe, expect, it } from 'vitest';
import { parseRequest } from '../../../src/shell/laptop/network/http/convert-request.ts';
import { eventLine, wireOf } from '../../../src/shell/laptop/network/http/reply.ts';
import { decodeProtobuf } from '../../../src/sim/k8s/api/encoding/protobuf.ts';

const PODS = '/api/v1/namespaces/default/pods';
const WIDGETS = '/apis/ex.com/v1/widgets';
const JSON_TYPE = 'application/json';
const PROTOBUF = 'application/vnd.kubernetes.protobuf';
const as = (kind: string) => `;as=${kind};g=meta.k8s.io;v=v1`;

function chosen(path: string, accept: string): string {
  const { form, request } = parseRequest('GET', path, { accept })!;
  return request.problem ? String(request.problem.code) : `${form.writing} ${form.partial ?? form.accept}`;
}

describe('the Accept header', () => {
  it.each([
    [PODS, `application/yaml;q=0.5,${JSON_TYPE}`, 'json json'],
    [PODS, `*/*,${JSON_TYPE}${as('Table')}`, 'json table'],
    [PODS, `${JSON_TYPE};as=Table;v=v1`, '406'],
    [PODS, `${JSON_TYPE}${as('table')}`, '406'],
    [PODS, `${PROTOBUF}${as('Table')}`, '406'],
    [PODS, PROTOBUF, 'protobuf json'],
    [PODS, `${PROTOBUF},${JSON_TYPE}`, 'json json'],
    [WIDGETS, PROTOBUF, '406'],
    [WIDGETS, `${PROTOBUF}${as('PartialObjectMetadataList')},${JSON_TYPE}`, 'protobuf list'],
    ['/apis/apps/v1', 'text/html', '406'],
    ['/openapi/v3/api/v1', 'application/com.github.proto-openapi.spec.v3@v1.0+protobuf', '501'],
    ['/healthz', 'text/html', 'json json'],
  ])('of %s, %s, gives %s', (path, accept, expected) => {
    expect(chosen(path, accept)).toBe(expected);
  });
});

describe('protobuf', () => {
  const form = { accept: 'json', writing: 'protobuf' } as const;
  const metadata = { name: 'web', labels: { app: 'web' }, creationTimestamp: '2026-03-01T10:00:00Z' };
  const container = {
    name: 'c',
    args: ['a', 'b'],
    resources: { limits: { cpu: '250m' } },
    livenessProbe: { tcpSocket: { port: 80 } },
    readinessProbe: { httpGet: { port: 'http' } },
  };
  const spec = { containers: [container], volumes: [{ name: 'v', emptyDir: {} }], priority: -5, hostPID: true };
  const schema = { type: 'array', maximum: 1.5, default: [1], items: { additionalProperties: { type: 'string' } } };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec };

  it.each([
    pod,
    { apiVersion: 'v1', kind: 'Secret', metadata, data: { key: 'AP8=' } },
    {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata,
      spec: { renewTime: '2026-03-01T10:00:00.000123Z' },
    },
    {
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'CertificateSigningRequest',
      metadata,
      spec: { extra: { a: ['b', 'c'] } },
    },
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata,
      spec: { versions: [{ name: 'v1', schema: { openAPIV3Schema: schema } }] },
    },
  ])('keeps the fields of a $kind', (body) => {
    const { headers, content } = wireOf({ status: 200, body }, form, false);
    expect(headers['content-type']).toBe(PROTOBUF);
    expect(decodeProtobuf(content)).toMatchObject({ ok: true, value: body });
  });

  it('puts the length before each event of a watch', () => {
    const frame = eventLine({ type: 'ADDED', object: pod }, form);
    expect(frame.readUInt32BE()).toBe(frame.length - 4);
    expect(decodeProtobuf(frame.subarray(frame.indexOf('k8s\0')))).toMatchObject({ value: pod });
  });

  it('is not simulated for discovery', () => {
    const { content } = wireOf({ status: 200, body: { kind: 'APIGroupList', apiVersion: 'v1' } }, form, false);
    expect(String(content)).toContain('not simulated');
  });
});
