# The variables of the collection. A path names a file on the control machine, relative to the inventory. Files with secrets
# may be encrypted with ansible-vault.

# Required: everbook_tarball, and for each host a unique everbook_id. A site's id is from 0 to 31. Give a new host a new id.

# The host's address inside the tunnel, and the first of a site's six ports there.
everbook_address: "10.9.0.{{ everbook_id | int + 1 }}"
everbook_port: 9000
# The address at which the other hosts reach a site's WireGuard port.
everbook_endpoint: "{{ ansible_host | default(inventory_hostname) }}:51820"
# Operators' machines and Java clients that you connect yourself, as NAME: {address: IP, key: PUBLICKEY}. Their WireGuard files
# are written to NAME.conf.
everbook_clients: {}

# The first run saves the operator's key here. The first member that responds gets a copy and a profile, which only root can read.
# If you revoke that key, put another one with the rights SYSTEM and MARKET_OPS into the file.
everbook_operator_key: operator.key
everbook_operator_session: 1
# A venue file to apply, together with the *.pub files in its directory.
everbook_venue: ""
# Jars with policies.
everbook_plugins: []

# Keys from docs/reference/configuration.md. The site's name, id, role, directories and lists, and the secret, are set for you.
everbook_site_settings: {}
everbook_gateway_settings: {json.listen: "127.0.0.1:9881", json.pairNames: "true"}
everbook_history_settings: {history.url: "jdbc:sqlite:/var/lib/everbook-history/history.db"}
# Certificates, keys and passwords, which are copied to /etc/everbook-gateway, /etc/everbook-history and /etc/everbook-backup.
everbook_gateway_files: []
everbook_history_files: []
everbook_backup_files: []
# EVERBOOK_BACKUP_TO and the other variables in docs/operate/backup.md. Required for the group backup.
everbook_backup_environment: {}

# Whether a site's host runs a console, and where the services serve their metrics and health checks. A gateway and the history
# writer also serve them at their address in the tunnel, where the consoles read them.
everbook_console: true
everbook_console_listen: 127.0.0.1:9870
everbook_gateway_metrics: 127.0.0.1:9871
everbook_history_metrics: 127.0.0.1:9872

# Variables for all services and commands, such as JAVA_HOME and EVERBOOK_JAVA_OPTS.
everbook_environment: {}
# Whether to create the class data sharing archive of a new release.
everbook_classes: true
# How long a site or a service may take to start and to catch up, in seconds.
everbook_wait: 600

# For upgrade: whether to activate the new release's rules. This cannot be undone.
everbook_commit: false
# For promote: the standby, if not the one with the promotion right.
everbook_promote: ""
# For restore: further options of 'everbook restore', such as --to-time.
everbook_restore_args: ""
# For reopen: the preset crypto or securities, or a file with a plan.
everbook_plan: crypto
# For replace: whether to remove a lost standby that has the promotion right. Never promote that standby afterwards.
# For promote and restore: whether to pass --force.
everbook_force: false
# The reason that the audit trail shows.
everbook_reason: Ansible
