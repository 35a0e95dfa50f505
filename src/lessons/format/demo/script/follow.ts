/**
 * Follows a script as bash would: into its conditions, loops, functions and helpers, as far as these are known before the talk.
 * A statement that depends on the cluster becomes a command of the talk, as it is written.
 */
import type {
  AndOr,
  ArithmeticFor,
  Command as Call,
  Case,
  For,
  Function as FunctionNode,
  If,
  Statement,
  While,
} from 'unbash';
import { FOLDER } from '../../../../shell/laptop/dry-run/dry-shell.ts';
import type { KnownState } from '../../../../shell/laptop/dry-run/known-state.ts';
import { callsIn } from '../../../../shell/laptop/dry-run/names.ts';
import type { Warn } from '../pieces.ts';
import { splitShellComments } from '../shell-comments.ts';
import { textOfComment } from '../shell-text.ts';
import { KITS, type Kit, LOADS_MAGIC, roleOf, SETTING } from './kits.ts';
import { commandOf, shownWordsOf } from './shown-words.ts';
import type { Stage, Visibility } from './stage.ts';
import {
  argumentsOf,
  commentsAbove,
  type DefinedFunction,
  lineOf,
  nameOf,
  nodesIn,
  type Source,
  statementsOf,
  textOf,
} from './syntax.ts';
import { inBoth } from './words.ts';

/** How a statement ends. `unknown`: it may leave its loop or function, depending on the talk, which must then run all of that. */
type Flow = 'next' | 'break' | 'continue' | 'return' | 'exit' | 'unknown';
type Loop = For | ArithmeticFor | While;
type Node = Statement['command'];

export interface Surroundings {
  readonly state: KnownState;
  readonly stage: Stage;
  readonly kit: Kit | undefined;
  readonly warn: Warn;
  /** @param path  below the demo's folder */
  readHelper(path: string): string | undefined;
}

