/** What `dig` prints, on the machines and in containers. */
import type { DnsAnswer, DnsQuestion, DnsRecord } from './dns.ts';

export function digBanner(args: readonly string[]): string {
  return `\n; <<>> DiG 9.20.11-4-Debian <<>> ${args.join(' ')}\n`;
}

/** Names end with a dot. */
export function dataText({ type, data }: DnsRecord): string {
  return ['A', 'AAAA', 'TXT'].includes(type) || data.endsWith('.') ? data : `${data}.`;
}

/** With `+short`. */
export function digShort({ answers }: DnsAnswer): string {
  return answers.map((record) => `${dataText(record)}\n`).join('');
}

/** The header, the question and the answers. */
export function digSections(
  { name, type }: DnsQuestion,
  { code, authoritative, answers }: DnsAnswer,
  id: number,
): string {
  const flags = ['qr', ...(authoritative ? ['aa'] : []), 'rd', 'ra'].join(' ');
  const records = answers.map(
    (record) => `${record.name}.\t${record.ttlSeconds}\tIN\t${record.type}\t${dataText(record)}\n`,
  );
  return `;; global options: +cmd
;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${id}
;; flags: ${flags}; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: 0, ADDITIONAL: 1

;; OPT PSEUDOSECTION:
; EDNS: version: 0, flags:; udp: 1232
;; QUESTION SECTION:
;${name}.\t\tIN\t${type}
${records.length > 0 ? `\n;; ANSWER SECTION:\n${records.join('')}` : ''}`;
}

/** @param problem  `timed out` or `connection refused` */
export function digFailure(server: string, port: number, problem: string): string {
  return `${`;; communications error to ${server}#${port}: ${problem}\n`.repeat(3)}\n;; no servers could be reached\n`;
}
