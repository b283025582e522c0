import { hash } from 'node:crypto';

import { localeOf } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';

import type { PublicStatus, StatusPage } from './api/schema.ts';
import { markup, utcText } from './markup.ts';

const MAX_ENTRIES = 100;

/** A name-based UUID (RFC 9562, version 5). @param namespace a UUID */
const entryId = (namespace: string, name: string): string => {
  const input = Buffer.concat([Buffer.from(namespace.replaceAll('-', ''), 'hex'), Buffer.from(name)]);
  const bytes = hash('sha1', input, 'buffer').subarray(0, 16);
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x50, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return `urn:uuid:${bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`;
};

/**
 * An Atom feed (RFC 4287), with an entry for each written update, and each outage. An outage that has ended is a new entry.
 * @param path of the page. Links are relative, because Quorate's own URL may be an internal one
 */
export const statusFeed = (
  status: PublicStatus,
  lang: Lang,
  path: string,
  page: Pick<StatusPage, 'id' | 'changedAt' | 'components'>,
): string => {
  const t = (code: string, name = ''): string => renderText({ code, params: { name } }, lang);
  const written = status.notices.flatMap(({ id, title, window, components, updates }) =>
    updates.map(({ at, state, text }, i) => ({
      id: entryId(id, String(updates.length - i)),
      at,
      title: `${t(`status.update.${state}`)}: ${title}`,
      text: [text, window && `${utcText(window.startsAt)} – ${utcText(window.endsAt)}`, components.join(', ')]
        .filter(Boolean)
        .join('\n\n'),
      href: `${path}#${id}`,
    })),
  );
  // A new name must not make readers show old outages as new.
  const clusters = new Map(status.components.map(({ name }, i) => [name, page.components[i]?.cluster]));
  const detected = status.outages.map(({ component, from, to, isPartial }) => ({
    id: entryId(page.id, JSON.stringify([clusters.get(component), to ?? from])),
    at: to ?? from,
    title: t(`status.feed.${to === null ? 'down' : 'was-down'}${isPartial ? '-partly' : ''}`, component),
    text: `${utcText(from)} – ${to === null ? t('embed.uptime.ongoing') : utcText(to)}`,
    href: path,
  }));
  const newest = [...written, ...detected].sort((a, b) => b.at.localeCompare(a.at)).slice(0, MAX_ENTRIES);
  const changes = [...status.notices.map(({ changedAt }) => changedAt), ...newest.map(({ at }) => at)];
  const updated = changes.reduce((a, b) => (a > b ? a : b), page.changedAt);
  const entries = newest.map(
    ({
      id,
      at,
      title,
      text,
      href,
    }) => markup`<entry><id>${id}</id><title type="text">${title}</title><updated>${at}</updated>
<link rel="alternate" type="text/html" href="${href}"/><content type="text">${text}</content></entry>`,
  );
  return markup`<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="${localeOf(lang)}"><id>urn:uuid:${page.id}</id>
<title type="text">${status.title}</title><updated>${updated}</updated><author><name>${status.title}</name></author>
<link rel="self" href="${path}/feed?lang=${lang}"/><link rel="alternate" type="text/html" href="${path}"/>
${entries}</feed>`.source;
};
