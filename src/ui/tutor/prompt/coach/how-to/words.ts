/** The answers to "How do I …?". */
import type { Bilingual } from '../../../../../sim/lib/language.ts';

const english = {
  form: (forms: readonly string[]) => `Use ${forms.join(', then ')}.`,
  placeholders: 'Replace the words in capitals.',
  laterHere: 'This lesson comes to that later.',
  elsewhere: (title: string) => `The lesson “${title}” teaches that.`,
  nowhere: (command: string) => `No lesson teaches that. \`${command} --help\` describes it.`,
  unknown: 'I know no single command for that.',
  hint: 'For this task, type `hint`.',
  commands: '`help commands` lists the commands.',
  step: 'The line above the prompt says what to do now.',
  placeholder: (name: string) => name,
};

const SPANISH_PLACEHOLDERS: Readonly<Record<string, string>> = {
  COMMAND: 'COMANDO', CONTAINER: 'CONTENEDOR', FIELD: 'CAMPO', FILE: 'ARCHIVO', IMAGE: 'IMAGEN', KEY: 'CLAVE', KIND: 'TIPO', NAME: 'NOMBRE', NODE: 'NODO',
  PATH: 'RUTA', PORT: 'PUERTO', SCHEDULE: 'HORARIO', TEXT: 'TEXTO', UNIT: 'UNIDAD', USER: 'USUARIO', VALUE: 'VALOR', VERB: 'VERBO',
}; // biome-ignore format: a table reads best as running text

const spanish: typeof english = {
  form: (forms) => `Usa ${forms.join(' y luego ')}.`,
  placeholders: 'Sustituye lo que va en mayúsculas.',
  laterHere: 'Esta lección llega a eso más adelante.',
  elsewhere: (title) => `Eso lo enseña la lección «${title}».`,
  nowhere: (command) => `Ninguna lección lo enseña. \`${command} --help\` lo describe.`,
  unknown: 'No conozco un solo comando que haga eso.',
  hint: 'Para esta tarea, escribe `pista`.',
  commands: 'Con `ayuda comandos` ves los comandos.',
  step: 'La línea sobre el prompt dice qué hacer ahora.',
  placeholder: (name) => SPANISH_PLACEHOLDERS[name] ?? name,
};

export const howToWords: Bilingual<typeof english> = { en: english, es: spanish };
