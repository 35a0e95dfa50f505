import { expect, it } from 'vitest';
import { parseDocuments } from '../../../src/shell/laptop/commands/kubeadm/options.ts';

const HEAD = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';

it('kubeadm complains of a repeated key, and takes the last value', () => {
  const problems: string[] = [];
  const documents = parseDocuments(`---\n${HEAD}clusterName: a\nclusterName: b`, (each) => problems.push(each));
  expect(documents).toMatchObject([{ clusterName: 'b' }]);
  expect(problems).toEqual([expect.stringContaining('line 5: key "clusterName" already set in map')]);
});

it.each([
  [`${HEAD}---\n${HEAD}`, 'is specified twice'],
  [`${HEAD}---\na: b\nc: d: e`, 'yaml: line 2: mapping values are not allowed'],
  [`# a comment\n---\n${HEAD}`, 'kind and apiVersion is mandatory'],
])('kubeadm refuses %j', (content, error) => {
  expect(() => parseDocuments(content)).toThrow(error);
});
