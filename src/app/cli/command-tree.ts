// All commands that talk to a server or read its files: those of amtool, and Tocsin's own.

import { type Command, defineGroup } from './command.ts'
import { ack } from './commands/ack.ts'
import { alertAdd } from './commands/alert-add.ts'
import { alertQuery } from './commands/alert-query.ts'
import { checkConfig } from './commands/check-config.ts'
import { clusterShow } from './commands/cluster-show.ts'
import { configRoutes } from './commands/config-routes.ts'
import { configShow } from './commands/config-show.ts'
import { deadLetter } from './commands/dead-letter.ts'
import { escalate } from './commands/escalate.ts'
import { explain } from './commands/explain.ts'
import { history } from './commands/history.ts'
import { override } from './commands/override.ts'
import { receiver } from './commands/receiver.ts'
import { report } from './commands/report.ts'
import { rota } from './commands/rota.ts'
import { silenceAdd } from './commands/silence-add.ts'
import { silenceExpire } from './commands/silence-expire.ts'
import { silenceImport } from './commands/silence-import.ts'
import { silenceQuery } from './commands/silence-query.ts'
import { silenceUpdate } from './commands/silence-update.ts'
import { simulate } from './commands/simulate.ts'
import { templateRender } from './commands/template-render.ts'
import { test } from './commands/test.ts'
import { scheduleCommands } from './schedule/schedule-commands.ts'

/** The commands in the order in which --help lists them. */
export const commandTree: readonly Command[] = [
  defineGroup({ name: 'alert', summary: 'List and create alerts.', commands: [alertQuery, alertAdd] }),
  defineGroup({
    name: 'silence',
    summary: 'List, create, change and expire silences.',
    commands: [silenceQuery, silenceAdd, silenceUpdate, silenceExpire, silenceImport],
  }),
  scheduleCommands,
  explain,
  history,
  ack,
  escalate,
  rota,
  override,
  deadLetter,
  receiver,
  checkConfig,
  test,
  simulate,
  report,
  defineGroup({
    name: 'config',
    summary: 'Print the configuration and its route tree.',
    commands: [configShow, configRoutes],
  }),
  defineGroup({ name: 'cluster', summary: "Print the cluster's state.", commands: [clusterShow] }),
  defineGroup({ name: 'template', summary: 'Render templates.', commands: [templateRender] }),
]
