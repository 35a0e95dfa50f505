/** The words around the user's own editor. */

import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  aboutVi:
    'vi opens now.\n  Save and leave:          Esc, then :wq and Enter\n  Leave without saving:    Esc, then :q! and Enter\nvi runs on your real computer, with a copy of the file.\n:w NAME saves into the simulation; a path with /, ~ or .. in front does not.\nPress Enter to open it. ',
  leftOut: (copy: string) => `Links, binary files, and too large or too many files are not copied back: ${copy}.`,
  noNano: (command: string) => `nano is not installed, so ${command} opens.`,
  refused: (copy: string) => `The machine could not write the file. Your text is kept in ${copy}.`,
  missing: (command: string) => `${command} is not installed here. Set EDITOR to an editor you have, such as nano.`,
  failed: (command: string) => `${command} ended with an error. Only what it had saved is kept.`,
  instant: (command: string) =>
    `${command} came back at once. If it opens a window, it needs to wait: EDITOR="code --wait".`,
  noCopy: (folder: string) =>
    `Your editor needs a copy in ${folder}, which cannot be written. Free some space, or set XDG_STATE_HOME to another folder.`,
};

export type OutsideEditorWords = typeof english;

const spanish: OutsideEditorWords = {
  aboutVi:
    'Ahora se abre vi.\n  Guardar y salir:      Esc, luego :wq y Enter\n  Salir sin guardar:    Esc, luego :q! y Enter\nvi corre en tu equipo real, con una copia del archivo.\n:w NOMBRE guarda en la simulación; una ruta que empieza por /, ~ o .. no.\nPulsa Enter para abrirlo. ',
  leftOut: (copy) => `No se copian enlaces, binarios ni archivos demasiado grandes o numerosos: ${copy}.`,
  noNano: (command) => `nano no está instalado, así que se abre ${command}.`,
  refused: (copy) => `La máquina no pudo escribir el archivo. Tu texto queda en ${copy}.`,
  missing: (command) => `Aquí no hay ${command}. Pon en EDITOR un editor que tengas, como nano.`,
  failed: (command) => `${command} terminó con un error. Solo se conserva lo que ya había guardado.`,
  instant: (command) => `${command} volvió enseguida. Si abre una ventana, tiene que esperar: EDITOR="code --wait".`,
  noCopy: (folder) =>
    `Tu editor necesita una copia en ${folder}, y ahí no se puede escribir. Libera espacio, o pon otra carpeta en XDG_STATE_HOME.`,
};

export const outsideEditorWords: Bilingual<OutsideEditorWords> = { en: english, es: spanish };
