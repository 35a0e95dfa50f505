/** Reads and writes PEM blocks. @source Go's encoding/pem */
import { base64ToBytes, bytesToBase64 } from '../base64.ts';
import { bytesOf, textOf } from '../bytes.ts';
import { isRecord } from '../is-record.ts';
import { elements } from './der.ts';

export interface PemBlock {
  readonly type: string;
  /** Lines such as `Proc-Type: 4,ENCRYPTED` come before the content. */
  readonly hasHeaders: boolean;
  readonly bytes: Uint8Array;
  /** The content of a simulated block. A real one is DER, which is never JSON. */
  readonly record: Readonly<Record<string, unknown>> | undefined;
}

/** @param text  may hold any bytes, as `textOf` writes them */
export function pemBlock(type: string, text: string): string {
  const lines = bytesToBase64(bytesOf(text)).match(/.{1,64}/g) ?? [];
  return `-----BEGIN ${type}-----\n${lines.join('\n')}\n-----END ${type}-----\n`;
}

/** The blocks of a text, without those that are not closed or not base64. */
export function pemBlocks(pem: string): PemBlock[] {
  return `\n${pem}`
    .split('\n-----BEGIN ')
    .slice(1)
    .flatMap((part) => {
      const [first = '', ...lines] = part.split('\n').map((line) => line.trimEnd());
      const end = lines.indexOf(`-----END ${first}`);
      if (!first.endsWith('-----') || end < 0) return [];
      const start = lines.findIndex((line) => !line.includes(':'));
      const base64 = lines.slice(start, end).join('').replace(/\s/g, '');
      const bytes = base64.length % 4 === 0 && !/[-_]/.test(base64) ? base64ToBytes(base64) : undefined;
      return bytes ? [{ type: first.slice(0, -5), hasHeaders: start > 0, bytes, record: recordOf(textOf(bytes)) }] : [];
    });
}

/** The blocks of a bundle of certificates, each without headers and without the text around it. */
export function cleanCertificates(pem: string): string[] {
  return pemBlocks(pem).map(({ bytes }) => pemBlock('CERTIFICATE', textOf(bytes)));
}

/** Whether bytes follow the DER value of a real block. */
export function hasTrailingData({ bytes, record }: PemBlock): boolean {
  return record === undefined && elements(bytes)[0]?.whole.length !== bytes.length;
}

function recordOf(text: string): PemBlock['record'] {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
