/** The eviction thresholds of the kubelet's configuration. @source pkg/kubelet/eviction/helpers.go (ParseThresholdConfig) */
import { record } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { badGoDuration, durationMs } from '../../../lib/time/time.ts';
import { canonicalQuantity } from '../../api/quantity.ts';
import { defaultFields } from './config-layers.ts';

export interface Threshold {
  readonly resource: 'memory' | 'ephemeral-storage';
  /** `100Mi` or `10%` */
  readonly value: string;
  /** Once the threshold is met, so much more must become available. */
  readonly minimumReclaim: string;
  /** How long a soft threshold must be met before pods are evicted; undefined for a hard one. */
  readonly graceMs: number | undefined;
}

/** Images and pods are on one disk. */
const RESOURCES: Readonly<Record<string, Threshold['resource']>> = {
  'memory.available': 'memory',
  'nodefs.available': 'ephemeral-storage',
  'imagefs.available': 'ephemeral-storage',
};
const OTHER_SIGNALS = /^((nodefs|imagefs|containerfs)\.inodesFree|(pid|containerfs|allocatableMemory)\.available)$/;
const QUANTITY = /^\d+(\.\d+)?([KMGTPE]i|[mkMGTPE]|e\d+|%)?$/;
const NO_QUANTITY = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

/** @returns the hard thresholds and then the soft ones, or the error with which the kubelet exits */
export function readThresholds(fields: JsonObject): { thresholds: Threshold[]; unsimulated: string[] } | string {
  const thresholds: Threshold[] = [];
  const unsimulated: string[] = [];
  for (const field of ['evictionHard', 'evictionSoft'])
    for (const [signal, written] of Object.entries(record(fields, field))) {
      const [resource, value] = [RESOURCES[signal], String(written)];
      const minimumReclaim = String(record(fields, 'evictionMinimumReclaim')[signal] ?? 0);
      // The real kubelet refuses it, but saved copies of clusters have it.
      if (value === '0') {
        unsimulated.push(`the error for the eviction threshold ${signal}<0, which must be positive`);
        continue;
      }
      // Hard thresholds are parsed before the kubelet is created.
      const problem = thresholdProblem(signal, value);
      if (problem !== undefined) return field === 'evictionHard' ? problem : `failed to create kubelet: ${problem}`;
      if (value === '0%' || value === '100%') continue;
      const graceMs = field === 'evictionSoft' ? graceOf(fields, signal) : undefined;
      if (typeof graceMs === 'string') return graceMs;
      const isDefault = value === record(defaultFields(), field)[signal];
      if (resource !== undefined) thresholds.push({ resource, value, minimumReclaim, graceMs });
      else if (!isDefault) unsimulated.push(`eviction signal ${signal}`);
    }
  for (const [signal, written] of Object.entries(record(fields, 'evictionMinimumReclaim'))) {
    const problem = reclaimProblem(signal, String(written));
    if (problem !== undefined) return `failed to create kubelet: ${problem}`;
  }
  return { thresholds, unsimulated };
}

function syntaxProblem(signal: string, value: string): string | undefined {
  if (RESOURCES[signal] === undefined && !OTHER_SIGNALS.test(signal)) return `unsupported eviction signal ${signal}`;
  return QUANTITY.test(value.replace(/^-/, '')) ? undefined : NO_QUANTITY;
}

function reclaimProblem(signal: string, value: string): string | undefined {
  const problem = syntaxProblem(signal, value);
  if (problem !== undefined) return problem;
  const amount = Number.parseFloat(value);
  if (value.endsWith('%'))
    return amount > 0 ? undefined : `eviction percentage minimum reclaim ${signal} must be positive: ${value}`;
  return amount < 0 ? `negative eviction minimum reclaim specified for ${signal}` : undefined;
}

function thresholdProblem(signal: string, value: string): string | undefined {
  const problem = syntaxProblem(signal, value);
  if (problem !== undefined) return problem;
  const amount = Number.parseFloat(value);
  if (!value.endsWith('%'))
    return amount > 0 ? undefined : `eviction threshold ${signal} must be positive: ${canonicalQuantity(value)}`;
  if (amount >= 0 && amount <= 100) return undefined;
  return `eviction percentage threshold ${signal} must be ${amount < 0 ? '>= 0' : '<= 100'}%: ${value}`;
}

function graceOf(fields: JsonObject, signal: string): number | string {
  const written = record(fields, 'evictionSoftGracePeriod')[signal];
  if (written === undefined)
    return `failed to create kubelet: grace period must be specified for the soft eviction threshold ${signal}`;
  return durationMs(String(written)) ?? `failed to create kubelet: ${badGoDuration(String(written))}`;
}
