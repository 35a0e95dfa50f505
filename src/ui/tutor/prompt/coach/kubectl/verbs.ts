/** Compares the first words of a call with kubectl's commands. */

import { nearest } from '../../../../../lessons/texts/nearest.ts';
import { plainLetters } from '../../../../../lessons/texts/plain-letters.ts';
import { findKind } from '../../../../../sim/k8s/api/kinds.ts';
import { commandAt, resolveCommand, subcommandsOf } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import { type Advice, joined, supplying } from '../advice.ts';
import { code, type Evidence } from '../evidence.ts';
import { isManifestName } from '../files.ts';
import { formsIn } from '../forms.ts';
import {
  type Call,
  type Comparison,
  callsIn,
  flagNamed,
  isFileCall,
  type Repair,
  rewritten,
  valueIn,
  withVerb,
} from './call.ts';
import { kindMeant, kindsWith } from './objects.ts';

/** The words of Docker, of the shell and of plain speech for kubectl's commands. */
const otherWords: Readonly<Record<string, string>> = {
  get: 'list ls show view status see find search check listar lista ver mostrar obtener buscar',
  'get pods': 'ps',
  describe: 'inspect info details desc describir inspeccionar',
  delete: 'rm remove del stop kill destroy erase drop terminate borrar borra eliminar elimina quitar parar detener',
  run: 'start launch ejecutar correr arrancar lanzar iniciar',
  create: 'new add make crear crea',
  'create deployment': 'deploy desplegar',
  apply: 'update up load aplicar aplica actualizar',
  'set image': 'upgrade',
  edit: 'modify change editar',
  exec: 'ssh sh bash shell enter connect login execute entrar',
  logs: 'tail',
  label: 'tag etiquetar',
  scale: 'resize replicas escalar',
  expose: 'publish exponer',
  'rollout undo': 'rollback revert deshacer',
  'rollout restart': 'reboot reload reiniciar',
  'top pod': 'stats',
};
const groups = ['rollout', 'set', 'auth'];
const mostChoices = 7;

function synonymOf(word: string): string | undefined {
  return Object.keys(otherWords).find((path) => otherWords[path]?.split(' ').includes(plainLetters(word)));
}

/** @returns the command that a word stands for below `path`, unless it is a typo */
function commandMeant(path: string, word: string): string | undefined {
  const own = resolveCommand(path, word.toLowerCase());
  if (own !== undefined) return own;
  const synonym = synonymOf(word);
  if (path !== '')
    return synonym?.startsWith(`${path} `) || (path === 'set' && synonym === 'scale') ? synonym : undefined;
  return synonym ?? groups.map((group) => resolveCommand(group, word)).find(Boolean);
}

/** Whether a word of the shell, if it is no program, may be meant for kubectl. */
export function isVerb(word: string): boolean {
  return resolveCommand('', word.toLowerCase()) !== undefined;
}

