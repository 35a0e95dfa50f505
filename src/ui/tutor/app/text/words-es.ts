import { glossarySpanish, spanishNames } from '../../../../lessons/texts/glossary-words-es.ts';
import type { SaveCause } from '../../../../platform/save-problem.ts';
import { whySpanish } from '../../../../shell/why/print/words-es.ts';
import { traceInSpanish } from '../../../../shell/why/trace-es.ts';
import { counted } from '../../../../sim/lib/language.ts';
import { atBugTracker } from '../../../../sim/lib/project-address.ts';
import { mapSpanish } from '../../../cluster/machine-words-es.ts';
import { timeSpanish } from '../../../cluster/time-words-es.ts';
import { xraySpanish } from '../../../pictures/xray/words-es.ts';
import { courseSpanish } from '../../modes/course/words.ts';
import { examSpanish } from '../../modes/exam/words-es.ts';
import { homeSpanish } from '../../modes/home/lists/words-es.ts';
import { demoSpanish } from '../../modes/home/website/words.ts';
import { incidentSpanish } from '../../modes/incident/words.ts';
import { learningSpanish } from '../../modes/lesson/learning-words-es.ts';
import { reviewSpanish } from '../../modes/lesson/review-words.ts';
import { skillsSpanish } from '../../modes/practice/skills/words.ts';
import { practiceSpanish } from '../../modes/practice/words.ts';
import { projectSpanish } from '../../modes/project/words.ts';
import { sandboxSpanish } from '../../modes/sandbox/words-es.ts';
import { presentSpanish } from '../../modes/talk/words-es.ts';
import { promptSpanish } from './help-words-es.ts';
import type { Text } from './words-en.ts';

const saveAdvice: Readonly<Record<SaveCause, (detail: string) => string>> = {
  full: () => 'el disco está lleno; libera espacio e inténtalo otra vez',
  forbidden: () => 'no tienes permiso para escribir ahí; cambia los permisos o elige otro lugar',
  readOnly: () => 'el sistema de archivos es de solo lectura; elige otro lugar',
  noFolder: () => 'su carpeta no existe; créala o elige otro lugar',
  belowFile: () => 'una parte de esta ruta es un archivo, no una carpeta; elige otro lugar',
  isFolder: () => 'es una carpeta; elige el nombre de un archivo',
  other: (detail) => `${detail}; inténtalo otra vez o elige otro lugar`,
};

