import type { MarkKind } from './mark-kind.ts';

/** Texts about time: the timeline, differences between moments, upcoming events. */
export const timeEnglish = {
  title: 'Timeline',
  now: 'now',
  ago: (time: string) => `${time} ago`,
  asItWas: (time: string) => `The cluster as it was at ${time}`,
  goingTo: (time: string) => `On the way to ${time}`,
  onTheWay: (percent: number) => `on the way: ${percent} %`,
  asItIs: 'The cluster now',
  noMarks: 'Nothing worth a mark has happened yet.',
  marks: {
    command: 'you',
    ended: 'ended',
    fault: 'fault',
    goal: 'goal met',
    healed: 'fixed',
    leader: 'leader',
    node: 'node',
    pod: 'pod',
    warning: 'warning',
  } satisfies Record<MarkKind, string> as Record<MarkKind, string>,
  differences: (time: string) => `What is different now, compared with ${time}`,
  why: {
    title: (name: string) => `Why: ${name}`,
    all: 'what is not well',
    trying: 'Still trying things in copies of the cluster…',
    beforeYou: 'That happened before you came: there is no going back so far.',
    answerAhead: (key: string) => `This gives the whole answer away, and counts as help. ${key} again shows it.`,
    answerInShell:
      'This gives the whole answer away, and counts as help. Type hint for less, or the same command again.',
  },
  noDifferences: 'Nothing that matters is different.',
  pickMoment: 'This is now. Go back with ← and compare from there.',
  change: { added: 'new', changed: 'changed', removed: 'gone' },
  more: (count: number) => `… ${count} more`,
  forked: (time: string) =>
    `Time goes on from ${time}. What came after is kept: B in the timeline takes you back to it.`,
  cannotFork: 'Go back with ← first: from now, time goes on by itself.',
  otherCourse: (end: string) => `This is the branch that had reached ${end}. B changes back.`,
  noOther: 'There is no other branch yet: g makes one, from an earlier moment.',
  others: (count: number) => (count === 1 ? '1 other branch' : `${count} other branches`),
  seeking: 'looking ahead…',
  quiet: 'Ten quiet minutes: nothing worth stopping for happened.',
};

export type TimeText = typeof timeEnglish;
