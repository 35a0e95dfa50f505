/** Finds the columns of a table that the flags of its command have asked for. */

/** Flags that add columns with fixed names. */
const addedColumns: readonly (readonly [flag: RegExp, column: RegExp])[] = [
  [/\s(-[aw]?A\w*|--all-namespaces)\b(?!=false)/, /^NAMESPACE$/],
  [/\s--output-watch-events\b/, /^EVENT$/],
  [/\s--containers\b/, /^POD$/],
  [/\s--digests\b/, /^DIGEST$/],
];
/** These flags have a value, as in `-o x`, `-ox`, `-Ao=x` and `--output x`. */
const outputFlag = /\s(?:--output[=\s]|-[Aew]*o=?)\s*([^\s;|&)]+)/g;
const labelFlag = /\s(?:--label-columns[=\s]|-[Aew]*L=?)\s*([^\s;|&)]+)/g;
const fieldFlag = /\s--(?:sort-by|field-selector)[=\s]\s*([^\s;|&)]+)/g;
/** Fields whose column has another name. */
const columnsOfFields: readonly (readonly [field: RegExp, column: RegExp])[] = [
  [/Time(stamp)?$/, /^(AGE|CREATED AT|LAST SEEN)$/],
  [/storage$/, /^CAPACITY$/],
  [/replicas$/i, /^(READY|DESIRED)$/],
];
/** `-o wide` adds its columns after the age, except for these: some of an Event, and the version of a Node. */
const wideOfEvents = /^(SUBOBJECT|SOURCE|FIRST SEEN|COUNT)$/;
const usualAfterAge = 'VERSION';
/** Nobody types `-o wide` to see that these are empty. */
const usuallyEmpty = /^(NOMINATED NODE|READINESS GATES|EXTERNAL-IP|SUBOBJECT)$/;

/**
 * @param command  the command line, with anything around it; empty if it is unknown
 * @returns        indexes into `names`
 */
export function askedColumns(
  command: string,
  names: readonly string[],
  isEmpty: (column: number) => boolean,
): number[] {
  const formats = valuesOf(command, outputFlag);
  if (formats.some((format) => format.startsWith('custom-columns') || /\bps\s/.test(command))) return [...names.keys()];
  const labels = valuesOf(command, labelFlag).map((label) => label.replace(/.*\//, '').toUpperCase());
  const fields = valuesOf(command, fieldFlag).map((field) => field.replace(/(!?=.*|\})$/, ''));
  const age = names.indexOf('AGE');
  const isWide = (name: string, column: number) =>
    (age < 0 ? wideOfEvents.test(name) : column > age && name !== usualAfterAge) &&
    !(usuallyEmpty.test(name) && isEmpty(column));
  const isAsked = (name: string, column: number) =>
    // Only `--show-labels` prints this one, so it needs no command line.
    name === 'LABELS' ||
    labels.includes(name) ||
    addedColumns.some(([flag, added]) => flag.test(command) && added.test(name)) ||
    fields.some((field) => showsField(name, field)) ||
    (formats.includes('wide') && isWide(name, column));
  return names.flatMap((name, column) => (isAsked(name, column) ? [column] : []));
}

/** Splits a list at its commas. */
function valuesOf(command: string, flag: RegExp): string[] {
  const found = command.replace(/['"`]/g, '').matchAll(flag);
  return [...found].flatMap(([, value = '']) => value.split(','));
}

/** `RESTARTS` shows `.status.containerStatuses[0].restartCount`, and `CLUSTER-IP` shows `.spec.clusterIP`. */
function showsField(name: string, field: string): boolean {
  const key = field.replace(/.*\./, '').toUpperCase();
  const stem = name.replace(/\(.*|S$|[^A-Z]/g, '');
  const isNamedAlike = stem !== 'AGE' && (key.startsWith(stem) || key.endsWith(stem));
  return isNamedAlike || columnsOfFields.some(([known, column]) => known.test(field) && column.test(name));
}
