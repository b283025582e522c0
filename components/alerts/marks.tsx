import { Marked } from '#components/marks/glyphs.tsx';
import { Count } from '#components/marks/state.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import { alertMark } from '#lib/model/state-shapes.ts';

const INKS = {
  critical: 'text-down-ink',
  warning: 'text-suspect-ink',
  info: 'text-ink-2',
  pending: 'text-suspect-ink',
  suppressed: 'text-unknown-ink',
  resolved: 'text-ok-ink',
} as const;

export const AlertMark = ({ alert }: { alert: Pick<AlertDto, 'state' | 'severity'> }) => {
  const t = useTranslations();
  const word = alertMark(alert);
  return <Marked glyph={word === 'resolved' ? 'up' : word} ink={INKS[word]} word={t(`alerts.${word}`)} />;
};

export const AlertCount = ({
  word,
  count,
  size = 11,
}: {
  word: 'critical' | 'warning' | 'pending' | 'suppressed';
  count: number | null;
  size?: number;
}) => <Count glyph={word} ink={INKS[word]} word={useTranslations()(`alerts.${word}`)} {...{ count, size }} />;
