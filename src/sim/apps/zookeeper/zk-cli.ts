/** `zkCli.sh`. @source https://zookeeper.apache.org/doc/current/zookeeperCLI.html */

import { formatDate } from '../../lib/time/strftime.ts';
import type { ContainerRun, ContainerTool } from '../../linux/container/container-run.ts';
import { hasTerminal, read, write } from '../../sh/streams.ts';
import type { Wait } from '../../sh/task.ts';
import { INPUT } from '../../sh/tool.ts';
import { type Question, startQuestion } from '../shared/databases/question.ts';
import { newPrompt, type Prompt, typedLine } from '../shared/databases/typed-lines.ts';
import type { ZooReply, ZooRequest } from './server.ts';
import type { Znode } from './tree.ts';

interface State {
  readonly host: string;
  readonly port: number;
  /** Up to version 3.4, `get` also prints the node's metadata. */
  readonly isOld: boolean;
  readonly isTyped: boolean;
  readonly prompt: Prompt;
  /** Commands still to run. */
  readonly commands: string[][];
  count: number;
  asked: readonly string[];
  question: Question | undefined;
  hasConnected: boolean;
  status: number;
}

export const zkCli: ContainerTool<State> = {
  start(run, args) {
    const at = args.indexOf('-server');
    const server = at < 0 ? 'localhost:2181' : (args[at + 1] ?? '');
    const rest = at < 0 ? args : [...args.slice(0, at), ...args.slice(at + 2)];
    const [host = '', port = '2181'] = server.split(',')[0]!.replace(/\/.*/, '').split(':');
    write(run, `Connecting to ${server}\n`);
    const isTyped = rest.length === 0 && hasTerminal(run);
    return {
      host,
      port: Number(port),
      isOld: /^3\.[0-4]\./.test(run.task.vars.get('ZOOKEEPER_VERSION') ?? ''),
      isTyped,
      prompt: newPrompt(),
      commands: rest.length > 0 ? [[...rest]] : isTyped ? [] : linesOf(run),
      count: 0,
      asked: [],
      question: undefined,
      hasConnected: false,
      status: 0,
    };
  },
  go(run, state) {
    for (;;) {
      if (state.question !== undefined) {
        if (state.question.answer === undefined) return { k: 'question', question: state.question };
        const status = onAnswer(run, state, state.question);
        if (status !== undefined) return status;
        continue;
      }
      const command = state.commands.shift();
      if (command !== undefined) {
        const status = sendRequest(run, state, command);
        if (status !== undefined) return status;
      } else if (!state.isTyped) return state.status;
      else {
        const outcome = readPromptLine(run, state);
        if (outcome !== undefined) return outcome;
      }
    }
  },
};

function linesOf(run: ContainerRun): string[][] {
  let text = '';
  for (let part = read(run); typeof part === 'string'; part = read(run)) text += part;
  return text.split('\n').map(wordsOf).filter((words) => words.length > 0); // biome-ignore format: one expression
}

function wordsOf(line: string): string[] {
  return Array.from(line.matchAll(/"([^"]*)"|(\S+)/g), ([, quoted, plain]) => quoted ?? plain ?? '');
}

function readPromptLine(run: ContainerRun, state: State): number | Wait | undefined {
  if (!state.hasConnected) {
    write(run, 'Welcome to ZooKeeper!\nJLine support is enabled\n');
    greet(run, state);
  }
  const line = typedLine(run, state.prompt, `[zk: ${state.host}:${state.port}(CONNECTED) ${state.count}] `);
  if (line.kind === 'waits') return INPUT;
  if (line.kind !== 'line') return 0;
  const words = wordsOf(line.text);
  if (words.length > 0) state.commands.push(words);
  return undefined;
}

function greet(run: ContainerRun, state: State): void {
  if (!state.hasConnected) write(run, '\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n');
  state.hasConnected = true;
}

