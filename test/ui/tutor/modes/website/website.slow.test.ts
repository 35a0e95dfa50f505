/** The switches of the first screen and of the site's first page, and what follows from them. */
import { expect, test, vi } from 'vitest';
import { openWelcomeWebsite, type Website } from '../../../../../src/ui/tutor/modes/website/website.ts';
import { oneIn, sweep, VARIATION } from '../../../../support/sweep.ts';
import { openFake } from '../../../ink/open-fake.ts';

function after(seconds: number, { cluster, view }: Website) {
  cluster.letPass(seconds * 1_000_000);
  cluster.arrive();
  const { pods, nodes } = cluster.cluster();
  return {
    pods: pods.flatMap(({ name, state }) => (name.startsWith('web-') ? state : [])).sort(),
    fails: view('en')
      .picture.visitors[0]?.visits.slice(-12)
      .some(({ outcome }) => outcome === 'failed'),
    healthOf: (id: string) => nodes.flatMap(({ parts }) => parts).find((part) => part.id === id)?.health,
  };
}

const running = ['Running', 'Running', 'Running'];

test.each(
  sweep(
    [
      'cp-1/etcd',
      'cp-1/kube-apiserver',
      'cp-1/kube-scheduler',
      'cp-1/kube-controller-manager',
      'cp-1/kube-proxy',
      'node-1/kubelet',
    ],
    oneIn(6),
  ),
)('%s stays off while the website answers, and comes back', async (id) => {
  const website = await openWelcomeWebsite();
  await website.flip(id);
  const off = after(120, website);
  expect([off.fails, off.healthOf(id)]).toEqual([false, id.endsWith('proxy') ? 'warning' : 'broken']);
  await website.flip(id);
  const on = after(120, website);
  expect([on.pods, on.healthOf(id)]).toEqual([running, 'good']);
});

test.each([
  ['cp-1/kube-scheduler', { pods: ['Pending', 'Running', 'Running'], fails: false }],
  ['cp-1/kube-controller-manager', { pods: ['Running', 'Running'], fails: true }],
  ['cp-1/kube-proxy', { pods: running, fails: true }],
])('a deleted pod shows what %s is for', async (id, outcome) => {
  const website = await openWelcomeWebsite();
  await website.flip(id);
  after(10, website);
  await website.deletePod();
  expect(after(40, website)).toMatchObject(outcome);
});

test('requests fail until the cluster notices a lost machine, and each switch powers its own machine on', async () => {
  const website = await openWelcomeWebsite();
  await Promise.all([website.flip('node-1'), website.flip('node-2')]);
  expect([after(30, website).fails, after(90, website).fails]).toEqual([true, false]);
  await website.flip('node-2');
  expect(website.cluster.faults.broken()).toEqual([{ number: 1, name: 'power node-1' }]);
  website.cluster.rewind(10_000_000);
  const off = website.view('en').switches.flatMap(({ at, isOn }) => (isOn ? [] : at));
  expect([off, website.lastFlip()]).toEqual([['node-1', 'node-2'], undefined]);
});

test('an API server without etcd never looks well until etcd is back', VARIATION, async () => {
  const website = await openWelcomeWebsite();
  await website.flip('cp-1/etcd');
  after(30, website);
  const seen = Array.from({ length: 90 }, () => after(1, website).healthOf('cp-1/kube-apiserver'));
  expect(seen).not.toContain('good');
});

test("without kube-proxy a wire stays on a deleted pod, and the visitor's requests die there", async () => {
  const website = await openWelcomeWebsite();
  await website.flip('cp-1/kube-proxy');
  await website.deletePod();
  after(40, website);
  const { links, nodes } = website.view('en').picture;
  const pods = nodes.flatMap((node) => node.pods.listed);
  const gone = pods.filter(({ lifecycle }) => lifecycle === 'gone').map(({ key }) => key);
  const wires = links.filter(({ from }) => from === 'service/default/web');
  expect([pods.length, gone.length, wires.length]).toEqual([4, 1, 3]);
  expect(wires.filter(({ health }) => health === 'broken').map(({ to }) => to)).toEqual(gone);

  const trips = Array.from({ length: 60 }, () => after(1, website) && website.view('en').picture.trips).flat();
  const endsOf = (isAnswered: boolean) =>
    new Set(trips.filter((trip) => trip.isAnswered === isAnswered).map(({ way }) => way.at(-1)));
  expect([...endsOf(false)]).toEqual(gone);
  expect(endsOf(true)).toEqual(new Set(wires.filter(({ health }) => health === 'good').map(({ to }) => to)));
  expect(website.view('en').picture.proxy).toMatchObject({
    id: 'cp-1/kube-proxy',
    word: 'old rules',
    details: [{ word: 'frozen' }],
  });
});

test("the terminal's first screen serves the website, and one key breaks and fixes a node and the API server", async () => {
  const website = await openWelcomeWebsite();
  // Only the test lets time pass, and only after a command has ended, so that the machine's load cannot change the run.
  vi.spyOn(website.cluster, 'pass').mockReturnValue();
  const flipNext = vi.spyOn(website, 'flipNext');
  after(10, website);
  const app = openFake({ openWelcomeWebsite: async () => website });
  await app.sees(/^ visitors .*■ ─▸ \( Service web \)[\s\S]*Press x to switch a node off/m);
  const press = async (sentence: RegExp, seconds: number) => {
    app.press('x');
    await flipNext.mock.results.at(-1)?.value;
    await app.sees(sentence);
    const { fails, healthOf } = after(seconds, website);
    return [fails, website.cluster.faults.broken().length, healthOf('cp-1/kube-apiserver')];
  };
  expect(await press(/\$ fault inject power (node-\d) *\n \1 has no power/, 20)).toEqual([true, 1, 'good']);
  expect(await press(/\$ fault heal power (node-\d) *\n \1 has power again/, 90)).toEqual([false, 0, 'good']);
  expect(await press(/The API server is removed/, 40)).toEqual([false, 0, 'broken']);
  expect(await press(/The manifest is back.*\n Press x to switch a node off/, 40)).toEqual([false, 0, 'good']);
});

test('the menu and the sandbox never get the cluster of the first screen', async () => {
  const website = await openWelcomeWebsite();
  const { press, tutor } = openFake({ openWelcomeWebsite: async () => website });
  await tutor.website?.open();
  const names = new Map([
    [website.cluster, 'website'],
    [tutor.sandbox.cluster, 'sandbox'],
  ]);
  const clusters = ['S', 'q', 's'].map((key) => {
    press(key);
    return names.get(tutor.model().cluster);
  });
  expect(clusters).toEqual(['sandbox', 'website', 'sandbox']);
});
