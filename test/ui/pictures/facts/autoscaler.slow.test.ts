import { expect, test } from 'vitest';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { isOfCluster } from '../../../../src/ui/pictures/scene/scene.ts';
import { lessonOf, openCluster } from '../scene/path-cluster.ts';

test('an autoscaler shows a missing request, the load against its target, and the wait before it scales down', async () => {
  const { scene, type } = await openCluster(
    '{ workers: 1, addons: { metricsServer: true }, images: { oven: { cpu: 100m } } }',
  );
  const loadOf = async (shape: string, isSecret = false) => {
    const drawn = await scene(lessonOf(['hpa/oven'], [], { mode: 'learn' }), isSecret);
    const { details = [] } = (isOfCluster(drawn) ? thingsOf(drawn) : []).find((each) => each.shape === shape) ?? {};
    return details
      .filter(({ kind }) => kind === 'load')
      .map(({ bars, name, value, word }) => [name, value, bars?.heights.at(-1), word].filter(Boolean).join(' '));
  };
  const matching = (text: string) => expect.stringMatching(new RegExp(`^${text}$`));
  await type('kubectl create deployment oven --image=oven --replicas=3');
  await type('kubectl autoscale deployment oven --cpu=50% --max=6', 'sleep 60');
  expect(await loadOf('other')).toEqual(['target 50%', 'cpu <unknown>', 'pods 3', 'no cpu request']);
  expect(await loadOf('pod')).toEqual([matching('10\\dm')]);
  expect([await loadOf('other', true), await loadOf('pod', true)]).toEqual([[], []]);
  await type('kubectl set resources deployment oven --requests=cpu=500m', 'sleep 90');
  expect(await loadOf('other')).toEqual([
    'target 50%',
    'cpu 20% 0.4',
    'pods 3 0.5',
    matching('fewer pods in [45] min'),
  ]);
  expect(await loadOf('pod')).toEqual([matching('10\\dm')]);
  await type(`kubectl patch hpa oven -p 'spec: { minReplicas: 3 }'`, 'sleep 20');
  expect(await loadOf('other')).toContain('3 to 6 pods');
  await type(`kubectl patch hpa oven -p 'spec: { minReplicas: 1 }'`);
  await type('kubectl set resources deployment oven --requests=cpu=210m', 'sleep 90');
  await type('kubectl scale deployment oven --replicas=2');
  for (let round = 0; round < 4; round++) {
    await type('sleep 5');
    expect(await loadOf('other')).toContain('1 to 6 pods');
  }
});
