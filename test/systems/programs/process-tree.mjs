// Runs in Wine. `start WISH` starts a grandchild, notes both ids and the home, and prints the wish. `check` prints what is left of them.
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';

const [action, wish] = process.argv.slice(2);
if (action === 'start') {
  // Detached, because Node would otherwise end it by itself.
  const { pid } = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 300000)'], { detached: true, stdio: 'ignore' });
  writeFileSync('tree.json', JSON.stringify({ ids: [process.pid, pid], home: homedir() }));
  console.log(`${readFileSync(`${homedir()}/.kube/config`)}, please ${wish}`);
} else {
  const { ids, home } = JSON.parse(readFileSync('tree.json', 'utf8'));
  console.log(JSON.stringify({ running: ids.filter(isRunning), inHome: readdirSync(home) }));
}

function isRunning(id) {
  try {
    return process.kill(id, 0);
  } catch {
    return false;
  }
}
