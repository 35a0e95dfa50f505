/** A speaker and followers as tutors in one process, connected by the room's messages. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { servePage } from '../../../../../../src/host/serve/page/page-server.ts';
import { openRoom } from '../../../../../../src/host/serve/page/room.ts';
import { remoteOf } from '../../../../../../src/ui/tutor/app/medium/remote-of.ts';
import type { WorldProvider } from '../../../../../../src/ui/tutor/live-cluster/provider.ts';
import { bigScreenViewOf } from '../../../../../../src/ui/tutor/modes/talk/big-screen/big-screen-view.ts';
import { Follower } from '../../../../../../src/ui/tutor/modes/talk/room/follow.ts';
import { until } from '../../../../../../src/ui/tutor/modes/workspaces/remote.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';
import { VARIATION } from '../../../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../../../../ink/open-tutor.ts';
import { activityOf } from '../talk-activity.ts';

const patience = { timeout: 100_000, interval: 20 };
const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id);
const worldOf = ({ tutor }: OpenTutor) => (tutor.cluster as WorldProvider).world;
/** The hash covers every event so far. */
const stateOf = (app: OpenTutor) => [worldOf(app).now, worldOf(app).inputCount, worldOf(app).hashChain()];

async function give(id: string) {
  const served = await servePage(new Map(), { host: undefined, port: 0 });
  if (typeof served === 'string') throw new Error(served);
  const room = openRoom(served);
  const speaker = await openTutor(1, 'en', { lessonId: id, talk: { lessons: [id], room } });
  for (const { close } of [served, room, speaker]) onTestFinished(close);
  const { tutor } = speaker;
  const press = async (...keys: readonly string[]) => {
    speaker.press(...keys);
    await until(() => {
      if (speaker.bug()) throw speaker.bug();
      if (activityOf(tutor) === 'typing' || activityOf(tutor) === 'waiting') speaker.press(' ');
      if (activityOf(tutor) === 'holding') tutor.cluster.arrive();
      return activityOf(tutor) === 'resting';
    });
  };
  const pressUntil = async (isThere: () => boolean) => {
    while (!isThere()) await press(' ');
  };
  const join = async (seat: string, isWatching: boolean) => {
    const app = await openTutor(1, 'en', { isFollower: true });
    onTestFinished(app.close);
    const follower = new Follower(remoteOf(app.tutor), lessonOf, isWatching);
    const socket = new WebSocket(`${room.address}room?seat=${seat}`);
    socket.on('message', (data) => {
      void follower.hear(JSON.parse(String(data)));
    });
    /** Stops the stream of requests first, so that there is one state to arrive at. */
    const arrives = async () => {
      tutor.cluster.setPaused(true);
      await vi.waitFor(() => expect(stateOf(app)).toEqual(stateOf(speaker)), patience);
      await vi.waitFor(() => expect(app.tutor.cluster.clock().isPaused).toBe(true), patience);
    };
    const isAt = (stepIndex: number | undefined) =>
      vi.waitFor(() => expect(app.tutor.run?.view('en').stepIndex).toBe(stepIndex), patience);
    return { ...app, follower, arrives, isAt, leave: () => socket.close() };
  };
  await press();
  const layout = () => bigScreenViewOf(tutor.model()).body.layout;
  return { speaker, press, pressUntil, join, layout, step: () => tutor.state.lesson?.stepIndex };
}

