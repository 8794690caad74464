import { expect, test } from 'vitest'
import { type Post, postedAt } from '../../../test/support/named-alerts.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { RejectedPosts } from './rejected-posts.ts'

/** Rejects a post each minute, from `first` to `last`. */
function rejecting(first: string, last = first, posts = new RejectedPosts()): RejectedPosts {
  for (let now = at(first); now <= at(last); now += minute) posts.rejected(now)
  return posts
}

test('a flood of rejections counts once a second', () => {
  const posts = new RejectedPosts()
  expect([0, 999, 1000].map((later) => posts.rejected(at('03:00') + later))).toEqual([true, false, true])
})

test.each<[string, Post, string | undefined]>([
  ['by three quarters of its validity', {}, '03:05'],
  ['by four minutes at most', { ends: '04:00' }, '03:06'],
  ['only if it comes from a rule', { from: 'script' }, undefined],
])('a rejection at 03:02 extends an alert of 03:00 %s', (_, post, expected) => {
  expect(timeOf(rejecting('03:02').extendUntil(postedAt('03:00', post)))).toBe(expected)
})

test.each<[string, string, Post, string | undefined]>([
  ['is not extended if its Prometheus got through after the resend was due', '03:02:30', {}, undefined],
  ['is extended if its Prometheus got through only before the resend was due', '03:01', {}, '03:06'],
  ['is extended if only another Prometheus got through', '03:02:30', { from: 'other-prometheus' }, '03:06'],
])('an alert %s', (_, time, post, expected) => {
  const posts = rejecting('03:03')
  posts.accepted(postedAt(time, { name: 'HostDown', ...post }), at(time))
  expect(timeOf(posts.extendUntil(postedAt('03:00')))).toBe(expected)
})

test.each([
  ['for as long as they last, if they began after it', '03:01', '09:00', '09:03'],
  ['for 15 minutes, if they began before it', '02:00', '03:16', '03:19'],
  ['for no more than 15 minutes, if they began before it', '02:00', '03:17', undefined],
])('rejections extend an alert of 03:00 %s', (_, first, last, expected) => {
  expect(timeOf(rejecting(first, last).extendUntil(postedAt('03:00')))).toBe(expected)
})

test('rejections that ended long before an alert do not limit its extension', () => {
  const posts = rejecting('03:01', '09:00', rejecting('02:00'))
  expect(timeOf(posts.extendUntil(postedAt('03:00')))).toBe('09:03')
})

test('the time of the last rejection moves with the clock', () => {
  const posts = rejecting('03:02')
  posts.clockStepped(-hour)
  expect(timeOf(posts.extendUntil(postedAt('02:00')))).toBe('02:05')
})
