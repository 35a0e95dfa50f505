/** Bitnami's images: their servers run as user 1001 and keep data in /bitnami; scripts in /opt/bitnami prepare them. */
import { PROCESS_TOOLS } from '../catalogue/base-systems.ts';
import { RABBITMQ_CHECKS } from '../catalogue/data/queues.ts';
import type { ImageData, Images } from '../catalogue/image-data.ts';
import { BITNAMI_KAFKA_FILES, BITNAMI_NGINX_FILES, bitnamiMysqlConfig, bitnamiScripts } from './files.ts';

type Different = Partial<ImageData> & Pick<ImageData, 'megabytes' | 'memoryMegabytes'>;

/** @param name  value of `BITNAMI_APP_NAME` */
function bitnami(name: string, data: Different): ImageData {
  return {
    tags: '*',
    base: 'debian',
    user: '1001',
    entrypoint: [`/opt/bitnami/scripts/${name}/entrypoint.sh`],
    cmd: [`/opt/bitnami/scripts/${name}/run.sh`],
    ...data,
    env: [`APP_VERSION={version}`, `BITNAMI_APP_NAME=${name}`, ...(data.env ?? [])],
    ...(data.programs && { programs: { ...PROCESS_TOOLS, ...data.programs } }),
    files: { ...bitnamiScripts, ...data.files },
  };
}

const CLIENTS = { bash: 'busybox', curl: 'busybox' };

