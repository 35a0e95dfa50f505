/**
 * `index.yaml`: the charts of a repository with their versions.
 * @source helm pkg/repo/v1/index.go
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { bytesOf } from '../../../../../sim/lib/bytes.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { objects, record, text } from '../../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { compareVersions } from '../../../../../sim/lib/versions/order.ts';
import { parseVersion } from '../../../../../sim/lib/versions/semver.ts';
import { parseRange } from '../../../../../sim/lib/versions/semver-range.ts';
import { isVersion } from '../chart.ts';
import { HelmError } from '../errors.ts';
import { readYamlMap } from '../templates/format-functions.ts';
import type { Warn } from '../values.ts';

/** An entry of the index: Chart.yaml with `urls`, `created` and `digest`. */
export type IndexEntry = JsonObject;

/** Chart → its versions, newest first. */
export type ChartIndex = ReadonlyMap<string, readonly IndexEntry[]>;

export const versionOf = (entry: IndexEntry): string => text(entry, 'version');

/** @throws HelmError if the text is not an index */
export function readIndex(content: string): ChartIndex {
  let index: JsonObject;
  try {
    index = readYamlMap(content);
  } catch (error) {
    throw new HelmError(`error unmarshaling JSON: ${errorMessage(error)}`);
  }
  if (text(index, 'apiVersion') === '') throw new HelmError('no API version specified');
  return new Map(
    Object.keys(record(index, 'entries')).map((name) => {
      const entries = objects(index, 'entries', name).filter((entry) => isVersion(versionOf(entry)));
      return [name, newestFirst(entries)];
    }),
  );
}

function newestFirst(entries: readonly IndexEntry[]): IndexEntry[] {
  return [...entries].sort((a, b) => compareVersions(parseVersion(versionOf(b)), parseVersion(versionOf(a))));
}

/** @param generatedMs  the current time */
export function indexText(entries: readonly IndexEntry[], generatedMs: number): string {
  const names = [...new Set(entries.map((entry) => text(entry, 'name')))].sort();
  const sorted = names.map((name) => [name, newestFirst(entries.filter((entry) => text(entry, 'name') === name))]);
  return toYaml({
    apiVersion: 'v1',
    entries: Object.fromEntries(sorted),
    generated: new Date(generatedMs).toISOString(),
  });
}

/** Entry of a packed chart. */
export function entryOf(metadata: JsonObject, url: string, packed: string, createdMs: number): IndexEntry {
  const created = new Date(createdMs).toISOString();
  return { ...metadata, created, digest: digestOf(packed), urls: [url] };
}

export function digestOf(content: string): string {
  return Array.from(sha256(bytesOf(content)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * The newest version that a range allows; the exact version if the index has it.
 * @param wanted  '' for the newest stable version
 * @throws HelmError
 */
export function findVersion(index: ChartIndex, name: string, wanted: string, warn: Warn): IndexEntry {
  const entries = index.get(name);
  if (entries === undefined) throw new HelmError('no chart name found');
  const exact = entries.find((entry) => versionOf(entry) === wanted);
  if (exact !== undefined) return exact;
  const isAllowed = parseRange(wanted === '' ? '*' : wanted);
  const found = entries.find((entry) => isAllowed(parseVersion(versionOf(entry))));
  if (found === undefined) throw new HelmError(`no chart version found for ${name}-${wanted}`);
  const message = 'unable to find exact version requested; falling back to closest available version';
  if (wanted !== '') warn(message, { chart: name, requested: wanted, selected: versionOf(found) }, 'WARN');
  return found;
}
