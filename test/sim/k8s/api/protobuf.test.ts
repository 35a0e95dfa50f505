import { readFileSync } from 'node:fs';
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { describe, expect, it } from 'vitest';
import { decodeObject } from '../../../../src/sim/k8s/api/encoding/decode.ts';
import { decodeProtobuf } from '../../../../src/sim/k8s/api/encoding/protobuf.ts';
import { mustKindOf } from '../../../../src/sim/k8s/api/kinds.ts';
import { mustTypeSchema, numberedFields } from '../../../../src/sim/k8s/api/schema.ts';
import { body, message } from './protobuf-messages.ts';

interface Recorded {
  readonly command: string;
  /** The body sent by kubectl 1.35, base64-encoded. */
  readonly body: string;
  /** The same object as kubectl prints it with `--dry-run=client -o json`, or as it read and changed it. */
  readonly json: { readonly apiVersion: string; readonly kind: string };
}

const recorded = JSON.parse(
  readFileSync(new URL('protobuf-bodies.json', import.meta.url), 'utf8'),
) as readonly Recorded[];

describe('protobuf bodies recorded from kubectl', () => {
  for (const { command, body, json } of recorded) {
    it(`decode to the same object as JSON: ${command}`, () => {
      const decoded = decodeProtobuf(Buffer.from(body, 'base64'));
      const type = json.kind === 'TokenRequest' ? 'authentication.TokenRequest' : mustKindOf(json).schema;
      const expected = decodeObject(type, json);
      if (!decoded.ok || !expected.ok) throw new Error(JSON.stringify([decoded, expected]));
      expect(JSON.parse(JSON.stringify(decoded.value))).toEqual(JSON.parse(JSON.stringify(expected.value)));
    });
  }
});

describe('protobuf bodies built by the test', () => {
  it('contain the schema of a custom resource, with fields of several types', () => {
    const string = new BinaryWriter().tag(5, WireType.LengthDelimited).string('string').finish();
    const schema = new BinaryWriter();
    schema.tag(5, WireType.LengthDelimited).string('object');
    schema.tag(8, WireType.LengthDelimited).bytes(message(1, '{"a":[1]}'));
    schema.tag(24, WireType.LengthDelimited).bytes(message(1, string));
    schema.tag(30, WireType.LengthDelimited).bytes(new BinaryWriter().tag(1, WireType.Varint).bool(false).finish());
    const version = new BinaryWriter().tag(1, WireType.LengthDelimited).string('v1');
    version.tag(4, WireType.LengthDelimited).bytes(message(1, schema.finish()));
    const definition = message(2, message(7, version.finish()));
    expect(decodeProtobuf(body('apiextensions.k8s.io/v1', 'CustomResourceDefinition', definition))).toMatchObject({
      ok: true,
      value: {
        spec: {
          versions: [
            {
              name: 'v1',
              schema: {
                openAPIV3Schema: {
                  type: 'object',
                  default: { a: [1] },
                  items: { type: 'string' },
                  additionalProperties: false,
                },
              },
            },
          ],
        },
      },
    });
  });

  it('lose the empty fields that Go writes into nested schemas', () => {
    const string = Buffer.concat([message(1, ''), message(4, ''), message(5, 'string')]);
    const schema = Buffer.concat([message(24, message(1, string)), message(30, message(2, string))]);
    const definition = message(2, message(7, message(4, message(1, schema))));
    const decoded = decodeProtobuf(body('apiextensions.k8s.io/v1', 'CustomResourceDefinition', definition));
    expect(decoded).toHaveProperty('value.spec.versions.0.schema.openAPIV3Schema', {
      items: { type: 'string' },
      additionalProperties: { type: 'string' },
    });
  });

  it('without a kind get that of the path; DeleteOptions are accepted from any group', () => {
    const options = new BinaryWriter()
      .tag(1, WireType.Varint)
      .int64(5)
      .tag(4, WireType.LengthDelimited)
      .string('Orphan');
    expect(decodeProtobuf(body('', '', options.finish()), { apiVersion: 'v1', kind: 'DeleteOptions' })).toEqual({
      ok: true,
      value: { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 5, propagationPolicy: 'Orphan' },
    });
    expect(decodeProtobuf(body('apps/v1', 'DeleteOptions', options.finish()))).toMatchObject({ ok: true });
  });

  it('contain packed numbers, 64-bit numbers, times and durations', () => {
    const security = new BinaryWriter().tag(4, WireType.LengthDelimited).fork().int64(7).int64(-1).join();
    const pod = message(2, message(14, security.tag(2, WireType.Varint).int64(4_294_967_296).finish()));
    expect(decodeProtobuf(body('v1', 'Pod', pod))).toMatchObject({
      ok: true,
      value: { spec: { securityContext: { supplementalGroups: [7, -1], runAsUser: 4_294_967_296 } } },
    });
    const moment = new BinaryWriter().tag(1, WireType.Varint).int64(1_700_000_000).tag(2, WireType.Varint).int32(5_000);
    expect(
      decodeProtobuf(body('coordination.k8s.io/v1', 'Lease', message(2, message(4, moment.finish())))),
    ).toMatchObject({ ok: true, value: { spec: { renewTime: '2023-11-14T22:13:20.000005Z' } } });
  });
});

describe('damaged protobuf bodies', () => {
  it.each([
    [body('v1', '', new Uint8Array()), `Object 'Kind' is missing in 'runtime.TypeMeta{APIVersion:"v1", Kind:""}'`],
    [
      body('', 'Pod', new Uint8Array()),
      `Object 'apiVersion' is missing in 'runtime.TypeMeta{APIVersion:"", Kind:"Pod"}'`,
    ],
  ])('need a type if the path has none (%#)', (bytes, error) => {
    expect(decodeProtobuf(bytes)).toEqual({ ok: false, error });
  });

  it('with too deeply nested schemas give an error instead of a stack overflow', () => {
    let nested: Uint8Array = new Uint8Array();
    for (let i = 0; i < 2_000; i++) nested = message(25, nested);
    const version = message(7, message(4, message(1, nested)));
    const deep = body('apiextensions.k8s.io/v1', 'CustomResourceDefinition', message(2, version));
    expect(decodeProtobuf(deep)).toMatchObject({ ok: false, error: expect.stringContaining('exceeded max depth') });
  });
});

describe('protobuf field numbers', () => {
  it('follow the order of the schema tables, except where a table gives a number', () => {
    const numbers = [...numberedFields(mustTypeSchema('networking.IngressSpec'))].map(([number, field]) => [
      number,
      field.name,
    ]);
    expect(numbers).toEqual([
      [4, 'ingressClassName'],
      [1, 'defaultBackend'],
      [2, 'tls'],
      [3, 'rules'],
    ]);
  });
});