const MAX_DEPTH = 20;
const MAX_ROUNDS = 50;
const MAX_STATEMENTS = 5_000;
const CHECKS_PROGRAM = /^(?:if )?(?:! *)?(?:\[+ [^\n]*?[(`])?(?:command -[vV]|which|type|hash) [^\n]*[\s\S]*\bexit\b/;
const DECLARES = /^(?:export|local|readonly|declare|typeset|unset)$/;
/** The talk shows each command anyway, and does not stop at one that fails. */
const LEFT_OUT_OPTIONS = /^(?:[eEuvxH]|errexit|errtrace|nounset|verbose|xtrace|histexpand|history)$/;

export class Follower {
  readonly #around: Surroundings;
  readonly #functions = new Map<string, DefinedFunction>();
  /** For each function that is being followed, what restores the variables that it has made local. */
  readonly #calls: Map<string, () => void>[] = [];
  /** A function that calls itself is left to the talk. */
  readonly #following = new Set<DefinedFunction>();
  #depth = 0;
  #statementsLeft = MAX_STATEMENTS;
  /** Where `exit` has ended the script. */
  exit: { readonly line: number; readonly status: number } | undefined;

  constructor(around: Surroundings) {
    this.#around = around;
  }

  /** Follows whole lines, which stand in no loop or function. */
  lines(source: Source): void {
    const statements = statementsOf(source.text);
    const flow = statements && this.#attempt(() => this.#line(source, statements));
    if (flow === undefined) this.#around.stage.play(source.text, source.line, 'work');
  }

  /** A line of mere commands stays as it is written, with its comment. */
  #line(source: Source, statements: readonly Statement[]): Flow {
    const { stage } = this.#around;
    const before = stage.recording.pieces.length;
    const flow = this.#list(source, statements);
    const added = stage.recording.pieces.slice(before);
    const own = added.filter((piece) => piece.kind !== 'command' || !piece.isQuiet);
    const [first] = own;
    const isWhole = statements.every(
      (each, at) => own[at]?.kind === 'command' && own[at].text === textOf(source, each),
    );
    if (isWhole && first?.kind === 'command' && own.length === statements.length && added.at(-own.length) === first)
      stage.recording.pieces.splice(-own.length, own.length, { ...first, text: source.text });
    return flow;
  }

  /** @returns undefined, and takes back what the work has recorded, if the talk has to run it as a whole */
  #attempt(work: () => Flow): Flow | undefined {
    if (this.#depth >= MAX_DEPTH || (this.#depth > 0 && this.#statementsLeft <= 0)) return undefined;
    const { pieces } = this.#around.stage.recording;
    const [before, restore] = [[...pieces], this.#around.state.mark()];
    this.#depth++;
    const flow = work();
    this.#depth--;
    if (flow !== 'unknown') return flow;
    restore();
    pieces.splice(0, pieces.length, ...before);
    return undefined;
  }

  #list(source: Source, statements: readonly Statement[]): Flow {
    let end = 0;
    for (const statement of statements) {
      this.#statementsLeft--;
      if (source.isOwn)
        this.#around.stage.recording.addText(
          commentsAbove(source, statement, end).map(textOfComment).join('\n').trim(),
        );
      end = statement.pos + textOf(source, statement).length;
      const flow = statement.background ? this.#leave(source, statement) : this.#follow(source, statement.command);
      if (flow !== 'next') return flow;
    }
    return 'next';
  }

  #follow(source: Source, node: Node): Flow {
    const { kit, stage, state, warn } = this.#around;
    const [text, line] = [textOf(source, node), lineOf(source, node)];
    if (node.type === 'Function') return this.#define(source, node);
    if (CHECKS_PROGRAM.test(text) && (node.type === 'If' || node.type === 'AndOr') && !stage.presents(text)) {
      warn(
        line,
        inBoth((words) => words.checksPrograms),
        'note',
      );
      return 'next';
    }
    if (kit === 'magic' && LOADS_MAGIC.test(text) && !stage.presents(text)) return 'next';
    const own = node.type === 'Command' ? this.#builtin(source, node) : undefined;
    if (own) return own;
    const result = stage.runNow(text, line);
    if (result?.hasExited) this.exit = { line, status: state.task.status };
    if (result) return result.hasExited ? 'exit' : 'next';
    return this.#attempt(() => this.#enter(source, node)) ?? this.#leave(source, node);
  }

  /** Follows the parts of a statement that cannot run now as a whole. */
  #enter(source: Source, node: Node): Flow {
    switch (node.type) {
      case 'If':
        return this.#branch(source, node);
      case 'Case':
        return this.#choose(source, node);
      case 'AndOr':
        return this.#chain(source, node, 0);
      case 'For':
      case 'ArithmeticFor':
      case 'While':
        return this.#loop(source, node);
      case 'BraceGroup':
        return this.#list(source, node.body.commands);
      case 'Command':
        return this.#call(source, node);
      default:
        return 'unknown';
    }
  }

  /** Makes the statement a command of the talk. */
  #leave(source: Source, node: Node | Statement, text = textOf(source, node)): Flow {
    const { stage, warn } = this.#around;
    const line = lineOf(source, node);
    if (this.#depth > 1 && leavesBlock(node)) return 'unknown';
    const presents = stage.presents(text);
    if (presents)
      warn(
        line,
        inBoth((words) => words.oneClick),
        'note',
      );
    // The comments of a helper may be notes.
    stage.play(source.isOwn ? text : splitShellComments(text).text, line, presents ? 'shown' : visibilityOf(node));
    return 'next';
  }

  #define(source: Source, node: FunctionNode): Flow {
    const { kit, stage, state } = this.#around;
    const [name, text] = [node.name.value, textOf(source, node)];
    const ofKit = kit && Object.hasOwn(KITS[kit].roles, name) ? KITS[kit].roles[name] : undefined;
    const role = ofKit ?? roleOf(source, node);
    if (role) stage.define(name, role);
    else if (kit && KITS[kit].script.includes(`${name}() `) && state.task.functions.has(name)) return 'next';
    else if (!state.run(text)) return this.#leave(source, node);
    else stage.roles.delete(name);
    this.#functions.set(name, { node, source });
    return 'next';
  }

  /** The commands that present, or that change the course of the script. @returns undefined for any other */
  #builtin(source: Source, call: Call): Flow | undefined {
    const { stage, state } = this.#around;
    const name = nameOf(call) ?? '';
    const isAlone =
      call.redirects.length === 0 && call.prefix.every((each) => 'name' in each && SETTING.test(each.name));
    const role = isAlone ? stage.roles.get(name) : undefined;
    if (role) return stage.present(role, source, call, lineOf(source, call)) ? 'next' : undefined;
    if (name === 'break' || name === 'continue') return call.args.length === 0 && this.#depth > 1 ? name : 'unknown';
    if (name === 'return') {
      const status = call.args.length > 0 ? state.run(`(exit ${argumentsOf(source, call)})`) : true;
      return status && this.#depth > 1 ? name : 'unknown';
    }
    if (name === 'local' || (this.#calls.length > 0 && /^(?:declare|typeset)$/.test(name)))
      return this.#makeLocal(source, call);
    if (name === 'source' || name === '.') return this.#source(source, call);
    if (name === 'trap') return this.#trap(source, call);
    return name === 'set' ? this.#set(source, call) : undefined;
  }

  #makeLocal(source: Source, call: Call): Flow {
    const { stage, state } = this.#around;
    const [locals, line] = [this.#calls.at(-1), lineOf(source, call)];
    const names = call.args.flatMap(({ text }) => /^[A-Za-z_]\w*/.exec(text)?.[0] ?? []);
    const added = /^-\w*g/.test(call.args[0]?.text ?? '') ? [] : names.filter((name) => !locals?.has(name));
    // The value of the outer variable exists only in the shell of the talk, which has no scope for it here.
    if (!locals || added.some((name) => state.isUnknown(name))) return 'unknown';
    for (const name of added) locals.set(name, state.keep(name));
    const written = call.args.map(({ text }) =>
      added.includes(text) && !/^-/.test(call.args[0]?.text ?? '') ? `${text}=` : text,
    );
    const text = `declare ${written.join(' ')}`;
    if (!stage.runNow(text, line)) stage.play(text, line, 'quiet');
    return 'next';
  }

  #source(source: Source, call: Call): Flow | undefined {
    const { kit, readHelper, stage, state, warn } = this.#around;
    const line = lineOf(source, call);
    const [path, ...args] = state.expand(argumentsOf(source, call)) ?? [];
    if (kit === 'magic' && /demo-?magic[^/]*$/.test(path ?? '')) return 'next';
    const isReachable = path !== undefined && args.length === 0 && (state.isAtHome || path.startsWith('/'));
    const text = isReachable
      ? readHelper(path.startsWith(`${FOLDER}/`) ? path.slice(FOLDER.length + 1) : path)
      : undefined;
    const statements = text === undefined ? undefined : statementsOf(text);
    const flow = statements && this.#attempt(() => this.#list({ text: text ?? '', line, isOwn: false }, statements));
    if (flow) return flow === 'exit' ? flow : 'next';
    if (kit === 'util' && /util[^/]*$/.test(path ?? ''))
      warn(
        line,
        inBoth((words) => words.outsideHelper(path ?? '')),
        'note',
      );
    else stage.play(textOf(source, call), line, 'quiet');
    return 'next';
  }

  #trap(source: Source, call: Call): Flow | undefined {
    const { stage, state, warn } = this.#around;
    const line = lineOf(source, call);
    const shown = shownWordsOf(state, source, call);
    const [action = '', ...names] = shown?.words.filter((word) => word !== '--') ?? [];
    if (!shown || names.length === 0) return undefined;
    for (const name of names.map((each) => each.toUpperCase())) {
      if (name === 'EXIT' || name === '0')
        stage.onExit = action === '-' ? undefined : { text: commandOf(action, shown.gaps), line };
      else if (action !== '-')
        warn(
          line,
          inBoth((words) => words.trap(name)),
          'note',
        );
    }
    return 'next';
  }

  #set(source: Source, call: Call): Flow | undefined {
    const { stage, state, warn } = this.#around;
    const line = lineOf(source, call);
    const words = state.expand(argumentsOf(source, call)) ?? [];
    if (words[0] === '--') state.task.args = words.slice(1);
    if (words[0] === '--') return 'next';
    if (!/^[-+]\w/.test(words[0] ?? '')) return undefined;
    const options = words.flatMap((word, at) =>
      /^[-+]/.test(word)
        ? [...word.slice(1)].map((letter) => ({ sign: word[0], name: letter === 'o' ? (words[at + 1] ?? '') : letter }))
        : [],
    );
    for (const { name, sign } of options) {
      if (sign === '-' && /^e(?:rrexit)?$/.test(name))
        warn(
          line,
          inBoth((each) => each.goesOn),
          'note',
        );
      if (/^a(?:llexport)?$/.test(name)) state.task.options = sign === '-' ? 'a' : '';
      if (!LEFT_OUT_OPTIONS.test(name)) stage.play(`set ${sign}${name.length > 1 ? 'o ' : ''}${name}`, line, 'quiet');
    }
    return 'next';
  }

  /** @returns undefined if the condition depends on the talk */
  #holds(source: Source, condition: Node | If['clause']): boolean | undefined {
    const result = this.#around.stage.runNow(textOf(source, condition), lineOf(source, condition));
    return result && !result.hasExited ? result.task.status === 0 : undefined;
  }

  #branch(source: Source, node: If): Flow {
    for (const { clause, then } of [node, ...node.elif]) {
      const holds = this.#holds(source, clause);
      if (holds === undefined) return 'unknown';
      if (holds) return this.#list(source, then.commands);
    }
    return this.#list(source, node.else?.commands ?? []);
  }

  #choose(source: Source, { items, word }: Case): Flow {
    const patterns = items.map(({ pattern }, at) => `${pattern.map(({ text }) => text).join('|')}) echo ${at};;`);
    const chosen = this.#around.state.run(`case ${word.text} in ${patterns.join(' ')} esac`)?.output;
    if (chosen === undefined || items.some(({ terminator = ';;' }) => terminator !== ';;')) return 'unknown';
    return chosen === '' ? 'next' : this.#list(source, items[Number(chosen)]?.body.commands ?? []);
  }

  /** @param at  the index of the first command that has not run */
  #chain(source: Source, node: AndOr, at: number): Flow {
    const { commands, operators } = node;
    const command = commands[at];
    if (!command) return 'next';
    if (at === commands.length - 1) return this.#follow(source, command);
    const holds = this.#holds(source, command);
    if (holds !== undefined) {
      const next = operators.findIndex((operator, index) => index >= at && (operator === '&&') === holds);
      return next < 0 ? 'next' : this.#chain(source, node, next + 1);
    }
    const { stage } = this.#around;
    // `pe "…" || true` only keeps `set -e` from ending the script.
    const isTolerated =
      at === commands.length - 2 &&
      operators[at] === '||' &&
      /^(?:true|:)$/.test(nameOf(commands[at + 1] ?? command) ?? '');
    if (isTolerated && stage.roles.has(nameOf(command) ?? '')) return this.#follow(source, command);
    const rest = { ...node, pos: command.pos };
    return at === 0 ? 'unknown' : this.#leave(source, rest, textOf(source, rest, node));
  }

  /** A loop of mere commands is shown as it is written. */
  #loop(source: Source, node: Loop): Flow {
    const text = textOf(source, node);
    if (!this.#around.stage.presents(text) && !callsIn(text).includes('exit')) return 'unknown';
    const begin = this.#roundsOf(source, node);
    for (let round = 0; round <= MAX_ROUNDS; round++) {
      const hasBegun = begin(round);
      if (hasBegun !== true) return hasBegun === false ? 'next' : 'unknown';
      const flow = this.#list(source, node.body.commands);
      if (flow === 'break') return 'next';
      if (flow !== 'next' && flow !== 'continue') return flow;
    }
    return 'unknown';
  }

  /** @returns a function that begins a round, and says whether the loop has it; undefined if that depends on the talk */
  #roundsOf(source: Source, node: Loop): (round: number) => boolean | undefined {
    const { state } = this.#around;
    if (node.type === 'While')
      return () => {
        const holds = this.#holds(source, node.clause);
        return holds === undefined ? undefined : holds === (node.kind === 'while');
      };
    if (node.type === 'ArithmeticFor') {
      const [first, test, later] = [node.initialize, node.test, node.update].map((part) =>
        part ? source.text.slice(part.pos, part.end) : '1',
      );
      return (round) => {
        const result = state.run(`((${round === 0 ? first : later})); ((${test}))`);
        return result && result.task.status === 0;
      };
    }
    const values = state.expand(node.wordlist?.map(({ text }) => text).join(' ') ?? '"$@"');
    return (round) => {
      const value = values?.[round];
      if (value !== undefined) state.task.vars.set(node.name.value, value);
      return values && value !== undefined;
    };
  }

  /** A function without arguments is a part of the demo. One with arguments is a command of its own, unless it presents, pauses or checks for a program. */
  #call(source: Source, call: Call): Flow {
    const { stage, state } = this.#around;
    const called = this.#functions.get(nameOf(call) ?? '');
    const body = called?.node.body;
    if (!called || body?.type !== 'BraceGroup' || call.redirects.length > 0 || call.prefix.length > 0) return 'unknown';
    const args = state.expand(argumentsOf(source, call));
    const text = textOf(source, call);
    if (
      !args ||
      (args.length > 0 && !stage.presents(text) && !/\b(?:command -v|which|read)\b/.test(state.withFunctions(text)))
    )
      return 'unknown';
    if (this.#following.has(called)) return 'unknown';
    this.#following.add(called);
    const outer = state.task.args;
    state.task.args = args;
    this.#calls.push(new Map());
    const inside = called.source.isOwn ? called.source : { ...called.source, line: lineOf(source, call) };
    const flow = this.#list(inside, body.body.commands);
    for (const restore of this.#calls.pop()?.values() ?? []) restore();
    state.task.args = outer;
    this.#following.delete(called);
    return flow === 'return' ? 'next' : flow;
  }
}

/** Whether the statement has a `return`, a `local`, a `shift`, or a `break` of an outer loop. */
function leavesBlock(statement: Node | Statement): boolean {
  const nodes = nodesIn(statement);
  const loops = nodes.filter(({ type }) => /^(?:While|For|ArithmeticFor|Select)$/.test(type));
  return nodes.some((node) => {
    const name = node.type === 'Command' ? (node.name?.value ?? '') : '';
    if (/^(?:return|local|shift)$/.test(name)) return true;
    return /^(?:break|continue)$/.test(name) && !loops.some(({ pos, end }) => pos <= node.pos && node.end <= end);
  });
}

function visibilityOf(node: Node | Statement): Visibility {
  if (node.type !== 'Command') return 'work';
  const name = node.name?.value;
  if (name === undefined || DECLARES.test(name) || /^(?:sleep|wait|pushd|popd)$/.test(name)) return 'quiet';
  if (name === 'read' && node.redirects.length > 0) return 'quiet';
  const isRedirected = node.redirects.some(({ operator }) => /^&?>[>|]?$/.test(operator));
  return /^(?:echo|printf|read)$/.test(name) && !isRedirected ? 'shown' : 'work';
}
