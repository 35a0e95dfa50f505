import { counted } from '../../../../../sim/lib/language.ts';
import { type homeEnglish, roughTime } from './words-en.ts';

export const homeSpanish: typeof homeEnglish = {
  motto: 'Kubernetes, descompuesto. Rómpelo, míralo, arréglalo.',
  begin: 'Empezar',
  beginWith: (title) => `empezar: ${title}`,
  goOn: 'Continuar',
  firstRepair: 'Arregla tu primer clúster roto',
  dueToday: (size) => `Hoy: ${size} · incidentes, exámenes`,
  sandbox: 'Modo libre',
  sandboxNote: 'Juega con una copia de este clúster',
  sandboxAbout:
    'Un clúster propio y sin tarea: escribe comandos, rompe cosas con `fault inject`, mira cada pieza, vuelve atrás y prueba otra vez. Allí, con `menú` empiezas otro clúster o abres lo guardado.',
  lists: {
    course: {
      name: 'Curso',
      note: 'De tu primer pod a cómo funciona cada componente',
      about:
        'Tras los primeros pasos, cada capítulo muestra cómo trabaja un componente: lo rompes, miras y lo arreglas. Puedes empezar por cualquiera.',
    },
    projects: {
      name: 'Construir',
      note: 'Tu propia aplicación, scheduler u operador',
      about:
        'Tú escribes los archivos y unas pruebas los juzgan: primero tu propia aplicación; luego tu scheduler, tu kubelet y el resto de Kubernetes.',
    },
    practice: {
      name: 'Practicar',
      note: 'Ejercicios diarios, incidentes, exámenes CKA y CKAD',
      about: 'Repasa lo que aprendiste, prepara un examen o haz una guardia.',
    },
    present: {
      name: 'Presentar',
      note: 'La charla, o una demo de un componente en diez minutos',
      about:
        'Letra grande para el proyector, con votaciones. Espacio avanza y escribe los comandos por ti. Para ver tus notas: `npx k8s-descompuesto notes` en otra terminal. Para presentar tu propio archivo Markdown: `npx k8s-descompuesto learn charla.md --present`.',
    },
    pack: {
      name: 'Tus propias lecciones',
      note: 'De tus carpetas',
      about: 'Las lecciones de las carpetas que indicaste con `--lessons`.',
    },
    'by-hand': {
      name: 'Un clúster a mano',
      note: 'Arranca tú cada componente',
      about: 'De una máquina vacía a un Service que funciona: arrancas tú cada componente y ves qué falta todavía.',
    },
    'on-call': {
      name: 'De guardia',
      note: 'Lecciones escritas como incidentes',
      about: 'Algo está roto, la primera pista puede engañar y no sabes qué parte es.',
    },
    CKA: {
      name: 'Examen CKA',
      note: 'Administración: lecciones y examen',
      about:
        'Certified Kubernetes Administrator: un examen de práctica contra el reloj y las lecciones de cada dominio. Si tienes poco tiempo, empieza por el examen: su resultado dice qué lecciones te faltan.',
    },
    CKAD: {
      name: 'Examen CKAD',
      note: 'Desarrollo: lecciones y examen',
      about:
        'Certified Kubernetes Application Developer: un examen de práctica contra el reloj y las lecciones de cada dominio. Si tienes poco tiempo, empieza por el examen: su resultado dice qué lecciones te faltan.',
    },
    CKS: {
      name: 'Examen CKS',
      note: 'Seguridad: lecciones para una parte',
      about:
        'Certified Kubernetes Security Specialist: en parte. Sin un kernel de Linux no hay detección en ejecución (Falco), ni sandbox o cifrado reales, ni análisis de imágenes.',
    },
    KCNA: {
      name: 'Examen KCNA',
      note: 'Fundamentos: lecciones',
      about: 'Kubernetes and Cloud Native Associate: las lecciones de cada dominio del examen.',
    },
  },
  electives: {
    name: 'Optativas',
    note: 'Red, almacenamiento, nodos, CKA, CKAD',
    about: 'Temas fuera del curso, en cualquier orden, y las lecciones para cada certificación.',
  },
  glossary: {
    name: 'Glosario',
    note: 'Qué significa cada término',
    about: 'Los términos de las lecciones, cada uno en una o dos frases.',
  },
  placement: {
    name: 'Medir mi nivel',
    note: 'Ya sé algo de Kubernetes',
    about:
      'Diez minutos de tareas en la terminal, primero las del trabajo diario. Marcan tus habilidades y dicen por dónde empezar.',
  },
  today: {
    name: 'La práctica de hoy',
    note: 'Ahora no toca nada',
    about: 'Ejercicios cortos sobre lo que ya viste, con otros nombres y valores.',
  },
  skills: {
    name: 'Habilidades',
    note: 'Qué sabes hacer y qué flojea',
    about: 'Qué está firme, qué flojea y qué hacer ahora. Desde ahí puedes practicar cualquier habilidad.',
  },
  hardening: {
    name: 'Ejercicios de hardening',
    note: 'Protege un clúster, paso a paso',
    about: 'Tareas cortas de seguridad en la terminal, en orden, de diez minutos como mucho cada vez.',
  },
  incidentNotes: ['Una avería nueva cada vez', 'Más difícil', 'El más difícil'],
  examNote: 'Contra el reloj',
  talk: {
    whole: { name: 'La charla', note: 'Descompón un clúster, pieza por pieza' },
    short: { name: 'La charla corta', note: 'Sus experimentos principales' },
    demo: (component) => `Demo: ${component}`,
    command: (lesson) =>
      `Desde tu shell: \`npx k8s-descompuesto learn ${lesson} --present\`; con \`--room\`, el público vota desde su teléfono.`,
  },
  none: 'No hay lecciones instaladas. El modo libre está abierto.',
  search: 'Busca un tema, un término o un error',
  minutes: (count) => `${count} min`,
  level: (level) => `nivel ${level}`,
  startHere: 'empieza aquí',
  continueHere: 'sigue aquí',
  fraction: (done, all) => `${done} de ${all}`,
  groupSize(lessons, minutesLeft) {
    const left = minutesLeft === 0 ? 'no queda nada' : `quedan cerca de ${roughTime(minutesLeft)}`;
    return `${counted(lessons, 'lección', 'lecciones')}; ${left}.`;
  },
  covers: (covered, all) => `Las lecciones practican ${covered} de sus ${all} competencias.`,
};
