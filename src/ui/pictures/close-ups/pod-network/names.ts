/** Short names for the ends of a call. */
import { shortened } from '../../../words/shortened.ts';
import type { Crossing, End } from './crossing.ts';

const longest = 13;

/** `weather-7d4b9c6f5-jw7zc` → `weather…jw7zc` */
export function shortName(name: string): string {
  return shortened(name, longest);
}

/** A pod, else a machine, else an address that nobody has. */
export function nameOf({ host, ip, isOnHost, pod }: End, { service }: Pick<Crossing, 'service'>): string {
  if (pod) return shortName(pod.metadata.name);
  if (host === undefined && service !== undefined) return serviceName(service);
  return (isOnHost ? host : ip) ?? '';
}

export function serviceName(service: string): string {
  return shortName(service.slice(service.indexOf('/') + 1));
}
