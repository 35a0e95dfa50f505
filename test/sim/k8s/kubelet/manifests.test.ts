import { describe, expect, it } from 'vitest';
import { failure } from './fake-api.ts';
import { POD_IP } from './fake-runtime.ts';
import { containerOf, gaps, type KubeletOptions, LoneKubelet, OPEN, podOf } from './lone-kubelet.ts';

const MIRROR = 'pods/web-node';
const FILE = '/manifests/web';
const manifest = (container = 'web', name = 'web', spec = {}) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [containerOf(container)], ...spec },
  });
const withFile = ({ config, files, ...more }: KubeletOptions = {}) =>
  new LoneKubelet({
    config: { staticPodPath: '/manifests', ...config },
    files: { [FILE]: manifest(), ...files },
    ...more,
  }).run(1);
const uidOf = (node: LoneKubelet) => node.api.objects.get(MIRROR)?.metadata.uid;

describe('static pods', () => {
  it('come from the visible files directly in the directory; of two with one name, from the last', () => {
    const files = {
      '/manifests/.hidden': manifest('a', 'a'),
      '/manifests/sub/b': manifest('b', 'b'),
      '/manifests/web.bak': manifest('last'),
    };
    const node = withFile({ files });
    expect(node.running()).toEqual(['last']);
    node.act((io) => io.removeFile('/manifests/web.bak'));
    expect(node.run(5).running()).toEqual(['web']);
  });

  it.each([
    [FILE, ['web'], 0],
    ['/none', [], 1],
  ])('at the path %s are %j', (staticPodPath, running, errors) => {
    const node = withFile({ config: { staticPodPath } }).run(20);
    expect([node.running(), node.logged('path does not exist').length]).toEqual([running, errors]);
  });

  it('end when their manifest breaks, which is logged at each reading', () => {
    const node = withFile();
    node.write(FILE, '{');
    expect([node.run(25).running(), node.has(MIRROR), node.logged('Could not process').length]).toEqual([[], false, 2]);
  });

  it('come from a URL too, and stay while it fails', () => {
    let status = 200;
    const prepare = (node: LoneKubelet) => node.listen(80, () => ({ status, body: manifest('remote', 'remote') }));
    const node = new LoneKubelet({ config: { staticPodURL: `http://${POD_IP}/pod` }, prepare }).run(1);
    expect(node.api.objects.get('pods/remote-node')?.metadata.annotations?.['kubernetes.io/config.source']).toBe(
      'http',
    );
    status = 503;
    expect([node.run(20).running(), node.logged('/pod: 503').length, node.logged('path does not exist')]).toEqual([
      ['remote'],
      1,
      [],
    ]);
  });

  it('run without an API server, which leaves their RuntimeClass unchecked', () => {
    const files = { [FILE]: manifest('web', 'web', { runtimeClassName: 'gvisor' }) };
    const node = withFile({ config: OPEN, files, flags: ['--kubeconfig='] }).run(12);
    expect([node.running(), node.api.requests]).toEqual([['web'], []]);
  });
});

describe('a mirror pod', () => {
  it('comes back with its status after a deletion, and the container keeps running', () => {
    const node = withFile();
    const first = uidOf(node);
    node.terminate(30, 'web-node').run(1);
    expect([uidOf(node) === first, node.summary('web-node'), node.calls('StopContainer')]).toEqual([
      false,
      'Running web=running',
      [],
    ]);
    expect(node.api.objects.get(MIRROR)?.metadata.ownerReferences).toMatchObject([{ kind: 'Node', controller: true }]);
  });

  it('stays over a restart of the kubelet, and is replaced with its manifest', () => {
    const node = withFile();
    const first = uidOf(node);
    expect(uidOf(node.restart())).toBe(first);
    node.restart(() => node.write(FILE, manifest('new'))).run(3);
    expect([uidOf(node) === first, node.summary('web-node'), node.requests(`DELETE ${MIRROR}`).length]).toEqual([
      false,
      'Running new=running',
      1,
    ]);
  });

  it.each([
    [403, 3],
    [404, 3],
    [409, 0],
  ])('is created again every 2 seconds after the error %i', (code, logged) => {
    const node = withFile({ prepare: ({ api }) => api.answers.set('POST pods', () => failure(code)) }).run(3);
    expect([gaps(node.requests('POST pods')), node.logged('Failed creating a mirror').length]).toEqual([
      [2, 2],
      logged,
    ]);
    expect(node.running()).toEqual(['web']);
  });

  it.each([
    [500, [2, 2]],
    [404, []],
  ])('without a manifest is deleted, after the error %i with the delays %j', (code, delays) => {
    const node = new LoneKubelet();
    node.api.answers.set('DELETE pods/stray', () => failure(code));
    node.put(podOf('stray', {}, {}, { annotations: { 'kubernetes.io/config.mirror': 'hash' } })).run(5);
    const deletions = node.requests('DELETE pods/stray');
    expect([deletions.length > 0, gaps(deletions), node.running()]).toEqual([true, delays, []]);
  });

  it('is kept as long as the URL of the manifests has not answered', () => {
    const node = new LoneKubelet({ config: { staticPodURL: `http://${POD_IP}/pod` } });
    node.put(podOf('stray', {}, {}, { annotations: { 'kubernetes.io/config.mirror': 'hash' } })).run(5);
    expect([node.has('pods/stray'), node.logged('connection refused').length]).toEqual([true, 1]);
  });
});
