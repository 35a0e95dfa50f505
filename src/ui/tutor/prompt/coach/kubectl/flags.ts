/** Compares the flags of a call, and their values, with those that its command has. */

import { nearest } from '../../../../../lessons/texts/nearest.ts';
import { findKind } from '../../../../../sim/k8s/api/kinds.ts';
import { subcommandsOf } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import { isComputed, unquoted } from '../../shell/split-line.ts';
import { joined, supplying } from '../advice.ts';
import { code, type Evidence } from '../evidence.ts';
import { isManifestName } from '../files.ts';
import { formsIn } from '../forms.ts';
import {
  type Call,
  type Comparison,
  callsIn,
  choicesOf,
  type Flag,
  flagNamed,
  flagWords,
  formOf,
  hasFlag,
  isFileCall,
  type Repair,
  rewritten,
  specsOf,
} from './call.ts';
import { namespaceOf } from './objects.ts';

/** Other names for a flag, of which the first that the command has is meant. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  e: ['env', 'from-literal'],
  p: ['port'],
  publish: ['port'],
  r: ['replicas'],
  count: ['replicas'],
  instances: ['replicas'],
  ns: ['namespace'],
  label: ['labels', 'selector'],
  labels: ['selector'],
  filter: ['selector'],
  format: ['output'],
  file: ['from-file', 'filename'],
  env: ['from-literal'],
  data: ['from-literal'],
  lines: ['tail'],
  revision: ['to-revision'],
  user: ['as'],
  sa: ['serviceaccount'],
};
/** Flags whose value is `KEY=VALUE`. */
const pairFlags = /^(selector|labels|from-literal|env|limits|requests)$/;

function flagMeant(path: string, typed: string, hasValue: boolean): string | undefined {
  const names = specsOf(path).flatMap(({ hidden, name }) => (hidden ? [] : name));
  const name = typed.toLowerCase();
  if (names.includes(name)) return name;
  // Every command has `--profile-output`, which is not what the learner means.
  if (name === 'output') return undefined;
  if (!hasValue && /^(show-?)?labels?$/.test(name) && names.includes('show-labels')) return 'show-labels';
  const longer = (each: string) => name.length > 1 && (each.startsWith(name) || each.endsWith(`-${name}`));
  const other = Object.hasOwn(otherNames, name) ? otherNames[name]?.find((each) => names.includes(each)) : undefined;
  return other ?? nearest(name, names) ?? names.filter(longer).sort((a, b) => a.length - b.length)[0];
}

/** A space that splits a flag or a pair: `- f`, `-- image=nginx`, `--image = nginx`, `pod/ web`. */
export const straySpace: Comparison = ({ command, path, words }, { corrections }) => {
  const at = words.slice(0, words.length - (command?.length ?? 0)).findIndex((word, index) => {
    const next = words[index + 1];
    if (next === undefined) return false;
    if (word === '--') return !/^(exec|debug)$/.test(path) && hasFlag(path, next.split('=')[0] ?? '');
    if (word === '-') return words[index - 1] !== '-f' && /^[a-zA-Z]{1,2}$/.test(next);
    if (findKind(word.replace(/\/$/, '')) && (word.endsWith('/') || next.startsWith('/'))) return true;
    const isOpen = word.endsWith(',') || /^--[\w-]+=$/.test(word) || (word.endsWith('=') && !next.includes('='));
    return /^[=,]/.test(next) || (isOpen && !next.startsWith('-'));
  });
  if (at < 0) return undefined;
  return { words: words.toSpliced(at, 2, `${words[at]}${words[at + 1]}`), reason: corrections.straySpace };
};

export const misspeltFlag: Comparison = (call, evidence) => {
  if (call.path === '') return undefined;
  return call.flags.map((flag) => spelling(flag, call, evidence)).find(Boolean);
};

