missing_plugins() { :; }
