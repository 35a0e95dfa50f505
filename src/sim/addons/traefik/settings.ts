/** Reads the settings of a Middleware. */

import type { StringMap } from '../../k8s/api/types.ts';
import { isRecord } from '../../lib/is-record.ts';

export type Settings = Readonly<Record<string, unknown>>;

export function textOf(settings: Settings, name: string): string {
  return String(settings[name] ?? '').trim();
}

export function listOf(settings: Settings, name: string): readonly string[] {
  const value = settings[name];
  return Array.isArray(value) ? value.map(String) : [];
}

export function mapOf(settings: Settings, name: string): StringMap {
  const value = settings[name];
  return Object.fromEntries(Object.entries(isRecord(value) ? value : {}).map(([key, item]) => [key, String(item)]));
}
