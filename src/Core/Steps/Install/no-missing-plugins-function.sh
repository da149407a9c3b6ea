## Replaces missing-plugins-function.sh where there is no archive to take plugins from.
missing_plugins() { :; }
