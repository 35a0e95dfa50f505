/** Scalar functions. @source https://dev.mysql.com/doc/refman/9.4/en/functions.html, https://www.postgresql.org/docs/18/functions.html */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { pow } from '../../lib/engine/more-math.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { utf8Bytes } from '../../lib/utf8.ts';
import { readTimestamp } from '../../sh/tools/time/parse-date.ts';
import { disconnect } from './clients.ts';
import { calculate, rescale } from './decimal.ts';
import { notSimulated, unknownVariable } from './errors.ts';
import { checkedLength } from './limits.ts';
import type { Dialect, Value } from './parse/syntax.ts';
import { nextRandom, type Session } from './session.ts';
import { compare, isDecimal, textOf, toDecimal, toNumber } from './values.ts';

type SqlFunction = (args: readonly Value[], session: Session) => Value;

/** Returns NULL if an argument is NULL. */
const strict =
  (run: SqlFunction): SqlFunction =>
  (args, session) =>
    args.includes(null) ? null : run(args, session);

const onText = (run: (text: string, ...others: readonly string[]) => Value): SqlFunction =>
  strict((args, { facts }) => {
    const [first = '', ...others] = args.map((arg) => textOf(arg, facts.dialect));
    return run(first, ...others);
  });

function substring([text, from, length]: readonly Value[], dialect: Dialect): Value {
  const letters = [...textOf(text!, dialect)];
  const at = toNumber(from ?? 1);
  const start = at > 0 ? at - 1 : dialect === 'mysql' && at < 0 ? letters.length + at : 0;
  const end = length === undefined ? letters.length : start + toNumber(length);
  return letters.slice(Math.max(0, start), Math.max(0, end)).join('');
}

function round([value, digits = 0]: readonly Value[]): Value {
  const scaled = rescale(toDecimal(value!), Math.max(0, toNumber(digits)));
  return isDecimal(value!) || toNumber(digits) > 0 ? scaled : toNumber(scaled);
}

function roundTowards(value: Value, towards: 1 | -1): Value {
  const decimal = toDecimal(value);
  const cut = { units: decimal.units / 10n ** BigInt(decimal.scale), scale: 0 };
  const rest = calculate(decimal, '-', cut, 0)!.units;
  const isOff = towards > 0 ? rest > 0n : rest < 0n;
  const result = isOff ? { units: cut.units + BigInt(towards), scale: 0 } : cut;
  return isDecimal(value) ? result : toNumber(result);
}

const extreme =
  (sign: 1 | -1): SqlFunction =>
  (args, { facts: { dialect } }) => {
    const known = args.filter((arg) => arg !== null);
    if (known.length === 0 || (dialect === 'mysql' && known.length < args.length)) return null;
    return known.reduce((best, value) => (compare(value, best, dialect) * sign > 0 ? value : best));
  };

const now: SqlFunction = (_args, { nowMs, facts: { dialect } }) =>
  dialect === 'mysql'
    ? formatDate(nowMs, '%F %T')
    : `${formatDate(nowMs, '%F %T')}.${String(nowMs % 1_000).padStart(3, '0')}+00`;
const today: SqlFunction = (_args, { nowMs }) => formatDate(nowMs, '%F');

const epochMs = (value: Value): number => readTimestamp(String(value).replace(/\+00$/, ''), 0) ?? 0;

/** Specifiers of MySQL's DATE_FORMAT that strftime names differently. */
const DATE_LETTERS: Readonly<Record<string, string>> = {
  i: 'M',
  s: 'S',
  M: 'B',
  W: 'A',
  h: 'I',
  f: 'N',
  c: 'm',
  k: 'k',
};

const datePart = (format: string): SqlFunction =>
  strict(([value = null]) => Number(formatDate(epochMs(value), format)));

/** Longer than any simulation runs, and still a safe integer in microseconds. */
const MAX_SLEEP_SECONDS = 1e9;

