/** `--screen-reader` says what the screen shows, once, and keeps the commands of the releases. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { setUp } from '../../../src/host/cli/commands/tutor.ts';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import type { Platform } from '../../../src/platform/platform.ts';
import type { ConversationOptions } from '../../../src/platform/terminal.ts';
import type { Language } from '../../../src/sim/lib/language.ts';
import { startPlainTutor } from '../../../src/ui/plain/plain.ts';
import { VARIATION } from '../../support/sweep.ts';

/** On a busy machine, the tutor says this about any command. */
const stillRunning = /^(The command is still running|El comando sigue en marcha)\..*\n/m;
const patience = { timeout: 120_000, interval: 10 };

async function listen(lessonId?: string, language: Language = 'en', speed = 20, reportsEscape = false) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-plain-'));
  const environment = { XDG_STATE_HOME: home };
  const node = createNodePlatform(environment);
  const output: string[] = [];
  const said = () => output.join('');
  let [prompts, exits] = [0, 0];
  let user: ConversationOptions | undefined;
  const platform: Platform = {
    ...node,
    program: { ...node.program, exit: () => void exits++ },
    async openConversation(options) {
      user = options;
      return {
        write: (text) => void output.push(text),
        ask: () => void prompts++,
        isTyping: false,
        reportsEscape,
        end: options.onEnd,
      };
    },
  };
  const flags = { hasTerminal: true, hasAlternateScreen: false, isPlain: true };
  const settled = { ok: true, language, lessonFolders: [], speed, ...flags } as const;
  const options = await setUp(settled, { environment, platform }, { lessonId }, createOutsideEditor(home, environment));
  const bugs: unknown[] = [];
  await startPlainTutor({ ...options, onBug: (error) => bugs.push(error) });
  onTestFinished(() => {
    user?.onEnd();
    expect(bugs).toEqual([]);
  });
  await vi.waitUntil(() => prompts > 0, patience);
  return {
    said,
    isOver: () => exits > 0,
    interrupts: () => user?.onInterrupt(),
    escapes: () => user?.onEscape?.(),
    hears: (text: RegExp | string) => vi.waitFor(() => expect(said()).toMatch(text), patience),
    /** @returns what the tutor answers to the last of these lines */
    async enters(...lines: readonly string[]): Promise<string> {
      let from = 0;
      for (const line of lines) {
        const before = prompts;
        from = said().length;
        user?.onLine(line);
        await vi.waitUntil(() => prompts > before, patience);
      }
      return said().slice(from).replace(stillRunning, '');
    },
  };
}

