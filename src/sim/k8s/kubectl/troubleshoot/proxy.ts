/** `kubectl proxy`: starts a process that listens on this machine. @source staging/src/k8s.io/kubectl/pkg/cmd/proxy/proxy.go */
import { goRegexProblem } from '../../../lib/regex/go-regex.ts';
import { KubectlError, notSimulated, RawExit } from '../errors.ts';
import { logPrefix } from '../request-log.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';

function* proxy(session: Session): Task<number> {
  const { flags, connection } = session;
  if (connection.proxy === undefined) throw notSimulated('proxy');
  const patterns = (name: string) => (flags.text(name) === '' ? [] : flags.text(name).split(',').map(checked));
  const checked = (pattern: string) => {
    const problem = goRegexProblem(pattern);
    if (problem === undefined) return pattern;
    throw new RawExit(`${logPrefix('F', connection.now())} proxy_server.go:83] Error compiling re: ${problem}\n`, 255);
  };
  const filter = {
    acceptPaths: patterns('accept-paths'),
    rejectPaths: patterns('reject-paths'),
    acceptHosts: patterns('accept-hosts'),
    rejectMethods: patterns('reject-methods'),
  };
  const warn = (line: number, text: string) =>
    session.err(`${logPrefix('W', connection.now())} proxy.go:${line}] ${text}, please be cautious\n`);
  if (flags.is('disable-filter')) warn(177, 'Request filter disabled, your proxy is vulnerable to XSRF attacks');
  else if (filter.rejectPaths.length === 0 || filter.rejectMethods.length === 0)
    warn(182, 'Request filter has been relaxed, your proxy may be vulnerable to attacks');
  const problem = yield* connection.proxy({
    headers: session.headers,
    address: flags.text('address'),
    port: Number(flags.text('port')),
    prefix: flags.text('api-prefix').replace(/\/?$/, '/'),
    ...(flags.is('disable-filter') ? {} : { filter }),
    args: ['proxy', ...flags.args],
    stdout: (output) => session.out(output),
    stderr: (output) => session.err(output),
  });
  if (problem !== undefined) throw new KubectlError(problem);
  return 0;
}

export const proxyCommand: Subcommand = {
  name: 'proxy',
  short: 'Run a proxy to the Kubernetes API server',
  usage: 'kubectl proxy [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix] [options]',
  examples: [['Serve the API at localhost:8090 with your credentials, until Ctrl-C', 'kubectl proxy --port=8090']],
  flags: [
    "accept-hosts='^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$'",
    "accept-paths='^.*'",
    "address='127.0.0.1'",
    "api-prefix='/'",
    'append-server-path=false',
    'disable-filter=false',
    'keepalive=0s',
    'p port=8001',
    "reject-methods='^$'",
    "reject-paths='^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach'",
    "u unix-socket=''",
    "w www=''",
    "P www-prefix='/static/'",
  ],
  run: proxy,
};
