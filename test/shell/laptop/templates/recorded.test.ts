/** Compares our Go templates with the recorded answers of helm 4.1, kubectl 1.35 and Prometheus 2.34. `record.ts` records new cases. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { expandTemplate, templateProblem } from '../../../../src/sim/addons/prometheus/alert-templates.ts';
import { readRules } from '../../../../src/sim/addons/prometheus/rules.ts';
import { fillGoTemplate } from '../../../../src/sim/k8s/kubectl/output/go-template.ts';
import { errorMessage } from '../../../../src/sim/lib/engine/error-message.ts';
import { offlineHelm } from '../helm/offline-helm.ts';
import { casesOf, chartWith, HELM_ARGS, helmAnswer, kubectlAnswer, POD, SERIES } from './recordings.ts';

async function helm(template: string): Promise<string> {
  const { out, err } = await offlineHelm(HELM_ARGS, chartWith(template));
  return helmAnswer(out, err);
}

function kubectl(template: string): string {
  try {
    const { text, error } = fillGoTemplate(template, POD, true);
    return kubectlAnswer(text, error?.message ?? '');
  } catch (error) {
    return kubectlAnswer('', errorMessage(error));
  }
}

const prometheus = (template: string): string =>
  templateProblem('A', template) ?? JSON.stringify(expandTemplate('A', template, { ...SERIES, externalLabels: {} }));

describe.each(Object.entries({ helm, kubectl, prometheus }))('%s', (name, run) => {
  for (const { line, template, isRefused, answer } of casesOf(
    readFileSync(new URL(`${name}.txt`, import.meta.url), 'utf8'),
  ))
    test(line, async () => {
      expect(await run(template)).toEqual(isRefused ? expect.stringContaining('not simulated: ') : answer);
    });
});

test('Prometheus rejects a rule file whose template has a syntax error', () => {
  const text = 'groups: [{name: g, rules: [{alert: A, expr: up, annotations: {summary: "{{ $label.job }}"}}]}]';
  expect(readRules(text, 'rules.yml', 60_000)).toEqual([
    'rules.yml: group "g", rule 1, "A": annotation "summary": template: __alert_A:1: undefined variable "$label"',
  ]);
});
