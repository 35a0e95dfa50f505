/** The images that contain the programs of this folder. */
import type { Images } from '../catalogue/image-data.ts';

const POSTGRES_PROGRAMS = {
  // Alpine has no bash, but the image's own scripts need it.
  bash: 'busybox',
  postgres: 'postgres',
  'docker-entrypoint.sh': 'postgres',
  createdb: 'busybox',
  createuser: 'busybox',
  dropdb: 'busybox',
  pg_dump: 'busybox',
  pg_isready: 'busybox',
  psql: 'busybox',
};

export const postgresImages = (): Images => ({
  'docker.io/library/postgres': {
    tags: 'latest 8.4..4 9.0..6 10.0..23 11.0..22 12.0..22 13.0..23 14.0..24 15.0..19 16.0..15 17.0..11 18.0..6',
    variants: '',
    versions: '18.6 17.11 16.15 15.19 14.24 13.23 12.22 11.16 10.21 9.6.24 8.4.22',
    megabytes: 155,
    memoryMegabytes: 40,
    volumes: ['/var/lib/postgresql/data'],
    base: 'debian',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    env: ['PG_MAJOR={version}', 'PG_VERSION={version}', 'PGDATA=/var/lib/postgresql/data'],
    since: {
      18: {
        env: ['PG_MAJOR=18', 'PG_VERSION={version}', 'PGDATA=/var/lib/postgresql/18/docker'],
        volumes: ['/var/lib/postgresql'],
      },
    },
    programs: POSTGRES_PROGRAMS,
    standIn: { tools: 'pg_restore pg_basebackup' },
  },
  'docker.io/pgvector/pgvector': {
    tags: '*',
    megabytes: 160,
    memoryMegabytes: 45,
    base: 'debian',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    programs: POSTGRES_PROGRAMS,
  },
  'docker.io/postgis/postgis': {
    tags: 'latest master 9-* 10-* 11-* 12-* 13-* 14-* 15-* 16-* 17-* 18-*',
    megabytes: 230,
    memoryMegabytes: 60,
    base: 'debian',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    variants: '',
    programs: POSTGRES_PROGRAMS,
  },
  'docker.io/timescale/timescaledb': {
    tags: '*',
    megabytes: 120,
    memoryMegabytes: 60,
    base: 'alpine',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    env: ['PGDATA=/var/lib/postgresql/data'],
    programs: POSTGRES_PROGRAMS,
  },
});
