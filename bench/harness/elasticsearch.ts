import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import type { Member } from './cluster/system.ts';

import { NFT } from './hosts.ts';

/** Elasticsearch if its folder is given, else OpenSearch. */
export const IS_ELASTIC = process.env.ELASTICSEARCH_HOME !== undefined;
const NAME = IS_ELASTIC ? 'elasticsearch' : 'opensearch';
const HOME = process.env.ELASTICSEARCH_HOME ?? process.env.OPENSEARCH_HOME ?? '/usr/share/opensearch';
const PROGRAM = path.join(HOME, 'bin', NAME);

export const SEARCH_NEEDS = {
  [PROGRAM]: 'the folder of OpenSearch in OPENSEARCH_HOME, and its Java in JAVA_HOME',
};
export const SEARCH_VERSION = ['sh', '-c', `ls ${HOME}/lib | grep -o '^${NAME}-[0-9.]*[0-9]' | head -1`];

/** Neither runs as root. */
const AS_NOBODY =
  process.getuid?.() === 0 ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'] : [];
const JAVA_OPTIONS = '-Xms384m -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1';

const loopbackOf = ({ address }: Member): string => address.replace(/^\d+/, '127');

/**
 * Unless nodes talk to each other on loopback, they demand higher limits of the kernel than a test may set. So a member in a
 * network namespace of its own translates between those addresses and the real ones.
 * @returns the beginning of its command
 */
const translating = (member: Member, all: readonly Member[]): string[] => {
  if (loopbackOf(member) === member.address) return [];
  const toOthers = all
    .filter(({ name }) => name !== member.name)
    .map((other) => `ip daddr ${loopbackOf(other)} dnat to ${other.address};`);
  const rules = `table ip search; delete table ip search; table ip search {
    chain out { type nat hook output priority -100; ${toOthers.join(' ')} }
    chain leaving { type nat hook postrouting priority 100; oif eth0 masquerade; }
    chain in { type nat hook prerouting priority -100; tcp dport 9300 dnat to ${loopbackOf(member)}; }
  }`;
  return ['sh', '-ec', `sysctl -q net.ipv4.conf.eth0.route_localnet=1; ${NFT} '${rules}'; exec "$@"`, 'sh'];
};

/**
 * Writes the configuration of a node with all roles.
 * @param files more files for its configuration, by name
 * @returns its command
 */
export const searchCommand = (
  member: Member,
  all: readonly Member[],
  more: object = {},
  files: Readonly<Record<string, string>> = {},
): string[] => {
  const { name, address, folder } = member;
  const config = path.join(folder, 'config');
  // Its log files repeat its output, and stay off a disk that may be full.
  const [data, logs] = [path.join(folder, 'data'), `${folder}-log-files`];
  for (const each of [config, data, logs]) mkdirSync(each, { recursive: true });
  mkdirSync(path.join(HOME, 'plugins'), { recursive: true }); // conda-forge leaves out empty folders
  copyFileSync(path.join(HOME, 'config/log4j2.properties'), path.join(config, 'log4j2.properties'));
  const settings = {
    'cluster.name': 'q',
    'node.name': name,
    'http.host': address,
    'transport.host': loopbackOf(member),
    'discovery.seed_hosts': all.map(loopbackOf),
    [`cluster.initial_${IS_ELASTIC ? 'master' : 'cluster_manager'}_nodes`]: all.map((each) => each.name),
    'node.store.allow_mmap': false, // else it checks a limit of the kernel
    'path.data': data,
    'path.logs': logs,
    ...(IS_ELASTIC ? { 'xpack.security.enabled': false } : {}),
    ...more,
  };
  const options = readFileSync(path.join(HOME, 'config/jvm.options'), 'utf8');
  const texts = {
    // Without its choice of a garbage collector, and files in the folder of the program.
    'jvm.options': options.replace(/^.*(?:GC|gc\.log|HeapDump|ErrorFile).*$/gm, ''),
    [`${NAME}.yml`]: JSON.stringify(settings),
    ...files,
  };
  for (const [file, text] of Object.entries(texts)) writeFileSync(path.join(config, file), text);
  if (AS_NOBODY.length > 0) {
    execFileSync('chown', ['-R', '65534', folder, logs]);
    execFileSync('chmod', ['755', path.dirname(folder)]);
  }
  const prefix = IS_ELASTIC ? 'ES' : 'OPENSEARCH';
  const environment = [`${prefix}_PATH_CONF=${config}`, `${prefix}_JAVA_OPTS=${JAVA_OPTIONS}`];
  if (process.env.JAVA_HOME !== undefined) environment.push(`${prefix}_JAVA_HOME=${process.env.JAVA_HOME}`);
  return [...translating(member, all), 'env', ...environment, ...AS_NOBODY, PROGRAM];
};
