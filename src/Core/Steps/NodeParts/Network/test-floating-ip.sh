case $(status_of https://@ADDRESS@:@PORT@/version -k) in silent | closed) echo address @ADDRESS@ @PORT@ ;; esac
