// Sends a file to the panel in pieces, each in its own request. A lost connection costs one piece, and only one piece is in memory.
const pieceSize = 8 * 1024 * 1024;
const giveUpAfter = 10 * 60 * 1000;
let running = null;
let texts;

export function chosen(input) {
  const file = input.files[0];
  return file ? { name: file.name, size: file.size } : null;
}

export function start(input, url, received, antiforgery, page, translated) {
  stop();
  texts = translated;
  running = new AbortController();
  const signal = running.signal;
  send(input.files[0], url, received, antiforgery, page, signal)
    .then(sum => reportEnd(page, signal, sum, null), problem => reportEnd(page, signal, null, problem.message));
}

export function stop() {
  running?.abort();
  running = null;
}

async function send(file, url, received, antiforgery, page, signal) {
  const sum = new Sha256();
  const report = (sent, note) => page.invokeMethodAsync("OnSentAsync", sent, file.size, note).catch(() => { });
  for (let at = 0; at < file.size && !signal.aborted; at += pieceSize) {
    let piece;
    try {
      piece = new Uint8Array(await file.slice(at, at + pieceSize).arrayBuffer());
    } catch {
      throw new Error(texts.unreadable);
    }

    // Includes the pieces that the panel already has, because the checksum is that of the whole file.
    sum.add(piece);
    const from = Math.max(at, received);
    if (from < at + piece.length) {
      // Sends a part of the file and not of the memory: the browser reads it itself, which is ten times as fast.
      await put(file.slice(from, at + piece.length), from, file.size, url, antiforgery, signal, note => report(from, note));
      report(at + piece.length, "");
    } else if (at % (16 * pieceSize) === 0) {
      report(received, texts.comparing);
    }
  }

  return sum.hex();
}

// Retries until the panel has accepted the piece: after a lost connection, a restart of the panel or a full disk.
async function put(piece, from, total, url, antiforgery, signal, note) {
  const started = Date.now();
  for (let pause = 1000; ; pause = Math.min(2 * pause, 15000)) {
    let reason = texts.noResponse;
    try {
      const response = await fetch(url, {
        method: "PUT",
        body: piece,
        headers: {
          "Content-Type": "application/octet-stream",
          "Content-Range": `bytes ${from}-${from + piece.size - 1}/${total}`,
          "RequestVerificationToken": antiforgery ?? "",
        },
        redirect: "manual",
        signal,
      });
      if (response.ok) {
        return;
      }

      if (response.type === "opaqueredirect") {
        throw new Refusal(texts.signedOut);
      }

      // The response of a proxy is an HTML page.
      reason = response.headers.get("Content-Type")?.startsWith("text/plain")
        ? await response.text()
        : texts.status.replace("{0}", () => response.status);
      if (response.status === 413) {
        throw new Refusal(texts.tooLarge);
      }

      if ([400, 401, 403, 404].includes(response.status)) {
        throw new Refusal(reason);
      }
    } catch (e) {
      if (e instanceof Refusal || signal.aborted) {
        throw e;
      }
    }

    if (Date.now() - started > giveUpAfter) {
      throw new Refusal(texts.givenUp.replace("{0}", () => reason));
    }

    note(texts.retrying.replace("{0}", () => reason));
    await new Promise(resolve => setTimeout(resolve, pause));
  }
}

// The page's connection may be lost at this moment. The page restores it.
async function reportEnd(page, signal, sum, problem) {
  while (!signal.aborted) {
    try {
      await page.invokeMethodAsync("OnEnd", sum, problem);
      return;
    } catch {
      await new Promise(resolve => setTimeout(resolve, 1000));
    }
  }
}

class Refusal extends Error { }

// SHA-256 (FIPS 180-4) of data that arrives in pieces. The browser's own function needs the whole file in memory.
const primes = [];
for (let n = 2; primes.length < 64; n++) {
  if (primes.every(p => n % p)) {
    primes.push(n);
  }
}

const fraction = x => (x - Math.floor(x)) * 2 ** 32;
const constants = Uint32Array.from(primes, p => fraction(Math.cbrt(p)));

class Sha256 {
  constructor() {
    this.state = Uint32Array.from(primes.slice(0, 8), p => fraction(Math.sqrt(p)));
    this.words = new Uint32Array(64);
    this.rest = new Uint8Array(0);
    this.length = 0;
  }

  add(bytes) {
    this.length += bytes.length;
    if (this.rest.length > 0) {
      const joined = new Uint8Array(this.rest.length + bytes.length);
      joined.set(this.rest);
      joined.set(bytes, this.rest.length);
      bytes = joined;
    }

    const whole = bytes.length - bytes.length % 64;
    for (let at = 0; at < whole; at += 64) {
      this.block(bytes, at);
    }

    this.rest = bytes.slice(whole);
  }

  hex() {
    const bits = this.length * 8;
    const end = new Uint8Array((this.rest.length < 56 ? 64 : 128) - this.rest.length);
    end[0] = 0x80;
    const view = new DataView(end.buffer);
    view.setUint32(end.length - 8, Math.floor(bits / 2 ** 32));
    view.setUint32(end.length - 4, bits % 2 ** 32);
    this.add(end);
    return Array.from(this.state, word => word.toString(16).padStart(8, "0")).join("");
  }

  block(bytes, at) {
    const w = this.words;
    for (let i = 0; i < 16; i++, at += 4) {
      w[i] = bytes[at] << 24 | bytes[at + 1] << 16 | bytes[at + 2] << 8 | bytes[at + 3];
    }

    for (let i = 16; i < 64; i++) {
      const x = w[i - 15], y = w[i - 2];
      w[i] = w[i - 16] + w[i - 7]
        + ((x >>> 7 | x << 25) ^ (x >>> 18 | x << 14) ^ x >>> 3)
        + ((y >>> 17 | y << 15) ^ (y >>> 19 | y << 13) ^ y >>> 10);
    }

    let [a, b, c, d, e, f, g, h] = this.state;
    for (let i = 0; i < 64; i++) {
      const one = h + ((e >>> 6 | e << 26) ^ (e >>> 11 | e << 21) ^ (e >>> 25 | e << 7)) + (e & f ^ ~e & g) + constants[i] + w[i] | 0;
      const two = ((a >>> 2 | a << 30) ^ (a >>> 13 | a << 19) ^ (a >>> 22 | a << 10)) + (a & b ^ a & c ^ b & c) | 0;
      h = g; g = f; f = e; e = d + one | 0;
      d = c; c = b; b = a; a = one + two | 0;
    }

    const s = this.state;
    s[0] += a; s[1] += b; s[2] += c; s[3] += d; s[4] += e; s[5] += f; s[6] += g; s[7] += h;
  }
}
