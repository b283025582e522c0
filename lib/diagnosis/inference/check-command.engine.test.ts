import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

import { checkCommand } from './check-command.ts';

const commandFor = (kind: string, subject: string): string | null =>
  checkCommand(kind, { subject, observer: 'http://10.0.0.2:2379/health' });

test('names the command for a check, with the address of the node', () => {
  const url = 'http://10.0.0.1:2379/health';
  assert.equal(commandFor('tcp', url), 'nc -vz -w 3 10.0.0.1 2379');
  assert.equal(commandFor('tcp', 'tcp://[fd00::1]:7'), 'nc -vz -w 3 fd00::1 7');
  assert.equal(
    commandFor('tls', 'https://db.example/'),
    'openssl s_client -connect db.example:443 -servername db.example </dev/null',
  );
  assert.equal(commandFor('http', url), `curl -sv -o /dev/null --max-time 3 ${url}`);
  assert.equal(commandFor('peer', url), 'ssh 10.0.0.2 nc -vz -w 3 10.0.0.1 2379');
  assert.equal(
    commandFor('tls', 'https://[fd00::1]:2379/'),
    "openssl s_client -connect '[fd00::1]':2379 -servername fd00::1 </dev/null",
  );
  assert.equal(commandFor('tcp', 'tcp://mx.example'), 'nc -vz -w 3 mx.example 80');
  for (const kind of ['http', 'latency'])
    assert.equal(commandFor(kind, 'kafka://10.0.0.1:9092/member'), null, 'curl can’t ask it');
  assert.equal(commandFor('canary', url), null);
  assert.equal(commandFor('constructor', url), null);
  assert.equal(checkCommand('tcp', { subject: null, observer: null }), null);
});

test('an address can’t run anything in the shell that the command is pasted into', () => {
  for (const path of ["/$(touch x)'; echo no #", '/`id`', '/a b&c;d|e>f'])
    for (const kind of ['http', 'latency']) {
      const url = new URL(`http://h:1${path}`).href;
      const command = commandFor(kind, url) ?? assert.fail(url);
      const words = execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' }).split('\n');
      assert.equal(words.at(-2), url);
    }
  assert.equal(commandFor('tcp', 'tcp://-oProxyCommand=x:1'), null);
});

test('there is no command for a host that is neither a name nor an address', () => {
  for (const host of ['a;whoami;b', '$(id)', '`id`', 'a&b', "a'b", '*', '~'])
    for (const url of [`tcp://${host}:80`, `http://${host}:80`]) {
      for (const kind of ['peer', 'cpu', 'http']) assert.equal(commandFor(kind, url), null, url);
      assert.equal(checkCommand('peer', { subject: 'tcp://a:1', observer: url }), null, url);
    }
});
