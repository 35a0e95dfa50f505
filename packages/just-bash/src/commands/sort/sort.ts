import { decodeBytesToUtf8 } from "../../encoding.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { compareText } from "../../utils/compare-text.js";
import { readFiles } from "../../utils/file-reader.js";
import { splitOptions } from "../../utils/split-options.js";
import { hasHelpFlag, showHelp, unknownOption } from "../help.js";
import { compareByKeys, type Key, parseKey } from "./comparator.js";

const sortHelp = {
  name: "sort",
  summary: "sort lines of text files",
  usage: "sort [OPTION]... [FILE]...",
  options: [
    "-b, --ignore-leading-blanks  ignore leading blanks",
    "-d, --dictionary-order  consider only blanks and alphanumeric characters",
    "-f, --ignore-case    fold lower case to upper case characters",
    "-g, --general-numeric-sort  compare according to general numerical value",
    "-h, --human-numeric-sort  compare human readable numbers (e.g., 2K 1G)",
    "-M, --month-sort     compare (unknown) < 'JAN' < ... < 'DEC'",
    "-n, --numeric-sort   compare according to string numerical value",
    "-r, --reverse        reverse the result of comparisons",
    "-V, --version-sort   natural sort of (version) numbers within text",
    "-c, --check          check for sorted input; do not sort",
    "-o, --output=FILE    write result to FILE instead of stdout",
    "-s, --stable         stabilize sort by disabling last-resort comparison",
    "-u, --unique         output only unique lines",
    "-k, --key=KEYDEF     sort via a key; KEYDEF gives location and type",
    "-t, --field-separator=SEP  use SEP as field separator",
    "-z, --zero-terminated  line delimiter is NUL, not newline",
    "    --help           display this help and exit",
  ],
  description: `KEYDEF is F[.C][OPTS][,F[.C][OPTS]]
  F is a field number (1-indexed)
  C is a character position within the field (1-indexed)
  OPTS can be: b d f g h M n r V (per-key modifiers)

Examples:
  -k2        sort by the line from its second field on
  -k2,2      sort by second field only
  -k1.3      sort by first field starting at 3rd character
  -k1,2n     sort by fields 1-2 numerically
  -k2 -k1    sort by field 2, then by field 1`,
};

const SWITCHES = new Map([
  ["--ignore-leading-blanks", "-b"],
  ["--check", "-c"],
  ["--dictionary-order", "-d"],
  ["--ignore-case", "-f"],
  ["--general-numeric-sort", "-g"],
  ["--human-numeric-sort", "-h"],
  ["--month-sort", "-M"],
  ["--numeric-sort", "-n"],
  ["--reverse", "-r"],
  ["--stable", "-s"],
  ["--unique", "-u"],
  ["--version-sort", "-V"],
  ["--zero-terminated", "-z"],
]);

interface SortOptions {
  letters: string;
  keys: Key[];
  files: string[];
  delimiter?: string;
  output?: string;
}

function failure(message: string, exitCode = 2): ExecResult {
  return { stdout: "", stderr: `sort: ${message}\n`, exitCode };
}

function readOptions(args: string[]): SortOptions | ExecResult {
  const options: SortOptions = { letters: "", keys: [], files: [] };
  const long = { key: "k", output: "o", "field-separator": "t" };
  const words = splitOptions(args, { valued: "kot", long });
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    word = SWITCHES.get(word) ?? word;
    if (/^-[kot]$/.test(word) && words.length === 0)
      return failure(`option requires an argument -- '${word[1]}'`);
    if (word === "-k") {
      const text = words.shift() ?? "";
      const key = parseKey(text);
      if (!key) return failure(`invalid field specification '${text}'`);
      options.keys.push(key);
    } else if (word === "-o") options.output = words.shift();
    else if (word === "-t") options.delimiter = words.shift();
    else if (word === "--") options.files.push(...words.splice(0));
    else if (/^-[bcdfghMnrsuVz]$/.test(word)) options.letters += word[1];
    else if (/^-./.test(word))
      return { ...unknownOption("sort", word), exitCode: 2 };
    else options.files.push(word);
  }
  return options;
}

export const sortCommand: RuntimeCommand = {
  name: "sort",
  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    if (hasHelpFlag(args)) return showHelp(sortHelp);
    const options = readOptions(args);
    if ("exitCode" in options) return options;
    const { letters, keys, files, delimiter, output } = options;
    const read = await readFiles(ctx, files, {
      cmdName: "sort",
      stopOnError: true,
    });
    if (read.exitCode !== 0)
      return { stdout: "", stderr: read.stderr, exitCode: 2 };

    const end = letters.includes("z") ? "\0" : "\n";
    let lines = read.files.flatMap(({ content }) => {
      const own = decodeBytesToUtf8(content).split(end);
      return own.at(-1) === "" ? own.slice(0, -1) : own;
    });
    const byKeys = compareByKeys(keys, letters, delimiter);
    // Lines with equal keys are sorted as a whole, unless -s or -u keeps their order.
    const sign = /[su]/.test(letters) ? 0 : letters.includes("r") ? -1 : 1;
    const compare = (a: string, b: string) =>
      byKeys(a, b) || sign * compareText(a, b);

    if (letters.includes("c")) {
      const at = lines.findIndex(
        (line, i) => i > 0 && compare(lines[i - 1], line) > 0,
      );
      if (at < 0) return { stdout: "", stderr: "", exitCode: 0 };
      return failure(`${files[0] ?? "-"}:${at + 1}: disorder: ${lines[at]}`, 1);
    }

    lines = await sortInTurns(lines, compare, ctx);
    if (letters.includes("u"))
      lines = lines.filter(
        (line, i, all) => i === 0 || byKeys(all[i - 1], line) !== 0,
      );
    const text = lines.map((line) => line + end).join("");
    if (output === undefined) return { stdout: text, stderr: "", exitCode: 0 };
    await ctx.fs.writeFile(ctx.fs.resolvePath(ctx.cwd, output), text);
    return { stdout: "", stderr: "", exitCode: 0 };
  },
};

/** A stable merge sort that lets Ctrl-C end it. */
async function sortInTurns(
  lines: string[],
  compare: (a: string, b: string) => number,
  ctx: RuntimeCommandContext,
): Promise<string[]> {
  if (lines.length <= 10_000) return lines.sort(compare);
  const half = lines.length >> 1;
  const left = await sortInTurns(lines.slice(0, half), compare, ctx);
  const right = await sortInTurns(lines.slice(half), compare, ctx);
  await ctx.takeTurn?.();
  if (compare(left[half - 1], right[0]) <= 0) return left.concat(right);
  const merged: string[] = [];
  let [l, r] = [0, 0];
  while (l < left.length && r < right.length) {
    merged.push(compare(left[l], right[r]) <= 0 ? left[l++] : right[r++]);
    if (merged.length % 1024 === 0) await ctx.takeTurn?.();
  }
  return merged.concat(left.slice(l), right.slice(r));
}
