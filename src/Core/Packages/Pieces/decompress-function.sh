## "decompress FILE" prints the content of a file that can be packed with zstd or gzip.
decompress() { case $1 in *.zst) zstd -dcq "$1" ;; *.gz) gzip -dc "$1" ;; *) cat "$1" ;; esac; }
