/** What the explainer of manifests says, in Markdown. Each sentence follows the name of a line, so it begins in lower case. */
import { localizer } from '../../texts/localized-text.ts';

const english = {
  tab: 'it has a tab. Indent with spaces only.',
  noBreakSpace: 'it has a no-break space, as text from a web page does. Type an ordinary space.',
  fence: 'it is a code fence of Markdown. Remove it.',
  unclosed: 'a quote or a bracket is not closed.',
  unreadable: 'YAML cannot read this line. Write `key: value`, lined up with the fields of its level.',
  dashSpace: 'the dash needs a space after it.',
  colonSpace: (right: string) => `the colon needs a space after it: ${right}.`,
  colon: (right: string) => `a colon follows the key: ${right}.`,
  secondColon: 'it has a second colon. Put each field on its own line, or the value in quotes.',
  notEmpty: (key: string, signs: string) =>
    `${signs} says that ${key} is empty, but lines follow below it. Delete the ${signs}.`,
  needless: (key: string) =>
    `${key} does not belong here. Delete this line, and move its lines left to take its place.`,
  sign: (right: string) => `the value begins with a sign of YAML, so it needs quotes: ${right}.`,
  align: (key: string, other: string, line: number) =>
    `${key} must begin in the same column as ${other} on line ${line}.`,
  inside: (key: string, owner: string, line: number, spaces: number) =>
    `${key} belongs inside ${owner} (line ${line}). Indent it by ${spaces} spaces in all.`,
  leftEdge: (key: string) => `${key} begins at the left edge.`,
  movesAlong: (line: number) => `Move everything down to line ${line} with it.`,
  parents: (key: string, owners: readonly string[]) => `${key} belongs inside ${owners.join(' or ')}.`,
  write: (right: string) => `write ${right}.`,
  kind: (typed: string, right: string) => `there is no kind ${typed}. Write ${right}.`,
  noKind: 'the line `kind:` is missing. It says what the object is, as in `kind: Pod`.',
  version: (kind: string, right: string) => `the kind ${kind} needs ${right}.`,
  secondObject: 'a second object begins here, and would replace the first. Put a line with `---` above it.',
  repeated: (key: string, line: number) => `${key} is on line ${line} too, and only the last one counts. Keep one.`,
  misspelt: (typed: string, meant: string) => `the field is ${meant}, not ${typed}.`,
  noField: (key: string, line: string) => `${key} is no field at that level. ${line} lists the fields.`,
  list: (key: string) => `${key} takes a list. Each item begins with a dash and a space.`,
  item: (key: string) => `an item of ${key} has fields, one on each line.`,
  noList: (key: string) => `${key} takes no list. Remove the dash.`,
  extraDash: (key: string) =>
    `the dash begins a new item. Replace it with a space, so that ${key} belongs to the item above.`,
  nested: (key: string) => `${key} takes \`key: value\` lines, indented below it.`,
  single: (key: string) => `${key} takes a single value, on the same line.`,
  text: (right: string) => `that field takes text, so it needs quotes: ${right}.`,
  number: (key: string) => `${key} takes a whole number, without quotes or a unit.`,
  truth: (key: string) => `${key} takes \`true\` or \`false\`, without quotes.`,
  unquote: (right: string) => `in quotes, a number counts as text. Write ${right}.`,
  unit: (typed: string, right: string) => `Kubernetes does not know the unit in ${typed}. Write ${right}.`,
  quantity: 'write an amount as `128Mi` or `1Gi`, and CPU as `1` or `100m`, without a space.',
  base64: 'this value must be in base64. In a Secret, plain text goes under `stringData` in place of `data`.',
  empty: (key: string) => `${key} is empty. Give it a value, or fields that are indented below it.`,
  required: (field: string) => `${field} is missing.`,
  invalidName: 'use lower-case letters, digits and `-` in that name.',
  selectorMismatch: 'the labels under `selector.matchLabels` must also be under `template.metadata.labels`.',
  noVolumes: (name: string) =>
    `this pod has no \`volumes\`. Put the mount into the manifest that has the volume ${name}, or else add that volume here.`,
  noVolume: (name: string, others: string) =>
    `the pod's \`volumes\` has no volume with the name ${name}${others && `, only ${others}`}.`,
};

