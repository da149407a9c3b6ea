@OTHERS@ | sed -e '/ #clusterpanel#$/d' -e 's/^#clusterpanel# //'
