/** Tells the learner what has happened to the files of a project. Plain text. */

import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { describeFolderProblem, type FolderProblem, MAX_BINARY_BYTES } from '../../../../platform/shared-folder.ts';
import { describeFolderNotice, type FolderNotice } from '../../../../shell/laptop/home/folder-reader.ts';
import { fileList } from '../../../../shell/laptop/text/name-list.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { saveWords } from '../save-words.ts';
import type { Refusal } from './changes.ts';

export type ProjectNotice =
  | FolderNotice
  | { readonly kind: 'conflict' | 'older'; readonly path: string; readonly keptAs: string }
  | { readonly kind: 'damaged' | 'newer'; readonly keptAs: string }
  | { readonly kind: 'unsaved'; readonly problem: SaveProblem }
  | { readonly kind: 'refused'; readonly reason: Refusal; readonly paths: readonly string[] }
  | { readonly kind: 'lostFolder'; readonly problem: FolderProblem }
  | { readonly kind: 'folderStays' | 'subfolder' | 'earlierFolder'; readonly path: string }
  | { readonly kind: keyof typeof en.lists; readonly paths: readonly string[] };

export type Notify = (notice: ProjectNotice) => void;

/** More would fill the few rows of a lesson's shell. */
const MAX_NAMED = 8;

const en = {
  conflict: (path: string, keptAs: string) =>
    `${path} was also changed somewhere else. The other version is in ${keptAs}: compare the two, and remove it.`,
  older: (path: string, keptAs: string) => `${path} has the newer of two versions, and ${keptAs} the older one.`,
  refused: (names: string, reason: string) =>
    `Your change to ${names} is not saved, and ends when you leave: ${reason}.`,
  reasons: {
    name: 'a name with a colon or a backslash does not work on every system, so choose another name',
    link: 'the tutor changes no symbolic link and nothing behind one, so do that outside the tutor',
    large: 'the tutor could not read such a large file back, so give it a new name',
    leftOut: 'the tutor never writes into a folder such as .git or node_modules, so choose another place',
    notRead: 'your folder has something of that name that the tutor has not read, so choose another name',
    hidden: 'a project keeps hidden files only with --files, so choose a name without the dot',
    binary: `a project keeps binary files over ${MAX_BINARY_BYTES / 2 ** 10} KiB only with --files`,
    special: 'a project keeps no links, no pipes and no files of which only the size is simulated',
  },
  lostFolder: (path: string) =>
    `Your folder ${path} no longer exists; if you have moved it, open the project with --files and its new path.`,
  folderStays: (path: string) =>
    `Your folder ${path} is unchanged. To get the imported files, open the project without a folder, or with --files and an empty one.`,
  earlierFolder: (path: string) => `Last time you worked in ${path}. Nothing was taken from there.`,
  subfolder: (path: string) => `The files of this project are in ${path}.`,
  lists: {
    copied: (names: string) => `The folder was empty, so your stored files were copied into it: ${names}.`,
    notCopied: (names: string) =>
      `These stored files were not copied to the folder: ${names}. To see them, open the project without it.`,
    savedLate: (names: string) => `The edits that could not be saved last time are now in your folder: ${names}.`,
    own: (names: string) => `The project uses only these files of your folder: ${names}.`,
    sources: (names: string) => `Copied from the projects that you have finished: ${names}.`,
    otherVersions: (names: string) => `Other versions of your files are in ${names}: compare them, and remove them.`,
    exported: (names: string) => `The export contains these files: ${names}.`,
    notExported: (names: string) =>
      `These files are private, unreadable or not the project's, and were left out: ${names}.`,
    unchecked: (names: string) =>
      `These files come from a folder that is gone, where git may have ignored them; check them for secrets before you pass them on: ${names}.`,
    removed: (names: string) => `Removed here, as on the other computer: ${names}.`,
  },
  unread: (problem: string) => `${problem} Meanwhile, the project keeps the files that it last read.`,
  damaged: (keptAs: string) =>
    `The file with your project was damaged, and is kept as ${keptAs}. What its backup held is restored.`,
  newer: (keptAs: string) =>
    `The file with your project comes from a newer version of k8s-descompuesto, and is kept as ${keptAs}. Update this one, and give the file its name back.`,
};

