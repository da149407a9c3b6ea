. authority-copies-functions.sh
ca_files | while read -r file; do encoded "$file"; echo; done
kubeconfigs | while read -r file; do
  sed -n 's|^ *certificate-authority-data:[^A-Za-z0-9]*\([A-Za-z0-9+/=]*\).*|\1|p' "$file"
done
