/**
 * Decodes a KubeSchedulerConfiguration strictly, with the arguments of its plugins.
 * @source cmd/kube-scheduler/app/options/configfile.go, staging/src/k8s.io/kube-scheduler/config/v1/types.go DecodeNestedObjects
 */
import { at, list, text } from '../../lib/fields.ts';
import { checkFields, hasSection } from '../../lib/flags/settings.ts';
import { strictDecodingError, unknownField } from '../api/encoding/decode.ts';
import { decodeDocument, type Scheme, toDocument } from '../api/encoding/document.ts';
import type { KubeSchedulerConfiguration } from './configuration.ts';
import { PLUGIN_ARGUMENTS, SCHEDULER_FIELDS } from './flags.ts';

export type SchedulerFile =
  | { readonly ok: true; readonly value: KubeSchedulerConfiguration; readonly unsimulated: readonly string[] }
  | { readonly ok: false; readonly error: string };

const GROUP = 'kubescheduler.config.k8s.io';
const SCHEME: Scheme = {
  source: 'pkg/scheduler/apis/config/scheme/scheme.go:30',
  has: (apiVersion, kind) => apiVersion === `${GROUP}/v1` && kind === 'KubeSchedulerConfiguration',
};

export function parseConfiguration(content: string): SchedulerFile {
  const file = decodeDocument(content, SCHEME, SCHEDULER_FIELDS);
  if (typeof file === 'string') return { ok: false, error: file };
  const complaints = [...file.complaints];
  const unsimulated = [...file.unsimulated];
  for (const [i, profile] of list(file.fields, 'profiles').entries())
    for (const [j, config] of list(profile, 'pluginConfig').entries()) {
      const name = text(config, 'name');
      // The arguments of other plugins are not decoded.
      if (!hasSection(PLUGIN_ARGUMENTS, name)) continue;
      const place = `decoding .profiles[${i}].pluginConfig[${j}]`;
      const plugin = `decoding args for plugin ${name}`;
      const args = toDocument(at(config, 'args'));
      if (typeof args === 'string') return { ok: false, error: `${place}: ${plugin}: ${args}` };
      const kind = `${name}Args`;
      if (args.kind !== '' && args.kind !== kind)
        return {
          ok: false,
          error: `${place}: args for plugin ${name} were not of type ${kind}.${GROUP}, got ${args.kind}.${GROUP}`,
        };
      const report = checkFields(PLUGIN_ARGUMENTS, { ...args.fields, kind }, `${name}.`);
      if (report.mistyped.length > 0) return { ok: false, error: `${place}: ${plugin}: ${report.mistyped[0]}` };
      const unknown = `${plugin}: ${strictDecodingError(report.unknown.map(unknownField))}`;
      if (report.unknown.length > 0) complaints.push(`${place}: ${strictDecodingError([unknown])}`);
      unsimulated.push(...report.unsimulated);
    }
  if (complaints.length > 0) return { ok: false, error: strictDecodingError(complaints) };
  return { ok: true, value: file.fields, unsimulated };
}
