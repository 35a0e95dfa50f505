/** `curl`: HTTP and HTTPS requests in the simulated network, with curl's error messages. */

import { isAboutUser } from '../../sim/api/wanted-user.ts';
import { curlProblem } from '../../sim/runtime/tools/tls-problems.ts';
import { type CommandIo, fail, INTERRUPTED, notSimulated, type ShellCommand } from '../command.ts';
import { type Cookie, cookiesFor, formatJar, parseJar, withCookie } from '../cookie-jar.ts';
import { resolvePath } from '../file-content.ts';
import { fetchUrl, type HttpAnswer, headerOf, parseUrl, reasonOf } from '../http-fetch.ts';

interface CurlOptions {
  method: string;
  body: string | undefined;
  /** `-G`: the data is sent as the query of the URL. */
  asQuery: boolean;
  readonly headers: Record<string, string>;
  readonly urls: string[];
  silent: boolean;
  showError: boolean;
  verbose: boolean;
  include: boolean;
  /** `-I`, which `-X` may give another method. */
  onlyHead: boolean;
  failOnError: boolean;
  insecure: boolean;
  follow: boolean;
  output: string;
  /** Saves each answer in a file named like the end of its URL. */
  usesRemoteName: boolean;
  /** File for the response headers; `-` is the screen. */
  dumpHeader: string;
  writeOut: string;
  cacert: string;
  cert: string;
  key: string;
  maxTimeMs: number;
  connectTimeoutMs: number;
  readonly resolve: Map<string, string>;
  /** `-b name=value`: sent with every request. */
  readonly ownCookies: string[];
  /** Undefined unless a file is given with `-b` or `-c`: curl then ignores the cookies of responses. */
  cookies: readonly Cookie[] | undefined;
  cookieJar: string;
}

const VALUES: Readonly<Record<string, string>> = {
  '--request': '-X',
  '--data': '-d',
  '--data-raw': '-d',
  '--data-binary': '-d',
  '--header': '-H',
  '--output': '-o',
  '--dump-header': '-D',
  '--write-out': '-w',
  '--max-time': '-m',
  '--cert': '-E',
  '--user-agent': '-A',
  '--user': '-u',
  '--cookie': '-b',
  '--cookie-jar': '-c',
};
const SWITCHES: Readonly<Record<string, string>> = {
  '--silent': 's',
  '--show-error': 'S',
  '--verbose': 'v',
  '--include': 'i',
  '--head': 'I',
  '--fail': 'f',
  '--insecure': 'k',
  '--location': 'L',
  '--remote-name': 'O',
  '--get': 'G',
  '--ipv4': '4',
};

export const curl: ShellCommand = {
  name: 'curl',
  readsStdin: (args) => args.some((word) => word.endsWith('@-')),
  async run(args, io) {
    const options = await readArguments(args, io);
    if (typeof options === 'string') return fail(io, options, 2);
    if (options.asQuery) moveToQuery(options);
    if (options.urls.length === 0)
      return fail(io, "curl: (2) no URL specified\ncurl: try 'curl --help' or 'curl --manual' for more information", 2);
    let exitCode = 0;
    for (const url of options.urls) {
      const name = options.usesRemoteName ? remoteName(url) : undefined;
      if (name === '') return fail(io, 'curl: (23) Failed to extract a filename from the URL', 23);
      exitCode = await transfer(url, name === undefined ? options : { ...options, output: name }, io);
    }
    const jar = formatJar(options.cookies ?? []);
    if (options.cookieJar === '-') io.stdout(jar);
    else if (options.cookieJar !== '') await io.fs.writeFile(resolvePath(io.cwd, options.cookieJar), jar);
    return io.signal.aborted ? INTERRUPTED : exitCode;
  },
};

function moveToQuery(options: CurlOptions): void {
  const { urls, body } = options;
  if (body !== undefined)
    urls.splice(0, urls.length, ...urls.map((url) => `${url}${url.includes('?') ? '&' : '?'}${body}`));
  options.body = undefined;
}

