/** What the command line says about the progress file. */
import { type Bilingual, counted } from '../../../../sim/lib/language.ts';

const en = {
  damaged: (path: string, lessons: number, attempts: number) =>
    `${path} is damaged; ${counted(lessons, 'lesson')} and ${counted(attempts, 'attempt')} could be recovered. Open the tutor to repair the file.`,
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
        ? counted(lessons, 'lesson is', 'lessons are')
        : `${counted(lessons, 'lesson')} and ${counted(incidents, 'incident')} are`
    } solved now.`,
};

const es: typeof en = {
  damaged: (path, lessons, attempts) =>
    `${path} está dañado; se pudieron recuperar ${counted(lessons, 'lección', 'lecciones')} y ${counted(attempts, 'intento')}. Abre el tutor para reparar el archivo.`,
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
    `Se unió con lo que había aquí: ya tienes ${counted(lessons, 'lección resuelta', 'lecciones resueltas')}${
      incidents === 0 ? '' : ` y ${counted(incidents, 'incidente resuelto', 'incidentes resueltos')}`
    }.`,
};

export const progressWords: Bilingual<typeof en> = { en, es };
