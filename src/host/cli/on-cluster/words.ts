/** Texts of `learn --on`. They are apart from the tutor's, because only that command loads them. */

import type { Obstacle } from '../../../lessons/run/real/real-lesson.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';

export interface ConsentFacts {
  readonly context: string;
  readonly server: string;
  readonly namespace: string;
  readonly namespaceLabels: Readonly<Record<string, unknown>>;
  readonly objects: readonly string[];
  readonly commands: readonly string[];
}

const indented = (lines: readonly string[]) => lines.map((line) => `    ${line}\n`).join('');

const labelText = (labels: ConsentFacts['namespaceLabels']) =>
  Object.entries(labels)
    .map(([name, value]) => `${name}=${value}`)
    .join(`\n${' '.repeat(13)}`);

const en = {
  obstacles: {
    machines: 'it breaks or repairs machines, not API objects',
    cluster: 'it needs a cluster with special add-ons or settings',
    outside: 'it reaches beyond its own namespace',
    nodes: 'it depends on the nodes of its cluster',
    script: 'it is set up by more than kubectl and manifests',
    sequence: 'it has several tasks that build on each other',
    images: 'its images exist only in the simulation',
    goals: 'it has no goals that kubectl can check in one namespace',
  } satisfies Record<Obstacle, string>,
  cannot: (lesson: string, why: string) => `${lesson} cannot run on a real cluster, because ${why}.`,
  whichLesson: 'say which lesson to run: learn LESSON --on CONTEXT.',
  able: (lessons: readonly string[]) => `These can: ${lessons.join(', ')}.`,
  alone: (flag: string) => `--on runs one lesson in plain lines: leave out --${flag}.`,
  noKubectl: '--on uses your kubectl, and there is none in PATH. Install it: https://kubernetes.io/docs/tasks/tools/',
  noContext: (name: string, known: readonly string[]) =>
    `your kubeconfig has no context ${JSON.stringify(name)}; ${known.length === 0 ? 'it has none at all' : `it has ${known.join(', ')}`}.`,
  noServer: (name: string) => `the context ${JSON.stringify(name)} names no server; check it with kubectl config view.`,
  noBash: '--on runs your commands in bash, and there is none in PATH. Install it; on Windows, use WSL or Git Bash.',
  otherContext: (found: string) =>
    `in your bash, kubectl ${found === '' ? 'does not find' : `uses the context ${JSON.stringify(found)} instead of`} the lesson's context and namespace, so nothing was created. bash must have kubectl and keep KUBECONFIG: check BASH_ENV, and on Windows start this in Git Bash or inside WSL.`,
  plan: ({
    context,
    server,
    namespace,
    namespaceLabels,
    objects,
    commands,
  }: ConsentFacts) => `This lesson will run on a real cluster.
  Context:   ${context}
  Server:    ${server}
  Creates:   the namespace ${namespace}, and in it ${objects.join(', ')}
  Labels:    ${labelText(namespaceLabels)}
  Runs in that namespace:
${indented(commands)}It changes nothing else, and deletes the namespace at the end, also after Ctrl-C.
`,
  question: 'Go on? [y/N] ',
  declined: 'Nothing was created.',
  preparing: 'Preparing the lesson…',
  failed: (reason: string) => `the lesson could not be prepared: ${reason}`,
  noFault:
    'on this cluster the goals are met from the start, so there is nothing to repair. Leave out --on to use the simulation.',
  intro: (namespace: string, folder: string) =>
    `What you type runs for real, in your shell and with your rights. kubectl uses the namespace ${namespace}. The lesson's files are in ${folder}. The texts describe the simulated cluster, so names of nodes and times differ.`,
  help: 'For the tutor: :next :back :text :goals :wait :hint :peek :quit. A number answers a question. :wait waits until the goals are met.',
  simulatedOnly: (command: string) => `Not run: in the lessons, ${command} belongs to the simulated cluster.`,
  answer: (text: string) => `The answer: ${text}`,
  solution: 'A solution:',
  solved: 'Solved: every goal of this lesson is met. :next goes on, :quit cleans up.',
  lastStep: 'That was the last step. :quit cleans up.',
  deleting: (namespace: string) => `Deleting the namespace ${namespace}…`,
  deleted: (namespace: string) => `The namespace ${namespace} is deleted.`,
  terminating: (namespace: string) =>
    `The namespace ${namespace} is still terminating; the cluster finishes that by itself.`,
  notDeleted: (command: string, reason: string) =>
    `the namespace may still exist (${reason}). Delete it with: ${command}`,
};

