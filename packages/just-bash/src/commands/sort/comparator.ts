// The order of GNU sort in the locale C.UTF-8

import { compareText } from "../../utils/compare-text.js";

type Compare = (a: string, b: string) => number;

/** Fields and characters count from 1. An end of 0 is the end of the line or field. */
export interface Key {
  field: number;
  char: number;
  endField: number;
  endChar: number;
  /** Its own options, such as "nr". */
  letters: string;
}

const KEY =
  /^([1-9]\d*)(?:\.([1-9]\d*))?([bdfghiMnrV]*)(?:,([1-9]\d*)(?:\.(\d+))?([bdfghiMnrV]*))?$/;
const WHOLE_LINE = { field: 1, char: 1, endField: 0, endChar: 0, letters: "" };
const MONTHS = "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" ");

export function parseKey(text: string): Key | undefined {
  const match = KEY.exec(text);
  if (!match) return undefined;
  const [, field, char = 1, before, endField = 0, endChar = 0, after = ""] =
    match;
  return {
    field: Number(field),
    char: Number(char),
    endField: Number(endField),
    endChar: Number(endChar),
    letters: before + after,
  };
}

/** Compares lines by their keys only. A key without options takes the global `letters`. */
export function compareByKeys(
  keys: Key[],
  letters: string,
  delimiter: string | undefined,
): Compare {
  const comparisons = (keys.length > 0 ? keys : [WHOLE_LINE]).map(
    (given): Compare => {
      const key = { ...given, letters: given.letters || letters };
      const compare = comparisonFor(key.letters);
      const sign = key.letters.includes("r") ? -1 : 1;
      return (a, b) =>
        sign * compare(keyIn(a, key, delimiter), keyIn(b, key, delimiter));
    },
  );
  return (a, b) =>
    comparisons.reduce((result, compare) => result || compare(a, b), 0);
}

/** Without a delimiter, a field starts with the blanks before it. */
function keyIn(line: string, key: Key, delimiter: string | undefined): string {
  const fields =
    delimiter === undefined
      ? (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? [])
      : line.split(delimiter);
  const endOf = (field: number) =>
    fields.slice(0, field).join(delimiter ?? "").length;
  const startOf = (field: number) => {
    const at = field === 1 ? 0 : endOf(field - 1) + (delimiter?.length ?? 0);
    return key.letters.includes("b") ? at + line.slice(at).search(/[^ \t]|$/) : at;
  };
  const start = startOf(key.field) + key.char - 1;
  if (key.endField === 0) return line.slice(start);
  const end = key.endChar
    ? startOf(key.endField) + key.endChar
    : endOf(key.endField);
  return line.slice(start, end);
}

function comparisonFor(letters: string): Compare {
  if (letters.includes("n")) return by(numberIn);
  if (letters.includes("g")) return by(floatIn);
  if (letters.includes("h"))
    return (a, b) => by(unitIn)(a, b) || by(numberIn)(a, b);
  if (letters.includes("M"))
    return by((text) => MONTHS.indexOf(text.trim().slice(0, 3).toUpperCase()));
  const compare = letters.includes("V") ? compareVersions : compareText;
  const prepared = (text: string) => {
    const kept = letters.includes("d") ? text.replace(/[^\w \t]|_/g, "") : text;
    return letters.includes("f") ? kept.toUpperCase() : kept;
  };
  return (a, b) => compare(prepared(a), prepared(b));
}

function by(valueIn: (text: string) => number): Compare {
  return (a, b) => Math.sign(valueIn(a) - valueIn(b)) || 0;
}

function numberIn(text: string): number {
  return Number(/^\s*-?\d*\.?\d+/.exec(text)?.[0] ?? 0);
}

/** Text that is no number comes first. */
function floatIn(text: string): number {
  const value = Number.parseFloat(text);
  return Number.isNaN(value) ? Number.NEGATIVE_INFINITY : value;
}

/** `-h` compares the unit before the number, so 2000K comes before 1M. */
function unitIn(text: string): number {
  const unit = /^\s*-?[\d.]+([kKMGTPE])/.exec(text)?.[1].toUpperCase() ?? " ";
  return " KMGTPE".indexOf(unit) * Math.sign(numberIn(text));
}

/** Compares text and numbers in turns. */
function compareVersions(a: string, b: string): number {
  const [partsA, partsB] = [a.split(/(\d+)/), b.split(/(\d+)/)];
  for (let i = 0; i < Math.max(partsA.length, partsB.length); i++) {
    const [partA = "", partB = ""] = [partsA[i], partsB[i]];
    const result =
      i % 2 === 1
        ? Number(partA) - Number(partB)
        : compareText(ranksOf(partA), ranksOf(partB));
    if (result !== 0) return result;
  }
  return 0;
}

/** In a version, `~` comes before the end, which comes before letters, which come before all else. */
function ranksOf(text: string): string {
  const rank = (char: string) => (char === "~" ? 0 : /[a-z]/i.test(char) ? 2 : 3);
  return `${text.replace(/./g, (char) => `${rank(char)}${char}`)}1`;
}
