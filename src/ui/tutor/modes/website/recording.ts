/** Records the first seconds of the first page's cluster. The static page repeats their requests until the simulator runs. */
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Trip } from '../../../pictures/facts/thing.ts';
import type { Website, WebsiteView, WebsiteViews } from './website.ts';

/** The visitor sends one request a second. `drawing.css` has as many turns. */
const recordedSeconds = 8;

/** It lets time pass in the cluster. @returns the view before that, with the requests that came then */
export function recordWebsite({ cluster, view }: Website): WebsiteViews {
  const [en, es] = [view('en'), view('es')];
  const trips = new Map<string, Trip>();
  for (let second = 0; second < recordedSeconds; second++) {
    cluster.world.advance(SECOND);
    for (const trip of view('en').picture.trips) trips.set(trip.key, trip);
  }
  const recorded = [...trips.values()].slice(-recordedSeconds);
  const withTrips = (first: WebsiteView) => ({ ...first, picture: { ...first.picture, trips: recorded } });
  return { en: withTrips(en), es: withTrips(es) };
}
