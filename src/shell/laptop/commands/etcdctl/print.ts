/** etcdctl's output: numbers, sizes, tables, headers and key-values, in its four formats. @source etcd:etcdctl/ctlv3/command/printer_*.go */

import type { EtcdKeyValue, ResponseHeader } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { valueText } from '../../../../sim/k8s/client/stored-json.ts';
import { bytesToBase64 } from '../../../../sim/lib/base64.ts';
import { bytesOf } from '../../../../sim/lib/bytes.ts';
import { log10, pow } from '../../../../sim/lib/engine/more-math.ts';

/** Formats a 64-bit id as decimal digits; a JavaScript number would lose precision. */
export function decimalId(id: string): string {
  return BigInt(`0x${id === '' ? '0' : id}`).toString();
}

export function paddedId(id: string): string {
  return id.padStart(16, '0');
}

/** `20 kB`, `2.1 GB`: powers of ten, one decimal below ten. */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const exponent = Math.floor(log10(bytes) / 3);
  const unit = ['B', 'kB', 'MB', 'GB', 'TB'][exponent] ?? 'PB';
  const value = Math.floor((bytes / pow(10, 3 * exponent)) * 10 + 0.5) / 10;
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ${unit}`;
}

/** JSON in which 64-bit ids are numbers. Until here, ids are strings of the form `#hex#`. */
export function toJson(value: unknown): string {
  return JSON.stringify(value).replace(/"#([0-9a-f]+)#"/g, (_all, hex: string) => decimalId(hex));
}

export function jsonId(id: string): string {
  return `#${id === '' ? '0' : id}#`;
}

/** Omits fields that are zero, as Go's omitempty does. */
export function dense(fields: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(fields).filter(
      ([, value]) =>
        value !== undefined &&
        value !== 0 &&
        value !== '' &&
        value !== false &&
        value !== '#0#' &&
        !(Array.isArray(value) && value.length === 0),
    ),
  );
}

export function jsonHeader({ clusterId, memberId, revision, raftTerm }: ResponseHeader): Record<string, unknown> {
  return dense({ cluster_id: jsonId(clusterId), member_id: jsonId(memberId), revision, raft_term: raftTerm });
}

export function base64(text: string): string {
  return bytesToBase64(bytesOf(text));
}

export function jsonKv(kv: EtcdKeyValue): Record<string, unknown> {
  return dense({
    key: base64(kv.key),
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    value: base64(valueText(kv.value)),
    lease: jsonId(kv.lease),
  });
}

export function fieldsHeader({ clusterId, memberId, revision, raftTerm }: ResponseHeader): string {
  return `"ClusterID" : ${decimalId(clusterId)}\n"MemberID" : ${decimalId(memberId)}\n"Revision" : ${revision}\n"RaftTerm" : ${raftTerm}\n`;
}

export function fieldsKv(kv: EtcdKeyValue, prefix = ''): string {
  return (
    `"${prefix}Key" : ${JSON.stringify(kv.key)}\n"${prefix}CreateRevision" : ${kv.createRevision}\n` +
    `"${prefix}ModRevision" : ${kv.modRevision}\n"${prefix}Version" : ${kv.version}\n` +
    `"${prefix}Value" : ${JSON.stringify(valueText(kv.value))}\n"${prefix}Lease" : ${decimalId(kv.lease)}\n`
  );
}

export interface SimpleOptions {
  readonly isHex: boolean;
  readonly valueOnly?: boolean;
}

export function simpleKv(kv: EtcdKeyValue, { isHex, valueOnly = false }: SimpleOptions): string {
  const shown = (text: string) =>
    isHex ? Array.from(bytesOf(text), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('') : text;
  return `${valueOnly ? '' : `${shown(kv.key)}\n`}${shown(valueText(kv.value))}\n`;
}

/** Table with borders, centred headers and right-aligned cells; a wide last column, which holds errors, is wrapped at 30 characters. */
export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const titles = header.map((title) => title.toUpperCase().replaceAll('_', ' '));
  const cells = rows.map((row) => row.map(wrap));
  const widths = titles.map((title, column) =>
    Math.max(title.length, ...cells.map((row) => Math.max(0, ...(row[column] ?? []).map((line) => line.length)))),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const centred = (text: string, width: number) => {
    const left = Math.floor((width - text.length) / 2);
    return ' '.repeat(left) + text + ' '.repeat(width - text.length - left);
  };
  let text = `${rule}|${titles.map((title, column) => ` ${centred(title, widths[column] ?? 0)} `).join('|')}|\n${rule}`;
  for (const row of cells) {
    const height = Math.max(1, ...row.map((lines) => lines.length));
    for (let line = 0; line < height; line++) {
      text += `|${row.map((lines, column) => ` ${(lines[line] ?? '').padStart(widths[column] ?? 0)} `).join('|')}|\n`;
    }
  }
  return text + rule;
}

function wrap(cell: string): string[] {
  if (cell.length <= 30 || !cell.includes(' ')) return [cell];
  const lines: string[] = [''];
  for (const word of cell.split(' ')) {
    const last = lines.at(-1) ?? '';
    if (last === '') lines[lines.length - 1] = word;
    else if (last.length + 1 + word.length <= 30) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** `--hex` for `-w fields`: prints ids in hexadecimal. */
export function hexFields(text: string): string {
  return text.replace(/^("(?:ClusterID|MemberID|ID|\w*Lease)" : )(\d+)$/gm, (_line, name: string, id: string) => {
    const hex = BigInt(id).toString(16);
    return name + (/ID" : $/.test(name) && !name.startsWith('"ID') ? hex : paddedId(hex));
  });
}

/** Splits a line that is typed into interactive etcdctl (`watch -i`, `txn -i`) into words. */
export function words(line: string): string[] {
  return [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) => double ?? single ?? plain ?? '',
  );
}
