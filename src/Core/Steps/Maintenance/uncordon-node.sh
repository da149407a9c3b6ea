@KUBECTL@ uncordon @NODE@
@KUBECTL@ annotate node @NODE@ @MARK@-
