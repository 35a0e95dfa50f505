/** `why` compares a refused login with the settings of the database. */
import { expect, test } from 'vitest';
import { told } from './told.ts';

const POSTGRES = 'kubectl run db --image=postgres:17 --port=5432 --expose --env=POSTGRES_PASSWORD=a; sleep 30;';
const MONGO =
  'kubectl run db --image=mongo:7 --port=27017 --expose --env=MONGO_INITDB_ROOT_USERNAME=admin --env=MONGO_INITDB_ROOT_PASSWORD=a; sleep 50;';
const polls = (variables: string) =>
  `${POSTGRES} kubectl run api --image=postgres:17 --env=PGHOST=db --env=PGPASSWORD=a ${variables} -- sh -c 'while sleep 3; do psql -c "SELECT 1"; done'; sleep 15`;

test.each([
  [
    'a database that no variable creates',
    polls('--env=PGUSER=postgres --env=PGDATABASE=shop'),
    'the database "shop" (PGDATABASE in pod/api); pod/db refuses that',
  ],
  [
    'a user that no variable creates',
    polls('--env=PGUSER=shop'),
    'the user "shop" (PGUSER in pod/api); pod/db refuses that',
  ],
  [
    "MongoDB's authSource",
    `${MONGO} kubectl exec db -- mongosh mongodb://admin:a@db/shop --eval 1`,
    'the user admin in the database shop; MongoDB keeps it in admin',
  ],
])('%s', async (_, script, cause) => {
  expect(await told('single', script)).toContain(cause);
});

test('a password that a statement has changed is not blamed on old data', async () => {
  const change = `kubectl exec db -- psql -U postgres -c "ALTER USER postgres PASSWORD 'b'"; sleep 15`;
  const said = await told('single', `${polls('--env=PGUSER=postgres')}; ${change}`, 'why pod/api');
  expect(said).toContain('password authentication failed');
  expect(said).not.toContain('initialised');
});
