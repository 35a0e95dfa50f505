/** The commands for the author of a lesson. */
import type { ListedCommand } from '../command.ts';
import { demoCluster, demoFiles, incidentKind, json, language, lessonFolders, withSecrets } from './shared-flags.ts';

export const writeCommands: readonly ListedCommand[] = [
  {
    name: 'new-lesson',
    group: 'write',
    about: 'create a new lesson from a template',
    operands: 'ID',
    flags: [
      { name: 'folder', value: 'DIR', about: 'where to create it (default: the current folder)' },
      {
        name: 'built-in',
        value: 'TRACK',
        about: 'in a clone of the project: add it to the end of this built-in track',
      },
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto new-lesson broken-service',
    load: async () => (await import('../commands/new-lesson.ts')).runNewLesson,
  },
  {
    name: 'verify',
    group: 'write',
    summary: 'rehearse a demo, or test that lessons can be solved',
    about:
      'test that lessons, exercises and exam tasks start unsolved, that their steps and solutions work in other spellings too, and that wrong fixes and absurd values do not; rehearse a demo, and warn of each line that fails',
    operands: '[LESSON|FILE…]',
    takesLessons: true,
    flags: [
      {
        name: 'seeds',
        value: 'N|A..B',
        about:
          "how many random seeds to test, starting with the lesson's own (default 3: those that learners get; 1 for an exercise), or a range",
      },
      { name: 'incidents', value: 'A..B', about: 'instead, prove the incidents of these seeds, at all levels in turn' },
      ...incidentKind,
      { name: 'causes', about: 'instead, prove each cause of incidents alone; operands name causes' },
      { name: 'jobs', value: 'N', about: 'number of threads (default one per core, at most 8)' },
      json,
      { ...language, about: 'language of the warnings (default: K8SD_LANG, else the locale)' },
      lessonFolders,
      demoFiles,
      demoCluster,
      { ...withSecrets, about: 'quote errors and logs, even if they may have the values of private files or Secrets' },
    ],
    operandLimit: Number.POSITIVE_INFINITY,
    example: 'k8s-descompuesto verify first-look --seeds 5',
    load: async () => (await import('../commands/verify.ts')).runVerify,
  },
  {
    name: 'images',
    group: 'write',
    about: 'list the available container images',
    operands: '[WORD]',
    flags: [],
    operandLimit: 1,
    example: 'k8s-descompuesto images nginx',
    load: async () => (await import('../commands/images.ts')).runImages,
  },
  {
    name: 'machines',
    group: 'write',
    about: "list the components' statecharts, or print one",
    operands: '[NAME]',
    flags: [
      { name: 'mermaid', about: 'print a Mermaid diagram; without NAME, print all diagrams as Markdown' },
      { ...json, about: "print XState's JSON, which `createMachine` and Stately's editor accept" },
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto machines kube-scheduler --mermaid',
    load: async () => (await import('../commands/machines.ts')).runMachines,
  },
];
