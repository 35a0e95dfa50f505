import { glossaryEnglish } from '../../../../lessons/texts/glossary-words-en.ts';
import { explainSaveProblem, type SaveProblem } from '../../../../platform/save-problem.ts';
import { whyEnglish } from '../../../../shell/why/print/words-en.ts';
import { counted } from '../../../../sim/lib/language.ts';
import { atBugTracker } from '../../../../sim/lib/project-address.ts';
import { mapEnglish } from '../../../cluster/machine-words-en.ts';
import { timeEnglish } from '../../../cluster/time-words-en.ts';
import { xrayEnglish } from '../../../pictures/xray/words-en.ts';
import { courseEnglish } from '../../modes/course/words.ts';
import { examEnglish } from '../../modes/exam/words-en.ts';
import { homeEnglish } from '../../modes/home/lists/words-en.ts';
import { demoEnglish } from '../../modes/home/website/words.ts';
import { incidentEnglish } from '../../modes/incident/words.ts';
import { learningEnglish } from '../../modes/lesson/learning-words-en.ts';
import { reviewEnglish } from '../../modes/lesson/review-words.ts';
import { skillsEnglish } from '../../modes/practice/skills/words.ts';
import { practiceEnglish } from '../../modes/practice/words.ts';
import { projectEnglish } from '../../modes/project/words.ts';
import { sandboxEnglish } from '../../modes/sandbox/words-en.ts';
import { presentEnglish } from '../../modes/talk/words-en.ts';
import type { KeptAside } from '../../saving/unopened-session.ts';
import { promptEnglish } from './help-words-en.ts';

