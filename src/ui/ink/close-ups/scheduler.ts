/** The X-ray draws the same table as a lesson, and has room for all its details. */
export { schedulerInScene as drawScheduler } from './in-scene/scheduler.ts';
