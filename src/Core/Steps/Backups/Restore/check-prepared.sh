cat @WORK@/prepared 2> /dev/null || :
