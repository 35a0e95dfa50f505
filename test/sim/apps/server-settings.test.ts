/** A setting of a server has its effect, or the command that it would change is refused. */
import { describe, expect, it } from 'vitest';
import { booted, runPod } from './run-pod.ts';

/** Starts a container. `sh` runs a script in it, and returns what that prints. */
function started(image: string, args: readonly string[] = [], env: Readonly<Record<string, string>> = {}, seconds = 1) {
  const node = booted();
  const pod = runPod(node, 'server', image, [], {
    args,
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
  });
  node.run(seconds);
  const sh = (script: string) => {
    const said = node.cri<'ExecSync'>({
      method: 'ExecSync',
      id: pod.id,
      command: ['sh', '-c', `exec 2>&1; ip=${pod.box.ip}; ${script}`],
    });
    return said.ok ? said.stdout.trim().split('\n') : [];
  };
  return { sh, log: () => node.log(pod.log) };
}

describe('redis', () => {
  const redis = (settings: string) => started('redis:7', settings.split(' ')).sh;

  it('keeps its databases apart', () => {
    const script = `redis-cli set k zero; redis-cli -n 1 flushdb; redis-cli get k
      printf 'select 2\\nset k two\\nselect 16\\nget k\\n' | redis-cli; redis-cli info keyspace; redis-cli flushall; redis-cli -n 2 dbsize`;
    expect(redis('--databases 16')(script).filter(Boolean)).toEqual([
      ...['OK', 'OK', 'zero', 'OK', 'OK', 'ERR DB index is out of range', 'two'],
      ...['# Keyspace', 'db0:keys=1,expires=0,avg_ttl=0', 'db2:keys=1,expires=0,avg_ttl=0', 'OK', '0'],
    ]);
  });

  it('has every database on its replicas, and after a crash with appendonly', () => {
    const script = `redis-cli -n 1 set early 1; redis-server --port 1 --dir /tmp --appendonly yes --replicaof 127.0.0.1 6379 > /dev/null &
      sleep 0.2; redis-cli -n 2 set late 2; sleep 0.2; kill -9 $!; redis-server --port 2 --dir /tmp --appendonly yes > /dev/null &
      sleep 0.2; redis-cli -p 2 -n 1 get early; redis-cli -p 2 -n 2 get late; redis-cli -p 2 dbsize; kill $!`;
    expect(redis('--port 6379')(script)).toEqual(['OK', 'OK', '1', '2', '0']);
  });

  it('checks the password of each user, and refuses a user with limited rights', () => {
    const sh = redis('--requirepass x --user ana on >tea ~* +@all --user bo on >milk ~* +get');
    const script = `redis-cli --user ana -a tea ping; redis-cli --user ana -a x ping; redis-cli --user bo -a milk ping; printf 'auth x\\nping\\n' | redis-cli`;
    expect(sh(script)).toEqual([
      'PONG',
      'AUTH failed: WRONGPASS invalid username-password pair or user is disabled.',
      'NOAUTH Authentication required.',
      'ERR not simulated: the limited rights of the user bo',
      ...['OK', 'PONG'],
    ]);
  });

  it('refuses to store more than maxmemory, or evicts the key that was used longest ago', () => {
    const script = `big=$(head -c 30000 /dev/zero | tr '\\0' x); for key in a b c; do redis-cli set $key $big; done
      redis-cli config set maxmemory-policy allkeys-lru; redis-cli get a > /dev/null; redis-cli set c 1; redis-cli exists a; redis-cli exists b`;
    const full = "OOM command not allowed when used memory > 'maxmemory'.";
    expect(redis('--maxmemory 1mb')(script)).toEqual(['OK', 'OK', full, 'OK', 'OK', '1', '0']);
  });

  it('lets only local clients in, in protected mode', () => {
    expect(redis('--protected-mode yes')('redis-cli ping; redis-cli -h $ip ping | cut -c1-6')).toEqual([
      'PONG',
      'DENIED',
    ]);
  });
});

