import { atBugTracker } from '../../../../sim/lib/project-address.ts';
import type { SandboxText } from './words-en.ts';

export const sandboxSpanish: SandboxText = {
  title: 'Modo libre',
  about:
    'Este clúster es tuyo y no tiene tarea. Crea algo, o rompe algo con `averías`.\n\n`deshacer` revierte tu último cambio. `menú` guarda el clúster o empieza otro.',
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
  shared: (path) => `Copia el texto o manda el archivo; se abre con: k8s-descompuesto --state ${path}`,
  savedInBrowser: 'Guardado en este navegador; este menú lo abre.',
  sharedInBrowser: '`copiar` copia el texto. El menú de arriba (F10) crea un enlace o un archivo.',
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
  lastKept: 'Tu último clúster se guardó: con `menú` lo abres.',
  previousKept: (name) => `Tu clúster anterior se guardó como ${name}: con \`menú\` lo abres.`,
  opening: (percent) => `Reviviéndolo hasta donde se guardó: ${percent} %`,
  opened: (time) => `Este es el momento guardado: ${time}. Con \`pausa\` el tiempo sigue.`,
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
