/** `explain kubelet`: the account of a component, with the flags that it has in this cluster. */

import type { CommandIo } from '../context/command.ts';
import { stateOf } from '../context/machine-state.ts';
import { ACCOUNT_PARTS, type Component } from '../text/accounts/accounts.ts';
import { accountsIn } from '../text/accounts/words.ts';
import { ownWords } from '../text/own-words.ts';

const LINE_WIDTH = 76;

export function explainComponent(component: Component, io: CommandIo): void {
  const language = io.memory.language();
  const words = ownWords(language).explain;
  const account = accountsIn[language][component];
  const parts = ACCOUNT_PARTS.map((part) => plainLines(account[part]).join('\n'));
  const program = component === 'add-ons' ? 'coredns' : component;
  const copies = [...stateOf(io).processes.values()].filter(
    (process) => process.program === program && process.exitCode === undefined,
  );
  const [host, ...others] = [...new Set(copies.map((process) => process.host))].sort();
  // pgrep knows only the first 15 characters of a name.
  const here =
    host && words.runsOn(program, [host, ...others].join(', '), `ssh ${host} pgrep -a ${program.slice(0, 15)}`);
  io.stdout(`${[...parts, ...(here ? [here] : [])].join('\n\n')}\n`);
}

function plainLines(markdown: string): string[] {
  return markdown
    .replace(/\*\*|`/g, '')
    .split('\n')
    .flatMap((paragraph) => {
      const indent = paragraph.startsWith('- ') ? '  ' : '';
      const [first = '', ...rest] = paragraph.split(' ');
      const lines = [first];
      for (const word of rest) {
        const longer = `${lines.at(-1)} ${word}`;
        if (longer.length > LINE_WIDTH) lines.push(indent + word);
        else lines[lines.length - 1] = longer;
      }
      return lines;
    });
}