const spanish: typeof english = {
  tab: 'tiene un tabulador. La sangría se hace solo con espacios.',
  noBreakSpace: 'tiene un espacio de no separación, como el texto de una página web. Escribe uno normal.',
  fence: 'delimita un bloque de código de Markdown. Quita esta línea.',
  unclosed: 'quedan unas comillas, un corchete o una llave sin cerrar.',
  unreadable: 'YAML no puede leer esta línea. Escribe `clave: valor`, en la columna de los campos de su nivel.',
  dashSpace: 'falta un espacio después del guion.',
  colonSpace: (right) => `falta un espacio tras los dos puntos: ${right}.`,
  colon: (right) => `tras la clave van dos puntos: ${right}.`,
  secondColon: 'tiene dos puntos dos veces. Pon cada campo en su propia línea, o el valor entre comillas.',
  notEmpty: (key, signs) => `${signs} dice que ${key} está vacío, pero debajo siguen líneas. Borra ${signs}.`,
  needless: (key) => `${key} sobra aquí. Borra esta línea y mueve a su columna las que tiene dentro.`,
  sign: (right) => `el valor empieza con un signo de YAML, así que necesita comillas: ${right}.`,
  align: (key, other, line) => `${key} debe empezar en la misma columna que ${other}, en la línea ${line}.`,
  inside: (key, owner, line, spaces) =>
    `${key} va dentro de ${owner} (línea ${line}), con ${spaces} espacios de sangría.`,
  leftEdge: (key) => `${key} va sin sangría.`,
  movesAlong: (line) => `Mueve igual todo hasta la línea ${line}.`,
  parents: (key, owners) => `${key} va dentro de ${owners.join(' o ')}.`,
  write: (right) => `escribe ${right}.`,
  kind: (typed, right) => `no existe el tipo ${typed}. Escribe ${right}.`,
  noKind: 'falta la línea `kind:`. Dice qué es el objeto, como en `kind: Pod`.',
  version: (kind, right) => `el tipo ${kind} necesita ${right}.`,
  secondObject: 'aquí empieza un segundo objeto, que reemplazaría al primero. Pon encima una línea con `---`.',
  repeated: (key, line) => `${key} también está en la línea ${line}, y solo cuenta el último. Deja uno.`,
  misspelt: (typed, meant) => `el campo es ${meant}, no ${typed}.`,
  noField: (key, line) => `${key} no es un campo de ese nivel. Los campos salen con ${line}.`,
  list: (key) => `${key} lleva una lista. Cada elemento empieza con un guion y un espacio.`,
  item: (key) => `un elemento de ${key} lleva campos, uno por línea.`,
  noList: (key) => `${key} no lleva una lista. Quita el guion.`,
  extraDash: (key) =>
    `el guion empieza otro elemento. Cámbialo por un espacio, para que ${key} sea del elemento de arriba.`,
  nested: (key) => `${key} lleva líneas \`clave: valor\` debajo, con sangría.`,
  single: (key) => `${key} lleva un solo valor, en la misma línea.`,
  text: (right) => `ese campo lleva texto, así que necesita comillas: ${right}.`,
  number: (key) => `${key} lleva un número entero, sin comillas ni unidad.`,
  truth: (key) => `${key} lleva \`true\` o \`false\`, sin comillas.`,
  unquote: (right) => `entre comillas, un número cuenta como texto. Escribe ${right}.`,
  unit: (typed, right) => `Kubernetes no conoce la unidad de ${typed}. Escribe ${right}.`,
  quantity: 'las cantidades se escriben `128Mi` o `1Gi`, y la CPU, `1` o `100m`, sin espacios.',
  base64: 'este valor tiene que ir en base64. En un Secret, el texto normal va en `stringData` en vez de `data`.',
  empty: (key) => `${key} está vacío. Dale un valor, o campos con sangría debajo.`,
  required: (field) => `falta ${field}.`,
  invalidName: 'en ese nombre usa minúsculas, dígitos y `-`.',
  selectorMismatch: 'las etiquetas de `selector.matchLabels` tienen que estar también en `template.metadata.labels`.',
  noVolumes: (name) =>
    `este pod no tiene \`volumes\`. Pon el montaje en el manifiesto que tiene el volumen ${name} o, si no hay ninguno, añade aquí el volumen.`,
  noVolume: (name, others) =>
    `en los \`volumes\` del pod no hay ningún volumen llamado ${name}${others && `, solo ${others}`}.`,
};

export type ManifestSentence = (words: typeof english) => string;

/** What to change on one line. */
export interface LineAdvice {
  /** In the file, from 1. */
  readonly line: number;
  readonly sentence: ManifestSentence;
  /** A few lines as they should stand. */
  readonly example?: readonly string[];
}

export const worded = localizer({ en: english, es: spanish });

/** For a place that shows no Markdown, and no line's name before the sentence. */
export function asPlainSentence(markdown: string): string {
  return markdown.replace(/^\p{Ll}/u, (letter) => letter.toUpperCase()).replaceAll('`', '');
}
