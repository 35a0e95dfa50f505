/** The words of the first screen and of the lists behind it. */
import { counted } from '../../../../../sim/lib/language.ts';

export const homeEnglish = {
  motto: 'Kubernetes, taken apart. Break it, watch it, fix it.',
  begin: 'Start',
  beginWith: (title: string) => `begin: ${title}`,
  goOn: 'Continue',
  firstRepair: 'Fix your first broken cluster',
  dueToday: (size: string) => `Today: ${size} · incidents, exams`,
  sandbox: 'Sandbox',
  sandboxNote: 'Play with a copy of this cluster',
  sandboxAbout:
    'A cluster of your own with no task: type commands, break things with `fault inject`, watch every part, rewind and try again. There, `menu` starts other clusters and opens what was saved.',
  lists: {
    course: {
      name: 'Course',
      note: 'From your first pod to how each component works',
      about:
        'After the first steps, each chapter shows one component at work: you break it, watch, and fix it. You can begin with any chapter.',
    },
    projects: {
      name: 'Build',
      note: 'Your own application, scheduler or operator',
      about:
        'You write the files, and trials test them: first your own application, then your own scheduler, kubelet and the rest of Kubernetes.',
    },
    practice: {
      name: 'Practice',
      note: 'Daily exercises, incidents, CKA and CKAD exams',
      about: 'Keep what you have learned, prepare for an exam, or be on call.',
    },
    present: {
      name: 'Present',
      note: 'The talk, or a ten-minute demo of one component',
      about:
        'Large print for a projector, with votes. Space goes on, and types the commands for you. For speaker notes, run `npx k8s-descompuesto notes` in a second terminal. To present a Markdown file of your own: `npx k8s-descompuesto learn talk.md --present`.',
    },
    pack: {
      name: 'Your own lessons',
      note: 'From your folders',
      about: 'The lessons of the folders that you named with `--lessons`.',
    },
    'by-hand': {
      name: 'A cluster by hand',
      note: 'Start each component yourself',
      about:
        'From a bare machine to a working Service: you start each component yourself, and see what is still missing.',
    },
    'on-call': {
      name: 'On call',
      note: 'Lessons that are written as incidents',
      about: 'Something is broken, the first clue may mislead, and you are not told which part it is.',
    },
    CKA: {
      name: 'CKA exam',
      note: 'Administrator: lessons, practice exam',
      about:
        'Certified Kubernetes Administrator: a practice exam against the clock, and the lessons for each domain. If time is short, begin with the exam: its result names the lessons that you need.',
    },
    CKAD: {
      name: 'CKAD exam',
      note: 'Developer: lessons, practice exam',
      about:
        'Certified Kubernetes Application Developer: a practice exam against the clock, and the lessons for each domain. If time is short, begin with the exam: its result names the lessons that you need.',
    },
    CKS: {
      name: 'CKS exam',
      note: 'Security: lessons for part of it',
      about:
        'Certified Kubernetes Security Specialist: in part. Without a Linux kernel there is no runtime detection (Falco), no real sandbox or encryption, and no scanning of images.',
    },
    KCNA: {
      name: 'KCNA exam',
      note: 'Associate: lessons',
      about: 'Kubernetes and Cloud Native Associate: the lessons for each domain of the exam.',
    },
  },
  electives: {
    name: 'Electives',
    note: 'Network, storage, nodes, add-ons, CKA, CKAD',
    about: 'Subjects beside the course, in any order, and the lessons for each certification.',
  },
  glossary: {
    name: 'Glossary',
    note: 'What each term means',
    about: 'The terms of the lessons, each in a sentence or two.',
  },
  placement: {
    name: 'Find my level',
    note: 'I know some Kubernetes already',
    about: 'Ten minutes of tasks at the prompt, everyday work first. They mark your skills and show where to begin.',
  },
  today: {
    name: "Today's practice",
    note: 'Nothing is due now',
    about: 'Short exercises on what you have met, with new names and values.',
  },
  skills: {
    name: 'Skills',
    note: 'What you can do, and what is weak',
    about: 'What is solid, what is weak, and what to do next. You can practise any skill from there.',
  },
  hardening: {
    name: 'Hardening drills',
    note: 'Lock down a cluster, step by step',
    about: 'Short security tasks at the prompt, in order, for at most ten minutes at a time.',
  },
  incidentNotes: ['A new outage every time', 'Harder', 'The hardest'],
  examNote: 'Against the clock',
  talk: {
    whole: { name: 'The talk', note: 'Take a cluster apart, component by component' },
    short: { name: 'The short talk', note: 'Its main experiments' },
    demo: (component: string) => `Demo: ${component}`,
    command: (lesson: string) =>
      `From your shell: \`npx k8s-descompuesto learn ${lesson} --present\`; add \`--room\` for votes by phone.`,
  },
  none: 'No lessons are installed. The sandbox is open.',
  search: 'Search by subject, term or error message',
  minutes: (count: number) => `${count} min`,
  level: (level: number) => `level ${level}`,
  startHere: 'start here',
  continueHere: 'continue here',
  fraction: (done: number, all: number) => `${done} of ${all}`,
  groupSize(lessons: number, minutesLeft: number) {
    const left = minutesLeft === 0 ? 'all done' : `about ${roughTime(minutesLeft)} left`;
    return `${counted(lessons, 'lesson')}, ${left}.`;
  },
  covers: (covered: number, all: number) => `The lessons practise ${covered} of its ${all} competences.`,
};

export function roughTime(minutes: number): string {
  return minutes < 90 ? `${minutes} min` : `${Math.round(minutes / 60)} h`;
}
