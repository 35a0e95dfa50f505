import { expect, test } from 'vitest';
import type { EtcdCluster, Seat } from '../../../../src/sim/cluster/observe/close-ups/etcd-members.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import {
  captionsOf,
  committedColumns,
  marksOf,
  waitingColumn,
} from '../../../../src/ui/pictures/close-ups/etcd/columns.ts';
import { etcdControls } from '../../../../src/ui/pictures/close-ups/etcd/controls.ts';
import { electionSteps } from '../../../../src/ui/pictures/close-ups/etcd/election-steps.ts';
import { pictureOfCluster, type Step } from '../../../../src/ui/pictures/close-ups/etcd/etcd.ts';
import { followMembers } from '../../../../src/ui/pictures/close-ups/etcd/member-steps.ts';
import { labelOfEntry, moveOf } from '../../../../src/ui/pictures/close-ups/etcd/messages.ts';
import { createNarrator } from '../../../../src/ui/pictures/close-ups/etcd/narrator.ts';
import { aboutRevisions } from '../../../../src/ui/pictures/close-ups/etcd/revisions.ts';
import { etcdWords } from '../../../../src/ui/pictures/close-ups/etcd/words.ts';
import { followWrite } from '../../../../src/ui/pictures/close-ups/etcd/write-steps.ts';
import type { TracedEvent } from '../../../../src/ui/pictures/mechanism/mechanism.ts';
import { cases, outline, outlines } from './cases.ts';
import { changeOf, eventFor, plainCluster } from './plain-cluster.ts';

const words = etcdWords.en;
const put = (key: string) => ({ method: 'Put', key });

/** @param entries  `2:k` puts the key `k` in term 2, and `2:` is empty */
function logOf(...entries: string[]) {
  const log = entries.map((entry, at) => {
    const [term, key] = entry.split(':');
    return { index: at + 1, term: Number(term), data: key ? { mutation: put(key) } : undefined };
  });
  return { entries: log, last: log.length, agreed: log.length };
}

const START = ['2:', '2:x', '2:y'];
const withK = logOf(...START, '2:k');
const hasK = { ...withK, committed: 4 };
const lost = { follows: undefined };
const down = { role: 'down', isUp: false, ...lost };
const follower = { role: 'follower', ...lost };
const candidate = { role: 'candidate', term: 3, ...lost };
const asking = { role: 'preCandidate', ...lost };
const learner = { role: 'learner', isVoter: false };
const mute = { sendsTo: [] };
const only = (...sendsTo: string[]) => ({ sendsTo });
const holding = { pending: [{ work: { kind: 'mutation', mutation: put('k') } }] };

/** The members a, b, c… on cp-1, cp-2, cp-3…. Unless their fields say otherwise, a leads in term 2, and all are linked. */
function etcd(...members: object[]): EtcdCluster {
  const names = [...'abcde'.slice(0, members.length)];
  const wished = names.map((name, at) => ({
    ...{ id: name, name, process: `cp-${at + 1}/etcd`, host: `cp-${at + 1}`, role: at === 0 ? 'leader' : 'follower' },
    ...{ isUp: true, isNew: false, isVoter: true, hasPower: true, follows: 'a', term: 2, vote: '', votes: [] },
    ...{ timeoutUs: 2 * SECOND, leftUs: SECOND / 2, heardAtUs: 7.5 * SECOND, committed: 3, offset: 0, pending: [] },
    ...logOf(...START),
    ...only(...names.filter((other) => other !== name)),
    ...members[at],
  })) as unknown as Seat[];
  const running = wished.filter(({ isUp }) => isUp).map(({ name }) => name);
  const seats = wished.map((seat) => ({
    ...seat,
    sendsTo: seat.sendsTo.filter((to) => seat.isUp && running.includes(to)),
  }));
  const voters = seats.filter(({ isVoter }) => isVoter);
  const reach = (a: Seat) =>
    voters.filter((b) => (a === b ? a.isUp : a.sendsTo.includes(b.name) && b.sendsTo.includes(a.name)));
  return {
    ...{ id: 'first', seats, voters: voters.length, needed: Math.floor(voters.length / 2) + 1 },
    leader: seats.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0],
    newest: seats.toSorted((a, b) => b.agreed - a.agreed)[0]!,
    able: Math.max(...voters.map((seat) => reach(seat).length)),
    committed: Math.max(...seats.map(({ committed }) => committed)),
    ...{ alarm: undefined, revision: 50, compactRevision: 0, clients: [] },
  };
}

const healthy = etcd({}, {}, {});
const leaderless = etcd(down, lost, lost);
const leaderApart = etcd(mute, only('c'), only('b'));
const lastApart = etcd(only('b'), only('a'), mute);
const writeOf = (target: string, revision?: number) => ({ target, atUs: 100 * SECOND, revision });
const to = (name: string, type = 'TIMER', fields: object = {}, from = '') =>
  eventFor(`cp-${'abcde'.indexOf(name) + 1}/etcd`, { type, ...fields }, from && `cp-${'abcde'.indexOf(from) + 1}/etcd`);