export const bitnamiImages = (): Images => ({
  'docker.io/bitnami/apache': bitnami('apache', {
    tags: 'latest 2.4',
    megabytes: 70,
    memoryMegabytes: 12,
    standIn: { http: [8080], tcp: [8443] },
  }),
  'docker.io/bitnami/cassandra': bitnami('cassandra', {
    megabytes: 280,
    memoryMegabytes: 1300,
    standIn: { tcp: [7000, 9042], startSeconds: 40, tools: 'nodetool cqlsh' },
  }),
  'docker.io/bitnami/elasticsearch': bitnami('elasticsearch', {
    megabytes: 480,
    memoryMegabytes: 1300,
    standIn: { http: [9200], tcp: [9300], startSeconds: 25 },
  }),
  'docker.io/bitnami/etcd': bitnami('etcd', {
    megabytes: 55,
    memoryMegabytes: 25,
    standIn: {
      http: [2379],
      tcp: [2380],
      needs: {
        oneOf: ['ETCD_ROOT_PASSWORD', 'ALLOW_NONE_AUTHENTICATION'],
        message:
          'The ETCD_ROOT_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_NONE_AUTHENTICATION=yes to allow a blank password. This is only recommended for development environments.',
      },
      tools: 'etcdctl',
    },
  }),
  'docker.io/bitnami/kafka': bitnami('kafka', {
    files: BITNAMI_KAFKA_FILES,
    megabytes: 330,
    memoryMegabytes: 420,
    standIn: {
      tcp: [9092, 9093, 9094],
      startSeconds: 8,
      tools: 'kafka-topics.sh kafka-console-producer.sh kafka-console-consumer.sh',
    },
  }),
  'docker.io/bitnami/keycloak': bitnami('keycloak', {
    megabytes: 290,
    memoryMegabytes: 520,
    standIn: { http: [8080], tcp: [8443], startSeconds: 20 },
  }),
  'docker.io/bitnami/kubectl': {
    tags: '*',
    megabytes: 85,
    memoryMegabytes: 12,
    base: 'debian',
    entrypoint: ['kubectl'],
    programs: { kubectl: 'kubectl' },
  },
  'docker.io/bitnami/mariadb': bitnami('mariadb', {
    versions: '12.0.2',
    megabytes: 120,
    memoryMegabytes: 90,
    programs: {
      ...CLIENTS,
      'run.sh': 'mariadbd',
      mariadbd: 'mariadbd',
      mariadb: 'busybox',
      'mariadb-admin': 'busybox',
      'mariadb-dump': 'busybox',
      mysql: 'busybox',
      mysqladmin: 'busybox',
      mysqldump: 'busybox',
    },
    files: bitnamiMysqlConfig('mariadb'),
  }),
  'docker.io/bitnami/memcached': bitnami('memcached', {
    megabytes: 40,
    memoryMegabytes: 4,
    programs: { memcached: 'memcached', 'run.sh': 'memcached', 'entrypoint.sh': 'memcached' },
  }),
  'docker.io/bitnami/minio': bitnami('minio', {
    megabytes: 90,
    memoryMegabytes: 90,
    standIn: { http: [9000, 9001], startSeconds: 2 },
  }),
  'docker.io/bitnami/mongodb': bitnami('mongodb', {
    versions: '8.0.13',
    megabytes: 220,
    memoryMegabytes: 140,
    programs: { ...CLIENTS, 'run.sh': 'mongod', mongod: 'mongod', mongosh: 'busybox' },
    standIn: { tcp: [27017], tools: 'mongodump mongorestore' },
  }),
  'docker.io/bitnami/mysql': bitnami('mysql', {
    versions: '9.4.0',
    megabytes: 130,
    memoryMegabytes: 390,
    programs: {
      ...CLIENTS,
      'run.sh': 'mysqld',
      mysqld: 'mysqld',
      mysql: 'busybox',
      mysqladmin: 'busybox',
      mysqldump: 'busybox',
    },
    files: bitnamiMysqlConfig('mysql'),
  }),
  'docker.io/bitnami/nginx': bitnami('nginx', {
    versions: '1.29.1',
    megabytes: 55,
    memoryMegabytes: 6,
    workingDir: '/app',
    programs: { ...CLIENTS, 'run.sh': 'nginx', nginx: 'nginx' },
    directories: { '/opt/bitnami/nginx/tmp': { mode: 0o775, uid: 0 } },
    files: BITNAMI_NGINX_FILES,
  }),
  'docker.io/bitnami/os-shell': {
    tags: '*',
    megabytes: 30,
    memoryMegabytes: 1,
    base: 'debian',
    cmd: ['/bin/bash'],
    user: '1001',
  },
  'docker.io/bitnami/postgresql': bitnami('postgresql', {
    versions: '17.6.0',
    megabytes: 110,
    memoryMegabytes: 45,
    programs: {
      ...CLIENTS,
      'run.sh': 'postgres',
      postgres: 'postgres',
      createdb: 'busybox',
      createuser: 'busybox',
      dropdb: 'busybox',
      pg_dump: 'busybox',
      pg_isready: 'busybox',
      psql: 'busybox',
    },
  }),
  'docker.io/bitnami/rabbitmq': bitnami('rabbitmq', {
    megabytes: 110,
    memoryMegabytes: 130,
    standIn: {
      http: [15672],
      tcp: [4369, 5672, 25672],
      startSeconds: 10,
      checks: RABBITMQ_CHECKS,
      tools: 'rabbitmqctl',
    },
  }),
  'docker.io/bitnami/redis': bitnami('redis', {
    versions: '8.2.1',
    megabytes: 45,
    memoryMegabytes: 9,
    programs: { ...CLIENTS, 'run.sh': 'bitnami-redis', 'redis-server': 'redis-server', 'redis-cli': 'redis-cli' },
  }),
  'docker.io/bitnami/redis-exporter': {
    tags: '*',
    megabytes: 30,
    memoryMegabytes: 10,
    base: 'debian',
    entrypoint: ['redis_exporter'],
    user: '1001',
    standIn: { http: [9121] },
  },
  'docker.io/bitnami/sealed-secrets-controller': {
    tags: '*',
    megabytes: 20,
    memoryMegabytes: 25,
    entrypoint: ['controller'],
    user: '1001',
    standIn: { http: [8080, 8081] },
  },
  'docker.io/bitnami/wordpress': {
    tags: '*',
    megabytes: 250,
    memoryMegabytes: 200,
    base: 'debian',
    entrypoint: ['/opt/bitnami/scripts/wordpress/entrypoint.sh'],
    cmd: ['/opt/bitnami/scripts/apache/run.sh'],
    user: '1001',
    standIn: {
      http: [8080],
      tcp: [8443],
      startSeconds: 10,
      needs: {
        oneOf: ['WORDPRESS_DATABASE_PASSWORD', 'ALLOW_EMPTY_PASSWORD'],
        message:
          'The WORDPRESS_DATABASE_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow a blank password. This is only recommended for development environments.',
      },
    },
  },
  'docker.io/bitnami/zookeeper': bitnami('zookeeper', {
    megabytes: 180,
    memoryMegabytes: 110,
    standIn: {
      http: [8080],
      tcp: [2181, 2888, 3888],
      startSeconds: 3,
      needs: {
        oneOf: ['ZOO_ENABLE_AUTH', 'ALLOW_ANONYMOUS_LOGIN'],
        message:
          'The ZOO_ENABLE_AUTH environment variable does not enable authentication. Set the environment variable ALLOW_ANONYMOUS_LOGIN=yes to allow unauthenticated users to connect to ZooKeeper.',
      },
    },
  }),
});