function spelling({ at, spec, words: [word = ''] }: Flag, call: Call, { corrections }: Evidence): Repair | undefined {
  const { path, words } = call;
  const [, dashes = '', name = '', value] = /^(-+)([^=:]*)(?:[=:](.*))?$/s.exec(word) ?? [];
  const as = (flag: string, reason?: string): Repair => ({
    words: words.with(at, value === undefined ? flag : `${flag}=${value}`),
    reason,
  });
  const shorts = specsOf(path).map(({ short }) => short);
  const isLong = dashes === '-' && name.length > 3 && (spec ? hasFlag(path, name) : true);
  const hasValue = value !== undefined || (words[at + 1]?.includes('=') === true && !words[at + 1]?.startsWith('-'));
  const meant = flagMeant(path, name, hasValue);
  if (isLong && meant) return as(`--${meant}`, corrections.twoDashes);
  if (spec || isComputed(name)) return undefined;
  if (name.length <= 2 && dashes !== '-' && [...name].every((letter) => shorts.includes(letter)))
    return as(`-${name}`, corrections.oneDash);
  const otherCase = name.length === 1 ? shorts.find((short) => short.toLowerCase() === name.toLowerCase()) : undefined;
  const hasName = call.operands.length > (value === undefined ? 1 : 0) && flagNamed(call, 'image') !== undefined;
  if (name === 'name' && hasName) return { reason: supplying(corrections.form, formOf(path), `kubectl ${path} -h`) };
  if (path === 'label' && /^(remove|delete|rm)$/.test(name))
    return { reason: supplying(corrections.removesLabel, formsIn(corrections).removeLabel) };
  if (path === 'set image' && name === 'image')
    return { words: words.toSpliced(at, 1, ...(value === undefined ? [] : [value])) };
  if (name === 'name' && /^(run|create |get|delete|describe|logs)/.test(path))
    return { words: withPlainName(call, at, value), reason: corrections.plainName };
  if (/^(d|detach)$/.test(name))
    return { words: words.toSpliced(at, 1), reason: corrections.noFlag(code(word), verbOf(call)) };
  if (meant) return as(`--${meant}`);
  if (otherCase) return as(`-${otherCase}`);
  if (choicesOf(path, 'output').includes(name) && hasFlag(path, 'output'))
    return { words: words.toSpliced(at, 1, '-o', name) };
  if (path === 'exec' && !call.command)
    return { words: words.toSpliced(at, 1, '--', name), reason: corrections.dashes };
  const lacking = corrections.noFlag(code(`${dashes}${name}`), verbOf(call));
  if (/^(env|e)$/.test(name) && path === 'create deployment')
    return { reason: joined(lacking, supplying(corrections.setsEnv, 'kubectl set env')) };
  const owner = name === 'output' || name === 'o' ? 'get' : siblingWith(name, path);
  if (owner) return { reason: joined(lacking, supplying(corrections.hasFlag, `kubectl ${owner}`)) };
  return { reason: `${lacking} ${corrections.seeFlags(code(`kubectl ${path} -h`))}` };
}

/** @returns the only command of the same group that has the flag, as `create cronjob` beside `create job` */
function siblingWith(flag: string, path: string): string | undefined {
  const group = path.split(' ').slice(0, -1).join(' ');
  const siblings = group === '' ? [] : subcommandsOf(group).map((each) => `${group} ${each}`);
  const owners = siblings.filter((each) => hasFlag(each, flag));
  return owners.length === 1 ? owners[0] : undefined;
}

/** Docker's `--name` becomes an operand: the first, if it names a new object. */
function withPlainName({ path, words }: Call, at: number, value: string | undefined): string[] {
  const name = value === undefined ? words.slice(at + 1, at + 2) : [value];
  const others = words.toSpliced(at, value === undefined ? 2 : 1);
  return others.toSpliced(/^(run|create )/.test(path) ? path.split(' ').length : at, 0, ...name);
}

const verbOf = ({ path }: Call) => code(`kubectl ${path}`);

export const wrongValue: Comparison = (call, evidence) =>
  call.flags.map((flag) => valueRepair(flag, call, evidence)).find(Boolean);

