/** jq, the command-line JSON processor. It follows jq 1.8.1. */

import { decodeBytesToUtf8 } from "../../encoding.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { showHelp } from "../help.js";
import { inputPieces, PieceOutput } from "../pieces.js";
import { loadBuiltins } from "../query-engine/builtins/index.js";
import {
  lookUp,
  type Process,
  type Scope,
  valuesOf,
  withVariable,
} from "../query-engine/evaluator.js";
import { JsonReader, parseJsonValues } from "../query-engine/json-input.js";
import { toJson, toText } from "../query-engine/json-output.js";
import type { Node } from "../query-engine/parser-types.js";
import { Parser } from "../query-engine/parser.js";
import {
  checkSize,
  fail,
  Halt,
  isTruthy,
  MOST_CHARACTERS,
  objectOf,
  QueryError,
  type Value,
} from "../query-engine/values.js";
import { type Options, parseOptions } from "./options.js";

const jqHelp = {
  name: "jq",
  summary: "command-line JSON processor",
  usage: "jq [OPTIONS] FILTER [FILE...]",
  options: [
    "-R, --raw-input   read each line as string instead of JSON",
    "-r, --raw-output  output strings without quotes",
    "-c, --compact-output  compact instead of pretty-printed output",
    "-e, --exit-status set exit status based on output",
    "-s, --slurp       read entire input into array",
    "-n, --null-input  don't read any input",
    "-j, --join-output don't print newlines after each output",
    "-a, --ascii-output  force ASCII output",
    "-S, --sort-keys   sort object keys",
    "-C, --color-output  colorize output (ignored)",
    "-M, --monochrome-output  monochrome output (ignored)",
    "    --tab         use tabs for indentation",
    "    --indent N    use N spaces for indentation",
    "    --raw-output0 like -r, with NUL after each output",
    "-f, --from-file   read the filter from a file",
    "    --arg NAME VALUE      bind $NAME to the string VALUE",
    "    --argjson NAME JSON   bind $NAME to the JSON-decoded value JSON",
    "    --rawfile NAME FILE   bind $NAME to the raw contents of FILE",
    "    --slurpfile NAME FILE bind $NAME to the array of JSON values in FILE",
    "    --args        remaining arguments are string positional args ($ARGS.positional)",
    "    --jsonargs    remaining arguments are JSON positional args ($ARGS.positional)",
    "-V, --version     show the version",
    "-h, --help        display this help and exit",
  ],
};

export const jqCommand: RuntimeCommand = {
  name: "jq",

  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    const output = new PieceOutput(ctx);
    let run: Run | undefined;
    try {
      const options = parseOptions(args);
      if (options.flags.has("help")) return showHelp(jqHelp);
      if (options.flags.has("version"))
        return { stdout: "jq-1.8.1\n", stderr: "", exitCode: 0 };
      run = new Run(options, ctx, output);
      return output.result(await run.start(), run.stderr);
    } catch (error) {
      const { status, message } = asHalt(error);
      return output.result(status, (run?.stderr ?? "") + message);
    }
  },
};

function asHalt(error: unknown): Halt {
  if (error instanceof Halt) return error;
  if (error instanceof QueryError)
    return new Halt(`jq: parse error: ${error.value}\n`, 5);
  // Firefox reports a stack overflow as an InternalError
  if (error instanceof Error && /^(Range|Internal)Error$/.test(error.name)) {
    return new Halt(
      "jq: error: the program or its data is nested too deeply\n",
      5,
    );
  }
  throw error;
}

/** A value of the input, or the parse error that ends the input. */
interface Input {
  value: Value | QueryError;
  filename: string;
  line: number;
}

/** A large input gets more steps, so that a program can visit all of its values. */
const STEPS_PER_CHARACTER = 3;

