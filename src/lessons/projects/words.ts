/** What a failed trial says. The texts of kubectl and of the cluster stay in English, as on a real cluster. */

import { nameList } from '../../shell/laptop/text/name-list.ts';
import { counted, plural } from '../../sim/lib/language.ts';
import type { PlacedText } from '../format/lesson/project.ts';
import { excerpt } from '../goals/lack.ts';
import { localizer } from '../texts/localized-text.ts';

const MAX_NAMED_FILES = 8;

const english = {
  starting: 'A fresh cluster gets your files',
  noFiles: 'There are no files yet. Write your manifests into a file whose name ends in .yaml.',
  noManifests: (files: string) =>
    `There is no manifest in ${files}. A manifest has apiVersion and kind, and the name of its file ends in .yaml, .yml or .json.`,
  refused: (object: string, problem: string) => `kubectl apply refuses ${object}: ${problem}`,
  immutable: (object: string, file: string) =>
    `An object that exists cannot change that field. Run kubectl delete ${object}, and then kubectl apply -f ${file}.`,
  byteOrderMark: (file: string) =>
    `${file} begins with a byte order mark, which bash takes for a command: save it as UTF-8 without BOM.`,
  utf16: (file: string) => `${file} is saved as UTF-16, which bash cannot run: save it as UTF-8 with LF line ends.`,
  startFails: (problem: string) => `Your files could not be started: ${problem}`,
  scriptFails: (command: string, status: number) => `"${command}" ended with status ${status}.`,
  stepFails: (status: number) => `A command of the trial ended with status ${status}.`,
  stepHangs: (seconds: number) => `A command of the trial had not ended after ${seconds} s.`,
  request: (from: string, to: string) => `${from} asked for ${to}.`,
  lost: (lost: number, sent: number, allowed: number, first: string) =>
    `${lost} of ${sent} requests ${plural(lost, 'was', 'were')} lost, and ${allowed === 0 ? 'none' : `at most ${allowed}`} may be. The first: ${first}`,
  tooMuchWork: 'The trial was stopped, because the cluster had far more to do than this stage needs.',
  tooLong: (minutes: number) => `The trial was stopped after ${minutes} minutes of the cluster's time.`,
  replicas: (object: string, count: number) => `${object} asks for ${count} pods. A few are enough.`,
  pod: (object: string, pod: string, ready: string, status: string) =>
    `${object === `pod/${pod}` ? object : `Pod ${pod} of ${object}`} shows READY ${ready}, STATUS ${status}.`,
  outOfMemory: 'Its container was OOMKilled: it needs more memory than it may use.',
  container: (name: string) => `The trouble is in its container ${name}.`,
  initRuns: (name: string) => `It waits for its init container ${name} to end.`,
  probeDelay: (seconds: string) => `The probe first runs after ${seconds} s.`,
  noImage: (image: string) =>
    `The registry has no image ${image}. Check its whole name, with the registry and the tag.`,
  limit: (limit: string) => `Its limit is ${limit}.`,
  bytes: (limit: string) => `Without a unit, ${limit} means ${limit} bytes. Write ${limit}Mi.`,
  probePath: (path: string) => `The probe asks for ${path}, and the program has no such page.`,
  probePort: (port: string, open: string) => `The probe asks port ${port}, but the container listens on ${open}.`,
  ownNames: (kind: string, names: string) => `Use the name from the metadata of your ${kind}: ${names}.`,
  variable: (typed: string, right: string) =>
    `${typed} stays as text. Kubernetes fills in only ${right}, with parentheses.`,
  noPods: (object: string) => `${object} has no pods.`,
  pending: (object: string) => `${object} is Pending.`,
  selectsNothing: (object: string) => `The selector of ${object} matches no pod.`,
  podLabels: (object: string, labels: string) => `The pods of ${object} have the labels ${labels}.`,
  noWorkload: (service: string, selector: string) =>
    `Your files have no Deployment for ${service}, which selects pods with ${selector}.`,
  noObject: (kind: string, name: string, user: string) =>
    `Your files have no ${kind}, and ${user} needs one named ${name}.`,
  definedHere: (object: string) => `Your ${object} begins here.`,
  otherPort: (object: string, target: string, open: string) =>
    `${object} sends requests to port ${target}, but its pods listen on ${open}.`,
  otherName: (object: string, wanted: string) => `This is ${object}, but the trial asks for ${wanted}.`,
  twice: (object: string, place: string) => `This ${object} replaces the one in ${place}. Keep only one of them.`,
  noProgram: (file: string) => `There is no file ${file}. Your program must have that name.`,
  windowsLineEnds: (file: string) =>
    `${file} has Windows line ends, which bash takes for a part of each line. Save it with LF line ends.`,
  syntax: (problem: string) => `bash cannot read this line: ${problem}`,
  unfinishedScript: 'The file ends too early for bash. A done, a fi or a closing bracket is missing above.',
  endlessLoop: (file: string) => `${file} was stopped, because one of its loops never rests. Put a sleep 1 into it.`,
  tooManyCommands: (file: string, count: number, seconds: number) =>
    `${file} was stopped, because it sent the cluster over ${count} commands in ${seconds} s. Sleep between two rounds, and ask for many objects at once.`,
  tooMuchOutput: (file: string) =>
    `${file} was stopped, because it floods its output. Print a line only when it does something.`,
  programEnded: (file: string, status: number) => `${file} had ended with status ${status}.`,
  killedAfter: (file: string, round: number, command: string) =>
    `${file} was killed after its write number ${round}${command && ` (${command})`}, and started again.`,
  tooManyRequests: (command: string, count: number, seconds: number) =>
    `${command} was stopped, because it sent over ${count} requests in ${seconds} s: sleep between two rounds, or watch.`,
  commandNotFound: (command: string) =>
    `The program of "${command}" was not found: install it, or give its path in --run.`,
  notExecutable: (command: string) =>
    `"${command}" cannot be executed: make its file executable, or put its interpreter before it in --run.`,
  endedEarly: (command: string, status: number) =>
    `"${command}" ended with status ${status} before its first request: ${status === 0 ? 'it must connect to the cluster in $KUBECONFIG' : 'look for the error in its output'}.`,
  neverConnected: (command: string, seconds: number) =>
    `"${command}" sent no request in ${seconds} s: make it connect to the cluster in $KUBECONFIG.`,
  waitingForProgram: 'Waiting for your program to connect',
  longWait: (command: string, seconds: number, minutes: number) =>
    `"${command}" has sent no request in ${seconds} s. A first compilation can take minutes, so the trial waits up to ${minutes} min, with the cluster's clock stopped. Ctrl-C gives up.`,
  notCompiling:
    'If it is not compiling, stop it: it must connect to the cluster in $KUBECONFIG, and may be using another.',
  otherCluster: 'It may have used another cluster: make sure that it names no kubeconfig or server of its own.',
  leftFiles: (names: readonly string[], home: string) =>
    `Your program has left ${nameList(names, 'en', MAX_NAMED_FILES)} in its home, ${home}. What is there can change later trials; delete what it should not keep.`,
  silent: (file: string, seconds: number) =>
    `${file} has sent no request for ${seconds} s and has no open watch: look for the line where it hangs or sleeps.`,
  onlyWatches: (file: string, seconds: number) =>
    `${file} has an open watch, but has sent no request for ${seconds} s: see whether it hangs or has missed a change.`,
  onlyPrints: (file: string, seconds: number, line: string) =>
    `${file} has an open watch and printed "${line}", but has sent no request for ${seconds} s: it sees changes, so find out why it writes nothing.`,
  silentAfterFailure: (file: string, seconds: number) =>
    `The last request of ${file} failed, and it has sent none in the ${seconds} s since: read that answer below.`,
  waitedForLease: (file: string, seconds: number, lease: string) =>
    `${file} waited ${seconds} s for the Lease ${lease}, and does no work until it leads: turn its leader election off, or use a Lease that nobody else holds.`,
  crashed: (file: string, count: number, status: number, error: string) =>
    `${file} ended by itself during the trial, ${count === 1 ? 'with' : `${count} times, first with`} status ${status}.${error && ` Its error: ${error}`}`,
  failed: {
    read: (request: string) => `The API server answered one read with error 503: ${request}`,
    write: (request: string) => `The API server answered one write with error 503: ${request}`,
  },
  lateWatch: (resource: string, seconds: number) => `The watch of ${resource} was ${seconds} s late.`,
  untested: {
    read: 'Failed reads were not tested, because the program sent none at that time.',
    write: 'Failed writes were not tested, because the program sent none at that time.',
  },
  notCaught: (text: string, seconds: number) => `No request with "${text}" came within ${seconds} s.`,
  lastRequests: 'Last requests:',
  stillOpen: 'still open',
  unanswered: 'no answer',
  requests: (count: number) => counted(count, 'request'),
  delay: (seconds: number) => `${seconds.toFixed(1)} s total delay`,
  reference: (component: string, requests: number, seconds: number) =>
    `(${component}: ${requests}, ${seconds.toFixed(1)} s)`,
  lastError: (file: string, line: string) => `Last error of ${file}: ${line}`,
  lastOutput: (file: string, line: string) => `Last line of ${file}: ${line}`,
  lastEvent: (event: string) => `Last event: ${event}`,
  lastLine: (line: string) => `Last line of its log: ${line}`,
};

