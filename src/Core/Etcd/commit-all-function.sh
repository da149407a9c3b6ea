## "commit_all FILE" marks all entries in a log of etcd as committed, by appending a record. etcd must not run. The function leaves a file
## unchanged if it has another format, or if nothing is missing. A member writes an entry to its disk before the entry is committed, and
## records the commit only with the next entry. Clients have their response by then. If a cluster loses power, the last acknowledged writes
## are therefore only in the log, and etcd drops them when it has to continue alone. Frames and records: server/storage/wal (encoder.go,
## walpb/record.proto) and raftpb (Entry, HardState), the same from etcd 3.0 to 3.7, except that 3.7 omits the type of usual entries.
commit_all() {
  # A frame begins with eight bytes: the length of the record in seven, and its padding to a multiple of eight in the last one. Then comes
  # the record: 8 TYPE 16 CRC 26 LENGTH DATA.
  # awk exits after the last record. Where SIGPIPE is ignored, as in systemd units, od then reports an error, which has no meaning.
  record=$(od -An -v -tu1 -w8 "$1" 2>/dev/null | awk '
    function number(  v, m) { v = 0; for (m = 1; b[p] >= 128; m *= 128) v += (b[p++] - 128) * m; return v + b[p++] * m }
    function put(v) { for (; v >= 128; v = int(v / 128)) out[++size] = v % 128 + 128; out[++size] = v }
    function differing(x, y,  v, m) {
      v = 0
      for (m = 1; x || y; m *= 2) { if (x % 2 != y % 2) v += m; x = int(x / 2); y = int(y / 2) }
      return v
    }
    !left {
      bytes = $1 + 256 * ($2 + 256 * ($3 + 256 * $4))
      if (!bytes) exit
      left = (bytes + ($8 ? $8 - 128 : 0)) / 8
      n = 0
      next
    }
    n < 64 { for (i = 1; i <= 8; i++) b[++n] = $i }
    !--left {
      end = NR * 8
      p = 2; type = number(); p++; crc = number(); p++; number()
      # An entry: 8 TYPE 16 TERM 24 INDEX; the state: 8 TERM 16 VOTE 24 COMMIT. Fields can be missing before the third one.
      if (type == 2 || type == 3) {
        from = p
        while (p < 64 && b[p++] < 24) number()
        if (type == 2) last = number()
        else { for (heads = 0; from < p; from++) head[++heads] = b[from]; commit = number() }
      }
    }
    END {
      if (!heads || last <= commit) exit
      for (i = 1; i <= heads; i++) data[i] = head[i]
      put(last)
      for (i = 1; i <= size; i++) data[heads + i] = out[i]
      length_ = heads + size
      # CRC-32C, continued from the previous record.
      crc = 4294967295 - crc
      for (i = 1; i <= length_; i++) {
        crc = differing(crc, data[i])
        for (j = 0; j < 8; j++) crc = crc % 2 ? differing(int(crc / 2), 2197175160) : int(crc / 2)
      }
      size = 0
      put(8); put(3); put(16); put(4294967295 - crc); put(26); put(length_)
      for (i = 1; i <= length_; i++) out[++size] = data[i]
      pad = (8 - size % 8) % 8
      printf "%d \\0%03o\\0000\\0000\\0000\\0000\\0000\\0000\\0%03o", end, size, pad ? 128 + pad : 0
      for (i = 1; i <= size + pad; i++) printf "\\0%03o", i <= size ? out[i] : 0
    }')
  [ -z "$record" ] || printf '%b' "${record#* }" | dd of="$1" bs=1 seek="${record%% *}" conv=notrunc,fsync status=none
}
