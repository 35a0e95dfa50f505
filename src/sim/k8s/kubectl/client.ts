/**
 * What kubectl needs from its environment: a connection to an API server, files, and standard streams.
 * The shell implements it over the simulated world, tests over recorded objects.
 */

import type { JsonObject } from '../../lib/is-record.ts';
import type { Outlook } from '../../lib/linux/outlook.ts';
import type { Stream, Task } from './task.ts';

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Absolute path without the query: `/api/v1/namespaces/default/pods`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  /** Default `application/json`; a patch needs the content type of its kind. */
  readonly contentType?: string;
  /** `table` asks for a meta.k8s.io/v1 Table. */
  readonly accept?: 'application/json' | 'table';
  /** Extra headers: `Impersonate-User`, `Accept` of aggregated discovery. */
  readonly headers?: Readonly<Record<string, string>>;
  /** From --request-timeout. Without it, a request ends only when the connection is silent for too long. */
  readonly timeoutMs?: number;
}

export interface HttpResponse {
  readonly status: number;
  /** An object, a List, a Table or a Status; a string for logs, health checks and metrics. */
  readonly body: unknown;
  /** Texts of the `Warning: 299` headers. */
  readonly warnings: readonly string[];
}

/** The server did not answer. The text is that of Go's net package: `dial tcp 192.168.50.10:6443: connect: connection refused`. */
export interface ConnectionFailure {
  readonly error: string;
}

export interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  /** The object, a Table with its row (when `accept` is `table`), or a Status (ERROR). */
  readonly object: JsonObject;
}

/** An exec or attach request. Output arrives through the callbacks while virtual time passes. */
export interface ExecRequest {
  /** `/api/v1/namespaces/NS/pods/POD/exec` or `…/attach`. */
  readonly path: string;
  readonly container?: string | undefined;
  /** Empty for attach. */
  readonly command: readonly string[];
  readonly stdin: string | undefined;
  readonly tty: boolean;
  readonly headers?: Readonly<Record<string, string>>;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
}

/** Arguments and output of a kubectl process that runs until it is stopped: port-forward or proxy. */
export interface ForwarderOutput {
  /** As typed, for `ps`. */
  readonly args: readonly string[];
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
}

export interface ProxyRequest extends ForwarderOutput {
  readonly headers: Readonly<Record<string, string>>;
  readonly address: string;
  /** 0: any free port. */
  readonly port: number;
  /** URL prefix under which the proxy serves the API: `/`, `/k8s/`. */
  readonly prefix: string;
  /** Regular expressions for allowed requests; absent: all requests are allowed. */
  readonly filter?: Readonly<
    Record<'acceptPaths' | 'rejectPaths' | 'acceptHosts' | 'rejectMethods', readonly string[]>
  >;
}

export interface ForwardRequest extends ForwarderOutput {
  /** `/api/v1/namespaces/NS/pods/POD/portforward` */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly addresses: readonly string[];
  /** Local port 0: any free port. */
  readonly ports: readonly { readonly local: number; readonly remote: number }[];
}

/** Result of an exec: the exit code of the process, the server's refusal (Status), or a connection failure. */
export type ExecResult = { readonly exitCode: number } | { readonly status: JsonObject } | ConnectionFailure;

export interface ApiConnection {
  /** `https://192.168.50.10:6443` */
  readonly server: string;
  request(request: HttpRequest): Task<HttpResponse | ConnectionFailure>;
  /** Opens a watch (`query.watch` is set by the caller). Virtual time passes while waiting for the next event; the server or Ctrl-C ends it. */
  watch(request: HttpRequest): Stream<WatchEvent | ConnectionFailure>;
  /** A streamed body, such as `logs -f`. If the server refuses, the stream has a single HttpResponse. */
  stream(request: HttpRequest): Stream<string | HttpResponse | ConnectionFailure>;
  exec(request: ExecRequest): Task<ExecResult>;
  /** Listens on this machine until Ctrl-C or an error. @returns the error */
  forward?(request: ForwardRequest): Task<string | undefined>;
  /** `kubectl proxy`: listens until Ctrl-C or an error. @returns the error */
  proxy?(request: ProxyRequest): Task<string | undefined>;
  /** Virtual wall clock, milliseconds since 1970. */
  now(): number;
  /** Lets virtual time pass; Ctrl-C ends it early. */
  sleep(ms: number): Task<void>;
}

