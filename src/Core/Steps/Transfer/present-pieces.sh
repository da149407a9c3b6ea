. environment.sh
images=$(cat)
if @IS_UNPACKED@; then echo everything; fi
if command -v zstd > /dev/null; then echo zstd; fi
for piece in files programs; do [ ! -e "@FOLDER@/has-$piece" ] || echo "$piece"; done
# A runtime that is missing or does not respond has no images.
[ -z "$images" ] || { timeout 20 @LIST_IMAGES@ && @LIST_IDS@; } 2> /dev/null | grep -xF "$images" || :
