/** Times of day in a lesson's backstory. The machines are suspended between them, so that objects have the age the backstory needs. */
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { objectsOf } from '../../sim/cluster/observe/objects.ts';

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const DAY_MS = 86_400_000;
const MINUTE_MS = 60_000;
/** Lifetime of events in the API server (--event-ttl). */
const EVENT_LIFE_MS = 3_600_000;

export const CLOCK =
  /^(?:(?<day>\d{4}-\d\d-\d\d|Sun|Mon|Tue|Wed|Thu|Fri|Sat) )?(?<hour>[01]\d|2[0-3]):(?<minute>[0-5]\d)$/;

/**
 * The next time a clock shows `09:15`, `Tue 10:00` or `2026-12-30 09:00`.
 * @param nowMs  epoch milliseconds; all times are UTC
 * @returns      before now if the clock shows it already or the date has passed
 */
export function nextMoment(clock: string, nowMs: number): number {
  const { day = '', hour, minute } = CLOCK.exec(clock)?.groups ?? {};
  const timeMs = (Number(hour) * 60 + Number(minute)) * MINUTE_MS;
  if (day.includes('-')) return Date.parse(day) + timeMs;
  let midnightMs = Math.floor(nowMs / DAY_MS) * DAY_MS;
  const isRight = () => day === '' || DAYS[new Date(midnightMs).getUTCDay()] === day;
  while (midnightMs + timeMs + MINUTE_MS <= nowMs || !isRight()) midnightMs += DAY_MS;
  return midnightMs + timeMs;
}

/** Suspends the machines until their clocks show this time. */
export async function sleepUntil(clock: string, gateway: Gateway, shell: Shell): Promise<void> {
  const { world } = gateway;
  const nowMs = gateway.now('laptop');
  const ms = nextMoment(clock, nowMs) - nowMs;
  if (ms <= 0) return;
  gateway.inject({ type: 'sleep', ms });
  // Delete expired events: their TTL did not run while the machines were suspended.
  const old = objectsOf(world.kernel.state, 'events').filter(({ metadata, lastTimestamp }) => {
    const time = typeof lastTimestamp === 'string' ? lastTimestamp : (metadata.creationTimestamp ?? '');
    return Date.parse(time) < nowMs + ms - EVENT_LIFE_MS;
  });
  for (const namespace of new Set(old.map(({ metadata }) => metadata.namespace))) {
    const names = old.filter(({ metadata }) => metadata.namespace === namespace).map(({ metadata }) => metadata.name);
    await shell.runScript(`kubectl delete events -n ${namespace} ${names.join(' ')}`);
  }
}
