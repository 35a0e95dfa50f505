/** Finds the events in kubectl's output, so that their messages can wrap instead of standing off screen. */

/** The columns before an event's message, and the message; a header has none. */
export interface EventRow {
  readonly columns: string;
  readonly message: string;
}

/** Rows are recognized one by one, because `tail` and `grep` drop the header. */
const rows = [
  // kubectl describe: type, reason, age, source.
  /^( {2}(?:Normal|Warning) {2,}\S+ {2,}\S+(?: \(x\d+ over \S+\))? {2,}(?:\S+(?:, \S+)? {2,})?)(\S.*)$/,
  // kubectl get events and kubectl events: namespace, age, type, reason, object.
  /^((?:\S+ {2,})?\S+(?: \(x\d+ over \S+\))? {2,}(?:Normal|Warning) {2,}\S+ {2,}[\w.]+\/\S+ {2,})(\S.*)$/,
  /^( {2}Type +Reason +Age +From +Message| {2}-{4} +-{6} +-{4} +-{4} +-{7})()$/,
  /^((?:NAMESPACE +)?LAST SEEN +TYPE +REASON +OBJECT +MESSAGE)()$/,
];
/** `-o wide` has more columns after the message. */
const wideRow = / {2}\d+ {2,}\S+\.[\da-f]{8,}$/;

/** @returns the lines of events, and the text between them */
export function withEventRows(text: string): (EventRow | string)[] {
  const parts: (EventRow | string)[] = [];
  for (const line of text.split('\n')) {
    const [, columns, message = ''] = rows.map((row) => row.exec(line)).find(Boolean) ?? [];
    const last = parts.at(-1);
    if (columns !== undefined && !wideRow.test(line)) parts.push({ columns, message });
    else if (typeof last === 'string') parts[parts.length - 1] = `${last}\n${line}`;
    else parts.push(line);
  }
  return parts;
}
