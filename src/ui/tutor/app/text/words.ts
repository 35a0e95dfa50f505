/** The words that belong to no single feature: the frame of the screens, the clipboard, quitting. */

import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  name: 'English',
  tagline: 'Kubernetes, taken apart',
  panes: { cluster: 'Cluster', shell: 'Shell', trace: 'Trace: who tells whom what' },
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
  size: {
    tooSmall: 'This window is too small.',
    need: (width: number, height: number) => `At least ${width}×${height} is needed, 80×24 is good.`,
    have: (width: number, height: number) => `Now it is ${width}×${height}.`,
  },
  noTerminal: `k8s-descompuesto is a tutor that fills a terminal, and there is none here
(or one that cannot position text).

  In a terminal:       npx k8s-descompuesto
  What is missing:     k8s-descompuesto doctor
  Every command:       k8s-descompuesto --help
`,
  quitAgain: (key: string) => `${key} again quits. Your progress is saved.`,
  quitUnsavedCluster: (key: string) =>
    `Your cluster could not be saved. Type \`share\` in it to get a text that you can keep. ${key} again quits without it.`,
  quitUnstored: (key: string) =>
    `This browser could not store your work. The menu at the top (F10) downloads it. ${key} again quits without it.`,
  quitUnsaved: (key: string) => `${key} again quits. Your progress is not saved yet.`,
};

type AppWords = typeof english;

const spanish: AppWords = {
  name: 'Español',
  tagline: 'Kubernetes, descompuesto',
  panes: { cluster: 'Clúster', shell: 'Terminal', trace: 'Traza: quién le dice qué a quién' },
  attach: {
    inTerminal: (shell, isFirst) => (isFirst ? `En otra terminal${shell ? `, con ${shell}` : ''}:` : `O con ${shell}:`),
    next: 'Luego indica siempre el contexto, para no llegar a un clúster real:',
    failed: (why) => `Tu propio kubectl no puede entrar: ${why}`,
    needsNode: 'Tu propio kubectl no puede entrar con Bun: abre el tutor con npx k8s-descompuesto.',
    notHere: 'Tu propio kubectl no puede entrar aquí: abre el tutor en una terminal.',
  },
  copy: {
    copied: (what) => `Copiado: ${typeof what === 'number' ? `${what} líneas` : what}, si esta terminal lo permite.`,
    done: 'Copiado.',
    nothing: 'Todavía no hay nada que copiar: ejecuta antes un comando.',
    refused: 'Esta terminal no deja copiar a los programas: mantén Mayús y selecciona con el ratón.',
    tooLong: (kilobytes) => `Demasiado largo para copiarlo (${kilobytes} kB como mucho): usa head o grep.`,
  },
  size: {
    tooSmall: 'Esta ventana es demasiado pequeña.',
    need: (width, height) => `Hace falta al menos ${width}×${height}; con 80×24 va bien.`,
    have: (width, height) => `Ahora mide ${width}×${height}.`,
  },
  noTerminal: `k8s-descompuesto es un tutor que ocupa una terminal, y aquí no hay ninguna
(o no puede colocar texto).

  En una terminal:            npx k8s-descompuesto
  Qué falta aquí:             k8s-descompuesto doctor
  Todos los comandos:         k8s-descompuesto --help
`,
  quitAgain: (key) => `Pulsa ${key} otra vez para salir. Tu progreso está guardado.`,
  quitUnsavedCluster: (key) =>
    `No se pudo guardar tu clúster. Escribe \`share\` en él para obtener un texto que puedes conservar. Repite ${key} para salir sin él.`,
  quitUnstored: (key) =>
    `Este navegador no pudo guardar tu trabajo. El menú de arriba (F10) lo descarga. Repite ${key} para salir sin él.`,
  quitUnsaved: (key) => `Pulsa ${key} otra vez para salir. Tu progreso aún no está guardado.`,
};

export const appWords: Bilingual<AppWords> = { en: english, es: spanish };
