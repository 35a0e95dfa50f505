/** The words of the sandbox and of its menus. */

import type { OpenFailure } from '../../../../shell/laptop/sessions/session-text.ts';
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';
import { atBugTracker } from '../../../../sim/lib/project-address.ts';
import { formatTime } from '../../../words/format-time.ts';
import type { SandboxNotice } from '../../saving/clusters/sandbox-saver.ts';
import type { SandboxStart } from '../../saving/clusters/saved-sandbox.ts';
import { saveWords } from '../../saving/save-words.ts';

/** Texts of the sandbox and its menus. */
const english = {
  title: 'Sandbox',
  about: 'This cluster is yours: create something, or break something with `faults`.',
  closeUps:
    'Look inside: `xray apiserver`, `xray etcd`, `xray scheduler`, `xray controller`, `xray kubelet` or `xray proxy`. The pod network is a tab of `xray node`.',
  faultMenu: 'Break something',
  heal: 'Repair:',
  healAbout: 'as it was before',
  everything: 'everything',
  onlyThere: 'This is for the sandbox: in a lesson enough is broken already.',
  save: 'Save this moment',
  saveAbout: (time: string) => `cluster, faults and all, as of ${time}`,
  share: 'Share this moment',
  shareAbout: 'a text that brings its reader here',
  demo: 'Make a demo of this session',
  demoAbout: 'your commands, as a Markdown file',
  newCluster: 'New cluster:',
  website: 'website',
  websiteAbout: 'small, with a website and its visitor',
  invitation:
    'A visitor asks for this website every second. Switch a node off, or delete a pod. `undo` takes it back, and `menu` has empty clusters.',
  open: 'Open:',
  thisOne: 'open now',
  delete: 'Delete a saved cluster',
  deleteAbout: 'choose one, and confirm',
  deleteNo: 'No, keep it',
  deleteYes: (name: string) => `Yes, delete ${name} for good`,
  deleted: (name: string) => `${name} is deleted.`,
  notDeleted: (path: string) => `${path} cannot be deleted; check the permissions of its folder.`,
  clusters: {
    single: '1 control plane, 1 worker',
    small: '1 control plane, 3 workers',
    ha: '3 control planes with etcd, 3 workers',
    big: '3 control planes, 100 workers',
    lab: 'small, with gateways, volumes and more',
    bare: '3 machines, for kubeadm init',
    cloud: '1 worker, and more machines on demand',
    pair: '2 clusters with one DNS zone',
  },
  saved: (path: string) => `Saved in ${path}`,
  shared: '`copy` copies the text. It opens with: k8s-descompuesto --state TEXT',
  savedInBrowser: 'Saved in this browser; this menu opens it.',
  downloaded: (file: string) =>
    `This browser could not store the moment, so it is downloaded as ${file}. The menu at the top (F10) imports it.`,
  unsaved: '`share` prints this cluster as a text that you can keep.',
  unsavedBeforeReplacing: 'Choose the other cluster again to leave this one unsaved.',
  savedNow: 'Your cluster is saved now.',
  sharedInBrowser: '`copy` copies the text. The menu at the top (F10) makes a link of it.',
  name: 'Name',
  demoName: 'my-demo',
  demoSaved: (path: string) => `Your demo is saved. Present it: \`k8s-descompuesto learn ${path} --present\``,
  demoDownloaded: (name: string) =>
    `Your demo is downloaded. Present it in a terminal: \`npx k8s-descompuesto learn ${name} --present\``,
  noCommands: 'A demo is made of the commands that you type here, so type some first. `# A comment` becomes a heading.',
  inDemo: {
    title: 'My demo',
    start: 'A website and its visitor',
    unknownStart:
      'The demo starts with an empty cluster, so add the commands for what this one had when you opened it.',
    otherSeed: 'A demo has its own random seed, so its pods may run on other nodes.',
    leftOut: (command: string) => `\`${command}\` is left out; add its change by hand.`,
  },
  lastKept: 'Your earlier clusters are kept: `menu` opens them.',
  previousKept: (name: string) => `Your previous cluster was kept as ${name}: \`menu\` opens it.`,
  opening: (percent: number) => `Replaying it, up to where it was saved: ${percent} %`,
  opened: (time: string) => `This is the moment that was saved: ${time}. \`pause\` lets time run.`,
  resumed: 'This is your cluster, as you left it.',
  stillOpening: (percent: number) =>
    `Replaying a long session: ${percent} %. Ctrl-C stops it; the file stays as it is.`,
  continued: (lost: readonly string[], isTooLong = false) =>
    `${isTooLong ? 'The history of this moment is too long to replay' : 'Another version saved this moment'}: it continues from there with its components restarted, and nothing before can be rewound.${lost.length === 0 ? '' : ` Not carried over: ${lost.join(', ')}. These programs have ended, or begin again without what they held in memory.`}`,
  copy: 'A copy of your cluster. What stands in or is left out: cat copy.txt',
  failed: (reason: string) => `That did not work: ${reason}`,
  unopened: ({ problem, place, error }: OpenFailure) =>
    ({
      foreign: 'This is not a saved moment.',
      damaged: `This moment is damaged: ${place === undefined ? 'some of it is missing or changed' : `${place} is missing or wrong`}. Copy it again, whole.`,
      newer: 'This moment comes from a newer version: update k8s-descompuesto, then open it.',
      bug: `This moment does not open because of our bug, sorry: ${error}. Please report it${atBugTracker('at')}.`,
    })[problem],
  asks: {
    HOST: 'On which machine?',
    PROCESS: 'Which process?',
    FILE: 'Which file?',
    MS: 'How many milliseconds?',
    KB: 'How many kilobytes?',
    DIRECTORY: 'Which directory?',
    SHARE: 'What share of the packets?',
    SECONDS: 'By how many seconds?',
  } as Partial<Record<string, string>>,
};

