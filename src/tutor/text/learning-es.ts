import type { learningEnglish } from './learning-en.ts';

export const learningSpanish: typeof learningEnglish = {
  suspect: '¿De qué sospechas?',
  choose: (keys) => `Elige con ${keys}.`,
  mayLook: 'Si antes quieres mirar, escribe un comando.',
  right: 'Correcto.',
  inOutput: 'En la salida:',
  cutOff: (keys) => `La terminal corta esta línea; desplázala con ${keys}.`,
  newVerdict: 'La lección ya tiene un comentario sobre tu respuesta.',
  doubt: 'Pero la salida también dice esto. ¿Encaja? Si no, elige otra.',
  noWitness: '¡Puede ser! Pero nada de lo que salió en tu terminal lo apoya todavía.',
  lookFirst: (look, next) => `${look} para mirar, o ${next} para seguir de todos modos.`,
  expected: 'Esperabas:',
  suspected: 'Sospechabas:',
  remark: 'Una cosa más',
  solution: 'Una manera de arreglarlo',
  peeked: 'Esta vez no cuenta como resuelta sin ayuda. La lección volverá, un poco distinta.',
  otherWay: (key) => `Esto ya lo has resuelto. Con ${key} vuelves a la tarea, donde puedes ver una solución.`,
  ask: {
    peek: (key) =>
      `Esto te muestra una solución completa. Con h tienes una pista; si la quieres ver, pulsa ${key} otra vez.`,
    restart: (key) =>
      `Esto borra tu clúster y empieza la lección de nuevo. Si es lo que quieres, pulsa ${key} otra vez.`,
    skipQuestion: (key) =>
      `Todavía no has respondido, y basta con apostar. Para saltarte la pregunta, pulsa ${key} otra vez.`,
    skipCommands: (what, key) =>
      `Las páginas siguientes necesitan ${what}, que se crea con el comando de esta. Para seguir sin eso, pulsa ${key} otra vez.`,
    skipTask: (key) => `La tarea de esta página sigue pendiente. Para seguir sin ella, pulsa ${key} otra vez.`,
  },
  undone: (line) => `Deshecho: ${line}.`,
  nothingToUndo: 'Todavía no has cambiado nada que se pueda deshacer.',
  arrangements: {
    start: 'Lecciones',
    pack: 'Tus propias lecciones',
    'first-steps': 'Primeros pasos',
    talk: 'Descomponiendo Kubernetes',
    'on-call': 'De guardia',
    tracks: 'Todas las lecciones por tema',
    review: 'Repaso',
    CKA: 'Examen CKA',
    CKAD: 'Examen CKAD',
    CKS: 'Examen CKS',
    KCNA: 'Examen KCNA',
  },
  about: {
    start: '',
    pack: 'Las lecciones de las carpetas que indicaste con --lessons.',
    'first-steps':
      'Para quien solo ha oído hablar de Kubernetes. Cada lección dura unos minutos y se apoya en la anterior.',
    talk: 'Cada parte de un clúster, de etcd a los complementos, en el orden de la charla de la que nació este programa: cómo era en 2016 y cómo es hoy.',
    'on-call': 'Algo está roto, la primera pista puede engañar y nadie te dice qué parte es.',
    tracks: 'Todo lo que hay, parte por parte.',
    review: '',
    CKA: 'Certified Kubernetes Administrator: las lecciones de cada dominio del examen. La tecla E abre un examen de práctica contra el reloj.',
    CKAD: 'Certified Kubernetes Application Developer: las lecciones de cada dominio del examen. La tecla E abre un examen de práctica contra el reloj.',
    CKS: 'Certified Kubernetes Security Specialist: en parte. Sin un kernel de Linux no hay detección en ejecución (Falco), ni sandbox o cifrado reales, ni análisis de imágenes.',
    KCNA: 'Kubernetes and Cloud Native Associate: las lecciones de cada dominio del examen.',
  },
  covers: (covered, all) => `Practican ${covered} de sus ${all} competencias.`,
  forYou: 'Para ti, ahora',
  paths: 'Caminos por las lecciones',
  timeLeft: (minutes) => (minutes < 90 ? `quedan ${minutes} min` : `quedan ${Math.round(minutes / 60)} h`),
  standing: { new: 'nueva', started: 'empezada', solved: 'resuelta', mastered: 'dominada', placed: 'ya lo sabes' },
  track: { new: 'sin empezar', started: 'en camino', solved: 'resuelto', mastered: 'dominado', placed: 'ya lo sabes' },
  whatYouKnow: 'Lo que ya sabes',
  dueNow: 'Toca volver a verlas',
  dueLater: 'Más adelante',
  again: 'toca hoy',
  inDays: (days) => (days === 1 ? 'mañana' : `en ${days} días`),
  nothingToReview:
    'Todavía no hay nada que repasar. Lo que resuelvas vuelve aquí al cabo de unos días, en otro clúster.',
  noLessonsFor: (certificate) => `Todavía no hay lecciones para ${certificate}.`,
  wrong: 'No, es otra.',
  maySkip: 'Puedes saltarte estas lecciones. Siguen abiertas, y llevan el signo » en la lista.',
  nothingToSkip: 'Empieza por el principio: las primeras lecciones están hechas para ti.',
  skipped: (what, commands) =>
    `Esta página necesita ${what}, que no existe. Se crea en una página anterior:\n\n${commands}`,
  mirrorDeleted:
    'Eso solo borró su reflejo en la API, y el kubelet hizo otro: por eso AGE es tan corto. El contenedor no paró en ningún momento. `crictl`, en la máquina, sí lo puede parar.',
  otherWorld: (key) =>
    `El clúster de esta lección ahora se describe de otra forma: ${key} lo arranca de nuevo, en este paso.`,
};