cases(
  'the picture of etcd',
  (cluster: EtcdCluster) => {
    const { title, headline, notes, majority, obstacle, wires } = pictureOfCluster(cluster, [], words);
    const links = wires.map(({ from, to, state, heartbeat = '' }) => `${from}-${to} ${state} ${heartbeat}`.trim());
    return outlines(title, headline, notes, `${majority.health}: ${majority.text}`, obstacle, links.join(', '));
  },
  [
    [
      'is good with all members',
      healthy,
      [
        'etcd · term 2',
        'good: a leads in term 2, with 3 of 3 members',
        'good: 3 connected, 2 needed',
        '0-1 leads 7, 0-2 leads 7, 1-2 idle',
      ],
    ],
    [
      'warns with a bare majority',
      etcd({}, {}, down),
      [
        'etcd · term 2',
        'warning: a leads in term 2, with 2 of 3 members',
        'warning: 2 connected, 2 needed',
        '0-1 leads 7, 0-2 dead, 1-2 dead',
      ],
    ],
    [
      'has the term of the leader, whatever a candidate has reached',
      etcd({}, {}, candidate),
      [
        'etcd · term 2',
        'good: a leads in term 2, with 3 of 3 members',
        'good: 3 connected, 2 needed',
        '0-1 leads 7, 0-2 idle, 1-2 idle',
      ],
    ],
    [
      'is broken if the leader reaches no majority',
      leaderApart,
      [
        'etcd · term 2',
        'broken: a still leads, but reaches only 1 of 3 members',
        'broken: No link: a – b, a – c',
        'warning: 2 connected, 2 needed',
        'warning: The leader reaches no majority',
        '0-1 cut, 0-2 cut, 1-2 idle',
      ],
    ],
    [
      'is broken without a majority',
      etcd(asking, down, down),
      [
        'etcd · term 2',
        'broken: No leader: 1 of 3 members can vote',
        'broken: 1 connected, 2 needed',
        'broken: No majority, so no new writes',
        '0-1 dead, 0-2 dead, 1-2 dead',
      ],
    ],
    [
      'says that nobody runs',
      etcd(down, down, down),
      [
        'etcd · term 2',
        'broken: No leader: 0 of 3 members can vote',
        'broken: 0 connected, 2 needed',
        'broken: No member runs',
        '0-1 dead, 0-2 dead, 1-2 dead',
      ],
    ],
    [
      'names an alarm',
      { ...etcd({}), alarm: 'NOSPACE' },
      [
        'etcd · term 2',
        'broken: a leads, but the alarm NOSPACE is raised',
        'good: 1 connected, 1 needed',
        'broken: Alarm NOSPACE: no new data',
      ],
    ],
    [
      'waits for a timer',
      leaderless,
      [
        'etcd · term 2',
        'working: No leader: the first member whose timer ends will ask for votes',
        'warning: 2 connected, 2 needed',
        'working: New writes wait for a leader',
        '0-1 dead, 0-2 dead, 1-2 idle',
      ],
    ],
    [
      'favours the candidate with the highest term',
      etcd(asking, { ...candidate, votes: ['c'] }, lost),
      [
        'etcd · term 3',
        'working: Election: b has 2 of the 2 votes that it needs',
        'good: 3 connected, 2 needed',
        'working: New writes wait for a leader',
        '0-1 idle, 0-2 idle, 2-1 vote',
      ],
    ],
    [
      'favours the candidate that reaches most',
      etcd({ ...asking, ...mute }, asking, { ...lost, ...only('b') }),
      [
        'etcd · term 2',
        'working: Election: b has 1 of the 2 votes that it needs',
        'broken: No link: a – b, a – c',
        'warning: 2 connected, 2 needed',
        'working: New writes wait for a leader',
        '0-1 cut, 0-2 cut, 1-2 idle',
      ],
    ],
    [
      'calls no link cut while a member is new',
      etcd(only('a'), { isNew: true, ...mute }, {}),
      [
        'etcd · term 2',
        'broken: a still leads, but reaches only 1 of 3 members',
        'broken: No link: a – c',
        'broken: 1 connected, 2 needed',
        'broken: No majority, so no new writes',
        '0-1 dead, 0-2 cut, 1-2 dead',
      ],
    ],
    [
      'draws the log from a leader that comes later in the list',
      etcd({ ...follower, follows: 'b' }, { role: 'leader' }),
      ['etcd · term 2', 'good: b leads in term 2, with 2 of 2 members', 'good: 2 connected, 2 needed', '1-0 leads 7'],
    ],
  ],
);

cases(
  'a member',
  (cluster: EtcdCluster) =>
    pictureOfCluster(cluster, [], words).members.map(({ role, term, vote, health, remark, timer, signal, isLeader }) =>
      outline([
        `${health} ${role}`,
        isLeader && 'leads',
        term,
        vote,
        remark,
        timer && `${timer.left} of ${timer.name}, ${timer.text}`,
        signal,
      ]),
    ),
  [
    [
      'has a full timer while it hears the leader',
      etcd({}, { vote: 'a' }, learner),
      [
        'good leader | leads | term 2 | good: sends its log | sends',
        'good follower | term 2 | voted a | good: copies the log | 1 of timer, 2.00 s | gets',
        'good learner | term 2 | good: copies, has no vote | gets',
      ],
    ],
    ['has the only log', etcd({}), ['good leader | leads | term 2 | good: has the only log']],
    [
      'that is down says what it lacks',
      etcd(
        {},
        { ...down, agreed: 2, hasPower: false },
        down,
        { ...down, ...logOf(), term: 0 },
        { ...down, role: 'foreign' },
      ),
      [
        'good leader | leads | term 2 | broken: has no majority | sends',
        'broken no power | term 2 | warning: 1 entry behind | misses',
        'broken down | term 2 | warning: does not answer | misses',
        'broken down | warning: has no data | misses',
        'broken absent | term 2 | broken: in another cluster | misses',
      ],
    ],
    [
      'is behind only by more than five entries',
      etcd({ committed: 9 }, { agreed: 4, last: 4 }, {}),
      [
        'good leader | leads | term 2 | good: sends its log | sends',
        'good follower | term 2 | good: copies the log | 1 of timer, 2.00 s | gets',
        'good follower | term 2 | warning: 6 entries behind | 1 of timer, 2.00 s | gets',
      ],
    ],
    [
      'must drop conflicting entries',
      etcd({ successor: 'c' }, { last: 5 }, { timeoutUs: 0 }),
      [
        'good leader | leads | term 2 | working: hands over | sends',
        'good follower | term 2 | broken: 2 entries must go | 1 of timer, 2.00 s | gets',
        'good follower | term 2 | good: copies the log | gets',
      ],
    ],
    [
      'is cut off in both directions',
      leaderApart,
      [
        'good leader | leads | term 2 | broken: cut off | sends',
        'good follower | term 2 | warning: no heartbeat | 0.25 of timer, 0.50 s | misses',
        'good follower | term 2 | warning: no heartbeat | 0.25 of timer, 0.50 s | misses',
      ],
    ],
    [
      'hears nobody',
      etcd(only('b'), only('a'), {}),
      [
        'good leader | leads | term 2 | good: sends its log | sends',
        'good follower | term 2 | good: copies the log | 1 of timer, 2.00 s | gets',
        'good follower | term 2 | broken: hears nobody | 0.25 of timer, 0.50 s | misses',
      ],
    ],
    [
      'hears one, and is heard by nobody',
      etcd({}, only('a'), mute),
      [
        'good leader | leads | term 2 | good: sends its log | sends',
        'good follower | term 2 | good: copies the log | 1 of timer, 2.00 s | gets',
        'good follower | term 2 | broken: nobody hears it | 1 of timer, 2.00 s | gets',
      ],
    ],
    [
      'is heard by nobody',
      etcd({}, {}, mute),
      [
        'good leader | leads | term 2 | good: sends its log | sends',
        'good follower | term 2 | good: copies the log | 1 of timer, 2.00 s | gets',
        'good follower | term 2 | broken: nobody hears it | 1 of timer, 2.00 s | gets',
      ],
    ],
    [
      'of two is not the one that is cut off',
      etcd(mute, { ...mute, leftUs: 9 * SECOND }),
      [
        'good leader | leads | term 2 | broken: has no majority | sends',
        'good follower | term 2 | warning: no heartbeat | 1 of timer, 2.00 s | misses',
      ],
    ],
    [
      'still leads an old term',
      etcd({}, { role: 'leader', term: 3 }, { follows: 'b' }),
      [
        'good leader | leads | term 2 | broken: still in term 2 | gets',
        'good leader | leads | term 3 | good: sends its log | sends',
        'good follower | term 2 | good: copies the log | 1 of timer, 2.00 s | gets',
      ],
    ],
    [
      'counts its own vote once, and asks no learner',
      etcd({ ...candidate, votes: ['a', 'b'] }, lost, learner),
      [
        'working candidate | term 3 | 2 of 2 votes | working: 2 votes, needs 2 | 0.25 of timer, 0.50 s | sends',
        'good follower | term 2 | warning: knows no leader | 0.25 of timer, 0.50 s | gets',
        'good learner | term 2 | warning: knows no leader',
      ],
    ],
  ],
);