function valueRepair({ at, spec, value, words }: Flag, call: Call, evidence: Evidence): Repair | undefined {
  const { corrections } = evidence;
  const { holes } = corrections;
  if (!spec || spec.kind === 'switch' || isComputed(value ?? '') || Object.values(holes).includes(value ?? ''))
    return undefined;
  const { name } = spec;
  const as = (right: string, reason?: string): Repair => ({
    words: call.words.toSpliced(at, words.length, ...flagWords(name, right)),
    reason,
  });
  const flag = code((words[0] ?? '').replace(/=.*/s, ''));
  const choices = choicesOf(call.path, name);
  if (value === undefined && choices.length > 0 && name !== 'output') return undefined;
  if (!value) return as(holeFor(name, evidence), corrections.needsValue(flag));
  if (words.length === 2 && /^-[a-zA-Z-]/.test(value))
    return { words: call.words.toSpliced(at + 1, 0, holeFor(name, evidence)), reason: corrections.needsValue(flag) };
  const text = unquoted(value);
  if (choices.length > 0 && !choices.includes(text) && !text.includes('=') && evidence.output.includes(text)) {
    const near = nearest(text, choices);
    const plain = choices.filter((each) => !each.endsWith('='));
    if (near) return as(near);
    return { reason: supplying((...shown) => corrections.choices(flag, shown.join(', ')), ...plain) };
  }
  const [, outer, inner] = /^(\d+):(\d+)$/.exec(text) ?? [];
  if (name === 'port' && outer && inner) {
    const target = hasFlag(call.path, 'target-port');
    return as(target ? (outer === inner ? outer : `${outer} --target-port=${inner}`) : inner, corrections.onePort);
  }
  if ((spec.kind === 'number' || name === 'port') && !/^(-?\d+|\d+ .*)$/.test(text))
    return as(holes.number, corrections.needsNumber(flag));
  if (name === 'replicas' && text.startsWith('-')) return as(holes.number, corrections.notNegative);
  if (pairFlags.test(name) && /^[\w./-]+:/.test(text)) return as(value.replace(/:(?=[^,]*)/, '='), corrections.pairs);
  if (pairFlags.test(name) && name !== 'selector' && !text.includes('=')) {
    const [, next] = call.operands;
    if (name !== 'from-literal' || next === undefined) return as(`${text}=${holes.value}`, corrections.pairs);
  }
  if (/^from-(env-)?file$/.test(name) && /^[\w.-]+=[^./]+$/.test(text) && evidence.output.includes('no such file'))
    return {
      words: call.words.toSpliced(at, words.length, `--from-literal=${value}`),
      reason: corrections.readsFile(flag),
    };
  if (name === 'serviceaccount' && call.path.startsWith('create') && !text.includes(':'))
    return as(`${namespaceOf(call, evidence)}:${text}`, corrections.accountForm);
  if (name === 'from' && !text.includes('/')) {
    const isSecret = !evidence.isSecret && evidence.cluster.named(`secret/${namespaceOf(call, evidence)}/${text}`);
    const kind = call.path === 'create job' ? 'cronjob' : isSecret ? 'secret' : 'configmap';
    return as(`${kind}/${text}`, corrections.kindFirst);
  }
  return undefined;
}

function holeFor(flag: string, { corrections: { holes } }: Evidence): string {
  if (/^(replicas|port|target-port|tail|max|min)$/.test(flag)) return holes.number;
  if (flag === 'image') return holes.image;
  if (flag === 'filename') return holes.file;
  return flag === 'namespace' ? holes.namespace : holes.value;
}

/** An operand that is a flag without its dashes, or a value without its flag. */
export const bareValue: Comparison = (call, evidence) => {
  const { operands, path } = call;
  for (const [at, word] of operands.entries()) {
    const move = (name: string, value: string, count = 1): Repair => {
      const flags = call.flags.filter((flag) => flag.spec?.name !== name || flag.value !== undefined);
      const words = flagWords(name, value);
      return {
        words: rewritten(call, { flags, operands: operands.toSpliced(at, count) }, ...words),
        reason: supplying(evidence.corrections.needsFlag, value, (words[0] ?? '').replace(/=.*/s, '=')),
      };
    };
    const [, key = word, value] = /^([\w-]+)=(.*)$/s.exec(word) ?? [];
    const meant = value === undefined ? key : (nearest(key, ['image', 'replicas']) ?? key);
    const named = specsOf(path).find(({ name, short }) => name === meant || (short === key && value === undefined));
    const next = operands[at + 1];
    const isDashless =
      named && /^(image|replicas|port|target-port|type|namespace|output|filename|from-.*)$/.test(named.name);
    const isPair = value !== undefined && /^(label|annotate|taint|set (env|image|selector))$/.test(path);
    const isKind = key === 'namespace' && at === 0;
    if (isDashless && !isPair && !isKind && !path.startsWith('config') && !(path === 'exec' && at > 0)) {
      if (value !== undefined) return move(named.name, value);
      if (next !== undefined && path !== 'auth can-i') return move(named.name, next, 2);
    }
    if (at > 0 && path === 'get' && /^(show-labels|all-namespaces)$/.test(word))
      return { words: rewritten(call, { operands: operands.toSpliced(at, 1) }, `--${word}`) };
    const flag = isComputed(word) ? undefined : flagFor(word, at, call, evidence);
    const selector = flag === 'selector' ? flagNamed(call, flag) : undefined;
    if (selector) {
      const parts = { flags: call.flags.filter((each) => each !== selector), operands: operands.toSpliced(at, 1) };
      return { words: rewritten(call, parts, '-l', `${selector.value},${word}`), reason: evidence.corrections.comma };
    }
    if (flag !== undefined) return move(flag, word);
  }
  return undefined;
};

