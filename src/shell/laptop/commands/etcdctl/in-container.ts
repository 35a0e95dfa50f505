/**
 * `kubectl exec etcd-NODE -- etcdctl …` and `etcdutl`. Both are asynchronous, so they cannot run inside the simulation. The exec goes to the
 * container with the argument `version`, which tests the permissions and the way there. Then the command runs here, with the container's files and variables.
 */
import { etcdFileAt, etcdFoldersIn } from '../../../../sim/cluster/observe/etcd-files.ts';
import { containerProcess } from '../../../../sim/cluster/observe/processes.ts';
import type { ApiConnection, ExecRequest } from '../../../../sim/k8s/kubectl/client.ts';
import { mountedPath } from '../../../../sim/kernel/files/resolve-path.ts';
import { hostOf } from '../../../../sim/kernel/hosts.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { textOf } from '../../../../sim/lib/bytes.ts';
import { baseName, isWithin, parentOf } from '../../../../sim/lib/paths.ts';
import { type CommandIo, notSimulated } from '../../context/command.ts';
import { awaiting } from '../../gateway/perform.ts';
import { fsError } from '../../machine/files.ts';
import { runEtcdctl, runEtcdutl } from './command.lazy.ts';

const TOOLS = new Map([
  ['etcdctl', runEtcdctl],
  ['etcdutl', runEtcdutl],
]);

export function withEtcdTools(connection: ApiConnection, io: CommandIo): ApiConnection {
  return {
    ...connection,
    *exec(request) {
      const [program = '', ...args] = request.command;
      const tool = TOOLS.get(baseName(program));
      const etcd = tool === undefined || args.join() === 'version' ? undefined : etcdOf(request, io);
      if (tool === undefined || etcd === undefined) return yield* connection.exec(request);
      const quiet = { stdin: undefined, tty: false, stdout() {}, stderr() {} };
      const started = yield* connection.exec({ ...request, ...quiet, command: [program, 'version'] });
      if (!('exitCode' in started) || started.exitCode !== 0) return started;
      return { exitCode: yield* awaiting(tool(args, containerIo(etcd, request, io))) };
    },
  };
}

/** Only in the network of its node, because the shell's calls start from a machine. */
function etcdOf({ path, container = '' }: ExecRequest, { gateway }: CommandIo): Process | undefined {
  const [, namespace = '', pod = ''] = /namespaces\/([^/]+)\/pods\/([^/]+)/.exec(path) ?? [];
  const process = containerProcess(gateway.world.kernel.state, { namespace, pod, container });
  return process?.program === 'etcd' && !process.ownNetwork ? process : undefined;
}

function containerIo(etcd: Process, { stdin = '', stdout, stderr }: ExecRequest, io: CommandIo): CommandIo {
  const { host, mounts = [] } = etcd;
  const { kernel } = io.gateway.world;
  const hostPath = (path: string) => kernel.files.hostPath(etcd, path);

  const machine = hostOf(kernel.state, host);
  const dataFile = (path: string) => etcdFileAt(kernel.state, machine, hostPath(path));

  function exists(path: string): boolean {
    if (dataFile(path) !== undefined) return true;
    const { files, disks } = machine;
    const stored = [...files.keys(), ...disks.keys()];
    const isInImage = path === '/tmp' || mounts.some((mount) => isWithin(mount.path, path));
    return isInImage || stored.some((each) => isWithin(each, hostPath(path)));
  }

  const enter = (outer: CommandIo): CommandIo => ({
    ...outer,
    host,
    hostPath,
    cwd: '/',
    env: new Map(Object.entries(etcd.env)),
    stdin,
    readStdin: async () => stdin,
    stdout,
    stderr,
    runInPlace: async () => notSimulated({ ...outer, stderr }, 'commands that etcdctl starts in a container'),
    runConcurrently: (work) => outer.runConcurrently((own) => work(enter(own))),
    fs: {
      ...outer.fs,
      exists: async (path) => exists(path),
      readdir: async (path) => [
        ...kernel.files.names(etcd, path),
        ...etcdFoldersIn(machine, hostPath(path)).slice(0, 1).map(baseName),
      ],
      async readFile(path) {
        const text = dataFile(path)?.content() ?? kernel.files.read(etcd, path);
        if (text === undefined) throw fsError('no such file or directory', 'open', path);
        return text;
      },
      async writeFile(path, content) {
        if (!exists(parentOf(path))) throw fsError('no such file or directory', 'open', path);
        if (mountedPath(mounts, path).mount?.readOnly === true) throw fsError('read-only file system', 'open', path);
        const text = typeof content === 'string' ? content : textOf(content);
        const result = outer.gateway.inject({ type: 'write-file', host, path: hostPath(path), content: text });
        if (!result.ok) throw fsError(result.error, 'open', path);
      },
      async chmod(path, mode) {
        outer.gateway.inject({
          type: 'set-file-status',
          host,
          path: hostPath(path),
          kind: 'file',
          mode,
          uid: 0,
          gid: 0,
        });
      },
    },
  });
  return enter(io);
}
