/** The sentences of a scene say what it shows about its subject, and stay the same until their fact changes. */
import { expect, test } from 'vitest';
import { noAttention } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { byOwner, detail, group, link, owner, pod, pods, samples, thing, tier, visitor } from './samples.ts';

const web = (...own: Parameters<typeof pods>[0]) =>
  byOwner([group([tier({ owners: [owner('Deployment', 'web', own)] })])]);

test.each(Object.entries(samples))('%s has whole sentences in both languages, and none twice', (_, scene) => {
  for (const language of ['en', 'es'] as const) {
    const sentences = describeScene({ ...scene, language });
    expect(sentences.filter((each) => !/^\S.*[.!?]$/.test(each) || /undefined|NaN| {2}|: \./.test(each))).toEqual([]);
    expect(sentences.length).toBeGreaterThan(1);
  }
});

test('only the pods that have changed are news, and a deleted pod is said once', () => {
  const newsOf = (before: ReturnType<typeof web>, after: typeof before) =>
    describeScene(after).filter((each) => !describeScene(before).includes(each));
  const [a, b, c] = [pod('aaaaa'), pod('bbbbb', 'gone'), pod('ccccc', 'gone')];
  expect(newsOf(web(a, pod('bbbbb', 'starting')), web(a, pod('bbbbb', 'failing')))).toEqual([
    'Problem: Deployment web: pod bbbbb CrashLoopBackOff.',
  ]);
  expect(newsOf(web(a, b, c), web(a, c))).toEqual(['Deployment web: wants 2, has 1.']);
});

test('many pods are counted', () => {
  const many = Array.from({ length: 40 }, (_, index) => pod(`p${index}`, index < 2 ? 'failing' : 'ready'));
  expect(describeScene(web(...many))).toEqual([
    'Deployment web: wants 40, has 38 ready.',
    'Problem: Deployment web: 2 pods CrashLoopBackOff.',
    'Deployment web: 38 pods Running.',
  ]);
});

test('a detail is said if it is the subject, and not if it only fills spare room', () => {
  const scene = web(pod('aaaaa', 'ready', [detail('address', '', '10.244.1.2'), detail('label', 'app', 'web')]));
  const said = describeScene({ ...scene, askedDetails: ['label'] });
  expect(said).toContain('pod aaaaa: app=web.');
  expect(said.join()).not.toContain('10.244');
});

test('wires, revisions and what a command has lit are said, and namesakes get their namespace', () => {
  const [one, other] = [pod('aaaaa'), pod('bbbbb')];
  const service = thing('service', 'Service', 'web');
  const staged = thing('service', 'Service', 'web', [], { key: 'service/staging/web' });
  const visits = [1, 2, 1].map(
    (number) =>
      ({
        outcome: 'answered',
        revision: { name: `${number}.0`, image: `menu:${number}.0`, sign: '■◆'.charAt(number - 1), hue: number },
      }) as const,
  );
  const tiers = [tier({ services: [service], pods: pods([one, other]) }), tier({ services: [staged] })];
  const scene = byOwner([group(tiers, { visitors: [visitor(visits)] })], {
    links: [link('traffic', service, one), link('traffic', service, other, { health: 'broken', word: '' })],
    attention: { ...noAttention, read: [one.key] },
  });
  expect(describeScene(scene)).toEqual([
    'visitor calls http://menu/.',
    'Requests are answered.',
    'Answers come from version 1.0 and version 2.0.',
    'pods aaaaa and bbbbb: Running.',
    'Service staging/web.',
    'Service web leads to pod aaaaa.',
    'Problem: requests from Service web do not reach pod bbbbb.',
    'Highlighted: pod aaaaa.',
  ]);
});

test('the total of lost requests is said once the failures have ended', () => {
  const totals = { answered: 399, lost: 19 };
  const said = (outcome: 'answered' | 'failed') =>
    describeScene(byOwner([group([], { visitors: [visitor([{ outcome }], { totals })] })]));
  expect(said('answered')).toContain('visitor has lost 19 requests in all.');
  expect(said('failed').join()).not.toContain('19');
});

test('a wall and a gate name those whom they stop', () => {
  expect(describeScene(samples.policy)).toContain('Problem: NetworkPolicy only-web stops stranger.');
  expect(describeScene(samples.gate)).toContain('Problem: Pod Security gate stops test.');
});