/** Sends a command to the server. @returns an exit status if the client ends instead */
function sendRequest(run: ContainerRun, state: State, words: readonly string[]): number | undefined {
  const [name = ''] = words;
  if (name === 'quit' || name === 'close') return 0;
  const command = commandOf(words);
  if (command === undefined) {
    write(run, `not simulated: zkCli.sh ${words.join(' ')}\n`, 2);
    return state.isTyped ? undefined : 64;
  }
  state.asked = words;
  state.question = startQuestion(run.io, {
    tag: run.task.pid,
    host: state.host,
    port: state.port,
    socket: '',
    timeoutMs: 30_000,
    request: { zk: 'client', command } satisfies ZooRequest,
  });
  return undefined;
}

function commandOf([name, ...words]: readonly string[]): ZooRequest['command'] | undefined {
  const flags = words.filter((word) => /^-\w$/.test(word));
  const operands = words.filter((word) => !/^-\w$/.test(word));
  const [path = '/', data = ''] = operands;
  // Other flags and further operands ask for watches, ephemeral nodes, versions and access lists.
  if (flags.some((flag) => flag !== '-s') || operands.length > (name === 'create' || name === 'set' ? 2 : 1))
    return undefined;
  switch (name) {
    case 'create':
      return { k: 'create', path, data, isSequential: flags.includes('-s') };
    case 'set':
      return { k: 'set', path, data };
    case 'delete':
      return { k: 'delete', path, isDeep: false };
    case 'deleteall':
    case 'rmr':
      return { k: 'delete', path, isDeep: true };
    case 'get':
    case 'stat':
      return { k: 'get', path };
    case 'ls':
    case 'ls2':
      return { k: 'ls', path };
    default:
      return undefined;
  }
}

function isZooReply(body: object): body is ZooReply {
  return 'zk' in body && body.zk === 'reply';
}

/** @returns undefined to continue */
function onAnswer(run: ContainerRun, state: State, { answer }: Question): number | undefined {
  state.question = undefined;
  state.count++;
  const reply = answer?.k === 'body' && isZooReply(answer.body) ? answer.body : undefined;
  const [name = '', path = ''] = state.asked;
  if (reply === undefined || (!reply.result.ok && reply.result.error === 'ConnectionLoss')) {
    write(run, `KeeperErrorCode = ConnectionLoss for ${path || '/'}\n`, 2);
    return state.isTyped ? undefined : 1;
  }
  greet(run, state);
  if (reply.result.ok) write(run, shown(state, name, reply.result.path, reply));
  else {
    write(run, `${reply.result.error}\n`, 2);
    state.status = state.isOld ? 0 : 1;
  }
  return undefined;
}

function shown({ asked, isOld }: State, name: string, path: string, { node, children }: ZooReply): string {
  if (name === 'create') return `Created ${path}\n`;
  if (node === undefined) return '';
  const numbers = statOf(node, children.length);
  if (name.startsWith('ls'))
    return `[${children.join(', ')}]\n${name === 'ls2' || asked.includes('-s') ? numbers : ''}`;
  if (name === 'stat') return numbers;
  return `${node.data === '' ? 'null' : node.data}\n${isOld || asked.includes('-s') ? numbers : ''}`;
}

function statOf(node: Znode, children: number): string {
  const zxid = (value: number) => `0x${value.toString(16)}`;
  const time = (ms: number) => formatDate(ms, '%a %b %d %T UTC %Y');
  return `cZxid = ${zxid(node.createdZxid)}
ctime = ${time(node.createdMs)}
mZxid = ${zxid(node.changedZxid)}
mtime = ${time(node.changedMs)}
pZxid = ${zxid(node.childrenZxid)}
cversion = ${node.childrenVersion}
dataVersion = ${node.version}
aclVersion = 0
ephemeralOwner = ${zxid(node.owner)}
dataLength = ${node.data.length}
numChildren = ${children}
`;
}