test('a member that acts is lit, and sends only to its receiver', () => {
  const act = { by: healthy.seats[1]!, to: 'a', remark: 'acts', hasTimedOut: true };
  const { members } = pictureOfCluster(healthy, [], words, { sentence: '', act });
  expect(members.map(({ isLit, remark, signal, timer }) => outline([isLit, remark, signal, timer?.text]))).toEqual([
    'good: sends its log | gets',
    'true | working: acts | sends | 0.00 s',
    'good: copies the log | 2.00 s',
  ]);
});

cases(
  'the entries',
  ([cluster, keys]: [EtcdCluster, string[]?]) => {
    const picture = pictureOfCluster(
      cluster,
      keys?.map((key) => writeOf(key)),
      words,
    );
    return outlines(picture.held, picture.entries);
  },
  [
    [
      "begin with the user's write, and are filled up before it",
      [etcd({}, {}, logOf('2:', '2:x')), ['y']],
      [
        'index 3 · committed · committed, on 2 of 3 · term 2 · put y',
        'index 2 · isFiller · committed · committed, on 3 of 3 · term 2 · put x',
        'index 1 · isFiller · committed · committed, on 3 of 3 · term 2 · (start of term 2)',
      ],
    ],
    [
      'are only fillers without a write',
      [etcd(logOf('2:', '2:', '2:y')), []],
      [
        'index 3 · isFiller · committed · committed, on 1 of 1 · term 2 · put y',
        'index 2 · isFiller · committed · committed, on 1 of 1 · term 2 · (empty)',
        'index 1 · isFiller · committed · committed, on 1 of 1 · term 2 · (start of term 2)',
      ],
    ],
    [
      'name the last of repeated changes in the X-ray',
      [etcd(logOf('2:x', '2:y', '2:x'))],
      [
        'index 3 · committed · committed, on 1 of 1 · term 2 · put x',
        'index 2 · committed · committed, on 1 of 1 · term 2 · put y',
        'index 1 · isFiller · committed · committed, on 1 of 1 · term 2 · put x',
      ],
    ],
    [
      'count the copies of voters',
      [etcd(withK, {}, {}, { ...withK, ...learner }), ['k', 'x']],
      [
        'index 4 · written · on 1 of 3, needs 2 · term 2 · put k',
        'index 2 · committed · committed, on 3 of 3 · term 2 · put x',
        'index 1 · isFiller · committed · committed, on 3 of 3 · term 2 · (start of term 2)',
      ],
    ],
    [
      'say that a majority has not confirmed yet',
      [etcd(withK, withK, {}), ['k', 'x']],
      [
        'index 4 · written · on 2 of 3, unconfirmed · term 2 · put k',
        'index 2 · committed · committed, on 3 of 3 · term 2 · put x',
        'index 1 · isFiller · committed · committed, on 3 of 3 · term 2 · (start of term 2)',
      ],
    ],
    [
      'name a term that began after the earliest write',
      [etcd(logOf('2:x', '3:', '3:y')), ['y', 'x']],
      [
        'index 3 · committed · committed, on 1 of 1 · term 3 · put y',
        'index 2 · committed · committed, on 1 of 1 · term 3 · (start of term 3)',
        'index 1 · committed · committed, on 1 of 1 · term 2 · put x',
      ],
    ],
    [
      'find a write in the log of a deposed leader',
      [etcd(logOf('2:x', '3:', '3:y'), { ...logOf('2:x', '2:k'), agreed: 1 }), ['k']],
      [
        'index 2 · conflict · never committed · term 2 · put k',
        'index 1 · isFiller · committed · committed, on 2 of 2 · term 2 · put x',
      ],
    ],
    [
      'prefer the entry of the later term',
      [etcd({ ...logOf('3:k'), committed: 1 }, { ...logOf('2:x', '2:k'), agreed: 0, committed: 0 }), ['k']],
      [
        'index 1 · committed · committed, on 1 of 2 · term 3 · put k',
        'index 1 · conflict · never committed · term 2 · put x',
      ],
    ],
    [
      'show a write that a follower holds',
      [etcd({ ...logOf(), committed: 0 }, { ...logOf(), ...holding }), ['k']],
      ['absent · waits at b · put k'],
    ],
    [
      'show a write that waits for a leader',
      [etcd({ ...logOf(), ...follower, ...holding }), ['k']],
      ['absent · waits: a has no leader · put k'],
    ],
  ],
);

