/**
 * `kubectl cp`: runs `tar` in the container and uses an archive format of our own.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go
 */

import {
  ARCHIVE_END,
  memberHeader,
  memberPadding,
  newArchiveReader,
  readArchivePiece,
  type TarMember,
} from '../../../lib/archive/tar.ts';
import { byteLength } from '../../../lib/bytes.ts';
import { isFailure } from '../client.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, RawExit, UnreachableError, UsageError } from '../errors.ts';
import { resolvePath } from '../paths.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import { settled, type Task } from '../task.ts';
import { streamRefusal } from './exec.ts';
import { containerFor } from './target-pod.ts';

interface CopyLocation {
  readonly namespace: string;
  /** Empty for a path on this machine. */
  readonly pod: string;
  readonly path: string;
}

function* cp(session: Session): Task<undefined> {
  const { args } = session.flags;
  if (args.length !== 2) throw new UsageError('source and destination are required');
  const [from, to] = [parseLocation(session, args[0] ?? ''), parseLocation(session, args[1] ?? '')];
  if (from.pod !== '' && to.pod !== '') throw new UsageError('one of src or dest must be a local file specification');
  if (from.path === '' || to.path === '') throw new UsageError('filepath can not be empty');
  if (from.pod !== '') yield* fromPod(session, from, to.path);
  else if (to.pod !== '') yield* toPod(session, from.path, to);
  else throw new UsageError('one of src or dest must be a remote file specification');
}

function parseLocation(session: Session, text: string): CopyLocation {
  const colon = text.indexOf(':');
  if (colon < 0) return { namespace: '', pod: '', path: text };
  const pieces = text.slice(0, colon).split('/');
  if (colon === 0 || pieces.length > 2)
    throw new UsageError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  const [pod = '', namespace = session.namespace] = pieces.reverse();
  return { namespace, pod, path: text.slice(colon + 1) };
}

function* toPod(session: Session, local: string, to: CopyLocation): Task<void> {
  const { context } = session;
  const source = resolvePath(context, local).replace(/\/+$/, '');
  if (!(yield* context.fs.exists(source))) throw new KubectlError(`${local} doesn't exist in local filesystem`);
  const isInside = (yield* run(session, to, ['test', '-d', to.path])).exitCode === 0;
  const target = to.path.replace(/\/+$/, '') + (isInside ? source.slice(source.lastIndexOf('/')) : '');
  const slash = target.lastIndexOf('/');
  const members = yield* membersBelow(session, source, target.slice(slash + 1));
  const directory = slash < 0 ? '.' : target.slice(0, slash) || '/';
  const { complaints, exitCode } = yield* run(
    session,
    to,
    ['tar', '-xmf', '-', '-C', directory],
    members + ARCHIVE_END,
  );
  session.err(complaints);
  if (exitCode !== 0) throw new RawExit(`command terminated with exit code ${exitCode}`, exitCode);
}

function* fromPod(session: Session, from: CopyLocation, local: string): Task<void> {
  const { fs } = session.context;
  const { complaints, output, exitCode } = yield* run(session, from, ['tar', 'cf', '-', from.path]);
  session.err(complaints);
  if (exitCode !== 0) throw new RawExit(`command terminated with exit code ${exitCode}`, exitCode);
  const prefix = from.path.replace(/^\/+|\/+$/g, '');
  const target = resolvePath(session.context, local);
  for (const { name, kind, content } of unpacked(output)) {
    const path = (target + name.slice(prefix.length)).replace(/\/+$/, '');
    if (kind === 'link' || kind === 'hard-link') session.err(`warning: skipping symlink: ${JSON.stringify(path)}\n`);
    if (kind !== 'file') continue;
    if (yield* fs.isDirectory(path)) throw new KubectlError(`open ${path}: is a directory`);
    yield* fs.writeFile(path, content);
  }
}

function unpacked(archive: string): readonly (TarMember & { readonly content: string })[] {
  const members: (TarMember & { readonly content: string })[] = [];
  let pieces: string[] = [];
  let member: TarMember | undefined;
  for (const found of readArchivePiece(newArchiveReader(), archive)) {
    if (found.kind === 'member') member = found.member;
    else if (found.kind === 'content') pieces.push(found.text);
    else if (found.kind === 'member-end' && member !== undefined) {
      members.push({ ...member, content: pieces.join('') });
      pieces = [];
    }
  }
  return members;
}

/** Archive entries for a file, or for a directory and everything below it. */
function* membersBelow(session: Session, path: string, name: string): Task<string> {
  const { fs } = session.context;
  const about = { uid: 0, gid: 0, modifiedMs: session.connection.now(), target: '' };
  if (!(yield* fs.isDirectory(path))) {
    const content = yield* fs.readContent?.(path) ?? fs.readFile(path);
    const size = byteLength(content);
    const mode = (yield* settled(fs.isExecutable?.(path))) === true ? 0o755 : 0o644;
    return memberHeader({ ...about, name, kind: 'file', mode, size }) + content + memberPadding(size);
  }
  let members = memberHeader({ ...about, name: `${name}/`, kind: 'directory', mode: 0o755, size: 0 });
  for (const entry of yield* fs.list(path))
    members += yield* membersBelow(session, `${path}/${entry}`, `${name}/${entry}`);
  return members;
}

function* run(session: Session, { namespace, pod: name }: CopyLocation, command: readonly string[], stdin?: string) {
  const pods = yield* session.mapping('pods');
  const pod = yield* session.get(pods, namespace, name);
  let output = '';
  let complaints = '';
  const result = yield* session.connection.exec({
    path: pathOf(pods, namespace, name, 'exec'),
    container: containerFor(session, pod, session.flags.text('container'), command[0] === 'test'),
    command,
    stdin,
    tty: false,
    headers: session.headers,
    stdout: (text) => {
      output += text;
    },
    stderr: (text) => {
      complaints += text;
    },
  });
  if ('exitCode' in result) return { output, complaints, exitCode: result.exitCode };
  const { server } = session.connection;
  if (isFailure(result)) throw new UnreachableError(result.error, server, 'POST', server);
  // If the container refuses `test -d`, `tar` may still work.
  if (command[0] === 'test') return { output, complaints, exitCode: 1 };
  throw streamRefusal(result.status);
}

export const cpCommand: Subcommand = {
  name: 'cp',
  short: 'Copy files and directories to and from containers',
  usage: 'kubectl cp <file-spec-src> <file-spec-dest> [options]',
  examples: [
    ['Put a file into a pod; its image must have tar', 'kubectl cp index.html menu:/usr/share/nginx/html/index.html'],
    ['Fetch a file, written as NAMESPACE/POD:PATH', 'kubectl cp default/menu:/etc/nginx/nginx.conf nginx.conf'],
  ],
  flags: ["c container=''", 'no-preserve=false', 'retries=0'],
  run: cp,
};