class Run implements Process {
  readonly builtins = loadBuiltins();
  steps = 0;
  filename: string | null = null;
  line: number | undefined;
  /** Messages that wait for the end, because the shell has no sink for them. */
  stderr = "";
  /** What the filter has printed since the last flush, in order. */
  private printed: { text: string; isError: boolean }[] = [];
  /** Read, but not yet given to the filter; the next one is last. */
  private pending: Input[] = [];
  private lastResult: Value | undefined;
  private charactersRead = 0;
  private hasFailed = false;
  private isFileMissing = false;

  constructor(
    private readonly options: Options,
    private readonly ctx: RuntimeCommandContext,
    private readonly output: PieceOutput,
  ) {}

  get mostSteps(): number {
    return this.ctx.limits.maxJqIterations;
  }

  /** @returns the exit status */
  async start(): Promise<number> {
    const { flags, filter = "." } = this.options;
    const scope = await this.variables();
    const source = flags.has("from-file")
      ? await this.readFile(filter, `jq: Could not open ${filter}`)
      : filter;
    const parser = new Parser(
      source,
      (name) => this.builtins.has(name) || !!lookUp(scope, name),
    );
    const program = parser.parse();
    const readsInputs =
      parser.builtinsUsed.has("input/0") || parser.builtinsUsed.has("inputs/0");
    const needsAll = readsInputs || flags.has("slurp");
    if (flags.has("null-input")) {
      if (readsInputs) this.pending = (await this.readAll()).reverse();
      await this.filter(program, null, scope);
    } else {
      for await (const inputs of needsAll
        ? [await this.readAll()]
        : this.read()) {
        this.pending = inputs.reverse();
        while (this.pending.length > 0)
          await this.filter(program, this.nextInput() ?? null, scope);
      }
    }
    if (this.isFileMissing) return 2;
    if (this.hasFailed) return 5;
    if (!flags.has("exit-status")) return 0;
    return this.lastResult === undefined
      ? 4
      : isTruthy(this.lastResult)
        ? 0
        : 1;
  }

  now(): number {
    return this.ctx.now() / 1000;
  }

  nextInput(): Value | undefined {
    const input = this.pending.pop();
    if (!input) return undefined;
    this.filename = input.filename;
    this.line = input.line;
    if (input.value instanceof QueryError) throw input.value;
    return input.value;
  }

  printError(text: string): void {
    this.printed.push({ text, isError: true });
  }

  private async flush(): Promise<void> {
    for (const [i, { text, isError }] of this.printed.entries()) {
      // Results that precede a message must not stay in the buffer
      if (!isError) await this.output.print(text, i < this.printed.length - 1);
      else if (this.ctx.stderr) this.ctx.stderr.write(text);
      else this.stderr += text;
    }
    this.printed = [];
  }

  /** Runs the program on one input. After an error, jq continues with the next input. */
  private async filter(
    program: Node,
    input: Value,
    scope: Scope,
  ): Promise<void> {
    this.steps = -STEPS_PER_CHARACTER * this.charactersRead;
    this.hasFailed = false;
    await this.ctx.takeTurn?.();
    let size = 0;
    try {
      for (const value of valuesOf(program, input, scope)) {
        const text = this.format(value);
        size += text.length;
        checkSize(size, MOST_CHARACTERS);
        const last = this.printed.at(-1);
        if (last?.isError === false) last.text += text;
        else this.printed.push({ text, isError: false });
        this.lastResult = value;
        const turn = this.ctx.takeTurn?.();
        if (turn) await turn.then(() => this.flush());
      }
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      const place =
        this.filename === null ? "<unknown>" : `${this.filename}:${this.line}`;
      const note = typeof error.value === "string" ? "" : " (not a string)";
      this.printError(
        `jq: error (at ${place})${note}: ${toText(error.value)}\n`,
      );
      this.hasFailed = true;
    } finally {
      await this.flush();
    }
  }

