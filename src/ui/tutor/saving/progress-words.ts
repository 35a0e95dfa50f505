/** What the command line says about the progress file. */
import type { Language } from '../text/language.ts';

const count = (number: number, one: string, many: string) => `${number} ${number === 1 ? one : many}`;

const en = {
  damaged: (path: string, lessons: number, attempts: number) =>
    `${path} is damaged; ${count(lessons, 'lesson', 'lessons')} and ${count(attempts, 'attempt', 'attempts')} could be recovered. Open the tutor to repair the file.`,
  newer: (path: string) => `${path} comes from a newer version of k8s-descompuesto: update this one to read it.`,
  refused: {
    damaged:
      'this progress is damaged or incomplete: copy the whole text that progress export printed. Nothing was changed.',
    newer: 'this progress comes from a newer version of k8s-descompuesto: update this one first. Nothing was changed.',
  },
  usage: 'say progress export, or progress import with the text or a file that holds it.',
  noFile: (file: string) => `there is no file ${file}; give the text or the file that holds it.`,
  tooLong: 'this text is too long for a command line: save it in a file, and give that file to progress import.',
  joined: (lessons: number, incidents: number) =>
    `Joined with what was here: ${
      incidents === 0
        ? count(lessons, 'lesson is', 'lessons are')
        : `${count(lessons, 'lesson', 'lessons')} and ${count(incidents, 'incident', 'incidents')} are`
    } solved now.`,
};

const es: typeof en = {
  damaged: (path, lessons, attempts) =>
    `${path} está dañado; se pudieron recuperar ${count(lessons, 'lección', 'lecciones')} y ${count(attempts, 'intento', 'intentos')}. Abre el tutor para reparar el archivo.`,
  newer: (path) => `${path} es de una versión más nueva de k8s-descompuesto: actualiza esta para leerlo.`,
  refused: {
    damaged:
      'este progreso está dañado o incompleto: copia todo el texto que imprimió progress export. No se cambió nada.',
    newer: 'este progreso es de una versión más nueva de k8s-descompuesto: actualiza esta primero. No se cambió nada.',
  },
  usage: 'escribe progress export, o progress import con el texto o con un archivo que lo contenga.',
  noFile: (file) => `no existe el archivo ${file}; indica el texto o el archivo que lo contiene.`,
  tooLong:
    'este texto es demasiado largo para una línea de comandos: guárdalo en un archivo y pásaselo a progress import.',
  joined: (lessons, incidents) =>
    `Se unió con lo que había aquí: ya tienes ${count(lessons, 'lección resuelta', 'lecciones resueltas')}${
      incidents === 0 ? '' : ` y ${count(incidents, 'incidente resuelto', 'incidentes resueltos')}`
    }.`,
};

export const progressWords: Readonly<Record<Language, typeof en>> = { en, es };
