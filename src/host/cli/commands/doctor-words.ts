/** What `doctor` says. */
import { type Bilingual, counted } from '../../../sim/lib/language.ts';

const en = {
  good: 'ok',
  bad: 'BAD',
  names: {
    node: 'node',
    terminal: 'terminal',
    mouse: 'mouse',
    colour: 'colour',
    characters: 'characters',
    language: 'language',
    saveFile: 'save file',
    cache: 'cache',
    examples: 'examples',
  },
  reportAt: (address: string) => `Report bugs at ${address}`,
  colourOn: 'on',
  colourOff: 'off (NO_COLOR, FORCE_COLOR=0, CLICOLOR=0, TERM=dumb or no terminal)',
  otherRuntime: (name: string, node: string) => `${name}, which imitates Node ${node}`,
  noMouse: 'none, and pasted text is not marked: on Windows, both need Node 22.17, or 24.2 or newer',
  unicode: (sample: string) => `UTF-8: ${sample} (boxes or "?" here? Set K8SD_ASCII=1)`,
  ascii: 'ASCII only (K8SD_ASCII, TERM=linux, or the locale is not UTF-8)',
  noTerminal: 'none (input or output is redirected): only the tutor needs one',
  dumbTerminal: 'TERM=dumb cannot move the cursor, so the tutor prints plain lines',
  assumedSize: ', assumed: the terminal does not report its size',
  small: ': lesson steps need more pages; 80×24 is recommended',
  tooSmall: ': at least 40×10 is needed',
  unwritable: (path: string) => `${path} cannot be written: set XDG_STATE_HOME to a writable directory`,
  noneYet: (path: string) => `${path} (none yet)`,
  newer: (path: string) => `${path} comes from a newer version; the tutor will rename it and start a new one`,
  damaged: (path: string) => `${path} is damaged; the tutor will rename it and recover what it can`,
  cache: (folder: string, clusters: number, megabytes: string, most: number) =>
    `${folder} (${counted(clusters, 'cluster')}, ${megabytes} of ${most} MB); K8SD_NO_CACHE=1 turns it off`,
  noCheckout: (folder: string) => `K8SD_EXAMPLES=${folder} is not a checkout of github.com/kubernetes/website`,
  cacheOff: 'off (K8SD_NO_CACHE, or no home folder): clusters and lessons start more slowly',
  cacheUnwritable: (folder: string) =>
    `${folder} cannot be written, so clusters and lessons start more slowly: set XDG_CACHE_HOME to a writable directory`,
};

export type DoctorText = typeof en;

const es: DoctorText = {
  good: 'ok',
  bad: 'MAL',
  names: {
    node: 'node',
    terminal: 'terminal',
    mouse: 'ratón',
    colour: 'color',
    characters: 'caracteres',
    language: 'idioma',
    saveFile: 'progreso',
    cache: 'caché',
    examples: 'ejemplos',
  },
  reportAt: (address) => `Informa de los errores en ${address}`,
  colourOn: 'activado',
  colourOff: 'desactivado (NO_COLOR, FORCE_COLOR=0, CLICOLOR=0, TERM=dumb o sin terminal)',
  otherRuntime: (name, node) => `${name}, que imita a Node ${node}`,
  noMouse: 'no hay, y el texto pegado no llega marcado: en Windows, ambos necesitan Node 22.17, o 24.2 o posterior',
  unicode: (sample) => `UTF-8: ${sample} (¿cuadros o "?"? Pon K8SD_ASCII=1)`,
  ascii: 'solo ASCII (K8SD_ASCII, TERM=linux, o la configuración regional no es UTF-8)',
  noTerminal: 'ninguna (la entrada o la salida está redirigida): solo el tutor la necesita',
  dumbTerminal: 'TERM=dumb no puede mover el cursor, así que el tutor escribe líneas simples',
  assumedSize: ', supuesto: la terminal no indica su tamaño',
  small: ': los pasos ocupan más páginas; se recomienda 80×24',
  tooSmall: ': hace falta al menos 40×10',
  unwritable: (path) => `no se puede escribir ${path}: pon en XDG_STATE_HOME un directorio con permiso de escritura`,
  noneYet: (path) => `${path} (aún no existe)`,
  newer: (path) => `${path} es de una versión más nueva; el tutor lo renombrará y creará uno nuevo`,
  damaged: (path) => `${path} está dañado; el tutor lo renombrará y recuperará lo que pueda`,
  cache: (folder, clusters, megabytes, most) =>
    `${folder} (${counted(clusters, 'clúster', 'clústeres')}, ${megabytes} de ${most} MB); K8SD_NO_CACHE=1 la desactiva`,
  noCheckout: (folder) => `K8SD_EXAMPLES=${folder} no es una copia de github.com/kubernetes/website`,
  cacheOff: 'desactivada (K8SD_NO_CACHE, o sin carpeta personal): los clústeres y las lecciones tardan más en abrir',
  cacheUnwritable: (folder) =>
    `no se puede escribir en ${folder}, así que los clústeres y las lecciones tardan más en abrir: pon en XDG_CACHE_HOME un directorio con permiso de escritura`,
};

export const doctorText: Bilingual<DoctorText> = { en, es };
