import { expect, onTestFinished, test, vi } from 'vitest';
import { passEveryMs } from '../../../../src/ui/tutor/app/main-loop.ts';
import { openFirstScreen, startClock } from '../../../../src/ui/tutor/app/start.ts';
import { POLICIES } from '../../../../src/ui/tutor/core/policy.ts';
import { fakeLessons } from '../../ink/fake-cluster.ts';
import { openFake } from '../../ink/open-fake.ts';
import { type Parts, type Spy, stubTutor } from '../stub-tutor.ts';

test('a cluster stands still while the view hides it', () => {
  const { close, tutor } = openFake();
  close();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  Object.assign(tutor.view, { hidesCluster: () => tutor.model().screen === 'list' });
  const pass = vi.spyOn(tutor.cluster, 'pass');
  const stop = startClock(tutor);
  vi.advanceTimersByTime(passEveryMs);
  tutor.give('list');
  vi.advanceTimersByTime(3 * passEveryMs);
  stop();
  expect(pass).toHaveBeenCalledTimes(1);
});

const lessons = { takeNotices: () => [], saveProgress: () => true, prepare() {} };

/** @returns the calls of each tick */
function ticking(partsOf: (spy: Spy) => Parts) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout', 'performance'] });
  const { calls, tutor } = stubTutor((spy) => ({
    cluster: { pass: spy('pass'), revision: 1 },
    exam: { pass: spy('exam'), saveIfDue: () => {} },
    workspaces: { replaceIfRefused: () => {} },
    sandbox: { saveIfDue: () => {}, place: {} },
    view: { onChange: spy('draw') },
    takeSavingNews: () => [],
    options: { lessons },
    ...partsOf(spy),
  }));
  const stop = startClock(tutor);
  onTestFinished(() => {
    stop();
    vi.useRealTimers();
  });
  const tick = async (count = 1) => {
    await vi.advanceTimersByTimeAsync(count * passEveryMs);
    return calls.splice(0);
  };
  return { tick, tutor };
}

const takeSavingNews = () => ['A copy.'];
const opened = (run: object) => ({
  workspaces: { replaceIfRefused: () => {}, open: { run: { tick: async () => {}, ...run } } },
});
const observing = (hasChanged: boolean) => opened({ tick: async (onChange: () => void) => hasChanged && onChange() });

test.each<[Parts, string[]]>([
  [{}, ['pass 50 15']],
  [{ model: { policy: POLICIES.exam } }, ['exam 50 15']],
  [{ takeSavingNews }, ['say A copy.', 'pass 50 15']],
  [{ takeSavingNews, model: { isLoading: true } }, []],
  [observing(false), ['pass 50 15']],
  [observing(true), ['pass 50 15', 'draw']],
])('a tick lets time pass in what is running, and draws only after a change (%#)', async (parts, calls) => {
  const { tick } = ticking(() => parts);
  await tick();
  expect(await tick()).toEqual(calls);
});

test('a change of the cluster or of a project is drawn, and progress is saved again every 3 s', async () => {
  const { tick, tutor } = ticking((spy) => ({
    cluster: { pass: () => {}, revision: 1 },
    ...opened({ extension: { revision: 1 } }),
    options: { lessons: { ...lessons, saveProgress: spy('save') } },
  }));
  expect([await tick(60), await tick(1), await tick(60)]).toEqual([['draw'], ['save'], []]);
  Object.assign(tutor.cluster, { revision: 2 });
  Object.assign(tutor.workspaces.open!.run!.extension!, { revision: 2 });
  expect(await tick()).toEqual(['save', 'draw']);
  Object.assign(tutor.sandbox.place, { path: 'small.k8sd' });
  expect(await tick()).toEqual(['draw']);
});

test.each([
  [{}, []],
  [{ isSandbox: true, message: 'Hello.' }, ['begin', 'say Hello.']],
  [{ lessonId: 'next' }, ['begin etcd-quorum']],
  [{ lessonId: 'a', sharedMark: 'b' }, ['begin a b']],
  [{ lessonId: 'a', linkedStep: 2 }, ['load a 2']],
  [{ exam: 'plan' }, [{ type: 'exam.planned', plan: 'plan' }, 'show true']],
  [{ talk: {} }, [{ type: 'talk.requested', cover: 'black' }]],
])('the options %j open the first screen', (options, expected) => {
  const { calls, tutor } = stubTutor((spy) => ({
    options: { message: '', ...options },
    model: { allLessons: fakeLessons },
    exam: { show: spy('show') },
    workspaces: { loadLesson: spy('load') },
  }));
  openFirstScreen(tutor);
  expect(calls).toEqual(expected);
});