describe('PostgreSQL', () => {
  const postgres = (args: readonly string[] = []) =>
    started('postgres:17', args, { POSTGRES_PASSWORD: 'x', PGUSER: 'postgres', PGPASSWORD: 'x' }, 8);
  const reason = (line: string) => line.replace(/.*failed: (FATAL: +)?/, '').replace(/ for host.*/, '');

  it('follows pg_hba.conf, sslmode, a reloaded file and the limit of a user', () => {
    const script = `cd $PGDATA; psql -qc 'create user ana connection limit 0' -c 'create user bo'; psql -U ana postgres -c ''
      psql "host=$ip sslmode=require" -c ''; printf 'local all all trust\\nhost all bo 10.0.0.0/8 reject\\nhost all ana all ldap\\n' > pg_hba.conf
      for user in postgres bo ana; do psql -h $ip -U $user -c ''; done
      echo 'work_mem = 9MB' >> postgresql.conf; psql -Atc 'select pg_reload_conf()'; psql -Atc 'show work_mem'`;
    expect(postgres().sh(script).map(reason)).toEqual([
      'too many connections for role "ana"',
      'server does not support SSL, but SSL was required',
      'no pg_hba.conf entry',
      'pg_hba.conf rejects connection',
      'not simulated: ldap in pg_hba.conf',
      ...['t', '9MB'],
    ]);
  });

  it('listens only on loopback if its own file names no address, and names a setting that is not simulated', () => {
    const { sh, log } = postgres(['-c', 'config_file=/dev/null', '-c', 'statement_timeout=5s']);
    expect(sh('pg_isready -qh $ip; echo $?; pg_isready -qh 127.0.0.1; echo $?')).toEqual(['2', '0']);
    expect(log()).toContain('not simulated: the setting statement_timeout of PostgreSQL');
  });

  it('keeps a user with NOLOGIN out, and creates a superuser', () => {
    const script = `psql -qc 'create user ana nologin'; psql -U ana postgres -c ''; createuser -s bo; psql -U bo postgres -c 'create database own'`;
    expect(postgres().sh(script).map(reason)).toEqual(['role "ana" is not permitted to log in', 'CREATE DATABASE']);
  });

  it('dumps a sequence with its own value', () => {
    const script = `psql -qc 'create table t (id serial, n int); insert into t (n) values (1), (2); delete from t'; pg_dump | grep setval`;
    expect(postgres().sh(script)).toEqual(["SELECT pg_catalog.setval('public.t_id_seq', 2, true);"]);
  });
});

it('MySQL follows the limit of a user, and refuses what needs TLS or a binary log', () => {
  const { sh } = started('mysql:8.4', [], { MYSQL_ALLOW_EMPTY_PASSWORD: '1' }, 25);
  const script = `mysql -e 'create user ana with max_user_connections 1'; mysql -uana -e 'select sleep(1)' > /dev/null & sleep 0.2; mysql -uana -e ''; wait
    mysql --ssl-mode=VERIFY_CA -e ''; mysql -e "change replication source to source_host='10.9.9.9'; start replica; create database own"`;
  expect(sh(script).map((line) => line.replace(/.*?: /, ''))).toEqual([
    "User 'ana' has exceeded the 'max_user_connections' resource (current value: 1)",
    'not simulated: TLS, with --ssl-mode=VERIFY_CA',
    'not simulated: a change of the data of a running replica',
  ]);
});

it('MySQL refuses an account that it cannot restrict, a change of a running replica, and its binary logs', () => {
  const { sh } = started('mysql:8.4', [], { MYSQL_ROOT_PASSWORD: 'x' }, 25);
  const script = `printf '[client]\\npassword=x\\n' > /tmp/own; sql() { mysql --defaults-extra-file=/tmp/own -fNe "$1"; }
    sql "create user a identified by 'x' password expire; create user b failed_login_attempts 1; create user c account unlock"
    sql "start replica; change master to master_host='10.9.9.9'; start replica; reset master; change master to master_host='x'"
    sql "show status like 'Uptime'" | grep -c '\\s[0-9][0-9]\\?$'; (mysql --ssl-ca=x); ls /var/lib/mysql/binlog*`;
  expect(sh(script).map((line) => line.replace(/ \(.*?: |;.*/g, ' ').trim())).toEqual([
    'ERROR 1235 not simulated: PASSWORD EXPIRE for a user',
    'ERROR 1235 not simulated: FAILED_LOGIN_ATTEMPTS for a user',
    'ERROR 1200 The server is not configured as replica',
    'ERROR 3021 This operation cannot be performed with a running replica io thread',
    '1',
    'not simulated: the option --ssl-ca=x of mysql',
    'not simulated: /var/lib/mysql/binlog*',
  ]);
});

it("a replica of Bitnami's answers only its probes", () => {
  const { sh } = started(
    'bitnami/postgresql',
    [],
    { ALLOW_EMPTY_PASSWORD: 'yes', POSTGRESQL_REPLICATION_MODE: 'slave' },
    10,
  );
  expect(sh(`psql -U postgres -Atc 'SELECT 1'; psql -U postgres -c 'select * from t'`)).toEqual([
    '1',
    expect.stringContaining('not simulated: replication by POSTGRESQL_REPLICATION_MODE'),
  ]);
});

it('Python holds its output back until it is flushed', () => {
  const script = 'import time\nprint("flushed", flush=True)\nprint("held")\ntime.sleep(99)';
  expect(started('python:3.12', ['python', '-c', script]).log()).toEqual(['flushed']);
  expect(started('python:3.12', ['python', '-c', script], { PYTHONUNBUFFERED: '1' }).log()).toEqual([
    'flushed',
    'held',
  ]);
});

it('memcached refuses a meta command, and zkCli.sh an ephemeral node', () => {
  const node = booted();
  const { box } = runPod(node, 'cache', 'memcached');
  node.run(1);
  expect(node.ask(`${box.ip}:11211`, { text: 'mg a v\r\n' })).toMatchObject({
    text: 'SERVER_ERROR not simulated: the meta command mg\r\n',
  });
  expect(started('zookeeper:3.9').sh('zkCli.sh create -e /a b').at(-1)).toBe('not simulated: zkCli.sh create -e /a b');
});
