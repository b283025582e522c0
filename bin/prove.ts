// Runs a long test or measurement, and saves its output in `reports/`. Without a name, it lists them.
import { spawn, spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';

import { LIST, PROOFS } from '#bench/proofs.ts';

import { ensureBuild } from './build.ts';

const root = path.join(import.meta.dirname, '..');

/** Downloads Kafka with Maven, because there is no Debian package of it. @returns the folder of its jars */
const downloadKafka = (): string => {
  const pom = path.join(root, 'lib/systems/kafka/testdata/pom.xml');
  const jars = path.join(root, 'node_modules/.cache/kafka');
  const copy = ['dependency:copy-dependencies', `-DoutputDirectory=${jars}`];
  if (spawnSync('mvn', ['-q', '-B', '-f', pom, ...copy], { stdio: 'inherit' }).status === 0) return jars;
  console.error('Kafka couldn’t be downloaded. Install Maven, or set KAFKA_JARS to a folder with its jars.');
  process.exit(1);
};

const [name, ...given] = process.argv.slice(2);
if (name === undefined) {
  console.log(LIST);
  process.exit(0);
}
const proof = PROOFS.get(name);
if (proof === undefined) {
  console.error(`There is no "${name}". Run "npm run prove" for the list.`);
  process.exit(2);
}
if (proof.isUnbuilt !== true) await ensureBuild();
if (proof.needsKafka === true) process.env.KAFKA_JARS ??= downloadKafka();
const child = spawn(
  process.execPath,
  [...proof.run, ...(given.length > 0 ? given : (proof.defaults ?? []))],
  {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { PLAYWRIGHT_CHROMIUM_PATH: '/usr/bin/chromium', ...process.env, ...proof.env, FORCE_COLOR: '0' },
  },
);
let output = '';
child.stdout.on('data', (chunk: Buffer) => {
  output += chunk.toString();
  process.stdout.write(chunk);
});
child.once('exit', (code) => {
  if (given.length > 0) process.exit(code ?? 1); // runs with custom arguments don't update the report
  const body = proof.isMarkdown === true ? output.trim() : `\`\`\`text\n${output.trim()}\n\`\`\``;
  const report = `# ${name}\n\n\`npm run prove -- ${name}\`, ${new Date().toISOString().slice(0, 10)}, Node ${process.version}, ${availableParallelism()} cores, ${code === 0 ? 'passed' : 'failed'}.\n\n${body}\n`;
  void mkdir(path.join(root, 'reports'), { recursive: true })
    .then(() => writeFile(path.join(root, 'reports', `${name}.md`), report))
    .then(() => process.exit(code ?? 1));
});
