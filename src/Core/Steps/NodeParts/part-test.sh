(
@TEST@
) 2> /dev/null | cut -c 1-300 | sed 's/^/part @PART@ @NODE@ /' &
