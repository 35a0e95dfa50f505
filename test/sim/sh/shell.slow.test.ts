// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are scripts of a shell
import { describe, expect, it } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { runInContainer } from '../apps/container-shell.ts';

const sh = (script: string, options?: Parameters<typeof runInContainer>[1]) =>
  runInContainer(['sh', '-c', script], options);

describe("a container's shell", () => {
  it('streams output, and sleeps in simulated time', () => {
    expect(sh('echo one; sleep 4; echo two')).toMatchObject({ stdout: 'one\ntwo\n', status: 0, seconds: 4 });
    expect(sh('echo one; sleep 4; echo two', { seconds: 3 })).toMatchObject({ stdout: 'one\n', status: undefined });
  });

  it('runs the commands of a pipe at the same time', () => {
    const follow = 'echo a > /tmp/f; tail -f /tmp/f | grep x & sleep 1; echo x1 >> /tmp/f; echo y >> /tmp/f; sleep 1';
    expect(sh(follow).stdout).toBe('x1\n');
    expect(sh('while true; do echo tick; sleep 1; done | head -n 3')).toMatchObject({
      stdout: 'tick\ntick\ntick\n',
      status: 0,
    });
  });

  it('keeps the status of the condition for the else branch', () => {
    expect(sh('if (exit 28); then :; else echo $?; fi; if (exit 3); then :; fi; echo $?').stdout).toBe('28\n0\n');
  });

  it('runs background jobs in parallel', () => {
    const script = 'for i in 3 1 2; do (sleep $i; echo $i) & done; wait; echo all';
    expect(sh(script)).toMatchObject({ stdout: '1\n2\n3\nall\n', seconds: 3 });
  });

  it('keeps other jobs running beside a busy loop', () => {
    const { stdout, seconds } = sh('while :; do :; done & sleep 30; echo still here; kill $!', { seconds: 60 });
    expect(stdout).toBe('still here\n');
    expect(seconds).toBeLessThan(32);
    expect(sh('yes > /dev/null & sleep 5; kill $!; echo over').stdout).toBe('over\n');
  });

  it('runs a trap after the current command, but interrupts `wait`', () => {
    const caught = "trap 'echo caught; exit 7' TERM; (sleep 1; kill -TERM $$) & ";
    expect(sh(`${caught}sleep 10`)).toMatchObject({ stdout: 'caught\n', status: 7, seconds: 10 });
    expect(sh(`${caught}sleep 10 & wait $!`)).toMatchObject({ stdout: 'caught\n', status: 7, seconds: 1 });
  });

  it('limits processes, recursion, memory and file sizes', VARIATION, () => {
    expect(sh('f() { f | f & }; f; sleep 1; echo alive', { seconds: 30 }).stderr).toContain("can't fork");
    expect(sh('f() { f; }; f').status).toBe(64);
    expect(sh('dd if=/dev/zero of=/big bs=100M; echo $?; ls -l /big', { seconds: 200 }).stdout).toMatch(
      /^1\n.* 6\d{10} /,
    );
    expect(sh(`x=$(printf '%01000000d' 7); echo \${#x}`).stdout).toBe('1000000\n');
    expect(sh("awk 'BEGIN { while (1) i++ }' & sleep 5; kill $!; echo alive").stdout).toBe('alive\n');
    expect(sh('x=$(head -c 3000000 /dev/zero | tr "\\0" x); /bin/echo $x')).toMatchObject({
      stderr: 'sh: /bin/echo: Argument list too long\n',
      status: 126,
    });
    expect(sh("printf 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab' | grep -cE '^(a+)+$'").stdout).toBe('0\n');
  });

  it('writes to the open file that a link leads to', () => {
    const script = 'ln -s /dev/stdout /tmp/out; echo one > /tmp/out; ln -s /proc/self/fd/3 /tmp/three; exec 3> /tmp/f';
    expect(sh(`${script}; echo two >> /tmp/three; cp /tmp/f /tmp/three; cat /tmp/f`).stdout).toBe('one\ntwo\ntwo\n');
  });

  it('reports the size of a file that is too large to store', VARIATION, () => {
    const script =
      'dd if=/dev/zero of=/big bs=1M count=600 2> /dev/null; echo end >> /big; cp /big /b2; wc -c /b2; du -m /b2';
    expect(sh(script, { seconds: 60 }).stdout).toBe('629145604 /b2\n601\t/b2\n');
  });

  it('reads /dev/zero and /dev/urandom without an end', () => {
    expect(sh('tr -dc a-f < /dev/urandom | head -c 8 | wc -c').stdout).toBe('8\n');
    expect(sh('cat /dev/urandom | head -c 100000 | wc -c').stdout).toBe('100000\n');
    expect(sh('head -c 100000 /dev/zero | tr "\\0" a | tail -c 3').stdout).toBe('aaa');
    expect(sh('tail /dev/zero', { seconds: 5 }).status).toBe(undefined);
  });

  it('enforces file permissions for users other than root', () => {
    const user = { uid: 1000, gid: 1000, groups: [1000] };
    const script =
      'touch /x; echo a > /tmp/a; ls -ln /tmp/a | cut -c1-32; cat /etc/shadow; rm /etc/passwd; mkdir /data; id -u; cd /root; ls /root';
    const { stdout, stderr } = sh(script, { user });
    expect(stdout).toBe('-rw-r--r--    1 1000     1000   \n1000\n');
    expect(stderr).toBe(
      `touch: /x: Permission denied
cat: can't open '/etc/shadow': Permission denied
rm: can't remove '/etc/passwd': Permission denied
mkdir: can't create directory '/data': Permission denied
sh: cd: line 0: can't cd to /root: Permission denied
ls: can't open '/root': Permission denied
`,
    );
  });

  it('reads a script from standard input', () => {
    expect(runInContainer(['sh'], { stdin: 'echo $((40 + 2))\nexit 3\n' })).toMatchObject({
      stdout: '42\n',
      status: 3,
    });
  });

  it('stops with an error at a command that is not simulated', () => {
    expect(sh('echo a; openssl version; echo b')).toMatchObject({
      stdout: 'a\n',
      stderr: 'not simulated: openssl\n',
      status: 64,
    });
    expect(sh('df -i /')).toMatchObject({ stderr: 'not simulated: df -i\n', status: 64 });
  });

  it('serves HTTP with httpd and nc', () => {
    const serve = 'echo hola > /tmp/index.html; httpd -p 8080 -h /tmp; wget -qO- http://127.0.0.1:8080';
    expect(sh(serve).stdout).toBe('hola\n');
    const answer = `nc -lk -p 9000 -e printf 'HTTP/1.1 200 OK\\r\\n\\r\\nhi' & sleep 0.1; wget -qO- http://127.0.0.1:9000/x`;
    expect(sh(answer).stdout).toBe('hi');
    expect(sh('httpd -p 80; netstat -tln').stdout).toContain('0.0.0.0:80 ');
  });

  it("supports extensions of GNU that Debian's busybox lacks", () => {
    expect(sh(`awk 'BEGIN { print 2 ^ 10, 2 ** 3 }'`).stdout).toBe('1024 8\n');
    expect(sh('seq 5 | sed 1~2d').stdout).toBe('2\n4\n');
    expect(sh('mkdir /tmp/d; touch /tmp/d/a; find /tmp -name a -delete; ls /tmp/d').stdout).toBe('');
    expect(sh(`printf '1K\\n2M\\n3\\n' | sort -h`).stdout).toBe('3\n1K\n2M\n');
  });
});

describe('bash in a container', () => {
  const bash = (script: string) => runInContainer(['bash', '-c', script], { files: { '/etc/name': 'web-3\n' } }).stdout;

  it('supports arrays and BASH_REMATCH', () => {
    expect(
      bash('items=(foo bar "b a z"); echo ${items[1]} ${#items[@]}; for i in "${items[@]}"; do echo "<$i>"; done'),
    ).toBe('bar 3\n<foo>\n<bar>\n<b a z>\n');
    expect(bash('a=($(seq 3)); a+=(x); a[1]=two; echo ${a[@]} ${!a[@]} ${a[-1]} $a')).toBe('1 two 3 x 0 1 2 3 x 1\n');
    expect(bash('[[ web-3 =~ -([0-9]+)$ ]] && echo $((100 + ${BASH_REMATCH[1]}))')).toBe('103\n');
  });

  it('supports brace expansion, $(< file) and slices of $@', () => {
    expect(bash('echo {1..3} a{b,c}d; echo "$(< /etc/name)"; set -- a b c; echo ${@:2}')).toBe(
      '1 2 3 abd acd\nweb-3\nb c\n',
    );
  });
});
