/**
 * `kubectl exec` and `kubectl attach`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/exec/exec.go, attach/attach.go
 */

import { nameOf, namespaceOf, objects, record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { isFailure } from '../client.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, RawExit, RewordedError, UnreachableError, usageError } from '../errors.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { containerFor, containersOf, isFinished, oneObject, podFor } from './target-pod.ts';

export function* exec(session: Session): Task<number> {
  const { flags } = session;
  const { args, argsBeforeDash } = flags;
  const target = argsBeforeDash === 0 ? '' : (args[0] ?? '');
  const command = argsBeforeDash > -1 ? args.slice(argsBeforeDash) : [];
  const mostArgs = flags.list('filename').length === 0 ? 1 : 0;
  if (argsBeforeDash > 1 || (argsBeforeDash === -1 && args.length > mostArgs)) {
    throw usageError(
      session.command,
      'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
    );
  }
  if (target === '' && flags.list('filename').length === 0)
    throw new KubectlError('pod, type/name or --filename must be specified');
  if (command.length === 0) throw new KubectlError('you must specify at least one command for the container');
  const info = yield* oneObject(session, { args: target === '' ? [] : [target], files: flags.list('filename') });
  const pod = yield* podFor(session, info);
  if (isFinished(pod)) {
    throw new KubectlError(
      `cannot exec into a container in a completed pod; current phase is ${text(pod, 'status', 'phase')}`,
    );
  }
  const container = containerFor(session, pod, flags.text('container'), flags.is('quiet'));
  return yield* stream(session, {
    pod,
    container,
    command,
    subresource: 'exec',
    stdin: flags.is('stdin'),
    tty: flags.is('tty'),
  });
}

export interface StreamOptions {
  readonly pod: JsonObject;
  readonly container: string;
  readonly command: readonly string[];
  readonly subresource: 'exec' | 'attach';
  readonly stdin: boolean;
  readonly tty: boolean;
}

/** Runs the stream to its end. @returns the exit status of the process */
export function* stream(session: Session, options: StreamOptions): Task<number> {
  const { context } = session;
  context.onAttach?.(`${namespaceOf(options.pod) || session.namespace}/${nameOf(options.pod)}`);
  let tty = options.tty && options.stdin;
  if (tty && context.stdinIsTerminal !== true) {
    tty = false;
    if (!session.flags.is('quiet') && context.hasOnlyKeyboard !== true)
      session.err('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  }
  const resource = yield* session.mapping('pods');
  const path = pathOf(
    resource,
    namespaceOf(options.pod) || session.namespace,
    nameOf(options.pod),
    options.subresource,
  );
  const result = yield* session.connection.exec({
    path,
    container: options.container,
    command: options.command,
    // What is typed at a terminal follows later.
    stdin: !options.stdin ? undefined : tty ? '' : yield* context.readStdin(),
    tty,
    headers: session.headers,
    stdout: (output) => session.out(output),
    stderr: (output) => (tty ? session.out(output) : session.err(output)),
  });
  if ('exitCode' in result) {
    if (result.exitCode === 0) return 0;
    throw new RawExit(`command terminated with exit code ${result.exitCode}`, result.exitCode);
  }
  if (isFailure(result))
    throw new UnreachableError(result.error, session.connection.server, 'POST', session.connection.server + path);
  throw streamRefusal(result.status);
}

/** An internal error comes from the kubelet or the runtime, in its final words. Any other is the API server's answer to the upgrade. */
export function streamRefusal(status: JsonObject): KubectlError {
  const message = text(status, 'message');
  if (text(status, 'reason') === 'InternalError') return new KubectlError(message);
  return new RewordedError(`unable to upgrade connection: ${message}`, status);
}

export function* attach(session: Session): Task<number> {
  const { flags } = session;
  if (flags.args.length === 0) throw new KubectlError('at least 1 argument is required for attach');
  if (flags.args.length > 2)
    throw new KubectlError(
      `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${flags.args.length}: [${flags.args.join(' ')}]`,
    );
  const info = yield* oneObject(session, { args: flags.args });
  const pod = yield* podFor(session, info);
  if (isFinished(pod))
    throw new KubectlError(
      `cannot attach a container in a completed pod; current phase is ${text(pod, 'status', 'phase')}`,
    );
  return yield* attachTo(session, pod, attachedContainer(session, pod));
}

function attachedContainer(session: Session, pod: JsonObject): string {
  try {
    return containerFor(session, pod, session.flags.text('container'), session.flags.is('quiet'));
  } catch (error) {
    throw error instanceof KubectlError ? new KubectlError(`cannot attach to the container: ${error.message}`) : error;
  }
}

/** Attaches to a running container. If it has already exited or attaching fails, prints its log instead. */
export function* attachOrLog(session: Session, pod: JsonObject, container: string): Task<number> {
  if (stateOf(pod, container) === 'terminated') return yield* printLog(session, pod, container);
  try {
    return yield* attachTo(session, pod, container);
  } catch (error) {
    const isInterrupted = session.context.signal?.aborted === true;
    if (isInterrupted || !(error instanceof KubectlError) || error instanceof RawExit) throw error;
    session.err(`warning: couldn't attach to pod/${nameOf(pod)}, falling back to streaming logs: ${error.message}\n`);
    return yield* printLog(session, pod, container);
  }
}

/** `waiting`, `running`, `terminated`, or '' before the kubelet has reported a state. */
export function stateOf(pod: JsonObject | undefined, container: string): string {
  const lists = ['containerStatuses', 'ephemeralContainerStatuses', 'initContainerStatuses'];
  const status = lists.flatMap((list) => objects(pod, 'status', list)).find((each) => text(each, 'name') === container);
  return Object.keys(record(status, 'state'))[0] ?? '';
}

/** Prints the container's log so far. */
export function* printLog(session: Session, pod: JsonObject, container: string): Task<number> {
  const path = pathOf(yield* session.mapping('pods'), namespaceOf(pod) || session.namespace, nameOf(pod), 'log');
  const body = yield* session.request({ method: 'GET', path, query: { container } });
  if (typeof body === 'string') session.out(body);
  return 0;
}

function* attachTo(session: Session, pod: JsonObject, container: string): Task<number> {
  const { flags, context } = session;
  const quiet = flags.is('quiet');
  const place = containersOf(pod).find((each) => each.name === container);
  const allocated = place?.spec['tty'] === true;
  if (flags.is('tty') && !allocated && !quiet)
    session.err(`error: Unable to use a TTY - container ${container} did not allocate one\n`);
  const stdin = flags.is('stdin');
  const tty = stdin && allocated && context.stdinIsTerminal === true;
  if (stdin && allocated && !tty && !quiet && context.hasOnlyKeyboard !== true)
    session.err('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  if (!quiet) {
    session.err(
      'All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\n',
    );
    session.err("If you don't see a command prompt, try pressing enter.\n");
  }
  const code = yield* stream(session, { pod, container, command: [], subresource: 'attach', stdin, tty });
  if (tty && !quiet) session.out(reattachMessage(session, pod, container, place?.list === 'ephemeralContainers'));
  return code;
}

function reattachMessage(session: Session, pod: JsonObject, container: string, ephemeral: boolean): string {
  const command = `'kubectl attach ${nameOf(pod)} -c ${container} -n ${namespaceOf(pod) || session.namespace} -i -t'`;
  return ephemeral
    ? `Session ended, the ephemeral container will not be restarted but may be reattached using ${command} if it is still running\n`
    : `Session ended, resume using ${command} command\n`;
}

export const attachCommand: Subcommand = {
  name: 'attach',
  short: 'Attach to a running container',
  usage: 'kubectl attach (POD | TYPE/NAME) -c CONTAINER [options]',
  examples: [
    ['Watch what the main process of a pod prints, until Ctrl-C', 'kubectl attach menu'],
    ['Type into a shell that was started with stdin and a terminal', 'kubectl attach toolbox -it'],
  ],
  flags: [
    "c container=''",
    "detach-keys='ctrl-p,ctrl-q'",
    'pod-running-timeout=1m0s',
    'q quiet=false',
    'i stdin=false',
    't tty=false',
  ],
  completes: 'pod',
  run: attach,
};

export const execCommand: Subcommand = {
  name: 'exec',
  short: 'Execute a command in a container',
  usage: 'kubectl exec (POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...] [options]',
  examples: [
    ['Run one command in a pod', 'kubectl exec menu -- env'],
    ['Open a shell', 'kubectl exec menu -it -- sh'],
    [
      'Choose the container, in one pod of a Deployment',
      'kubectl exec deployment/web -c nginx -- cat /etc/resolv.conf',
    ],
  ],
  flags: [
    "c container=''",
    'f filename=[]',
    'pod-running-timeout=1m0s',
    'q quiet=false',
    'i stdin=false',
    't tty=false',
  ],
  completes: 'pod',
  run: exec,
};
