/** What remarks are made of: a remark with its command, short lists, and similar names. */

import { editDistance } from '../../../sim/lib/edit-distance.ts';
import { type Finding, remark, type Statement } from './finding.ts';

/** @param command  the real one that shows it */
export function fact(command: string, says: Statement): Finding {
  return { ...remark(says), command };
}

const MAX_NAMES = 5;

export function listOf(names: readonly string[]): string {
  const all = [...new Set(names)];
  return [...all.slice(0, MAX_NAMES), ...(all.length > MAX_NAMES ? ['…'] : [])].join(', ');
}

export function nearestFirst(wanted: string, names: readonly string[]): readonly string[] {
  const distances = new Map(names.map((name) => [name, distanceOf(wanted, name)]));
  return names.toSorted((a, b) => (distances.get(a) ?? 0) - (distances.get(b) ?? 0));
}

/** Whether one name may be a mistake for the other. */
export function isNear(a: string, b: string): boolean {
  return distanceOf(a, b) <= Math.min(2, Math.floor(a.length / 4));
}

function distanceOf(a: string, b: string): number {
  const plain = (name: string) => name.toLowerCase().replace(/[-_.]/g, '');
  return editDistance(plain(a), plain(b));
}

/** `-n shop`, or nothing for the default namespace. */
export function inNamespace(command: string, namespace: string | undefined): string {
  return namespace === undefined || namespace === 'default' ? command : `${command} -n ${namespace}`;
}

/** @param amount  CPU in millicores, memory and storage in bytes */
export function formatAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return `${amount}m`;
  return /memory|storage/.test(resource) ? `${Math.floor(amount / 2 ** 20)}Mi` : `${amount}`;
}
