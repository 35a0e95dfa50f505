/** Drives a headless Chromium through its DevTools protocol on a pipe, so that the package needs no library for it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { findProgram } from '../../nodejs/find-program.ts';
import { remove } from '../../nodejs/remove.ts';

export interface Tab {
  call<Result>(method: string, params?: object): Promise<Result>;
  /** @returns the value of the expression; a promise is awaited */
  evaluate<Value>(expression: string): Promise<Value>;
  /** CPU time of all the browser's processes so far. */
  cpuSeconds(): Promise<number>;
}

/** Without these, Chromium keeps trying to reach its makers. */
export const quietFlags = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-gpu',
  '--disable-quic',
  '--disable-sync',
  '--no-first-run',
];

/** @returns the path in CHROMIUM, else that of Chromium or Chrome in PATH */
export function findChromium(): string | undefined {
  const names = ['chromium', 'chromium-browser', 'google-chrome'];
  return process.env['CHROMIUM'] ?? names.map((name) => findProgram(name)).find((path) => path !== undefined);
}

/** Runs `work` in a tab of a new browser with an empty profile. */
export async function inChromium<Result>(work: (tab: Tab) => Promise<Result>): Promise<Result> {
  const profile = mkdtempSync(join(tmpdir(), 'k8sd-chromium-'));
  const flags = ['--headless', '--remote-debugging-pipe', '--window-size=1280,800', `--user-data-dir=${profile}`];
  // Chromium refuses to start as root with its sandbox.
  if (process.getuid?.() === 0) flags.push('--no-sandbox');
  const browser = spawn(findChromium() ?? 'chromium', [...flags, ...quietFlags], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
  });
  const ended = once(browser, 'exit');
  const send = connect(browser.stdio[3] as Writable, browser.stdio[4] as Readable);
  const inTab = async () => {
    const { targetId } = await send<{ targetId: string }>('Target.createTarget', { url: 'about:blank' });
    const { sessionId } = await send<{ sessionId: string }>('Target.attachToTarget', { targetId, flatten: true });
    return work({
      call: (method, params) => send(method, params, sessionId),
      async evaluate<Value>(expression: string) {
        const params = { expression, awaitPromise: true, returnByValue: true };
        type Evaluated = { result: { value: Value }; exceptionDetails?: object };
        const { result, exceptionDetails } = await send<Evaluated>('Runtime.evaluate', params, sessionId);
        if (exceptionDetails !== undefined) throw new Error(`${expression}: ${result.value}`);
        return result.value;
      },
      async cpuSeconds() {
        const { processInfo } = await send<{ processInfo: { cpuTime: number }[] }>('SystemInfo.getProcessInfo');
        return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
      },
    });
  };
  try {
    return await Promise.race([inTab(), ended.then(() => Promise.reject(new Error('Chromium ended too early')))]);
  } finally {
    browser.kill();
    await ended;
    remove(profile);
  }
}

/** Messages are JSON, each ended by a zero byte. */
function connect(output: Writable, input: Readable) {
  const waiting = new Map<number, (answer: { result?: unknown; error?: { message: string } }) => void>();
  let unread = '';
  input.setEncoding('utf8').on('data', (text: string) => {
    const messages = (unread + text).split('\0');
    unread = messages.pop() ?? '';
    for (const answer of messages.map((message) => JSON.parse(message))) waiting.get(answer.id)?.(answer);
  });
  return <Result>(method: string, params: object = {}, sessionId?: string) =>
    new Promise<Result>((resolve, reject) => {
      const id = waiting.size + 1;
      waiting.set(id, ({ result, error }) => (error ? reject(new Error(error.message)) : resolve(result as Result)));
      output.write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
}