/** A word stands where kubectl expects a command. */
export const unknownVerb: Comparison = (call, evidence) => {
  const { operands, path } = call;
  const { corrections } = evidence;
  const [word, ...rest] = operands;
  const isGroup = subcommandsOf(path).length > 0 && commandAt(path)?.run === undefined;
  if (!isGroup || path.startsWith('create') || word === 'help') return undefined;
  const choices = () => choicesBelow(path, evidence);
  if (word === undefined) return path === '' ? undefined : choices();
  if (/^(k|kubectl)$/.test(word)) return withVerb(call, path, [word]);
  if (path === '' && /^(use|switch|cd|usar|cambiar)$/.test(word))
    return { reason: aboutChoosingNamespace(corrections) };
  if (path === '' && /-contexts?$/.test(word)) return withVerb(call, 'config', []);
  const isKind = kindMeant(word.split('/')[0] ?? '', false) !== undefined;
  const later = rest.findIndex((each) => commandMeant(path, each) !== undefined);
  const moved = commandMeant(path, rest[later] ?? '');
  const meant = commandMeant(path, word);
  // After a misspelt verb, `deploy` is the kind.
  const isTypo = nearest(word, subcommandsOf(path)) !== undefined && findKind(rest[later] ?? '') !== undefined;
  if (moved && (isKind || !(meant || isTypo)))
    return withVerb(call, moved, rest.slice(later, later + 1), corrections.verbFirst);
  const [second = ''] = rest;
  if (
    /^(create|edit|apply)$/.test(meant ?? '') &&
    moved === second &&
    subcommandsOf(second).length === 0 &&
    !kindMeant(second, false)
  )
    return withVerb(call, second, [word, second], corrections.ownVerb(code(second)));
  if (meant === 'exec' && !call.command && rest.length === 1)
    return { words: ['exec', '-it', ...rewritten(call, { path: '', operands: rest, command: ['sh'] })] };
  if (path === '' && switchesWorkload(call, evidence))
    return withVerb(call, 'scale', [word], corrections.noSwitch(code(word)));
  if (meant === 'apply' && rest.length === 2 && findKind(rest[0] ?? '') && !rest.some(isManifestName)) {
    const flags = call.flags.filter(({ spec }) => spec?.name === 'namespace');
    return {
      words: rewritten(call, { path: 'edit', operands: rest, flags }),
      reason: supplying(corrections.editsObject, 'edit'),
    };
  }
  const isRenamed = meant !== undefined && meant.split(' ').at(-1) !== word.toLowerCase();
  if (meant)
    return withVerb(call, meant, [word], isRenamed ? supplying(corrections.otherVerb, word, meant) : undefined);
  if (path === '' && isManifestName(word)) return withVerb(call, 'apply', [], corrections.verbFirst);
  if (path === '' && isKind) return withVerb(call, 'get', [], corrections.verbFirst);
  const near = nearest(word, subcommandsOf(path)) ?? subcommandsOf(path).find((each) => isStartOf(word, each));
  if (near) return withVerb(call, `${path} ${near}`, [word]);
  const glued = subcommandsOf(path).find((each) => word.startsWith(each) && findKind(afterVerb(word, each)));
  if (glued) return withVerb(call, `${path} ${glued} ${afterVerb(word, glued)}`, [word]);
  return path === '' ? undefined : choices();
};

function choicesBelow(path: string, { corrections }: Evidence): Repair {
  const names = subcommandsOf(path).slice(0, mostChoices);
  const choices = supplying((...shown) => corrections.subcommands(code(`kubectl ${path}`), shown.join(', ')), ...names);
  return { reason: path === 'set' ? joined(choices, supplying(corrections.otherFields, 'kubectl edit')) : choices };
}

export function aboutChoosingNamespace(corrections: Evidence['corrections']): Advice {
  const { listInNamespace, namespaceFlag } = formsIn(corrections);
  return supplying(corrections.choosesNamespace, namespaceFlag, listInNamespace);
}

/** To start or stop what exists and has replicas is neither to create nor to delete it. */
function switchesWorkload(call: Call, evidence: Evidence): boolean {
  const [word = '', object = '', name] = call.operands;
  if (!/^(start|stop|arrancar|iniciar|parar|detener)$/.test(plainLetters(word))) return false;
  const [typed = '', own = name] = object.split('/');
  const existing = kindsWith(own ?? typed, call, evidence);
  const kind = own === undefined ? existing[0] : existing.find((each) => each === kindMeant(typed)?.singular);
  return /^(deployment|statefulset)$/.test(kind ?? '') && !call.words.some((each) => each.startsWith('--image'));
}

const isStartOf = (word: string, name: string) => word.length > 2 && name.startsWith(word);
const afterVerb = (word: string, verb: string) => word.slice(verb.length).replace(/^[-_.]/, '');

/** `kubectl create` is followed by neither a kind nor a file. */
export const nothingToCreate: Comparison = (call, { cluster, corrections, hasFailed }) => {
  const { flags, operands, path } = call;
  if (path !== 'create' || !hasFailed || operands.length > 0 || isFileCall(call) || flags.some(({ spec }) => !spec))
    return undefined;
  const namespace = valueIn(call, 'namespace');
  return namespace && !cluster.named(`namespace/${namespace}`)
    ? { words: ['create', 'namespace', namespace], reason: corrections.kindFirst }
    : { reason: supplying(corrections.createForm, formsIn(corrections).create) };
};

