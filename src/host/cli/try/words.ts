/** Texts of the command `try`, `--run` and `--starter`. They are apart from the tutor's, because only the command line loads them. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const en = {
  log: 'The log of your program:',
  task: (stage: number) => `The task of stage ${stage}:`,
  onlyStage: (stage: number) => `To try only this stage, add --stage ${stage}.`,
  otherLanguage: 'If your program is not in bash, add --run COMMAND.',
  nextStage: (stage: number) => `Go on with --stage ${stage}, or leave out --stage to try all stages.`,
  hints: 'To see its hints, add --json, or type hint at this stage in the tutor:',
  runsIn: (folder: string) => `Your command runs in ${folder}`,
  needsPod: (id: string) =>
    `Not tried: this stage runs the program in a simulated pod, which cannot start your command. In learn ${id} --run, our script stands in, and you write the manifests.`,

  written: (path: string) => `Wrote ${path}`,
  kept: (path: string) => `${path} exists already, and was not changed.`,
  install: 'Install the official client:',
  installWithPip: 'Install the official client, in a virtual environment if pip asks for one:',
  compileGo: (file: string) =>
    `Your code goes into ${file}. You need Go 1.26 or newer.\nDownload and compile the libraries, which takes a few minutes the first time:`,
  otherGoProgram: (path: string, folder: string) =>
    `${path} belongs to another Go program, and Go would compile both as one: choose a new folder, such as --files ${folder}`,
  afterStarter: {
    try: 'Then run the trials. The first one that fails prints its task:',
    learn: 'Then open the project:',
  },

  usage: 'say which project: try PROJECT --files DIR, or try PROJECT --run COMMAND.',
  nameFolder: 'say which folder has your files: try PROJECT --files DIR.',
  nameProgram:
    'say what to try: --files DIR for a bash script, or --run COMMAND for any program; --starter go, --starter python or --starter javascript writes a first one.',
  needsRun: (id: string) => `${id} only tests a program of yours: add --run COMMAND, with the command that starts it.`,
  wrongStage: (stages: number) => `--stage takes the number of a stage of this project, from 1 to ${stages}.`,
  wrongSpeed: '--speed takes a whole number from 1 to 1000.',
  speedNeedsRun: '--speed works only with --run; other trials already run as fast as they can.',
  noCommand: '--run takes the command that starts your program, in quotes: --run "python3 scheduler.py".',
  ownKubeconfig: (path: string) =>
    `--run names ${path}, which leads to your real cluster: write $KUBECONFIG, and put the command in single quotes so that your shell leaves it alone.`,
  conflict: (flag: string, other: string) => `--${flag} does not work together with --${other}: leave out one of them.`,
  nameProject: 'name one project',
  takesNoCommand: {
    lesson: (id: string) => `${id} is a lesson, not a project`,
    manifests: (id: string) => `in ${id} you write manifests, not a program`,
    several: (id: string) => `${id} runs several programs together`,
    machines: (id: string) => `the program of ${id} must run on the simulated machines`,
  },
  worksWith: (flag: string, ids: string) => `--${flag} works with ${ids}.`,
  noStarter: (id: string) => `${id} has no starter; write your own program, and test it with --run COMMAND.`,
  largeManifest: (path: string, mebibytes: number) =>
    `${path} is too large: a manifest of a project has at most ${mebibytes} MiB.`,
};

const es: typeof en = {
  log: 'El registro de tu programa:',
  task: (stage) => `La tarea de la etapa ${stage}:`,
  onlyStage: (stage) => `Para probar solo esta etapa, añade --stage ${stage}.`,
  otherLanguage: 'Si tu programa no está en bash, añade --run COMANDO.',
  nextStage: (stage) => `Sigue con --stage ${stage}, o quita --stage para probar todas las etapas.`,
  hints: 'Para ver sus pistas, añade --json, o escribe pista en esta etapa del tutor:',
  runsIn: (folder) => `Tu comando se ejecuta en ${folder}`,
  needsPod: (id) =>
    `Sin probar: esta etapa ejecuta el programa en un pod simulado, que no puede iniciar tu comando. En learn ${id} --run se usa nuestro script, y tú escribes los manifiestos.`,

  written: (path) => `Se creó ${path}`,
  kept: (path) => `${path} ya existe y no se modificó.`,
  install: 'Instala el cliente oficial:',
  installWithPip: 'Instala el cliente oficial, en un entorno virtual si pip lo pide:',
  compileGo: (file) =>
    `Tu código va en ${file}. Necesitas Go 1.26 o posterior.\nDescarga y compila las bibliotecas; la primera vez tarda unos minutos:`,
  otherGoProgram: (path, folder) =>
    `${path} pertenece a otro programa en Go, y Go compilaría ambos como uno solo: elige una carpeta nueva, como --files ${folder}`,
  afterStarter: {
    try: 'Luego ejecuta las pruebas. La primera que falle imprime su tarea:',
    learn: 'Después abre el proyecto:',
  },

  usage: 'indica el proyecto: try PROYECTO --files CARPETA, o try PROYECTO --run COMANDO.',
  nameFolder: 'indica la carpeta con tus archivos: try PROYECTO --files CARPETA.',
  nameProgram:
    'indica qué probar: --files CARPETA para un script de bash, o --run COMANDO para cualquier programa; --starter go, --starter python o --starter javascript escribe uno inicial.',
  needsRun: (id) => `${id} solo prueba un programa tuyo: añade --run COMANDO, con el comando que lo inicia.`,
  wrongStage: (stages) => `--stage recibe el número de una etapa de este proyecto, de 1 a ${stages}.`,
  wrongSpeed: '--speed recibe un número entero de 1 a 1000.',
  speedNeedsRun: '--speed solo funciona con --run; las demás pruebas ya van lo más rápido posible.',
  noCommand: '--run recibe el comando que inicia tu programa, entre comillas: --run "python3 scheduler.py".',
  ownKubeconfig: (path) =>
    `--run nombra ${path}, que lleva a tu clúster real: escribe $KUBECONFIG y pon el comando entre comillas simples para que tu shell no lo sustituya.`,
  conflict: (flag, other) => `--${flag} no funciona junto con --${other}: quita uno de los dos.`,
  nameProject: 'indica un proyecto',
  takesNoCommand: {
    lesson: (id) => `${id} es una lección, no un proyecto`,
    manifests: (id) => `en ${id} escribes manifiestos, no un programa`,
    several: (id) => `${id} ejecuta varios programas a la vez`,
    machines: (id) => `el programa de ${id} debe ejecutarse en las máquinas simuladas`,
  },
  worksWith: (flag, ids) => `--${flag} funciona con ${ids}.`,
  noStarter: (id) => `${id} no tiene un programa inicial; escribe el tuyo y pruébalo con --run COMANDO.`,
  largeManifest: (path, mebibytes) =>
    `${path} es demasiado grande: un manifiesto de un proyecto tiene como máximo ${mebibytes} MiB.`,
};

export const TRY_TEXT: Bilingual<typeof en> = { en, es };