const es: typeof en = {
  conflict: (path, keptAs) =>
    `${path} también se cambió en otro sitio. La otra versión está en ${keptAs}: compara las dos y bórrala.`,
  older: (path, keptAs) => `${path} tiene la más nueva de dos versiones, y ${keptAs}, la más antigua.`,
  refused: (names, reason) => `Tu cambio en ${names} no se guarda y se perderá al salir: ${reason}.`,
  reasons: {
    name: 'un nombre con dos puntos o barra invertida no funciona en todos los sistemas, así que elige otro',
    link: 'el tutor no cambia un enlace simbólico ni lo que hay detrás, así que hazlo fuera del tutor',
    large: 'el tutor no podría volver a leer un archivo tan grande, así que dale un nombre nuevo',
    leftOut: 'el tutor nunca escribe en carpetas como .git o node_modules, así que elige otro lugar',
    notRead: 'tu carpeta tiene algo con ese nombre que el tutor no ha leído, así que elige otro nombre',
    hidden: 'un proyecto solo conserva archivos ocultos con --files, así que elige un nombre sin el punto',
    binary: `un proyecto solo conserva binarios de más de ${MAX_BINARY_BYTES / 2 ** 10} KiB con --files`,
    special: 'un proyecto no conserva enlaces, tuberías ni archivos de los que solo se simula el tamaño',
  },
  lostFolder: (path) => `Tu carpeta ${path} ya no existe; si la moviste, abre el proyecto con --files y su nueva ruta.`,
  folderStays: (path) =>
    `Tu carpeta ${path} no cambió. Para obtener los archivos importados, abre el proyecto sin carpeta, o con --files y una vacía.`,
  earlierFolder: (path) => `La última vez trabajaste en ${path}. No se tomó nada de allí.`,
  subfolder: (path) => `Los archivos de este proyecto están en ${path}.`,
  lists: {
    copied: (names) => `La carpeta estaba vacía, así que se copiaron en ella tus archivos guardados: ${names}.`,
    notCopied: (names) =>
      `Estos archivos guardados no se copiaron a la carpeta: ${names}. Para verlos, abre el proyecto sin ella.`,
    savedLate: (names) => `Los cambios que no se pudieron guardar la última vez ya están en tu carpeta: ${names}.`,
    own: (names) => `El proyecto solo usa estos archivos de tu carpeta: ${names}.`,
    sources: (names) => `Se copió de los proyectos que terminaste: ${names}.`,
    otherVersions: (names) => `Hay otras versiones de tus archivos en ${names}: compáralas y bórralas.`,
    exported: (names) => `La exportación contiene estos archivos: ${names}.`,
    notExported: (names) => `Estos archivos son privados, ilegibles o ajenos al proyecto, y se omitieron: ${names}.`,
    unchecked: (names) =>
      `Estos archivos vienen de una carpeta que ya no está, donde git quizá los ignoraba; revisa si tienen secretos antes de compartirlos: ${names}.`,
    removed: (names) => `Se borró aquí, igual que en el otro equipo: ${names}.`,
  },
  unread: (problem) => `${problem} Mientras tanto, el proyecto conserva los últimos archivos que leyó.`,
  damaged: (keptAs) =>
    `El archivo con tu proyecto estaba dañado y se guardó como ${keptAs}. Se restauró lo que había en su copia de seguridad.`,
  newer: (keptAs) =>
    `El archivo con tu proyecto es de una versión más nueva de k8s-descompuesto y se guardó como ${keptAs}. Actualiza esta y devuélvele su nombre.`,
};

export function describeProjectNotice(notice: ProjectNotice, language: Language): string {
  const words = { en, es }[language];
  const name = (path: string) => fileList([path], language);
  switch (notice.kind) {
    case 'unread':
      return words.unread(describeFolderNotice(notice, language));
    case 'large':
    case 'unreadable':
      return describeFolderNotice(notice, language);
    case 'unsaved':
      return saveWords[language].problem(notice.problem);
    case 'conflict':
    case 'older':
      return words[notice.kind](name(notice.path), name(notice.keptAs));
    case 'damaged':
    case 'newer':
      return words[notice.kind](notice.keptAs);
    case 'refused':
      return words.refused(fileList(notice.paths, language, MAX_NAMED), words.reasons[notice.reason]);
    case 'lostFolder':
      return notice.problem.cause === 'missing'
        ? words.lostFolder(name(notice.problem.path))
        : describeFolderProblem(notice.problem, language);
    case 'folderStays':
    case 'subfolder':
    case 'earlierFolder':
      return words[notice.kind](name(notice.path));
    case 'exported':
      return words.lists.exported(fileList(notice.paths, language, notice.paths.length));
    default:
      return words.lists[notice.kind](fileList(notice.paths, language, MAX_NAMED));
  }
}

/** @param notices  by the project's id */
export function describeProjectNotices(
  notices: ReadonlyMap<string, readonly ProjectNotice[]>,
  language: Language,
): string[] {
  return [...notices].flatMap(([id, own]) => own.map((notice) => `${id}: ${describeProjectNotice(notice, language)}`));
}
