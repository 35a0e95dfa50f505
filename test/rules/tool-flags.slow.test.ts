/** Every flag of a tool has an effect, is harmless by its nature, is ignored with a notice, or says that it is not simulated. */
import { afterAll, describe, expect, test } from 'vitest';
import { quote } from '../../src/shell/laptop/text/bash-text.ts';
import { entriesOf } from '../../src/sim/lib/flags/support.ts';
import { IGNORED_OPTIONS } from '../../src/sim/sh/tools/ignored-options.ts';
import { openLaptop, say } from '../shell/laptop/transcript.ts';
import { nameOf, type Place, reachableTexts } from './support/reachable-texts.ts';
import { SHELL_TOOLS, TABLE_NODES } from './support/shell-tools.ts';
import { TOOL_COMMANDS, type ToolCommand } from './support/tool-commands.ts';

const ALL = [...TOOL_COMMANDS, ...SHELL_TOOLS];

/** Tables of flags, of commands and of help texts name flags without reading them. */
function isDeclaring({ file, node }: Place): boolean {
  if (TABLE_NODES.has(node) || /(help|flag-usage|command-table|real-options|kubectl\/commands)\.ts$/.test(file))
    return true;
  if (node.type === 'Property')
    return (
      !file.startsWith('src/sim/sh/') &&
      /^(examples|flags|flagHelp|flagValues|subcommands|complete)$/.test(nameOf(node))
    );
  return (
    node.type === 'VariableDeclarator' &&
    /_FLAGS$|^(commands|handlers|HANDLERS|unsplit|deprecated|DEPRECATED|kubectlNoOptionDefaults)$/.test(nameOf(node))
  );
}

/** A text elsewhere in the simulation, such as the name of an object's field, says nothing about a flag. */
const TOOL_CODE =
  /^src\/(shell\/laptop\/commands|sim\/(k8s\/kubectl|sh\/tools|linux\/(netfilter|network|container\/tools)))\/|certificate-text/;

function unreadFlags({ command, support, starts }: ToolCommand): string[] {
  const isForeign = ({ file }: Place) =>
    !TOOL_CODE.test(file) || file.includes('/kubectl/') !== command.startsWith('kubectl');
  const hasText = reachableTexts(starts(), (place) => isDeclaring(place) || isForeign(place));
  return entriesOf(support)
    .filter(
      ({ verdict, names }) =>
        verdict === 'works' && !names.some((name) => hasText(name) || hasText(name.replace(/^--?/, ''))),
    )
    .map(({ names }) => `${command} ${names[0]}`);
}

describe('a flag that claims an effect', () => {
  test('is named by code that its command can reach', () => {
    expect(ALL.flatMap(unreadFlags)).toEqual([]);
  });

  test('is found out if only another command reads it', () => {
    const pods = ALL.find(({ command }) => command === 'crictl pods')!;
    expect(unreadFlags({ ...pods, support: { works: '--label --digests' } })).toEqual(['crictl pods --digests']);
  });
});

describe('at the prompt', () => {
  const { shell, end } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  afterAll(end);

  /** Runs each line on a control plane, or on the laptop for helm. @returns the lines whose output and status are not as expected */
  async function unexpected(lines: readonly string[], expected: RegExp): Promise<string[]> {
    const found: string[] = [];
    for (const line of lines) {
      const output = await say(shell, line.startsWith('helm') ? line : `ssh -n cp-1 ${quote(`${line} < /dev/null`)}`);
      if (!expected.test(output)) found.push(`${line}: ${output.slice(0, 100)}`);
    }
    return found;
  }

  test('a flag that is not simulated says so, with status 64', async () => {
    const lines = ALL.flatMap(({ command, line = command, support }) =>
      entriesOf(support)
        .filter(({ verdict }) => verdict === 'notSimulated')
        .flatMap(({ names, type }) => names.map((name) => `${line} ${name}${type ? `=${type}` : ''}`)),
    );
    expect(lines.length).toBeGreaterThan(500);
    expect(await unexpected(lines, /^not simulated: .*\n\[exit 64\]$/m)).toEqual([]);
  });

  test('an ignored flag is named once, and its command keeps its status', { timeout: 120_000 }, async () => {
    const tables = [
      ...TOOL_COMMANDS,
      ...Array.from(IGNORED_OPTIONS, ([command, support]) => ({ command, line: command, support })),
    ];
    const outcome = async (line: string) => {
      const output = await say(
        shell,
        line.startsWith('helm') ? line : `ssh -n cp-1 ${quote(`timeout 9 ${line} < /dev/null`)}`,
      );
      return {
        notices: output.match(/^not simulated: .*any effect\.$/gm) ?? [],
        status: /\[exit \d+\]$/.exec(output)?.[0],
      };
    };
    let count = 0;
    for (const { command, line = command, support } of tables) {
      const ignored = entriesOf(support).filter(({ verdict }) => verdict === 'ignored');
      const { status } = await outcome(ignored.length > 0 ? line : 'true');
      for (const { names, type } of ignored)
        for (const name of names) {
          const value = type === undefined || type === '?' ? '' : /^(int)?$/.test(type) ? ' 7' : `=${type}`;
          const notices = [expect.stringContaining(` ${name}, `)];
          expect.soft(await outcome(`${line} ${name}${value}`), `${line} ${name}`).toEqual({ notices, status });
          count++;
        }
    }
    expect(count).toBeGreaterThan(600);
  });

  test("a flag that the real command lacks gets the real command's error", async () => {
    const lines = TOOL_COMMANDS.map(({ command, line = command }) => `${line} --invented`);
    expect(await unexpected(lines, /(unknown|unrecognized|not defined).*\[exit (?!64)\d+\]$/is)).toEqual([]);
  });

  test('no program succeeds with an invented flag', async () => {
    // The real ones take any word. The tutor's own commands are not real programs.
    const skipped = /^(echo|expr|test|true|yes|clock|fork|history|rewind|share|why)$/;
    const names = (await say(shell, 'ssh cp-1 ls /usr/bin')).split('\n').filter((name) => !skipped.test(name));
    expect(names.length).toBeGreaterThan(200);
    expect(
      await unexpected(
        names.map((name) => `${name} --invented`),
        /\[exit \d+\]$/,
      ),
    ).toEqual([]);
  });
});