test('the spoken picture leaves out how far a member is behind', () => {
  expect(
    pictureOfCluster(etcd(holding, { ...down, agreed: 1 }, down), [writeOf('k'), writeOf('y')], words).spoken,
  ).toEqual([
    'a: leader, has no majority.',
    'b: down.',
    'c: down.',
    '1 connected, 2 needed.',
    'No majority, so no new writes.',
    'put k: waits at a.',
    'Entry 3, put y: committed, on 2 of 3.',
  ]);
});

cases(
  'the columns',
  ([indexes, most]: [number[], number]) => {
    const entries = indexes.map((index) => ({ index: Math.abs(index), isFiller: index < 0 }));
    return committedColumns({ entries, committed: 9 } as never, ({ length }) => length <= most)
      .map(({ from, to, label, isRun }) => (isRun ? `${label} ${from}-${to}` : label))
      .join(', ');
  },
  [
    ['skip no index', [[7, 3, 7, 10], 9], '3, ⋯ 4-6, 7, …9 8-9'],
    ['leave out an entry that does not fit', [[8, 3, 9], 3], '8, 9'],
    ['take only fillers that adjoin', [[-9, -8, -6], 9], '8, 9'],
    ['are one run if nothing fits', [[3], 1], '…9 1-9'],
  ],
);

test.each([
  [3, undefined],
  [4, '4'],
  [5, '…5'],
])('a log that ends at %i waits in the column %s', (last, label) => {
  expect(waitingColumn(pictureOfCluster(etcd({ last }, {}), [], words))?.label).toBe(label);
});

test.each([
  [1, 1, 'committed'],
  [2, 3, 'committed written'],
  [1, 9, 'committed conflict absent'],
  [1, 6, 'committed committed conflict'],
  [4, 5, 'written conflict'],
  [6, 9, 'conflict absent absent'],
])('the column from %i to %i has the marks %s', (from, to, marks) => {
  expect(marksOf({ log: { committed: 2, agreed: 4, last: 6 } } as never, { from, to } as never).join(' ')).toBe(marks);
});

test('a held write is named before the entries, and a filler is not named', () => {
  const picture = pictureOfCluster(etcd({}, holding), [writeOf('k'), writeOf('y')], words);
  expect(captionsOf(picture).map(({ what }) => what)).toEqual(['put k', 'put y']);
});

const clients = [
  ['coredns', 60],
  ['kubelet', 50],
  ['kubelet', 51],
  ['kubelet', 55],
  ['kube-proxy', 9],
  ['calico', 9],
].map(([program, seen]) => ({ program, seen }));

cases(
  'the revisions',
  ([fields, watched]: [object, number?]) => {
    const cluster = { ...healthy, ...fields };
    const { headline, revisions, spoken } = aboutRevisions(
      pictureOfCluster(cluster, [], words),
      cluster,
      watched,
      words,
    );
    return outlines(headline, outline(revisions.spans), revisions.readers, spoken.join(' '));
  },
  [
    [
      'are all kept at first',
      [{}, 50],
      [
        'good: Each change gets the next revision',
        '50 now · kept · kept',
        'good: from 50 · your watch · kept',
        'your watch: from 50.',
      ],
    ],
    [
      'begin at the compaction',
      [{ compactRevision: 20 }, 20],
      [
        'good: etcd has forgotten the changes before revision 20',
        '20 · compacted · compacted | 50 now · kept · kept',
        'good: from 20 · your watch · kept',
        'Up to revision 20: compacted. your watch: from 20.',
      ],
    ],
    [
      'have lost a watch before the compaction',
      [{ compactRevision: 20 }, 19],
      [
        'good: etcd has forgotten the changes before revision 20',
        '20 · compacted · compacted | 50 now · kept · kept',
        'broken: from 19 · your watch · compacted',
        'Up to revision 20: compacted. your watch: from 19.',
      ],
    ],
    [
      'have not reached a watch in the future',
      [{ able: 1 }, 51],
      [
        'broken: No majority, so no new writes',
        '50 now · kept · kept | 51 · ahead · not reached',
        'working: from 51 · your watch · ahead',
        'Up to revision 51: not reached. your watch: from 51.',
      ],
    ],
    [
      "list the clients that are ahead first, and Kubernetes' own before add-ons",
      [{ clients }],
      [
        'warning: 3 clients have seen revisions that etcd has not reached',
        '50 now · kept · kept | 60 · ahead · not reached',
        'warning: has seen 55 · kubelet ×2 · ahead',
        'warning: has seen 60 · coredns · ahead',
        'good: up to date · kube-proxy · kept',
        'good: up to date · kubelet · kept',
        'good: up to date · calico · kept',
        'Up to revision 60: not reached. kubelet ×2: has seen 55. coredns: has seen 60. kube-proxy: up to date. kubelet: up to date. calico: up to date.',
      ],
    ],
  ],
);

/** The sentence, the message, the member that is lit, the entry, and the tally. */
function told(cluster: EtcdCluster, step: Step): string {
  const { majority, members } = pictureOfCluster(cluster, [], words, step);
  const lit = members.find(({ isLit }) => isLit);
  const remark = lit && `${lit.name} ${lit.remark.text}${lit.timer?.left === 0 ? ', timed out' : ''}`;
  return outline([
    step.sentence,
    moveOf(step, cluster, words),
    remark,
    step.entry?.index,
    step.tally && `${majority.health}: ${majority.text}`,
  ]);
}

const voted = { ...lost, term: 3, vote: 'b' };
const refusal = to('b', 'MsgPreVoteResp', { reject: true }, 'c');

