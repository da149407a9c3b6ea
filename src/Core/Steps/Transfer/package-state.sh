if @IS_UNPACKED@; then echo unpacked; else echo missing; fi