  private format(value: Value): string {
    const { flags, indent } = this.options;
    const end = flags.has("raw-output0")
      ? "\0"
      : flags.has("join-output")
        ? ""
        : "\n";
    const isRaw = end !== "\n" || flags.has("raw-output");
    if (typeof value === "string" && isRaw && !flags.has("ascii-output")) {
      if (end === "\0" && value.includes(end)) {
        fail("Cannot dump a string containing NUL with --raw-output0 option");
      }
      return value + end;
    }
    const text =
      toJson(value, { indent, sortKeys: flags.has("sort-keys") }) + end;
    if (!flags.has("ascii-output")) return text;
    return text.replace(
      /[\x80-\uffff]/g,
      (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
    );
  }

  private async variables(): Promise<Scope> {
    const { named, positional, fileVariables } = this.options;
    for (const { option, name, file } of fileVariables) {
      const problem = `jq: Bad JSON in ${option} ${name} ${file}`;
      const text = await this.readFile(
        file,
        `${problem}: Could not open ${file}`,
      );
      try {
        named.set(name, option === "--rawfile" ? text : parseJsonValues(text));
      } catch (error) {
        throw error instanceof QueryError
          ? new Halt(`${problem}: ${error.value}\n`, 2)
          : error;
      }
    }
    const all = objectOf({
      ENV: objectOf(this.ctx.exportedEnv ?? {}),
      ARGS: objectOf({ positional, named }),
    });
    return [...all, ...named].reduce<Scope>(
      (scope, [name, value]) => withVariable(scope, `$${name}`, value),
      { process: this },
    );
  }

  /** @throws Halt, whose message starts with `problem` */
  private async readFile(file: string, problem: string): Promise<string> {
    const { fs, cwd } = this.ctx;
    try {
      return await fs.readFile(fs.resolvePath(cwd, file));
    } catch (error) {
      const reason = /EISDIR/.test(String(error))
        ? "Is a directory"
        : "No such file or directory";
      throw new Halt(`${problem}: ${reason}\n`, 2);
    }
  }

  /** Yields the text of the files and of standard input as it arrives. */
  private async *pieces(): AsyncGenerator<[text: string, filename: string]> {
    const { files } = this.options;
    for (const file of files.length > 0 ? files : ["-"]) {
      if (file === "-" || file === "/dev/stdin") {
        for await (const piece of inputPieces(this.ctx))
          yield [decodeBytesToUtf8(piece), "<stdin>"];
        continue;
      }
      try {
        yield [
          await this.readFile(file, `jq: error: Could not open file ${file}`),
          file,
        ];
      } catch (error) {
        this.printError(asHalt(error).message);
        this.isFileMissing = true;
        await this.flush();
      }
    }
  }

  /** Yields the inputs that each piece completes. */
  private async *read(): AsyncGenerator<Input[]> {
    const { flags } = this.options;
    let reader = new JsonReader();
    let inputs: Input[] = [];
    let filename = "";
    let line = 0;
    try {
      for await (const [text, name] of this.pieces()) {
        this.charactersRead += text.length;
        if (name !== filename) {
          reader.end();
          [reader, filename, line] = [new JsonReader(), name, 0];
        }
        if (flags.has("raw-input")) {
          for (const each of text.match(/[^\n]*\n|[^\n]+/g) ?? []) {
            if (each.endsWith("\n")) line++;
            inputs.push({
              value: flags.has("slurp") ? each : each.replace("\n", ""),
              filename,
              line,
            });
          }
        } else {
          for (const [value, line] of reader.read(
            text.replace(/^\ufeff/, ""),
          )) {
            inputs.push({ value, filename, line });
          }
        }
        yield inputs;
        inputs = [];
      }
      reader.end();
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      yield [...inputs, { value: error, filename, line }];
    }
  }

  /** Reads to the end of the input; with `--slurp`, the result is one value. */
  private async readAll(): Promise<Input[]> {
    const { flags } = this.options;
    const batches: Input[][] = [];
    for await (const batch of this.read()) batches.push(batch);
    const inputs = batches.flat();
    if (!flags.has("slurp")) return inputs;
    const values = inputs.map(({ value }) =>
      value instanceof QueryError ? fail(value.value) : value,
    );
    const value = flags.has("raw-input") ? values.join("") : values;
    return [{ filename: "<stdin>", line: 0, ...inputs.at(-1), value }];
  }
}
