/** What a terminal shows in the place of an image, and what a rehearsal says about one. */
import { localizer } from '../../../texts/localized-text.ts';

const english = {
  notInTerminal: 'A terminal cannot show this image',
  onlyInBrowser: (name: string) => `a terminal cannot show the image ${name}; --browser shows it`,
  notShown: (name: string, why: string) => `the image ${name} is not shown, because ${why}`,
  causes: {
    remote: "nothing is fetched from the network; to show it, save it in the demo's folder",
    missing: "there is no such file; write its path from the demo's folder",
    outside: "it is outside the demo's folder; copy it into that folder",
    link: "a link to a folder, or one that leads out, is not followed; copy the image into the demo's folder",
    leftOut: 'folders such as .git and node_modules are never read; copy it into another folder',
    private: 'files that are hidden, git-ignored or readable only by you are private; use a copy that is none of these',
    large: 'the limit is 1 MiB for one image, and 16 MiB for all; use a smaller file',
    noImage: 'it is no PNG, JPEG, GIF, WebP, AVIF or SVG; convert it to one of these',
  },
};

const spanish: typeof english = {
  notInTerminal: 'Una terminal no puede mostrar esta imagen',
  onlyInBrowser: (name) => `una terminal no puede mostrar la imagen ${name}; --browser la muestra`,
  notShown: (name, why) => `la imagen ${name} no se muestra, porque ${why}`,
  causes: {
    remote: 'no se descarga nada de la red; para mostrarla, guárdala en la carpeta de la demo',
    missing: 'ese archivo no existe; escribe su ruta desde la carpeta de la demo',
    outside: 'está fuera de la carpeta de la demo; cópiala a esa carpeta',
    link: 'no se sigue un enlace a una carpeta, ni uno que lleva afuera; copia la imagen a la carpeta de la demo',
    leftOut: 'nunca se leen carpetas como .git y node_modules; cópiala a otra carpeta',
    private:
      'los archivos ocultos, ignorados por git o que solo tú puedes leer son privados; usa una copia que no lo sea',
    large: 'el límite es 1 MiB por imagen, y 16 MiB entre todas; usa un archivo más pequeño',
    noImage: 'no es PNG, JPEG, GIF, WebP, AVIF ni SVG; conviértela a uno de esos formatos',
  },
};

export type ImageProblem = keyof typeof english.causes;

export const inBoth = localizer({ en: english, es: spanish });
