import { expect, test } from 'vitest';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { isOfCluster } from '../../../../src/ui/pictures/scene/scene.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const folders = ['file/base/kustomization.yaml', 'file/prod/kustomization.yaml'];

test('a base leads to its overlay, and the overlay to a namespace that stands for its pods', async () => {
  const { run, scene, type } = await openCluster();
  const lesson = lessonOf(folders, [], { mode: 'learn' });
  const things = async (shown = lesson, isSecret = false) => {
    const drawn = await scene(shown, isSecret);
    return (isOfCluster(drawn) ? thingsOf(drawn) : []).map(({ details, name, word }) =>
      [name, word, ...details.filter(({ kind }) => kind === 'field').map(({ value }) => value)]
        .filter(Boolean)
        .join(' '),
    );
  };
  await type(
    'mkdir base prod',
    'kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > base/web.yaml',
    `echo 'resources: [web.yaml]' > base/kustomization.yaml`,
    `printf 'resources: [../base]\\nnamespace: prod\\nreplicas: [{ name: web, count: 2 }]\\n' > prod/kustomization.yaml`,
    'kubectl create namespace prod',
  );
  expect(await things()).toEqual(['base 1 nginx:1.27', 'prod not applied 2', 'prod no pods']);
  await run('kubectl apply -k prod');
  expect(await things()).toEqual(['base 1 nginx:1.27', 'prod applied 2', 'prod 2 pods ready nginx:1.27']);
  const sentences = describeScene(await scene(lesson)).join('\n');
  expect(sentences).toMatch(/base is the base of overlay prod/i);
  expect(sentences).toMatch(/overlay prod deploys to Namespace prod/i);
  expect(await things(lesson, true)).toEqual(['base', 'prod']);
  expect(await things(lessonOf([...folders, 'namespace/prod']))).toEqual(
    expect.arrayContaining(['prod applied prod 2', 'prod', 'web 2/2']),
  );
  await type(`echo 'imagez: []' >> prod/kustomization.yaml`);
  expect((await things()).slice(1)).toEqual(['prod does not build', 'prod 2 pods ready nginx:1.27']);
});
