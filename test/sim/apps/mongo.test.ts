/** `mongod` and its shell. */

import { describe, expect, it } from 'vitest';
import type { ContainerConfig } from '../../../src/sim/k8s/api/protocols/cri.ts';
import { putFile } from '../../../src/sim/kernel/files/disk-files.ts';
import type { TestNode } from './node.ts';
import { booted, runPod } from './run-pod.ts';

interface Said {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

function server(
  node: TestNode,
  name: string,
  image = 'mongo:8',
  env: Readonly<Record<string, string>> = {},
  change: Partial<ContainerConfig> = {},
) {
  const pairs = Object.entries(env).map(([key, value]) => ({ name: key, value }));
  const pod = runPod(node, name, image, [], { env: pairs, ...change });
  node.run(10);
  const exec = (command: readonly string[], stdin?: string) =>
    node.cri<'ExecSync'>({ method: 'ExecSync', id: pod.id, command, ...(stdin === undefined ? {} : { stdin }) }) as unknown as Said; // biome-ignore format: one expression
  return { ...pod, exec, shell: (...scripts: string[]) => exec(['mongosh', ...scripts.flatMap((script) => ['--eval', script])]) }; // biome-ignore format: one expression
}

const volume = (hostPath: string, containerPath: string) => ({
  mounts: [{ hostPath, containerPath, readOnly: false }],
});

describe('mongosh', () => {
  it('inserts, updates and finds documents', () => {
    const { shell } = server(booted(), 'db');
    expect(shell("db.adminCommand('ping')").stdout).toBe('{ ok: 1 }\n');
    expect(shell("db.users.insertOne({ name: 'Ana', age: 31 })").stdout).toMatch(
      /^\{\n {2}acknowledged: true,\n {2}insertedId: ObjectId\('[\da-f]{24}'\)\n\}\n$/,
    );
    shell("db.users.insertMany([{ _id: 1, name: 'Bob', age: 17 }, { _id: 2, name: 'Eva', age: 25, tags: ['a'] }])");
    const answers: readonly (readonly [string, string])[] = [
      ['db.users.countDocuments()', '3'],
      ["db.users.countDocuments({ tags: { $elemMatch: { $lt: 'b' } } })", '1'],
      ['db.users.find({ age: { $gte: 25 } }, { _id: 0, name: 1 }).sort({ age: 1 })', "[ { name: 'Eva' }, { name: 'Ana' } ]"],
      ["db.users.findOne({ name: 'Nobody' })", 'null'],
      ["db.users.updateOne({ _id: 1 }, { $inc: { age: 1 }, $push: { tags: 'new' } })", "{\n  acknowledged: true,\n  insertedId: null,\n  matchedCount: 1,\n  modifiedCount: 1,\n  upsertedCount: 0\n}"],
      ['db.users.find({ _id: 1 })', "[ { _id: 1, name: 'Bob', age: 18, tags: [ 'new' ] } ]"],
      ["db.users.aggregate([{ $match: { age: { $gt: 18 } } }, { $group: { _id: null, oldest: { $max: '$age' } } }])", '[ { _id: null, oldest: 31 } ]'],
      ["db.users.find().forEach((user) => print(user.name))", 'Ana\nBob\nEva'],
      ['db.users.deleteMany({ age: { $lt: 30 } })', '{ acknowledged: true, deletedCount: 2 }'],
      ['db.getCollectionNames()', "[ 'users' ]"],
      ["const total = db.users.countDocuments(); total + ' left'", '1 left'],
    ]; // biome-ignore format: a table
    for (const [script, answer] of answers) expect([script, shell(script).stdout]).toEqual([script, `${answer}\n`]);
  });

  it("shows the server's errors", () => {
    const { shell } = server(booted(), 'db');
    shell('db.t.insertOne({ _id: 1 })');
    expect(shell('db.t.find({ _id: { $big: 1 } })').stderr).toContain('unknown operator: $big');
    expect(shell('db.t.find({ _id: { $mod: [2, 1] } })').stderr).toBe('not simulated: $mod\n');
    expect(shell('db.t.insertOne({ _id: 1 })')).toMatchObject({
      stdout: '',
      stderr: 'MongoServerError: E11000 duplicate key error collection: test.t index: _id_ dup key: { _id: 1 }\n',
      exitCode: 1,
    });
    expect(shell('foo.bar').stderr).toBe('ReferenceError: foo is not defined\n');
    expect(shell('try { db.t.insertOne({ _id: 1 }) } catch (e) { print(e.name) }').stdout).toBe('MongoServerError\n');
    expect(shell('db.t.watch()')).toMatchObject({ stderr: 'not simulated: collection.watch()\n', exitCode: 64 });
  });

  it('prints its prompts when reading from a pipe', () => {
    const { exec } = server(booted(), 'db');
    expect(
      exec(['mongosh', '--quiet'], 'use shop\ndb.items.insertOne({\n  _id: 1\n})\nshow collections\n').stdout,
    ).toBe('test> switched to db shop\nshop> ... ... { acknowledged: true, insertedId: 1 }\nshop> items\nshop> ');
    expect(exec(['mongosh', 'shop', '--eval', 'show dbs']).stdout).toMatch(
      /^admin {3}40\.00 KiB\n(.*\n)*shop +\d+\.\d\d KiB\n$/,
    );
  });

  it('connects to a server by address, and reports a refused connection', () => {
    const node = booted();
    const db = server(node, 'db');
    db.shell('db.t.insertOne({ _id: 7 })');
    const client = server(node, 'client', 'mongo:8', {}, { command: ['sleep', '1000'] });
    expect(client.exec(['mongosh', `mongodb://${db.box.ip}:27017/test`, '--eval', 'db.t.findOne()']).stdout).toBe('{ _id: 7 }\n'); // biome-ignore format: one line
    expect(client.shell('1')).toMatchObject({ stdout: '', stderr: 'MongoNetworkError: connect ECONNREFUSED 127.0.0.1:27017\n', exitCode: 1 }); // biome-ignore format: one line
  });
});

describe('mongod', () => {
  const root = { MONGO_INITDB_ROOT_USERNAME: 'root', MONGO_INITDB_ROOT_PASSWORD: 'secret' };

  it('requires authentication, and persists data on its volume', () => {
    const node = booted();
    const first = server(node, 'db', 'mongo:8', root, volume('/data/mongo', '/data/db'));
    const login = ['mongosh', '-u', 'root', '-p', 'secret', '--eval'];
    expect(node.log(first.log).join('\n')).toMatch(/MongoDB init process complete; ready for start up\.[\s\S]*"Waiting for connections"/);
    expect(first.shell("db.runCommand({ ping: 1 }).ok").stdout).toBe('1\n');
    expect(first.shell('db.t.insertOne({ _id: 1 })').stderr).toBe('MongoServerError[Unauthorized]: Command insert requires authentication\n');
    expect(first.exec(['mongosh', '-u', 'root', '-p', 'wrong', '--eval', '1']).stderr).toBe('MongoServerError: Authentication failed.\n');
    expect(first.exec([...login, "db.t.insertOne({ _id: 1 }); db.createUser({ user: 'app', pwd: 'pw', roles: ['read'] })"]).stdout).toBe('{ ok: 1 }\n');
    node.cri({ method: 'StopContainer', id: first.id, timeoutSeconds: 30 });
    const second = server(node, 'db-2', 'mongo:8', root, volume('/data/mongo', '/data/db'));
    expect(second.exec([...login, 'db.t.find()']).stdout).toBe('[ { _id: 1 } ]\n');
    expect(second.exec([...login, 'rs.status()']).stderr).toBe('MongoServerError[NoReplicationEnabled]: not running with --replSet\n');
    const app = `mongodb://app:pw@${second.box.ip}/test`;
    expect(second.exec(['mongosh', app, '--eval', 'db.t.countDocuments()']).stdout).toBe('1\n');
    expect(second.exec(['mongosh', app, '--eval', 'db.t.deleteOne({})']).stderr).toBe('MongoServerError[Unauthorized]: not authorized on test to execute command delete\n');
  }); // biome-ignore format: long messages

  it('exits without a required variable, and runs initialization scripts', () => {
    const node = booted();
    const lacking = server(node, 'db', 'mongo:8', { MONGO_INITDB_ROOT_USERNAME: 'root' });
    expect(lacking.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 1 });
    expect(node.log(lacking.log)[0]).toBe(
      "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'",
    );
    putFile(node.kernel.state.hosts.get('node-1')!.files, '/init/1.js', {
      content: 'db.t.insertOne({ from: process.env.WHO })',
      modifiedMs: 0,
    });
    const filled = server(
      node,
      'db-2',
      'mongo:8',
      { WHO: 'a script', MONGO_INITDB_DATABASE: 'shop' },
      volume('/init', '/docker-entrypoint-initdb.d'),
    );
    expect(filled.exec(['mongosh', 'shop', '--quiet', '--eval', 'db.t.findOne().from']).stdout).toBe('a script\n');
  });

  it('has the shell `mongo` before version 5', () => {
    const old = server(booted(), 'db', 'mongo:4.4');
    expect(old.exec(['mongo', '--quiet', '--eval', "db.adminCommand('ping')"]).stdout).toBe('{ "ok" : 1 }\n');
    expect(old.exec(['mongosh', '--eval', '1'])).toMatchObject({ ok: false });
  });
});
