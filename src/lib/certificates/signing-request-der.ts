/**
 * Parses certificate signing requests in PKCS #10 DER format, as real tools write them: only subject, alternative names and public key.
 * @source RFC 2986, RFC 5280
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { textOfUtf8 } from '../base64.ts';

interface Element {
  readonly tag: number;
  /** Including the header. */
  readonly whole: Uint8Array;
  readonly content: Uint8Array;
}

const COMMON_NAME = '550403';
const ORGANIZATION = '55040a';
const ALTERNATIVE_NAMES = '551d11';
const DNS_NAME = 0x82;
const IP_ADDRESS = 0x87;

export interface RequestedCertificate {
  readonly subject: { readonly cn: string; readonly o: readonly string[] };
  readonly sans: readonly string[];
  readonly keyId: string;
}

/** @returns undefined when the bytes are not a CSR */
export function readSigningRequest(bytes: Uint8Array): RequestedCertificate | undefined {
  const [request] = elements(bytes);
  const [info] = elements(request?.content);
  const [, subject, key, attributes] = elements(info?.content);
  if (subject === undefined || key === undefined) return undefined;
  const names = pairs(subject.content);
  const [list] = elements(pairs(attributes?.content).find(([oid]) => oid === ALTERNATIVE_NAMES)?.[1].content);
  return {
    subject: {
      cn: textOf(names.find(([oid]) => oid === COMMON_NAME)?.[1].content),
      o: names.filter(([oid]) => oid === ORGANIZATION).map(([, name]) => textOf(name.content)),
    },
    sans: elements(list?.content).flatMap(({ tag, content }) => {
      if (tag === DNS_NAME) return [textOf(content)];
      return tag === IP_ADDRESS && content.length === 4 ? [content.join('.')] : [];
    }),
    keyId: bytesToHex(sha256(key.whole)).slice(0, 16),
  };
}

/** The public key (SubjectPublicKeyInfo) of a CSR; undefined when the bytes are not one. */
export function publicKeyIn(bytes: Uint8Array): Uint8Array | undefined {
  const [request] = elements(bytes);
  const [info] = elements(request?.content);
  return elements(info?.content)[2]?.whole;
}

/** Finds all object identifiers at any depth, each with the last element next to it. */
function pairs(bytes: Uint8Array | undefined): (readonly [oid: string, value: Element])[] {
  const list = elements(bytes);
  const value = list.at(-1);
  if (list[0]?.tag === 0x06 && value !== undefined) {
    return [[bytesToHex(list[0].content), value], ...(isNested(value) ? pairs(value.content) : [])];
  }
  return list.filter(isNested).flatMap(({ content }) => pairs(content));
}

const isNested = ({ tag }: Element): boolean => (tag & 0x20) !== 0;

/** The consecutive elements of DER data; truncated ones are left out. */
function elements(bytes: Uint8Array = new Uint8Array()): Element[] {
  const found: Element[] = [];
  for (let at = 0; at + 2 <= bytes.length; ) {
    let length = bytes[at + 1]!;
    let start = at + 2;
    if (length > 0x80) {
      const digits = bytes.subarray(start, start + (length & 0x7f));
      start += digits.length;
      length = digits.reduce((value, digit) => value * 256 + digit, 0);
    }
    if (start + length > bytes.length) break;
    found.push({
      tag: bytes[at]!,
      whole: bytes.subarray(at, start + length),
      content: bytes.subarray(start, start + length),
    });
    at = start + length;
  }
  return found;
}

function textOf(bytes: Uint8Array | undefined): string {
  return bytes === undefined ? '' : (textOfUtf8(bytes) ?? '');
}
