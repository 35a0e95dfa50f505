/** The search behind `test`, `match`, `capture`, `scan`, `sub` and `splits`. */

import { createUserRegex, type UserRegex } from "../../../regex/index.js";
import { elementsOf, getKey } from "../paths.js";
import { fail, objectOf, type Value } from "../values.js";
import { reject, type ValueBuiltin } from "./value-builtins.js";

/** An escape, a class in brackets, the start of a group, or one character. */
const PIECE =
  /\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]|\((?:\?(?:<\w+>)?)?|./gs;
const END = "(?=\\n?$)";
const IN_JAVASCRIPT = new Map([
  ["\\A", "^"],
  ["\\z", "$"],
  ["\\Z", END],
  ["$", END],
]);

interface Search {
  key: string;
  regex: UserRegex;
  /** The name of each group. */
  names: (string | null)[];
}

/** A filter usually applies one pattern to many values. */
let latest: Search | undefined;

function compile(pattern: string, modifiers: string): Search {
  const key = `${modifiers}/${pattern}`;
  if (latest?.key === key) return latest;
  const [, inline = "", rest] =
    /^(?:\(\?([imsx]+)\))?(.*)$/s.exec(pattern) ?? [];
  const has = (flag: string) => (modifiers + inline).includes(flag);
  const flags = `dg${has("i") ? "i" : ""}${has("p") || inline.includes("s") ? "s" : ""}${inline.includes("m") ? "m" : ""}`;
  const names: (string | null)[] = [];
  let isComment = false;
  const translated = rest.replace(PIECE, (piece) => {
    if (has("x") && (isComment || /^[\s#]/.test(piece))) {
      isComment = piece === "#" || (isComment && piece !== "\n");
      return "";
    }
    if (piece[0] !== "(" || piece === "(?")
      return IN_JAVASCRIPT.get(piece) ?? piece;
    names.push(piece.slice(3, -1) || null);
    return piece;
  });
  try {
    latest = { key, regex: createUserRegex(translated, flags), names };
    return latest;
  } catch {
    return fail(`Regex failure: invalid or unsupported pattern ${pattern}`);
  }
}

/** @returns an array of jq's match objects */
export const matches: ValueBuiltin = (text, pattern, written) => {
  const modifiers = written ?? "";
  if (typeof text !== "string")
    return reject(text, "cannot be matched, as it is not a string");
  if (typeof pattern !== "string") return reject(pattern, "is not a string");
  if (typeof modifiers !== "string")
    return reject(modifiers, "is not a string");
  if (/[^gimnpsxl]/.test(modifiers))
    return fail(`${modifiers} is not a valid modifier string`);
  const { regex, names } = compile(pattern, modifiers);
  const hasPairs = /[\ud800-\udbff]/.test(text);
  const placeOf = (at: number, string: string) => ({
    offset: hasPairs ? [...text.slice(0, at)].length : at,
    length: [...string].length,
    string,
  });
  const results: Value[] = [];
  for (const found of regex.matchAll(text)) {
    if (found[0] === "" && modifiers.includes("n")) continue;
    const captures = names.map((name, i) => {
      const at = found.indices?.[i + 1]?.[0];
      const place =
        at === undefined
          ? { offset: -1, string: null, length: 0 }
          : placeOf(at, found[i + 1]);
      return objectOf({ ...place, name });
    });
    results.push(objectOf({ ...placeOf(found.index ?? 0, found[0]), captures }));
    if (!modifiers.includes("g")) break;
  }
  return results;
};

/** @returns the pieces of the text before, between and after the matches */
export const between: ValueBuiltin = (text, found) => {
  const characters = [...String(text)];
  let at = 0;
  const pieces = elementsOf(found).map((match) => {
    const offset = Number(getKey(match, "offset"));
    const piece = characters.slice(at, offset).join("");
    at = offset + Number(getKey(match, "length"));
    return piece;
  });
  return [...pieces, characters.slice(at).join("")];
};