export type OnClusterText = typeof en;

const es: OnClusterText = {
  obstacles: {
    machines: 'rompe o repara máquinas, no objetos de la API',
    cluster: 'necesita un clúster con complementos o ajustes especiales',
    outside: 'actúa fuera de su propio namespace',
    nodes: 'depende de los nodos de su clúster',
    script: 'se prepara con algo más que kubectl y manifiestos',
    sequence: 'tiene varias tareas que se apoyan unas en otras',
    images: 'sus imágenes solo existen en la simulación',
    goals: 'no tiene objetivos que kubectl pueda comprobar en un solo namespace',
  },
  cannot: (lesson, why) => `${lesson} no puede ejecutarse en un clúster real, porque ${why}.`,
  whichLesson: 'indica qué lección ejecutar: learn LECCIÓN --on CONTEXTO.',
  able: (lessons) => `Estas sí pueden: ${lessons.join(', ')}.`,
  alone: (flag) => `--on ejecuta una lección en líneas de texto: quita --${flag}.`,
  noKubectl: '--on usa tu kubectl, y no hay ninguno en PATH. Instálalo: https://kubernetes.io/docs/tasks/tools/',
  noContext: (name, known) =>
    `tu kubeconfig no tiene el contexto ${JSON.stringify(name)}; ${known.length === 0 ? 'no tiene ninguno' : `tiene ${known.join(', ')}`}.`,
  noServer: (name) =>
    `el contexto ${JSON.stringify(name)} no indica ningún servidor; revísalo con kubectl config view.`,
  noBash: '--on ejecuta tus comandos en bash, y no hay ninguno en PATH. Instálalo; en Windows, usa WSL o Git Bash.',
  otherContext: (found) =>
    `en tu bash, kubectl ${found === '' ? 'no encuentra' : `usa el contexto ${JSON.stringify(found)} y no`} el contexto y el namespace de la lección, así que no se creó nada. bash debe tener kubectl y conservar KUBECONFIG: revisa BASH_ENV, y en Windows ejecuta esto en Git Bash o dentro de WSL.`,
  plan: ({
    context,
    server,
    namespace,
    namespaceLabels,
    objects,
    commands,
  }) => `Esta lección se ejecutará en un clúster real.
  Contexto:  ${context}
  Servidor:  ${server}
  Crea:      el namespace ${namespace} y, dentro de él, ${objects.join(', ')}
  Etiquetas: ${labelText(namespaceLabels)}
  Ejecuta en ese namespace:
${indented(commands)}No cambia nada más, y borra el namespace al final, también después de Ctrl-C.
`,
  question: '¿Continuar? [s/N] ',
  declined: 'No se creó nada.',
  preparing: 'Preparando la lección…',
  failed: (reason) => `no se pudo preparar la lección: ${reason}`,
  noFault:
    'en este clúster los objetivos se cumplen desde el principio, así que no hay nada que reparar. Quita --on para usar la simulación.',
  intro: (namespace, folder) =>
    `Lo que escribas se ejecuta de verdad, en tu shell y con tus permisos. kubectl usa el namespace ${namespace}. Los archivos de la lección están en ${folder}. Los textos describen el clúster simulado, así que los nombres de los nodos y las horas son otros.`,
  help: 'Para el tutor: :next :back :text :goals :wait :hint :peek :quit. Un número responde a una pregunta. :wait espera a que se cumplan los objetivos.',
  simulatedOnly: (command) => `No se ejecutó: en las lecciones, ${command} pertenece al clúster simulado.`,
  answer: (text) => `La respuesta: ${text}`,
  solution: 'Una solución:',
  solved: 'Resuelto: se cumplen todos los objetivos de esta lección. Con :next se sigue, con :quit se limpia todo.',
  lastStep: 'Ese fue el último paso. Con :quit se limpia todo.',
  deleting: (namespace) => `Borrando el namespace ${namespace}…`,
  deleted: (namespace) => `El namespace ${namespace} está borrado.`,
  terminating: (namespace) => `El namespace ${namespace} todavía se está borrando; el clúster lo termina por sí solo.`,
  notDeleted: (command, reason) => `puede que el namespace aún exista (${reason}). Bórralo con: ${command}`,
};

export const ON_CLUSTER_TEXT: Bilingual<OnClusterText> = { en, es };
