/** The tools of `src/sim/sh` and of containers. Their accepted options are taken from each call of `readOptions` in the sources. */
import type { ESTree } from 'rolldown/utils';
import { findEntry } from '../../../src/sim/lib/flags/support.ts';
import { IGNORED_OPTIONS } from '../../../src/sim/sh/tools/ignored-options.ts';
import { aboutOption, realOptions } from '../../../src/sim/sh/tools/real-options.ts';
import {
  childrenOf,
  declarationOf,
  filesIn,
  nameOf,
  nodesIn,
  type Place,
  sourceOf,
  textOf,
} from './reachable-texts.ts';
import type { ToolCommand } from './tool-commands.ts';

/** Reason → a tool and its options, then the next tool. */
const HARMLESS: Readonly<Record<string, string>> = {
  'it is the default, or follows from the other options':
    'awk --re-interval cut -b -n df -v diff --normal dmesg -k du -P free -k grep -D -G -U hostname -I htpasswd -m id -G -a -r install -c killall -e ln -P chown -H -P mv -f nc-listener -l -n netstat -n -t nproc --all pidof -x readlink -q -s realpath -P rm --preserve-root sha256sum -t ss -a -n strings -a tar --overwrite --same-owner --sort --utc touch -f whereis -b',
  'it only changes buffers, memory or speed':
    'cat -u cp --reflink --sparse curl -N --compressed --no-keepalive grep --line-buffered gzip -1 -2 -3 -4 -5 -6 -7 -8 -9 install -s sort -m -S -T --parallel watch -p',
  'there are no colours, sounds, pagers, progress meters or cut lines':
    'curl --no-progress-meter dmesg -L -P --color ls -q lsns -u -W netstat -W ps -w --cols --width tree -n watch -b -c -d -w wget --progress --show-progress',
  'there are no proxies or caches, one version of TLS and HTTP, and no ~/.curlrc':
    'curl -q --basic --http1.1 --http2 --noproxy --tlsv1.2 --tlsv1.3 busybox-wget -Y wget --no-cache --no-proxy',
  'addresses and paths are used as given, IPv4 first': 'curl -4 -g --path-as-is nc -4 -n ping -4 -n wget -4',
  'there are no warnings or banners to add or leave out': 'bc -q -s -w httpd -v ping -v tar --warning',
  'the real one ignores them too': 'busybox-wget -n -t -v',
  'packages have no dependencies, downloads or settings': 'apt -f -m -o -u -V',
  'a listener answers each connection at once, and in silence': 'nc-listener -q -v -w',
  'a file has one time': 'ls -u --time',
  'a pod can enter only the PID namespace that it is in': 'nsenter -F --no-fork',
};

function harmlessOf(tool: string): Record<string, string> {
  const rows = Object.entries(HARMLESS).map(([reason, text]) => {
    const own = text.split(/ (?!-)/).find((each) => each.startsWith(`${tool} `));
    return [reason, own?.slice(tool.length) ?? ''] as const;
  });
  return Object.fromEntries(rows.filter(([, options]) => options !== ''));
}

/** The nodes of the tables: they declare options and do not read them. */
export const TABLE_NODES = new Set<ESTree.Node>();

/** @param part  the field of the table that the node is in */
function* optionsIn({ file, node }: Place, scope: ESTree.Node, part = ''): Generator<string> {
  if (node.type === 'Identifier') {
    const local = [...nodesIn(scope)].find((each) => each.type === 'VariableDeclarator' && nameOf(each) === node.name);
    const found = local === undefined ? declarationOf(file, node.name) : { file, node: local };
    const value = found?.node.type === 'VariableDeclarator' ? found.node.init : undefined;
    if (found && value && !value.type.includes('Function')) yield* optionsIn({ ...found, node: value }, scope, part);
  } else if (node.type === 'Property') {
    TABLE_NODES.add(node);
    // A long option that stands for a letter is read under that letter.
    if (part === 'long' && /^[=?]?$/.test(textOf(node.value) ?? 'x')) yield `--${nameOf(node)}`;
    else if (part === '' && /^(letters|long)$/.test(nameOf(node)))
      yield* optionsIn({ file, node: node.value }, scope, nameOf(node));
  } else {
    const letters = node.type === 'TemplateElement' ? node.value.raw : textOf(node);
    if (part === 'letters') yield* [...(letters ?? '').replaceAll(':', '')].map((letter) => `-${letter}`);
    for (const child of childrenOf(node)) yield* optionsIn({ file, node: child }, scope, part);
  }
}

/** Tools whose name is not a literal in their call or has two tables, by the declaration that has the call. */
const NAMES: Readonly<Record<string, string>> = {
  compressor: 'gzip',
  checksum: 'sha256sum',
  busyboxWget: 'busybox-wget',
  ncListener: 'nc-listener',
};

const declarations = ['src/sim/sh/tools', 'src/sim/linux/container/tools']
  .flatMap(filesIn)
  .flatMap((file) => [...sourceOf(file).declared.values()].map((node) => ({ file, node })));

/** A function that returns the options is read together with its callers. */
function withCallers(place: Place): Place[] {
  const name = nameOf(place.node);
  if (!/^read[A-Z]/.test(name)) return [place];
  return declarations.filter(
    ({ file, node }) =>
      declarationOf(file, name)?.node === place.node && [...nodesIn(node)].some((each) => nameOf(each) === name),
  );
}

export const SHELL_TOOLS: readonly ToolCommand[] = declarations.flatMap((place) =>
  [...nodesIn(place.node)].flatMap((call) => {
    if (call.type !== 'CallExpression' || nameOf(call.callee) !== 'readOptions') return [];
    const [, tool, , table] = call.arguments;
    const command = NAMES[nameOf(place.node)] ?? textOf(tool) ?? nameOf(place.node);
    const accepted = new Set(optionsIn({ file: place.file, node: table! }, place.node));
    const rows = Object.entries(harmlessOf(command)).map(
      ([reason, text]) =>
        [
          reason,
          text
            .split(' ')
            .filter((name) => accepted.has(name))
            .join(' '),
        ] as const,
    );
    const idle = rows.flatMap(([, text]) => text.split(' '));
    const skipped = IGNORED_OPTIONS.get(command) ?? { works: '' };
    // sed turns `-i` into its long form before it reads its options.
    const absent = [...realOptions(command, true).letters]
      .filter((letter) => aboutOption(command, letter) === undefined)
      .map((letter) => `-${letter}`)
      .filter((name) => !accepted.has(name) && !findEntry(skipped, name) && `${command} ${name}` !== 'sed -i');
    const support = {
      works: [...accepted].filter((name) => !idle.includes(name)).join(' '),
      harmless: Object.fromEntries(rows.filter(([, text]) => text !== '')),
      // An option may work in busybox and be ignored by GNU's tool.
      ignored: (skipped.ignored ?? '')
        .split(/\s+/)
        .filter((name) => !accepted.has(name))
        .join(' '),
      notSimulated: absent.join(' '),
    };
    return accepted.size === 0 ? [] : [{ command, support, starts: () => withCallers(place) }];
  }),
);
