import { describe, expect, test } from 'vitest';
import { tryStages } from '../../../../../../src/lessons/projects/try-stages.ts';
import { thingsOf } from '../../../../../../src/ui/pictures/scene/cluster-scene.ts';
import { describeScene } from '../../../../../../src/ui/pictures/scene/describe-scene.ts';
import { isOfCluster } from '../../../../../../src/ui/pictures/scene/scene.ts';
import { programViews } from '../../../../../../src/ui/tutor/modes/project/programs/program-views.ts';
import { drawingsOfTrial } from '../../../../../../src/ui/tutor/modes/project/trials/trial-picture.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';

/** @param edit  replaces a text in the stage's solution. Without it, the files of the stage before are tried. */
async function tried(id: string, stageId: string, edit?: readonly [RegExp, string]) {
  const lesson = lessons.find((each) => each.id === id)!;
  const { programs, stages } = lesson.project!;
  const index = stages.findIndex((stage) => stage.id === stageId);
  const files = edit
    ? Object.fromEntries(Object.entries(stages[index]!.solution).map(([name, text]) => [name, text.replace(...edit)]))
    : stages[index - 1]!.solution;
  for await (const news of tryStages(lesson, files, { stages: [stageId], seed: 1 })) {
    if (news.kind !== 'result') continue;
    const { copies = [], detail, failure, ok, world } = news.result;
    const views = programViews(programs, copies, 'unstarted', undefined);
    const scene = drawingsOfTrial(world!, lesson, () => views, ok ? 'passed' : failure).scene('en');
    const closeUp = scene.kind === 'closeUp' ? scene.closeUp : undefined;
    const way = closeUp?.of === 'packet' ? closeUp.way : undefined;
    const things = isOfCluster(scene) ? thingsOf(scene) : [];
    return {
      ok,
      verdict: detail.en,
      scene,
      things,
      headline: closeUp?.headline,
      way,
      spoken: describeScene(scene).join(' '),
    };
  }
  throw new Error('no result');
}

describe('my-proxy', () => {
  const chance = /--mode random --probability \S+ \S+/;

  test('the mode nth passes, and the picture has the learner’s chain, shares and script', async () => {
    const { ok, headline, spoken, way } = await tried('my-proxy', 'shares', [
      chance,
      '--mode nth --every $left --packet 0',
    ]);
    expect([ok, headline?.health]).toEqual([true, 'good']);
    expect(way?.chains.map(({ name }) => name)).toEqual(['MY-SERVICES']);
    expect(way?.branches.items.map(({ share }) => share)).toEqual(['25 %', '25 %', '25 %', '25 %']);
    expect(spoken).toContain('proxy.sh on node-1: running');
    expect(spoken).not.toContain('kube-proxy');
  });

  test('the same odds in each rule leave a share without a rule', async () => {
    const { ok, headline, way } = await tried('my-proxy', 'shares', [chance, '--mode nth --every 4 --packet 0']);
    expect([ok, headline?.health]).toEqual([false, 'broken']);
    expect(way?.finding.text).toMatch(/^32 % match no rule/);
  });

  test('lost requests are shown with the rules that the first one met', async () => {
    const { verdict, way } = await tried('my-proxy', 'atomic');
    expect(verdict).toContain('requests were lost');
    expect(way?.branches.items).toEqual([]);
    expect(way?.request?.health).toBe('broken');
  });

  test('a lookup that fails is shown at the name server’s Service', async () => {
    const { headline } = await tried('my-proxy', 'dnat', [/"\$protocol"/, 'tcp']);
    expect(headline).toEqual({ health: 'broken', text: 'node-1 has no rule for kube-dns' });
  });
});

test('my-kubelet shows the container that runs, although its pod is not Ready', async () => {
  const { headline, spoken, verdict } = await tried('my-kubelet', 'status');
  const [pod] = verdict.split(' ');
  expect(headline).toEqual({ health: 'broken', text: expect.stringContaining(pod!) });
  expect(spoken).toMatch(/kubelet\.sh on node-1.*running.*status in the API is not Ready/);
  expect(spoken).not.toMatch(/kubelet on node-1 is down/);
});

test('my-scheduler marks the pod on the node to which it was wrongly bound', async () => {
  const { scene, things, verdict } = await tried('my-scheduler', 'filter');
  const [, pod, node] = /You bound (\S+) to (\S+)/.exec(verdict) ?? [];
  const at = `pod/default/${pod}`;
  expect(things.find(({ key }) => key === at)).toMatchObject({ node });
  expect(scene.notes[0]).toEqual({ moment: 'cause', health: 'broken', at, text: `The trial fails at Pod ${pod}` });
});

test('my-operator leads from each Website to its objects, and shows no failed request after a pass', async () => {
  const { ok, scene, things } = await tried('my-operator', 'objects', [/^$/, '']);
  expect(ok).toBe(true);
  const links = isOfCluster(scene) ? scene.links : [];
  const [, name] = links.map(({ from }) => /^website\/default\/(.+)/.exec(from)).find(Boolean) ?? [];
  const ends = links.filter(({ from }) => from === `website/default/${name}`).map(({ to }) => to);
  expect(ends.sort()).toEqual([`deployment/default/${name}`, `service/default/${name}`]);
  expect(things.filter(({ health }) => health === 'broken')).toEqual([]);
});