cases(
  'in an election',
  ([before, after, event]: [EtcdCluster, EtcdCluster, TracedEvent?]) =>
    outline(electionSteps(before, after, event, words).map((step) => told(after, step))),
  [
    ['an input is no step', [healthy, leaderless], ''],
    ['a member that stops is no step', [healthy, leaderless, to('a')], ''],
    ['a member that starts is no step', [leaderless, healthy, to('a')], ''],
    ['an unchanged role is no step', [healthy, healthy, to('a')], ''],
    [
      'a stopped leader hands over',
      [healthy, etcd({ successor: 'b' }, {}, {}), to('a', 'SIGTERM')],
      'a is stopped cleanly, so it first hands the lead to b. | a → b: take over | a hands over',
    ],
    [
      'a leader is told to hand over',
      [healthy, etcd({ successor: 'b' }, {}, {}), to('a')],
      'a is told to hand the lead to b. | a → b: take over | a hands over',
    ],
    ['a hand-over is told once', [etcd({ successor: 'b' }, {}), etcd({ successor: 'b' }, {}), to('a')], ''],
    ['a leader that has handed over just follows', [etcd({ successor: 'b' }, {}), etcd(follower, {}), to('a')], ''],
    [
      'the successor calls a vote at once',
      [healthy, etcd({}, candidate, {}), to('b', 'MsgTimeoutNow')],
      'b waits for no timeout: it calls a vote for term 3 at once. | b → a, c: vote for me | b 1 vote, needs 2 | warning: 1 vote, 2 needed',
    ],
    ['a member may ignore the hand-over', [healthy, healthy, to('b', 'MsgTimeoutNow')], ''],
    [
      'a follower times out',
      [healthy, etcd(down, asking, {}), to('b')],
      'After 2.00 s, b asks as a pre-candidate: would you vote for me? | b → c: pre-vote? | b asks for pre-votes, timed out',
    ],
    [
      'a member without a leader asks',
      [leaderless, etcd(down, asking, lost), to('b')],
      'b knows no leader, and asks: would you vote for me? | b → c: pre-vote? | b asks for pre-votes, timed out',
    ],
    [
      'a lone member asks in vain',
      [leaderless, etcd(down, asking, down), to('b')],
      'b asks who would vote for it, but reaches no majority. | b ✗ a, c: pre-vote? | b asks for pre-votes, timed out',
    ],
    ['asking does not matter while there is a leader', [leaderless, etcd({}, asking, {}), to('b')], ''],
    [
      'a pre-candidate calls a vote',
      [etcd(down, asking, lost), etcd(down, { ...candidate, vote: 'b' }, lost), to('b')],
      'A majority would elect b, so it starts term 3 and calls a vote. | b → c: vote for me | b 1 vote, needs 2 | warning: 1 vote, 2 needed',
    ],
    [
      'a follower calls a vote without pre-votes',
      [leaderless, etcd(down, candidate, lost, learner), to('b')],
      'b hears no leader, so it starts term 3 and calls a vote. | b → c: vote for me | b 1 vote, needs 2 | warning: 1 vote, 2 needed',
    ],
    [
      'a vote is on its way',
      [leaderless, etcd({ ...down, vote: 'b' }, { ...candidate, ...voted }, voted), to('c')],
      'c gives its one vote to b, whose log is up to date. | c → b: yes | c voted b | warning: 1 vote, 2 needed',
    ],
    [
      'the same vote in a new term is told',
      [etcd(down, lost, { vote: 'b' }), etcd(down, { ...candidate, ...voted }, voted), to('c')],
      'c gives its one vote to b, whose log is up to date. | c → b: yes | c voted b | warning: 1 vote, 2 needed',
    ],
    [
      'a vote for another member does not count',
      [
        etcd({ ...voted, vote: 'a' }, voted, { ...voted, vote: '' }),
        etcd({ ...voted, ...follower, vote: 'a' }, { ...candidate, ...voted }, voted),
        to('c'),
      ],
      'c gives its one vote to b, whose log is up to date. | c → b: yes | c voted b | warning: 1 vote, 2 needed',
    ],
    ['a vote is told once', [etcd(down, voted, voted), etcd(down, voted, voted), to('c')], ''],
    ['a vote beyond the majority is no step', [healthy, etcd({ ...follower, ...voted }, voted, voted), to('c')], ''],
    [
      'a member with a longer log says no',
      [leaderless, etcd(down, lost, { ...lost, ...withK }), refusal],
      'c says no: it has entries that b lacks. | c → b: no | c says no',
    ],
    ['a no with an equal log is no step', [leaderless, leaderless, refusal], ''],
    ['a no is no step while there is a leader', [healthy, etcd({}, {}, withK), refusal], ''],
    [
      'a rejected entry is no refusal',
      [leaderless, etcd(down, lost, withK), to('b', 'MsgAppResp', { reject: true }, 'c')],
      '',
    ],
    ['a yes is no refusal', [leaderless, etcd(down, lost, withK), to('b', 'MsgPreVoteResp', {}, 'c')], ''],
    [
      'the winner opens its term',
      [leaderless, etcd(down, { role: 'leader', term: 3 }, lost), to('b')],
      'b wins with 2 of 3 votes, and opens term 3 in the log. | b → c: heartbeat | b sends its log | 3 | good: 2 votes, 2 needed',
    ],
    ['a single member only wins', [etcd(follower), etcd(candidate), to('a')], ''],
    [
      'a leader hears of a newer term',
      [healthy, etcd({ ...follower, term: 3 }, {}, {}), to('a')],
      'a hears of term 3, which is newer, and steps down. | client ✗ a: write | a knows no leader',
    ],
    [
      'a leader without a majority steps down',
      [healthy, etcd(follower, mute, down), to('a')],
      'a no longer hears from a majority, so it steps down. | a ✗ b, c: heartbeat | a knows no leader',
    ],
    ['a candidate that follows again is no step', [etcd({}, candidate, {}), healthy, to('b')], ''],
  ],
);

const frozen = { ...down, role: 'frozen' };
const empty = { ...logOf(), committed: 0 };
const long = { ...logOf(...START, '2:k', '2:l'), committed: 5 };

