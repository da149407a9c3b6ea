[ "$(cat @FOLDER@/unpacked 2>/dev/null)" = @SHA256@ ]
