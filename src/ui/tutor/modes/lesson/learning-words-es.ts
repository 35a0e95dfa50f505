import type { learningEnglish } from './learning-words-en.ts';

export const learningSpanish: typeof learningEnglish = {
  suspect: '¿De qué sospechas?',
  expect: '¿Qué esperas que pase?',
  inOutput: 'En la salida:',
  doubt: 'Elige otra respuesta si la tuya no encaja con esto:',
  noWitness: 'Puede ser, pero ninguna salida lo muestra aún. Mira con un comando, o sigue.',
  verdict: {
    prediction: {
      right: (chosen) => `Como esperabas: ${chosen}`,
      wrong: (chosen, answer) => `Esperabas: ${chosen}  \nLo que pasó: ${answer}`,
    },
    hypothesis: {
      right: (chosen) => `Correcto: ${chosen}`,
      wrong: (chosen, answer) => `Elegiste: ${chosen}  \nLa respuesta correcta: ${answer}`,
    },
  },
  unmarked: {
    untried: (answer) => `Tu apuesta no cuenta, porque no se llegó a ver su resultado. La respuesta: ${answer}`,
    overtaken: (answer) =>
      `Tu apuesta no cuenta, porque tu clúster siguió otro camino. En el de la lección, la respuesta es: ${answer}`,
  },
  difference: {
    premise: (sentence) => `Tu clúster siguió otro camino. Este paso supone lo siguiente: ${sentence}`,
    ahead: (goal) => `Tu clúster va por delante de la lección. Ya cumplía este objetivo: ${goal}`,
    taken: 'Este es el clúster que espera el paso, con tus archivos. Con `deshacer` vuelves al tuyo.',
    returned: 'Volviste a tu propio clúster.',
  },
  clockHeld: 'El reloj se detiene mientras lees, para que no te pierdas nada. Avanza durante tus comandos.',
  reply: (chosen, reply) => `Elegiste: ${chosen}  \n${reply}`,
  remark: 'Una cosa más',
  solution: 'Una solución',
  setback: {
    deleted: (name) => `Había que conservar ${name}.`,
    changed: (name) => `Había que dejar ${name} como estaba.`,
    missing: (name) => `${name} ya no existe, pero la tarea lo necesita.`,
    erased: (command) => `${command} borró algo que la tarea necesita.`,
    ownCause: (command, effect, look) => `Tu comando ${command} causó esto: ${effect}. Míralo con ${look}.`,
    examining: 'Revisando qué cambiaron tus comandos…',
    noSolution: 'La solución no funciona desde aquí.',
    undo: (count) => `Escribe \`deshacer\`${count > 1 ? ` ${count} veces` : ''} para volver.`,
    restart: 'Escribe `reiniciar` para empezar de nuevo.',
    goal: (sentence) => `Fuera de alcance: «${sentence}»`,
    trying: 'Probando la solución en una copia de tu clúster…',
  },
  otherWay: 'Esto ya lo resolviste. Vuelve a la tarea con `atrás` para ver otra solución.',
  ask: {
    solution: (how) =>
      `Con la solución, esta vez no cuenta como resuelta sin ayuda. Escribe \`${how}\` otra vez para verla.`,
    restart: (how) => `Esto borra tu clúster. Escribe \`${how}\` otra vez para empezar la lección de nuevo.`,
    skipQuestion: (how) => `Todavía no respondiste, y basta con apostar. Repite \`${how}\` para saltarte la pregunta.`,
    skipCommands: (what, how) =>
      `Las páginas siguientes necesitan ${what}, que se crea con el comando de esta. Repite \`${how}\` para seguir sin eso.`,
    skipTask: (how) => `La tarea sigue pendiente. Repite \`${how}\` para seguir sin ella.`,
  },
  undone: (line) => `Deshecho: ${line}`,
  nothingToUndo: 'Todavía no has cambiado nada que se pueda deshacer.',
  route: (name, done, all) => `${name} ${done} de ${all}`,
  preparation: 'Preparación',
  wayBack: {
    inBrowser: 'Abre esta lección en tu navegador.',
    needsFolder: 'Esta lección no viene incluida, así que el comando necesita su carpeta.',
    needsFiles: (names) =>
      `Para repetir esta demo, guarda en una carpeta los archivos del final (${names}) y ejecuta ahí el comando de arriba.`,
    files: 'Archivos',
  },
  demoFiles: {
    brought: (names) => `Esta demo trae estos archivos: ${names}.`,
    handedOut: (demo, names) => `El público de ${demo} recibe los archivos que leen sus comandos: ${names}.`,
    needs: (demo, names) => `${demo} necesita ${names}, que el público no recibe.`,
    withheld: {
      private: 'Los archivos ocultos o ignorados por git son privados; usa una copia sin secretos que no lo sea.',
      link: 'No se sigue un enlace a una carpeta, ni uno que lleva afuera; copia sus archivos a la carpeta de la demo.',
      outside: 'Solo se lee la carpeta de la demo; copia ahí los archivos.',
      large: 'El límite es 1 MiB, y 32 KiB para un archivo binario; usa un archivo más pequeño.',
      leftOut: 'Nunca se leen carpetas como .git y node_modules; usa una copia sin secretos en otra carpeta.',
      notes: 'Ese archivo tiene tus notas; haz que el comando lea otros archivos.',
    },
    offstage: (demo, where) =>
      `El público de ${demo} puede leer sus comandos offstage (${where}); no pongas en ellos secretos reales.`,
    atLines: (list, count) => `${count === 1 ? 'línea' : 'líneas'} ${list}`,
    atSteps: (list, count) => `${count === 1 ? 'paso' : 'pasos'} ${list}`,
    notesInSite: (demo) =>
      `El sitio tiene las notas de ${demo}, para su ventana de notas; cualquier visitante puede leerlas.`,
    notResumed:
      'La charla interrumpida tiene archivos que la sala no debe recibir, así que esta empieza desde el principio.',
  },
  standing: { new: 'nueva', started: 'empezada', solved: 'resuelta', placed: 'ya lo sabes' },
  noLessonsFor: (certificate) => `Todavía no hay lecciones para ${certificate}.`,
  skipped: (what, commands) =>
    `Esta página necesita ${what}, que no existe. Se crea en una página anterior:\n\n${commands}`,
  mirrorDeleted:
    'Eso solo borró el mirror pod, su copia en la API, y el kubelet creó otro: por eso AGE es tan corto. El contenedor no paró en ningún momento. `crictl`, en la máquina, sí lo puede parar.',
  otherWorld:
    'El clúster de esta lección ahora se describe de otra forma: `reiniciar` lo arranca de nuevo, en este paso.',
};
