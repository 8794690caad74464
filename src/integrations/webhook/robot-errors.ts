// The chat robots of DingTalk, WeCom and Feishu answer with the status 200 even when they refuse a message. This file
// recognizes their errors for a webhook that has no `response`.

import { parseResponseObject } from '../../platform/network/http-client/response-object.ts'

/** The codes with which each service says that it is busy, or limits the rate. */
export const temporaryCodes = {
  dingtalk: [-1, 90002, 90018, 130101, 410100, 660026],
  wecom: [-1, 45009, 45033],
  feishu: [11232, 11233, 11247, 230020, 99991400],
}

/** An error of a robot. */
export interface RobotError {
  readonly isTemporary: boolean
  readonly advice: string
}

/**
 * Returns undefined unless the code is in a range that a robot uses for errors. Other programs have the same fields,
 * and may report success as `{"code":200,"msg":"sent"}`.
 */
export function findRobotError(body: string): RobotError | undefined {
  const { errcode, errmsg, code, msg } = (body.includes('msg"') && parseResponseObject(body)) || {}
  const { dingtalk, wecom, feishu } = temporaryCodes
  if (typeof errcode === 'number' && isComplaint(errmsg) && (errcode === -1 || errcode > 40_000)) {
    const advice = 'for a robot of DingTalk or WeCom, copy dingtalk.yml or wecom-robot.yml from config/examples'
    return robotError([...dingtalk, ...wecom].includes(errcode), advice)
  }
  if (
    typeof code === 'number' &&
    isComplaint(msg) &&
    (/^(?:9499|190\d\d|112\d\d)$/.test(`${code}`) || feishu.includes(code))
  ) {
    const advice = 'for a robot of Feishu, copy feishu.yml from config/examples'
    return robotError(feishu.includes(code) || body.includes('too many request'), advice)
  }
  return undefined
}

function robotError(isTemporary: boolean, example: string): RobotError {
  const cause = isTemporary
    ? 'the robot is busy or gets too many messages, so consider a rate_limit'
    : "check the body, and the robot's key, keywords and signature"
  return { isTemporary, advice: `${cause}; ${example}` }
}

function isComplaint(message: unknown): boolean {
  return typeof message === 'string' && !/^(?:ok)?$|success|成功/i.test(message)
}
