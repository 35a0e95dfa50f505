/** The warnings about the text of a demo. Each says what is wrong, then after a semicolon what to do. */
import { localizer } from '../../texts/localized-text.ts';

const english = {
  note: 'note',
  tooLarge: (kilobytes: number) => `is larger than ${kilobytes} kB; split it into several demos`,
  tooLargeWithImages: (mebibytes: number) =>
    `is larger than ${mebibytes} MiB; if it has embedded images, make each smaller than 1 MiB`,
  tooManyLines: (most: number) => `has more than ${most} lines; split it into several demos`,
  lineTooLong: (most: number) => `this line has more than ${most} characters; put its data into a file`,
  unreadable: 'cannot be read; check that it exists, and that you may read it',
  noDemo: 'is no demo; name a Markdown file, a shell script or a folder of lessons',
  empty: 'is empty; write a heading and a shell block',

  notPlayed: 'this block looks like commands, but is not played; to play it, put it between ```sh and ```',
  blockWithoutEnd: (fence: string) =>
    `this block has no end; close it with ${fence}, and indent all its lines like the first`,
  quotedBlock: 'this block is indented as quoted code, so it is shown and not played; to play it, indent it less',
  blockBeforeNext: (fence: string) => `this block has no end before the next one; close it with ${fence}`,
  commandWithoutEnd: 'this command has no end, so it is not played; close its quote, bracket or here-document',
  commandTooDeep: 'this command has too much nesting, so it is not played; move its inner parts into functions',
  noVote: (most: number) => `this list is shown as text; a vote has 2 to ${most} boxes, and exactly one is ticked`,
  unknownField: (name: string, meant: string) => `the field ${name} has no effect, did you mean ${meant}?`,
  answersNothing: 'this directive answers no vote; put it once into a step that comes after the vote',

  aboveHeading: 'this directive hides the first commands of the next step; put it directly above their block',
  hidesNothing: 'this directive hides no command; put it directly above a block of commands',
  onlyHidden: 'the block below this directive has no commands, so it is left out; put the directive above commands',
  takenForDirective: (spelling: string) =>
    `this comment is taken for ${spelling}; write exactly that, or begin the note differently`,
  almostDirective: (spelling: string) =>
    `this comment is a note, and no directive; did you mean ${spelling} by itself?`,
  directiveInCode: (spelling: string) => `${spelling} has no effect among commands; put it above a block of Markdown`,

  commentWithoutEnd: (closer: string) =>
    `this comment has no end, so it hides the rest of its step; close it with ${closer}`,
  commentBeforeNext: 'this comment has no end before the next one, so it hides all between them; close it with -->',
  beginsNote: 'this line begins a speaker note, as in reveal.js; to show it write **Note:**, or else use <!-- -->',
  longNote: (last: number) =>
    `this line begins a speaker note, which hides all up to line ${last}; to show it write **Note:**, or else write Note: on a line of its own`,
  blockInNote: 'this block is in a speaker note, so it is not played; to play it, move it above the note',
};

const spanish: typeof english = {
  note: 'nota',
  tooLarge: (kilobytes) => `ocupa más de ${kilobytes} kB; divídelo en varias demos`,
  tooLargeWithImages: (mebibytes) =>
    `ocupa más de ${mebibytes} MiB; si tiene imágenes incrustadas, reduce cada una a menos de 1 MiB`,
  tooManyLines: (most) => `tiene más de ${most} líneas; divídelo en varias demos`,
  lineTooLong: (most) => `esta línea tiene más de ${most} caracteres; pon sus datos en un archivo`,
  unreadable: 'no se puede leer; comprueba que existe y que tienes permiso para leerlo',
  noDemo: 'no es una demo; indica un archivo Markdown, un script de shell o una carpeta de lecciones',
  empty: 'está vacío; escribe un encabezado y un bloque de shell',

  notPlayed: 'este bloque parece tener comandos, pero no se ejecuta; para ejecutarlo, ponlo entre ```sh y ```',
  blockWithoutEnd: (fence) =>
    `este bloque no termina; ciérralo con ${fence}, y sangra todas sus líneas como la primera`,
  quotedBlock:
    'este bloque tiene la sangría del código citado, así que se muestra y no se ejecuta; para ejecutarlo, reduce su sangría',
  blockBeforeNext: (fence) => `este bloque no termina antes del siguiente; ciérralo con ${fence}`,
  commandWithoutEnd: 'este comando no termina, así que no se ejecuta; cierra sus comillas, paréntesis o here-document',
  commandTooDeep: 'este comando tiene demasiados niveles, así que no se ejecuta; pasa sus partes internas a funciones',
  noVote: (most) => `esta lista se muestra como texto; una votación tiene de 2 a ${most} casillas, y solo una marcada`,
  unknownField: (name, meant) => `el campo ${name} no tiene efecto; ¿quisiste decir ${meant}?`,
  answersNothing: 'esta directiva no responde ninguna votación; ponla una vez en un paso posterior a la votación',

  aboveHeading: 'esta directiva oculta los primeros comandos del paso siguiente; ponla justo encima de su bloque',
  hidesNothing: 'esta directiva no oculta ningún comando; ponla justo encima de un bloque de comandos',
  onlyHidden: 'el bloque bajo esta directiva no tiene comandos, así que se omite; pon la directiva encima de comandos',
  takenForDirective: (spelling) =>
    `este comentario se toma por ${spelling}; escribe exactamente eso, o empieza la nota de otra forma`,
  almostDirective: (spelling) => `este comentario es una nota, no una directiva; ¿quisiste decir solo ${spelling}?`,
  directiveInCode: (spelling) => `${spelling} no tiene efecto entre comandos; ponlo encima de un bloque de Markdown`,

  commentWithoutEnd: (closer) =>
    `este comentario no termina, así que oculta el resto de su paso; ciérralo con ${closer}`,
  commentBeforeNext:
    'este comentario no termina antes del siguiente, así que oculta todo lo que hay entre ambos; ciérralo con -->',
  beginsNote:
    'esta línea empieza una nota del orador, como en reveal.js; para mostrarla escribe **Note:**, o si no usa <!-- -->',
  longNote: (last) =>
    `esta línea empieza una nota del orador, que oculta todo hasta la línea ${last}; para mostrarla escribe **Note:**, o si no escribe Note: solo en su línea`,
  blockInNote:
    'este bloque está en una nota del orador, así que no se ejecuta; para ejecutarlo, ponlo antes de la nota',
};

export const inBoth = localizer({ en: english, es: spanish });
