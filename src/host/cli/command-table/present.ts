/** The commands that support a talk, which `learn --present` begins. */
import type { ListedCommand } from '../command.ts';
import { demoCluster, demoFiles, demoSecrets, language, lessonFolders } from './shared-flags.ts';

export const presentCommands: readonly ListedCommand[] = [
  {
    name: 'notes',
    group: 'present',
    summary: 'show speaker notes and a clock in a second terminal',
    about: 'show speaker notes and a clock for `learn --present` in a second terminal',
    operands: '[LESSON|FILE]',
    takesLessons: true,
    flags: [language, lessonFolders],
    operandLimit: 1,
    example: 'k8s-descompuesto notes',
    runsUntilStopped: true,
    load: async () => (await import('../commands/notes.ts')).runNotes,
  },
  {
    name: 'play',
    group: 'present',
    summary: 'play a recorded talk',
    about: 'play a recorded talk; press a key to continue after each pause',
    operands: 'FILE',
    flags: [],
    operandLimit: 1,
    example: 'k8s-descompuesto play talk.cast',
    runsUntilStopped: true,
    load: async () => (await import('../commands/play.ts')).runPlay,
  },
  {
    name: 'handout',
    group: 'present',
    about: 'print lessons as one HTML page with every command and answer',
    operands: 'LESSON|FILE…',
    takesLessons: true,
    flags: [
      { name: 'link', value: 'URL', about: 'URL of the web page with these lessons; the handout links to it' },
      language,
      lessonFolders,
      demoFiles,
      demoCluster,
      demoSecrets,
    ],
    operandLimit: Number.POSITIVE_INFINITY,
    example: 'k8s-descompuesto handout press-enter etcd-quorum > talk.html',
    load: async () => (await import('../commands/handout.ts')).runHandout,
  },
];
