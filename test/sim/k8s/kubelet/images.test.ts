import { describe, expect, it } from 'vitest';
import { imageNamed } from './fake-runtime.ts';
import { containerOf, GI, gaps, LoneKubelet, objectOf, podOf } from './lone-kubelet.ts';

const withImages = (...names: string[]) =>
  new LoneKubelet({ prepare: ({ runtime }) => (runtime.images = names.map((name) => imageNamed(name))) });
const pulled = (node: LoneKubelet) => node.calls('PullImage').map(({ image }) => image);
const digest = (algorithm: string, hex: string, length: number) => `app@${algorithm}:${hex.repeat(length)}`;
const containersOf = (...fields: object[]) => fields.map((each, index) => containerOf(`c${index}`, each));

describe('the pull policy', () => {
  it('is Always for the tag latest, and IfNotPresent for other tags and digests', () => {
    const pinned = digest('sha256', 'a', 64);
    const images = ['app', 'app:latest', 'app:1', 'app:2', 'reg:5000/app', pinned];
    const node = withImages('app:latest', 'app:1').start(
      {},
      { containers: containersOf(...images.map((image) => ({ image }))) },
    );
    expect(pulled(node)).toEqual(['app:latest', 'app:latest', 'app:2', 'reg:5000/app:latest', pinned]);
    expect(node.events('Pulled').slice(2, 4)).toEqual([
      'Container image "app:1" already present on machine and can be accessed by the pod',
      'Successfully pulled image "app:2" in 0s (0s including waiting). Image size: 1000 bytes.',
    ]);
  });

  it('Never starts only an image that is there, under its short or its full name', () => {
    const images = ['app:1', 'shop/web:1', 'docker.io/app:1', 'app:2'];
    const containers = containersOf(...images.map((image) => ({ image, imagePullPolicy: 'Never' })));
    const node = withImages('docker.io/library/app:1', 'docker.io/shop/web:1').start({}, { containers });
    expect(node.summary()).toBe('Pending c0=running c1=running c2=running c3=ErrImageNeverPull');
    expect(node.containerStatus('c1').image).toBe('docker.io/shop/web:1');
    expect([...new Set(node.warnings())]).toEqual([
      'ErrImageNeverPull: Container image "app:2" is not present with pull policy of Never',
      'Failed: Error: ErrImageNeverPull',
    ]);
    node.runtime.images.push(imageNamed('app:2'));
    expect([node.run(14).running().length, pulled(node)]).toEqual([4, []]);
  });
});

it('says why the name of an image is invalid', () => {
  const FORMAT = 'invalid reference format';
  const problems = {
    App: `${FORMAT}: repository name (library/App) must be lowercase`,
    'reg.example/Shop/app': `${FORMAT}: repository name (Shop/app) must be lowercase`,
    'Reg.example/app:V1': undefined,
    'My app': FORMAT,
    'app:-1': FORMAT,
    'app@sha256:abc': FORMAT,
    [digest('md5', 'a', 32)]: 'unsupported digest algorithm',
    [digest('sha512', 'a', 64)]: 'invalid checksum digest length',
    [digest('sha256', 'A', 64)]: 'invalid checksum digest format',
  };
  const containers = containersOf(...Object.keys(problems).map((image) => ({ image })));
  const statuses = new LoneKubelet().start({}, { containers }).status().containerStatuses!;
  expect(statuses.map(({ state }) => state?.waiting?.message?.split('": ').at(-1))).toEqual(Object.values(problems));
});