/** The last part of a URL's path, as `-O` names the file. */
function remoteName(url: string): string {
  return /^(?:\w+:\/\/)?[^/?#]*\/(?:[^?#]*\/)?([^/?#]*)/.exec(url)?.[1] ?? '';
}

async function transfer(url: string, options: CurlOptions, io: CommandIo, redirects = 0): Promise<number> {
  let connectedTo = '';
  const complain = (code: number, text: string): number => {
    if (!options.silent || options.showError) io.stderr(`curl: (${code}) ${text}\n`);
    if (options.writeOut !== '') io.stdout(written(options.writeOut, undefined, 0, url, connectedTo));
    return code;
  };
  const complainAboutTls = (error: string): number => {
    const { status, text } = curlProblem(error, target?.host ?? '', options.cacert !== '');
    return complain(status, text);
  };
  const target = parseUrl(url);
  if (target === undefined)
    return complain(
      3,
      `URL rejected: ${/^https?:/.test(url) ? 'No host part in the URL' : 'Malformed input to a URL function'}`,
    );
  if (target.scheme !== 'http' && target.scheme !== 'https')
    return complain(1, `Protocol "${target.scheme}" not supported`);
  let received = 0;
  // Headers come before the body, so it can be printed as it arrives only without them.
  const isShown =
    !options.include &&
    !options.onlyHead &&
    options.dumpHeader !== '-' &&
    (options.output === '' || options.output === '-');
  const show = (text: string) => {
    received += Buffer.byteLength(text);
    io.stdout(text);
  };
  // Cookies belong to the name in the header Host.
  const site = { ...target, host: options.headers['Host']?.replace(/:\d+$/, '') ?? target.host };
  const cookies = [...cookiesFor(options.cookies ?? [], site, io.gateway.now(io.host)), ...options.ownCookies];
  const method = options.method || (options.onlyHead ? 'HEAD' : options.body === undefined ? 'GET' : 'POST');
  const headers = {
    'User-Agent': 'curl/8.14.1',
    Accept: '*/*',
    ...(cookies.length > 0 && { Cookie: cookies.join('; ') }),
    ...(options.body !== undefined && { 'Content-Type': 'application/x-www-form-urlencoded' }),
    ...options.headers,
  };
  const result = await fetchUrl(io, target, {
    method,
    headers,
    body: options.body,
    insecure: options.insecure,
    ca: await pem(io, options.cacert),
    certificate: await pem(io, options.cert),
    key: await pem(io, options.key),
    maxTimeMs: options.maxTimeMs,
    connectTimeoutMs: options.connectTimeoutMs,
    address: options.resolve.get(`${target.host}:${target.port}`),
    onPiece: isShown ? show : undefined,
  });
  const note = (text: string) => {
    if (options.verbose) io.stderr(text);
  };
  if (!result.ok) {
    const { failure, tookMs, absent } = result;
    if (absent !== undefined) return notSimulated(io, absent);
    if (result.connected) connectedTo = result.ip;
    switch (failure) {
      case 'resolve':
        return complain(6, `Could not resolve host: ${target.host}`);
      case 'timeout':
        return complain(
          28,
          result.connected
            ? `Operation timed out after ${tookMs} milliseconds with ${received} bytes received`
            : `Connection timed out after ${tookMs} milliseconds`,
        );
      case 'giveUp':
        return complain(
          28,
          `Failed to connect to ${target.host} port ${target.port} after ${tookMs} ms: Could not connect to server`,
        );
      case 'reset':
        if (result.error === 'EOF') return complain(52, 'Empty reply from server');
        return complain(56, 'Recv failure: Connection reset by peer');
      case 'tls':
        return complainAboutTls(result.error);
      default:
        note(
          `* connect to ${result.ip} port ${target.port} from ${io.host} failed: ${failure === 'unreachable' ? 'No route to host' : 'Connection refused'}\n`,
        );
        return complain(
          7,
          `Failed to connect to ${target.host} port ${target.port} after ${tookMs} ms: Could not connect to server`,
        );
    }
  }
  const { answer, ip } = result;
  for (const header of [answer.headers['Set-Cookie'] ?? []].flat())
    options.cookies &&= withCookie(options.cookies, header, site, io.gateway.now(io.host));
  const sent = { Host: `${target.host}${[80, 443].includes(target.port) ? '' : `:${target.port}`}`, ...headers };
  const lines = Object.entries(sent).map(([name, value]) => `> ${name}: ${value}\n`);
  note(
    `*   Trying ${ip}:${target.port}...\n* Connected to ${target.host} (${ip}) port ${target.port}\n> ${method} ${target.path} HTTP/1.1\n${lines.join('')}> \n`,
  );
  const version = target.scheme === 'https' ? 'HTTP/2' : 'HTTP/1.1';
  const head = headOf(version, answer);
  note(head.replace(/^/gm, '< ').replace(/< $/, ''));
  const location = headerOf(answer, 'Location');
  if (options.follow && location !== undefined && answer.status >= 300 && answer.status < 400 && redirects < 50) {
    return transfer(new URL(location, url).href, options, io, redirects + 1);
  }
  const failed = options.failOnError && answer.status >= 400;
  const body = options.onlyHead || method === 'HEAD' || failed ? '' : answer.body;
  if (options.dumpHeader === '-') io.stdout(head);
  else if (options.dumpHeader !== '') await io.fs.writeFile(resolvePath(io.cwd, options.dumpHeader), head);
  const text = `${options.include || options.onlyHead || method === 'HEAD' ? head : ''}${body}`;
  if (options.output === '' || options.output === '-') io.stdout(text);
  else if (options.output !== '/dev/null') await io.fs.writeFile(resolvePath(io.cwd, options.output), text);
  if (options.writeOut !== '') io.stdout(written(options.writeOut, answer, result.tookMs, url, ip));
  if (failed) {
    if (!options.silent || options.showError)
      io.stderr(`curl: (22) The requested URL returned error: ${answer.status}\n`);
    return 22;
  }
  return 0;
}

function headOf(version: string, answer: HttpAnswer): string {
  const isNew = version === 'HTTP/2';
  const lines = Object.entries(answer.headers).flatMap(([name, value]) =>
    (typeof value === 'string' ? [value] : value).map((one) => `${isNew ? name.toLowerCase() : name}: ${one}\n`),
  );
  return `${version} ${answer.status} ${isNew ? '' : reasonOf(answer.status)}\n${lines.join('')}\n`;
}

function written(format: string, answer: HttpAnswer | undefined, tookMs: number, url: string, ip = ''): string {
  const values: Readonly<Record<string, string>> = {
    http_code: String(answer?.status ?? 0).padStart(3, '0'),
    response_code: String(answer?.status ?? 0).padStart(3, '0'),
    time_total: (tookMs / 1_000).toFixed(6),
    size_download: String(answer?.body.length ?? 0),
    remote_ip: ip,
    url_effective: url,
    content_type: (answer && headerOf(answer, 'Content-Type')) ?? '',
  };
  return format
    .replace(/%\{(\w+)\}/g, (_all, name: string) => values[name] ?? '')
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
    .replaceAll('\\r', '');
}

/** Several pieces of data are sent as one form. */
function addData(options: CurlOptions, text: string): void {
  options.body = options.body === undefined ? text : `${options.body}&${text}`;
}

async function textOf(io: CommandIo, path: string): Promise<string> {
  return path === '-' ? io.stdin : ((await pem(io, path)) ?? '');
}

async function pem(io: CommandIo, path: string): Promise<string | undefined> {
  const resolved = resolvePath(io.cwd, path);
  return path !== '' && (await io.fs.exists(resolved)) ? io.fs.readFile(resolved) : undefined;
}

async function readArguments(args: readonly string[], io: CommandIo): Promise<CurlOptions | string> {
  const options: CurlOptions = {
    method: '',
    body: undefined,
    asQuery: false,
    headers: {},
    urls: [],
    silent: false,
    showError: false,
    verbose: false,
    include: false,
    onlyHead: false,
    failOnError: false,
    insecure: false,
    follow: false,
    output: '',
    usesRemoteName: false,
    dumpHeader: '',
    writeOut: '',
    cacert: '',
    cert: '',
    key: '',
    maxTimeMs: 0,
    connectTimeoutMs: 0,
    resolve: new Map(),
    ownCookies: [],
    cookies: undefined,
    cookieJar: '',
  };
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (!word.startsWith('-') || word === '-') {
      options.urls.push(word);
      continue;
    }
    if (word.startsWith('--')) {
      const name = VALUES[word] ?? word;
      if (SWITCHES[word] !== undefined) setSwitch(options, SWITCHES[word]);
      else if (VALUES[word] !== undefined || LONG_VALUES.includes(word)) {
        const problem = await setValue(options, name, args[++i], io);
        if (problem !== undefined) return problem;
      } else if (!IGNORED.includes(word))
        return `curl: option ${word}: is unknown\ncurl: try 'curl --help' or 'curl --manual' for more information`;
      continue;
    }
    for (let at = 1; at < word.length; at++) {
      const letter = word[at] ?? '';
      if ('XdHoDwmEAuTbcK'.includes(letter)) {
        const problem = await setValue(
          options,
          `-${letter}`,
          at + 1 < word.length ? word.slice(at + 1) : args[++i],
          io,
        );
        if (problem !== undefined) return problem;
        break;
      }
      if (!'sSviIfkL4gN#OJG'.includes(letter))
        return `curl: option -${letter}: is unknown\ncurl: try 'curl --help' or 'curl --manual' for more information`;
      setSwitch(options, letter);
    }
  }
  return options;
}

