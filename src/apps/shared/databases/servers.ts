/** Database servers by program name. */

import { cassandra, nodetool } from '../../cassandra/cassandra.ts';
import { mongod } from '../../mongo/mongod.ts';
import { mysqlServer } from '../../mysql/mysqld.ts';
import { postgresServer } from '../../postgres/server.ts';
import { startZookeeperPod, zookeeperReady } from '../../zookeeper/pod-scripts.ts';
import { zookeeper } from '../../zookeeper/server.ts';
import type { Server } from '../server.ts';

export const databaseServers: Readonly<Record<string, Server>> = {
  cassandra,
  nodetool,
  'start-zookeeper': startZookeeperPod,
  zookeeper,
  'zookeeper-ready': zookeeperReady,
  mariadbd: mysqlServer('mariadbd'),
  mongod,
  mysqld: mysqlServer('mysqld'),
  postgres: postgresServer,
};
