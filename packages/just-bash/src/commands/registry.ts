// RuntimeCommand registry with statically analyzable lazy loading
// Each command has an explicit loader function for bundler compatibility (Next.js, etc.)

import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../types.js";

type CommandLoader = () => Promise<RuntimeCommand>;

interface LazyCommandDef<T extends string = string> {
  name: T;
  load: CommandLoader;
}

/** All available built-in command names */
export type CommandName =
  | "echo"
  | "cat"
  | "printf"
  | "mkdir"
  | "rmdir"
  | "rm"
  | "cp"
  | "mv"
  | "ln"
  | "chmod"
  | "pwd"
  | "readlink"
  | "head"
  | "tail"
  | "wc"
  | "stat"
  | "grep"
  | "fgrep"
  | "egrep"
  | "sed"
  | "awk"
  | "sort"
  | "uniq"
  | "comm"
  | "cut"
  | "paste"
  | "tr"
  | "rev"
  | "nl"
  | "fold"
  | "expand"
  | "unexpand"
  | "strings"
  | "split"
  | "column"
  | "join"
  | "tee"
  | "find"
  | "basename"
  | "dirname"
  | "tree"
  | "du"
  | "env"
  | "printenv"
  | "alias"
  | "unalias"
  | "xargs"
  | "yes"
  | "true"
  | "false"
  | "bash"
  | "sh"
  | "jq"
  | "base64"
  | "diff"
  | "seq"
  | "expr"
  | "md5sum"
  | "sha1sum"
  | "sha256sum"
  | "which"
  | "tac"
  | "od"
  | "gzip"
  | "gunzip"
  | "zcat"
  | "tar"
  | "tar"
  | "time";

