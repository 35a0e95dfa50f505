/** What the tutor says in a project, Markdown. A stage is named by its number and title. */

import type { Bilingual } from '../../../../sim/lib/language.ts';
import { plural } from '../../../../sim/lib/language.ts';

const english = {
  stage: (stage: number, title: string) => `stage ${stage}: ${title}`,
  /** Buttons that decline a turn of the route. */
  instead: { skip: 'Skip to the next lesson', next: 'Next stage' },
  trialCluster: 'cluster of the trial',
  /** Above the picture of a trial, and before its one row. */
  drawnTrial: {
    running: (stage: string) => `▸ Live: the cluster of trial ${stage}`,
    passed: (stage: string) => `✓ The cluster of trial ${stage}`,
    failed: (stage: string) => `✗ The cluster of trial ${stage}`,
    look: '`look` opens it',
    short: 'Trial:',
    requests: 'Your program’s requests, newest first',
    failsAt: (object: string) => `The trial fails at ${object}`,
    failsWhen: (doing: string | undefined): string => (doing ? `Fails at “${doing}”` : 'The trial fails'),
    firstLoss: 'Shown: the first lost request',
  },
  /** The command of `--run` in the learner's own cluster. */
  ownCommand: {
    runsHere: (command: string) =>
      `**${command}** runs in this cluster too, and restarts when you save. See its \`output\`. To use a debugger, type \`attach\`.`,
    running: (command: string) => `**${command}** runs again in your cluster.`,
    waiting: (command: string) => `**${command}** has ended, and starts again in 10 s. See its \`output\`.`,
    stopped: (command: string) => `**${command}** does not run: see its \`output\`. It starts again when you save.`,
    leftToLearner:
      'Start your program or its debugger in that terminal. The tutor has stopped its own copy, so that the two do not compete. `attach` again starts that copy.',
    takenBack: 'The tutor runs your program again, so end your own copy. Your kubectl stays connected.',
    inTrial:
      'Start your program or its debugger in that terminal. No other copy runs here, and nothing times out. `pause` lets the cluster’s time run.',
  },
  withoutCommand: (id: string) =>
    `**Now \`try\` tests the bash script, not your own program.** For yours, quit and run this in its folder: \`npx k8s-descompuesto learn ${id} --run "COMMAND"\``,
  needsPod: (file: string) =>
    `This stage needs a simulated pod, where your command cannot run. In its trial, our ${file} from the stage before stands in. Use \`look\` to examine that pod.`,
  writeProgram: 'Write your program in your editor, then type `try`.',
  fixProgram: 'Fix your program in your editor, then `try` again.',
  onlyModel: 'The solution is in bash, so it is only a model for your program.',
  goIsFinal:
    'The solution is one Go program that passes **all stages, also the later ones**. In another language, it is a model for yours. Type `solution` again to read it, or `solution use` to get it in a new folder.',
  goIsModel: 'It needs the other files of `--starter go`. `solution use` writes them all into a new folder.',
  goWritten: (folder: string, file: string) =>
    `The solution is in \`${folder}/${file}\`, in the folder of your command. Your files are unchanged. To try it, copy it over the file of the Go starter, or quit and use \`--run "go -C ${folder} run ."\``,
  fitsScript: 'This solution fits our script. For a program in Go, type `solution` at an earlier stage.',
  editYourself: (files: string) =>
    `The tutor changes no file in the folder of your command. Change ${files} there, as \`solution\` shows.`,
  othersPassed: (numbers: string) => `Earlier stages that pass: ${numbers}.`,
  othersFailed: (numbers: string) => `Stages that fail too: ${numbers}.`,
  write: (file: string) => `Write with \`nano ${file}\`, then type \`try\`.`,
  writeOutside: (file: string) => `Write \`${file}\` in your editor, save it, then type \`try\`.`,
  fix: (file: string) => `Fix it with \`nano ${file}\`, then \`try\` again.`,
  fixOutside: (file: string) => `Fix \`${file}\` in your editor, then \`try\` again.`,
  tryFirst: 'Press Enter to `try`, and see what happens.',
  trying: (stage: string, doing: string) => `Trial ${stage}${doing === '' ? '' : `: ${doing}`}…`,
  edit: 'Edit',
  stopsTry: 'Ctrl-C stops',
  stopTry: 'Stop the try',
  looking: 'You are in the cluster of the trial. `exit` returns to yours.',
  endLook: 'Back to your cluster',
  passed: (stage: string) => `Passed: ${stage}`,
  failed: (stage: string) => `Failed: ${stage}`,
  canLook: '`look` opens the cluster of the failed trial.',
  canDebug: '`look` opens the failed trial’s cluster; then `attach` lets a debugger in.',
  sameFiles: 'Your files have not changed since the last try. Did you save them?',
  stopped: 'The try was stopped.',
  isTrying: 'A try is running. Ctrl-C stops it.',
  nothingToLookAt: 'No trial has ended, so there is no cluster to open. Type `try` first.',
  noTrialCluster: 'The try failed before any cluster was started. Fix the file that it names, and `try` again.',
  lookBegins: (stage: string, hasPassed: boolean) =>
    `This is the cluster of trial **${stage}**, paused just after it ${hasPassed ? 'passed' : 'went wrong'}. Type \`kubectl get pods\` or \`slowly\`.`,
  lookEnds: 'You are back in your own cluster.',
  keptInLook: 'Your files are saved. `try` tests them in a fresh cluster.',
  applied: (changes: string) => `Saving runs \`kubectl apply\`: ${changes}.`,
  byHand: 'That command changed no file, and `try` uses only your files. Write the change into one of them.',
  noManifest: (file: string) =>
    `${file} is not applied, because it holds no Kubernetes object. Did you mean another file, or leave out \`-o yaml\`?`,
  noEnding: (file: string) => `${file} is not applied, because its name does not end in .yaml.`,
  unchanged: 'Saving runs `kubectl apply`: nothing has changed.',
  started: 'Your files were started again in your cluster.',
  programsStarted: (files: string, count: number) =>
    `${files} ${plural(count, 'was', 'were')} started again in your cluster. See ${plural(count, 'its', 'their')} \`output\`.`,
  outputOf: (files: string, isOfTrial: boolean) =>
    `**Output of ${files}** in ${isOfTrial ? 'the trial' : 'your cluster'}:`,
  noOutput: 'No program of yours has run in this cluster.',
  /** What has happened to a program, between the lines of its output. */
  events: {
    started: 'started',
    paused: 'paused by the trial',
    resumed: 'resumed',
    killed: 'killed',
    killedAfter: (command: string) => `killed after ${command}`,
    ended: (status: number) => `ended with status ${status}, and starts again in 10 s`,
  },
  yourPrograms: (paths: string) => `Your own programs run here: ${paths}.`,
  ourPrograms: (projects: string) => `Our solution stands in for: ${projects}.`,
  notStarted: 'Your files are saved, but they do not run:',
  solution: '**Solution:** lines with `+` are in the solution, and lines with `-` only in your files.',
  offerSolution: 'Other answers pass too. `solution use` takes this one, and keeps a copy of your files.',
  useSolution: 'Use the solution',
  sameAsSolution: 'Your files are the same as the solution. Type `try`.',
  solutionUsed: 'Your files are now the solution.',
  copies: (files: string) => `What you had written is in ${files}.`,
  lastHint: '`solution` shows how your files differ from one that passes.',
  lastHintForCommand: '`solution` offers a program that passes, as a model for your program.',
  stagePassed: 'Stage passed',
  complete: 'Project complete',
  askRestart: (how: string) => `This gives you a new cluster, and keeps your files. Type \`${how}\` again to do it.`,
  restarted: 'You have a new cluster, with the same files.',
  emptied: (file: string) => `\`>\` has emptied ${file}: it does that even if the command fails.`,
  overwritten: (file: string) => `\`>\` has replaced all that was in ${file}.`,
  undoRestores: '`undo` brings your text back.',
  lostObjects: (objects: string) => `Type \`undo\` to get ${objects} back. A new object needs another file.`,
  restored: (files: string) => `Brought back: ${files}.`,
  undoneCopies: (files: string) => `The undone text is in ${files}.`,
  notRestored: (files: string) => `Not brought back, because something newer is in its place: ${files}.`,
  offerFolder: (path: string) => `Last time, your files were in the folder ${path}.`,
  answerOffer: 'Go on in that folder? Type `y` or `n`.',
  inFolder: (path: string) => `Your files are in ${path}.`,
  withoutFolder: 'You go on without that folder, which stays as it is.',
  /** What words mean in a project, where that differs. */
  wordsAbout: {
    solution: 'show how your files differ from a solution',
    goal: 'show the text and the stages so far',
    undo: 'take back your last change to the cluster or to a file',
    restart: 'get a new cluster; your files stay',
    quit: 'leave the tutor; your files and progress are saved',
  },
  basics: [
    ['Enter', 'on an empty line: do what the line above the prompt says'],
    ['nano FILE', 'write a file; saving runs kubectl apply on manifests'],
  ] as readonly (readonly [string, string])[],
};

