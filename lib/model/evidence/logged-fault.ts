import { STATED_FAULTS } from '../clusters/stated-fault.ts';
import { CLUE_FAULTS, isClueFault } from './clue.ts';
import type { ClueFault } from './clue.ts';

const anyOf = (...phrases: RegExp[]): RegExp =>
  new RegExp(phrases.map(({ source }) => source).join('|'), 'im');

/**
 * What servers, their runtimes and Linux log about a fault. A phrase that also occurs in
 * harmless lines would name a false cause.
 */
const PHRASES: Readonly<Partial<Record<ClueFault, RegExp>>> = {
  'disk-failed': STATED_FAULTS['disk-failed'].pattern,
  'disk-full': anyOf(
    STATED_FAULTS['disk-full'].pattern,
    /\bdisk (?:is )?full\b/,
    /\b(?:errno|errcode|error number|OS error):? 28\b/,
  ),
  'out-of-memory': anyOf(
    /\bout of memory: kill(?:ed)? process|killed by the OOM killer|result 'oom-kill'/,
    /java\.lang\.OutOfMemoryError|runtime: out of memory|heap out of memory|std::bad_alloc/,
    /cannot allocate (?:\d+ bytes of )?memory|out of memory allocating|\b(?:ERROR|FATAL): +out of memory/,
  ),
  'files-lost': anyOf(
    /has already been bootstrapped|was the raft log corrupted, truncated, or lost/,
    /no readable meta\.properties|myid file is missing/,
    /is not a database cluster directory|Table 'mysql\.\w+' doesn't exist/,
  ),
  'files-damaged': anyOf(
    /(?:crc|checksum) (?:mismatch|error|check failed|verification failed)|(?:incorrect|invalid|wrong RDB) checksum/,
    /invalid page in block|could not locate a valid checkpoint record|database page corruption/,
    /bad file format reading the append only file|short read or OOM loading DB/,
    /Corrupt(?:Index|Record)Exception|TranslogCorruptedException|unable to load database on disk/,
    /\bWT_TRY_SALVAGE\b|potential hardware corruption|(?:snapshot|database|data) file (?:is )?corrupt/,
  ),
  'files-denied': anyOf(
    /(?:open|creat|mkdir|access|writ|renam)\w*\b.{0,200}\bpermission denied\b(?! for| to)/,
    /java\.nio\.file\.AccessDeniedException|has (?:invalid permissions|wrong ownership)|permissions on \S+ are too open/,
  ),
  'other-cluster': anyOf(
    /cluster ID mismatch|INCONSISTENT_CLUSTER_ID|InconsistentClusterId|invalid cluster\.id in/,
    /database system identifier differs|system ID mismatch|different cluster uuid|inconsistent_cluster/,
    /replica set IDs do not match/,
  ),
  'setting-rejected': anyOf(
    /configuration file "[^"]*" contains errors|FATAL CONFIG FILE ERROR|\[ERROR\].* unknown (?:variable|option) '/,
    /flag provided but not defined|failed to verify flags|error (?:loading|parsing) (?:\w+ )?config/,
    /\bConfigException: |\bSettingsException\b|unknown setting \[|unrecogni[sz]ed option[: ]|invalid config(?:uration)?\b/,
    /insufficient parameter settings|is a lower setting than on the (?:primary|master)/,
  ),
  'port-taken': /address already in use|\bEADDRINUSE\b/i,
  'ids-exhausted': anyOf(
    /not accepting commands .*to avoid wraparound|reached maximum value of sequence/,
    /failed to read auto-increment value/,
  ),
  'connection-limit': anyOf(
    STATED_FAULTS['connection-limit'].pattern,
    /connection refused because there are too many open connections|maximum connections exceeded/,
    /too many connections from|too many concurrent connections|configured maximum of \d+ connections/,
  ),
  'peer-rejected': anyOf(
    /unable to AUTH to MASTER|invalid challenge reply|could not connect to the primary server.*(?:password|pg_hba)/,
    /error (?:re)?connecting to (?:master|source).*access denied|no installed keys could decrypt/,
  ),
  'sync-slow': anyOf(
    /slow fdatasync|likely from slow disk|fsync-ing the write ahead log in \S+ took/,
    /asynchronous AOF fsync is taking too long|health check of \[.*\] (?:took|failed, took)/,
    /task \S+ blocked for more than \d+ seconds/,
  ),
  paused: anyOf(
    /\[gc\]\[\w+\].* (?:duration|overhead, spent) \[[\d.]+[sm]\]/,
    /detected pause in JVM or host machine/,
  ),
  // A process that hangs still accepts connections, so only those that can't be opened tell about the network.
  'peer-unreachable': anyOf(
    /dial tcp \S+ (?:i\/o timeout|connect: (?:no route to host|network is unreachable|connection timed out))/,
    /connect_timeout\[|socket connection setup timeout/,
    /connection to server at .* failed: (?:timeout expired|connection timed out|no route to host)/,
    /can't connect to (?:MySQL )?server on .*\((?:110|113)\b/,
  ),
  crashed: anyOf(
    /^panic: |^fatal error: |\bthread '[^']*' panicked at |\bPANIC: {2}|\bsegfault at /,
    /Main process exited, code=(?:killed|dumped|exited, status=[1-9])/,
    /\) was terminated by signal \d|got signal (?:6|11)\b|crashed by signal|fatal assertion/,
  ),
};

/** These are about a client, or about another server that passes its error on. */
const OF_OTHERS = /\bSTATEMENT: |\bCOPY\b|"Slow query"/;
const SEARCHED = 2000;

/** @returns a function that tells which of some faults a line names, the most telling one first */
export const faultFinder = (faults: readonly ClueFault[]): ((line: string) => ClueFault | undefined) => {
  const any = anyOf(...faults.flatMap((fault) => PHRASES[fault] ?? []));
  return (line) => {
    const start = line.slice(0, SEARCHED);
    // One pass tells for nearly all lines that they say nothing.
    return any.test(start) && !OF_OTHERS.test(start)
      ? faults.find((fault) => PHRASES[fault]?.test(start) === true)
      : undefined;
  };
};

export const faultInLine = faultFinder(Object.keys(CLUE_FAULTS).filter(isClueFault));
