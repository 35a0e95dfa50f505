/** How the modes enforce, warn and audit of Pod Security apply to pods, workloads and namespaces. */
import { describe, expect, it } from 'vitest';
import { readAdmissionConfiguration } from '../../../../src/sim/k8s/apiserver/admit/admission-configuration.ts';
import { CONTAINER, create, createNamespace, DRY, pod, verdict, worldWith } from './requests.ts';

const NAMESPACES = '/api/v1/namespaces';
const SETTINGS = { apiVersion: 'pod-security.admission.config.k8s.io/v1', kind: 'PodSecurityConfiguration' };
const fileWith = (...plugins: object[]) =>
  JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AdmissionConfiguration', plugins });
const fileOf = (settings: object) => fileWith({ name: 'PodSecurity', configuration: { ...SETTINGS, ...settings } });
const exemptions = { usernames: ['root'], runtimeClasses: ['kata'], namespaces: ['free'] };
const world = worldWith(['--admission-control-config-file=/etc/admission'], {
  '/etc/admission': fileOf({ exemptions }),
});
create(world, '/apis/node.k8s.io/v1/runtimeclasses', { metadata: { name: 'kata' }, handler: 'kata' });

const labels = (modes: Record<string, string>) =>
  Object.fromEntries(Object.entries(modes).map(([mode, level]) => [`pod-security.kubernetes.io/${mode}`, level]));
const relabel = (namespace: string, modes: Record<string, string>) =>
  world.patch(namespace, { metadata: { labels: labels(modes) } });
const HOST = { hostNetwork: true };
const VIOLATION = 'PodSecurity "baseline:latest": host namespaces (hostNetwork=true)';
const [REFUSED, WARNING] = [`403 violates ${VIOLATION}`, `would violate ${VIOLATION}`];

describe('a pod on the host network', () => {
  it.each<[string, Record<string, string>, string, string[] | undefined, string[] | undefined]>([
    ['none', {}, 'ok', undefined, undefined],
    ['enforce', { enforce: 'baseline' }, REFUSED, undefined, [WARNING]],
    ['silent', { enforce: 'baseline', warn: 'privileged' }, REFUSED, undefined, undefined],
    ['warn', { warn: 'baseline' }, 'ok', [WARNING], [WARNING]],
    ['audit', { audit: 'baseline' }, 'ok', undefined, undefined],
    ['free', { enforce: 'baseline' }, 'ok', undefined, undefined],
  ])(
    'in the namespace %s with %j; its template is never refused',
    (name, modes, expected, podWarnings, templateWarnings) => {
      const namespace = createNamespace(world, name, labels(modes));
      const answer = world.post(`${namespace}/pods`, pod('web', HOST));
      expect([verdict(answer), answer.warnings]).toEqual([expected, podWarnings]);
      const template = world.post(`${namespace}/podtemplates`, { metadata: { name: 't' }, template: pod('', HOST) });
      expect([verdict(template), template.warnings]).toEqual(['ok', templateWarnings]);
    },
  );

  it('is allowed for an exempt user or runtime class', () => {
    const path = `${createNamespace(world, 'exemptions', labels({ enforce: 'baseline' }))}/pods`;
    expect(verdict(world.ask({ method: 'POST', path, body: pod('a', HOST) }, 'root/system:masters'))).toBe('ok');
    expect(verdict(world.post(path, pod('b', { ...HOST, runtimeClassName: 'kata' })))).toBe('ok');
  });

  it('that is older than the level can be labelled and deleted, but gets no new image', () => {
    const namespace = createNamespace(world, 'later');
    const path = `${namespace}/pods/web`;
    create(world, `${namespace}/pods`, pod('web', HOST));
    relabel(namespace, { enforce: 'baseline' });
    expect(verdict(world.patch(path, { metadata: { labels: { a: 'b' } } }))).toBe('ok');
    expect(verdict(world.patch(`${path}/status`, { status: { phase: 'Running' } }))).toBe('ok');
    const image = { spec: { containers: [{ ...CONTAINER, image: 'new' }] } };
    expect(verdict(world.patch(path, image, 'application/strategic-merge-patch+json'))).toBe(REFUSED);
    expect(
      verdict(
        world.patch(`${path}/ephemeralcontainers`, { spec: { ephemeralContainers: [{ name: 'e', image: 'i' }] } }),
      ),
    ).toBe(REFUSED);
    expect(verdict(world.delete(path))).toBe('ok');
  });
});