/** `kubectl create` is followed by something that it cannot create. */
export const unknownGenerator: Comparison = (call, evidence) => {
  const { operands, path } = call;
  const { corrections, task } = evidence;
  const [word, ...rest] = operands;
  if (!/^create( secret| service)?$/.test(path) || word === undefined || operands.some(isManifestName))
    return undefined;
  const forms = formsIn(corrections);
  const typed = (each: string) => resolveCommand(path, kindMeant(each)?.singular ?? each.toLowerCase());
  const near = nearest(word, subcommandsOf(path));
  const meant = typed(word) ?? (near && `${path} ${near}`);
  if (meant) return withVerb(call, meant, [word]);
  const swapped = typed(rest[0] ?? '');
  if (swapped) return withVerb(call, swapped, rest.slice(0, 1), corrections.kindFirst);
  if (path === 'create secret') return withVerb(call, 'create secret generic', [], corrections.secretType);
  if (path === 'create service') {
    const kind = kindsWith(word, call, evidence).find((each) => /^(deployment|pod)$/.test(each));
    return kind
      ? withVerb(call, `expose ${kind}`, [], supplying(corrections.exposes, 'expose'))
      : { reason: supplying(corrections.serviceForm, forms.expose) };
  }
  const kind = kindMeant(word);
  if (kind?.singular === 'pod') return withVerb(call, 'run', [word], supplying(corrections.runsPod, 'run'));
  if (kind) return { reason: supplying(corrections.onlyManifest, kind.kind, forms.apply) };
  const solved = callsIn(task.solution).find((each) => /^(create |run$)/.test(each.path) && each.operands[0] === word);
  const hasImage = call.words.some((each) => each.startsWith('--image'));
  const guess = solved?.path ?? (hasImage ? 'create deployment' : undefined);
  return guess
    ? withVerb(call, guess, [], corrections.kindFirst)
    : { reason: supplying(corrections.createForm, forms.create) };
};

/** The verb exists, but the rest of the line belongs to another one. */
export const otherVerb: Comparison = (call, { cluster, corrections }) => {
  const { operands, path, words } = call;
  const [word = '', ...rest] = operands;
  if (path === 'run' && (flagNamed(call, 'filename') || isManifestName(word)))
    return withVerb(call, 'apply', [], supplying(corrections.appliesFile, 'apply'));
  const isForMany = words.some((each) => each.startsWith('--replicas'));
  const isDeployment = findKind(word)?.singular === 'deployment' && rest.length > 0;
  if (path === 'run' && (isForMany || isDeployment))
    return withVerb(call, 'create deployment', isDeployment ? [word] : [], corrections.runsOnePod);
  if (path === 'edit' && isManifestName(word)) return { reason: supplying(corrections.editsFile, `nano ${word}`) };
  const isObject = kindMeant(word.split('/')[0] ?? '', false) !== undefined;
  if (path === 'apply' && isObject && !operands.some(isManifestName) && !flagNamed(call, 'filename'))
    return { reason: supplying(corrections.applyForm, formsIn(corrections).apply) };
  if (path === 'explain' && isObject && rest.length === 1)
    return withVerb(call, 'describe', [], corrections.explainsKinds);
  if (path === 'config use-context' && cluster.named(`namespace/${word}`))
    return { reason: aboutChoosingNamespace(corrections) };
  if (!/^(get|describe)$/.test(path)) return undefined;
  if (word === 'all' && findKind(rest[0] ?? '')) return withVerb(call, path, [word]);
  const log = operands.findIndex((each) => /^logs?$/.test(each));
  if (log === 0 || log === 2)
    return withVerb(call, 'logs', operands.slice(log, log + 1), corrections.ownVerb(code('logs')));
  if (/^labels?$/.test(word))
    return { words: rewritten(call, { operands: rest.length > 0 ? rest : ['pods'] }, '--show-labels') };
  if (word === 'rollout' && !rest.includes('status')) return withVerb(call, 'rollout status', [word]);
  return undefined;
};

/** @returns the call of kubectl that does what a line of Docker does */
export function fromDocker(words: readonly string[], { corrections }: Evidence): Repair {
  const own = words[0] === 'container' ? words.slice(1) : words;
  const [verb = ''] = own;
  if (/^(pull|push|build|images?|rmi|tag)$/.test(verb))
    return { reason: supplying(corrections.noImages, formsIn(corrections).run) };
  if (/^(ps|ls)$/.test(verb)) return { words: ['get', 'pods'], reason: corrections.noDocker };
  const isKnown = /^(run|exec|logs|inspect|rm|stop|kill|restart|stats|cp)$/.test(verb) || own.some(isKindWord);
  const kept = own.filter((word) => !(verb === 'rm' && word === '-f'));
  return isKnown ? { words: kept, reason: corrections.noDocker } : { reason: corrections.dockerWords };
}

const isKindWord = (word: string) => /^(pod|node|deployment|service|secret)s?$/.test(word);