const LONG_VALUES = [
  '--data-urlencode',
  '--cacert',
  '--key',
  '--connect-timeout',
  '--resolve',
  '--retry',
  '--retry-delay',
  '--max-redirs',
  '--interface',
];
const IGNORED = [
  '--compressed',
  '--create-dirs',
  '--progress-bar',
  '--remote-header-name',
  '--http1.1',
  '--http2',
  '--no-progress-meter',
  '--tlsv1.2',
  '--tlsv1.3',
  '--globoff',
  '--no-buffer',
  '--fail-with-body',
  '--retry-connrefused',
];

function setSwitch(options: CurlOptions, letter: string): void {
  if (letter === 's') options.silent = true;
  if (letter === 'S') options.showError = true;
  if (letter === 'v') options.verbose = true;
  if (letter === 'i') options.include = true;
  if (letter === 'I') options.onlyHead = true;
  if (letter === 'f') options.failOnError = true;
  if (letter === 'k') options.insecure = true;
  if (letter === 'L') options.follow = true;
  if (letter === 'O') options.usesRemoteName = true;
  if (letter === 'G') options.asQuery = true;
}

async function setValue(
  options: CurlOptions,
  name: string,
  value: string | undefined,
  io: CommandIo,
): Promise<string | undefined> {
  if (value === undefined)
    return `curl: option ${name}: requires parameter\ncurl: try 'curl --help' or 'curl --manual' for more information`;
  switch (name) {
    case '-X':
      options.method = value;
      break;
    case '-d':
      addData(options, value.startsWith('@') ? await textOf(io, value.slice(1)) : value);
      break;
    case '--data-urlencode': {
      // `name=text`, `=text`, `text`, `name@file` or `@file`
      const [, name = '', mark = '', rest = value] = /^([^=@]*)([=@])(.*)$/s.exec(value) ?? [];
      const text = encodeURIComponent(mark === '@' ? await textOf(io, rest) : rest).replaceAll('%20', '+');
      addData(options, name === '' ? text : `${name}=${text}`);
      break;
    }
    case '-H': {
      const [key = '', ...rest] = value.split(':');
      const [name, more] = [key.trim(), rest.join(':').trim()];
      // A repeated header is sent several times, which is equivalent to one comma-separated list.
      const before = options.headers[name];
      options.headers[name] = before !== undefined && isAboutUser(name.toLowerCase()) ? `${before}, ${more}` : more;
      break;
    }
    case '-b':
      if (value.includes('=')) options.ownCookies.push(value);
      else options.cookies = [...(options.cookies ?? []), ...parseJar(await textOf(io, value))];
      break;
    case '-c':
      options.cookies ??= [];
      options.cookieJar = value;
      break;
    case '-A':
      options.headers['User-Agent'] = value;
      break;
    case '-u':
      options.headers['Authorization'] = `Basic ${Buffer.from(value).toString('base64')}`;
      break;
    case '-o':
      options.output = value;
      break;
    case '-D':
      options.dumpHeader = value;
      break;
    case '-w':
      options.writeOut = value;
      break;
    case '-m':
      options.maxTimeMs = Number(value) * 1_000;
      break;
    case '--connect-timeout':
      options.connectTimeoutMs = Number(value) * 1_000;
      break;
    case '--cacert':
      options.cacert = value;
      break;
    case '-E':
      options.cert = value;
      break;
    case '--key':
      options.key = value;
      break;
    case '--resolve': {
      const [host = '', port = '', ip = ''] = value.split(':');
      options.resolve.set(`${host}:${port}`, ip);
    }
  }
  return undefined;
}
