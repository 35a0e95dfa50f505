/** What a rehearsal says. What it quotes, such as a command or its error, stays as it was printed. */
import { counted, plural } from '../../../sim/lib/language.ts';
import { localizer } from '../../texts/localized-text.ts';

const english = {
  summary: (commands: number, warnings: number) =>
    `${counted(commands, 'command')} ran, ${counted(warnings, 'warning')}`,
  notes: (count: number) => counted(count, 'note'),
  noCommands: 'no command is played; put the commands between ```sh and ```',
  notPlayedInPack: 'this block looks like commands, but is not played; begin it with ```sh, and each command with "$ "',

  opensEditor: (name: string) =>
    `${name} waits for you in an editor; the rehearsal goes on without your change. Use a here-document or kubectl patch`,
  asks: (name: string) => `${name} asks a question, and waits for an answer`,
  scriptEnds:
    'the script runs exit here, so its further commands are not played; to play them, remove the exit or meet its condition',
  neverEnds: (name: string) => `${name} never ends by itself`,
  failsLater: (name: string, status: number) =>
    `${name} ends with status ${status} while the demo goes on; wait until its pod is ready, and start it again after that pod is replaced`,
  meetsLimit: (name: string, limit: string) => `${name} meets a simulator limit: ${limit}`,
  partOf: (name: string) => `a part of ${name}`,
  fails: (name: string, status = 0) => `${name} fails${status === 0 ? '' : ` with status ${status}`}`,
  printsNothing: 'and prints nothing',
  writesNoError: 'and writes nothing to standard error',
  otherErrorPasted: (pasted: string) => `The output below it has something else: ${pasted}`,
  errorStaysAway: (name: string, pasted: string) =>
    `${name} does not print what is pasted below it: ${pasted}. Check the commands before it, or correct the output`,
  stateStaysAway: (workload: string, status: string) =>
    `the pasted output shows ${status}, but that never happens to ${workload}. Check its image and its command, or correct the output`,
  alsoAffected: 'Also affected',
  probablyAffected: 'Probably also affected',
  atLine: (subject: string, line: number) => `${subject} (line ${line})`,
  moreAtLines: (lines: readonly number[]) => `and more in ${plural(lines.length, 'line')} ${lines.join(', ')}`,

  quotesNothing: (files: string) =>
    `private files are used from here on (${files}), so no later error or log is quoted; --with-secrets quotes them`,
  thisStep: 'this step',
  unquoted: {
    fails: (subject: string) => `${subject} fails`,
    endless: (subject: string) => `${subject} does not end by itself`,
    limit: (subject: string) => `${subject} meets a simulator limit`,
    pods: (subject: string) => `${subject} does not start, or does not keep running`,
    idle: (subject: string) => `${subject} has no effect in this cluster`,
    pasted: (subject: string) => `the pasted output does not come (${subject})`,
  },

  podOf: (workload: string) => `a pod of ${workload}`,
  podFails: 'fails',
  podStops: 'does not keep running',
  podEnded: (what: string, reason: string, exitCode: number) => `${what} (${reason}, exit code ${exitCode})`,
  logEndsWith: 'its log ends with',
  noScheduler: (name: string) => `no scheduler called ${name} runs. Start one, or remove schedulerName`,
  neverReady: 'never becomes ready',
  neverStarts: (status: string) => `never starts (${status})`,

  emptyPicture: (entry: string, reason: string) => `the picture ${entry} shows nothing: ${reason}`,
  noSuchObject: 'no such object ever exists',
  noSuchEntry: (meant: string | undefined) => `there is no such entry${meant ? `, did you mean ${meant}?` : ''}`,
  noSuchPicture: (known: string) => `there is no such picture; use ${known} or chart/PROGRAM`,
  slowlyWithoutCloseUp: 'slowly has no effect; add a close-up to the picture',
};

