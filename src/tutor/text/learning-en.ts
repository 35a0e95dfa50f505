/** Texts about learning: hypotheses, hints, mastery, reviews. */
import type { Arrangement } from '../lessons/lesson-order.ts';

export const learningEnglish = {
  suspect: 'What do you suspect?',
  choose: (keys: string) => `Choose with ${keys}.`,
  mayLook: 'Type a command if you want to look around first.',
  right: 'Right.',
  inOutput: 'In the output:',
  cutOff: (keys: string) => `The shell cuts this line off; ${keys} scroll it.`,
  newVerdict: 'The lesson now has a reply to your answer.',
  doubt: 'But the output also has this. Does it fit? Choose again if it does not.',
  noWitness: 'Could be! But nothing that your shell has printed speaks for it yet.',
  lookFirst: (look: string, next: string) => `${look} to look around, or ${next} to go on all the same.`,
  expected: 'You expected:',
  suspected: 'You suspected:',
  remark: 'One more thing',
  solution: 'One way to fix it',
  peeked: 'This time does not count as unaided. The lesson will come back, looking a little different.',
  otherWay: (key: string) => `You have solved this. ${key} takes you back to the task, where a solution can be shown.`,
  /** Questions before an action that cannot be undone. */
  ask: {
    peek: (key: string) => `This shows a whole solution. h has a hint; ${key} again shows it all the same.`,
    restart: (key: string) => `This throws your cluster away and starts the lesson over. ${key} again does it.`,
    skipQuestion: (key: string) => `You have not answered yet, and a guess is enough. ${key} again skips the question.`,
    skipCommands: (what: string, key: string) =>
      `Later pages need ${what}, which the command of this page creates. ${key} again goes on without it.`,
    skipTask: (key: string) => `The task of this page is still open. ${key} again goes on without it.`,
  },
  undone: (line: string) => `Undone: ${line}.`,
  nothingToUndo: 'You have changed nothing yet that could be undone.',
  arrangements: {
    start: 'Lessons',
    pack: 'Your own lessons',
    'first-steps': 'First steps',
    talk: 'Kubernetes taken apart',
    'on-call': 'On call',
    tracks: 'All lessons by subject',
    review: 'Review',
    CKA: 'CKA exam',
    CKAD: 'CKAD exam',
    CKS: 'CKS exam',
    KCNA: 'KCNA exam',
  },
  /** What the lists are for. */
  about: {
    start: '',
    pack: 'The lessons of the folders that you named with --lessons.',
    'first-steps':
      'For people who have only heard of Kubernetes. Each lesson takes a few minutes and builds on the one before.',
    talk: 'Every part of a cluster, from etcd to the add-ons, in the order of the talk that this program comes from: how it was in 2016, and how it is now.',
    'on-call': 'Something is broken, the first clue may mislead, and nobody tells you which part it is.',
    tracks: 'Everything there is, part by part.',
    review: '',
    CKA: 'Certified Kubernetes Administrator: the lessons for each domain of the exam. The key E opens a practice exam against the clock.',
    CKAD: 'Certified Kubernetes Application Developer: the lessons for each domain of the exam. The key E opens a practice exam against the clock.',
    CKS: 'Certified Kubernetes Security Specialist: in part. Without a Linux kernel there is no runtime detection (Falco), no real sandbox or encryption, and no scanning of images.',
    KCNA: 'Kubernetes and Cloud Native Associate: the lessons for each domain of the exam.',
  } satisfies Record<Arrangement, string> as Record<Arrangement, string>,
  covers: (covered: number, all: number) => `They practise ${covered} of its ${all} competences.`,
  forYou: 'For you now',
  paths: 'Ways through the lessons',
  timeLeft: (minutes: number) => (minutes < 90 ? `${minutes} min left` : `${Math.round(minutes / 60)} h left`),
  standing: { new: 'new', started: 'started', solved: 'solved', mastered: 'mastered', placed: 'you know this' },
  track: { new: 'not begun', started: 'on the way', solved: 'solved', mastered: 'mastered', placed: 'you know this' },
  whatYouKnow: 'What you know',
  dueNow: 'Time to see these again',
  dueLater: 'Later',
  again: 'due today',
  inDays: (days: number) => (days === 1 ? 'tomorrow' : `in ${days} days`),
  nothingToReview: 'Nothing to review yet. Lessons that you solve come back here after some days, on another cluster.',
  noLessonsFor: (certificate: string) => `No lesson is for ${certificate} yet.`,
  wrong: 'No, it’s another one.',
  maySkip: 'You may skip these lessons. They stay open, and have the sign » in the list.',
  nothingToSkip: 'Begin at the beginning: the first lessons are made for you.',
  /** @param commands  in Markdown */
  skipped: (what: string, commands: string) =>
    `This page needs ${what}, which does not exist. An earlier page creates it:\n\n${commands}`,
  /** Shown after a static pod was deleted with kubectl. */
  mirrorDeleted:
    'That deleted only its mirror in the API, and the kubelet has made a new one: that is why AGE is so short. The container never stopped. `crictl` on the machine can stop it.',
  otherWorld: (key: string) =>
    `The cluster of this lesson is described differently now: ${key} starts it again, at this step.`,
};
