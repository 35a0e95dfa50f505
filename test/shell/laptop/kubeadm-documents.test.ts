import { expect, it } from 'vitest';
import { parseDocuments } from '../../../src/shell/laptop/commands/kubeadm/options.ts';
import { KUBERNETES_VERSION } from '../../../src/sim/lib/versions/releases.ts';

const HEAD = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
const NEWEST = { version: KUBERNETES_VERSION, warn() {} };

it('kubeadm complains of a repeated key, and takes the last value', () => {
  const problems: string[] = [];
  const documents = parseDocuments(`---\n${HEAD}clusterName: a\nclusterName: b`, NEWEST, (each) => problems.push(each));
  expect(documents).toMatchObject([{ clusterName: 'b' }]);
  expect(problems).toEqual([expect.stringContaining('line 5: key "clusterName" already set in map')]);
});

it.each([
  [`${HEAD}---\n${HEAD}`, 'is specified twice'],
  [`${HEAD}---\na: b\nc: d: e`, 'yaml: line 2: mapping values are not allowed'],
  [`# a comment\n---\n${HEAD}`, 'kind and apiVersion is mandatory'],
])('kubeadm refuses %j', (content, error) => {
  expect(() => parseDocuments(content, NEWEST)).toThrow(error);
});

it.each([
  [
    'v1.37.3',
    'v1beta3',
    'uses an old API spec: "kubeadm.k8s.io/v1beta3" (kind: "ClusterConfiguration"). Please use kubeadm v1.36 ',
  ],
  ['v1.37.3', 'v1beta1', 'Please use kubeadm v1.15 instead'],
  ['v1.37.3', 'v1', 'experimental API spec: "kubeadm.k8s.io/v1"'],
  ['v1.36.2', 'v1', 'unknown configuration APIs'],
])('kubeadm %s refuses a file of %s', (version, api, error) => {
  expect(() => parseDocuments(HEAD.replace('v1beta4', api), { ...NEWEST, version })).toThrow(error);
});

it('kubeadm 1.36 reads v1beta3, with a warning', () => {
  const warnings: string[] = [];
  const reader = { version: 'v1.36.2', warn: (_: string, problem: string) => void warnings.push(problem) };
  expect(parseDocuments(HEAD.replace('v1beta4', 'v1beta3'), reader)).toHaveLength(1);
  expect(warnings).toEqual([expect.stringContaining('uses a deprecated API spec')]);
});