describe('a namespace', () => {
  it.each([
    ['enforce', 'strict', 'must be one of privileged, baseline, restricted'],
    ['warn-version', '1.30', 'must be "latest" or "v1.x"'],
  ])('cannot have the label %s=%s', (mode, value, why) => {
    const expected = `422 metadata.labels[pod-security.kubernetes.io/${mode}]: Invalid value: "${value}": ${why}`;
    expect(verdict(world.post(NAMESPACES, { metadata: { name: 'new', labels: labels({ [mode]: value }) } }, DRY))).toBe(
      expected,
    );
    expect(verdict(relabel(`${NAMESPACES}/default`, { [mode]: value }))).toBe(expected);
  });

  it('that enforces a stricter level warns of its pods, grouped by their violations', () => {
    const namespace = createNamespace(world, 'stricter');
    const hostPath = { volumes: [{ name: 'v', hostPath: { path: '/' } }] };
    const specs = { z: hostPath, c: HOST, b: HOST, a: HOST, fine: {}, exempt: { ...HOST, runtimeClassName: 'kata' } };
    for (const [name, spec] of Object.entries(specs)) create(world, `${namespace}/pods`, pod(name, spec));
    expect(relabel(namespace, { enforce: 'baseline' }).warnings).toEqual([
      'existing pods in namespace "stricter" violate the new PodSecurity enforce level "baseline:latest"',
      'a (and 2 other pods): host namespaces',
      'z: hostPath volumes',
    ]);
    expect(relabel(namespace, { audit: 'restricted' }).warnings).toBeUndefined();
    expect(relabel(namespace, { enforce: 'restricted' }).warnings?.[0]).toContain('"restricted:latest"');
    expect(relabel(namespace, { enforce: 'baseline' }).warnings).toBeUndefined();
    expect(relabel(createNamespace(world, 'empty'), { enforce: 'restricted' }).warnings).toBeUndefined();
  });

  it('that is exempt warns that its labels have no effect', () => {
    const other = worldWith(['--admission-control-config-file=/etc/admission'], {
      '/etc/admission': fileOf({ exemptions, defaults: { audit: 'baseline' } }),
    });
    const warnings = (modes: Record<string, string>) =>
      other.post(NAMESPACES, { metadata: { name: 'free', labels: labels(modes) } }, DRY).warnings;
    expect(warnings({ warn: 'baseline' })).toEqual([
      'namespace "free" is exempt from Pod Security, and the policy (warn=baseline:latest) will be ignored',
    ]);
    expect(warnings({ audit: 'baseline' })).toBeUndefined();
    expect(warnings({ audit: 'privileged' })).toBeUndefined();
  });
});

describe('the configuration file', () => {
  const read = (files: Record<string, string>) =>
    readAdmissionConfiguration('/etc/admission', { readFile: (path) => files[path], listFiles: () => [] });

  it.each<[object, string]>([
    [{ defaults: { enforce: 'strict' } }, 'enforce: must be one of privileged, baseline, restricted'],
    [{ defaults: { 'warn-version': 'v1.01' } }, 'warn-version: must be "latest" or "v1.x"'],
    [{ exemptions: { namespaces: ['A'] } }, 'exemptions.namespaces[0]: Invalid value: "A"'],
    [{ exemptions: { runtimeClasses: ['a', 'a'] } }, 'exemptions.runtimeClasses[1]: Duplicate value: "a"'],
    [{ exemptions: { usernames: [''] } }, 'username must not be empty'],
    [{ default: {} }, 'unknown field "default"'],
  ])('is refused with %j', (settings, error) => {
    expect(read({ '/etc/admission': fileOf(settings) })).toEqual({ ok: false, error: expect.stringContaining(error) });
  });

  it.each(['pods', '/etc/pods'])('may name a second file, %s', (path) => {
    const files = { '/etc/admission': fileWith({ name: 'EventRateLimit' }, { name: 'PodSecurity', path }) };
    const podSecurity = {
      enforce: { level: 'baseline', version: 'latest' },
      warn: { level: 'privileged', version: 'latest' },
    };
    const second = JSON.stringify({ ...SETTINGS, defaults: { enforce: 'baseline' } });
    expect(read({ ...files, '/etc/pods': second })).toMatchObject({
      ok: true,
      podSecurity,
      others: ['EventRateLimit'],
    });
    expect(read(files)).toMatchObject({ ok: false, isFatal: true, error: expect.stringContaining('/etc/pods') });
  });
});
