/** The floors inside the tutor, the page and the lessons. `imports.test.ts` enforces them, and writes them into docs/ARCHITECTURE.md. */

/** By folder below `src`, its entries with their content. An entry imports only those before it. */
export const FLOORS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  lessons: {
    texts: 'commands in Markdown, the terms of the glossary, and other helpers for the texts of lessons',
    format: 'what a task, a lesson, a project and a demo are, and how their files are read and checked',
    start: 'starts the cluster of a task, and lets time pass in it',
    goals: 'checks goals, and says what an unmet goal lacks',
    run: 'a lesson in progress: its state, hints, verdicts, script and watchers',
    demo: 'records a demo, and packs it for an audience',
    projects: "plays the trials of a project's stages",
    verify: 'proves tasks, lessons and projects',
    incidents: 'generates, judges and proves incidents',
    exam: 'composes and grades an exam',
    skills: "exercises, the learner's skills and the daily practice",
  },
  'ui/tutor': {
    'live-cluster': 'a running cluster with its pictures and its shell, behind one interface',
    core: 'what all modes share: the policy, the screens, and the channel to the statechart',
    prompt: "the shell's pane, the pager, the editor, and the coach's remarks",
    saving: "progress, saved clusters, an exam's sitting, a project's files",
    modes: 'a folder each, with its statechart, commands, view and words',
    app: 'puts the modes together: the statechart, the keymap, the dispatcher, the set-up',
  },
  'ui/tutor/modes': {
    course: "the lessons with the learner's progress: their order, their search, and which one is next",
    lesson: 'an open lesson, on which the following modes build',
    incident: 'provides incidents',
    project: "the learner's files, and their trials",
    practice: 'series of exercises, and the placement',
    website: 'the cluster of the first screen, and its switches',
    sandbox: 'a cluster without a task, and its menus',
    workspaces: 'opens a lesson, a page of text or the sandbox, each with its cluster and shell',
    exam: 'a practice exam',
    talk: 'a lesson before an audience',
    home: 'the first screen, the lists and the map of skills',
  },
  'ui/web': {
    words: "the page's own texts",
    site: 'the places in the site and their links, the decoder of shared links, the logo',
    frame: 'a frame, and the messages between page and worker, as plain data',
    chart: 'lays out a statechart in CSS pixels',
    drawing: 'lays out the panorama in CSS pixels',
    screens: "pure functions from the tutor's view model to a frame",
    view: 'React components, which know only frames; `style` has their style sheets',
    page: "the main thread: the browser's history, keyboard shortcuts, the service worker",
    worker: 'starts the tutor, hands actions to its dispatcher, and keeps its files in IndexedDB',
  },
};

/** The only folders in `ui` and `lessons` whose entries import each other. Delete one when it is untangled, and add none. */
export const TANGLED: readonly string[] = ['ui/pictures/scene'];
