// The event recorder's output to Kafka. Debian has no broker, so the brokers are librdkafka's mock
// cluster, a test double that speaks the protocol. kcat runs it, and reads the messages back.

import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { hostname } from 'node:os'
import { createServer, type TLSSocket } from 'node:tls'
import { createFileRegistry, fromBinary, fromJsonString, toBinary } from '@bufbuild/protobuf'
import {
  FileDescriptorProtoSchema,
  file_google_protobuf_duration,
  file_google_protobuf_timestamp,
} from '@bufbuild/protobuf/wkt'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startRouter } from '../support/processes/alert-router.ts'
import { type ChildProcess, startProcess } from '../support/processes/child-process.ts'
import { peer } from '../support/processes/peers.ts'
import { record } from '../support/recorded-events.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { authority, certificateFor } from '../support/servers/listening-server.ts'

let cluster: ChildProcess
let brokers: string

beforeAll(async () => {
  execFileSync('bash', ['test/support/processes/system-tools.sh'])
  cluster = startProcess(['kcat', '-C', '-b', 'unused', '-t', 'unused', '-X', 'test.mock.num.brokers=3'])
  const address = /replaced with (\S+)\s/
  await cluster.printed(address)
  brokers = address.exec(cluster.output())?.[1] ?? ''
})

afterAll(() => cluster[Symbol.asyncDispose]())

/** Returns each message of a topic, formatted by kcat. */
function consume(topic: string, format = '%s'): readonly Buffer[] {
  const output = execFileSync('kcat', [
    '-Ceq',
    '-b',
    brokers,
    '-t',
    topic,
    '-X',
    'check.crcs=true',
    '-f',
    `${format}<end>`,
  ])
  return output
    .toString('latin1')
    .split('<end>')
    .slice(0, -1)
    .map((text) => Buffer.from(text, 'latin1'))
}

function outputs(topics: Readonly<Record<string, object>>): readonly object[] {
  return Object.entries(topics).map(([topic, options]) => {
    // Asking for a topic creates it.
    execFileSync('kcat', ['-L', '-b', brokers, '-t', topic])
    return { brokers: brokers.split(','), topic, ...options }
  })
}

/** Debian builds Alertmanager without Kafka, but the program contains the descriptor of its messages. */
function eventSchema() {
  const program = readFileSync(peer('prometheus-alertmanager').at(-1) ?? '')
  const start = program.lastIndexOf('\n', program.indexOf('eventrecorder.proto\x12'))
  const lastField = 'b\x06proto3'
  const descriptor = program.subarray(start, program.indexOf(lastField, start) + lastField.length)
  const schema = createFileRegistry(fromBinary(FileDescriptorProtoSchema, descriptor), (name) =>
    name.includes('duration') ? file_google_protobuf_duration : file_google_protobuf_timestamp,
  ).getMessage('eventrecorderpb.Event')
  if (schema === undefined) throw new Error('the descriptor has no message Event')
  return schema
}

test('Kafka receives the events of the file, as JSON and in the protobuf of Alertmanager, in the partition of the host', async () => {
  const json = {
    default: {},
    plain: { compression: 'none', acks: 'all' },
    gzip: { compression: 'gzip', acks: 'none' },
    lz4: { compression: 'lz4', acks: 'leader' },
    zstd: { compression: 'zstd' },
  }
  const ours = await record('tocsin', outputs({ ...json, ours: { format: 'protobuf' } }))
  expect(ours.length).toBeGreaterThan(20)
  for (const topic of Object.keys(json)) expect(consume(topic).map(String), topic).toEqual(ours)
  const schema = eventSchema()
  const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')
  expect(consume('ours').map(hex)).toEqual(ours.map((line) => hex(toBinary(schema, fromJsonString(schema, line)))))

  execFileSync('kcat', ['-P', '-b', brokers, '-t', 'theirs', '-k', hostname(), '-X', 'partitioner=murmur2'], {
    input: 'a',
  })
  const places = (topic: string) => [...new Set(consume(topic, '%k %p').map(String))]
  expect(places('ours')).toEqual(places('theirs'))
  expect(places('ours')).toEqual([expect.stringContaining(hostname())])
})

test('tls_config is used, failures are counted, and a broker that is down does not prevent the shutdown', async () => {
  // The mock cluster has no TLS, so this server only completes the handshake.
  const broker = createServer({ ...certificateFor('kafka', ['kafka.example']), ca: authority.cert, requestCert: true })
  const request = new Promise<string>((resolve) =>
    broker.on('secureConnection', (socket: TLSSocket) =>
      socket
        .on('error', () => {})
        .once('data', (data) => {
          resolve(`${socket.getPeerCertificate().subject.CN} ${data}`)
          socket.destroy()
        }),
    ),
  )
  await once(broker.listen(0, '127.0.0.1'), 'listening')
  const { cert, key } = certificateFor('recorder')
  const output = {
    brokers: [`127.0.0.1:${(broker.address() as AddressInfo).port}`],
    topic: 'events',
    client_id: 'night-shift',
    tls_config: { ca: authority.cert, cert, key, server_name: 'kafka.example' },
  }
  await using scratch = await scratchDirectory()
  const config = { route: { receiver: 'a' }, receivers: [{ name: 'a' }], event_recorder: { kafka_outputs: [output] } }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config, undefined, 1))
  const flags = ['--enable-feature=event-recorder']
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, flags })
  expect(await request).toMatch(/^recorder .*night-shift/s)
  broker.close()
  const metrics = async () => (await fetch(`${router.url}/metrics`)).text()
  await expect.poll(metrics).toMatch(/alertmanager_event_kafka_produce_errors_total\{.*error_type="network"/)
  expect(await router.process.stop()).toEqual({ code: 0, signal: null })
})
