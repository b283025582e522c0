import { useId, useState } from 'react';

import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { parseDuration } from '#lib/model/time.ts';

const REFRESH_MS = 30_000;

/** A field whose text is taken over when the user leaves it or presses Enter. */
const Entry = ({
  label,
  hint,
  value,
  list,
  isWrong = () => false,
  onEnter,
}: {
  label: string;
  hint: string;
  value: string;
  list?: string;
  isWrong?: (text: string) => boolean;
  onEnter: (text: string) => void;
}) => {
  const [text, setText] = useState(value);
  const [known, setKnown] = useState(value);
  if (known !== value) {
    // Another control has changed the URL.
    setKnown(value);
    setText(value);
  }
  const enter = (): void => {
    if (text.trim() !== value && !isWrong(text.trim())) onEnter(text.trim());
  };
  return (
    <Field label={label}>
      <input
        className="select w-44 max-sm:w-full"
        placeholder={hint}
        value={text}
        list={list}
        aria-invalid={isWrong(text.trim())}
        onChange={({ target }) => setText(target.value)}
        onBlur={enter}
        onKeyDown={(event) => {
          if (event.key === 'Enter') enter();
        }}
      />
    </Field>
  );
};

/** The conditions of the search for traces. All of them are part of the URL. */
export const TraceFilters = () => {
  const t = useTranslations();
  const { options, setOptions } = useOptions();
  const { nodes } = useSnapshot();
  const keys = useId();
  const service = options.get('service') ?? '';
  const { data } = useRead(
    address('/api/traces/names', { service: service === '' ? null : service }),
    REFRESH_MS,
  );
  const withChosen = (names: readonly string[], chosen: string): readonly string[] =>
    chosen === '' || names.includes(chosen) ? names : [chosen, ...names];
  const operation = options.get('operation') ?? '';
  const node = options.get('node') ?? '';
  const only = options.get('only') === 'failed' ? 'failed' : 'all';
  const sort = options.get('sort') === 'slowest' ? 'slowest' : 'newest';
  const nodeIds = withChosen([...nodes.keys()], node);
  return (
    <div className="mb-5 flex flex-wrap items-end gap-3 max-sm:grid max-sm:grid-cols-2" role="search">
      <Choice
        label={t('traces.service')}
        value={service}
        options={[
          ['', t('traces.any-service')],
          ...withChosen(data?.services ?? [], service).map((name) => [name, name] as const),
        ]}
        onChange={(value) => setOptions({ service: value, operation: null, area: null })}
      />
      {service !== '' && (
        <Choice
          label={t('traces.operation')}
          value={operation}
          options={[
            ['', t('traces.any-operation')],
            ...withChosen(data?.operations ?? [], operation).map((name) => [name, name] as const),
          ]}
          onChange={(value) => setOptions({ operation: value, area: null })}
        />
      )}
      <Choice
        label={t('ui.node')}
        value={node}
        options={[
          ['', t('traces.any-node')],
          ...nodeIds.map((id) => [id, nodes.get(id)?.name ?? id] as const),
        ]}
        onChange={(value) => setOptions({ node: value })}
      />
      <Entry
        label={t('traces.attribute')}
        hint="http.route=/pay"
        value={options.get('attributes') ?? ''}
        list={keys}
        onEnter={(attributes) => setOptions({ attributes })}
      />
      <datalist id={keys}>
        {data?.attributes.map((key) => (
          <option key={key} value={`${key}=`}>
            {key}
          </option>
        ))}
      </datalist>
      <Entry
        label={t('traces.min')}
        hint="500ms"
        value={options.get('min') ?? ''}
        isWrong={(text) => text !== '' && parseDuration(text) === null}
        onEnter={(min) => setOptions({ min })}
      />
      <Segments
        label={t('traces.only')}
        values={['all', 'failed'] as const}
        chosen={only}
        choose={(value) => setOptions({ only: value === 'all' ? null : value })}
        textOf={(value) => t(`traces.only.${value}`)}
      />
      <Segments
        label={t('traces.sort')}
        values={['newest', 'slowest'] as const}
        chosen={sort}
        choose={(value) => setOptions({ sort: value === 'newest' ? null : value })}
        textOf={(value) => t(`traces.sort.${value}`)}
      />
    </div>
  );
};
