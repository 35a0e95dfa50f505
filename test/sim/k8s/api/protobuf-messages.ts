/** Builds protobuf bodies. */
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

export function message(number: number, content: Uint8Array | string): Uint8Array {
  const writer = new BinaryWriter().tag(number, WireType.LengthDelimited);
  return (typeof content === 'string' ? writer.string(content) : writer.bytes(content)).finish();
}

export function body(apiVersion: string, kind: string, raw: Uint8Array): Uint8Array {
  const type = new BinaryWriter();
  type.tag(1, WireType.LengthDelimited).string(apiVersion).tag(2, WireType.LengthDelimited).string(kind);
  const envelope = new BinaryWriter().tag(1, WireType.LengthDelimited).bytes(type.finish());
  envelope.tag(2, WireType.LengthDelimited).bytes(raw).tag(3, WireType.LengthDelimited).string('');
  return Buffer.concat([Buffer.from('k8s\0'), envelope.finish()]);
}
