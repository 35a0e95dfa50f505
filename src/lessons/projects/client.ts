/** A client that sends requests at a steady rate, whatever else the trial waits for, and counts the lost ones. */
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { AppRequest, AppResponse } from '../../sim/lib/network/http.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { RequestTimes, TrialClient } from '../format/lesson/project.ts';
import { partsOfUrl } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { addressesOf, type RequestOrigin } from '../goals/fetch-url.ts';
import { excerpt, lack } from '../goals/lack.ts';
import { originOf, unfitSender } from '../goals/request-goals.ts';

const TIMEOUT_MS = 2_000;

export interface Tally {
  readonly sent: number;
  /** In the order in which they ended. */
  readonly losses: readonly Loss[];
}

interface Loss extends RequestTimes {
  readonly outcome: string;
}

export class Client {
  readonly #gateway: Gateway;
  #tally = { sent: 0, open: 0, losses: [] as Loss[] };
  #cancelAlarm = () => {};

  constructor(gateway: Gateway) {
    this.#gateway = gateway;
  }

  /** Resolves the name once, as a client with a cache does. @returns why it cannot send */
  async start(settings: TrialClient): Promise<Lack | undefined> {
    this.stop();
    const { world } = this.#gateway;
    const origin = originOf(world, settings.from);
    if (origin === undefined) return unfitSender(world, settings.from);
    const { name = settings.to, port = '', path = '' } = partsOfUrl(settings.to) ?? {};
    const addresses = await addressesOf(this.#gateway, name, origin, TIMEOUT_MS);
    if (addresses.length === 0) return lack((words) => words.unresolved(name));
    const request = { method: 'GET', path, headers: { host: settings.host ?? name } };
    this.#tally = { sent: 0, open: 0, losses: [] };
    const tick = () => {
      this.#send(origin, `${addresses[this.#tally.sent % addresses.length]}:${port}`, request, settings.says);
      this.#cancelAlarm = this.#gateway.alarm(world.now + Math.round(settings.everySeconds * SECOND), tick);
    };
    tick();
    return undefined;
  }

  stop(): void {
    this.#cancelAlarm();
  }

  /** Waits for the answers to the requests so far. Later requests belong to the next count. */
  async count(signal: AbortSignal): Promise<Tally> {
    const tally = this.#tally;
    this.#tally = { sent: 0, open: 0, losses: [] };
    await this.#gateway.wait(() => tally.open === 0, signal, undefined, this.#gateway.world.now + 2_000 * TIMEOUT_MS);
    return tally;
  }

  #send({ host, ip }: RequestOrigin, address: string, body: AppRequest, says = ''): void {
    const [tally, { world }] = [this.#tally, this.#gateway];
    tally.sent++;
    const sentUs = world.now;
    const lose = (outcome: string) => tally.losses.push({ outcome, sentUs, endUs: world.now });
    const opened = world.inject({ type: 'request', host, ip, address, body, timeoutMs: TIMEOUT_MS });
    if (!opened.ok || opened.call === undefined) {
      lose(opened.ok ? '' : opened.error);
      return;
    }
    tally.open++;
    const stop = world.onAnswer<AppResponse>(opened.call, (event) => {
      if (event.type === 'STREAM') return;
      stop();
      tally.open--;
      if (!event.ok) lose(event.error);
      else if (event.body.status !== 200 || !event.body.body.includes(says))
        lose(excerpt(`HTTP ${event.body.status} ${String(event.body.body).replace(/<[^>]*>/g, ' ')}`, 60));
    });
  }
}
