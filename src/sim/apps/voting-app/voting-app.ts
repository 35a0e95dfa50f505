/**
 * Docker's example voting app: `vote` writes votes to redis, `worker` moves them to PostgreSQL, `result` shows them.
 * @source https://github.com/dockersamples/example-voting-app
 */
import type { RawText } from '../../lib/network/raw-text.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { SECOND } from '../../lib/units.ts';
import { problemWith } from '../shared/backend-requests.ts';
import type { DatabaseRequest } from '../shared/databases/protocol.ts';
import { continueQuestion, type Question, type QuestionAnswer, startQuestion } from '../shared/databases/question.ts';
import { type HandlerResponse, httpCallOf, responseOf } from '../shared/go-http.ts';
import { headerOf } from '../shared/http-text.ts';
import { end, endNotSimulated, httpRequestOf, print, type Server, type ServerRun } from '../shared/server.ts';

function gunicornLog(run: ServerRun, pid: number, text: string): void {
  print(run, `[${formatDate(run.io.wallMs(), '%Y-%m-%d %T')} +0000] [${pid}] [INFO] ${text}\n`, 'stderr');
}

/** The request that waits until redis has the vote. */
interface Voter {
  readonly call: number;
  readonly voter: string;
}

export const vote: Server<object, Voter> = {
  init: () => ({}),
  start(run) {
    if (run.me.args[0] !== 'app:app') endNotSimulated(run, `gunicorn ${run.me.args.join(' ')}`);
    else if (!run.io.listen(80, { isIpv4Only: true })) end(run, 1, "[ERROR] Connection in use: ('0.0.0.0', 80)");
    else {
      gunicornLog(run, 1, 'Starting gunicorn 23.0.0');
      gunicornLog(run, 1, 'Listening at: http://0.0.0.0:80 (1)');
      gunicornLog(run, 1, 'Using worker: sync');
      gunicornLog(run, 7, 'Booting worker with pid: 7');
    }
  },
  onRequest(run, incoming) {
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const { path, form } = httpCallOf(request, incoming);
    const answer = (page: HandlerResponse) => run.io.reply(incoming.call, responseOf(run.io, page));
    const voter =
      /\bvoter_id=(\w+)/.exec(headerOf(request, 'Cookie') ?? '')?.[1] ??
      Math.floor(run.io.random() * 2 ** 52).toString(16);
    if (path !== '/')
      answer({ status: 404, body: '<!doctype html>\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n' });
    else if (request.method !== 'POST') answer(votePage(run, voter));
    else if (form['vote'] === undefined)
      answer({ status: 400, body: '<!doctype html>\n<title>400 Bad Request</title>\n' });
    else {
      gunicornLog(run, 7, `Received vote for ${form['vote']}`);
      const data = JSON.stringify({ voter_id: voter, vote: form['vote'] }).replaceAll('":"', '": "').replace(',', ', ');
      const tag: Voter = { call: incoming.call, voter };
      run.io.request('redis:6379', { redis: ['RPUSH', 'votes', data], password: '' }, { tag, timeoutMs: 5_000 });
    }
  },
  onReply(run, { tag, ok, body, error }) {
    const { call, voter } = tag;
    const problem = problemWith(REDIS, { ok, body, error });
    if (problem !== undefined) print(run, `redis.exceptions.ConnectionError: ${problem}\n`, 'stderr');
    const failed = {
      status: 500,
      body: '<!doctype html>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n',
    };
    run.io.reply(call, responseOf(run.io, problem === undefined ? votePage(run, voter) : failed));
  },
  stop: ({ io }) => io.exit(0),
};

const REDIS = {
  protocol: 'redis',
  client: 'python',
  host: 'redis',
  port: 6379,
  at: '',
  says: '',
  without: 'exits',
} as const;

function votePage({ me, io }: ServerRun, voter: string): HandlerResponse {
  const a = me.env['OPTION_A'] ?? 'Cats';
  const b = me.env['OPTION_B'] ?? 'Dogs';
  const body = `<!DOCTYPE html>
<html>
  <head>
    <meta charset="utf-8">
    <title>${a} vs ${b}!</title>
  </head>
  <body>
    <h3>${a} vs ${b}!</h3>
    <form id="choice" name='form' method="POST" action="/">
      <button id="a" type="submit" name="vote" class="a" value="a">${a}</button>
      <button id="b" type="submit" name="vote" class="b" value="b">${b}</button>
    </form>
    <div id="tip">(Tip: you can change your vote)</div>
    <div id="hostname">Processed by container ID ${io.hostname}</div>
  </body>
</html>
`;
  return { body, headers: { 'Set-Cookie': `voter_id=${voter}; Path=/` } };
}

interface WorkerState {
  /** The pending request. */
  step: 'database' | 'table' | 'redis' | 'next vote' | 'insert' | 'update';
  question: Question | undefined;
  vote: { readonly id: string; readonly vote: string };
}

const newWorkerState = (): WorkerState => ({ step: 'database', question: undefined, vote: { id: '', vote: '' } });

const RETRY = { type: 'TIMER', name: 'ask' };

