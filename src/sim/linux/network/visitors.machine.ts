/**
 * Stands in for the people who use a site: `visitors [--hurried] HOST[,HOST…][:PORT] PATH TEXT` asks for a page, and logs `ok` or `failed` and the time.
 * After a request without an answer, it turns to the next of several hosts, as a browser does.
 */
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { MILLISECOND, SECOND, type Us } from '../../lib/units.ts';

export interface Visitors {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** Text of a right answer. */
  readonly says: string;
}

interface Memory extends Visitors {
  host: string;
  /** The hosts to turn to, in this order. */
  readonly otherHosts: string[];
  readonly pauseMs: number;
  readonly patienceMs: number;
}

export const PATIENCE_MS = 4_000;
const usualPace = { pauseMs: 2_000, patienceMs: PATIENCE_MS };
const hurriedPace = { pauseMs: 1_000, patienceMs: 1_000 };

const visitorsMachine = setup({
  types: {} as { context: Context<Memory, Io>; events: SystemEvent<Us, unknown, AppResponse> },
  actions: {
    ask: ({ context: { me, io } }) => {
      const request: AppRequest = { method: 'GET', path: me.path, headers: { host: me.host } };
      // Several hosts are nodes. The connection to a node would be kept, and would lead all visitors to one pod.
      const sourcePort = me.otherHosts.length > 0 ? 40_000 + (Math.floor(io.now / SECOND) % 20_000) : undefined;
      io.request(`${me.host}:${me.port}`, request, { tag: io.now, timeoutMs: me.patienceMs, sourcePort });
    },
    logAnswer: ({ context: { me, io }, event }) => {
      if (event.type !== 'REPLY') return;
      const isServed = event.ok && event.body.body.includes(me.says);
      io.log(`${isServed ? 'ok' : 'failed'} ${me.host}${me.path} ${Math.round((io.now - event.tag) / MILLISECOND)}ms`);
    },
    chooseHost: ({ context: { me }, event }) => {
      const next = event.type === 'REPLY' && !event.ok ? me.otherHosts.shift() : undefined;
      if (next === undefined) return;
      me.otherHosts.push(me.host);
      me.host = next;
    },
  },
  delays: { pause: ({ context: { me } }) => me.pauseMs },
}).createMachine({
  id: 'visitors',
  description: 'Asks for the same page again and again.',
  context: givenByKernel,
  initial: 'waiting',
  states: {
    waiting: {
      description: 'A request is under way.',
      entry: 'ask',
      on: { REPLY: { target: 'reading', actions: ['logAnswer', 'chooseHost'] } },
    },
    reading: { description: 'The next visitor comes after a pause.', after: { pause: 'waiting' } },
  },
});

export const visitorsProgram: Program = {
  name: 'visitors',
  machine: visitorsMachine,
  init({ args }): Memory {
    const isHurried = args[0] === '--hurried';
    const [address = '', path = '/', ...words] = args.slice(Number(isHurried));
    const [hosts = '', port = '80'] = address.split(':');
    const [host = '', ...otherHosts] = hosts.split(',');
    return {
      host,
      otherHosts,
      port: Number(port),
      path,
      says: words.join(' '),
      ...(isHurried ? hurriedPace : usualPace),
    };
  },
};