cases(
  'among the members',
  (clusters: EtcdCluster[]) => {
    const follow = followMembers(clusters[0], words);
    return clusters
      .slice(1)
      .flatMap((after, at) => follow(clusters[at]!, after, false).map((step) => told(after, step)));
  },
  [
    ['nothing happens', [healthy, healthy, etcd({}, {}, {}, {})], []],
    [
      'a restore makes another cluster',
      [healthy, { ...healthy, id: 'second' }],
      ['This is another etcd cluster, with its own ID, at revision 50. | a → b, c: heartbeat'],
    ],
    [
      'the leader falls silent',
      [healthy, leaderless],
      ['The heartbeats of a stop. Each follower waits a random time. | a ✗ b, c: heartbeat | a does not answer'],
    ],
    [
      'the last one stops',
      [etcd({}), etcd(down)],
      ['a stops. Its log stays on its disk, and it is still a member. | client ✗ a: write | a does not answer'],
    ],
    [
      'one loses its data, and starts anew',
      [healthy, etcd({}, {}, { ...down, ...empty }), etcd({}, {}, empty)],
      [
        'c stops, and its log is gone. It is still a member. | a ✗ c: heartbeat | c has no data',
        'c starts with a new log. | a → c: heartbeat | c copies the log',
      ],
    ],
    [
      'one starts with a shorter log',
      [etcd({}, down), etcd({}, logOf('2:'))],
      ['b starts with a new log. | a → b: heartbeat | b copies the log'],
    ],
    [
      'one freezes and wakes',
      [healthy, etcd({}, frozen, {}), healthy],
      [
        'b is frozen: it answers nobody, but is still a member. | a ✗ b: heartbeat | b does not answer',
        'b runs again from where it was frozen. | a → b: heartbeat | b copies the log',
      ],
    ],
    [
      'a frozen leader still believes that it leads',
      [etcd(frozen, {}, {}), healthy],
      ['a runs again, and still believes that it leads. | a → b, c: heartbeat | a sends its log'],
    ],
    [
      'one returns and catches up, once',
      [etcd(long, long, down), etcd(long, long, {}), etcd(long, long, long), etcd(long, long, long)],
      [
        'c starts with the log on its disk, 2 entries behind. | a → c: heartbeat | c copies the log',
        'The leader sends c the entries that it has missed. | a → c: 4–5 | c catches up',
      ],
    ],
    ['one has not caught up yet', [etcd(long, mute), etcd(long, withK)], []],
    ['conflicting entries are not all replaced yet', [etcd(long, { last: 5 }), etcd(long, { last: 5, agreed: 4 })], []],
    [
      'one lacks a single entry',
      [etcd(hasK, mute), etcd(hasK, { ...hasK, offset: 3 })],
      ['The leader sends b the entries that it has missed. | a → b: 4 | b catches up'],
    ],
    [
      'one gets a snapshot',
      [etcd(long, mute), etcd(long, { ...long, offset: 4 })],
      ['The entries that b lacks are gone, so it gets a snapshot. | a → b: snapshot | b catches up'],
    ],
    ['a linked follower that copies is no step', [etcd(long, {}), etcd(long, long)], []],
    [
      'conflicting entries are replaced',
      [etcd(long, { last: 4 }), etcd(long, { last: 4 }), etcd(long, long)],
      ["b drops 1 uncommitted entry, and copies the leader's log. | a → b: 4–5 | b replaces entries | 4"],
    ],
    [
      'one is cut off and returns',
      [healthy, lastApart, lastApart, etcd({}, {}, { last: 4, entries: withK.entries })],
      [
        'c still runs, but is cut off from the other members. | a ✗ c: heartbeat | c cut off',
        'c is connected again. | a → c: heartbeat | c 1 entry must go | 4',
      ],
    ],
    [
      'two are separated',
      [healthy, etcd({}, only('a'), {})],
      ['Messages between b and c are lost. | a → b: heartbeat | b copies the log'],
    ],
  ],
);

test('the links are compared only after the last rule of a command', () => {
  const follow = followMembers(healthy, words);
  expect(follow(healthy, etcd({}, {}, mute), true)).toEqual([]);
  expect(follow(lastApart, lastApart, false).map(({ sentence }) => sentence)).toEqual([words.steps.isolated.both('c')]);
});

type Moment = [TracedEvent, EtcdCluster];
const request = (name: string, key = 'k') => to(name, 'REQUEST', { call: 5, body: put(key) });
const reply = (body: object, call = 5) => eventFor('laptop/etcdctl', { type: 'REPLY', call, body });
const cancel = to('a', 'CANCELLED', { call: 5 });
const taken: Moment = [request('a'), etcd(withK, {}, {})];

