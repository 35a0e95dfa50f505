/**
 * Parses nginx's configuration: directives, blocks and includes. Reports the errors that `nginx -t` prints.
 * @source nginx src/core/ngx_conf_file.c
 */

import { deepFreeze } from '../../kernel/clone.ts';
import { parentOf } from '../../lib/paths.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  /** File and line: `/etc/nginx/nginx.conf:12`. */
  readonly place: string;
  /** Content of a block. */
  readonly block?: readonly Directive[];
}

export type ConfigResult =
  | { readonly ok: true; readonly directives: readonly Directive[] }
  /** Message after `[emerg] `. */
  | { readonly ok: false; readonly error: string };

export interface ConfigFiles {
  read(path: string): string | undefined;
  /** Whether the user of this process may not read a file. */
  isForbidden(path: string): boolean;
  /** Directory of the main file, to which paths in `include` are relative. */
  readonly directory?: string;
  /** Nesting level of includes. */
  readonly depth?: number;
  /** Files that match a pattern such as `/etc/nginx/conf.d/*.conf`, sorted. */
  match(pattern: string): readonly string[];
}

interface Token {
  readonly text: string;
  readonly line: number;
  readonly isQuoted: boolean;
}

/** Block directives → contexts they are allowed in. */
const BLOCKS: Readonly<Record<string, string>> = {
  events: 'main',
  http: 'main',
  stream: 'main',
  mail: 'main',
  server: 'http stream mail upstream',
  upstream: 'http stream',
  location: 'server location',
  if: 'server location',
  limit_except: 'location',
  map: 'http stream',
  geo: 'http stream',
  split_clients: 'http stream',
  types: 'http server location',
};

/** Other known directives. */
const SIMPLE = new Set(
  `absolute_redirect accept_mutex access_log add_header add_trailer aio alias allow ancient_browser auth_basic auth_basic_user_file auth_request
auth_request_set autoindex autoindex_exact_size autoindex_format autoindex_localtime break charset charset_types chunked_transfer_encoding
client_body_buffer_size client_body_in_file_only client_body_temp_path client_body_timeout client_header_buffer_size client_header_timeout
client_max_body_size connection_pool_size daemon debug_connection debug_points default_type deny directio disable_symlinks empty_gif env error_log
error_page etag expires fastcgi_buffer_size fastcgi_buffering fastcgi_buffers fastcgi_busy_buffers_size fastcgi_cache fastcgi_cache_key
fastcgi_cache_path fastcgi_cache_valid fastcgi_connect_timeout fastcgi_hide_header fastcgi_index fastcgi_intercept_errors fastcgi_param fastcgi_pass
fastcgi_read_timeout fastcgi_send_timeout fastcgi_split_path_info fastcgi_temp_path grpc_pass grpc_read_timeout grpc_send_timeout grpc_set_header
gunzip gzip gzip_buffers gzip_comp_level gzip_disable gzip_http_version gzip_min_length gzip_proxied gzip_static gzip_types gzip_vary hash http2
http3 if_modified_since ignore_invalid_headers include index internal ip_hash js_content js_import js_path js_set keepalive keepalive_disable
keepalive_requests keepalive_time keepalive_timeout large_client_header_buffers least_conn limit_conn limit_conn_zone limit_rate limit_rate_after
limit_req limit_req_log_level limit_req_status limit_req_zone lingering_close listen load_module lock_file log_format log_not_found log_subrequest
master_process merge_slashes mirror multi_accept open_file_cache open_file_cache_errors open_file_cache_min_uses open_file_cache_valid
open_log_file_cache output_buffers pcre_jit pid port_in_redirect preread_buffer_size proxy_bind proxy_buffer_size proxy_buffering proxy_buffers
proxy_busy_buffers_size proxy_cache proxy_cache_bypass proxy_cache_key proxy_cache_lock proxy_cache_methods proxy_cache_min_uses proxy_cache_path
proxy_cache_use_stale proxy_cache_valid proxy_connect_timeout proxy_cookie_domain proxy_cookie_path proxy_hide_header proxy_http_version
proxy_ignore_client_abort proxy_ignore_headers proxy_intercept_errors proxy_max_temp_file_size proxy_method proxy_next_upstream
proxy_next_upstream_timeout proxy_next_upstream_tries proxy_no_cache proxy_pass proxy_pass_header proxy_pass_request_body
proxy_pass_request_headers proxy_protocol proxy_read_timeout proxy_redirect proxy_request_buffering proxy_responses proxy_send_timeout
proxy_set_body proxy_set_header proxy_socket_keepalive proxy_ssl_certificate proxy_ssl_certificate_key proxy_ssl_name proxy_ssl_protocols
proxy_ssl_server_name proxy_ssl_session_reuse proxy_ssl_trusted_certificate proxy_ssl_verify proxy_store proxy_temp_path proxy_timeout random
random_index real_ip_header real_ip_recursive recursive_error_pages referer_hash_bucket_size reset_timedout_connection resolver resolver_timeout
return rewrite rewrite_log root satisfy scgi_pass scgi_temp_path secure_link secure_link_md5 send_timeout sendfile sendfile_max_chunk server
server_name server_name_in_redirect server_names_hash_bucket_size server_names_hash_max_size server_tokens set set_real_ip_from slice ssi ssl
ssl_buffer_size ssl_certificate ssl_certificate_key ssl_ciphers ssl_client_certificate ssl_crl ssl_dhparam ssl_early_data ssl_ecdh_curve
ssl_password_file ssl_prefer_server_ciphers ssl_preread ssl_protocols ssl_session_cache ssl_session_tickets ssl_session_timeout ssl_stapling
ssl_stapling_verify ssl_trusted_certificate ssl_verify_client ssl_verify_depth stub_status sub_filter sub_filter_once sub_filter_types
tcp_nodelay tcp_nopush thread_pool timer_resolution try_files types_hash_bucket_size types_hash_max_size underscores_in_headers
uninitialized_variable_warn use user userid uwsgi_param uwsgi_pass uwsgi_temp_path valid_referers variables_hash_bucket_size
variables_hash_max_size worker_aio_requests worker_connections worker_cpu_affinity worker_priority worker_processes worker_rlimit_core
worker_rlimit_nofile worker_shutdown_timeout working_directory xslt_stylesheet zone`.split(/\s+/),
);

