/** Decodes the configuration files of kube-apiserver. @source staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json/json.go */
import { record, text } from '../../../lib/fields.ts';
import { checkFields, strictError } from '../../../lib/flags/settings.ts';
import type { Support } from '../../../lib/flags/support.ts';
import { jsonSyntaxError } from '../../../lib/go-json.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { loadYaml } from '../../../lib/yaml/load.ts';

/** A text that begins with a brace is read as JSON. @returns the fields, or an error message */
export function parseConfiguration(content: string): JsonObject | string {
  const wrong = content.trimStart().startsWith('{') ? jsonSyntaxError(content, true) : undefined;
  if (wrong !== undefined) return `couldn't get version/kind; json parse error: ${wrong.message}`;
  const loaded = loadYaml(content);
  return loaded.ok ? record(loaded.value) : `yaml: ${loaded.error}`;
}

/** Refuses unknown fields. @returns the fields and which of them are not simulated, or an error message */
export function decodeConfiguration(
  content: string,
  wanted: string,
  support: Support,
  group = 'apiserver.config.k8s.io',
): { readonly fields: JsonObject; readonly unsimulated: readonly string[] } | string {
  const fields = parseConfiguration(content);
  if (typeof fields === 'string') return fields;
  const [kind, apiVersion] = [text(fields, 'kind'), text(fields, 'apiVersion')];
  if (kind === '' || apiVersion === '') return `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${content}'`;
  if (kind !== wanted || !['v1', 'v1beta1', 'v1alpha1'].some((version) => apiVersion === `${group}/${version}`))
    return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/runtime/scheme.go:110"`;
  const { unknown, mistyped, unsimulated } = checkFields(support, fields);
  return mistyped[0] ?? (unknown.length > 0 ? strictError(unknown) : { fields, unsimulated });
}
