/** The images that contain the programs of this folder. */
import type { Images } from '../catalogue/image-data.ts';

/** Simulated programs of the images. */
const MYSQL_PROGRAMS = {
  mysqld: 'mysqld',
  'docker-entrypoint.sh': 'mysqld',
  mysql: 'busybox',
  mysqladmin: 'busybox',
  mysqldump: 'busybox',
};
const MARIADB_PROGRAMS = {
  mariadbd: 'mariadbd',
  mysqld: 'mariadbd',
  'docker-entrypoint.sh': 'mariadbd',
  mariadb: 'busybox',
  'mariadb-admin': 'busybox',
  'mariadb-dump': 'busybox',
  'healthcheck.sh': 'busybox',
};
/** Names up to version 10. */
const OLD_MARIADB_PROGRAMS = {
  ...MARIADB_PROGRAMS,
  mysql: 'busybox',
  mysqladmin: 'busybox',
  mysqldump: 'busybox',
};
export const mysqlImages = (): Images => ({
  'docker.io/library/mariadb': {
    tags: 'latest lts 5.5..5 10.0..11 11.0..8 12.0..3 13.0..0',
    variants: 'ubi bionic trusty xenial resolute',
    versions:
      '12.3.2 12.2.2 12.1.2 12.0.2 11.8.8 11.7.2 11.6.2 11.5.2 11.4.12 11.3.2 11.2.6 11.1.6 11.0.6 10.11.18 10.10.7 10.9.8 10.8.8 10.7.8 10.6.28 10.5.29 10.4.34 10.3.39 10.2.44 10.1.48 10.0.38 5.5.64',
    megabytes: 117,
    memoryMegabytes: 85,
    volumes: ['/var/lib/mysql'],
    base: 'ubuntu',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mariadbd'],
    env: ['MARIADB_VERSION=1:{version}+maria~ubu2404'],
    programs: OLD_MARIADB_PROGRAMS,
    since: { 11: { programs: MARIADB_PROGRAMS } },
  },
  'docker.io/library/mysql': {
    tags: 'latest lts innovation 5.5..7 8.0..4 9.0..7 26.7..7',
    variants: 'oracle oraclelinux debian',
    versions:
      '26.7.0 9.7.2 9.6.0 9.5.0 9.4.0 9.3.0 9.2.0 9.1.0 9.0.1 8.4.11 8.3.0 8.2.0 8.1.0 8.0.46 5.7.44 5.6.51 5.5.62',
    megabytes: 260,
    memoryMegabytes: 390,
    volumes: ['/var/lib/mysql'],
    base: 'redhat',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mysqld'],
    env: ['MYSQL_VERSION={version}-1.el9', 'MYSQL_MAJOR={version}'],
    programs: MYSQL_PROGRAMS,
    absentFiles: ['/var/lib/mysql/binlog*', '/var/lib/mysql/mysql-bin*', '/var/lib/mysql/*.pem'],
    standIn: { tools: 'mysqlsh' },
  },
  'docker.io/library/percona': {
    tags: 'latest ps-5 ps-8 ps-5.6 ps-5.7 ps-8.0 ps-5.6.42 ps-5.6.43 ps-5.6.44 ps-5.6.45 ps-5.6.47 ps-5.6.49 ps-5.6.50 ps-5.6.51 5.5..7 8.0..0',
    variants: 'centos',
    megabytes: 230,
    memoryMegabytes: 390,
    base: 'redhat',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['mysqld'],
    programs: MYSQL_PROGRAMS,
  },
  'docker.io/mysql/mysql-server': {
    tags: '*',
    megabytes: 140,
    memoryMegabytes: 380,
    base: 'redhat',
    entrypoint: ['/entrypoint.sh'],
    cmd: ['mysqld'],
    programs: { ...MYSQL_PROGRAMS, 'entrypoint.sh': 'mysqld' },
  },
  'gcr.io/google-samples/xtrabackup': {
    tags: '1.0',
    megabytes: 95,
    memoryMegabytes: 8,
    base: 'debian',
    cmd: ['bash'],
    programs: { mysql: 'busybox', ncat: 'busybox', xbstream: 'busybox', xtrabackup: 'busybox' },
  },
});