const spanish: typeof english = {
  summary: (commands, warnings) =>
    `${commands} ${plural(commands, 'comando ejecutado', 'comandos ejecutados')}, ${counted(warnings, 'aviso')}`,
  notes: (count) => counted(count, 'nota'),
  noCommands: 'no se ejecuta ningún comando; pon los comandos entre ```sh y ```',
  notPlayedInPack:
    'este bloque parece tener comandos, pero no se ejecuta; empiézalo con ```sh, y cada comando con "$ "',

  opensEditor: (name) =>
    `${name} te espera en un editor; el ensayo sigue sin tu cambio. Usa un here-document o kubectl patch`,
  asks: (name) => `${name} hace una pregunta y espera la respuesta`,
  scriptEnds:
    'el script ejecuta exit aquí, así que sus demás comandos no se ejecutan; para ejecutarlos, quita el exit o cumple su condición',
  neverEnds: (name) => `${name} nunca termina por sí solo`,
  failsLater: (name, status) =>
    `${name} termina con el código ${status} mientras la demo sigue; espera a que su pod esté listo, y vuelve a iniciarlo cuando ese pod se reemplace`,
  meetsLimit: (name, limit) => `${name} llega a un límite del simulador: ${limit}`,
  partOf: (name) => `una parte de ${name}`,
  fails: (name, status = 0) => `${name} falla${status === 0 ? '' : ` con el código ${status}`}`,
  printsNothing: 'y no imprime nada',
  writesNoError: 'y no escribe nada en la salida de errores',
  otherErrorPasted: (pasted) => `La salida pegada debajo dice otra cosa: ${pasted}`,
  errorStaysAway: (name, pasted) =>
    `${name} no imprime lo que está pegado debajo: ${pasted}. Revisa los comandos anteriores, o corrige la salida`,
  stateStaysAway: (workload, status) =>
    `la salida pegada muestra ${status}, pero eso nunca le ocurre a ${workload}. Revisa su imagen y su comando, o corrige la salida`,
  alsoAffected: 'También afecta a',
  probablyAffected: 'Probablemente también afecta a',
  atLine: (subject, line) => `${subject} (línea ${line})`,
  moreAtLines: (lines) => `y más en ${plural(lines.length, 'la línea', 'las líneas')} ${lines.join(', ')}`,

  quotesNothing: (files) =>
    `aquí se usan archivos privados (${files}), así que no se cita ningún error ni log posterior; --with-secrets los cita`,
  thisStep: 'este paso',
  unquoted: {
    fails: (subject) => `${subject} falla`,
    endless: (subject) => `${subject} no termina por sí solo`,
    limit: (subject) => `${subject} llega a un límite del simulador`,
    pods: (subject) => `${subject} no arranca, o no se mantiene en marcha`,
    idle: (subject) => `${subject} no tiene efecto en este clúster`,
    pasted: (subject) => `la salida pegada no aparece (${subject})`,
  },

  podOf: (workload) => `un pod de ${workload}`,
  podFails: 'falla',
  podStops: 'no se mantiene en marcha',
  podEnded: (what, reason, exitCode) => `${what} (${reason}, código de salida ${exitCode})`,
  logEndsWith: 'su log termina con',
  noScheduler: (name) => `no hay ningún scheduler llamado ${name}. Inicia uno, o quita schedulerName`,
  neverReady: 'nunca llega a estar listo',
  neverStarts: (status) => `nunca arranca (${status})`,

  emptyPicture: (entry, reason) => `el dibujo ${entry} no muestra nada: ${reason}`,
  noSuchObject: 'ese objeto no existe en ningún momento',
  noSuchEntry: (meant) => `esa entrada no existe${meant ? `; ¿quisiste decir ${meant}?` : ''}`,
  noSuchPicture: (known) => `ese dibujo no existe; usa ${known} o chart/PROGRAMA`,
  slowlyWithoutCloseUp: 'slowly no tiene efecto; añade al dibujo una vista de cerca (close-up)',
};

export const inBoth = localizer({ en: english, es: spanish });