// Statically analyzable loaders - each import() call is a literal string
const commandLoaders: LazyCommandDef<CommandName>[] = [
  // Basic I/O
  {
    name: "echo",
    load: async () => (await import("./echo/echo.js")).echoCommand,
  },
  {
    name: "cat",
    load: async () => (await import("./cat/cat.js")).catCommand,
  },
  {
    name: "printf",
    load: async () => (await import("./printf/printf.js")).printfCommand,
  },

  // File operations
  {
    name: "mkdir",
    load: async () => (await import("./mkdir/mkdir.js")).mkdirCommand,
  },
  {
    name: "rmdir",
    load: async () => (await import("./rmdir/rmdir.js")).rmdirCommand,
  },
  {
    name: "rm",
    load: async () => (await import("./rm/rm.js")).rmCommand,
  },
  {
    name: "cp",
    load: async () => (await import("./cp/cp.js")).cpCommand,
  },
  {
    name: "mv",
    load: async () => (await import("./mv/mv.js")).mvCommand,
  },
  {
    name: "ln",
    load: async () => (await import("./ln/ln.js")).lnCommand,
  },
  {
    name: "chmod",
    load: async () => (await import("./chmod/chmod.js")).chmodCommand,
  },

  // Navigation
  {
    name: "pwd",
    load: async () => (await import("./pwd/pwd.js")).pwdCommand,
  },
  {
    name: "readlink",
    load: async () => (await import("./readlink/readlink.js")).readlinkCommand,
  },

  // File viewing
  {
    name: "head",
    load: async () => (await import("./head/head.js")).headCommand,
  },
  {
    name: "tail",
    load: async () => (await import("./tail/tail.js")).tailCommand,
  },
  {
    name: "wc",
    load: async () => (await import("./wc/wc.js")).wcCommand,
  },
  {
    name: "stat",
    load: async () => (await import("./stat/stat.js")).statCommand,
  },

  // Text processing
  {
    name: "grep",
    load: async () => (await import("./grep/grep.js")).grepCommand,
  },
  {
    name: "fgrep",
    load: async () => (await import("./grep/grep.js")).fgrepCommand,
  },
  {
    name: "egrep",
    load: async () => (await import("./grep/grep.js")).egrepCommand,
  },
  {
    name: "sed",
    load: async () => (await import("./sed/sed.js")).sedCommand,
  },
  {
    name: "awk",
    load: async () => (await import("./awk/awk2.js")).awkCommand2,
  },
  {
    name: "sort",
    load: async () => (await import("./sort/sort.js")).sortCommand,
  },
  {
    name: "uniq",
    load: async () => (await import("./uniq/uniq.js")).uniqCommand,
  },
  {
    name: "comm",
    load: async () => (await import("./comm/comm.js")).commCommand,
  },
  {
    name: "cut",
    load: async () => (await import("./cut/cut.js")).cutCommand,
  },
  {
    name: "paste",
    load: async () => (await import("./paste/paste.js")).pasteCommand,
  },
  {
    name: "tr",
    load: async () => (await import("./tr/tr.js")).trCommand,
  },
  {
    name: "rev",
    load: async () => (await import("./rev/rev.js")).rev,
  },
  {
    name: "nl",
    load: async () => (await import("./nl/nl.js")).nl,
  },
  {
    name: "fold",
    load: async () => (await import("./fold/fold.js")).fold,
  },
  {
    name: "expand",
    load: async () => (await import("./expand/expand.js")).expand,
  },
  {
    name: "unexpand",
    load: async () => (await import("./expand/unexpand.js")).unexpand,
  },
  {
    name: "strings",
    load: async () => (await import("./strings/strings.js")).strings,
  },
  {
    name: "split",
    load: async () => (await import("./split/split.js")).split,
  },
  {
    name: "column",
    load: async () => (await import("./column/column.js")).column,
  },
  {
    name: "join",
    load: async () => (await import("./join/join.js")).join,
  },
  {
    name: "tee",
    load: async () => (await import("./tee/tee.js")).teeCommand,
  },

  // Search
  {
    name: "find",
    load: async () => (await import("./find/find.js")).findCommand,
  },

  // Path utilities
  {
    name: "basename",
    load: async () => (await import("./basename/basename.js")).basenameCommand,
  },
  {
    name: "dirname",
    load: async () => (await import("./dirname/dirname.js")).dirnameCommand,
  },

  // Directory utilities
  {
    name: "tree",
    load: async () => (await import("./tree/tree.js")).treeCommand,
  },
  {
    name: "du",
    load: async () => (await import("./du/du.js")).duCommand,
  },

  // Environment
  {
    name: "env",
    load: async () => (await import("./env/env.js")).envCommand,
  },
  {
    name: "printenv",
    load: async () => (await import("./env/env.js")).printenvCommand,
  },
  {
    name: "alias",
    load: async () => (await import("./alias/alias.js")).aliasCommand,
  },
  {
    name: "unalias",
    load: async () => (await import("./alias/alias.js")).unaliasCommand,
  },

  // Utilities
  {
    name: "xargs",
    load: async () => (await import("./xargs/xargs.js")).xargsCommand,
  },
  {
    name: "yes",
    load: async () => (await import("./yes/yes.js")).yesCommand,
  },
  {
    name: "true",
    load: async () => (await import("./true/true.js")).trueCommand,
  },
  {
    name: "false",
    load: async () => (await import("./true/true.js")).falseCommand,
  },

  // Shell
  {
    name: "bash",
    load: async () => (await import("./bash/bash.js")).bashCommand,
  },
  {
    name: "sh",
    load: async () => (await import("./bash/bash.js")).shCommand,
  },

  // Data processing
  {
    name: "jq",
    load: async () => (await import("./jq/jq.js")).jqCommand,
  },
  {
    name: "base64",
    load: async () => (await import("./base64/base64.js")).base64Command,
  },
  {
    name: "diff",
    load: async () => (await import("./diff/diff.js")).diffCommand,
  },
  {
    name: "time",
    load: async () => (await import("./time/time.js")).timeCommand,
  },
  {
    name: "seq",
    load: async () => (await import("./seq/seq.js")).seqCommand,
  },
  {
    name: "expr",
    load: async () => (await import("./expr/expr.js")).exprCommand,
  },

  // Checksums
  {
    name: "md5sum",
    load: async () => (await import("./md5sum/md5sum.js")).md5sumCommand,
  },
  {
    name: "sha1sum",
    load: async () => (await import("./md5sum/sha1sum.js")).sha1sumCommand,
  },
  {
    name: "sha256sum",
    load: async () => (await import("./md5sum/sha256sum.js")).sha256sumCommand,
  },

  // PATH utilities
  {
    name: "which",
    load: async () => (await import("./which/which.js")).whichCommand,
  },

  // Misc utilities
  {
    name: "tac",
    load: async () => (await import("./tac/tac.js")).tac,
  },
  {
    name: "od",
    load: async () => (await import("./od/od.js")).od,
  },

  // Compression
  {
    name: "gzip",
    load: async () => (await import("./gzip/gzip.js")).gzipCommand,
  },
  {
    name: "gunzip",
    load: async () => (await import("./gzip/gzip.js")).gunzipCommand,
  },
  {
    name: "zcat",
    load: async () => (await import("./gzip/gzip.js")).zcatCommand,
  },
  {
    name: "tar",
    load: async () => (await import("./tar/tar.js")).tarCommand,
  },
];

// Cache for loaded commands
const cache = new Map<string, RuntimeCommand>();

/**
 * Creates a lazy command that loads on first execution
 */
function createLazyCommand(def: LazyCommandDef): RuntimeCommand {
  return {
    name: def.name,
    async execute(
      args: string[],
      ctx: RuntimeCommandContext,
    ): Promise<ExecResult> {
      let cmd = cache.get(def.name);

      if (!cmd) {
        cmd = await def.load();
        cache.set(def.name, cmd);
      }

      return cmd.execute(args, ctx);
    },
  };
}

/**
 * Gets all available command names
 */
export function getCommandNames(): string[] {
  return commandLoaders.map((def) => def.name);
}

/**
 * Creates all lazy commands for registration
 * @param filter Optional array of command names to include. If not provided, all commands are created.
 */
export function createLazyCommands(filter?: CommandName[]): RuntimeCommand[] {
  const loaders = filter
    ? commandLoaders.filter((def) => filter.includes(def.name))
    : commandLoaders;
  return loaders.map(createLazyCommand);
}
