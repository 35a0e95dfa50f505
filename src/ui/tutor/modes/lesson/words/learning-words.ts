/** Texts about learning: hypotheses, hints and progress. */

import type { Bilingual } from '../../../../../sim/lib/language.ts';

/** After a colon, a sentence begins in lower case, unless it begins with a name. */
const lowerCase = (word: string) => word.toLowerCase();

const english = {
  suspect: 'What do you suspect?',
  expect: 'What do you expect?',
  inOutput: 'In the output:',
  noWitness: 'Could be, but no output shows it yet. Look with a command, or go on.',
  verdict: {
    prediction: {
      right: (chosen: string) => `As you expected: ${chosen}`,
      wrong: (chosen: string, answer: string) => `You expected: ${chosen}  \nWhat happened: ${answer}`,
      replied: (chosen: string, reply: string, _answer: string) => `You chose: ${chosen}  \n${reply}`,
    },
    hypothesis: {
      right: (chosen: string) => `Right: ${chosen}`,
      wrong: (chosen: string, answer: string) => `You chose: ${chosen}  \nThe right answer: ${answer}`,
      replied: (chosen: string, reply: string, answer: string) =>
        `You chose “${chosen}”. ${reply}  \nThe right answer: ${answer}`,
    },
  },
  unmarked: {
    untried: (answer: string) => `Your bet gets no mark, because its result was not shown. The answer: ${answer}`,
    overtaken: (answer: string) => `Your bet gets no mark, because its result did not appear. The answer: ${answer}`,
  },
  timeline: {
    experiment: 'Your own experiment. The text above is about the cluster before it.',
    repair: 'Your experiment meets the goals! `next` takes it to the last page.',
    premise: (sentence: string) => `Time has passed, and this is no longer so: ${sentence}`,
    lacksCluster: 'This text is about the cluster as it was at that step.',
    after: {
      experiment: 'You are back in the lesson. `undo` brings your experiment back.',
      skipping: 'The lesson has done the part that you skipped, because the next steps build on it.',
      solution: "You solved it. The next steps build on the lesson's own solution; `undo` brings yours back.",
    },
    copies: (files: string) => `Your version is in ${files}.`,
  },
  clockHeld: 'The clock stands while you read, so that you miss nothing. It runs during your commands.',
  remark: 'One more thing',
  solution: 'One solution',
  /** A cause is followed by the way back. */
  setback: {
    deleted: (name: string) => `${name} had to stay.`,
    changed: (name: string) => `${name} had to stay as it was.`,
    missing: (name: string) => `${name} is gone, but the task needs it.`,
    erased: (command: string) => `${command} removed something that the task needs.`,
    ownCause: (command: string, effect: string, look: string) =>
      `Your command ${command} has led to this: ${effect.replace(/^(The|An?|No) /, lowerCase)}. See it with ${look}.`,
    examining: 'Checking what your commands have changed…',
    examiningIncident: 'Sending a request in a copy of the cluster…',
    noSolution: 'The solution does not work from here.',
    undo: (count: number) => `Type \`undo\`${count > 1 ? ` ${count} times` : ''} to go back.`,
    restart: 'Type `restart` to begin again.',
    goal: (sentence: string) => `Out of reach: “${sentence}”`,
    trying: 'Trying the solution in a copy of your cluster…',
  },
  otherWay: 'You have solved this. Go `back` to the task to see another solution.',
  /** Questions before an action that cannot be undone. */
  ask: {
    solution: (how: string) => `With a solution, this time does not count as unaided. Type \`${how}\` again to see it.`,
    restart: (how: string) => `This throws your cluster away. Type \`${how}\` again to start the lesson over.`,
    skipQuestion: (how: string) =>
      `You have not answered yet, and a guess is enough. \`${how}\` again skips the question.`,
    skipTask: (how: string) => `The task is still open. \`${how}\` again goes on without it.`,
  },
  undone: (line: string) => `Undone: ${line}`,
  onlyNewFiles: (files: string) => `You keep ${files}. Type \`undo\` again to take back the change before that.`,
  nothingToUndo: 'There is no change that can be undone.',
  /** Heads the commands of a demo that its audience does not see. */
  preparation: 'Preparation',
  wayBack: {
    inBrowser: 'Open this lesson in your browser.',
    needsFolder: 'This lesson is not built in, so the command needs its folder.',
    needsFiles: (names: string) =>
      `To repeat this demo, save the files at its end (${names}) in one folder, and run the command above there.`,
    files: 'Files',
  },
  demoFiles: {
    brought: (names: string) => `This demo comes with these files: ${names}.`,
    handedOut: (demo: string, names: string) =>
      `The audience of ${demo} gets the files that its commands read: ${names}.`,
    images: (demo: string, names: string) => `The audience of ${demo} gets the images of its slides: ${names}.`,
    needs: (demo: string, names: string) => `${demo} needs ${names}, which the audience does not get.`,
    withheld: {
      private:
        'Files that are hidden, git-ignored or readable only by you are private; use a copy without secrets that is none of these.',
      link: "A link to a folder, or one that leads out, is not followed; copy its files into the demo's folder.",
      outside: "Only the demo's folder is read; copy the files into it.",
      large: 'The limit is 1 MiB, and 32 KiB for a binary file; use a smaller file.',
      leftOut: 'Folders such as .git and node_modules are never read; use a copy without secrets in another folder.',
      notes: 'That file has your notes; let the command read other files.',
    },
    offstage: (demo: string, where: string) =>
      `The audience of ${demo} can read its offstage commands (${where}); keep real secrets out of them.`,
    atLines: (list: string, count: number) => `${count === 1 ? 'line' : 'lines'} ${list}`,
    atSteps: (list: string, count: number) => `${count === 1 ? 'step' : 'steps'} ${list}`,
    notesInSite: (demo: string) =>
      `The site has the speaker notes of ${demo}, for its notes window; every visitor can read them.`,
    notesLeftOut: (demo: string) =>
      `The site has no speaker notes of ${demo}; --with-notes gives them to every visitor.`,
    notesNeedRoom: 'Others can open this address, so it has no speaker notes. With --room, your own link has them.',
    masked: (demo: string, names: string) =>
      `The audience of ${demo} gets ${names} without the values of Secrets; --with-secrets keeps them.`,
    notResumed: 'The interrupted talk holds files that the room must not get, so this one starts at its beginning.',
  },
  standing: { new: 'new', started: 'started', solved: 'solved', placed: 'you know this' },
  noLessonsFor: (certificate: string) => `No lesson is for ${certificate} yet.`,
  /** Shown after a static pod was deleted with kubectl. */
  mirrorDeleted:
    'That deleted only the mirror pod, its copy in the API. The kubelet has created a new one, which is why AGE is so short. The container never stopped. `crictl` on the machine can stop it.',
  otherWorld: 'The cluster of this lesson is described differently now: `restart` starts it again, at this step.',
};

