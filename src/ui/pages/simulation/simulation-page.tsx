// The Simulation page: edit or upload a configuration, and see its errors, its routes, its messages and what it would
// have sent. Nothing is loaded or sent.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import { useBlocker, useSearch } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import { FileTrigger, Pressable, Tab, TabList, TabPanel, Tabs } from 'react-aria-components'
import type {
  Baseline,
  WireConfigCheck,
  WireEditableConfig,
  WireSimulationProgress,
} from '../../../features/simulation/schema.ts'
import { day, hour } from '../../../model/time/instant.ts'
import { ApiError } from '../../api/client.ts'
import { Button } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { cardBody, cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { SelectField } from '../../components/field/select-field.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import tabs from '../../components/frame/tabs.module.css'
import toolbar from '../../components/frame/toolbar.module.css'
import { useServices } from '../../services.tsx'
import type { SearchParams } from '../../url-search.ts'
import { RouteTree } from '../routes/route-tree.tsx'
import { ConfigEditor, type ConfigEditorHandle } from './config-editor.tsx'
import { MessagePreview } from './message-preview.tsx'
import type { ConfigSchema } from './schema-completion.ts'
import classes from './simulation-page.module.css'
import { SimulationResult } from './simulation-result.tsx'
import { useAnswerTo } from './use-answer-to.ts'
import { useSimulation } from './use-simulation.ts'
import { withAdvice } from './with-advice.ts'

const ranges = { hour, day, week: 7 * day }

export function SimulationPage() {
  const { client } = useServices()
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const { data, error } = useQuery({
    queryKey: ['editor', params.line, params.yaml],
    queryFn: () =>
      Promise.all([
        client
          .request<WireEditableConfig>('api/tocsin/v1/simulation/config')
          .then(({ text }) => withAdvice(text, params)),
        client.request<ConfigSchema>('api/tocsin/v1/simulation/schema.json'),
      ]),
    // Read once for each visit, because a newer text would replace what the user has typed.
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  })
  const isForbidden = error instanceof ApiError && error.status === 403
  return (
    <>
      <PageTitle>{t`Try a configuration`}</PageTitle>
      {error !== null && <p role="alert">{isForbidden ? t`This page requires the admin role.` : error.message}</p>}
      {data === undefined && error === null && <p className="quiet">{t`Loading the configuration…`}</p>}
      {data !== undefined && <SimulationForm initialText={data[0]} hasAdvice={'yaml' in params} schema={data[1]} />}
    </>
  )
}

function SimulationForm({
  initialText,
  hasAdvice,
  schema,
}: {
  readonly hasAdvice: boolean
  readonly initialText: string
  readonly schema: ConfigSchema
}) {
  const editor = useRef<ConfigEditorHandle>(null)
  const [text, setText] = useState(initialText)
  const [range, setRange] = useState<keyof typeof ranges>(hasAdvice ? 'week' : 'day')
  const [baseline, setBaseline] = useState<Baseline>('running')
  const [tab, setTab] = useState<string | number>('routing')
  const { answer, failure } = useAnswerTo<WireConfigCheck>('api/tocsin/v1/simulation/check', text)
  const { problems, routes } = answer ?? {}
  const tree = useMemo(() => routes && <RouteTree root={routes.route} />, [routes])
  const { state, start, cancel } = useSimulation()
  const isRunning = state !== undefined && 'progress' in state
  const hasErrors = problems !== undefined && routes === undefined
  const simulate = (): void => {
    setTab('routing')
    void start(text, ranges[range], baseline)
  }
  // The text may contain secrets, so the browser does not store it.
  useBlocker({
    disabled: text === initialText,
    shouldBlockFn: () => !window.confirm(t`Leave this page and discard your edits to the configuration?`),
  })

  return (
    <>
      <div className={`${card.ground} ${toolbar.toolbar}`} data-toolbar>
        <FileTrigger
          onSelect={(files) => void files?.[0]?.text().then((uploaded) => editor.current?.replace(uploaded))}
        >
          <Pressable>
            <Button>{t`Open a file…`}</Button>
          </Pressable>
        </FileTrigger>
        <SelectField
          label={t`Replay`}
          value={range}
          onChange={setRange}
          options={[
            { value: 'hour', text: t`The last hour` },
            { value: 'day', text: t`The last day` },
            { value: 'week', text: t`The last week` },
          ]}
        />
        <SelectField
          label={t`Compare with`}
          value={baseline}
          onChange={setBaseline}
          options={[
            { value: 'running', text: t`The running configuration` },
            { value: 'sent', text: t`What was sent` },
          ]}
        />
        <Button
          variant={isRunning ? 'secondary' : 'primary'}
          disabled={hasErrors && !isRunning}
          onClick={isRunning ? cancel : simulate}
        >
          {isRunning ? t`Cancel` : t`Simulate`}
        </Button>
        {isRunning && <Progress {...state.progress} />}
      </div>
      <div className={classes.columns}>
        <TitledCard title={t`Configuration`}>
          <div className={cardBody}>
            <small className="quiet">{t`This is a copy of the running configuration, without its secrets and comments. Nothing here is saved, loaded or sent to receivers.`}</small>
            {hasAdvice && <p>{t`The report's change has been applied to this copy.`}</p>}
            <ConfigEditor
              ref={editor}
              initialText={initialText}
              schema={schema}
              onChange={setText}
              problems={problems}
            />
          </div>
        </TitledCard>
        <Tabs selectedKey={tab} onSelectionChange={setTab}>
          <TabList aria-label={t`Try a configuration`} className={tabs.tabs ?? ''}>
            <Tab id="routing">{t`Routing`}</Tab>
            <Tab id="messages">{t`Messages`}</Tab>
          </TabList>
          <TabPanel id="messages" className={`${card.box} ${classes.messages}`}>
            <MessagePreview yaml={text} />
          </TabPanel>
          <TabPanel id="routing">
            {state !== undefined && 'result' in state ? (
              <SimulationResult result={state.result} baseline={state.baseline} isOutdated={state.yaml !== text} />
            ) : (
              <TitledCard title={t`Difference`}>
                {state !== undefined && 'error' in state ? (
                  <Failure text={state.error} />
                ) : (
                  <p className={`quiet ${cardRow}`}>
                    {baseline === 'running'
                      ? t`A simulation replays past alerts with this configuration and with the running one, and compares the notifications.`
                      : t`A simulation compares what this configuration would have sent with what was sent.`}
                  </p>
                )}
              </TitledCard>
            )}
            <TitledCard title={t`Routes`}>
              {failure !== undefined && <Failure text={failure} />}
              {hasErrors && <p className={`quiet ${cardRow}`}>{t`Fix the errors to see the routes.`}</p>}
              {tree}
            </TitledCard>
          </TabPanel>
        </Tabs>
      </div>
    </>
  )
}

function Failure({ text }: { readonly text: string }) {
  return (
    <p role="alert" className={`${cardRow} ${classes.failure}`}>
      {text}
    </p>
  )
}

function Progress({ phase, entries, fraction }: WireSimulationProgress) {
  return (
    <label className="quiet figures">
      <progress value={phase === 'reading' ? undefined : fraction} />{' '}
      {phase === 'reading' ? t`Reading the history: ${entries} entries` : t`Simulating…`}
    </label>
  )
}