test("a follower's cluster has the speaker's state after a wait, a step back, a jump, an improvised command and a late arrival", async () => {
  const { speaker, press, pressUntil, join, step } = await give('descomponiendo');
  const indexOf = (id: string) => lessonOf('descomponiendo')?.steps.findIndex((each) => each.id === id);
  const ana = await join('ana', false);
  await press(' ');
  await press('p', '3');
  await pressUntil(() => step() === indexOf('kubelet-predict'));
  await ana.isAt(step());
  // The room reads the text before the result, while the command is typed and time passes.
  speaker.press(' ');
  await vi.waitFor(() => expect(ana.follower.report()).toBeUndefined(), patience);
  expect([step(), ana.tutor.run?.view('en').stepIndex]).toEqual([indexOf('kubelet-out'), indexOf('kubelet-predict')]);
  expect(ana.follower.voteResult()).toBeUndefined();
  await press();
  await pressUntil(() => speaker.tutor.state.bigScreen.before === undefined);
  await ana.isAt(step());
  await vi.waitFor(() => expect(ana.tutor.state.reading.ran).toEqual([0]), patience);
  await pressUntil(() => step() === indexOf('kubelet-witness'));
  await ana.arrives();
  await ana.run('kubectl get node node-2');
  expect(ana.tutor.shell?.terminal.scrollback.lines.join('\n')).toContain('NotReady');
  await ana.arrives();

  while (step() !== indexOf('kubelet-predict')) await press('left');
  await Promise.all([ana.arrives(), ana.isAt(step())]);

  await press('p', '2');
  speaker.press('i');
  await speaker.run('kubectl scale deployment web --replicas=5');
  await ana.arrives();
  await (await join('bea', true)).arrives();
});

test(
  'a follower learns the answer with the room, may solve the task alone, and ends in the same incident',
  VARIATION,
  async () => {
    const { speaker, press, pressUntil, join, layout, step } = await give('first-look');
    const [ana, bea] = [await join('ana', false), await join('bea', true)];
    await pressUntil(() => layout() === 'vote');
    await ana.isAt(step());
    ana.tutor.run?.answer('wanted');
    await vi.waitFor(() => expect(ana.follower.report()?.guess).toBeDefined(), patience);
    expect(ana.follower.voteResult()).toBeUndefined();
    await pressUntil(() => layout() === 'answer');
    await vi.waitFor(() => expect(ana.follower.voteResult()?.isRight).toBe(true), patience);
    await pressUntil(() => step() === 2);
    await Promise.all([ana.arrives(), ana.isAt(2)]);
    expect(ana.tutor.run?.view('en').verdicts).toEqual([]);

    await pressUntil(() => speaker.tutor.state.lesson?.kind === 'do');
    await Promise.all([ana.arrives(), ana.isAt(step())]);
    await ana.run('kubectl scale deployment web --replicas=3');
    ana.tutor.cluster.setSpeed(100);
    await vi.waitFor(() => expect(ana.follower.report()?.isSolved).toBe(true), patience);
    await press(' ');
    await bea.arrives();
    expect(bea.follower.report()?.isSolved).toBe(false);
    expect(bea.tutor.run?.view('en').solution).not.toEqual([]);
    await press(' ');
    await ana.arrives();

    // This lesson has no key for an incident, so the speaker opens one as the key does.
    vi.spyOn(speaker.tutor.options.lessons, 'nextIncident').mockReturnValue('incident-12-1');
    bea.leave();
    speaker.tutor.talk?.getSnapshot().context.presenter.startEncore();
    await vi.waitFor(() => expect(ana.tutor.run?.id).toBe('incident-12-1'), patience);
    const { ticket } = ana.tutor.run?.view('en') ?? {};
    expect(ticket).toEqual({ ...speaker.tutor.state.lesson?.ticket, title: expect.any(String) });
    expect(ana.follower.report()).toMatchObject({ lesson: 'incident-12-1', isSolved: false });
    expect(ana.follower.watched()).toBeUndefined();
    speaker.tutor.cluster.setPaused(true);
    const { now } = worldOf(ana);
    await vi.waitFor(() => expect(worldOf(ana).now).toBeGreaterThan(now), patience);
  },
);

test('a follower does not learn the answer while the film that shows it still plays', async () => {
  const app = await openTutor(1, 'en', { isFollower: true });
  onTestFinished(app.close);
  const follower = new Follower(remoteOf(app.tutor), lessonOf, true);
  const position = { lesson: 'first-look', step: 2, stepCount: 6, isOver: false, revealed: 1 };
  const beat = { layout: 'scene', page: 0, options: [], isPaused: false } as const;
  await follower.hear({ ...position, beat: { ...beat, isBeforeOutcome: true } });
  expect(follower.voteResult()).toBeUndefined();
  await follower.hear({ ...position, beat });
  expect(follower.voteResult()).toBeDefined();
});