const spanish: typeof english = {
  starting: 'Un clúster nuevo recibe tus archivos',
  noFiles: 'Aún no hay archivos. Escribe tus manifiestos en un archivo cuyo nombre termine en .yaml.',
  noManifests: (files) =>
    `No hay ningún manifiesto en ${files}. Un manifiesto tiene apiVersion y kind, y el nombre de su archivo termina en .yaml, .yml o .json.`,
  refused: (object, problem) => `kubectl apply rechaza ${object}: ${problem}`,
  immutable: (object, file) =>
    `Un objeto que ya existe no puede cambiar ese campo. Ejecuta kubectl delete ${object} y luego kubectl apply -f ${file}.`,
  byteOrderMark: (file) =>
    `${file} empieza con una marca de orden de bytes, que bash toma por un comando: guárdalo como UTF-8 sin BOM.`,
  utf16: (file) => `${file} está guardado como UTF-16, que bash no puede ejecutar: guárdalo como UTF-8 con finales LF.`,
  startFails: (problem) => `No se pudieron poner en marcha tus archivos: ${problem}`,
  scriptFails: (command, status) => `"${command}" terminó con el estado ${status}.`,
  stepFails: (status) => `Un comando de la prueba terminó con el estado ${status}.`,
  stepHangs: (seconds) => `Un comando de la prueba no había terminado después de ${seconds} s.`,
  request: (from, to) => `${from} pidió ${to}.`,
  lost: (lost, sent, allowed, first) =>
    `Se ${plural(lost, 'perdió', 'perdieron')} ${lost} de ${sent} peticiones, y ${allowed === 0 ? 'no debe perderse ninguna' : `el máximo es ${allowed}`}. La primera: ${first}`,
  tooMuchWork: 'La prueba se detuvo porque el clúster tenía mucho más trabajo del que necesita esta etapa.',
  tooLong: (minutes) => `La prueba se detuvo después de ${minutes} minutos del reloj del clúster.`,
  replicas: (object, count) => `${object} pide ${count} pods. Bastan unos pocos.`,
  pod: (object, pod, ready, status) =>
    `${object === `pod/${pod}` ? object : `El pod ${pod} de ${object}`} muestra READY ${ready}, STATUS ${status}.`,
  outOfMemory: 'Su contenedor terminó como OOMKilled: necesita más memoria de la que puede usar.',
  container: (name) => `El problema está en su contenedor ${name}.`,
  initRuns: (name) => `Espera a que termine su init container ${name}.`,
  probeDelay: (seconds) => `La sonda no se ejecuta hasta pasados ${seconds} s.`,
  noImage: (image) => `El registro no tiene la imagen ${image}. Revisa su nombre completo, con el registro y el tag.`,
  limit: (limit) => `Su límite es ${limit}.`,
  bytes: (limit) => `Sin unidad, ${limit} son ${limit} bytes. Escribe ${limit}Mi.`,
  probePath: (path) => `La sonda pide ${path}, y el programa no tiene esa página.`,
  probePort: (port, open) => `La sonda pregunta en el puerto ${port}, pero el contenedor escucha en ${open}.`,
  ownNames: (kind, names) => `Usa el nombre que tu ${kind} tiene en metadata: ${names}.`,
  variable: (typed, right) => `${typed} queda como texto. Kubernetes solo sustituye ${right}, con paréntesis.`,
  noPods: (object) => `${object} no tiene pods.`,
  pending: (object) => `${object} está Pending.`,
  selectsNothing: (object) => `El selector de ${object} no coincide con ningún pod.`,
  podLabels: (object, labels) => `Los pods de ${object} tienen las etiquetas ${labels}.`,
  noWorkload: (service, selector) =>
    `Tus archivos no tienen un Deployment para ${service}, que selecciona pods con ${selector}.`,
  noObject: (kind, name, user) => `Tus archivos no tienen ningún ${kind}, y ${user} necesita uno llamado ${name}.`,
  definedHere: (object) => `Aquí empieza tu ${object}.`,
  otherPort: (object, target, open) =>
    `${object} envía las peticiones al puerto ${target}, pero sus pods escuchan en ${open}.`,
  otherName: (object, wanted) => `Este es ${object}, pero la prueba pide ${wanted}.`,
  twice: (object, place) => `Este ${object} reemplaza al de ${place}. Conserva solo uno de los dos.`,
  noProgram: (file) => `No hay ningún archivo ${file}. Tu programa debe llamarse así.`,
  windowsLineEnds: (file) =>
    `${file} tiene finales de línea de Windows, que bash toma como parte de cada línea. Guárdalo con finales LF.`,
  syntax: (problem) => `bash no puede leer esta línea: ${problem}`,
  unfinishedScript:
    'Para bash, el archivo termina antes de tiempo. Más arriba falta un done, un fi o un cierre de paréntesis o llave.',
  endlessLoop: (file) => `${file} se detuvo porque uno de sus bucles nunca descansa. Ponle un sleep 1.`,
  tooManyCommands: (file, count, seconds) =>
    `${file} se detuvo porque envió al clúster más de ${count} comandos en ${seconds} s. Pon un sleep entre dos vueltas y pide muchos objetos a la vez.`,
  tooMuchOutput: (file) => `${file} se detuvo porque inunda su salida. Imprime una línea solo cuando haga algo.`,
  programEnded: (file, status) => `${file} había terminado con el estado ${status}.`,
  killedAfter: (file, round, command) =>
    `Se mató a ${file} tras su escritura número ${round}${command && ` (${command})`} y se volvió a arrancar.`,
  tooManyRequests: (command, count, seconds) =>
    `Se detuvo ${command} porque envió más de ${count} peticiones en ${seconds} s: espera entre dos rondas o usa un watch.`,
  commandNotFound: (command) => `No se encontró el programa de "${command}": instálalo o indica su ruta en --run.`,
  notExecutable: (command) =>
    `No se puede ejecutar "${command}": dale permiso de ejecución o pon delante su intérprete en --run.`,
  endedEarly: (command, status) =>
    `"${command}" terminó con el estado ${status} antes de su primera petición: ${status === 0 ? 'debe conectarse al clúster de $KUBECONFIG' : 'busca el error en su salida'}.`,
  neverConnected: (command, seconds) =>
    `"${command}" no envió ninguna petición en ${seconds} s: haz que se conecte al clúster de $KUBECONFIG.`,
  waitingForProgram: 'Esperando a que tu programa se conecte',
  longWait: (command, seconds, minutes) =>
    `"${command}" no ha enviado ninguna petición en ${seconds} s. La primera compilación puede tardar minutos, así que la prueba espera hasta ${minutes} min, con el reloj del clúster detenido. Ctrl-C cancela la espera.`,
  notCompiling:
    'Si no se está compilando, detenlo: debe conectarse al clúster de $KUBECONFIG, y puede que esté usando otro.',
  otherCluster: 'Puede que haya usado otro clúster: comprueba que no indique un kubeconfig o un servidor propio.',
  leftFiles: (names, home) =>
    `Tu programa dejó ${nameList(names, 'es', MAX_NAMED_FILES)} en su carpeta personal, ${home}. Lo que haya ahí puede cambiar las pruebas siguientes; borra lo que no deba conservar.`,
  silent: (file, seconds) =>
    `${file} lleva ${seconds} s sin enviar peticiones y no tiene ningún watch abierto: busca la línea en la que se queda colgado o dormido.`,
  onlyWatches: (file, seconds) =>
    `${file} tiene un watch abierto, pero lleva ${seconds} s sin enviar peticiones: mira si se colgó o pasó por alto un cambio.`,
  onlyPrints: (file, seconds, line) =>
    `${file} tiene un watch abierto e imprimió «${line}», pero lleva ${seconds} s sin enviar peticiones: ve los cambios, así que averigua por qué no escribe nada.`,
  silentAfterFailure: (file, seconds) =>
    `La última petición de ${file} falló, y lleva ${seconds} s sin enviar otra: lee esa respuesta más abajo.`,
  waitedForLease: (file, seconds, lease) =>
    `${file} esperó el Lease ${lease} durante ${seconds} s, y no trabaja hasta ser líder: desactiva su elección de líder o usa un Lease que nadie más tenga.`,
  crashed: (file, count, status, error) =>
    `${file} terminó por sí solo durante la prueba, ${count === 1 ? 'con' : `${count} veces, la primera con`} el estado ${status}.${error && ` Su error: ${error}`}`,
  failed: {
    read: (request) => `El API server respondió a una lectura con el error 503: ${request}`,
    write: (request) => `El API server respondió a una escritura con el error 503: ${request}`,
  },
  lateWatch: (resource, seconds) => `El watch de ${resource} llevaba ${seconds} s de retraso.`,
  untested: {
    read: 'No se probaron las lecturas fallidas, porque el programa no envió ninguna en ese momento.',
    write: 'No se probaron las escrituras fallidas, porque el programa no envió ninguna en ese momento.',
  },
  notCaught: (text, seconds) => `No llegó ninguna petición con "${text}" en ${seconds} s.`,
  lastRequests: 'Últimas peticiones:',
  stillOpen: 'sigue abierta',
  unanswered: 'sin respuesta',
  requests: (count) => counted(count, 'petición', 'peticiones'),
  delay: (seconds) => `${seconds.toFixed(1).replace('.', ',')} s de demora total`,
  reference: (component, requests, seconds) =>
    `(${component}: ${requests} y ${seconds.toFixed(1).replace('.', ',')} s)`,
  lastError: (file, line) => `Último error de ${file}: ${line}`,
  lastOutput: (file, line) => `Última línea de ${file}: ${line}`,
  lastEvent: (event) => `Último evento: ${event}`,
  lastLine: (line) => `Última línea de su log: ${line}`,
};

export type TrialSentence = (words: typeof english) => string;

export const said = localizer({ en: english, es: spanish });

export function saidOfFile(file: string, sentence: TrialSentence): PlacedText {
  return { ...said(sentence), mentions: [{ file }] };
}

/** The characters that a sentence quotes of a program's output or request. */
export const MAX_QUOTED = 160;
const MAX_MESSAGE = 260;

export function quoted(what: 'lastEvent' | 'lastLine', line: string | undefined): TrialSentence[] {
  if (line === undefined) return [];
  // Go's errors end with their cause, so the middle is left out.
  const whole = excerpt(line, Number.POSITIVE_INFINITY);
  const end = whole.slice(-MAX_MESSAGE / 2).replace(/^\S* /, '');
  const shown = whole.length > MAX_MESSAGE ? `${excerpt(whole, MAX_MESSAGE / 2)} ${end}` : whole;
  return [(words) => words[what](shown)];
}
