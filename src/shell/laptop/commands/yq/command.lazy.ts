/** Mike Farah's `yq` 4, for the expressions that mean the same in jq, whose engine runs them. */

import { resolvePath } from '../../../../sim/lib/paths.ts';
import { YamlError } from '../../../../sim/lib/yaml/cursor.ts';
import { loadBuiltins } from '../../../../sim/sh/jq/builtins.ts';
import { type Process, valuesOf } from '../../../../sim/sh/jq/evaluator.ts';
import { toJson } from '../../../../sim/sh/jq/json-output.ts';
import { Parser } from '../../../../sim/sh/jq/parser.ts';
import { Halt, isLiteral, isTruthy, QueryError, type Value } from '../../../../sim/sh/jq/values.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { isCollection, readDocuments, scalarText, yamlLines } from './documents.ts';

const FUNCTIONS =
  /^(select|del|has|length|keys_unsorted|map|not|test|join|split|contains|sort|sort_by|reverse|(to|from|with)_entries|true|false|null)\//;
const USAGE = 'Usage: yq [eval] [-i] [-P] [-r] [-e] [-n] [-N] [-o yaml|json] [EXPRESSION] [FILE]...\n';
const LETTERS: Readonly<Record<string, string>> = {
  '--inplace': 'i',
  '--prettyPrint': 'P',
  '--unwrapScalar': 'r',
  '--exit-status': 'e',
  '--null-input': 'n',
  '--no-doc': 'N',
  '--no-colors': 'M',
  '--help': 'h',
};

export async function runYq(args: readonly string[], io: CommandIo): Promise<number> {
  const words = [...args];
  const operands: string[] = [];
  let flags = '';
  let format: string | undefined;
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [isFormat, given] = /^(?:-o|--output-format)=?(.*)/.exec(word) ?? [];
    if (isFormat) format = given || words.shift();
    else if (!/^-./.test(word)) operands.push(word);
    else if (Object.hasOwn(LETTERS, word) || /^-[iPrenNMh]+$/.test(word)) flags += LETTERS[word] ?? word;
    else return notSimulated(io, `yq ${word}`);
  }
  if (!/^(y(a?ml)?|j(son)?)$/.test(format ?? 'y')) return notSimulated(io, `yq -o ${format}`);
  if (operands[0] === 'e' || operands[0] === 'eval') operands.shift();
  if (flags.includes('h') || (operands.length === 0 && !io.isPiped)) {
    io.stdout(USAGE);
    return 0;
  }
  const isFile = async (name: string) => {
    const path = resolvePath(io.cwd, name);
    return name === '-' || ((await io.fs.exists(path)) && !(await io.fs.stat(path)).isDirectory);
  };
  const expression = operands[0] === undefined || (await isFile(operands[0])) ? '.' : (operands.shift() ?? '.');
  const [first = '-'] = operands;
  const isInPlace = flags.includes('i');
  if (isInPlace && first === '-')
    return fail(io, 'Error: write in place flag only applicable when giving an expression and at least one file');
  if (isInPlace && operands.length > 1) return notSimulated(io, 'yq -i with several files');
  const outputs: string[] = [];
  let isFound = false;
  let separator = '';
  for (const name of operands.length === 0 ? ['-'] : operands) {
    if (!(await isFile(name))) return fail(io, `Error: open ${name}: no such file or directory`);
    const read = () => (name === '-' ? io.readStdin() : io.fs.readFile(resolvePath(io.cwd, name)));
    const text = flags.includes('n') ? '' : await read();
    try {
      const { values, quoted, hasMore } = readDocuments(text);
      const results = evaluate(expression, values.length === 0 ? [null] : values, io);
      const isJson = format === undefined ? name.endsWith('.json') && !flags.includes('P') : format.startsWith('j');
      const wasJson = /^\s*[{[]/.test(text);
      if (hasMore && (isInPlace || (!isJson && results.flat().some(isCollection)))) {
        const status = notSimulated(io, `yq keeps no comments, anchors or tags, and ${name} has some`);
        if (isInPlace) return status;
      }
      // JSON is YAML in flow style, which yq keeps unless it is told to prettify or convert.
      const keepsFlow = wasJson && !flags.includes('P') && !name.endsWith('.json');
      const keptQuotes = new Set(
        [...quoted].filter((each) => !(wasJson || flags.includes('P')) || YAML_1_1.test(each)),
      );
      const print = (value: Value) => {
        if (!isCollection(value) && (!isJson || flags.includes('r'))) return scalarText(value);
        return isJson || keepsFlow
          ? toJson(withJsonNumbers(value), { indent: '  ' })
          : yamlLines(value, keptQuotes).join('\n');
      };
      separator = isJson || flags.includes('N') ? '' : '---\n';
      isFound ||= results.flat().some(isTruthy);
      outputs.push(...results.map((ofDocument) => ofDocument.map((value) => `${print(value)}\n`).join('')));
    } catch (error) {
      if (error instanceof YamlError) return fail(io, `Error: bad file '${name}': yaml: ${error.message}`);
      if (error instanceof Halt || error instanceof QueryError) return notSimulated(io, `yq '${expression}'`);
      throw error;
    }
  }
  const output = outputs.filter((each) => each !== '').join(separator);
  if (!isInPlace) io.stdout(output);
  if (flags.includes('e') && !isFound) return fail(io, 'Error: no matches found');
  if (isInPlace) await io.fs.writeFile(resolvePath(io.cwd, first), output);
  return 0;
}

/** Booleans for kubectl, so they always keep their quotes. */
const YAML_1_1 = /^(y|n|yes|no|on|off)$/i;

function withJsonNumbers(value: Value): Value {
  if (Array.isArray(value)) return value.map(withJsonNumbers);
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, withJsonNumbers(item)]));
  return isLiteral(value) && !/^-?(0|[1-9]\d*)$/.test(value.text) ? Number(value.text) : value;
}

/** @returns the results of each document. @throws Halt or QueryError where yq would differ from jq */
function evaluate(expression: string, documents: readonly Value[], io: CommandIo): Value[][] {
  // In yq, a comparison with `*` matches a pattern.
  if (/[=!]= *"[^"]*\*/.test(expression)) throw new Halt('', 1);
  // yq allows dashes and slashes in a key, does not sort `keys`, and finds no items in what is missing.
  const source = expression.replace(
    /"(?:\\.|[^"\\])*"|\.[A-Za-z_][\w/-]*|\bkeys\b|(?<=[\w."\]])\[\](?! *[|+]?=)/g,
    (token) => {
      if (token === 'keys') return 'keys_unsorted';
      if (token === '[]') return '[]?';
      return /^\..*[/-]/.test(token) ? `."${token.slice(1)}"` : token;
    },
  );
  const builtins = loadBuiltins();
  const program = new Parser(source, (name) => FUNCTIONS.test(name) && builtins.has(name)).parse();
  const process: Process = {
    builtins,
    steps: 0,
    nowMs: io.gateway.now(io.host),
    place: () => undefined,
    nextInput: () => undefined,
    printError: io.stderr,
  };
  return documents.map((document) => [...valuesOf(program, document, { process, level: 0 })]);
}