/** Sends the request of the current step. */
function sendRequest(run: ServerRun<WorkerState>): void {
  const { io, state } = run;
  const { id, vote: choice } = state.vote;
  const statements = {
    database: [],
    table: ['CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)'],
    insert: [`INSERT INTO votes (id, vote) VALUES ('${quoted(id)}', '${quoted(choice)}')`],
    update: [`UPDATE votes SET vote = '${quoted(choice)}' WHERE id = '${quoted(id)}'`],
    redis: undefined,
    'next vote': undefined,
  }[state.step];
  const text = state.step === 'redis' ? 'PING\r\n' : 'LPOP votes\r\n';
  const request: DatabaseRequest | RawText = statements === undefined ? { text } : { ...DATABASE, statements };
  const [host, port] = statements === undefined ? ['redis', 6379] : ['db', 5432];
  state.question = startQuestion(io, { tag: 1, host, port, socket: '', timeoutMs: 5_000, request });
}

const DATABASE = {
  dialect: 'postgres', user: 'postgres', password: 'postgres', database: 'postgres', connection: 0, stays: false, isLocal: false, isForced: false,
} as const; // biome-ignore format: a table

function quoted(text: string): string {
  return text.replaceAll("'", "''");
}

export const voteWorker: Server<WorkerState> = {
  init: newWorkerState,
  start: sendRequest,
  onTimer: sendRequest,
  onReply(run, reply) {
    const { question } = run.state;
    if (question === undefined) return;
    continueQuestion(question, run.io, reply);
    if (question.answer !== undefined) workerAnswered(run, question, question.answer);
  },
  stop: ({ io }) => io.exit(143),
};

function workerAnswered(run: ServerRun<WorkerState>, { ip }: Question, answer: QuestionAnswer): void {
  const { io, state } = run;
  const isLoggedIn = answer.k === 'reply' && answer.reply.k === 'answers';
  const go = (step: WorkerState['step'], seconds = 0) => {
    state.step = step;
    if (seconds === 0) sendRequest(run);
    else io.setTimer('ask', seconds * SECOND, RETRY);
  };
  switch (state.step) {
    case 'database':
      print(run, isLoggedIn ? 'Connected to db\n' : 'Waiting for db\n', 'stderr');
      go(isLoggedIn ? 'table' : 'database', isLoggedIn ? 0 : 1);
      return;
    case 'table':
      go('redis');
      return;
    case 'redis':
      if (answer.k === 'failed' && answer.why === 'unknown host') {
        end(run, 1, 'System.AggregateException: One or more errors occurred. (Name or service not known)');
        return;
      }
      print(run, `Found redis at ${ip}\nConnecting to redis\n`);
      if (answer.k !== 'text') print(run, 'Waiting for redis\n', 'stderr');
      go(answer.k === 'text' ? 'next vote' : 'redis', answer.k === 'text' ? 0 : 1);
      return;
    case 'next vote': {
      if (answer.k !== 'text') {
        print(run, 'Reconnecting Redis\n');
        go('redis', 1);
        return;
      }
      const [, id, choice] = /"voter_id": ?"([^"]*)", ?"vote": ?"([^"]*)"/.exec(answer.text) ?? [];
      if (id === undefined || choice === undefined) go('next vote', 1);
      else {
        state.vote = { id, vote: choice };
        print(run, `Processing vote for '${choice}' by '${id}'\n`);
        go('insert');
      }
      return;
    }
    case 'insert':
    case 'update': {
      const wasRefused = answer.k === 'reply' && answer.reply.k === 'answers' && answer.reply.answers[0]?.k === 'error';
      if (!isLoggedIn) print(run, 'Reconnecting DB\n');
      if (wasRefused && state.step === 'insert') go('update');
      else go(isLoggedIn ? 'next vote' : 'database', isLoggedIn ? 0 : 1);
      return;
    }
  }
}

const RESULT_PAGE = `<!DOCTYPE html>
<html ng-app="catsvsdogs">
  <head>
    <meta charset="utf-8">
    <title>Cats vs Dogs -- Result</title>
  </head>
  <body ng-controller="statsCtrl">
    <div class="label">Cats</div><div class="stat">{{aPercent | number:1}}%</div>
    <div class="label">Dogs</div><div class="stat">{{bPercent | number:1}}%</div>
    <span ng-if="total == 0">No votes yet</span>
  </body>
</html>
`;

/** The page receives its numbers through a WebSocket, which is not simulated. */
export const voteResult: Server<WorkerState> = {
  init: newWorkerState,
  start(run) {
    const { me, io } = run;
    const port = Number(me.env['PORT'] ?? 80);
    if (me.args[0] !== 'server.js') endNotSimulated(run, `node ${me.args.join(' ')}`);
    else if (!io.listen(port)) end(run, 1, `Error: listen EADDRINUSE: address already in use :::${port}`);
    else {
      print(run, `App running on port ${port}\n`);
      sendRequest(run);
    }
  },
  onTimer: sendRequest,
  onRequest(run, incoming) {
    const request = httpRequestOf(run, incoming);
    if (request === undefined) return;
    const isPage = /^\/(index\.html)?(\?|$)/.test(request.path);
    const page = isPage ? { body: RESULT_PAGE } : { status: 404, body: `Cannot ${request.method} ${request.path}\n` };
    run.io.reply(incoming.call, responseOf(run.io, page));
  },
  onReply(run, reply) {
    const { question } = run.state;
    if (question === undefined) return;
    continueQuestion(question, run.io, reply);
    const { answer } = question;
    if (answer === undefined) return;
    const isLoggedIn = answer.k === 'reply' && answer.reply.k === 'answers';
    print(run, isLoggedIn ? 'Connected to db\n' : 'Waiting for db\n', isLoggedIn ? 'stdout' : 'stderr');
    if (!isLoggedIn) run.io.setTimer('ask', SECOND, RETRY);
  },
  stop: ({ io }) => io.exit(0),
};