function sleep([seconds = 0]: readonly Value[], session: Session, result: Value): Value {
  session.pauseMs += Math.round(Math.min(MAX_SLEEP_SECONDS, Math.max(0, toNumber(seconds))) * 1_000);
  return result;
}

function uuid(session: Session): string {
  const digits = Array.from({ length: 32 }, () => Math.floor(nextRandom(session) * 16).toString(16)).join('');
  return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-a${digits.slice(17, 20)}-${digits.slice(20)}`;
}

/** Sets the counter of a serial column. As in PostgreSQL, a rollback does not undo it. */
function setSequence([name = '', value = 1, isUsed = true]: readonly Value[], { store, database }: Session): Value {
  const sequence = String(name).replace(/^public\./, '');
  const table = [...(store.databases.get(database)?.tables.values() ?? [])].find((each) =>
    each.columns.some((column) => column.isCounted && `${each.name}_${column.name}_seq` === sequence),
  );
  if (table === undefined) throw notSimulated(`the sequence ${sequence}, which belongs to no column`);
  table.counter.next = toNumber(value) + (isUsed === false ? 0 : 1);
  return value;
}

const COMMON: Readonly<Record<string, SqlFunction>> = {
  ABS: strict(([value = 0]) => {
    const decimal = toDecimal(value);
    const positive = { ...decimal, units: decimal.units < 0n ? -decimal.units : decimal.units };
    return isDecimal(value) ? positive : toNumber(positive);
  }),
  CEIL: strict(([value = 0]) => roundTowards(value, 1)),
  CEILING: strict(([value = 0]) => roundTowards(value, 1)),
  CHAR_LENGTH: onText((text) => [...text].length),
  COALESCE: (args) => args.find((arg) => arg !== null) ?? null,
  CONCAT_WS: ([separator = null, ...parts], { facts: { dialect } }) =>
    separator === null
      ? null
      : parts
          .filter((arg) => arg !== null)
          .map((arg) => textOf(arg, dialect))
          .join(textOf(separator, dialect)),
  CURRENT_DATE: today,
  CURRENT_TIMESTAMP: now,
  FLOOR: strict(([value = 0]) => roundTowards(value, -1)),
  GREATEST: extreme(1),
  LEAST: extreme(-1),
  LEFT: strict(([text = '', count = 0], { facts: { dialect } }) =>
    [...textOf(text, dialect)].slice(0, toNumber(count)).join(''),
  ),
  LOCALTIME: now,
  LOCALTIMESTAMP: now,
  LOWER: onText((text) => text.toLowerCase()),
  LPAD: onText((text, length, filler = ' ') =>
    text.slice(0, Number(length)).padStart(checkedLength(Number(length)), filler),
  ),
  LTRIM: onText((text) => text.trimStart()),
  MOD: strict(([a = 0, b = 0]) => {
    const rest = calculate(toDecimal(a), '%', toDecimal(b), 0) ?? null;
    return rest === null || isDecimal(a) || isDecimal(b) ? rest : toNumber(rest);
  }),
  NOW: now,
  NULLIF: ([a = null, b = null], { facts: { dialect } }) =>
    a !== null && b !== null && compare(a, b, dialect) === 0 ? null : a,
  POWER: strict(([a = 0, b = 0]) => pow(toNumber(a), toNumber(b))),
  REPEAT: onText((text, count) => {
    checkedLength(text.length * Number(count));
    return text.repeat(Math.max(0, Number(count)));
  }),
  REPLACE: onText((text, from = '', to = '') => (from === '' ? text : text.replaceAll(from, to))),
  REVERSE: onText((text) => [...text].reverse().join('')),
  RIGHT: strict(([text = '', count = 0], { facts: { dialect } }) => {
    const letters = [...textOf(text, dialect)];
    return letters.slice(Math.max(0, letters.length - toNumber(count))).join('');
  }),
  ROUND: strict(round),
  RPAD: onText((text, length, filler = ' ') =>
    text.slice(0, Number(length)).padEnd(checkedLength(Number(length)), filler),
  ),
  RTRIM: onText((text) => text.trimEnd()),
  SQRT: strict(([value = 0]) => Math.sqrt(toNumber(value))),
  SUBSTR: strict((args, { facts }) => substring(args, facts.dialect)),
  SUBSTRING: strict((args, { facts }) => substring(args, facts.dialect)),
  TRIM: onText((text) => text.trim()),
  UPPER: onText((text) => text.toUpperCase()),
};

const MYSQL: Readonly<Record<string, SqlFunction>> = {
  CONCAT: onText((...texts) => texts.join('')),
  CONNECTION_ID: (_args, { id }) => id,
  CURDATE: today,
  CURRENT_USER: (_args, { account }) => account,
  CURTIME: (_args, { nowMs }) => formatDate(nowMs, '%T'),
  DATABASE: (_args, { database }) => (database === '' ? null : database),
  DATE: onText((text) => text.slice(0, 10)),
  DATE_FORMAT: strict(([date = '', format = '']) =>
    formatDate(
      epochMs(date),
      String(format).replace(/%([a-zA-Z])/g, (all, letter: string) => `%${DATE_LETTERS[letter] ?? all[1]}`),
    ),
  ),
  DAY: datePart('%d'),
  HOUR: datePart('%H'),
  IF: ([condition = null, yes = null, no = null]) =>
    condition !== null && toDecimal(condition).units !== 0n ? yes : no,
  IFNULL: ([value = null, other = null]) => value ?? other,
  INSTR: onText((text, part = '') => text.toLowerCase().indexOf(part.toLowerCase()) + 1),
  LAST_INSERT_ID: (_args, { lastId }) => lastId,
  LCASE: onText((text) => text.toLowerCase()),
  LENGTH: onText((text) => utf8Bytes(text).length),
  MINUTE: datePart('%M'),
  MONTH: datePart('%m'),
  RAND: (_args, session) => nextRandom(session),
  SCHEMA: (_args, { database }) => (database === '' ? null : database),
  SECOND: datePart('%S'),
  SHA2: onText((text, bits = '256') => {
    if (bits !== '256' && bits !== '0') throw notSimulated(`SHA2 with ${bits} bits`);
    return bytesToHex(sha256(utf8Bytes(text)));
  }),
  SLEEP: (args, session) => sleep(args, session, 0),
  SYSDATE: now,
  UCASE: onText((text) => text.toUpperCase()),
  UNIX_TIMESTAMP: ([date], { nowMs }) => Math.floor((date === undefined ? nowMs : epochMs(date)) / 1_000),
  USER: (_args, { user, from }) => `${user}@${from}`,
  UTC_TIMESTAMP: now,
  UUID: (_args, session) => uuid(session),
  VERSION: (_args, { facts }) => facts.version,
  YEAR: datePart('%Y'),
};

const POSTGRES: Readonly<Record<string, SqlFunction>> = {
  CLOCK_TIMESTAMP: now,
  CONCAT: (args) => args.map((arg) => textOf(arg, 'postgres')).join(''),
  CURRENT_CATALOG: (_args, { database }) => database,
  CURRENT_DATABASE: (_args, { database }) => database,
  CURRENT_ROLE: (_args, { user }) => user,
  CURRENT_SCHEMA: () => 'public',
  CURRENT_SETTING: strict(([name = ''], { facts }) => {
    const value = facts.settings.get(String(name).toLowerCase());
    if (value === undefined) throw unknownVariable(String(name));
    return value;
  }),
  CURRENT_USER: (_args, { user }) => user,
  GEN_RANDOM_UUID: (_args, session) => uuid(session),
  INET_SERVER_ADDR: (_args, { facts }) => facts.settings.get('server_address') ?? null,
  INITCAP: onText((text) => text.toLowerCase().replace(/\b\p{L}/gu, (letter) => letter.toUpperCase())),
  LENGTH: onText((text) => [...text].length),
  PG_BACKEND_PID: (_args, { id }) => id,
  PG_IS_IN_RECOVERY: () => false,
  PG_POSTMASTER_START_TIME: (_args, { facts }) => `${formatDate(facts.startedAtMs, '%F %T')}+00`,
  PG_RELOAD_CONF: (_args, session) => {
    session.reloads = true;
    return true;
  },
  PG_TERMINATE_BACKEND: strict(([id = 0], session) => disconnect(session, toNumber(id))),
  PG_SLEEP: (args, session) => sleep(args, session, ''),
  RANDOM: (_args, session) => nextRandom(session),
  SESSION_USER: (_args, { user }) => user,
  SETVAL: strict(setSequence),
  SPLIT_PART: onText((text, separator = '', index = '1') => text.split(separator)[Number(index) - 1] ?? ''),
  STRPOS: onText((text, part = '') => text.indexOf(part) + 1),
  USER: (_args, { user }) => user,
  VERSION: (_args, { facts }) =>
    `PostgreSQL ${facts.version} (Debian ${facts.version}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`,
};

/** Common functions of the real servers that are not simulated. */
const ABSENT: Readonly<Record<Dialect, RegExp>> = {
  mysql:
    /^(JSON_\w+|REGEXP_\w+|ASCII|BENCHMARK|DATEDIFF|DAYNAME|EXP|FIND_IN_SET|FORMAT|FROM_BASE64|FROM_UNIXTIME|HEX|LN|LOCATE|LOG|MD5|PI|POW|SHA1|SIGN|STR_TO_DATE|SUBSTRING_INDEX|TIMEDIFF|TO_BASE64|TRUNCATE)$/,
  postgres:
    /^(JSONB?_\w+|REGEXP_\w+|PG_\w+|TO_\w+|AGE|ASCII|CHR|CURRVAL|DATE_PART|DATE_TRUNC|DECODE|ENCODE|EXP|FORMAT|GENERATE_SERIES|LASTVAL|LN|LOG|MD5|NEXTVAL|PI|POW|SET_CONFIG|SIGN|TRUNC|UNNEST)$/,
};

/** @returns undefined for an unknown function */
export function functionOf(name: string, dialect: Dialect): SqlFunction | undefined {
  const own = dialect === 'mysql' ? MYSQL : POSTGRES;
  if (Object.hasOwn(own, name)) return own[name];
  if (ABSENT[dialect].test(name)) throw notSimulated(`the function ${name.toLowerCase()}`);
  return Object.hasOwn(COMMON, name) ? COMMON[name] : undefined;
}

/** Functions that return numbers. They tell that a column is numeric even if the result has no rows. */
export const NUMERIC_FUNCTIONS =
  /^(ABS|CEIL|CEILING|CHAR_LENGTH|CONNECTION_ID|COUNT|DAY|FLOOR|HOUR|INSTR|LAST_INSERT_ID|LENGTH|MINUTE|MOD|MONTH|POWER|RAND|RANDOM|ROUND|SECOND|SQRT|STRPOS|SUM|AVG|UNIX_TIMESTAMP|YEAR)$/;

/** Adds an interval to a timestamp. */
export function shiftTime(value: Value, amount: number, unit: string, dialect: Dialect): Value {
  const text = String(value);
  const seconds = { second: 1, minute: 60, hour: 3_600, day: 86_400, week: 604_800 }[unit];
  if (seconds === undefined) throw notSimulated(`intervals in ${unit}s`);
  const shifted = formatDate(epochMs(value) + amount * seconds * 1_000, '%F %T');
  const isDate = dialect === 'mysql' && text.length === 10 && seconds >= 86_400;
  return isDate ? shifted.slice(0, 10) : shifted + (text.endsWith('+00') ? '+00' : '');
}
