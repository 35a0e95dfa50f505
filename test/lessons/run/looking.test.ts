import { expect, test } from 'vitest';
import { onlyLooks } from '../../../src/lessons/run/commands/looking.ts';

test.each([
  'sh',
  'cat /etc/resolv.conf | grep search\r',
  '/bin/ls -l /data 2>&1',
  'curl -s -o /dev/null http://menu',
  'wget -qO- -T 2 menu',
  'for i in 1 2; do nslookup menu; done',
  'ip route show',
  'redis-cli get visits',
  '\u0003',
])('%j only looks', (line) => expect(onlyLooks(line)).toBe(true));

test.each([
  'touch /a',
  'echo a > /a',
  'ls; kill 1',
  'echo $(rm /a)',
  'curl -X POST http://menu',
  'curl -so page http://menu',
  'wget menu',
  'ip route del default',
  'redis-cli set visits 0',
  'env rm /a',
  'sh /repair.sh',
])('%j may change something', (line) => expect(onlyLooks(line)).toBe(false));
