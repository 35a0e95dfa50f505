/** Renders recorded templates and compares the text or error message with that of the real helm. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { offlineHelm } from './offline-helm.ts';

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: sn\nversion: 0.1.0\n',
  'values.yaml': `a: {x: 1}
n: 5
big: 12345678
s: text
l: [1, two, {three: 3}]
nul: null
b: true
f: 1.5
`,
  'templates/_lib.tpl': `{{ define "bad" }}{{ .Values.a.b.c }}{{ end }}
{{- define "ok" }}ok{{ end }}
{{- define "fails" }}
{{ fail "no way" }}{{ end }}{{ define "req" }}{{ required "need it" .Values.none }}{{ end }}`,
};

/** `helm template x sn` with one additional template. */
async function rendered(template: string): Promise<string> {
  const files = Object.entries({ ...CHART, 'templates/a.yaml': template }).map(([name, text]) => [`sn/${name}`, text]);
  const { out, err, code } = await offlineHelm(['template', 'x', 'sn'], Object.fromEntries(files));
  return `${out}${err.replace(/^(?=.|\n)/gm, '! ')}[${code}]\n`;
}

describe('recorded templates', () => {
  const recorded = readFileSync(new URL('./recorded-templates.txt', import.meta.url), 'utf8');
  for (const [, template = '', printed = ''] of recorded.matchAll(/^\$ (.*)\n([\s\S]*?^\[\d+\]\n)/gm)) {
    test(template, async () => {
      expect(await rendered(template.replaceAll('\\n', '\n'))).toBe(printed);
    });
  }
});