/** Cluster address and credentials from a kubeconfig. */
export interface ConnectionTarget {
  readonly server: string;
  readonly insecureSkipTlsVerify?: boolean | undefined;
  /** PEM texts, already decoded from the kubeconfig. */
  readonly certificateAuthority?: string | undefined;
  readonly clientCertificate?: string | undefined;
  readonly clientKey?: string | undefined;
  readonly token?: string | undefined;
  /** Name expected in the server's certificate; absent: the server's host name. */
  readonly tlsServerName?: string | undefined;
}

export interface FileSystem {
  readFile(path: string): Task<string>;
  writeFile(path: string, text: string): Task<void>;
  exists(path: string): Task<boolean>;
  isDirectory(path: string): Task<boolean>;
  /** Names in a directory, sorted. */
  list(path: string): Task<readonly string[]>;
  /** The content of a text or binary file, encoded as text. Absent: `readFile` is used. */
  readContent?(path: string): Task<string>;
  /** Writes a file that only its owner may read, as are the directories that this creates. Absent: `writeFile` is used. */
  writePrivateFile?(path: string, text: string): Task<void>;
  /** Absent: every file counts as executable. */
  isExecutable?(path: string): Task<boolean>;
}

export interface KubectlFailure {
  /** The command: `create configmap`. */
  readonly path: string;
  /**
   * `line`: its arguments or flags are wrong. `cluster`: a request was refused or got no answer. `other`: the cause may also be a file, the kubeconfig or
   * the state of an object.
   */
  readonly source: 'line' | 'cluster' | 'other';
}

export interface CommandContext {
  readonly fs: FileSystem;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Working directory; relative paths are resolved against it. */
  readonly cwd: string;
  /** All of standard input; '' if there is none. */
  readStdin(): Task<string>;
  readonly stdinIsTerminal?: boolean;
  /** Standard input is a terminal, but the output goes elsewhere: `-t` is no mistake, although nothing can be typed. */
  readonly hasOnlyKeyboard?: boolean;
  stdout(text: string): void;
  stderr(text: string): void;
  /** Gets the Status of each refusal with which the command fails. */
  onRefusal?(status: JsonObject): void;
  /** Called when an error ends the command. */
  onFailure?(failure: KubectlFailure): void;
  /** Gets `namespace/name` of the pod in which the command runs something, or to which it will attach. */
  onAttach?(pod: string): void;
  /** Declares that the command now only prints, so that `| head` may end it when it closes the pipe. */
  follow?(): void;
  /** Declares whether the command will end by itself, until the next call. */
  expect?(outlook: Outlook): void;
  connect(target: ConnectionTarget): ApiConnection;
  /** Opens a file in $EDITOR and returns the new text. Absent: the text stays unchanged. */
  edit?(text: string, path: string): Task<string>;
  /** Runs a program with more environment variables, and passes its standard error on. Absent in containers. */
  run?(
    words: readonly string[],
    env: Readonly<Record<string, string>>,
  ): Task<{ readonly stdout: string; readonly exitCode: number }>;
  /** Aborted by Ctrl-C. */
  readonly signal?: { readonly aborted: boolean };
  /** Content of a URL outside the cluster; undefined if the simulation does not have it. */
  download?(url: string): string | undefined;
  /** Version of kubectl, `vX.Y.Z`; by default the newest. */
  readonly version?: string;
}

export function isFailure(answer: object): answer is ConnectionFailure {
  return 'error' in answer && !('status' in answer) && !('type' in answer);
}
