/** DNS queries (port 53) and answers, as data. */
import { isRecord } from '../is-record.ts';
import { isIpv4 } from './resolver.ts';

export type DnsType = 'A' | 'AAAA' | 'CNAME' | 'PTR' | 'SRV' | 'TXT' | 'NS' | 'HINFO';

export interface DnsQuestion {
  /** Absolute, without the final dot: `kubernetes.default.svc.cluster.local`. */
  readonly name: string;
  readonly type: DnsType;
  /** Only for the record of requests. Name servers ignore it. */
  readonly nslookup?: NslookupQuery;
}

/** Marks one of the several queries of busybox's `nslookup`, which goes on after it has found the name. */
export interface NslookupQuery {
  /** The name on its command line. */
  readonly given: string;
  /** Another resolver would not have sent it, so it is not recorded. */
  readonly isSurplus: boolean;
  /** An earlier answer has already made the command fail. */
  readonly hasFailed: boolean;
}

/** False for what other programs send to a name server, such as an HTTP request. */
export function isDnsQuestion(body: unknown): body is DnsQuestion {
  return typeof body === 'object' && body !== null && 'name' in body && typeof body.name === 'string';
}

export interface DnsRecord {
  readonly name: string;
  readonly type: DnsType;
  readonly ttlSeconds: number;
  /** An address, a name, or `priority weight port name`. */
  readonly data: string;
}

export interface DnsAnswer {
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly authoritative: boolean;
  readonly answers: readonly DnsRecord[];
}

/** False for the reply of another program that listens on a name server's port. */
export function isDnsAnswer(body: unknown): body is DnsAnswer {
  return isRecord(body) && Array.isArray(body['answers']);
}

/** The A records of a reply. */
export function addressRecords(body: unknown): DnsRecord[] {
  return isDnsAnswer(body) ? body.answers.filter(({ type, data }) => type === 'A' && isIpv4(data)) : [];
}
