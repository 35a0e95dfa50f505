/** Redis and its client. */
import type { App } from '../app.ts';
import { redisImages } from './images.ts';
import { bitnamiRedisProgram, redisServerProgram } from './redis.machine.ts';
import { redisClientProgram } from './redis-cli.machine.ts';

export const redisApp: App = {
  programs: [redisServerProgram, bitnamiRedisProgram, redisClientProgram],
  images: redisImages,
};
