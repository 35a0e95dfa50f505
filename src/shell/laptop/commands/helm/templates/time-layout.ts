/** Go's layouts for times, which are written as an example time: 2006-01-02 15:04:05. @source go:time/format.go */

import { offsetText, UTC, type Zone } from '../../../../../sim/lib/time/local-time.ts';
import { formatDate } from '../../../../../sim/lib/time/strftime.ts';

const DIRECTIVES: Readonly<Record<string, string>> = {
  January: '%B', Jan: '%b', Monday: '%A', Mon: '%a', 2006: '%Y', _2006: '_%Y', '06': '%y', '01': '%m', 1: '%m', '02': '%d', 2: '%d', _2: '%e',
  '002': '%j', __2: '%j', 15: '%H', '03': '%I', 3: '%I', '04': '%M', 4: '%M', '05': '%S', 5: '%S', PM: '%p', pm: '%p', MST: '%Z',
}; // biome-ignore format: a table reads best as running text

const PARTS =
  /January|Monday|(?:Jan|Mon)(?![a-z])|_?2006|002|0[1-6]|__?2|15|[1-5]|PM|pm|MST|[-Z]07(?:0000|:00:00|00|:00)?|[.,](?:0+|9+)(?!\d)/g;

export function formatGoTime(atMs: number, layout: string, zone: Zone = UTC): string {
  return layout.replace(PARTS, (part) => {
    if (/^[-Z]/.test(part)) {
      if (part.startsWith('Z') && zone.offsetMs === 0) return 'Z';
      const colon = part.includes(':') ? ':' : '';
      return `${offsetText(zone.offsetMs, colon)}${colon}00`.slice(0, part.length);
    }
    if (/^[.,]/.test(part)) {
      const millis = String(Math.floor(atMs) - Math.floor(atMs / 1_000) * 1_000).padStart(3, '0');
      const fraction = `${part[0]}${millis}000000`.slice(0, part.length);
      return part.endsWith('9') ? fraction.replace(/[.,]?0{1,9}$/, '') : fraction;
    }
    const text = formatDate(atMs, DIRECTIVES[part] ?? part, zone);
    if (part === 'pm') return text.toLowerCase();
    if (part === '__2') return String(Number(text)).padStart(3);
    return part.length === 1 ? text.replace(/^0/, '') : text;
  });
}
