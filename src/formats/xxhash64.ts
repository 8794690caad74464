// The hash function XXH64 with seed 0 (https://github.com/Cyan4973/xxHash/blob/dev/doc/xxhash_spec.md). Alertmanager's
// notification log identifies alerts by this hash. The packages for it are native, or need an asynchronous start.
//
// V8 computes with machine words instead of allocating BigInts only within a direct call of `BigInt.asUintN`, and
// only if it shifts by a literal. With helper functions, a flush of a large group in a cluster takes seconds.

const prime1 = 0x9e3779b185ebca87n
const prime2 = 0xc2b2ae3d27d4eb4fn
const prime3 = 0x165667b19e3779f9n
const prime4 = 0x85ebca77c2b2ae63n
const prime5 = 0x27d4eb2f165667c5n

function round(accumulator: bigint, input: bigint): bigint {
  const sum = BigInt.asUintN(64, accumulator + input * prime2)
  return BigInt.asUintN(64, ((sum << 31n) | (sum >> 33n)) * prime1)
}

/** Returns the hash of `bytes` as an unsigned 64-bit number. */
export function xxhash64(bytes: Uint8Array): bigint {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  let at = 0
  let hash = prime5
  if (bytes.length >= 32) {
    let a = BigInt.asUintN(64, prime1 + prime2)
    let b = prime2
    let c = 0n
    let d = BigInt.asUintN(64, -prime1)
    for (; at + 32 <= bytes.length; at += 32) {
      a = round(a, view.getBigUint64(at, true))
      b = round(b, view.getBigUint64(at + 8, true))
      c = round(c, view.getBigUint64(at + 16, true))
      d = round(d, view.getBigUint64(at + 24, true))
    }
    hash = BigInt.asUintN(
      64,
      ((a << 1n) | (a >> 63n)) + ((b << 7n) | (b >> 57n)) + ((c << 12n) | (c >> 52n)) + ((d << 18n) | (d >> 46n)),
    )
    for (const accumulator of [a, b, c, d]) hash = BigInt.asUintN(64, (hash ^ round(0n, accumulator)) * prime1 + prime4)
  }
  hash = BigInt.asUintN(64, hash + BigInt(bytes.length))
  for (; at + 8 <= bytes.length; at += 8) {
    hash = BigInt.asUintN(64, hash ^ round(0n, view.getBigUint64(at, true)))
    hash = BigInt.asUintN(64, ((hash << 27n) | (hash >> 37n)) * prime1 + prime4)
  }
  if (at + 4 <= bytes.length) {
    hash = BigInt.asUintN(64, hash ^ (BigInt(view.getUint32(at, true)) * prime1))
    hash = BigInt.asUintN(64, ((hash << 23n) | (hash >> 41n)) * prime2 + prime3)
    at += 4
  }
  for (; at < bytes.length; at++) {
    hash = BigInt.asUintN(64, hash ^ (BigInt(bytes[at] as number) * prime5))
    hash = BigInt.asUintN(64, ((hash << 11n) | (hash >> 53n)) * prime1)
  }
  hash = BigInt.asUintN(64, (hash ^ (hash >> 33n)) * prime2)
  hash = BigInt.asUintN(64, (hash ^ (hash >> 29n)) * prime3)
  return hash ^ (hash >> 32n)
}
