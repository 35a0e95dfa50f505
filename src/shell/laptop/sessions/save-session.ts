import type { Session, World } from '../../../sim/cluster/world.ts';
import { runningJobs } from '../machine/jobs.ts';

/** The session of a world, with the names of the jobs that the user's shells run beside it. */
export function sessionWithJobs(world: World): Session {
  const session = world.save();
  // Such a job only shows the output of a process in the simulation.
  const started = new Set(Object.values(session.image.hosts).flatMap((host) => host.started ?? []));
  const jobs = runningJobs(world).filter((job) => !started.has(job));
  return jobs.length === 0 ? session : { ...session, jobs };
}
