import { z } from 'zod';

export const DNS_PORT = 53;
export const DNS_TYPES = ['A', 'AAAA', 'CAA', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT'] as const;
export type DnsType = (typeof DNS_TYPES)[number];
/** The index of each is its number in a response. */
export const DNS_RCODES = ['NOERROR', 'FORMERR', 'SERVFAIL', 'NXDOMAIN', 'NOTIMP', 'REFUSED'] as const;

/** What a heartbeat asks a DNS server, and what it expects. */
export interface DnsCheck {
  readonly name: string;
  readonly type: DnsType;
  readonly transport: 'udp' | 'tcp';
  readonly rcode: (typeof DNS_RCODES)[number];
  /** Records that must all be in the response. Empty: any record of the type. */
  readonly answers: readonly string[];
}

/** What a server responded. */
export interface DnsReply {
  readonly rcode: number;
  /** The records of the type that was asked for, written like `EXAMPLE_RECORDS`. */
  readonly records: readonly string[];
}

const NAME = String.raw`(?:\.|[\w*/-]{1,63}(?:\.[\w*/-]{1,63})*\.?)`;
const whole = (pattern: string): z.ZodString => z.string().regex(new RegExp(`^${pattern}$`));

/** Schema for the name in a query. */
export const dnsName = z
  .string()
  .trim()
  .regex(
    new RegExp(String.raw`^(?=.{1,253}\.?$)${NAME}$`),
    'isn’t a DNS name; write it in ASCII, for example db.example.com',
  );

export const EXAMPLE_RECORDS: Readonly<Record<DnsType, string>> = {
  A: '10.0.0.7',
  AAAA: '2001:db8::7',
  CAA: '0 issue ca.example.com',
  CNAME: 'db.example.com',
  MX: '10 mail.example.com',
  NS: 'ns1.example.com',
  PTR: 'db.example.com',
  SOA: 'ns1.example.com',
  SRV: '0 5 5432 db.example.com',
  TXT: 'v=spf1 -all',
};

const RECORDS: Readonly<Record<DnsType, z.ZodType>> = {
  A: z.ipv4(),
  AAAA: z.ipv6(),
  CAA: whole(String.raw`\d+ \w+ .*`),
  CNAME: dnsName,
  MX: whole(String.raw`\d+ ${NAME}`),
  NS: dnsName,
  PTR: dnsName,
  SOA: dnsName,
  SRV: whole(String.raw`\d+ \d+ \d+ ${NAME}`),
  TXT: z.string(),
};

/** Why no response could have the expected answers; null if one could. */
export const answersProblem = ({ type, rcode, answers }: DnsCheck): string | null => {
  if (rcode !== 'NOERROR' && answers.length > 0)
    return `a response with ${rcode} has no answers; remove them, or expect NOERROR`;
  const wrong = answers.find((answer) => !RECORDS[type].safeParse(answer).success);
  return wrong === undefined
    ? null
    : `"${wrong}" isn’t a record of the type ${type}; write it like ${EXAMPLE_RECORDS[type]}`;
};

/** A name without what DNS ignores: its case and its final dot. */
export const canonicalName = (name: string): string => name.toLowerCase().replace(/\.$/, '');

const canonicalRecord = (type: DnsType, text: string): string => {
  if (type === 'TXT') return text;
  if (type === 'CAA') return text.replaceAll('"', '');
  return type === 'AAAA' ? (URL.parse(`http://[${text}]`)?.hostname ?? text) : canonicalName(text);
};

/** Names the first expectation that a reply fails, or null. It never quotes the records of the reply. */
export const dnsFailure = ({ name, type, rcode, answers }: DnsCheck, reply: DnsReply): string | null => {
  const got = DNS_RCODES[reply.rcode] ?? `code ${reply.rcode}`;
  if (got !== rcode) return `answered ${got} for ${name} ${type}, expected ${rcode}`;
  if (rcode !== 'NOERROR') return null;
  if (reply.records.length === 0) return `has no ${type} record for ${name}`;
  const records = new Set(reply.records.map((record) => canonicalRecord(type, record)));
  const missing = answers.find((answer) => !records.has(canonicalRecord(type, answer)));
  return missing === undefined ? null : `answered for ${name} ${type}, but without "${missing}"`;
};