/** @returns the flag of which this operand looks like a value */
function flagFor(word: string, at: number, call: Call, evidence: Evidence): string | undefined {
  const { operands, path } = call;
  const lacks = (name: string) => hasFlag(path, name) && flagNamed(call, name)?.value === undefined;
  const isObject = (kind: string) => evidence.cluster.all(kind).some(({ metadata }) => metadata.name === word);
  const isData = hasFlag(path, 'from-literal');
  if (flagNamed(call, 'dry-run') && lacks('dry-run') && choicesOf(path, 'dry-run').includes(word)) return 'dry-run';
  if (isData && word.includes('=')) return 'from-literal';
  if (isData && at > 0 && /\.\w+$/.test(word)) return 'from-file';
  if (hasFlag(path, 'filename') && !/^(exec|run)$/.test(path) && isManifestName(word)) return 'filename';
  const isNamespace = lacks('namespace') && isObject('namespaces') && !/^(ns|namespaces?)$/.test(operands[0] ?? '');
  const isBlamed = evidence.output.includes(`"${word}"`) || /Unexpected args|exactly one NAME/.test(evidence.output);
  if (isNamespace && isBlamed && (at > 0 || isFileCall(call))) return 'namespace';
  if (path === 'apply' && lacks('filename')) return 'filename';
  const isCreation = /^(run|create (deployment|job|cronjob))$/.test(path);
  if (isCreation && lacks('image') && !flagNamed(call, 'from') && isImage(word, at, call, evidence)) return 'image';
  if (at === 0) return undefined;
  if (/^\d+(:\d+)?$/.test(word)) return ['replicas', 'port', 'to-revision'].find(lacks);
  if (/^(get|delete|describe)$/.test(path) && word.includes('=')) return 'selector';
  return ['output', 'type'].find((name) => lacks(name) && choicesOf(path, name).includes(word) && isBlamed);
}

/** The image usually follows the name, but the task may tell which word is the name. */
function isImage(word: string, at: number, { operands, path }: Call, { task }: Evidence): boolean {
  const names = callsIn([...task.offered, ...task.solution]).flatMap((each) =>
    each.path === path ? each.operands : [],
  );
  const nameAt = operands.findIndex((each) => names.includes(each));
  return word.includes(':') || at !== Math.max(nameAt, 0);
}

/** A flag that the command's usage requires. */
export const missingFlag: Comparison = (call, evidence) => {
  const { path } = call;
  const { corrections, output } = evidence;
  const isAlways = /^(run|scale|create deployment|create job)$/.test(path) && !flagNamed(call, 'from');
  const required = [...formOf(path).matchAll(/ --([\w-]+)=[^|\s]*(?= |$)/g)].map(([, name = '']) => name);
  const asked = [
    ...required.filter((name) => isAlways || output.includes(name)),
    ...(output.includes("couldn't find port") ? ['port'] : []),
    ...(/^(apply|diff|replace)$/.test(path) && !isFileCall(call) ? ['filename'] : []),
  ];
  const name = asked.find((each) => !flagNamed(call, each));
  if (name === undefined) return undefined;
  const words = flagWords(name, holeFor(name, evidence));
  return {
    words: rewritten(call, {}, ...words),
    reason: supplying(corrections.missingFlag, words[0]?.split('=')[0] ?? ''),
  };
};