cases(
  'a write',
  ([start, ...moments]: [EtcdCluster, ...Moment[]]) => {
    const writing = followWrite(writeOf('k'), words);
    const clusters = [start, ...moments.map(([, cluster]) => cluster)];
    return [
      ...moments.flatMap(([event, after], at) =>
        writing.after(clusters[at]!, after, event).map((step) => told(after, step)),
      ),
      ...writing.end(clusters.at(-1)!).map((step) => told(clusters.at(-1)!, step)),
    ];
  },
  [
    [
      'goes through a follower to a majority',
      [
        healthy,
        [request('b', 'other'), healthy],
        [request('b'), etcd({}, holding, {})],
        [to('b'), etcd({}, holding, {})],
        [to('a'), healthy],
        [to('a'), etcd(withK, {}, {})],
        [to('a'), etcd(withK, {}, {})],
        [to('b'), etcd(withK, {}, {})],
        [to('c'), etcd(withK, {}, withK)],
        [to('b'), etcd(withK, withK, withK)],
        [to('a', 'MsgAppResp', {}, 'c'), etcd(hasK, withK, withK)],
        [to('a'), etcd(hasK, withK, withK)],
        [reply({ ok: false }, 6), etcd(hasK, hasK, withK)],
        [reply({ ok: true }), etcd(hasK, hasK, withK)],
      ],
      [
        'b gets the write, but only the leader may add to the log. | client → b: write | b forwards the write',
        'b forwards it. a adds entry 4, which does not count yet. | b → a: write | a adds the entry | 4 | warning: 1 copy, 2 needed',
        'c copies the entry, and will confirm it once it is on disk. | a → c: 4 k | c copies the entry | 4 | warning: 2 copies, 2 needed',
        'The leader knows that 2 of 3 have it, a majority, and commits it. | c → a: I have 4 | a commits the entry | 4 | good: 3 copies, 2 needed',
        'b applies the entry, and only now answers the client. | b → client: OK | b answers the client | 4',
        'The leader has passed the commit on: 2 of 3 know that it counts. | a → b: commit 4',
      ],
    ],
    [
      'is committed by a single member',
      [
        etcd({}, learner),
        [request('a'), etcd(withK, learner)],
        [to('a'), etcd(hasK, learner)],
        [reply({ ok: true }), etcd(hasK, { ...learner, ...hasK })],
      ],
      [
        'The leader, a, adds the write to its log as entry 4. | client → a: write | a adds the entry | 4 | warning: 1 copy, 1 needed',
        'a alone is the majority: once on disk, the entry is committed. | a → disk: 4 k | a commits the entry | 4 | good: 1 copy, 1 needed',
        'a applies the entry, and only now answers the client. | a → client: OK | a answers the client | 4',
      ],
    ],
    [
      "is committed when the leader's own copy reaches the disk",
      [healthy, [request('a'), etcd(withK, withK, {})], [to('a', 'SYNCED', {}, 'a'), etcd(hasK, withK, {})]],
      [
        'The leader, a, adds the write to its log as entry 4. | client → a: write | a adds the entry | 4 | warning: 1 copy, 2 needed',
        'The leader knows that 2 of 3 have it, a majority, and commits it. | b → a: I have 4 | a commits the entry | 4 | good: 2 copies, 2 needed',
        'The client still has no answer. | a → b, c: heartbeat',
      ],
    ],
    [
      'ignores an answer, an earlier request and other processes before it arrives',
      [
        healthy,
        [reply({ ok: true }), healthy],
        [{ ...request('a'), row: { ...request('a').row, at: 0 } }, taken[1]],
        [eventFor('node-1/kubelet'), taken[1]],
        [to('a', 'TIMER', { body: put('k') }), taken[1]],
      ],
      ['The write reaches no running member, so no log has it. | client ✗ a: write'],
    ],
    [
      'is not mistaken for an earlier write of its key',
      [
        etcd(hasK),
        [request('a'), etcd({ ...logOf(...START, '2:k', '2:k'), committed: 4 })],
        [to('a', 'STREAM', { call: 5 }), etcd(hasK)],
      ],
      [
        'The leader, a, adds the write to its log as entry 5. | client → a: write | a adds the entry | 5 | warning: 1 copy, 1 needed',
        'The client still has no answer. | client → a: write',
      ],
    ],
    [
      'is not passed on after an error',
      [healthy, taken, [reply({ error: { message: 'timed out' } }), etcd(hasK, hasK, hasK)]],
      [
        'The leader, a, adds the write to its log as entry 4. | client → a: write | a adds the entry | 4 | warning: 1 copy, 2 needed',
        'a answers with an error: timed out. | a ✗ client: error | a returns an error | 4',
      ],
    ],
    [
      'has no step for a learner',
      [
        etcd({}, {}, learner),
        [request('a'), etcd(withK, {}, learner)],
        [to('c'), etcd(withK, {}, { ...learner, ...withK })],
      ],
      [
        'The leader, a, adds the write to its log as entry 4. | client → a: write | a adds the entry | 4 | warning: 1 copy, 2 needed',
        'The client still has no answer. | a → b, c: heartbeat',
      ],
    ],
    [
      'waits without a leader until the client gives up',
      [leaderless, [request('b'), etcd(down, { ...lost, ...holding }, lost)], [cancel, leaderless]],
      [
        'b gets the write, but knows no leader. The write waits. | client → b: write | b knows no leader',
        'The client gives up: no leader has put its write into the log. | b ✗ client: no answer',
      ],
    ],
    [
      'is given up with its entry in a log',
      [healthy, taken, [cancel, taken[1]]],
      [
        'The leader, a, adds the write to its log as entry 4. | client → a: write | a adds the entry | 4 | warning: 1 copy, 2 needed',
        'The client gives up, and cannot know whether its write will count. | a ✗ client: no answer | 4',
      ],
    ],
    [
      'has a condition that does not hold',
      [healthy, taken, [reply({ ok: true, body: { succeeded: false } }), etcd(hasK, hasK, hasK)]],
      [
        'The leader, a, adds the write to its log as entry 4. | client → a: write | a adds the entry | 4 | warning: 1 copy, 2 needed',
        "a answers that the write's condition does not hold. | a → client: OK | a answers the client | 4",
      ],
    ],
    [
      'is answered with an error',
      [
        healthy,
        [request('b'), healthy],
        [reply({ error: { message: 'etcdserver: mvcc: database space exceeded' } }), healthy],
      ],
      ['b answers with an error: database space exceeded. | b ✗ client: error | b returns an error'],
    ],
    [
      'reaches no member of a cluster without a majority',
      [etcd(down, down, asking)],
      ['The write reaches no member, and no majority could commit it. | client ✗ a: write'],
    ],
    [
      'reaches no running member',
      [etcd({}, {}, down)],
      ['The write reaches no running member, so no log has it. | client ✗ a: write'],
    ],
  ],
);

test('a write that the API server has refused concerns etcd only if that has an obstacle', () => {
  const end = (cluster: EtcdCluster) =>
    followWrite(writeOf('k', 7), words)
      .end(cluster)
      .map(({ sentence }) => sentence);
  expect([end(healthy), end(leaderless)]).toEqual([[], [words.steps.neverArrives]]);
});

const power = { type: 'fault', fault: { kind: 'power', host: 'cp-1' } };
const putK = { type: 'request', body: put('k') };

function narrate(input: object, hosts: string[], start: EtcdCluster | undefined, atSeconds = 99) {
  const plain = plainCluster();
  for (const number of [1, 2, 3]) plain.run(`cp-${number}/etcd`);
  let cluster = start;
  const draw = (now: EtcdCluster | undefined, step?: Step) => pictureOfCluster(now!, [], words, step);
  const change = changeOf({ inputs: [plain.input(input, atSeconds)], hosts });
  const narrator = createNarrator({ state: plain.state, words, read: () => cluster, draw }, change);
  const after = (now: EtcdCluster | undefined, event?: TracedEvent) => {
    cluster = now;
    return narrator.after(event).map(({ sentence }) => sentence);
  };
  return {
    plain,
    after,
    wait: () => narrator.patienceUs() / SECOND,
    end: () => narrator.end?.().map(({ sentence }) => sentence),
  };
}

cases('the replay first waits', (given: Parameters<typeof narrate>) => narrate(...given).wait(), [
  ['not at all without data', [power, ['cp-1'], undefined], 0],
  ['not at all for another machine', [{ type: 'run' }, ['node-1'], healthy], 0],
  ['a second for a fault elsewhere', [power, [], healthy], 1],
  [
    'a second for a container that is stopped',
    [{ type: 'request', body: { method: 'StopContainer' } }, [], healthy],
    1,
  ],
  ["a second for a member's machine", [power, ['cp-1'], healthy], 1],
  ['for a machine to boot', [power, ['cp-1', 'cp-2'], leaderless], 60],
  ['for a unit to start', [{ type: 'systemctl', unit: 'kubelet' }, ['cp-1'], leaderless], 60],
  ['for a manifest to be read', [{ type: 'move-file', to: '/root/etcd.yaml' }, ['cp-1'], healthy], 25],
  ['for a peer to be dialled', [{ type: 'run' }, ['cp-1'], leaderless], 3],
]);

