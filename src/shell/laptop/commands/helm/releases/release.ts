/**
 * Releases in helm's storage format: JSON, compressed with gzip, in base64.
 * @source helm pkg/release/v1, pkg/storage/driver/util.go
 */

import { gunzip, gzip } from '../../../../../sim/lib/archive/gzip.ts';
import { base64ToBytes, bytesToBase64, decodeBase64, encodeBase64 } from '../../../../../sim/lib/base64.ts';
import { textOf } from '../../../../../sim/lib/bytes.ts';
import { isRecord, type JsonObject } from '../../../../../sim/lib/is-record.ts';
import { textOfUtf8 } from '../../../../../sim/lib/utf8.ts';
import type { Chart, ChartFile } from '../chart.ts';
import type { Values } from '../merge-maps.ts';
import { plainData } from '../templates/format-functions.ts';

/** Field names are those of the JSON format. */
export interface Hook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  last_run: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string };
  readonly weight?: number;
  delete_policies?: readonly string[] | undefined;
  readonly output_log_policies?: readonly string[];
}

export type ReleaseStatus =
  | 'unknown'
  | 'deployed'
  | 'uninstalled'
  | 'superseded'
  | 'failed'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback';

export interface ReleaseInfo {
  readonly first_deployed?: string;
  readonly last_deployed?: string;
  deleted?: string;
  description?: string;
  status: ReleaseStatus;
  notes?: string;
}

export interface Release {
  readonly name: string;
  readonly info: ReleaseInfo;
  readonly chart: Chart;
  /** Values that the user has set; undefined if none. */
  readonly config: Values | undefined;
  readonly manifest: string;
  readonly hooks: readonly Hook[];
  version: number;
  readonly namespace: string;
  readonly apply_method: 'ssa' | 'csa' | undefined;
  /** Stored as labels of the Secret. */
  readonly labels: Readonly<Record<string, string>>;
}

/** Go writes a nil slice as null. */
const asFiles = (files: readonly ChartFile[]) =>
  files.length === 0 ? null : files.map(({ name, data }) => ({ name, data: encodeBase64(data) }));

/** JSON of a release, as in `-o json` and in the Secret. */
export function releaseJson(release: Release): JsonObject {
  const { name, info, chart, config, manifest, hooks, version, namespace, apply_method } = release;
  const isEmpty = (values: Values | undefined) => values === undefined || Object.keys(values).length === 0;
  return {
    name,
    info,
    chart: {
      metadata: chart.metadata,
      lock: chart.lock,
      templates: asFiles(chart.templates),
      values: plainData(chart.values),
      schema: chart.schema === undefined ? null : encodeBase64(chart.schema),
      schemamodtime: '0001-01-01T00:00:00Z',
      files: asFiles(chart.files),
    },
    ...(isEmpty(config) ? {} : { config: plainData(config) }),
    ...(manifest === '' ? {} : { manifest }),
    ...(hooks.length === 0 ? {} : { hooks }),
    version,
    namespace,
    ...(apply_method === undefined ? {} : { apply_method }),
  };
}

/** Encodes a release for the Secret's field `release`; the API encodes it in base64 a second time. */
export function packRelease(release: Release): string {
  const packed = gzip(JSON.stringify(releaseJson(release)), 9);
  // Go's gzip header has the operating system "unknown".
  packed[9] = 255;
  return bytesToBase64(packed);
}

const filesIn = (value: unknown): ChartFile[] =>
  (Array.isArray(value) ? value : []).map(({ name, data }) => ({
    name: String(name),
    data: decodeBase64(data ?? '') ?? '',
  }));

/** @returns undefined if it is not a valid release */
export function unpackRelease(packed: string, labels: Readonly<Record<string, string>>): Release | undefined {
  try {
    const bytes = base64ToBytes(packed) ?? new Uint8Array();
    const found = JSON.parse((bytes[0] === 0x1f ? gunzip(textOf(bytes)) : textOfUtf8(bytes)) ?? '');
    const chart = isRecord(found.chart) ? found.chart : {};
    return {
      ...found,
      labels,
      manifest: found.manifest ?? '',
      hooks: found.hooks ?? [],
      chart: {
        metadata: chart['metadata'],
        lock: chart['lock'] ?? null,
        templates: filesIn(chart['templates']),
        values: chart['values'] ?? {},
        schema: chart['schema'] === null ? undefined : decodeBase64(String(chart['schema'] ?? '')),
        files: filesIn(chart['files']),
        dependencies: [],
      },
    };
  } catch {
    return undefined;
  }
}
