/**
 * Puts the kubelet's configuration together: the file, then the files of --config-dir, then the flags; defaults fill the rest. `/configz` shows the result.
 * @source cmd/kubelet/app/server.go, pkg/kubelet/apis/config/v1beta1/defaults.go
 */

import type { Io } from '../../../kernel/io.ts';
import { at, record, text, withField } from '../../../lib/fields.ts';
import { flagText, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { parseGoBool } from '../../../lib/flags/go-values.ts';
import { checkFields, isZero, unsimulatedFlags } from '../../../lib/flags/settings.ts';
import { entriesOf, type SupportEntry } from '../../../lib/flags/support.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { parentOf, resolvePath } from '../../../lib/paths.ts';
import { readDropIns, readMainFile } from './config-files.ts';
import { KUBELET_SETTINGS } from './flags.ts';

export type Machine = Pick<Io, 'hostname' | 'ip' | 'readFile' | 'sourceOf' | 'listFiles' | 'isDirectory'>;

export interface Layers {
  /** What the files and flags set. */
  readonly given: JsonObject;
  /** The same with the defaults. */
  readonly effective: JsonObject;
  readonly unsimulated: readonly string[];
  /** Errors of strict decoding, in spite of which the kubelet starts. */
  readonly complaints: readonly string[];
}

/** The entries that are fields, with their path and their flag's name. */
const FIELDS = entriesOf(KUBELET_SETTINGS).flatMap((entry) => {
  const path = entry.names.find((name) => !name.startsWith('--'))?.split('.');
  return path === undefined ? [] : { entry, path, flag: entry.names.find((name) => name.startsWith('--'))?.slice(2) };
});

/** Whether a field of the configuration file replaces the flag. */
export function hasField(flag: string): boolean {
  return FIELDS.some((field) => field.flag === flag);
}

/** Without a configuration file, the kubelet's server is open to everybody. @source cmd/kubelet/app/options (applyLegacyDefaults) */
const WITHOUT_FILE: JsonObject = {
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
  readOnlyPort: 10_255,
};
const FILE_NAMES = ['staticPodPath', 'tlsCertFile', 'tlsPrivateKeyFile', 'authentication.x509.clientCAFile'];
/** Fields for which 0 is a value of its own. */
const MAY_BE_ZERO = /^(healthzPort|imageGC(High|Low)ThresholdPercent|nodeStatusMaxImages|kubeAPIQPS|eventRecordQPS)$/;
const LOGGING = {
  format: 'text',
  flushFrequency: '5s',
  verbosity: 0,
  options: { text: { infoBufferSize: '0' }, json: { infoBufferSize: '0' } },
};

/** @returns an error message if a file cannot be used */
export function readLayers(flags: ParsedFlags, io: Machine): Layers | string {
  const main = flagText(flags, 'config');
  const file = main === '' ? { fields: WITHOUT_FILE, complaints: [] } : readMainFile(main, io);
  if (typeof file === 'string') return file;
  const dropIns = readDropIns(flagText(flags, 'config-dir'), io);
  if (typeof dropIns === 'string') return `failed to merge kubelet configs: ${dropIns}`;
  let given = [file.fields, ...dropIns].reduce(overlaid, {});
  const report = checkFields(KUBELET_SETTINGS, given);
  if (report.mistyped.length > 0)
    return `failed to merge kubelet configs: failed to unmarshal merged JSON into kubelet configuration: ${report.mistyped[0]}`;
  // A name in the file is relative to that file.
  for (const path of FILE_NAMES.map((name) => name.split('.')))
    if (text(given, ...path) !== '')
      given = withField(given, path, resolvePath(parentOf(io.sourceOf(main)), text(given, ...path)));
  const unsimulated = [...unsimulatedFlags(KUBELET_SETTINGS, flags), ...report.unsimulated];
  for (const { entry, path, flag = '' } of FIELDS) {
    if (!flags.set.has(flag)) continue;
    const written = flagText(flags, flag);
    const value =
      written !== '' && FILE_NAMES.includes(path.join('.')) ? io.sourceOf(written) : fromFlag(entry, written);
    // Feature gates are the only map to which a flag adds.
    given = withField(given, path, flag === 'feature-gates' ? { ...record(given, ...path), ...record(value) } : value);
  }
  return { given, effective: withDefaults(given), unsimulated, complaints: file.complaints };
}

/** Sections and maps are merged; lists and other values are replaced. */
function overlaid(below: JsonObject, above: JsonObject): JsonObject {
  const result = { ...below };
  for (const [key, value] of Object.entries(above))
    result[key] = isRecord(value) ? overlaid(record(below, key), value) : value;
  return result;
}

let defaults: JsonObject | undefined;

/** The configuration of a kubelet whose file is empty. */
export function defaultFields(): JsonObject {
  defaults ??= FIELDS.reduce<JsonObject>(
    (fields, { entry, path }) =>
      entry.default === undefined ? fields : withField(fields, path, fromFlag(entry, entry.default)),
    { authentication: { x509: {} }, logging: LOGGING },
  );
  return defaults;
}

function withDefaults(given: JsonObject): JsonObject {
  let fields = defaultFields();
  if (Number(given['maxParallelImagePulls']) > 1) fields = { ...fields, serializeImagePulls: false };
  if (!isZero(given['nodeStatusUpdateFrequency']))
    fields = { ...fields, nodeStatusReportFrequency: given['nodeStatusUpdateFrequency'] };
  for (const { path } of FIELDS) {
    const [name = ''] = path;
    const value = at(given, ...path);
    const isValue = (value === 0 && MAY_BE_ZERO.test(name)) || (value === '' && name === 'resolvConf');
    if (isZero(value) && !isValue) continue;
    const isMerged = name === 'logging' || (name === 'evictionHard' && given['mergeDefaultEvictionSettings'] === true);
    const merged = isMerged ? overlaid(record(fields, name), record(value)) : value;
    fields = withField(fields, path, merged);
  }
  return fields;
}

/** The value of a field, from the text of its flag. */
function fromFlag({ type, names }: SupportEntry, written: string): unknown {
  const items = written.split(',').filter((item) => item !== '');
  const pairs = (separator: string) => items.map((item) => item.split(separator, 2).map((part) => part.trim()));
  if (type === 'bool') return parseGoBool(written);
  if (type === 'int' || type === 'float') return Number(written);
  if (type === 'strings') return items;
  if (names.includes('featureGates'))
    return Object.fromEntries(pairs('=').map(([name, value = '']) => [name, parseGoBool(value) ?? value]));
  if (type === 'map' || type === 'thresholds') return Object.fromEntries(pairs(type === 'map' ? '=' : '<'));
  if (type !== 'taints') return written;
  return pairs(':').map(([keyed = '', effect = '']) => {
    const [key = '', value] = keyed.split('=');
    return { key, effect, ...(value ? { value } : {}) };
  });
}