/** Todos los textos de las pantallas en español. */
export const es: Text = {
  name: 'Español',
  tagline: 'Kubernetes, descompuesto',
  inQuotes: (label) => `«${label}»`,
  ...promptSpanish,
  project: projectSpanish,
  tracks: {
    basics: 'Primeros pasos',
    tour: 'Recorrido',
    talk: 'La charla',
    'by-hand': 'A mano',
    etcd: 'etcd',
    kubelet: 'kubelet',
    'pod-network': 'Red de pods',
    proxy: 'kube-proxy',
    apiserver: 'API server',
    scheduler: 'Scheduler',
    controllers: 'Controladores',
    network: 'Red',
    storage: 'Almacenamiento',
    addons: 'Complementos',
    nodes: 'Nodos',
    packaging: 'Empaquetado',
    incidents: 'Incidentes',
    projects: 'Proyectos',
  },
  course: courseSpanish,
  demo: demoSpanish,
  home: homeSpanish,
  panes: { cluster: 'Clúster', shell: 'Terminal', trace: 'Traza: quién le dice qué a quién' },
  lesson: {
    step: (index, count) => `paso ${index} de ${count}`,
    goals: 'Objetivos',
    moreGoals: (count) => `${counted(count, 'objetivo')} más`,
    changeLog: 'Cambios recientes',
    laterChanges: (count) => `↓ ${counted(count, 'cambio posterior', 'cambios posteriores')} · Enter`,
    wholeText: 'texto completo:',
    goal: { holding: 'comprobando', kept: 'que siga así', met: 'cumplido', open: 'todavía no' },
    now: 'Ahora:',
    comes: (seconds) => `se espera en ${seconds} s`,
    shortCut: 'Corrígelo, o reviértelo con `deshacer`.',
    noGoal: 'Esta lección no tiene ningún objetivo que cumplir.',
    goalMet: 'Objetivo cumplido',
    solved: 'Resuelto',
    afterChange: 'Tras tu cambio:',
    complete: 'Lección completada',
    hint: 'Pista',
    hintPause: (seconds) => `La siguiente pista llega en ${seconds} s, o tras tu próximo comando.`,
    lastHint: 'Con `solución` ves cómo se hace, comando a comando.',
    wayBack: 'Si ya no encaja con tu clúster, `deshacer` anula un comando y `reiniciar` empieza de nuevo.',
    noHintNeeded: 'No necesitas pistas: no hay ninguna tarea pendiente.',
    noQuestion: 'No hay ninguna pregunta abierta.',
    chooseFrom: (count) => `Las opciones van de 1 a ${count}.`,
    firstStep: 'Este es el primer paso.',
    lastStep: 'Este es el último paso, y su tarea sigue pendiente.',
    noMore: 'Aquí no hay nada más que leer.',
    noSubject: (name) => `Ningún componente ni objeto se llama ${name}. Con F3 los buscas por su nombre.`,
    restarted: 'La lección empieza de nuevo.',
    comingBack: (percent) => `Tu clúster vuelve tal como lo dejaste: ${percent} %`,
    arrival: {
      back: 'Tu clúster está tal como lo dejaste.',
      linked: 'Un enlace abrió este paso. Aquí no se guarda nada, y tu progreso queda como estaba.',
      lost: 'Este clúster es nuevo: el que dejaste no se pudo recuperar.',
      fresh: 'Este clúster es nuevo.',
      partly: 'Tu clúster ha vuelto.',
      changed: (restart) => `La lección cambió desde entonces; si ya no encajan, \`${restart}\` la empieza de nuevo.`,
    },
    noCommand: 'Esta página no tiene más comandos.',
    onlyLesson: 'Esta página solo tiene esta lección.',
    preparing: 'Preparando el clúster de esta lección…',
  },
  exam: examSpanish,
  review: reviewSpanish,
  learning: learningSpanish,
  clock: {
    paused: 'parado',
    held: 'reloj detenido',
    lent: 'para tu comando',
    ranFor: (seconds) => `El tiempo vuelve a estar parado: solo corrió ${seconds} s, para tu comando.`,
    speed: (speed) => `${speed}×`,
    resumeByKey: 'El tiempo está parado: con espacio sigue.',
    resumeByWord: 'El tiempo está parado: con `pausa` sigue.',
    badSpeed: (word, least, most) => `Indica un número de ${least} a ${most}, como \`${word} 10\`.`,
    rewound: (seconds) => `Retrocediste ${seconds} s.`,
    nothingEarlier: 'Esto es el principio: no hay nada anterior a lo que volver.',
  },
  cluster: {
    pods: (count) => (count === 1 ? '1 pod' : `${count} pods`),
    nodes: (count) => (count === 1 ? '1 nodo' : `${count} nodos`),
    services: (count) => (count === 1 ? '1 Service' : `${count} Services`),
    more: (count) => `… ${count} más`,
    allWell: 'todo bien',
    unwell: (count) => `${count} con problemas`,
    notReady: (count) => (count === 1 ? '1 pod no está Ready' : `${count} pods no están Ready`),
    refuses: 'el API server rechaza todo',
  },
  present: presentSpanish,
  time: timeSpanish,
  incident: incidentSpanish,
  practice: practiceSpanish,
  sandbox: sandboxSpanish,
  skills: skillsSpanish,
  why: whySpanish,
  map: mapSpanish,
  trace: { none: 'Todavía nadie dijo nada.', yours: 'tú', said: traceInSpanish },
  xray: xraySpanish,
  find: {
    palette: 'Busca lo que sea: una acción, una lección, una pieza, un pod',
    found: (count) => (count === 1 ? '1 resultado' : `${count} resultados`),
    none: 'Nada coincide. Con menos letras aparece más.',
    clear: 'muestra todo',
    kinds: { lesson: 'lección', word: 'glosario' },
    filters: {
      glossary: 'Glosario',
      help: 'Ayuda',
      lessons: 'Lecciones',
      menu: 'Menú',
      shell: 'Salida',
      trace: 'Traza',
      xray: 'Radiografía',
    },
  },
  outsideEditor: {
    aboutVi:
      'Ahora se abre vi.\n  Guardar y salir:      Esc, luego :wq y Enter\n  Salir sin guardar:    Esc, luego :q! y Enter\nvi corre en tu equipo real, con una copia del archivo.\n:w NOMBRE guarda en la simulación; una ruta que empieza por /, ~ o .. no.\nPulsa Enter para abrirlo. ',
    leftOut: (copy) => `No se copian enlaces, binarios ni archivos demasiado grandes o numerosos: ${copy}.`,
    noNano: (command) => `nano no está instalado, así que se abre ${command}.`,
    refused: (copy) => `La máquina no pudo escribir el archivo. Tu texto queda en ${copy}.`,
    missing: (command) => `Aquí no hay ${command}. Pon en EDITOR un editor que tengas, como nano.`,
    failed: (command) => `${command} terminó con un error. Solo se conserva lo que ya había guardado.`,
    instant: (command) => `${command} volvió enseguida. Si abre una ventana, tiene que esperar: EDITOR="code --wait".`,
    noCopy: (folder) =>
      `Tu editor necesita una copia en ${folder}, y ahí no se puede escribir. Libera espacio, o pon otra carpeta en XDG_STATE_HOME.`,
  },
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
  glossary: {
    title: 'Glosario',
    onThisPage: 'En esta página',
    others: 'Todas las palabras',
    underlined: (example) => `Lo subrayado es nuevo: haz clic, o escribe \`${example}\`.`,
    unknown: (term) => `El glosario no tiene ${term}. Con \`palabra\` ves todos los términos.`,
    explanations: glossarySpanish,
    nameOf: (term) => spanishNames[term] ?? term,
  },
  shell: {
    howToQuit: 'Para dejar el tutor, escribe `salir`.',
    above: (lines) => `↑ ${counted(lines, 'línea')} más · PgUp`,
    wider: (columns) => `${counted(columns, 'columna')} más · PgUp`,
    search: 'buscar',
    noMatch: 'no aparece',
    interrupted: '^C',
    toStop: 'Ctrl-C lo detiene',
    pasteTooLong: (size, limit) =>
      `Pegaste ${size} de texto; la terminal acepta hasta ${limit} de una vez, así que no entró nada. Mejor ponlo en un archivo.`,
    crashed: (message) => `La terminal falló, y es un error nuestro: ${message}`,
    scrolled: (lines) => `↑ ${lines} líneas arriba`,
  },
  size: {
    tooSmall: 'Esta ventana es demasiado pequeña.',
    need: (width, height) => `Hace falta al menos ${width}×${height}; con 80×24 va bien.`,
    have: (width, height) => `Ahora mide ${width}×${height}.`,
  },
  save: {
    damaged: (file) => `El progreso dañado queda en ${file}; se recuperó lo intacto.`,
    newer: (file) =>
      `El archivo de progreso es de una versión más nueva; se conserva como ${file} y empieza uno nuevo.`,
    keptAside: ({ isNewer, place, bug, file, moment }) =>
      bug !== undefined
        ? `Es un error nuestro, lo sentimos: ${bug}. Por favor, avísanos${atBugTracker('en')}. ${moment === undefined ? `El archivo guardado se conserva y no se guarda nada encima: ${file}` : `El modo libre (S) tiene una copia como ${moment}.`}`
        : `El archivo guardado ${isNewer ? 'es de una versión más nueva' : 'está dañado'} y se conserva como ${file}.${moment === undefined ? '' : ` El modo libre (S) tiene su clúster como ${moment}.`}${place === undefined ? '' : ` Incorrecto: ${place}.`}`,
    notCarriedOver: (lost) => `No se pudo conservar: ${lost.join(', ')}.`,
    otherTutor: {
      openLesson: (name) =>
        `Otro tutor avanzó en esta lección, así que ábrela de nuevo para tener ese clúster; este queda en el menú del modo libre como ${name}.`,
      leftLesson: (name) => `Otro tutor guardó la lección; la tuya, en el modo libre: ${name}.`,
      sandbox: (name) =>
        `Otro tutor también guardó su modo libre, así que este clúster está en el menú del modo libre como ${name}.`,
      otherTalk: (name) => `Se reemplazó la charla de otro tutor; el modo libre la tiene como ${name}.`,
      ownTalk: (name) =>
        `Otro tutor también guardó su charla, así que el clúster de esta queda en el menú del modo libre como ${name}.`,
    },
    lastCluster: 'Tu último clúster no se puede abrir.',
    talk: 'La charla interrumpida no puede continuar.',
    problem: ({ path, cause, detail }) => `No se puede guardar ${path}: ${saveAdvice[cause](detail)}.`,
    unsaved: (problem) => `Tu progreso aún no está guardado. ${es.save.problem(problem)}`,
    savedNow: 'Tu progreso ya está guardado.',
    rescue: 'Tu último progreso no se guardó. Para conservarlo, ejecuta esto cuando se pueda guardar el archivo:',
  },
  noTerminal: `k8s-descompuesto es un tutor que ocupa una terminal, y aquí no hay ninguna
(o no puede colocar texto).

  En una terminal:            npx k8s-descompuesto
  Qué falta aquí:             k8s-descompuesto doctor
  Todos los comandos:         k8s-descompuesto --help
`,
  words: {
    size: (nodes, pods, services) => `${nodes} nodos, ${counted(pods, 'pod')}, ${counted(services, 'Service')}.`,
    allWell: 'Todo va bien.',
    node: (name, state) => `El nodo ${name} está ${state}.`,
    part: (id, state) => `${id} está ${state}.`,
    pod: (name, node, state, ready) =>
      `Pod ${name}, ${node === '' ? 'esperando un nodo' : `en ${node}`}: ${state}${ready === '' ? '' : `, ${ready} listo`}.`,
    came: (name, state) => `Nuevo: ${name}${state === '' ? '' : `, ${state}`}.`,
    changed: (name, before, now) =>
      `${name}: ${now === '' ? 'vuelve a funcionar' : `${before === '' ? '' : `ya no ${before}, `}ahora ${now}`}.`,
    went: (name) => `Ya no está: ${name}.`,
    moreChanges: (count) => `Y ${count} cambios más.`,
    noChange: 'Nada ha cambiado.',
    quiet: 'Los cambios solo se dicen cuando los pides con :changes.',
    aloud: 'Los cambios se dicen a medida que ocurren.',
  },
  quitAgain: (key) => `Pulsa ${key} otra vez para salir. Tu progreso está guardado.`,
  quitUnsaved: (key) => `Pulsa ${key} otra vez para salir. Tu progreso aún no está guardado.`,
};