/** Blocks that contain data instead of directives. */
const DATA_BLOCKS: ReadonlySet<string> = new Set(['map', 'geo', 'split_clients', 'types']);

/** Maximum nesting of blocks and includes. */
const MAX_DEPTH = 50;

class ConfigError extends Error {}

/** A cached configuration, with the files that it read. */
interface CachedConfig {
  readonly path: string;
  readonly reads: readonly (readonly ['read' | 'match', string, string])[];
  readonly result: ConfigResult;
}
const known: CachedConfig[] = [];

/** Cached, because most pods have the same configuration. */
export function readNginxConfig(path: string, files: ConfigFiles): ConfigResult {
  const query = (kind: 'read' | 'match', name: string) =>
    kind === 'read' ? `${files.isForbidden(name)} ${files.read(name) ?? '\0'}` : files.match(name).join('\0');
  const before = known.find(
    (each) => each.path === path && each.reads.every(([method, name, content]) => query(method, name) === content),
  );
  if (before !== undefined) return before.result;
  const reads: (readonly ['read' | 'match', string, string])[] = [];
  const note = (kind: 'read' | 'match', name: string) => reads.push([kind, name, query(kind, name)]);
  const result = parse(path, {
    read: (name) => {
      note('read', name);
      return files.read(name);
    },
    isForbidden: (name) => files.isForbidden(name),
    match: (pattern) => {
      note('match', pattern);
      return files.match(pattern);
    },
  });
  if (known.length >= 32) known.shift();
  known.push({ path, reads, result: deepFreeze(result) });
  return result;
}

function parse(path: string, files: ConfigFiles): ConfigResult {
  try {
    return { ok: true, directives: readFile(path, 'main', { ...files, directory: parentOf(path) }) };
  } catch (problem) {
    if (problem instanceof ConfigError) return { ok: false, error: problem.message };
    throw problem;
  }
}

function readFile(path: string, context: string, files: ConfigFiles): Directive[] {
  const text = files.read(path);
  if (text === undefined) throw new ConfigError(`open() "${path}" failed (2: No such file or directory)`);
  if (files.isForbidden(path)) throw new ConfigError(`open() "${path}" failed (13: Permission denied)`);
  return readBlock(tokensOf(text), { at: 0, depth: 0 }, context, path, files);
}

