/** A built-in chart has fewer values than the real one. Its notes list the given values that it does not have, because helm ignores them silently. */
import { isRecord } from '../../lib/is-record.ts';
import { readValues } from '../../terminal/commands/helm/chart.ts';

/** Maps that are passed on as a whole, so any key is valid. */
const OPEN = /^(config|extraArgs|global|installation|nodeSelector|ports|resources|scrapeConfigs|serverFiles|\w+Spec)$/;

/** The tree of valid keys; an empty map accepts everything below it. */
function keysOf(values: unknown): object {
  const entries = isRecord(values) ? Object.entries(values) : [];
  return Object.fromEntries(entries.map(([key, value]) => [key, OPEN.test(key) ? {} : keysOf(value)]));
}

/** The end of NOTES.txt. It is empty if all values are known. @param values  content of values.yaml */
export function unknownValuesNote(values: string): string {
  const known = JSON.stringify({ nameOverride: {}, fullnameOverride: {}, ...keysOf(readValues(values)) });
  return `{{ define "unknownValues" }}
{{- range $key, $value := .given }}
{{- if not (hasKey $.known $key) }} {{ $.path }}{{ $key }}
{{- else if and (kindIs "map" $value) (get $.known $key) }}
{{- include "unknownValues" (dict "given" $value "known" (get $.known $key) "path" (print $.path $key ".")) }}
{{- end }}
{{- end }}
{{- end }}
{{- with include "unknownValues" (dict "given" .Values "known" (fromJson \`${known}\`) "path" "") }}
not simulated: these values have no effect, because the built-in chart does not have them:{{ . }}
{{ end }}`;
}
