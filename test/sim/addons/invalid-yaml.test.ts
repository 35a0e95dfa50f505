import { expect, test } from 'vitest';
import { readAlertConfig } from '../../../src/sim/addons/alertmanager/config.ts';
import { podSubnetIn } from '../../../src/sim/addons/calico/pod-subnet.ts';
import { readConfig } from '../../../src/sim/addons/prometheus/config.ts';
import { readRules as readRuleFile } from '../../../src/sim/addons/prometheus/rules.ts';
import { readRules } from '../../../src/sim/addons/prometheus-adapter/usage.ts';
import { readOptions } from '../../../src/sim/addons/traefik/options.ts';

const INVALID = 'a: [1\nb: 2';

test('Traefik and prometheus-adapter report a configuration that is not YAML', () => {
  expect(readOptions([], INVALID)).toEqual({
    ok: false,
    error: expect.stringMatching(/^command traefik error: yaml: /),
  });
  expect(readRules(INVALID)).toMatch(/^unable to parse metrics discovery config: yaml: /);
});

test('Calico finds no pod subnet in a kubeadm configuration that is not YAML', () => {
  const subnetIn = (ClusterConfiguration: string) =>
    podSubnetIn({
      type: 'REPLY',
      call: 1,
      tag: undefined,
      ok: true,
      body: { status: 200, body: { data: { ClusterConfiguration } } },
    });
  expect(subnetIn('networking: { podSubnet: 10.9.0.0/16 }')).toBe('10.9.0.0/16');
  expect(subnetIn(INVALID)).toBeUndefined();
});

test.each([
  ['global: {}\nglobal: {}', 'line 2: field global already set in type config.plain'],
  ['global:\n  external_labels: {a: b, a: c}', 'line 2: key "a" already set in map'],
  ['scrape_configs:\n  job_name: a', 'line 2: cannot unmarshal !!map into []*config.ScrapeConfig'],
  ['rule_files: /etc/rules.yaml', 'line 1: cannot unmarshal !!str `/etc/ru...` into []string'],
  ['scrape_configs:\n- job_name: a\njob_name: b', 'line 3: field job_name not found in type config.plain'],
])('Prometheus refuses %j', (text, error) => {
  expect(readConfig(text, 'f')).toEqual({
    ok: false,
    error: `parsing YAML file f: yaml: unmarshal errors:\n  ${error}`,
  });
});

test('for Prometheus, the type of a field decides what a scalar is', () => {
  const text = 'scrape_configs: [&a {job_name: no, honor_labels: yes}, {<<: *a, job_name: 1.10}]';
  const scrapes = ['no', '1.10'].map((jobName) => ({ jobName, honorLabels: true }));
  expect(readConfig(text, 'f')).toMatchObject({ config: { scrapes } });
});

test.each([
  ['groups: []\ngroups: []', 'line 2: mapping key "groups" already defined at line 1'],
  ['groups:\n- rule: []', 'line 2: field rule not found in type rulefmt.RuleGroup'],
  ['groups:\n- name: "a\n\n\n', 'line 2: found unexpected end of stream'],
])('the rule file %j has the error of go-yaml v3', (text, error) => {
  expect(readRuleFile(text, 'f', 1)).toEqual([expect.stringContaining(error)]);
});

test('Alertmanager refuses an unknown field in a nested route', () => {
  expect(readAlertConfig('route:\n  routes:\n  - reciever: a')).toContain('line 3: field reciever not found');
});