export type ProjectWords = typeof english;

const spanish: ProjectWords = {
  stage: (stage, title) => `etapa ${stage}: ${title}`,
  instead: { skip: 'Saltar a la siguiente lección', next: 'Siguiente etapa' },
  trialCluster: 'clúster de la prueba',
  drawnTrial: {
    running: (stage) => `▸ En vivo: el clúster de la prueba «${stage}»`,
    passed: (stage) => `✓ El clúster de la prueba «${stage}»`,
    failed: (stage) => `✗ El clúster de la prueba «${stage}»`,
    look: '`mirar` lo abre',
    short: 'Prueba:',
    requests: 'Peticiones de tu programa, la última primero',
    failsAt: (object) => `La prueba falla en ${object}`,
    failsWhen: (doing) => (doing ? `Falla en «${doing}»` : 'La prueba falla'),
    firstLoss: 'Se ve la primera petición perdida',
  },
  ownCommand: {
    runsHere: (command) =>
      `**${command}** también corre en este clúster y se reinicia cuando guardas. Mira su \`salida\`. Para usar un depurador, escribe \`conectar\`.`,
    running: (command) => `**${command}** vuelve a correr en tu clúster.`,
    waiting: (command) => `**${command}** terminó y arranca de nuevo en 10 s. Mira su \`salida\`.`,
    stopped: (command) => `**${command}** no corre: mira su \`salida\`. Arranca de nuevo cuando guardes.`,
    leftToLearner:
      'Arranca tu programa o su depurador en esa terminal. El tutor detuvo su copia para que no compitan. Otro `conectar` la arranca de nuevo.',
    takenBack: 'El tutor vuelve a ejecutar tu programa, así que termina tu copia. Tu kubectl sigue conectado.',
    inTrial:
      'Arranca tu programa o su depurador en esa terminal. Aquí no corre otra copia ni hay plazos. `pausa` deja correr el tiempo del clúster.',
  },
  withoutCommand: (id) =>
    `**Ahora \`probar\` usa el script de bash, no tu programa.** Para usar el tuyo, sal y ejecuta en su carpeta: \`npx k8s-descompuesto learn ${id} --run "COMANDO"\``,
  needsPod: (file) =>
    `Esta etapa necesita un pod simulado, donde tu comando no puede ejecutarse. En su prueba lo sustituye nuestro ${file} de la etapa anterior. Usa \`mirar\` para examinar ese pod.`,
  writeProgram: 'Guarda tu programa en tu editor y luego escribe `probar`.',
  fixProgram: 'Arregla tu programa en tu editor y vuelve a `probar`.',
  onlyModel: 'La solución está en bash, así que solo es un modelo para tu programa.',
  goIsFinal:
    'La solución es un único programa en Go que supera **todas las etapas, también las siguientes**. Si usas otro lenguaje, te sirve de modelo. Escribe `solución` otra vez para leerla, o `solución usar` para recibirla en una carpeta nueva.',
  goIsModel: 'Necesita los demás archivos de `--starter go`. `solución usar` los escribe todos en una carpeta nueva.',
  goWritten: (folder, file) =>
    `La solución está en \`${folder}/${file}\`, dentro de la carpeta de tu comando. Tus archivos no cambiaron. Para probarla, cópiala sobre el archivo del programa inicial en Go, o sal y usa \`--run "go -C ${folder} run ."\``,
  fitsScript:
    'Esta solución es para nuestro script. Para ver un programa en Go, escribe `solución` en una etapa anterior.',
  editYourself: (files) =>
    `El tutor no cambia archivos en la carpeta de tu comando. Cambia allí ${files}, como muestra \`solución\`.`,
  othersPassed: (numbers) => `Etapas anteriores que pasan: ${numbers}.`,
  othersFailed: (numbers) => `Etapas que también fallan: ${numbers}.`,
  write: (file) => `Edita con \`nano ${file}\` y luego escribe \`probar\`.`,
  writeOutside: (file) => `Guarda \`${file}\` en tu editor y luego escribe \`probar\`.`,
  fix: (file) => `Arréglalo con \`nano ${file}\` y vuelve a \`probar\`.`,
  fixOutside: (file) => `Arregla \`${file}\` en tu editor y vuelve a \`probar\`.`,
  tryFirst: 'Pulsa Enter para `probar` y mira qué pasa.',
  trying: (stage, doing) => `Prueba ${stage}${doing === '' ? '' : `: ${doing}`}…`,
  edit: 'Editar',
  stopsTry: 'Ctrl-C detiene',
  stopTry: 'Detener las pruebas',
  looking: 'Estás en el clúster de la prueba. `exit` vuelve al tuyo.',
  endLook: 'Volver a tu clúster',
  passed: (stage) => `Superada: ${stage}`,
  failed: (stage) => `Fallida: ${stage}`,
  canLook: '`mirar` abre el clúster de la prueba fallida.',
  canDebug: '`mirar` abre el clúster del fallo; allí, `conectar` admite un depurador.',
  sameFiles: 'Tus archivos no han cambiado desde la última prueba. ¿Los guardaste?',
  stopped: 'Las pruebas se detuvieron.',
  isTrying: 'Las pruebas están en marcha. Ctrl-C las detiene.',
  nothingToLookAt: 'Ninguna prueba ha terminado, así que no hay clúster que abrir. Escribe primero `probar`.',
  noTrialCluster: 'La prueba falló antes de arrancar un clúster. Arregla el archivo que nombra y vuelve a `probar`.',
  lookBegins: (stage, hasPassed) =>
    `Este es el clúster de la prueba **${stage}**, en pausa justo después ${hasPassed ? 'de superarla' : 'del fallo'}. Examínalo con \`kubectl get pods\` o \`despacio\`.`,
  lookEnds: 'Has vuelto a tu propio clúster.',
  keptInLook: 'Tus archivos están guardados. `probar` los prueba en un clúster nuevo.',
  applied: (changes) => `Guardar ejecuta \`kubectl apply\`: ${changes}.`,
  byHand: 'Ese comando no cambió ningún archivo, y `probar` solo usa tus archivos. Escribe el cambio en uno de ellos.',
  noManifest: (file) =>
    `${file} no se aplica, porque no contiene ningún objeto de Kubernetes. ¿Querías otro archivo, o faltó \`-o yaml\`?`,
  noEnding: (file) => `${file} no se aplica, porque su nombre no termina en .yaml.`,
  unchanged: 'Guardar ejecuta `kubectl apply`: no ha cambiado nada.',
  started: 'Tus archivos se pusieron en marcha de nuevo en tu clúster.',
  programsStarted: (files, count) =>
    `${files} ${plural(count, 'arrancó', 'arrancaron')} de nuevo en tu clúster. Mira su \`salida\`.`,
  outputOf: (files, isOfTrial) => `**Salida de ${files}** en ${isOfTrial ? 'la prueba' : 'tu clúster'}:`,
  noOutput: 'Ningún programa tuyo se ha ejecutado en este clúster.',
  events: {
    started: 'arrancó',
    paused: 'la prueba lo pone en pausa',
    resumed: 'continúa',
    killed: 'terminado a la fuerza',
    killedAfter: (command) => `terminado a la fuerza tras ${command}`,
    ended: (status) => `terminó con el estado ${status} y arranca de nuevo en 10 s`,
  },
  yourPrograms: (paths) => `Aquí corren tus programas: ${paths}.`,
  ourPrograms: (projects) => `Corre nuestra solución de: ${projects}.`,
  notStarted: 'Tus archivos están guardados, pero no funcionan:',
  solution: '**Solución:** las líneas con `+` están en la solución, y las que tienen `-`, solo en tus archivos.',
  offerSolution: 'Otras respuestas también valen. `solución usar` toma esta y guarda una copia de tus archivos.',
  useSolution: 'Usar la solución',
  sameAsSolution: 'Tus archivos son iguales a la solución. Escribe `probar`.',
  solutionUsed: 'Tus archivos son ahora la solución.',
  copies: (files) => `Lo que habías escrito está en ${files}.`,
  lastHint: '`solución` muestra en qué se diferencian tus archivos de una que supera la prueba.',
  lastHintForCommand: '`solución` ofrece un programa que supera la prueba, como modelo para tu programa.',
  stagePassed: 'Etapa superada',
  complete: 'Proyecto completado',
  askRestart: (how) => `Esto te da un clúster nuevo y conserva tus archivos. Escribe \`${how}\` otra vez para hacerlo.`,
  restarted: 'Tienes un clúster nuevo, con los mismos archivos.',
  emptied: (file) => `\`>\` vació ${file}: lo hace aunque el comando falle.`,
  overwritten: (file) => `\`>\` reemplazó todo lo que había en ${file}.`,
  undoRestores: '`deshacer` recupera tu texto.',
  lostObjects: (objects) => `Escribe \`deshacer\` para recuperar ${objects}. Un objeto nuevo necesita otro archivo.`,
  restored: (files) => `Se recuperó: ${files}.`,
  undoneCopies: (files) => `El texto que deshiciste está en ${files}.`,
  notRestored: (files) => `No se recuperó, porque hay algo más nuevo en su lugar: ${files}.`,
  offerFolder: (path) => `La última vez, tus archivos estaban en la carpeta ${path}.`,
  answerOffer: '¿Sigues en esa carpeta? Escribe `s` o `n`.',
  inFolder: (path) => `Tus archivos están en ${path}.`,
  withoutFolder: 'Sigues sin esa carpeta, que queda como está.',
  wordsAbout: {
    solution: 'ver en qué se diferencian tus archivos de una solución',
    goal: 'ver el texto y las etapas hasta ahora',
    undo: 'deshacer tu último cambio en el clúster o en un archivo',
    restart: 'obtener un clúster nuevo; tus archivos se quedan',
    quit: 'salir del tutor; tus archivos y tu progreso quedan guardados',
  },
  basics: [
    ['Enter', 'sin escribir nada: hacer lo que se indica encima'],
    ['nano ARCHIVO', 'escribir; guardar un manifiesto ejecuta kubectl apply'],
  ],
};

export const projectWords: Bilingual<ProjectWords> = { en: english, es: spanish };
