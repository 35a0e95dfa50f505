/** The guestbook of Kubernetes' tutorial: a PHP page that writes to one redis and reads from another. @source kubernetes/examples web/guestbook */
import type { CallId } from '../../kernel/io.ts';
import { apacheLog, logAccess } from '../httpd/httpd.ts';
import type { RedisReply } from '../redis/store.ts';
import { problemWith } from '../shared/backend-requests.ts';
import { type HandlerResponse, httpCallOf, responseOf } from '../shared/go-http.ts';
import { end, httpRequestOf, type Server, type ServerRun } from '../shared/server.ts';

const PAGE = `<html ng-app="redis">
  <head>
    <title>Guestbook</title>
    <script src="controllers.js"></script>
  </head>
  <body ng-controller="RedisCtrl">
    <div style="width: 50%; margin-left: 20px">
      <h2>Guestbook</h2>
      <form>
        <input ng-model="msg" placeholder="Messages" class="form-control" type="text" name="input"><br>
        <button type="button" class="btn btn-primary" ng-click="controller.onRedis()">Submit</button>
      </form>
      <div ng-repeat="msg in messages track by $index">{{msg}}</div>
    </div>
  </body>
</html>
`;

interface RedisCall {
  readonly call: CallId;
  readonly command: readonly string[];
  readonly host: string;
  /** Names of the Service in older versions of the tutorial. */
  readonly others: readonly string[];
}

const LEADERS = ['redis-leader', 'redis-master'];
const FOLLOWERS = ['redis-follower', 'redis-replica', 'redis-slave'];

/** Addresses of redis: the Service names or, with GET_HOSTS_FROM=env, the value of its variable. */
function hostsFor({ me }: ServerRun, names: readonly string[]): readonly string[] {
  if (me.env['GET_HOSTS_FROM'] !== 'env') return names;
  return names.flatMap((name) => me.env[`${name.toUpperCase().replace('-', '_')}_SERVICE_HOST`] ?? []);
}

function sendRequest({ io }: ServerRun, incoming: RedisCall): void {
  io.request(`${incoming.host}:6379`, { redis: incoming.command, password: '' }, { tag: incoming, timeoutMs: 5_000 });
}

export const phpGuestbook: Server<object, RedisCall, RedisReply> = {
  init: () => ({}),
  start(run) {
    if (run.io.listen(80)) apacheLog(run, "AH00094: Command line: 'apache2 -D FOREGROUND'");
    else end(run, 1, 'no listening sockets available, shutting down\nAH00015: Unable to open logs');
  },
  onRequest(run, incoming) {
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const { path, form } = httpCallOf(request, incoming);
    const answer = (page: HandlerResponse) => run.io.reply(incoming.call, responseOf(run.io, page));
    logAccess(run, request, incoming.fromIp, path === '/guestbook.php' || path === '/' ? 200 : 404);
    if (path === '/' || path === '/index.html') answer({ body: PAGE });
    else if (path !== '/guestbook.php')
      answer({
        status: 404,
        body: '<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>404 Not Found</title>\n</head></html>\n',
      });
    else if (form['cmd'] === undefined) answer({ status: 501, body: 'not simulated: phpinfo()\n' });
    else {
      const isWrite = form['cmd'] === 'set';
      const { key = '', value = '' } = form;
      const [host = '', ...others] = hostsFor(run, isWrite ? LEADERS : FOLLOWERS);
      sendRequest(run, { call: incoming.call, command: isWrite ? ['SET', key, value] : ['GET', key], host, others });
    }
  },
  onReply(run, { tag, ok, body, error }) {
    const { call, command, host, others } = tag;
    const [next, ...rest] = others;
    if (!ok && next !== undefined && error.includes('no such host')) {
      sendRequest(run, { ...tag, host: next, others: rest });
      return;
    }
    const used = { protocol: 'redis', client: 'php', host, port: 6379, at: '', says: '', without: 'exits' } as const;
    const problem = problemWith(used, { ok, body, error });
    const headers = { 'Content-Type': 'application/json' };
    if (problem === undefined) {
      const value = body?.k === 'text' ? (body.text ?? '') : '';
      const text = command[0] === 'SET' ? '{"message": "Updated"}' : `{"data": "${value}"}`;
      run.io.reply(call, responseOf(run.io, { headers, body: text }));
      return;
    }
    // PHP prints errors into the page here, with status 200.
    const what = `Uncaught Predis\\Connection\\ConnectionException: ${problem} [tcp://${host}:6379]`;
    apacheLog(run, `PHP Fatal error:  ${what}`);
    run.io.reply(call, responseOf(run.io, { headers, body: `<br />\n<b>Fatal error</b>:  ${what}<br />\n` }));
  },
  stop: ({ io }) => io.exit(0),
};