type SandboxWords = typeof english;

const spanish: SandboxWords = {
  title: 'Modo libre',
  about: 'Este clúster es tuyo: crea algo, o rompe algo con `averías`.',
  closeUps:
    'Mira por dentro: `radiografía apiserver`, `radiografía etcd`, `radiografía scheduler`, `radiografía controller`, `radiografía kubelet` o `radiografía proxy`. La red de pods es una pestaña de `radiografía node`.',
  faultMenu: 'Romper algo',
  heal: 'Reparar:',
  healAbout: 'como estaba antes',
  everything: 'todo',
  onlyThere: 'Esto es para el modo libre: en una lección ya hay bastante roto.',
  save: 'Guardar este momento',
  saveAbout: (time) => `el clúster y sus averías, en ${time}`,
  share: 'Compartir este momento',
  shareAbout: 'un texto que trae aquí a quien lo abra',
  demo: 'Hacer una demo de esta sesión',
  demoAbout: 'tus comandos, en un archivo Markdown',
  newCluster: 'Clúster nuevo:',
  website: 'sitio web',
  websiteAbout: 'small, con un sitio web y su visitante',
  invitation:
    'Un visitante pide este sitio web cada segundo. Apaga un nodo o borra un pod. `deshacer` lo revierte, y en `menú` hay clústeres vacíos.',
  open: 'Abrir:',
  thisOne: 'abierto ahora',
  delete: 'Borrar un clúster guardado',
  deleteAbout: 'elige uno y confirma',
  deleteNo: 'No, conservarlo',
  deleteYes: (name) => `Sí, borrar ${name} para siempre`,
  deleted: (name) => `Se borró ${name}.`,
  notDeleted: (path) => `No se puede borrar ${path}; revisa los permisos de su carpeta.`,
  clusters: {
    single: '1 control plane, 1 nodo',
    small: '1 control plane, 3 nodos',
    ha: '3 control planes con etcd, 3 nodos',
    big: '3 control planes, 100 nodos',
    lab: 'small, con gateways, volúmenes y más',
    bare: '3 máquinas, para kubeadm init',
    cloud: '1 nodo, y más máquinas a demanda',
    pair: '2 clústeres con una misma zona DNS',
  },
  saved: (path) => `Guardado en ${path}`,
  shared: '`copiar` copia el texto. Se abre con: k8s-descompuesto --state TEXTO',
  savedInBrowser: 'Guardado en este navegador; este menú lo abre.',
  downloaded: (file) =>
    `Este navegador no pudo guardar el momento, así que se descargó como ${file}. El menú de arriba (F10) lo importa.`,
  unsaved: '`share` imprime este clúster como un texto que puedes conservar.',
  unsavedBeforeReplacing: 'Elige otra vez el otro clúster para dejar este sin guardar.',
  savedNow: 'Tu clúster ya está guardado.',
  sharedInBrowser: '`copiar` copia el texto. El menú de arriba (F10) crea un enlace.',
  name: 'Nombre',
  demoName: 'mi-demo',
  demoSaved: (path) => `Tu demo está guardada. Preséntala: \`k8s-descompuesto learn ${path} --present\``,
  demoDownloaded: (name) =>
    `Tu demo se descargó. Preséntala en una terminal: \`npx k8s-descompuesto learn ${name} --present\``,
  noCommands:
    'Una demo se hace con los comandos que escribes aquí, así que escribe algunos primero. `# Un comentario` será un título.',
  inDemo: {
    title: 'Mi demo',
    start: 'Un sitio web y su visitante',
    unknownStart:
      'La demo empieza con un clúster vacío, así que añade los comandos para lo que este tenía cuando lo abriste.',
    otherSeed: 'Una demo tiene su propia semilla aleatoria, así que sus pods pueden correr en otros nodos.',
    leftOut: (command) => `\`${command}\` queda fuera; añade su cambio a mano.`,
  },
  lastKept: 'Tus clústeres anteriores se conservan: con `menú` los abres.',
  previousKept: (name) => `Tu clúster anterior se guardó como ${name}: con \`menú\` lo abres.`,
  opening: (percent) => `Recuperando el momento guardado: ${percent} %`,
  opened: (time) => `Este es el momento guardado: ${time}. Con \`pausa\` el tiempo sigue.`,
  resumed: 'Este es tu clúster, tal como lo dejaste.',
  stillOpening: (percent) => `Repitiendo una sesión larga: ${percent} %. Ctrl-C la detiene; el archivo no cambia.`,
  continued: (lost, isTooLong = false) =>
    `${isTooLong ? 'La historia de este momento es demasiado larga para repetirla' : 'Otra versión guardó este momento'}: sigue desde ahí con sus componentes reiniciados, y no se puede rebobinar más atrás.${lost.length === 0 ? '' : ` No se pudo conservar: ${lost.join(', ')}. Esos programas terminaron, o empiezan de nuevo sin lo que tenían en memoria.`}`,
  copy: 'Una copia de tu clúster. Qué se sustituyó u omitió: cat copy.txt',
  failed: (reason) => `No funcionó: ${reason}`,
  unopened: ({ problem, place, error }) =>
    ({
      foreign: 'Esto no es un momento guardado.',
      damaged: `Este momento está dañado: ${place === undefined ? 'le falta algo o ha cambiado' : `${place} falta o es incorrecto`}. Cópialo otra vez, entero.`,
      newer: 'Este momento es de una versión más nueva: actualiza k8s-descompuesto y ábrelo después.',
      bug: `Este momento no se abre por un error nuestro, lo sentimos: ${error}. Por favor, avísanos${atBugTracker('en')}.`,
    })[problem],
  asks: {
    HOST: '¿En qué máquina?',
    PROCESS: '¿Qué proceso?',
    FILE: '¿Qué archivo?',
    MS: '¿Cuántos milisegundos?',
    KB: '¿Cuántos kilobytes?',
    DIRECTORY: '¿Qué directorio?',
    SHARE: '¿Qué parte de los paquetes?',
    SECONDS: '¿Cuántos segundos?',
  },
};

export const sandboxWords: Bilingual<SandboxWords> = { en: english, es: spanish };

/** @returns what to say when a saved cluster is opened; empty for a new one */
export function aboutSavedStart(
  { continued, isOld, isRunning, lost = [], own, world }: SandboxStart,
  language: Language,
) {
  const words = sandboxWords[language];
  if (continued) return words.continued(lost, continued.isTooLong);
  if (own) return words.resumed;
  return world && isOld && !isRunning ? words.opened(formatTime(world.now, false)) : '';
}

export function describeSandboxNotice(notice: SandboxNotice, language: Language): string {
  const [words, save] = [sandboxWords[language], saveWords[language]];
  if (notice.kind === 'renamed') return save.otherTutor.sandbox(notice.name);
  return notice.kind === 'saved' ? words.savedNow : `${save.problem(notice.problem)} ${words.unsaved}`;
}