/** Splits the text into words, quoted strings, and `;`, `{`, `}`. */
function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  const pattern =
    /\n|#[^\n]*|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|[;{}]|(?:\$\{\w*\}|\\.|[^\s;{}"'\\])(?:\$\{\w*\}|\\.|[^\s;{}\\])*/gs;
  for (const match of text.matchAll(pattern)) {
    const [found, double, single] = match;
    if (found === '\n') line++;
    else if (!found.startsWith('#')) {
      const quoted = double ?? single;
      tokens.push({ text: unescaped(quoted ?? found), line, isQuoted: quoted !== undefined });
      line += quoted?.split('\n').length ?? 1;
      line--;
    }
  }
  tokens.push({ text: '', line, isQuoted: false });
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** Resolves escaped quotes, backslashes and line breaks. Other backslashes belong to regular expressions. */
function unescaped(text: string): string {
  return text.includes('\\') ? text.replace(/\\(["'\\nrt])/g, (_, sign: string) => ESCAPES[sign] ?? sign) : text;
}

function readBlock(
  tokens: readonly Token[],
  position: { at: number; depth: number },
  context: string,
  path: string,
  files: ConfigFiles,
): Directive[] {
  const directives: Directive[] = [];
  const isNested = position.depth > 0;
  for (;;) {
    const words: Token[] = [];
    let token = tokens[position.at++]!;
    const isSign = () => !token.isQuoted && /^[;{}]?$/.test(token.text);
    while (!isSign()) {
      words.push(token);
      token = tokens[position.at++]!;
    }
    const place = `${path}:${token.line}`;
    const [first, ...rest] = words;
    if (first === undefined) {
      if (token.text === '}' && isNested) {
        position.depth--;
        return directives;
      }
      if (token.text === '' && !isNested) return directives;
      if (token.text === '') throw new ConfigError(`unexpected end of file, expecting "}" in ${place}`);
      throw new ConfigError(`unexpected "${token.text}" in ${place}`);
    }
    if (token.text === '') throw new ConfigError(`unexpected end of file, expecting ";" or "}" in ${place}`);
    if (token.text === '}') throw new ConfigError(`unexpected "}" in ${place}`);
    const name = first.text;
    const args = rest.map(({ text }) => text);
    const opens = token.text === '{';
    if (!DATA_BLOCKS.has(context)) check(name, args, context, opens, place);
    if (opens) {
      if (++position.depth > MAX_DEPTH) throw new ConfigError(`too many nested blocks in ${place}`);
      directives.push({ name, args, place, block: readBlock(tokens, position, name, path, files) });
    } else if (name === 'include' && !DATA_BLOCKS.has(context)) {
      const wanted = args[0]!.startsWith('/') ? args[0]! : `${files.directory}/${args[0]}`;
      const found = /[*?[]/.test(wanted) ? files.match(wanted) : [wanted];
      for (const file of found) directives.push(...included(file, context, files, place));
    } else directives.push({ name, args, place });
  }
}

/** A missing file is reported with the line that includes it. */
function included(file: string, context: string, files: ConfigFiles, place: string): Directive[] {
  if (files.read(file) === undefined)
    throw new ConfigError(`open() "${file}" failed (2: No such file or directory) in ${place}`);
  const { depth = 0 } = files;
  if (depth > MAX_DEPTH) throw new ConfigError(`open() "${file}" failed (24: Too many open files) in ${place}`);
  return readFile(file, context, { ...files, depth: depth + 1 });
}

/** The directives of all blocks, in the order of the text. */
export function allDirectives(directives: readonly Directive[]): Directive[] {
  return directives.flatMap((each) => [each, ...(DATA_BLOCKS.has(each.name) ? [] : allDirectives(each.block ?? []))]);
}

/** Directives that would change an answer, but are not simulated. */
const WITHOUT_EFFECT =
  /^(auth_basic|auth_request|client_max_body_size|expires|geo|hash|if|internal|ip_hash|js_content|limit_(conn|except|rate|req)|map|mirror|proxy_cache|(fastcgi|grpc|scgi|uwsgi)_pass|rewrite|split_clients|ssl_verify_client|stream)$/;

export function unsimulatedDirectives(directives: readonly Directive[]): Directive[] {
  return allDirectives(directives).filter(({ name, args }) => WITHOUT_EFFECT.test(name) && args[0] !== 'off');
}

const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
};

/** `3s`, `1m30s`, or a number of seconds. @returns undefined for anything else */
export function durationMs(text: string): number | undefined {
  const parts = [...text.matchAll(/(\d{1,9})(ms|[smhdw])? ?/g)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== text) return undefined;
  return parts.reduce((sum, [, amount, unit = 's']) => sum + Number(amount) * (UNIT_MS[unit] ?? 0), 0);
}

function check(name: string, args: readonly string[], context: string, opens: boolean, place: string): void {
  const parents = Object.hasOwn(BLOCKS, name) ? BLOCKS[name] : undefined;
  // Within an upstream, `server` is a directive, not a block.
  const isBlock = parents !== undefined && !(name === 'server' && context === 'upstream');
  if (!isBlock && !SIMPLE.has(name)) throw new ConfigError(`unknown directive "${name}" in ${place}`);
  if (isBlock && !parents.split(' ').includes(context))
    throw new ConfigError(`"${name}" directive is not allowed here in ${place}`);
  if (!isBlock && context === 'main' && /^(listen|server_name|root|return|index|proxy_pass)$/.test(name))
    throw new ConfigError(`"${name}" directive is not allowed here in ${place}`);
  if (isBlock && !opens) throw new ConfigError(`directive "${name}" has no opening "{" in ${place}`);
  if (!isBlock && opens) throw new ConfigError(`directive "${name}" is not terminated by ";" in ${place}`);
  const needsOne = /^(listen|root|alias|proxy_pass|include|index|server_name|user|error_log|access_log|pid|\w+_path)$/;
  const hasTooMany = args.length > 1 && /^(root|alias|proxy_pass|include|pid)$/.test(name);
  if ((needsOne.test(name) && args.length === 0) || hasTooMany)
    throw new ConfigError(`invalid number of arguments in "${name}" directive in ${place}`);
  if (/^proxy_(connect|read)_timeout$/.test(name) && durationMs(args[0] ?? '') === undefined)
    throw new ConfigError(`"${name}" directive invalid value in ${place}`);
  if (name === 'listen' && !/^(unix:.+|(\[.*\]:|[\w.*-]+:)?\d+|[\d.]+|\[.*\]|localhost)$/.test(args[0]!))
    throw new ConfigError(`host not found in "${args[0]}" of the "listen" directive in ${place}`);
}