function expectClean(said: string): void {
  // The first lesson names the signs of the picture.
  expect(said.replace(/each ✗ is|is a ◐/g, '')).not.toMatch(/`|\*\*|(?<!\.)\.\.(?!\.)|[│─▌▸○◐◕□⊘✓✗◆★]/);
}

const countOf = (said: string, text: string) => said.split(text).length - 1;

test('an open quote is announced, and Ctrl-C cancels it without ending the tutor', VARIATION, async () => {
  const { enters, hears, interrupts, isOver } = await listen('first-look');
  expect(await enters('hnit')).toMatch(/Tutor: Did you mean .?hint/);
  expect(await enters("I don't understand")).toContain('Ctrl-C cancels.');
  interrupts();
  await hears(/Ctrl-C cancels\.\n+Enter: kubectl get deployment web\n$/);
  expect(isOver()).toBe(false);
});

test('Enter and digits lead through a lesson, and everything on its screens is said once', async () => {
  const { enters, hears, said } = await listen();
  expect(said()).toContain('1. Start. Fix your first broken cluster, 4 min.');
  const first = await enters('');
  expect(first).toMatch(/Nobody home, step 1 of 6\. Deployments and pods\.\nKubernetes runs your programs/);
  expect(first).toMatch(/Deployment web: [\s\S]*\nEnter: kubectl get deployment web\n$/);
  expect(await enters('')).toMatch(/web +0\/0.*\nEnter: next step\n$/);
  const question = await enters('');
  expect(question).toMatch(/have no pods\?\n1\. .*\n2\. .*\n3\. .*\nType 1–3 and Enter\.\n$/);
  expect(await enters('')).toBe('Type 1–3 and Enter.\n');
  const right = /(\d)\. nobody asked/.exec(question)?.[1] ?? '';
  expect(await enters(right)).toMatch(/^Right: nobody asked for pods\nNAME +READY\nweb +0\/0/);
  expect(await enters('')).toContain('Goal, not yet: web has three ready pods.\n');
  expect(await enters('hint')).toMatch(/^Hint: /);
  await enters('');
  await hears(/Solved\.\nEnter: next step/);
  const wrong = /(\d)\. the first visit/.exec(await enters(''))?.[1] ?? '';
  expect(await enters(wrong)).toContain('You chose: the first visit\nA visit starts nothing.');
  expect(await enters('', '')).toContain('You ask the control plane to scale Deployment web.');
  expect(await enters('')).toMatch(
    /After your change: \$ kubectl get deployment web\n.*\n +web +3\/3[\s\S]*Lesson complete\.\nType more .*\nEnter: see what you have learned/,
  );
  expect(await enters('')).toMatch(/Remember: You declare [\s\S]*\nFirst steps 1 of 21\.\n[\s\S]*Enter: next lesson: /);
  expect(await enters('more')).toMatch(/^How it works/);
  for (const once of ['Solved.', 'Goal, met', 'have no pods?', 'How it works', 'Hint:'])
    expect([once, countOf(said(), once)]).toEqual([once, 1]);
  expectClean(said());
});

test('a fix that leaves the lamp dark keeps the goal open, says why, and undo takes that back', VARIATION, async () => {
  const { enters, hears, said } = await listen('quiet-crash');
  const lamp = '{"spec":{"template":{"spec":{"containers":[{"name":"lamp","command":["sleep","infinity"]}]}}}}';
  await enters(':quiet', ':next', ':next', ':next', ':next', `kubectl patch deployment lighthouse -p '${lamp}'`);
  await enters('sleep 60');
  await hears(/patched[\s\S]*dark/);
  expect(await enters(':goals')).toMatch(/^Goal, not yet: The lamp .*\.\n.*dark/);
  expect(said()).not.toMatch(/Solved|Goal, met/);
  await enters('undo');
  await hears('No longer true: ');
  expectClean(said());
});

test('a countdown is said once', VARIATION, async () => {
  const { enters, hears, said } = await listen('quiet-crash', 'es', 5);
  await enters(':next', ':next', ':next', ':next', 'kubectl rollout undo deployment lighthouse');
  await hears('Resuelto.');
  const goals = said().match(/^Objetivo, .*/gm) ?? [];
  expect(goals.length).toBeGreaterThan(1);
  // While the pod starts, its goal may fall back to an earlier state.
  const states = goals.map((line) => line.replace(/\d+/g, ''));
  expect(states.filter((state, index) => state === states[index - 1])).toEqual([]);
  expect(states.length).toBeLessThan(8);
  expectClean(said());
});

test('the commands after a colon do what they did in the releases', async () => {
  const { enters, isOver } = await listen('service-selector');
  const answers: readonly (readonly [string, RegExp])[] = [
    [':quiet', /only when you ask/],
    [':pause', /^It is .*, paused\.\n/],
    [':next', /step 2 of 5/],
    [':next', /step 3 of 5/],
    [':back', /step 2 of 5/],
    [':text', /step 2 of 5[\s\S]*Service web[\s\S]*4\. /],
    [':next', /step 3 of 5/],
    [':next', /step 4 of 5/],
    [':goals', /^Goal, not yet: /],
    [':hint', /^Hint: /],
    [':why', /again/],
    [':peek', /One solution:[\s\S]*kubectl patch service web/],
    [':peek', /kubectl patch service web/],
    ['kubectl delete pod client --wait=false --grace-period=0 --force', /deleted/],
    [':changes', /client/],
    [':marks', /kubectl delete pod client/],
    [':trace client', /^\d.*client/],
    [':undo', /Undone: kubectl delete pod client/],
    [':cluster', /^4 nodes, /],
    [':cluster all', /Node node-3 is Ready/],
    [':xray', /^cp-1\/.*node-3\/kubelet/],
    [':xray etcd', /cp-1\/etcd is in state leader/],
    [':xray etcd raft', /term/i],
    [':pause', /running at 20×/],
    [':speed 2', /running at 2×/],
    [':speed', /running at 2×/],
    ['speed 3', /^It is .* running at 3×/],
    [':clock', /^It is /],
    ['sleep 20', /^/],
    [':rewind', /paused[\s\S]*Went back 10 s/],
    [':lang', /paso 4 de 5/],
    [':lang', /step 4 of 5/],
    [':help', /^hint: get a hint$.*:help all/ms],
    [':help all', /^timeline: .*:quiet/ms],
    [':constructor', /^There is no :constructor/],
    [':restart', /step 1 of 5/],
    [':home', /\d\. Services and their endpoints\. Nobody/],
    ['l', /Pulsa Enter/],
    ['l', /Press Enter/],
    ['p', /I know some Kubernetes[\s\S]*Enter: first task/],
    [':home', /Press Enter/],
    ['s', /A cluster of your own[\s\S]*\d nodes, /],
    ['skills', /CKA: 0 of \d+ solid/],
    ['word taint', /^taint: /],
    ['word', /^taint +\S.*\S$/m],
    [':home', /Press Enter/],
  ];
  for (const [line, answer] of answers) expect.soft(await enters(line), line).toMatch(answer);
  expect(await enters('b')).toMatch(/^1\. Continue[\s\S]*\n6\. Sandbox/);
  expect(await enters('4', '5', '1')).toContain('k8s-descompuesto exam cka --screen-reader');
  expect(await enters('/scheduler')).toContain('1. How the scheduler works.');
  expect(await enters('b', '2')).toMatch(/1\. First steps.*Closed group/);
  expect(await enters('1')).toMatch(/Open group\.\n2\. Nobody home/);
  expect(await enters('3')).toContain('step 1 of');
  await enters(':home', 'q');
  expect(isOver()).toBe(true);
  const other = await listen('first-look');
  await other.enters(':quit');
  expect(other.isOver()).toBe(true);
});

test('on a terminal, a replay says one hop for each Enter, and Esc skips the rest', VARIATION, async () => {
  const { enters, escapes, hears } = await listen('etcd', 'en', 1, true);
  const keys = /Enter: next hop\. Esc: skip the replay\./;
  const first = await enters('kubectl create configmap hello');
  expect(first).toMatch(keys);
  expect([first.includes('1/'), first.includes('2/')]).toEqual([true, false]);
  expect(await enters('')).toMatch(/^2\/\d .*\nEnter: next hop/);
  escapes();
  await hears('Enter: next step');
});

test('without a terminal, a replay says all its hops at once', VARIATION, async () => {
  const { enters } = await listen('etcd');
  expect(await enters('kubectl create configmap hello')).toMatch(/^1\/.*^2\/.*^3\//ms);
});

test('the scene of the sandbox is said when it changes, with what a selector has picked', async () => {
  const { enters, said } = await listen(undefined, 'en', 1);
  await enters('s', ':quiet', ':pause', 'sleep 90', 'kubectl create deployment web --image=nginx:1.27 --replicas=2');
  await enters('kubectl run solo --image=nginx:1.27; sleep 20');
  expect(said()).toMatch(/node-\d: pods? .*solo/);
  expect(await enters('echo nothing')).toBe('nothing\n');
  expect(await enters('kubectl get pods -l app=web')).toMatch(
    /app=web picks 2 of 3 pods\. Highlighted: pods \w{5} and \w{5}\.\n$/,
  );
  expect(await enters('kubectl expose deployment web --port=80; sleep 3')).toMatch(
    /Service web leads to pods \w{5} and \w{5}\./,
  );
  expectClean(said());
});

test('the first screen says what breaks, and then only what changes', VARIATION, async () => {
  const { enters, hears, said } = await listen();
  await enters('x');
  await hears(/Problem: node-3: no power\..*Service web leads to pods \w{5}, \w{5} and \w{5}\./s);
  await hears('Problem: some requests fail.');
  await enters('x');
  await hears(/Type x to (?!switch node-3 on)/);
  expect(countOf(said(), 'The control plane on')).toBe(1);
  expect(said()).not.toContain('wrong page');
  expectClean(said());
});
