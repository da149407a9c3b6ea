. environment.sh
if command -v zstd > /dev/null; then echo zstd; fi
