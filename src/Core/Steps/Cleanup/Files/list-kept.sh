[ ! -e @PURGE@ ] || sh @PURGE@ --list
