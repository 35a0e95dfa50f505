/** Data of one image, from its Dockerfile and its registry. Only tags and sizes are required. */
import type { ImageConfig, ImageFile } from '../../linux/containerd/images.ts';

export interface ImageData {
  /**
   * Existing tags, separated by spaces: `latest`; `1.7..31` for 1, 1.7 … 1.31 and their patches (1.14.2); `v0.14.0..9` for v0.14.0 … v0.14.9; `ee-*` for
   * all with that prefix. `*` alone accepts any tag, for images whose releases are not listed.
   */
  readonly tags: string;
  /** Suffixes that may follow a version or stand alone: `alpine slim` allows `1.27-alpine`, `alpine` and `1.27-alpine3.20`. */
  readonly variants?: string;
  /** Latest patch of each minor version, for programs that print their version: `1.29.4 1.28.1`. The first is `latest`. */
  readonly versions?: string;
  /** Compressed size, as it is downloaded. */
  readonly megabytes: number;
  /** Memory that its main program uses when idle. */
  readonly memoryMegabytes: number;
  /** Base system, from which it has files and tools. Default: `none`, an image without a shell. */
  readonly base?: Base;
  /** As in USER of the Dockerfile. Default: root. */
  readonly user?: string;
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  /** Variables besides PATH. `{version}` is replaced by the version of the tag. */
  readonly env?: readonly string[];
  readonly workingDir?: string;
  /** Files besides those of the base system. */
  readonly files?: Readonly<Record<string, ImageFile>>;
  readonly absentFiles?: ImageConfig['absentFiles'];
  readonly directories?: ImageConfig['directories'];
  /** VOLUME directories: they stay writable when the root file system is read-only. */
  readonly volumes?: readonly string[];
  /** Name → simulated program. Stand-ins replace its other programs. */
  readonly programs?: Readonly<Record<string, string>>;
  /** Windows images cannot run on our nodes. */
  readonly os?: 'windows';
  readonly standIn?: StandIn;
  /** Overrides for tags that contain a word: `{ fpm: { cmd: ['php-fpm'] } }`. */
  readonly whereTag?: Readonly<Record<string, Partial<ImageData>>>;
  /** Overrides from a major version on: `{ 18: { env: ['PGDATA=/var/lib/postgresql/18/docker'] } }`. */
  readonly since?: Readonly<Record<number, Partial<ImageData>>>;
}

export type Images = Readonly<Record<string, ImageData>>;

export type Base = 'alpine' | 'busybox' | 'debian' | 'distroless' | 'none' | 'redhat' | 'ubuntu';

/** Replaces a program that is not simulated: it starts, listens and exits like the real one. */
export interface StandIn {
  /** It comes with an add-on that does its job without it, so the shell does not mention it. */
  readonly isHelper?: true;
  /** HTTP ports. Their default page says what is not simulated. */
  readonly http?: readonly number[];
  /** One of the HTTP ports, which also serves HTTPS with a self-signed certificate for localhost. */
  readonly alsoHttps?: number;
  /** Ports of other protocols: they only accept connections. */
  readonly tcp?: readonly number[];
  /** Seconds from start until it listens. Default: 1. */
  readonly startSeconds?: number;
  /** Required configuration: without one of these variables, or without this file, it prints the message and exits. */
  readonly needs?: {
    readonly oneOf?: readonly string[];
    readonly file?: string;
    readonly message: string;
    /** Exit status. Default: 1. */
    readonly status?: number;
  };
  /** Conditions under which it exits at once with a message. */
  readonly refuses?: readonly Refusal[];
  /** Data directory, the user id that may write there (default: any), and the message with which it exits with status 1 if it cannot write. */
  readonly keeps?: { readonly at: string; readonly owner?: number; readonly without: string };
  /** It listens on localhost only, unless this configuration file, or the one given with `-c`, contains this word. */
  readonly isLocalUnless?: { readonly file: string; readonly word: string; readonly says: string };
  /** Health check commands and their output: `{ 'mysqladmin ping': 'mysqld is alive' }`. A command matches if it contains all words. */
  readonly checks?: Readonly<Record<string, string>>;
  /** Fixed output of commands with this prefix: `{ 'node --version': 'v{version}' }`. */
  readonly answers?: Readonly<Record<string, string>>;
  /** Programs that finish, separated by spaces. Without arguments, the image's own command exits at once, like an interpreter without input. */
  readonly tools?: string;
  /** Secrets that it creates and other pods need, by a word of its command line: `{ controller: { name: 'memberlist', key: 'secretkey' } }`. */
  readonly secrets?: Readonly<Record<string, { readonly name: string; readonly key: string }>>;
  /** Exit status on SIGTERM. Default: 0. */
  readonly stopStatus?: number;
  /**
   * HTTP responses by path; a path that ends in a slash covers everything below it, and `:9001/` applies to one port only. Other paths return the
   * default page.
   * Placeholders: `{NAME:-default}` a variable, `{/a/file}` the content of a file, `{version}` the version of the tag, `{hostname}` the pod's name.
   */
  readonly pages?: Readonly<Record<string, string | Page>>;
  /** Log output once it listens, if users look for something in it. Placeholders as in `pages`. */
  readonly prints?: string;
  /** Files that it creates if they are missing. `{random}` is replaced by 32 random digits. */
  readonly writes?: Readonly<Record<string, string>>;
  /** Servers that it depends on. */
  readonly uses?: readonly UsedServer[];
  /** Its programs and ports are unknown: it listens on the ports that its pod declares or probes. */
  readonly isUnlisted?: true;
}

/** Conditions for refusing to start; all that are given must hold. */
export interface Refusal {
  /** Prefix of the version. */
  readonly version?: string;
  /** Regular expression for the whole command line. */
  readonly command?: string;
  /** Name of a variable that is set, and a regular expression for its value. */
  readonly variable?: readonly [name: string, value: string];
  /** Configuration file whose presence prevents the refusal. */
  readonly file?: string;
  /** Variables, separated by spaces. Any of them prevents the refusal. */
  readonly unless?: string;
  readonly status: number;
  readonly message: string;
}

export interface Page {
  /** Default: 200, or 302 with a `location`. */
  readonly status?: number;
  /** Content type. Default: guessed from the text. */
  readonly type?: string;
  readonly location?: string;
  readonly text?: string;
}

/** A server that the program depends on. All texts may contain the placeholders of `pages`. */
export interface UsedServer {
  readonly protocol: 'mysql' | 'postgres' | 'redis' | 'tcp';
  /** Address such as `{DB_HOST:-db}:5432`. If the variable contains a port too, that one applies. Without a host, the server is not contacted. */
  readonly at: string;
  readonly user?: string;
  readonly password?: string;
  readonly database?: string;
  /** Client library whose error messages are used. */
  readonly client: 'go' | 'java' | 'node' | 'php' | 'python' | 'ruby';
  /** Log message when the connection fails; `{error}` is replaced by the reason. */
  readonly says: string;
  /** Without that server it exits with status 1, retries every few seconds before it listens, or returns this page for every request. */
  readonly without: 'exits' | 'waits' | Page;
}
