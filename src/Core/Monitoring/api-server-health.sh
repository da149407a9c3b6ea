if
  @ACCESS_IS_MISSING@
then echo "logs forbidden"; fi
