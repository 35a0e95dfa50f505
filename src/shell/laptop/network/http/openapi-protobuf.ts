/**
 * Encodes an OpenAPI v2 document in protobuf, the only format that kubectl up to 1.26 reads.
 * @source github.com/google/gnostic-models/openapiv2/OpenAPIv2.proto
 */
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

type Fields = Readonly<Record<string, unknown>>;
/** Field numbers from the outermost message inwards, because many messages only wrap another. */
type FieldPath = readonly number[];

const METHODS = ['get', 'put', 'post', 'delete', 'options', 'head', 'patch'];
const PARAMETERS: Readonly<Record<string, FieldPath>> = { body: [1, 1], query: [1, 2, 3], path: [1, 2, 4] };

export function openApiProtobuf(document: Fields): Uint8Array {
  const out = new BinaryWriter();

  function put(place: FieldPath, content: () => void): void {
    for (const number of place) out.tag(number, WireType.LengthDelimited).fork();
    content();
    for (const _ of place) out.join();
  }
  const text = (place: FieldPath, value: unknown) => {
    for (const one of value === undefined ? [] : [value].flat()) put(place, () => out.raw(Buffer.from(String(one))));
  };
  const entries = (place: FieldPath, value: unknown, inner: FieldPath, write: (value: Fields) => void) => {
    for (const [name, one] of Object.entries(value ?? {}))
      put(place, () => {
        text([1], name);
        put(inner, () => write(one as Fields));
      });
  };
  /** Values of any type are encoded as YAML. */
  const any = (place: FieldPath, value: unknown) => text([...place, 2], JSON.stringify(value));
  const extensions = (place: FieldPath, value: Fields) => {
    const own = Object.entries(value).filter(([name]) => name.startsWith('x-'));
    entries(place, Object.fromEntries(own), [2], (one) => any([], one));
  };

  function schema(value: Fields): void {
    text([1], value['$ref']);
    text([2], value['format']);
    text([4], value['description']);
    if (value['default'] !== undefined) any([5], value['default']);
    text([19], value['required']);
    for (const one of (value['enum'] ?? []) as readonly unknown[]) any([20], one);
    if (typeof value['additionalProperties'] === 'object')
      put([21, 1], () => schema(value['additionalProperties'] as Fields));
    text([22, 1], value['type']);
    if (value['items'] !== undefined) put([23, 1], () => schema(value['items'] as Fields));
    entries([25, 1], value['properties'], [2], schema);
    extensions([31], value);
  }
  const parameters = (place: FieldPath, value: unknown) => {
    for (const one of (value ?? []) as readonly Fields[])
      put([...place, ...(PARAMETERS[String(one['in'])] ?? [])], () => parameter(one));
  };
  /** Body parameters have different field numbers. */
  function parameter(value: Fields): void {
    const isBody = value['in'] === 'body';
    if (value['required'] === true) out.tag(isBody ? 4 : 1, WireType.Varint).bool(true);
    text([isBody ? 3 : 2], value['in']);
    text([isBody ? 1 : 3], value['description']);
    text([isBody ? 2 : 4], value['name']);
    if (isBody) put([5], () => schema(value['schema'] as Fields));
    else text([value['in'] === 'path' ? 5 : 6], value['type']);
  }
  function operation(value: Fields): void {
    text([1], value['tags']);
    text([3], value['description']);
    text([5], value['operationId']);
    text([6], value['produces']);
    text([7], value['consumes']);
    parameters([8], value['parameters']);
    entries([9, 1], value['responses'], [2, 1], (response) => {
      text([1], response['description']);
      if (response['schema'] !== undefined) put([2, 1], () => schema(response['schema'] as Fields));
    });
    extensions([13], value);
  }

  text([1], document['swagger']);
  const info = document['info'] as Fields;
  put([2], () => {
    text([1], info['title']);
    text([2], info['version']);
  });
  entries([8, 2], document['paths'], [2], (item) => {
    for (const [i, method] of METHODS.entries())
      if (item[method] !== undefined) put([i + 2], () => operation(item[method] as Fields));
    parameters([9], item['parameters']);
  });
  entries([9, 1], document['definitions'], [2], schema);
  return out.finish();
}
