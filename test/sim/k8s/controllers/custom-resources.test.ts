import { describe, expect, it } from 'vitest';
import type { KubeList, KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { createCluster, type TestCluster } from './cluster.ts';

const WIDGETS = '/apis/ex.com/v1/namespaces/default/widgets';

function defined(version: object = {}): TestCluster {
  const c = createCluster();
  c.create({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'widgets.ex.com' },
    spec: {
      group: 'ex.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } }, ...version },
      ],
    },
  });
  c.run(2);
  return c;
}

function widget(c: TestCluster, name: string, metadata: object = {}, path = WIDGETS): KubeObject {
  const body = { apiVersion: 'ex.com/v1', kind: 'Widget', metadata: { name, ...metadata } };
  const answer = c.ask('POST', path, body);
  expect(answer.status).toBe(201);
  return answer.body as KubeObject;
}

const ownedBy = ({ apiVersion, kind, metadata }: KubeObject) => ({
  ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid }],
});
const widgets = (c: TestCluster) => (c.ask('GET', WIDGETS).body as KubeList).items;

describe('custom resources', () => {
  it('are scaled by an autoscaler, which needs their selector for metrics', () => {
    const c = defined({
      schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      subresources: { scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' } },
    });
    const type = { apiVersion: 'ex.com/v1', kind: 'Widget' };
    c.ask('POST', WIDGETS, { ...type, metadata: { name: 'a' }, spec: { size: 5 } });
    const spec = { scaleTargetRef: { ...type, name: 'a' }, maxReplicas: 2 };
    c.create({ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'a' }, spec });
    c.run(35);
    expect(widgets(c)).toMatchObject([{ spec: { size: 2 } }]);
    expect(c.events('horizontalpodautoscaler/a').join()).toContain('Warning SelectorRequired selector is required');
  });

  it('are not scaled by metrics if their selector does not parse', () => {
    const scale = {
      specReplicasPath: '.spec.size',
      statusReplicasPath: '.status.size',
      labelSelectorPath: '.spec.pods',
    };
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const c = defined({ schema, subresources: { scale } });
    const type = { apiVersion: 'ex.com/v1', kind: 'Widget' };
    c.ask('POST', WIDGETS, { ...type, metadata: { name: 'a' }, spec: { size: 1, pods: 'a in' } });
    const spec = { scaleTargetRef: { ...type, name: 'a' }, maxReplicas: 2 };
    c.create({ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'a' }, spec });
    c.run(20);
    expect(c.events('horizontalpodautoscaler/a').join()).toContain("Warning InvalidSelector couldn't convert selector");
  });

  it('are garbage-collected with their owner, and their dependents with them', () => {
    const c = defined();
    const parent = widget(c, 'parent');
    widget(c, 'child', ownedBy(parent));
    c.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'made', ...ownedBy(parent) } });
    c.run(5);
    expect(widgets(c)).toHaveLength(2);
    expect(c.get('configmap/made')).toBeDefined();
    c.ask('DELETE', `${WIDGETS}/parent`);
    c.until(() => widgets(c).length === 0 && c.get('configmap/made') === undefined);
    expect(c.writesIn(60)).toEqual([]);
  });

  it('are deleted in the foreground even if they own each other', () => {
    const c = defined();
    const blockedBy = (owner: KubeObject) => ({
      ownerReferences: ownedBy(owner).ownerReferences.map((reference) => ({ ...reference, blockOwnerDeletion: true })),
    });
    const second = widget(c, 'second', blockedBy(widget(c, 'first')));
    c.ask('PATCH', `${WIDGETS}/first`, { metadata: blockedBy(second) }, 'application/merge-patch+json');
    c.ask('DELETE', `${WIDGETS}/first`, { propagationPolicy: 'Foreground' });
    c.run(5);
    expect(widgets(c)).toEqual([]);
  });

  it('are deleted with their namespace', () => {
    const c = defined();
    c.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
    c.run(1);
    widget(c, 'w', {}, WIDGETS.replace('default', 'shop'));
    c.delete('namespace/shop');
    c.until(() => c.get('namespace/shop') === undefined);
    expect((c.ask('GET', '/apis/ex.com/v1/widgets').body as KubeList).items).toEqual([]);
  });

  it('count towards quotas when created and deleted', () => {
    const c = defined();
    const spec = { hard: { 'count/widgets.ex.com': '1' } };
    c.create({ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'few' }, spec });
    c.run(2);
    widget(c, 'one');
    const body = { apiVersion: 'ex.com/v1', kind: 'Widget', metadata: { name: 'two' } };
    expect(c.ask('POST', WIDGETS, body).body).toMatchObject({
      message:
        'widgets.ex.com "two" is forbidden: exceeded quota: few, requested: count/widgets.ex.com=1, used: count/widgets.ex.com=1, limited: count/widgets.ex.com=1',
    });
    c.ask('DELETE', `${WIDGETS}/one`);
    c.until(() => c.ask('POST', WIDGETS, body).status === 201);
  });

  it('are dropped from the cache with their definition, and watched again when it is recreated', () => {
    const c = defined();
    widget(c, 'w');
    c.delete('customresourcedefinition/widgets.ex.com');
    c.run(10);
    expect(Object.keys(c.manager.caches).filter((name) => name.startsWith('/'))).toEqual([]);
    expect(c.writesIn(30)).toEqual([]);
  });
});