/** All texts of the screens in English. `es.ts` must have the same type, so a missing translation is a type error. */
export const en = {
  name: 'English',
  tagline: 'Kubernetes, taken apart',
  inQuotes: (label: string) => `“${label}”`,
  ...promptEnglish,
  project: projectEnglish,
  tracks: {
    basics: 'First steps',
    tour: 'Tour',
    talk: 'The talk',
    'by-hand': 'By hand',
    etcd: 'etcd',
    kubelet: 'kubelet',
    'pod-network': 'Pod network',
    proxy: 'kube-proxy',
    apiserver: 'API server',
    scheduler: 'Scheduler',
    controllers: 'Controllers',
    network: 'Network',
    storage: 'Storage',
    addons: 'Add-ons',
    nodes: 'Nodes',
    packaging: 'Packaging',
    incidents: 'Incidents',
    projects: 'Projects',
  } as Record<string, string>,
  course: courseEnglish,
  demo: demoEnglish,
  home: homeEnglish,
  panes: { cluster: 'Cluster', shell: 'Shell', trace: 'Trace: who tells whom what' },
  lesson: {
    step: (index: number, count: number) => `step ${index} of ${count}`,
    goals: 'Goals',
    moreGoals: (count: number) => `${count} more ${count === 1 ? 'goal' : 'goals'}`,
    changeLog: 'Recent changes',
    laterChanges: (count: number) => `↓ ${count} later ${count === 1 ? 'change' : 'changes'} · Enter`,
    wholeText: 'whole text:',
    goal: { holding: 'checking', kept: 'must stay so', met: 'met', open: 'not yet' },
    now: 'Now:',
    comes: (seconds: number) => `expected in ${seconds} s`,
    shortCut: 'Put that right, or take it back with `undo`.',
    noGoal: 'This lesson has no goal to meet.',
    goalMet: 'Goal met',
    solved: 'Solved',
    afterChange: 'After your change:',
    complete: 'Lesson complete',
    hint: 'Hint',
    hintPause: (seconds: number) => `The next hint comes in ${seconds} s, or after your next command.`,
    lastHint: '`solution` shows the way, command by command.',
    wayBack: 'If it no longer fits your cluster, `undo` takes a command back and `restart` begins again.',
    noHintNeeded: 'You need no hint: no task is open.',
    noQuestion: 'No question is open.',
    chooseFrom: (count: number) => `The options are 1 to ${count}.`,
    firstStep: 'This is the first step.',
    lastStep: 'This is the last step, and its task is still open.',
    noMore: 'There is nothing more to read here.',
    noSubject: (name: string) => `No component or object is called ${name}. F3 finds all of them by name.`,
    restarted: 'The lesson starts over.',
    comingBack: (percent: number) => `Your cluster is coming back as you left it: ${percent} %`,
    arrival: {
      back: 'Your cluster is as you left it.',
      linked: 'A link has opened this step. Nothing here is saved, and your own progress stays as it is.',
      lost: 'This is a fresh cluster: the one you left could not be brought back.',
      fresh: 'This is a fresh cluster.',
      partly: 'Your cluster is back.',
      changed: (restart: string) =>
        `The lesson has changed since; if the two no longer fit, \`${restart}\` starts it over.`,
    },
    noCommand: 'This page has no further command.',
    onlyLesson: 'This page has only this lesson.',
    preparing: 'Preparing the cluster of this lesson…',
  },
  exam: examEnglish,
  review: reviewEnglish,
  learning: learningEnglish,
  clock: {
    paused: 'paused',
    held: 'clock stopped',
    lent: 'for your command',
    ranFor: (seconds: string) => `Time stands still again: it ran ${seconds} s, only for your command.`,
    speed: (speed: number) => `${speed}×`,
    resumeByKey: 'Time stands still: Space lets it run.',
    resumeByWord: 'Time stands still: `pause` lets it run.',
    badSpeed: (word: string, least: number, most: number) =>
      `Give a number from ${least} to ${most}, such as \`${word} 10\`.`,
    rewound: (seconds: number) => `Went back ${seconds} s.`,
    nothingEarlier: 'This is the beginning: there is nothing earlier to go back to.',
  },
  cluster: {
    pods: (count: number) => (count === 1 ? '1 pod' : `${count} pods`),
    nodes: (count: number) => (count === 1 ? '1 node' : `${count} nodes`),
    services: (count: number) => (count === 1 ? '1 service' : `${count} services`),
    more: (count: number) => `… ${count} more`,
    allWell: 'all well',
    unwell: (count: number) => `${count} not well`,
    notReady: (count: number) => (count === 1 ? '1 pod not ready' : `${count} pods not ready`),
    refuses: 'the API server refuses',
  },
  present: presentEnglish,
  time: timeEnglish,
  incident: incidentEnglish,
  practice: practiceEnglish,
  sandbox: sandboxEnglish,
  skills: skillsEnglish,
  why: whyEnglish,
  map: mapEnglish,
  trace: { none: 'Nothing has been said yet.', yours: 'you', said: (what: string): string => what },
  xray: xrayEnglish,
  find: {
    palette: 'Find anything: an action, a lesson, a part, a pod',
    found: (count: number) => `${count} found`,
    none: 'Nothing matches. Fewer letters find more.',
    clear: 'shows all',
    kinds: { lesson: 'lesson', word: 'glossary' },
    filters: {
      glossary: 'Glossary',
      help: 'Help',
      lessons: 'Lessons',
      menu: 'Menu',
      shell: 'Output',
      trace: 'Trace',
      xray: 'X-ray',
    },
  },
  outsideEditor: {
    aboutVi:
      'vi opens now.\n  Save and leave:          Esc, then :wq and Enter\n  Leave without saving:    Esc, then :q! and Enter\nvi runs on your real computer, with a copy of the file.\n:w NAME saves into the simulation; a path with /, ~ or .. in front does not.\nPress Enter to open it. ',
    leftOut: (copy: string) => `Links, binary files, and too large or too many files are not copied back: ${copy}.`,
    noNano: (command: string) => `nano is not installed, so ${command} opens.`,
    refused: (copy: string) => `The machine could not write the file. Your text is kept in ${copy}.`,
    missing: (command: string) => `${command} is not installed here. Set EDITOR to an editor you have, such as nano.`,
    failed: (command: string) => `${command} ended with an error. Only what it had saved is kept.`,
    instant: (command: string) =>
      `${command} came back at once. If it opens a window, it needs to wait: EDITOR="code --wait".`,
    noCopy: (folder: string) =>
      `Your editor needs a copy in ${folder}, which cannot be written. Free some space, or set XDG_STATE_HOME to another folder.`,
  },
  attach: {
    inTerminal: (shell: string | undefined, isFirst: boolean) =>
      isFirst ? `In another terminal${shell ? `, with ${shell}` : ''}:` : `Or with ${shell}:`,
    next: 'Then always name the context, so that you cannot reach a real cluster:',
    failed: (why: string) => `Your own kubectl cannot get in: ${why}`,
    needsNode: 'Your own kubectl cannot get in on Bun: start the tutor with npx k8s-descompuesto.',
    notHere: 'Your own kubectl cannot get in here: start the tutor in a terminal.',
  },
  copy: {
    copied: (what: number | string) =>
      `Copied ${typeof what === 'number' ? `${what} lines` : what}, if this terminal allows it.`,
    done: 'Copied.',
    nothing: 'There is nothing to copy yet: run a command first.',
    refused: 'This terminal does not let programs copy: hold Shift and select with the mouse.',
    tooLong: (kilobytes: number) => `Too long for the clipboard (${kilobytes} kB at most): use head or grep.`,
  },
  glossary: {
    title: 'Glossary',
    onThisPage: 'On this page',
    others: 'All words',
    underlined: (example: string) => `An underlined word is new: click it, or type \`${example}\`.`,
    unknown: (term: string) => `The glossary has no ${term}. \`word\` alone lists all terms.`,
    explanations: glossaryEnglish as Readonly<Record<string, string>>,
    /** Some terms have a word of their own in Spanish. */
    nameOf: (term: string) => term,
  },
  shell: {
    howToQuit: 'To leave the tutor, type `quit`.',
    above: (lines: number) => `↑ ${lines} more ${lines === 1 ? 'line' : 'lines'} · PgUp`,
    wider: (columns: number) => `${columns} more ${columns === 1 ? 'column' : 'columns'} · PgUp`,
    search: 'search',
    noMatch: 'nothing found',
    interrupted: '^C',
    toStop: 'Ctrl-C stops it',
    pasteTooLong: (size: string, limit: string) =>
      `That was ${size} of pasted text; the shell takes up to ${limit} at once, so none of it was taken. Put it in a file instead.`,
    crashed: (message: string) => `The shell failed, which is our bug: ${message}`,
    scrolled: (lines: number) => `↑ ${lines} lines up`,
  },
  size: {
    tooSmall: 'This window is too small.',
    need: (width: number, height: number) => `At least ${width}×${height} is needed, 80×24 is good.`,
    have: (width: number, height: number) => `Now it is ${width}×${height}.`,
  },
  save: {
    damaged: (file: string) => `The damaged progress is kept as ${file}; what was whole is recovered.`,
    newer: (file: string) =>
      `The progress file comes from a newer version; it is kept as ${file} and a new one begins.`,
    keptAside: ({ isNewer, place, bug, file, moment }: KeptAside) =>
      bug !== undefined
        ? `This is our bug, sorry: ${bug}. Please report it${atBugTracker('at')}. ${moment === undefined ? `The saved file stays, and nothing is saved over it: ${file}` : `The sandbox (S) has a copy as ${moment}.`}`
        : `The saved file ${isNewer ? 'comes from a newer version' : 'is damaged'} and is kept as ${file}.${moment === undefined ? '' : ` The sandbox (S) has its cluster as ${moment}.`}${place === undefined ? '' : ` Wrong: ${place}.`}`,
    notCarriedOver: (lost: readonly string[]) => `Not carried over: ${lost.join(', ')}.`,
    /** Each gets the name of a cluster in the sandbox's menu. */
    otherTutor: {
      openLesson: (name: string) =>
        `Another tutor has continued this lesson, so open it again to get that cluster; this one is in the sandbox's menu as ${name}.`,
      leftLesson: (name: string) => `Another tutor saved the lesson; yours is in the sandbox: ${name}.`,
      sandbox: (name: string) =>
        `Another tutor has saved its sandbox too, so this cluster is in the sandbox's menu as ${name}.`,
      otherTalk: (name: string) => `Another tutor's talk was replaced; the sandbox has it as ${name}.`,
      ownTalk: (name: string) =>
        `Another tutor has saved its talk too, so the cluster of this one is in the sandbox's menu as ${name}.`,
    },
    lastCluster: 'Your last cluster cannot be opened.',
    talk: 'The interrupted talk cannot continue.',
    problem: explainSaveProblem,
    unsaved: (problem: SaveProblem) => `Your progress is not saved yet. ${explainSaveProblem(problem)}`,
    savedNow: 'Your progress is saved now.',
    rescue: 'Your latest progress is not saved. To keep it, run this when the file can be saved again:',
  },
  noTerminal: `k8s-descompuesto is a tutor that fills a terminal, and there is none here
(or one that cannot position text).

  In a terminal:       npx k8s-descompuesto
  What is missing:     k8s-descompuesto doctor
  Every command:       k8s-descompuesto --help
`,
  words: {
    size: (nodes: number, pods: number, services: number) =>
      `${nodes} nodes, ${counted(pods, 'pod')}, ${counted(services, 'service')}.`,
    allWell: 'All is well.',
    node: (name: string, state: string) => `Node ${name} is ${state}.`,
    part: (id: string, state: string) => `${id} is ${state}.`,
    pod: (name: string, node: string, state: string, ready: string) =>
      `Pod ${name} ${node === '' ? 'waits for a node' : `on ${node}`}: ${state}${ready === '' ? '' : `, ${ready} ready`}.`,
    came: (name: string, state: string) => `New: ${name}${state === '' ? '' : `, ${state}`}.`,
    changed: (name: string, before: string, now: string) =>
      `${name}: ${now === '' ? 'back at work' : `${before === '' ? '' : `no longer ${before}, `}now ${now}`}.`,
    went: (name: string) => `Gone: ${name}.`,
    moreChanges: (count: number) => `And ${count} more changes.`,
    noChange: 'Nothing has changed.',
    quiet: 'Changes are listed only when you ask with :changes.',
    aloud: 'Changes are listed as they happen.',
  },
  quitAgain: (key: string) => `${key} again quits. Your progress is saved.`,
  quitUnsaved: (key: string) => `${key} again quits. Your progress is not saved yet.`,
};

export type Text = typeof en;
