/** Validates flag values as Go parses them. @source etcd:server/embed/config.go, etcd:server/features */

import { findEntry } from '../../../lib/flags/support.ts';
import { goUrlProblem } from '../../../lib/go-url.ts';
import { durationMs } from '../../../lib/time/time.ts';
import { ETCD_GATES } from './flag-table.ts';

/** @param kind  the type in `ETCD_FLAGS`; undefined for a text */
export function complaintAbout(kind: string | undefined, value: string): string | undefined {
  switch (kind) {
    case 'bool':
      return /^(1|0|t|f|T|F|true|false|TRUE|FALSE|True|False)$/.test(value) ? undefined : 'parse error';
    case 'uint':
      return /^\d+$/.test(value) ? undefined : 'parse error';
    case 'int':
      return /^[+-]?\d+$/.test(value) ? undefined : 'parse error';
    case 'duration':
      return durationMs(value) === undefined ? 'parse error' : undefined;
    case 'state':
      return value === 'new' || value === 'existing' ? undefined : 'invalid value';
    case 'urls':
      for (const url of value.split(',')) {
        const error = value === '' ? undefined : urlError(url.trim());
        if (error !== undefined) return error;
      }
      return undefined;
    default:
      return undefined;
  }
}

/** @source etcd:client/pkg/types/urls.go */
export function urlError(url: string): string | undefined {
  if (/^unixs?:/.test(url)) return 'not simulated: Unix sockets in etcd';
  const problem = goUrlProblem(url);
  if (problem !== undefined) return problem;
  const [, host, path] = /^https?:(?:\/\/)?([^/]*)(\/.*)?$/.exec(url) ?? [];
  if (host === undefined) return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (!/^(\[[^\]]+\]|[^:]+):\d+$/.test(host) || !url.includes('://'))
    return `URL address does not have the form "host:port": ${url}`;
  return path === undefined ? undefined : `URL must not contain a path: ${url}`;
}

export function isTrue(value: string): boolean {
  return /^(1|t|T|true|TRUE|True)$/.test(value);
}

/** Flags of etcd 3.5 that became feature gates in 3.6. */
const EXPERIMENTAL: Readonly<Record<string, string>> = {
  'experimental-initial-corrupt-check': 'InitialCorruptCheck',
  'experimental-compact-hash-check-enabled': 'CompactHashCheck',
  'experimental-enable-lease-checkpoint': 'LeaseCheckpoint',
};

/** @returns the gates that are switched on but not simulated, or an error message */
export function unsimulatedGates(gates: string): string[] | string {
  const pairs = gates === '' ? [] : gates.split(',').map((gate) => gate.split('=').map((part) => part.trim()));
  const unknown = pairs.find(([name = '']) => findEntry(ETCD_GATES, name) === undefined);
  if (unknown !== undefined) return `unrecognized feature gate: ${unknown[0]}`;
  return pairs.flatMap(([name = '', value = '']) =>
    isTrue(value) && findEntry(ETCD_GATES, name)?.verdict === 'notSimulated' ? `feature gate ${name}` : [],
  );
}

export function featuresOf(text: (name: string) => string): string[] {
  const gates = text('feature-gates').split(',');
  const on = gates.map((gate) => gate.split('=')).filter(([, value = '']) => isTrue(value));
  const old = Object.keys(EXPERIMENTAL).filter((flag) => isTrue(text(flag)));
  return [...on.map(([name = '']) => name.trim()), ...old.map((flag) => EXPERIMENTAL[flag] ?? '')];
}