cases(
  'after a member has stopped, the replay',
  (cluster: EtcdCluster) => {
    const { after, end, wait } = narrate(power, ['cp-1'], healthy);
    after(etcd({}, {}, down));
    after(cluster);
    return outline([`${wait()} s`, end()]);
  },
  [
    [
      'ends soon with a leader and a majority',
      etcd({}, {}, down),
      '1 s | 2 of 3 is a majority: etcd takes writes, with no member to spare.',
    ],
    ['counts the members to spare', healthy, '1 s | 3 of 3 is a majority: etcd takes writes, with 1 member to spare.'],
    [
      'does not wait for a member that is cut off',
      etcd(only('b'), only('a'), { ...mute, ...asking }),
      '1 s | 2 of 3 is a majority: etcd takes writes, with no member to spare.',
    ],
    [
      'waits for a new member to connect',
      etcd(only('b'), only('a'), { ...mute, ...lost, isNew: true }),
      '10 s | 2 of 3 is a majority: etcd takes writes, with no member to spare.',
    ],
    [
      'waits for a follower to find the leader',
      etcd({}, {}, lost),
      '10 s | 3 of 3 is a majority: etcd takes writes, with 1 member to spare.',
    ],
    [
      'waits for an old leader to step down',
      etcd({ term: 3 }, {}, { role: 'leader' }),
      '10 s | 3 of 3 is a majority: etcd takes writes, with 1 member to spare.',
    ],
    ['waits for an election', etcd(down, asking, asking), '10 s | New writes wait for a leader.'],
    [
      'waits for a lone leader to step down',
      etcd(mute, { ...only('c'), ...lost }, { ...only('b'), ...lost }),
      '10 s | New writes wait for a leader.',
    ],
    [
      'waits for a lone follower to time out',
      etcd(down, down, {}),
      '10 s | 1 of 3 is no majority: nobody can lead, and nothing is written.',
    ],
    [
      'ends soon when only a candidate and a learner are left',
      etcd(down, down, asking, learner),
      '1 s | 1 of 3 is no majority: nobody can lead, and nothing is written.',
    ],
    ['says that nobody is left', etcd(down, down, down), '1 s | No member runs, so nothing can be read or written.'],
    ['names an alarm', { ...healthy, alarm: 'NOSPACE' }, '1 s | Alarm NOSPACE: no new data.'],
  ],
);

test('the replay looks only at events that may matter, and tells each step once', () => {
  const { after, plain } = narrate(power, ['cp-1'], healthy);
  const stopped = etcd({}, {}, down);
  expect([
    after(stopped, to('b', 'MsgHeartbeat')),
    after(stopped, eventFor('node-1/kubelet')),
    after(undefined),
  ]).toEqual([[], [], []]);
  expect(after(stopped, to('b'))).toEqual([words.steps.stops('c')]);
  plain.run('node-1/kubelet');
  expect(after(healthy, eventFor('node-1/kubelet'))).toEqual([words.steps.starts('c', 0)]);
  expect(after(stopped)).toEqual([]);
  expect(after(etcd({}, down, down), { ...to('a', 'MsgHeartbeat'), after: 'other' })).toEqual([words.steps.stops('b')]);
});

test.each([
  [99.9, 1],
  [100, 0],
  [100.2, 0],
  [100.3, 1],
])('with another rule at %d s, a cut at 100 s has %i steps', (seconds, steps) => {
  expect(narrate({ type: 'run' }, ['cp-1'], healthy, seconds).after(lastApart)).toHaveLength(steps);
});

test('the replay of a write tells of the members only while the write is open', () => {
  const { after, end, wait } = narrate(putK, [], healthy);
  expect([after(etcd({}, {}, down)), wait()]).toEqual([[], 0]);
  expect([after(etcd(withK, {}, down), request('a')), wait(), end()]).toEqual([
    [words.steps.takes('a', 4)],
    10,
    [words.steps.unanswered],
  ]);
  expect(after(etcd(withK, {}, {}))).toEqual([words.steps.starts('c', 0)]);
  expect(after(etcd(hasK, hasK, {}), reply({ ok: true }))).toEqual([words.steps.answers('a')]);
  expect(narrate({ type: 'run' }, [], healthy).after(leaderless)).toEqual([]);
});

cases(
  'the button Write',
  ([cluster, ...keys]: [EtcdCluster, ...string[]]) => {
    const plain = plainCluster();
    for (const key of keys) plain.input({ type: 'request', body: put(key) });
    return etcdControls(cluster, plain.subject(), words).map((control) => 'line' in control && control.line);
  },
  [
    [
      'takes the next key',
      [etcd({}), 'key-4', 'other', 'key-2'],
      ['ssh cp-1 etcdctl put key-5 hello', 'fault inject power cp-1'],
    ],
    [
      'goes through a running member, and prints only the error',
      [etcd(down, lost)],
      ['ssh cp-2 etcdctl put key-1 hello 2>&1 | tail -1', 'fault inject power cp-1', 'fault inject power cp-2'],
    ],
  ],
);

test('a change of the member list ends with the new majority', () => {
  const writing = followWrite(writeOf('Member'), words);
  const grown = etcd(
    { entries: [...healthy.newest.entries, { index: 4, term: 2, type: 'ConfChange' }], last: 4 },
    {},
    {},
    down,
  );
  writing.after(healthy, grown, to('a', 'REQUEST', { call: 5, body: { method: 'MemberAdd' } }));
  writing.after(grown, grown, reply({ ok: true }));
  expect(writing.end(grown)).toEqual([{ sentence: 'The member list has 4 voters now, so a majority is 3.' }]);
});

test('a single member that leads is sent a write, and a long key is shortened', () => {
  expect(outline(moveOf({}, etcd({}), words))).toBe('client → a: write');
  expect(outline(moveOf({}, leaderless, words))).toBe('client ✗ a: write');
  expect(logOf('2:', '2:pods/default/a-very-long-name').entries.map((entry) => labelOfEntry(entry as never))).toEqual([
    '1',
    '2 a-very…-name',
  ]);
});
