import { expect, test } from 'vitest';
import { openLaptop, say } from './transcript.ts';

const laptop = () => openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });

test('read takes the next typed line', async () => {
  const { shell } = laptop();
  const home = shell.prompt();
  expect(await say(shell, 'read -p "Name: " name; echo "hello $name"')).toBe('');
  expect([shell.prompt(), shell.place().kind]).toEqual(['Name: ', 'question']);
  expect(await say(shell, 'Ana !! María')).toBe('hello Ana !! María');
  expect(shell.prompt()).toBe(home);
  expect(shell.history()).toEqual(['read -p "Name: " name; echo "hello $name"']);
  // An empty line is valid input; `read` from a pipe or a file does not wait for the terminal.
  await say(shell, 'read a; read b <<< piped; echo later | read c; echo "[$a] [$b]"');
  expect(await say(shell, '')).toBe('[] [piped]');
});

test('select repeats its question until break, also in a script', async () => {
  const { shell } = laptop();
  await say(shell, 'printf \'select ns in dev prod; do [ -n "$ns" ] && break; done\\necho "-> $ns"\\n\' > pick.sh');
  expect(await say(shell, 'bash pick.sh')).toBe('1) dev\n2) prod');
  expect(shell.prompt()).toBe('#? ');
  expect(await say(shell, '7')).toBe('');
  expect(await say(shell, '2')).toBe('-> prod');
});

test('Ctrl-C at a read aborts the whole line', async () => {
  const { shell } = laptop();
  const home = shell.prompt();
  await say(shell, 'while read -p "more? " line; do echo "$line" >> lines; done; echo not here');
  expect(await say(shell, 'one')).toBe('');
  expect(shell.prompt()).toBe('more? ');
  expect(await shell.run('', () => {}, AbortSignal.abort())).toBe(130);
  expect(shell.prompt()).toBe(home);
  expect(await say(shell, 'cat lines')).toBe('one');
});

test('Ctrl-C runs the traps of a script', async () => {
  const { shell } = laptop();
  await say(
    shell,
    "printf '%s\\n' 'trap \"echo bye; kubectl get nodes --no-headers | wc -l\" EXIT' 'trap \"echo stopped\" INT' 'echo go; sleep 1000; echo not here' > wait.sh",
  );
  const controller = new AbortController();
  let output = '';
  const write = (text: string) => {
    output += text;
    if (text.includes('go')) controller.abort();
  };
  expect(await shell.run('bash wait.sh; echo nor here', write, controller.signal)).toBe(130);
  expect(output).toMatch(/^go\nstopped\nbye\n2\nSimulator limit .*a script that goes on after its trap.*\n$/);
});

test('Ctrl-C in the last command of a script runs its traps too', async () => {
  const { shell } = laptop();
  await say(shell, `printf '%s\\n' 'trap "echo bye" EXIT' 'kubectl get namespace default -o name -w' > w; chmod +x w`);
  const controller = new AbortController();
  let output = '';
  const write = (text: string) => {
    output += text;
    controller.abort();
  };
  expect(await shell.run('./w', write, controller.signal)).toBe(130);
  expect(output).toBe('namespace/default\nbye\n');
});

test('a trap that never ends does not outlast Ctrl-C', async () => {
  const { shell } = laptop();
  const controller = new AbortController();
  const line = `bash -c 'trap "kubectl get nodes -w > /dev/null" EXIT; echo go; sleep 100'`;
  expect(await shell.run(line, () => controller.abort(), controller.signal)).toBe(130);
  expect(await say(shell, 'pgrep -c kubectl')).toBe('0\n[exit 1]');
});
