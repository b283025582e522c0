import packets from 'dns-packet';
import type { Answer, DecodedPacket } from 'dns-packet';

import { canonicalName } from '#lib/model/targets/dns-check.ts';
import type { DnsCheck, DnsReply } from '#lib/model/targets/dns-check.ts';

import { WrongAnswer } from './wrong-answer.ts';

const HEADER_BYTES = 12;
const RESPONSE_FLAG = 0x8000;
const RCODE_MASK = 0xf;

/** A query, without the length that precedes it over TCP. */
export const encodeQuery = ({ name, type }: DnsCheck, id: number): Buffer =>
  packets.encode({ type: 'query', id, flags: packets.RECURSION_DESIRED, questions: [{ name, type }] });

/** Whether a message is a response with the id of a query. */
export const isResponseTo = (query: Buffer, message: Buffer): boolean =>
  message.length >= HEADER_BYTES &&
  message.readUInt16BE(0) === query.readUInt16BE(0) &&
  (message.readUInt16BE(2) & RESPONSE_FLAG) !== 0;

/** Reads only the header, since a truncated response may end within a record. */
export const isTruncated = (response: Buffer): boolean =>
  (response.readUInt16BE(2) & packets.TRUNCATED_RESPONSE) !== 0;

const textOf = (record: Answer): string => {
  if (record.type === 'CAA') return `${record.data.flags} ${record.data.tag} ${record.data.value}`;
  if (record.type === 'MX') return `${record.data.preference} ${record.data.exchange}`;
  if (record.type === 'SOA') return record.data.mname;
  if (record.type === 'SRV') {
    const { priority, weight, port, target } = record.data;
    return `${priority} ${weight} ${port} ${target}`;
  }
  if (record.type === 'TXT')
    return Buffer.concat([record.data].flat().map((part) => Buffer.from(part))).toString();
  return 'data' in record && typeof record.data === 'string' ? record.data : '';
};

const decode = (response: Buffer): DecodedPacket => {
  try {
    return packets.decode(response);
  } catch {
    throw new WrongAnswer('sent a malformed DNS response');
  }
};

/** @throws WrongAnswer if the response is malformed, or about another question */
export const decodeReply = ({ name, type }: DnsCheck, response: Buffer): DnsReply => {
  const { flags = 0, questions = [], answers = [] } = decode(response);
  if (questions.some((each) => each.type !== type || canonicalName(each.name) !== canonicalName(name)))
    throw new WrongAnswer(`answered another question than ${name} ${type}`);
  return { rcode: flags & RCODE_MASK, records: answers.filter((each) => each.type === type).map(textOf) };
};