type LearningWords = typeof english;

const spanish: LearningWords = {
  suspect: '¿De qué sospechas?',
  expect: '¿Qué esperas que pase?',
  inOutput: 'En la salida:',
  noWitness: 'Puede ser, pero ninguna salida lo muestra aún. Mira con un comando, o sigue.',
  verdict: {
    prediction: {
      right: (chosen) => `Como esperabas: ${chosen}`,
      wrong: (chosen, answer) => `Esperabas: ${chosen}  \nLo que pasó: ${answer}`,
      replied: (chosen, reply) => `Elegiste: ${chosen}  \n${reply}`,
    },
    hypothesis: {
      right: (chosen) => `Correcto: ${chosen}`,
      wrong: (chosen, answer) => `Elegiste: ${chosen}  \nLa respuesta correcta: ${answer}`,
      replied: (chosen, reply, answer) => `Elegiste «${chosen}». ${reply}  \nLa respuesta correcta: ${answer}`,
    },
  },
  unmarked: {
    untried: (answer) => `Tu apuesta no cuenta, porque no se llegó a ver su resultado. La respuesta: ${answer}`,
    overtaken: (answer) => `Tu apuesta no cuenta, porque su resultado no apareció. La respuesta: ${answer}`,
  },
  timeline: {
    experiment: 'Tu propio experimento. El texto de arriba habla del clúster de antes.',
    repair: '¡Tu experimento cumple los objetivos! `siguiente` lo lleva al final.',
    premise: (sentence) => `Pasó el tiempo, y esto ya no se cumple: ${sentence}`,
    lacksCluster: 'Este texto habla del clúster tal como estaba en ese paso.',
    after: {
      experiment: 'Volviste a la lección. Con `deshacer` recuperas tu experimento.',
      skipping: 'La lección hizo la parte que te saltaste, porque los pasos siguientes la necesitan.',
      solution:
        'Lo hiciste bien. Los pasos siguientes parten de la solución de la lección; con `deshacer` recuperas la tuya.',
    },
    copies: (files) => `Tu versión queda en ${files}.`,
  },
  clockHeld: 'El reloj se detiene mientras lees, para que no te pierdas nada. Avanza durante tus comandos.',
  remark: 'Una cosa más',
  solution: 'Una solución',
  setback: {
    deleted: (name) => `Había que conservar ${name}.`,
    changed: (name) => `Había que dejar ${name} como estaba.`,
    missing: (name) => `${name} ya no existe, pero la tarea lo necesita.`,
    erased: (command) => `${command} borró algo que la tarea necesita.`,
    ownCause: (command, effect, look) =>
      `Tu comando ${command} causó esto: ${effect.replace(/^(El|Las?|Los|Una?|No|A) /, lowerCase)}. Míralo con ${look}.`,
    examining: 'Revisando qué cambiaron tus comandos…',
    examiningIncident: 'Enviando una petición en una copia del clúster…',
    noSolution: 'La solución no funciona desde aquí.',
    undo: (count) => `Escribe \`deshacer\`${count > 1 ? ` ${count} veces` : ''} para volver.`,
    restart: 'Escribe `reiniciar` para empezar de nuevo.',
    goal: (sentence) => `Así ya no se puede cumplir: «${sentence}»`,
    trying: 'Probando la solución en una copia de tu clúster…',
  },
  otherWay: 'Esto ya lo resolviste. Vuelve a la tarea con `atrás` para ver otra solución.',
  ask: {
    solution: (how) =>
      `Con la solución, esta vez no cuenta como resuelta sin ayuda. Escribe \`${how}\` otra vez para verla.`,
    restart: (how) => `Esto borra tu clúster. Escribe \`${how}\` otra vez para empezar la lección de nuevo.`,
    skipQuestion: (how) => `Todavía no respondiste, y basta con apostar. Repite \`${how}\` para saltarte la pregunta.`,
    skipTask: (how) => `La tarea sigue pendiente. Repite \`${how}\` para seguir sin ella.`,
  },
  undone: (line) => `Deshecho: ${line}`,
  onlyNewFiles: (files) => `Conservas ${files}. Escribe \`deshacer\` otra vez para revertir el cambio anterior.`,
  nothingToUndo: 'No hay ningún cambio que se pueda deshacer.',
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
    images: (demo, names) => `El público de ${demo} recibe las imágenes de sus diapositivas: ${names}.`,
    needs: (demo, names) => `${demo} necesita ${names}, que el público no recibe.`,
    withheld: {
      private:
        'Los archivos ocultos, ignorados por git o que solo tú puedes leer son privados; usa una copia sin secretos que no lo sea.',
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
    notesLeftOut: (demo) => `El sitio no tiene las notas de ${demo}; --with-notes se las da a cualquier visitante.`,
    notesNeedRoom:
      'Otras personas pueden abrir esta dirección, así que no tiene notas. Con --room, tu propio enlace sí las tiene.',
    masked: (demo, names) =>
      `El público de ${demo} recibe ${names} sin los valores de los Secrets; --with-secrets los conserva.`,
    notResumed:
      'La charla interrumpida tiene archivos que la sala no debe recibir, así que esta empieza desde el principio.',
  },
  standing: { new: 'nueva', started: 'empezada', solved: 'resuelta', placed: 'ya lo sabes' },
  noLessonsFor: (certificate) => `Todavía no hay lecciones para ${certificate}.`,
  mirrorDeleted:
    'Eso solo borró el mirror pod, su copia en la API, y el kubelet creó otro: por eso AGE es tan corto. El contenedor no paró en ningún momento. `crictl`, en la máquina, sí lo puede parar.',
  otherWorld: 'El clúster de esta lección cambió: `reiniciar` lo arranca de nuevo, en este paso.',
};

export const learningWords: Bilingual<LearningWords> = { en: english, es: spanish };