describe('a pull', () => {
  it('that fails is repeated after 10, 20 and 40 seconds at the earliest, or at once for another image', () => {
    const node = new LoneKubelet();
    node.runtime.errors.set('PullImage', 'rpc error: code = Unknown desc = denied');
    expect(node.start({ image: 'app:2' }).containerStatus().state?.waiting).toEqual({
      reason: 'ErrImagePull',
      message: 'denied',
    });
    expect(node.run(16).containerStatus().state?.waiting).toEqual({
      reason: 'ImagePullBackOff',
      message: 'Back-off pulling image "app:2": ErrImagePull: denied',
    });
    expect(node.warnings().filter((each) => each.endsWith('ImagePullBackOff'))).toHaveLength(1);
    expect([...new Set(node.warnings())]).toEqual([
      'Failed: Failed to pull image "app:2": denied',
      'Failed: Error: ErrImagePull',
      'Failed: Error: ImagePullBackOff',
    ]);
    const delays = gaps(node.run(110).calls('PullImage'));
    expect([10, 20, 40].map((least, at) => delays[at]! >= least && delays[at]! <= least + 15)).toEqual([
      true,
      true,
      true,
    ]);
    expect(node.logged('with ImagePullBackOff')).toEqual([]);
    node.runtime.errors.clear();
    node.patch('pods/web', { spec: { containers: [containerOf('web', { image: 'app:3' })] } });
    expect(node.run(2).summary()).toBe('Running web=running');
  });

  it.each([
    [{}, [4, 4]],
    [{ serializeImagePulls: false }, [0, 0]],
    [{ maxParallelImagePulls: 2 }, [0, 4]],
  ])('waits for others according to %j', (config, delays) => {
    const node = new LoneKubelet({ config });
    node.runtime.delays.set('PullImage', 4);
    node.put(...['a', 'b', 'c'].map((name) => podOf(name, { image: `${name}:1` }))).run(14);
    expect([gaps(node.calls('PullImage')), node.running().sort()]).toEqual([delays, ['a', 'b', 'c']]);
  });

  it('does not start a container whose image has changed meanwhile', () => {
    const node = new LoneKubelet();
    node.runtime.delays.set('PullImage', 4);
    node
      .start({ image: 'app:2' })
      .patch('pods/web', { spec: { containers: [containerOf('web', { image: 'app:3' })] } });
    expect(node.run(7).calls('CreateContainer')).toMatchObject([{ config: { imageRef: 'id-app:3' } }]);
  });

  it('is tried although a pull secret is missing', () => {
    const imagePullSecrets = [{ name: 'a' }, { name: 'there' }, {}, { name: 'b' }];
    const node = new LoneKubelet().put(objectOf('Secret', 'there')).start({}, { imagePullSecrets });
    expect([node.summary(), ...node.warnings()]).toEqual(['Running web=running']);
  });

  it('names the missing pull secrets once it has failed', () => {
    const imagePullSecrets = [{ name: 'a' }, { name: 'there' }, {}, { name: 'b' }];
    const node = new LoneKubelet().put(objectOf('Secret', 'there'));
    node.runtime.errors.set('PullImage', 'denied');
    node.start({ image: 'app:2' }, { imagePullSecrets });
    expect(node.warnings().filter((text) => text.includes('secrets'))).toEqual([
      'FailedToRetrieveImagePullSecret: Unable to retrieve some image pull secrets (a, b); attempting to pull the image may not succeed.',
    ]);
  });

  it('comes first for the image volumes that the container mounts', () => {
    const volumes = ['unused', 'data'].map((name) => ({ name, image: { reference: `${name}:1` } }));
    const volumeMounts = [{ name: 'data', mountPath: '/data', subPath: 'x' }];
    const node = new LoneKubelet().start({ image: 'app:2', volumeMounts }, { volumes });
    expect(pulled(node)).toEqual(['data:1', 'app:2']);
    expect(node.container().config).toMatchObject({ imageRef: 'id-app:2' });
    expect(node.container().config.mounts[0]).toMatchObject({
      readOnly: true,
      image: { id: 'id-data:1', subPath: 'x' },
    });
    const about = node.api.events
      .filter((event) => event['reason'] === 'Pulling')
      .map((event) => event['involvedObject']);
    expect(about.map((object) => (object as { fieldPath?: string }).fieldPath)).toEqual([
      undefined,
      'spec.containers{web}',
    ]);
  });
});

describe('the collection of images', () => {
  const SPARSE = { nodeStatusReportFrequency: '1h', nodeLeaseDurationSeconds: 4_000 };
  const limits = (high: number, low: number) => ({
    imageGCHighThresholdPercent: high,
    imageGCLowThresholdPercent: low,
  });

  // The disk is 23 % full, and each image has a tenth of its size.
  // biome-ignore format: one line for each case
  it.each([
    ['frees space down to the low threshold', limits(23, 15), ['id-a'], 0],
    ['does nothing below the high threshold', limits(24, 0), [], 0],
    ['spares images that are in use or pinned, and warns if that is too little', limits(20, 0), ['id-a', 'id-b'], 1],
    ['spares young images', { ...limits(20, 15), imageMinimumGCAge: '1h' }, [], 1],
    ['removes images that were unused for too long', { imageMaximumGCAge: '3m' }, ['id-a', 'id-b'], 0],
    ['keeps them until then', { imageMaximumGCAge: '1h' }, [], 0],
  ])('%s', (_, config, removed, warnings) => {
    const images = ['b', 'a', 'app:1', 'pause'].map((name) => imageNamed(name, { sizeBytes: GI, pinned: name === 'pause' }));
    const node = new LoneKubelet({ config: { ...SPARSE, ...config }, prepare: ({ runtime }) => (runtime.images = images) });
    node.runtime.images[0] = { ...images[0]!, repoTags: ['b:1'] };
    node.put(podOf('brief', { image: 'b:1' })).start().run(20).remove('pods/brief');
    expect(node.run(270).calls('RemoveImage')).toEqual([]);
    expect(node.run(30).calls('RemoveImage').map(({ image }) => image)).toEqual(removed);
    expect(node.events('FreeDiskSpaceFailed')).toHaveLength(warnings);
    expect(node.node.status?.images).toHaveLength(4 - removed.length);
  });
});

it('starts a container only after the pull for the one before it', () => {
  const node = new LoneKubelet();
  node.runtime.delays.set('PullImage', 5);
  const containers = [containerOf('slow', { image: 'app:2' }), containerOf('present')];
  expect([node.start({}, { containers }).running(), node.run(3).running()]).toEqual([[], ['slow', 'present']]);
});

it('ends a crash back-off with a new image, even if the clock was set back', () => {
  const node = new LoneKubelet().start().exit('web', 1).exit('web', 1);
  node.kernel.state.hosts.get('node')!.clockSkewMs = -60_000;
  node.patch('pods/web', { spec: { containers: [containerOf('web', { image: 'app:2' })] } });
  expect(node.run(2).running()).toEqual(['web']);
});
