/** What a rehearsal says about the settings and tags of other tools. */
import { localizer } from '../../../texts/localized-text.ts';

const english = {
  hiddenSlide: 'this slide is hidden, so it is neither shown nor played',
  hiddenText: 'what begins here is hidden, so it is neither shown nor played',
  hiddenWithoutEnd: (closer: string) => `this has no end, so it hides the rest of the file; close it with ${closer}`,
  included: (what: string) => `${what} includes another file, which is left out; paste its text here`,
  leftOut: (what: string) => `${what} is left out, because only its own tool can show it`,
  unknownSettings: 'these lines are taken for the settings of a slide, and are left out',
  lateCluster: 'the field cluster has no effect here; put it between two lines --- at the top of the file',
  atOnce: (what: string) => `${what} has no effect, here and below: the text of a slide appears at once`,
  notShell: (language: string) =>
    `this ${language} block is shown, but only shell blocks run; remove +exec, and paste its output`,
  hiddenInCommand: 'this hidden line is part of a shown command, so it is shown; hide all of the command, or none',
};

const spanish: typeof english = {
  hiddenSlide: 'esta diapositiva está oculta, así que no se muestra ni se ejecuta',
  hiddenText: 'lo que empieza aquí está oculto, así que no se muestra ni se ejecuta',
  hiddenWithoutEnd: (closer) => `esto no termina, así que oculta el resto del archivo; ciérralo con ${closer}`,
  included: (what) => `${what} incluye otro archivo, que se omite; pega aquí su texto`,
  leftOut: (what) => `${what} se omite, porque solo su propia herramienta puede mostrarlo`,
  unknownSettings: 'estas líneas se toman por los ajustes de una diapositiva y se omiten',
  lateCluster: 'el campo cluster no tiene efecto aquí; ponlo entre dos líneas --- al principio del archivo',
  atOnce: (what) => `${what} no tiene efecto, ni aquí ni más abajo: el texto de una diapositiva aparece de una vez`,
  notShell: (language) =>
    `este bloque ${language} se muestra, pero solo se ejecutan los de shell; quita +exec y pega su salida`,
  hiddenInCommand:
    'esta línea oculta es parte de un comando visible, así que se muestra; oculta todo el comando, o nada de él',
};

export type SlideWords = typeof english;

export const inBoth = localizer({ en: english, es: spanish });
