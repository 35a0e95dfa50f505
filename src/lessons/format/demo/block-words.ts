/** The warnings and notes about the lines of a demo's blocks, and about the blocks that are files. */
import { localizer } from '../../texts/localized-text.ts';

const english = {
  takenForOutput: (first: number, last: number) =>
    `${first === last ? 'this line is' : `lines ${first} to ${last} are`} taken for output, and not played; to play a line, put $ before it`,
  unknownCommand: (name: string) =>
    `this line is not played, because ${name} is no known command; to play it, put $ before it`,
  noValidCommand: 'this line is not played, because the shell cannot parse it; correct it, or put $ before it',
  commentedOut: 'a command is commented out here, and is left out; to show the comment, write it as a sentence',
  afterEndless: 'this line and the rest of its block are not played; give the command above them an end',
  typographic: (signs: string) =>
    `this line has the typographic ${signs}, which neither the shell nor YAML takes for a quote or a hyphen; write ' " or -`,
  noBreakSpace: 'this line has a no-break space, which is played as a space; a real shell needs an ordinary one',
  partOfFile: (name: string) =>
    `this block is only a part of ${name}, so it does not change that file; to change it, show the whole file`,
  editorLeftOut: (name: string) => `this editor is not opened, because the block below it is saved as ${name}`,
  guessedName: (name: string) => `this block is saved as ${name}, which the next command reads`,
  inFolder: (name: string) =>
    `this block differs from ${name} in the demo's folder; the commands use the folder's file`,
  exists: (name: string) =>
    `this block differs from the ${name} that exists by then, which stays; to replace it, write "Save this as ${name}"`,
};

const spanish: typeof english = {
  takenForOutput: (first, last) =>
    `${first === last ? 'esta línea se toma por salida y no se ejecuta' : `las líneas ${first} a ${last} se toman por salida y no se ejecutan`}; para ejecutar una línea, ponle $ delante`,
  unknownCommand: (name) =>
    `esta línea no se ejecuta, porque ${name} no es un comando conocido; para ejecutarla, ponle $ delante`,
  noValidCommand: 'esta línea no se ejecuta, porque la shell no puede analizarla; corrígela, o ponle $ delante',
  commentedOut: 'aquí hay un comando comentado, que se omite; para mostrar el comentario, escríbelo como una frase',
  afterEndless: 'esta línea y el resto de su bloque no se ejecutan; termina el comando que tienen encima',
  typographic: (signs) =>
    `esta línea tiene el signo tipográfico ${signs}, que ni la shell ni YAML toman por comilla o guion; escribe ' " o -`,
  noBreakSpace:
    'esta línea tiene un espacio de no separación, que se ejecuta como espacio; una shell real necesita uno normal',
  partOfFile: (name) =>
    `este bloque es solo una parte de ${name}, así que no cambia ese archivo; para cambiarlo, muestra el archivo entero`,
  editorLeftOut: (name) => `este editor no se abre, porque el bloque que le sigue se guarda como ${name}`,
  guessedName: (name) => `este bloque se guarda como ${name}, que el comando siguiente lee`,
  inFolder: (name) =>
    `este bloque difiere del ${name} de la carpeta de la demo; los comandos usan el archivo de la carpeta`,
  exists: (name) =>
    `este bloque difiere del ${name} que ya existe entonces, y que se conserva; para reemplazarlo, escribe "Guarda esto como ${name}"`,
};

export const aboutBlock = localizer({ en: english, es: spanish });
